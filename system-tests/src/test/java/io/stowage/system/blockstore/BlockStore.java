package io.stowage.system.blockstore;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.client.chunk.ChunkIdentity;
import io.stowage.client.keeper.KeeperStatus;
import io.stowage.faults.FreePorts;
import io.stowage.faults.Subprocess;
import io.stowage.system.fixture.MemberFleet;
import io.stowage.system.fixture.Program;
import io.stowage.system.fixture.ServerProcess;
import io.stowage.tools.Cli;
import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.agrona.CloseHelper;
import tools.jackson.databind.JsonNode;

/**
 * Runs the example block store against a running server or cluster, with one process for the volume service and one for
 * each storage daemon.
 */
public final class BlockStore implements AutoCloseable {
    static final int DISKS = 6;

    /** The directory of a daemon's PERFORMANCE tier, relative to that of its CAPACITY tier. */
    static final String FAST = "../fast/thick";

    private static final String PACKAGE = "io.stowage.examples.blockstore.";

    private static final int REPLICAS = 3;
    private static final long EXTENT_BYTES = 4 << 20;

    /** The storage daemon of a node that has one disk. */
    public static final class Daemon {
        public final Path directory;
        private final int number;
        private final String rack;
        private final String pool;
        private ServerProcess process;

        private Daemon(
                final Path directory,
                final int number,
                final String rack,
                final String pool,
                final ServerProcess process) {
            this.directory = directory;
            this.number = number;
            this.rack = rack;
            this.pool = pool;
            this.process = process;
        }

        int chunk() {
            try {
                return Objects.requireNonNull(ChunkIdentity.read(directory)).chunk();
            } catch (final IOException e) {
                throw new UncheckedIOException(e);
            }
        }

        public String node() {
            return "node" + number;
        }

        String pool() {
            return pool;
        }

        ServerProcess process() {
            return process;
        }

        public void kill() {
            process.kill();
        }

        /** Returns the segment files in some of {@code thin}, {@code thick} and {@link #FAST}. */
        public List<File> files(final String... subdirectories) {
            return Stream.of(subdirectories)
                    .map(subdirectory -> directory
                            .resolve("manager-1/capacity", subdirectory)
                            .normalize()
                            .toFile()
                            .listFiles())
                    .filter(Objects::nonNull)
                    .flatMap(Stream::of)
                    .toList();
        }
    }

    public final List<Daemon> daemons = new CopyOnWriteArrayList<>();

    private final Path root;
    private final Path serverDirectory;
    private final String channel;
    private final String datagrams;
    private final String diskSize;
    private final List<String> javaOptions;
    private final int port = FreePorts.inARow(10);
    private final HttpClient http = HttpClient.newHttpClient();
    private final TableLog tableLog;
    private ServerProcess volumes;
    private int nodes;
    private long copyMs;

    /**
     * Starts the storage daemons and the volume service, with their files below {@code root}.
     *
     * @param serverDirectory a directory created by {@code stowage init}.
     * @param channel the channel on which the volume service reaches Stowage.
     * @param datagrams the channel on which the daemons reach Stowage.
     */
    public BlockStore(
            final Path root,
            final Path serverDirectory,
            final String channel,
            final String datagrams,
            final String diskSize,
            final List<String> javaOptions) {
        this.javaOptions = javaOptions;
        this.diskSize = diskSize;
        this.root = root;
        this.serverDirectory = serverDirectory;
        this.channel = channel;
        this.datagrams = datagrams;
        tableLog = new TableLog(root.resolve("table"));
        runCommand("config", "set", "EXTENT_BYTES", "4MiB");
        // Deliberately shorter than a failover may take.
        runCommand("config", "set", "CHUNK_SESSION_TIMEOUT_MS", "5s");
        for (int i = 0; i < DISKS; i++) {
            addNode();
        }
        volumes = startVolumeService();
    }

    /** Starts a block store on a running cluster. */
    static BlockStore on(final MemberFleet fleet, final Path root, final String diskSize) {
        fleet.awaitCaughtUp();
        return new BlockStore(root, fleet.root(), fleet.channel(), fleet.datagramChannel(), diskSize, List.of());
    }

    /** Starts a block store on a standalone server that listens on the given loopback port. */
    static BlockStore on(
            final Path serverDirectory,
            final int port,
            final Path root,
            final String diskSize,
            final String... javaOptions) {
        return new BlockStore(
                root,
                serverDirectory,
                "aeron:udp?endpoint=localhost:" + port,
                "datagram:localhost:" + (port + 1),
                diskSize,
                List.of(javaOptions));
    }

    /** Returns the loopback address that serves as the data IP of node {@code number}. */
    static String address(final int number) {
        return "127.0." + (1 + number / 200) + "." + (1 + number % 200);
    }

    TableLog tableLog() {
        return tableLog;
    }

    ServerProcess volumeService() {
        return volumes;
    }

    int daemonPort() {
        return port + 3;
    }

    int nbdPort() {
        return port + 1;
    }

    // Processes
    // ----------------------------------------------------------------------------------------------------

    public void addNode() {
        addNode("rack-1");
    }

    public void addNode(final String rack) {
        addNode(rack, "");
    }

    /** The empty name stands for the default pool. */
    void addNodeToPool(final String pool) {
        addNode("rack-1", pool);
    }

    private void addNode(final String rack, final String pool) {
        final Path directory = root.resolve("disk" + ++nodes);
        daemons.add(new Daemon(directory, nodes, rack, pool, startDaemon(directory, nodes, rack, pool)));
    }

    public void restart(final Daemon daemon) {
        daemon.process = startDaemon(daemon.directory, daemon.number, daemon.rack, daemon.pool);
    }

    public void killVolumeService() {
        volumes.kill();
    }

    public void restartVolumeService() {
        volumes = startVolumeService();
    }

    /** Restarts the volume service so that each segment copy takes at least {@code ms} milliseconds. */
    void paceCopies(final long ms) {
        copyMs = ms;
        volumes.stop();
        restartVolumeService();
    }

    private ServerProcess startDaemon(final Path directory, final int number, final String rack, final String pool) {
        return start(
                "StorageDaemon",
                datagrams,
                secrets("agent"),
                directory.toString(),
                diskSize,
                "node" + number,
                address(number),
                String.valueOf(daemonPort()),
                rack,
                pool);
    }

    private ServerProcess startVolumeService() {
        return start("VolumeService", volumeServiceArguments());
    }

    /** Starts a volume service once, without waiting for it. The caller closes it. */
    ServerProcess launchVolumeService() {
        return launch("VolumeService", volumeServiceArguments());
    }

    /** Prepares a shell command of the manual, in which {@code examples/blockstore DIRECTORY} acts on this store. */
    Subprocess shell(final String line, final Path ca) throws IOException {
        if (Files.notExists(root.resolve("server"))) {
            Files.createSymbolicLink(root.resolve("server"), serverDirectory);
        }
        return Subprocess.of(
                        "sh",
                        "-c",
                        line.replaceFirst("^examples/", "exec $0").replaceAll("DIRECTORY|BACKUP", "\"\\$$0\""))
                .in(Path.of(".."))
                .environment("DIRECTORY", root.toString())
                .environment("BACKUP", root.resolve("table backup").toString())
                .environment("BLOCKSTORE_PORT", String.valueOf(nbdPort()))
                .environment("BLOCKSTORE_CHANNEL", channel)
                .environment("BLOCKSTORE_CA", ca.toString())
                .environment(
                        "BLOCKSTORE_CLIENTS",
                        javaOptions.stream()
                                .filter(option -> option.startsWith("-Dclients="))
                                .map(option -> option.split("=", 2)[1])
                                .findAny()
                                .orElse(""))
                .environment("JAVA_TOOL_OPTIONS", "-Dorg.sqlite.tmpdir=" + root);
    }

    /** Takes over a volume service that the caller has started on this store's ports. */
    void adopt(final ServerProcess volumeService) {
        volumes = volumeService;
    }

    private String[] volumeServiceArguments() {
        return new String[] {
            channel,
            secrets("extent-manager"),
            "1",
            root.resolve("table").toString(),
            String.valueOf(nbdPort()),
            String.valueOf(port + 2)
        };
    }

    /**
     * Starts a block store process and waits until it serves. A process exits if it finds no server, so this makes up
     * to ten attempts, as a process supervisor would.
     */
    private ServerProcess start(final String main, final String... args) {
        for (int tries = 1; ; tries++) {
            final ServerProcess process = launch(main, args);
            try {
                process.await(main.equals("VolumeService") ? "serves nbd" : " serves /");
                return process;
            } catch (final AssertionError ended) {
                process.close();
                if (tries == 10) {
                    throw ended;
                }
            }
        }
    }

    private ServerProcess launch(final String main, final String... args) {
        return ServerProcess.start(
                List.of(),
                Stream.concat(
                                Stream.of(
                                        "-XX:-AutoCreateSharedArchive",
                                        "-DcopyMs=" + copyMs,
                                        "-Dorg.sqlite.tmpdir=" + root),
                                javaOptions.stream())
                        .toList(),
                Program.current(),
                PACKAGE + main,
                args);
    }

    private String secrets(final String role) {
        return serverDirectory.resolve("secrets." + role).toString();
    }

    // Commands

    /**
     * Retries a {@code stowage} command until it succeeds, and returns its JSON output. Fails the test after a timeout.
     */
    public JsonNode runCommand(final String... words) {
        final List<String> args = new ArrayList<>(List.of(words));
        args.addAll(List.of("--json", "--timeout", "30", "--dir", serverDirectory.toString()));
        final Cli.Result[] last = new Cli.Result[1];
        await(() -> {
            last[0] = Cli.run(args.toArray(String[]::new));
            return last[0].status() == 0 ? "" : String.join(" ", words) + ": " + last[0].err();
        });
        return Cli.parse(last[0].out());
    }

    /** Sends an HTTP request to the volume service, asserts status 200, and returns the response body. */
    public String request(final String method, final String path) {
        return request(method, path, HttpURLConnection.HTTP_OK);
    }

    public String request(final String method, final String path, final int status) {
        final HttpResponse<String> response = send(method, path);
        assertThat(response.statusCode()).as(response.body()).isEqualTo(status);
        return response.body();
    }

    public HttpResponse<String> send(final String method, final String path) {
        try {
            return http.send(
                    HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + (port + 2) + path))
                            .method(method, HttpRequest.BodyPublishers.noBody())
                            .build(),
                    HttpResponse.BodyHandlers.ofString());
        } catch (final IOException | InterruptedException e) {
            throw new AssertionError("the volume service does not answer: " + recentOutput(), e);
        }
    }

    // Consistency checks

    /**
     * Waits until each extent has exactly three segment files, the keeper is idle, and Stowage's space accounting
     * matches the files on the disks.
     */
    public void awaitConsistent() {
        await(this::fileInconsistency);
        await(this::accountingMismatch);
    }

    /**
     * Waits as {@link #awaitConsistent} does, and then until the allocated space is exactly that of the files plus what
     * the volume service has reserved for future extents. No writes may be in progress.
     */
    void awaitExactCounts() {
        awaitConsistent();
        await(() -> {
            final JsonNode rows = runCommand("chunk", "space");
            final long stock = prefetchStatus("bytes");
            return sum(rows, "prefetched") == stock
                            && sum(rows, "allocated") == sum(rows, "thick") + sum(rows, "thinUsed") + stock
                    ? ""
                    : "the keeper has prefetched " + stock + " bytes, and Stowage counts " + rows;
        });
    }

    private long sum(final JsonNode rows, final String term) {
        return rows.valueStream()
                .filter(row -> daemons.stream()
                        .anyMatch(daemon -> daemon.chunk() == row.get("chunk").asInt()))
                .mapToLong(row -> row.get(term).asLong())
                .sum();
    }

    /**
     * Returns the named component of the keeper's {@code PrefetchStatus}, parsed from the volume service's status page.
     */
    long prefetchStatus(final String name) {
        return Long.parseLong(Pattern.compile("PrefetchStatus.*\\b" + name + "=(\\d+)")
                .matcher(request("GET", "/"))
                .results()
                .findFirst()
                .orElseThrow()
                .group(1));
    }

    /** Returns the segment files of each extent, by extent ID. */
    public Map<String, List<File>> replicas() {
        return daemons.stream()
                .flatMap(daemon -> daemon.files("thin", "thick", FAST).stream())
                .collect(Collectors.groupingBy(
                        file -> String.valueOf(new SegmentFile(file).extent()), TreeMap::new, Collectors.toList()));
    }

    String poolOf(final File segment) {
        return daemonOf(segment).pool();
    }

    Daemon daemonOf(final File segment) {
        return daemons.stream()
                .filter(daemon -> segment.toPath().startsWith(daemon.directory))
                .findAny()
                .orElseThrow();
    }

    /** Asserts that all replicas of each extent are identical. No writes may be in progress. */
    public void requireSameReplicas() throws IOException {
        for (final List<File> files : replicas().values()) {
            SegmentFile.requireAgreement(files, SegmentFile.Code.REPLICAS);
        }
    }

    private String fileInconsistency() {
        for (final List<File> files : replicas().values()) {
            if (files.size() != REPLICAS) {
                return "an extent has these files: " + files + "; " + request("GET", "/");
            }
        }
        final String page = request("GET", "/");
        return page.contains(KeeperStatus.SETTLED.toString()) ? "" : page;
    }

    private String accountingMismatch() {
        final Map<String, List<Long>> counted = new TreeMap<>();
        for (final JsonNode row : runCommand("chunk", "space")) {
            final boolean isPresent = daemons.stream()
                    .anyMatch(daemon -> daemon.chunk() == row.get("chunk").asInt());
            final List<Long> figures = Stream.of("segments", "thick", "thinUsed", "thickRx", "thinRx")
                    // Stowage keeps the last measurement of an absent disk, so ignore it.
                    .map(name -> name.equals("thinUsed") && !isPresent
                            ? 0
                            : row.get(name).asLong())
                    .toList();
            if (figures.stream().anyMatch(figure -> figure != 0)) {
                counted.put(row.get("chunk").asInt() + " " + row.get("tier").asString(), figures);
            }
        }
        final Map<String, List<Long>> found = new TreeMap<>();
        for (final Daemon daemon : daemons) {
            final long segments = daemon.files("thin", "thick").size();
            final long thinBytes = daemon.files("thin").stream()
                    .mapToLong(file -> new SegmentFile(file).thinBytes())
                    .sum();
            if (segments > 0) {
                found.put(
                        daemon.chunk() + " CAPACITY",
                        List.of(segments, daemon.files("thick").size() * EXTENT_BYTES, thinBytes, 0L, 0L));
            }
            final long fast = daemon.files(FAST).size();
            if (fast > 0) {
                found.put(daemon.chunk() + " PERFORMANCE", List.of(fast, fast * EXTENT_BYTES, 0L, 0L, 0L));
            }
        }
        return counted.equals(found) ? "" : "Stowage counts " + counted + ", the disks have " + found;
    }

    /**
     * Polls until the supplier returns an empty string. Any other result describes what is still wrong, and becomes the
     * failure message after the timeout.
     */
    public void await(final Supplier<String> problem) {
        final long deadlineNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(ServerProcess.TIMEOUT_SECONDS);
        for (String last = problem.get(); !last.isEmpty(); last = problem.get()) {
            if (System.nanoTime() - deadlineNs > 0) {
                throw new AssertionError(last + "\n" + recentOutput());
            }
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(700));
        }
    }

    /** Returns the last 30 lines of the volume service's output. */
    String recentOutput() {
        final List<String> lines = volumes == null ? List.of() : volumes.outputSoFar();
        return String.join("\n", lines.subList(Math.max(0, lines.size() - 30), lines.size()));
    }

    @Override
    public void close() {
        // Stop it gracefully, so that it deletes its shared memory.
        volumes.terminate();
        daemons.forEach(daemon -> daemon.process.close());
        volumes.awaitExit();
        CloseHelper.close(http);
    }
}
