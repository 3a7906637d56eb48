package io.stowage.system.packages;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.faults.FreePorts;
import io.stowage.faults.Subprocess;
import io.stowage.sqlite.SqliteExtentTable;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The project of a reader who copies the files from the tutorial's text, and follows its steps. */
public final class TutorialProject implements AutoCloseable {
    private static final Pattern FILE = Pattern.compile("`([\\w/.]+)`:\n\n```\\w+\n(.*?)```", Pattern.DOTALL);
    private static final int TIMEOUT_SECONDS = 300;

    private final Map<String, Process> processes = new LinkedHashMap<>();
    private final Path directory;
    private final String page;

    public TutorialProject(final Path tutorial, final Path directory) throws IOException {
        this.directory = directory;
        page = Files.readString(tutorial);
        for (final Matcher file = FILE.matcher(page); file.find(); ) {
            final Path path = directory.resolve(file.group(1));
            Files.createDirectories(path.getParent());
            Files.writeString(path, file.group(2));
        }
    }

    /** Builds against a release's repository. The user's local repository supplies the other libraries, and is not written to. */
    void buildAndTest(final Path maven, final Path repository) throws IOException {
        final Path pom = directory.resolve("pom.xml");
        Files.writeString(pom, Files.readString(pom).replace("</project>", """
                <repositories><repository>
                  <id>release</id><url>%s</url><releases><checksumPolicy>fail</checksumPolicy></releases>
                </repository></repositories></project>
                """.formatted(repository.toUri())));
        final Supplier<Subprocess> build = () -> Subprocess.of(
                        maven.toString(),
                        "-B",
                        "--file=" + directory,
                        "-Dmaven.repo.local=" + directory + "/local",
                        "-Dmaven.repo.local.tail=" + System.getProperty("user.home") + "/.m2/repository")
                .timeoutSeconds(3 * TIMEOUT_SECONDS);

        final Path store = directory.resolve("src/main/java/Store.java");
        final String correct = Files.readString(store);
        Files.writeString(store, correct.replaceAll(".* lastId = .*", ""));
        assertThat(build.get().arguments("test").run().out())
                .contains("BUILD FAILURE", line("Rule "), line("Repeat with "));

        Files.writeString(store, correct);
        assertThat(build.get()
                        .arguments(line("mvn compile")
                                .replace("mvn compile", "test")
                                .split(" ", -1))
                        .runChecked())
                .contains("Tests run: 3, Failures: 0, Errors: 0, Skipped: 0");
        assertThat(directory.resolve("local/io/stowage/stowage-testkit")).isNotEmptyDirectory();
    }

    /** Stores a text, loses a disk, and reads the text again after the rebuild, a kill and the loss of the table. */
    public void run(final String launcher) throws Exception {
        final int port = FreePorts.inARow(3);
        final boolean hasClientDirectories = page.contains("stowage init");
        if (hasClientDirectories) {
            Subprocess.of(launcher)
                    .arguments(line("stowage init").replaceFirst("stowage ", "").split(" ", -1))
                    .arguments("-Dtls.endpoint=localhost:" + (port + 2))
                    .in(directory)
                    .withoutEnvironment("STOWAGE_.*")
                    .runChecked();
        }
        // The programs of 0.8's tutorial take the server's channel as their first argument.
        final List<String> channel = hasClientDirectories ? List.of() : List.of("aeron:udp?endpoint=localhost:" + port);
        final List<String> datagrams = hasClientDirectories ? List.of() : List.of("datagram:localhost:" + (port + 1));
        start(
                "server",
                Subprocess.of(launcher, "serve", "--dir", "server", "--port", "" + port)
                        .withoutEnvironment("STOWAGE_.*"));
        await("the server is up", () -> output("server").contains("serving cluster "));
        // The daemons listen on TCP, where the first port of a block is its lock.
        final int dataPort = FreePorts.inARow(2) + 1;
        for (int disk = 1; disk <= 4; disk++) {
            start("daemon-" + disk, java("Daemon", datagrams, "" + disk, "" + dataPort));
        }
        await("the disks are registered", () -> filesOnDisks("stowage-chunk").size() == 4);

        final Process first = start("store", java("Main", channel, "hello"));
        await("the text is stored", () -> output("store").contains("hello\n"));
        final List<Path> replicas = filesOnDisks(".*@.*");
        assertThat(replicas).hasSize(3);

        Files.move(directory.resolve(directory.relativize(replicas.getFirst()).getName(0)), directory.resolve("lost"));
        final String lostChunk = replicas.getFirst().toString().replaceAll(".*@", "");
        await("the repair is saved", () -> isReplacedInTable(Integer.parseInt(lostChunk)));
        assertThat(filesOnDisks(".*@.*"))
                .hasSize(3)
                .allSatisfy(replica ->
                        assertThat(replica).content(StandardCharsets.ISO_8859_1).contains("hello"));
        first.destroyForcibly().waitFor();
        final Process second = start("store", java("Main", channel, "again"));
        await("both texts are read", () -> output("store").lines().toList().containsAll(List.of("hello", "again")));

        second.destroyForcibly().waitFor();
        recoverTable(channel, lostChunk);
    }

    private boolean isReplacedInTable(final int chunk) throws IOException {
        final Path copy = Files.createTempDirectory(directory, "backup").resolve("table");
        SqliteExtentTable.backup(directory.resolve("table"), copy);
        try (SqliteExtentTable table = SqliteExtentTable.openExisting(copy)) {
            final List<Integer> chunks = table.extents().iterator().next().currentChunks();
            return chunks.size() == 3 && !chunks.contains(chunk);
        }
    }

    private void recoverTable(final List<String> channel, final String lostChunk) throws Exception {
        Files.move(directory.resolve("table"), directory.resolve("lost-table"));
        assertThat(java("Main", channel, "refused").run().out()).contains("rebuild it from the disks");
        assertThat(java("Rebuild", channel).runChecked()).contains("found: 2", "did not answer: [" + lostChunk + ']');
        java("Rebuild", channel, "apply", lostChunk).runChecked();
        start("store", java("Main", channel, "recovered"));
        await(
                "all texts are read",
                () -> output("store").lines().toList().containsAll(List.of("hello", "again", "recovered")));
    }

    private String line(final String prefix) {
        return page.lines()
                .map(String::strip)
                .filter(line -> line.startsWith(prefix))
                .findFirst()
                .orElseThrow();
    }

    /** Returns a call of the tutorial's shell function {@code run}. */
    private Subprocess java(final String main, final List<String> channel, final String... arguments) {
        return Subprocess.of(
                        "sh",
                        "-c",
                        line("run()").replace("{ java", "{ exec '" + Subprocess.JAVA + "'") + "; run \"$@\"",
                        "sh")
                .arguments(main)
                .arguments(channel.toArray(String[]::new))
                .arguments(arguments)
                .in(directory)
                .timeoutSeconds(TIMEOUT_SECONDS);
    }

    private Process start(final String name, final Subprocess program) throws IOException {
        final Process process =
                program.in(directory).outputTo(directory.resolve(name + ".log")).start();
        processes.put(name, process);
        return process;
    }

    private String output(final String name) throws IOException {
        return Files.readString(directory.resolve(name + ".log"));
    }

    private List<Path> filesOnDisks(final String names) {
        return IntStream.rangeClosed(1, 4)
                .mapToObj(disk -> directory.resolve("disk-" + disk))
                .flatMap(disk -> Stream.of(disk, disk.resolve("thick")))
                .map(parent -> parent.toFile().listFiles((_, name) -> name.matches(names)))
                .filter(Objects::nonNull)
                .flatMap(Stream::of)
                .map(File::toPath)
                .toList();
    }

    private void await(final String what, final Callable<Boolean> condition) throws Exception {
        final long startNs = System.nanoTime();
        while (!condition.call()) {
            if (System.nanoTime() - startNs > TimeUnit.SECONDS.toNanos(TIMEOUT_SECONDS)
                    || !processes.values().stream().allMatch(Process::isAlive)) {
                final StringBuilder message = new StringBuilder("a timeout or an exit while waiting until " + what);
                for (final String name : processes.keySet()) {
                    message.append('\n').append(name).append(": ").append(output(name));
                }
                throw new AssertionError(message);
            }
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(50));
        }
    }

    @Override
    public void close() {
        processes.values().forEach(Process::destroy);
        processes.values().forEach(process -> process.onExit().join());
    }
}
