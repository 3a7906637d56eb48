package io.stowage.system.sdk;

import static io.stowage.system.sdk.ExtentManagerTrial.EXTENTS;
import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.codecs.Role;
import io.stowage.faults.Subprocess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** The steps of {@link PythonExtentManagerIT} that enact an operator's mistakes with the table. Each builds on the last. */
final class PythonTableMistakes implements AutoCloseable {
    private static final String EXAMPLE = "../examples/src/main/python/extent_manager.py";
    private static final String TABLE = "table.json";
    private static final String RELEASED_TABLE =
            "{\"incarnation\": 1, \"segment_bytes\": 268435456, \"extents\": [[1, 2, 3], [4, 5, 6], [7, 8, 9]]}";
    private static final int OLD_EXTENTS = 3;
    private static final int CHUNKS = 9;
    private static final long TIMEOUT_SECONDS = 150;
    private static final Pattern REMEDY = Pattern.compile("stowage em accept-table 1 (\\d+-\\p{XDigit}{6})");

    private final ExtentManagerTrial trial;
    private final Path scratch;
    private final Path data;

    /** The directory of the first process, whose table becomes outdated. */
    private final Path old;

    private final Path newestTable;
    private final Path log;
    private final List<Process> processes = new ArrayList<>();

    PythonTableMistakes(final ExtentManagerTrial trial, final Path scratch, final Path data) {
        this.trial = trial;
        this.scratch = scratch;
        this.data = data;
        old = scratch.resolve("old");
        newestTable = scratch.resolve("newest.json");
        log = scratch.resolve("mistakes.log");
    }

    static Subprocess example(final ExtentManagerTrial trial, final int em, final Path directory, final int extents) {
        return Subprocess.of(
                        "python3",
                        "-I",
                        "-S",
                        EXAMPLE,
                        "--members=" + String.join(",", trial.members()),
                        "--ca=" + trial.ca(),
                        "--secrets=" + trial.secrets(),
                        "--em=" + em,
                        "--data=" + directory,
                        "--extents=" + extents)
                .timeoutSeconds(TIMEOUT_SECONDS);
    }

    /** Reads every replica where the table has it, and checks that there are no others. */
    static void assertThatReplicasMatchTheTable(final Path directory) throws IOException {
        final JsonNode extents = table(directory).get("extents");
        for (int extent = 0; extent < EXTENTS; extent++) {
            for (final JsonNode chunk : extents.get(extent)) {
                assertThat(replica(directory, extent, chunk.intValue())).hasContent("data of extent " + extent);
            }
        }
        assertThat(replicas(directory)).hasSize(3 * EXTENTS);
    }

    void givesAReleasedTableAnIdentity() throws IOException {
        for (int chunk = 1; chunk <= CHUNKS; chunk++) {
            final int extent = (chunk - 1) / 3;
            Files.createDirectories(old.resolve("chunk-" + chunk));
            Files.writeString(replica(old, extent, chunk), "data of extent " + extent);
        }
        Files.writeString(old.resolve(TABLE), RELEASED_TABLE);

        start(old, OLD_EXTENTS, OLD_EXTENTS);

        final JsonNode identity = table(old).get("identity");
        assertThat(em().get("tableId")).isEqualTo(identity.get("tableId"));
        assertThat(em().get("tableVersion")).isEqualTo(identity.get("tableVersion"));
    }

    void stopsWhenASecondCopyStarts() throws IOException {
        try (Stream<Path> files = Files.walk(old)) {
            for (final Path file : files.toList()) {
                Files.copy(file, data.resolve(old.relativize(file)));
            }
        }
        final Map<Path, String> before = files(old);

        // The first successor has a copy of the directory, and the next one shares it.
        for (final int extents : List.of(OLD_EXTENTS + 1, OLD_EXTENTS + 2)) {
            final Process replaced = processes.getLast();
            start(data, extents, extents);
            await("the replaced process stops", () -> !replaced.isAlive());
            assertThat(replaced.exitValue()).isEqualTo(1);
        }

        assertThat(files(old)).isEqualTo(before);
        assertThat(log).content().doesNotContain("Traceback");
    }

    void cleansUpAfterACrashDuringAnAllocation() throws IOException {
        stopAll();
        final List<Path> obstacles = new ArrayList<>();
        for (int chunk = 1; chunk <= CHUNKS; chunk++) {
            obstacles.add(Files.createDirectory(Path.of(replica(data, EXTENTS - 1, chunk) + ".new")));
        }
        assertThat(example(trial, 1, data, EXTENTS).run().out()).contains("IsADirectoryError");
        assertThat(replicas(data)).hasSize(3 * (EXTENTS - 1));
        for (final Path obstacle : obstacles) {
            Files.delete(obstacle);
        }

        start(data, EXTENTS, EXTENTS);

        assertThatReplicasMatchTheTable(data);
        Files.copy(data.resolve(TABLE), newestTable);
    }

    void refusesAnEmptyDirectory() throws IOException {
        assertRefused(Files.createDirectory(scratch.resolve("unmounted")), "TABLE_UNVERIFIED");
        assertThat(processes.getLast().isAlive()).as("the right process runs").isTrue();
    }

    void refusesAnEmptyTable() throws IOException {
        stopAll();
        Files.delete(data.resolve(TABLE));
        assertRefused(data, "TABLE_EMPTY");
    }

    void refusesAnOldTable() throws IOException {
        final String backup = Files.readString(old.resolve(TABLE));
        final String withHighIncarnation = backup.replaceFirst("\"incarnation\": \\d+", "\"incarnation\": 1000");
        assertThat(withHighIncarnation).isNotEqualTo(backup);
        for (final String table : List.of(backup, withHighIncarnation, RELEASED_TABLE)) {
            Files.writeString(data.resolve(TABLE), table);
            assertRefused(data, "TABLE_OUTDATED");
        }
    }

    void refusesAnotherManagersTable() throws IOException {
        final Path other = scratch.resolve("other");
        processes.add(example(trial, 2, other, 1).appendOutputTo(log).start());
        await("the other manager has an extent", () -> segments() == 3 * (EXTENTS + 1));
        stopAll();

        restore(other.resolve(TABLE));
        assertRefused(data, "TABLE_FOREIGN");

        stowage("em", "remove", "2", "--yes");
    }

    void readsAllDataWithTheRightTable() throws IOException {
        restore(newestTable);
        start(data, EXTENTS, EXTENTS);

        assertThatReplicasMatchTheTable(data);
        await(
                "a node may stop",
                () -> checkStop(1).path("answer").stringValue("").equals("YES"));
        stopAll();
    }

    void blocksRemovalAndStopAfterAnOldTableIsAccepted() throws IOException {
        final int chunk = table(data).get("extents").get(EXTENTS - 1).get(0).intValue();
        final Map<Path, String> before = replicas(data);
        accept(old.resolve(TABLE));
        start(data, EXTENTS, OLD_EXTENTS);

        final JsonNode stop = checkStop(chunk);
        assertThat(stop.get("answer").stringValue()).isEqualTo("NOT_KNOWN");
        assertThat(stop.at("/ems/0/basis").stringValue()).isEqualTo("UNEXPLAINED_SEGMENTS");
        send("removeChunk", chunk);
        await(
                "only unexplained segments block the removal",
                () -> send("completeRemoval", chunk)
                        .path("reason")
                        .stringValue("")
                        .equals("UNEXPLAINED_SEGMENTS"));
        stopAll();
        send("cancelRemoval", chunk);

        assertThat(replicas(data))
                .as("the drain has only added a copy")
                .containsAllEntriesOf(before)
                .hasSize(before.size() + 1);
        for (final Path file : replicas(data).keySet()) {
            if (!before.containsKey(file)) {
                Files.delete(file);
            }
        }
    }

    void releasesTheChunksWhenTheNewestTableReturns() throws IOException {
        accept(newestTable);
        start(data, EXTENTS, EXTENTS);

        assertThatReplicasMatchTheTable(data);
        final int chunk = table(data).get("extents").get(EXTENTS - 1).get(0).intValue();
        await(
                "the node may stop",
                () -> checkStop(chunk).path("answer").stringValue("").equals("YES"));
    }

    @Override
    public void close() {
        stopAll();
    }

    /** Starts extent manager 1, and waits until the new process has reported its extents and findings. */
    private void start(final Path directory, final int wanted, final int reported) throws IOException {
        final long lastReport = em().path("lastVersion").asLong(0);
        processes.add(example(trial, 1, directory, wanted).appendOutputTo(log).start());
        await(
                reported + " extents are reported",
                () -> em().path("lastVersion").asLong(0) > lastReport
                        && segments() == 3 * reported
                        && !em().get("listingDisks").booleanValue());
    }

    /** Checks that a start fails without changing a file or the server's records. Returns the table's name. */
    private String assertRefused(final Path directory, final String reason) throws IOException {
        final Map<Path, String> files = files(directory);
        final List<Object> records = records();

        final Subprocess.Result result = example(trial, 1, directory, EXTENTS).run();

        assertThat(result.status()).isEqualTo(1);
        assertThat(result.out()).contains(reason + ": extent table ");
        assertThat(files(directory)).isEqualTo(files);
        assertThat(records()).isEqualTo(records);
        final Matcher remedy = REMEDY.matcher(result.out());
        assertThat(remedy.find()).as(result.out()).isTrue();
        return remedy.group(1);
    }

    private void accept(final Path table) throws IOException {
        restore(table);
        stowage("em", "accept-table", "1", assertRefused(data, "TABLE_OUTDATED"), "--yes");
    }

    private void restore(final Path table) throws IOException {
        Files.write(data.resolve(TABLE), Files.readAllBytes(table));
    }

    private void stowage(final String... arguments) {
        final Stream<String> connection =
                Stream.of("--timeout", "60", "--dir", trial.fleet().root().toString());
        trial.fleet().command(Stream.concat(Stream.of(arguments), connection).toArray(String[]::new));
    }

    private JsonNode send(final String command, final int chunk) {
        return trial.post(Role.OPERATOR, "{'command':'%s','chunk':%d}".formatted(command, chunk));
    }

    private JsonNode checkStop(final int node) {
        return trial.post(
                Role.OPERATOR,
                "{'command':'checkStop','owner':%d,'durationMs':60000,'nodes':[%d]}"
                        .formatted(100 + processes.size(), node));
    }

    private JsonNode em() {
        return trial.get(Role.OPERATOR, "/v1/ems").at("/rows/0");
    }

    private List<Object> records() {
        final JsonNode em = em();
        return List.of(em.get("incarnation"), em.get("tableId"), em.get("tableVersion"), segments());
    }

    private int segments() {
        return trial.get(Role.OPERATOR, "/v1/space")
                .get("rows")
                .valueStream()
                .mapToInt(row -> row.get("segments").intValue())
                .sum();
    }

    private void await(final String what, final BooleanSupplier condition) throws IOException {
        final long deadlineNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(TIMEOUT_SECONDS);
        while (!condition.getAsBoolean()) {
            if (!processes.getLast().isAlive() || System.nanoTime() - deadlineNs > 0) {
                throw new AssertionError("expected: " + what + "\n" + em() + "\n" + Files.readString(log));
            }
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(100));
        }
    }

    private void stopAll() {
        processes.forEach(process -> process.destroyForcibly().onExit().join());
    }

    private static JsonNode table(final Path directory) {
        return JsonMapper.shared().readTree(directory.resolve(TABLE));
    }

    private static Path replica(final Path directory, final int extent, final int chunk) {
        return directory.resolve("chunk-" + chunk + "/extent-" + extent);
    }

    private static Map<Path, String> replicas(final Path directory) throws IOException {
        final Map<Path, String> files = files(directory);
        files.keySet().removeIf(file -> !file.toFile().getName().startsWith("extent-"));
        return files;
    }

    /** Returns each file's contents and modification time, which reveals an overwrite with the same data. */
    private static Map<Path, String> files(final Path directory) throws IOException {
        final Map<Path, String> contents = new TreeMap<>();
        try (Stream<Path> files = Files.walk(directory)) {
            for (final Path file : files.filter(Files::isRegularFile).toList()) {
                contents.put(file, Files.readString(file) + " at " + Files.getLastModifiedTime(file));
            }
        }
        return contents;
    }
}
