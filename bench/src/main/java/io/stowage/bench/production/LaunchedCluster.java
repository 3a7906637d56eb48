package io.stowage.bench.production;

import io.stowage.bench.cluster.Members;
import io.stowage.bench.harness.BenchException;
import io.stowage.bench.harness.Checkout;
import io.stowage.bench.harness.Child;
import io.stowage.bench.harness.Ports;
import io.stowage.bench.harness.Processes;
import io.stowage.client.SessionContext;
import io.stowage.client.TlsConnector;
import io.stowage.client.TlsFiles;
import io.stowage.codecs.wire.FileErrors;
import io.stowage.server.driver.MediaContext;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.net.Proxy;
import java.net.URI;
import java.net.URLConnection;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.agrona.IoUtil;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

/** Three members on loopback, created by {@code stowage init --tls} and run by {@code stowage serve}. */
final class LaunchedCluster implements Members, AutoCloseable {
    private static final int PORTS_PER_MEMBER = 10;

    /** Long enough for the launcher to build the command first. */
    private static final long COMMAND_SECONDS = 1_200;

    /** The launcher begins to create its class cache 15 s after a server has started. */
    private static final long CACHE_DELAY_NS = TimeUnit.SECONDS.toNanos(20);

    private final Path launcher;
    private final int firstPort = Ports.consecutive(PORTS_PER_MEMBER * Contender.MEMBERS);
    private final Map<Integer, Process> processes = new ConcurrentSkipListMap<>();
    private final Map<String, String> effective = new HashMap<>();
    private final Path directory;
    private final List<String> settings;
    private final List<String> jvmOptions;

    /** Creates the cluster's files without starting it. */
    LaunchedCluster(final Path directory, final List<String> settings, final ProductionOptions options) {
        launcher = Optional.ofNullable(options.launcher())
                .map(Path::of)
                .or(() -> Optional.ofNullable(Checkout.root()).map(root -> root.resolve("stowage")))
                .orElseThrow(() -> new BenchException("this benchmark needs a source checkout, or --launcher"))
                .toAbsolutePath();
        this.directory = directory.toAbsolutePath();
        this.settings = settings;
        this.jvmOptions = options.memberOptions();
        Child.run(
                COMMAND_SECONDS,
                List.of(launcher.toString(), "init", "--tls", "--dir=" + this.directory, "--members=" + members()));
        new JsonMapper()
                .readTree(Child.run(COMMAND_SECONDS, command(0, "config", "show", "--effective", "--json")))
                .forEach(row -> effective.put(
                        row.path("key").asString(), row.path("value").asString()));
    }

    /** Returns the value of a setting as the members see it. */
    String setting(final String key) {
        return effective.getOrDefault(key, "");
    }

    String members() {
        return IntStream.range(0, Contender.MEMBERS)
                .mapToObj(member -> member + "=localhost:" + port(member))
                .collect(Collectors.joining(","));
    }

    /** Returns a connector with the client certificate of a role, such as {@code agent}. */
    TlsConnector connector(final String role) {
        return new TlsConnector(new TlsFiles(
                clientFile(role, "ca.crt"), clientFile(role, "client.crt"), clientFile(role, "client.key")));
    }

    /** Returns the settings of a TLS session that lists all members. */
    SessionContext session(final String role) {
        return new SessionContext()
                .channel(setting("client.connect"))
                .tls(connector(role))
                .secretsFile(clientFile(role, "secrets"))
                .connectTimeoutNs(Wait.TIMEOUT_NS);
    }

    void start() {
        IntStream.range(0, Contender.MEMBERS).forEach(this::start);
        awaitReady();
    }

    void awaitReady() {
        IntStream.range(0, Contender.MEMBERS)
                .forEach(member ->
                        Wait.until("member " + member + " to be ready; see " + log(member), () -> isCaughtUp(member)));
    }

    /** Runs one member until the launcher has created its class cache, which it would otherwise do during a measurement. */
    void prepareClassCache() {
        start(0);
        Wait.until("a member to start", () -> get(0, "/version") != null);
        if (!usesClassCache()) {
            Wait.sleep(CACHE_DELAY_NS);
            final Path work = launcher.resolveSibling("tools/target/server.making");
            Wait.until(
                    "the launcher's class cache; remove " + work + ", or set STOWAGE_CACHE=off",
                    () -> !Files.exists(work));
        }
    }

    boolean usesClassCache() {
        return processes().getFirst().info().commandLine().orElse("").contains("-XX:AOTCache=");
    }

    @Override
    public List<Process> processes() {
        return List.copyOf(processes.values());
    }

    @Override
    public void wipe(final int member) {
        List.of("cluster", "archive", "journal", "snapshots")
                .forEach(part -> IoUtil.delete(home(member).resolve(part).toFile(), false));
    }

    @Override
    public boolean isCaughtUp(final int member) {
        return get(member, "/readyz") != null;
    }

    @Override
    public int leader() {
        return IntStream.range(0, Contender.MEMBERS)
                .filter(member -> String.valueOf(get(member, "/metrics")).contains("\nstowage_leader 1"))
                .findFirst()
                .orElseThrow(() -> new BenchException("the cluster has no leader"));
    }

    File recordingLog() {
        return home(leader()).resolve("cluster/recording.log").toFile();
    }

    /** Returns a page of a member's admin listener, or null if it is unavailable. Throws if any member has exited. */
    @Nullable
    String get(final int member, final String path) {
        for (int each = 0; each < processes.size(); each++) {
            if (!processes().get(each).isAlive()) {
                throw new BenchException(
                        "member " + each + " has exited; " + log(each) + " ends with: " + Child.last(log(each)));
            }
        }
        try {
            final URLConnection connection = URI.create("http://localhost:" + port(member) + path)
                    .toURL()
                    .openConnection(Proxy.NO_PROXY);
            connection.setRequestProperty(
                    "Authorization",
                    "Bearer "
                            + Files.readAllLines(clientFile("read-only", "secrets"))
                                    .getLast());
            connection.setReadTimeout((int) TimeUnit.NANOSECONDS.toMillis(Wait.TIMEOUT_NS));
            try (InputStream page = connection.getInputStream()) {
                return new String(page.readAllBytes(), StandardCharsets.UTF_8);
            }
        } catch (final IOException unavailable) {
            return null;
        }
    }

    @Override
    public void close() {
        Processes.kill(processes());
        for (int member = 0; member < Contender.MEMBERS; member++) {
            IoUtil.delete(new File(MediaContext.defaultAeronDirectoryName(home(member))), true);
        }
    }

    @Override
    public void start(final int member) {
        final ProcessBuilder builder = new ProcessBuilder(command(member, "serve"))
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log(member).toFile()));
        builder.environment().put("STOWAGE_BUILD", "off");
        builder.environment().put("STOWAGE_OPTS", String.join(" ", jvmOptions));
        try {
            processes.put(member, builder.start());
        } catch (final IOException e) {
            throw new BenchException("cannot start a member: " + FileErrors.describe(e), e);
        }
    }

    private List<String> command(final int member, final String... words) {
        final List<String> command = new ArrayList<>(List.of(launcher.toString()));
        Collections.addAll(command, words);
        command.add("--dir=" + home(member));
        settings.forEach(setting -> Collections.addAll(command, "-D", setting));
        return command;
    }

    /** Returns a member's base port. Its TLS port is the one below. */
    private int port(final int member) {
        return firstPort + PORTS_PER_MEMBER * member + 1;
    }

    private Path clientFile(final String role, final String name) {
        return directory.resolve("clients", role, name);
    }

    private Path home(final int member) {
        return directory.resolve("member-" + member);
    }

    private Path log(final int member) {
        return directory.resolve("member-" + member + ".log");
    }
}
