package io.stowage.bench.cluster;

import io.stowage.bench.harness.BenchException;
import io.stowage.bench.harness.Ports;
import io.stowage.bench.harness.Processes;
import io.stowage.client.TlsFiles;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.agrona.IoUtil;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * An etcd cluster with default settings on loopback, with one process per member. Single-threaded, except for
 * {@link #close}.
 */
public final class EtcdCluster implements Members, AutoCloseable {
    /** etcd's default election timeout. Each follower waits between one and two times this long. */
    static final long ELECTION_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(1);

    private static final long DEADLINE_NS = TimeUnit.SECONDS.toNanos(120);
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(5);
    private static final int WRITES_BETWEEN = 50;
    private static final int OK = 200;
    private static final JsonMapper JSON = new JsonMapper();

    private final Path program;
    private final Path directory;
    private final int members;
    private final int firstPort;
    private final String token = UUID.randomUUID().toString();
    private final Map<Integer, Process> processes = new ConcurrentSkipListMap<>();
    private final @Nullable TlsFiles tls;
    private final HttpClient http;
    private String initialState = "new";

    /**
     * Chooses the ports without starting any member.
     *
     * @param tls the certificate for mutual TLS with clients and between members, or null for no TLS.
     */
    public EtcdCluster(final Path program, final Path directory, final int members, final @Nullable TlsFiles tls) {
        final HttpClient.Builder client =
                HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).proxy(HttpClient.Builder.NO_PROXY);
        http = (tls == null ? client : client.sslContext(tls.read())).build();
        this.tls = tls;
        this.program = program;
        this.directory = directory;
        this.members = members;
        firstPort = Ports.consecutive(2 * members);
    }

    /** Returns the etcd executable, if it is on the PATH. */
    public static Optional<Path> installed() {
        return Stream.of(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator))
                .filter(entry -> !entry.isEmpty())
                .map(entry -> Path.of(entry, "etcd"))
                .filter(file -> Files.isRegularFile(file) && Files.isExecutable(file))
                .findFirst();
    }

    /** Starts all members, waits for a leader, and returns the etcd version. */
    public String start() {
        IntStream.range(0, members).forEach(this::start);
        return status(awaitLeader()).path("version").asString("");
    }

    /** Kills the leader and later restarts it. Returns the nanoseconds from the kill to the first successful write. */
    long killLeader() {
        final int first = awaitLeader();
        for (int i = 0; i < WRITES_BETWEEN; i++) {
            put(first).join();
        }
        final int leader = awaitLeader();
        final long outageNs = kill(leader);
        start(leader);
        awaitLeader();
        return outageNs;
    }

    /** Kills the leader, and returns the nanoseconds until another member has taken a write. */
    public long kill(final int leader) {
        // No connection has to be opened during the outage for the first attempts.
        IntStream.range(0, members).forEach(member -> put(member).join());
        final long killedNs = System.nanoTime();
        Processes.kill(List.of(process(leader)));
        // A follower forwards a write to the dead leader and loses it, so writes are repeated as for Stowage.
        final CompletableFuture<Long> writtenNs = new CompletableFuture<>();
        for (int attempt = 0; !writtenNs.isDone(); attempt++) {
            final CompletableFuture<Boolean> _ = put((leader + 1 + attempt % (members - 1)) % members)
                    .thenApply(isWritten -> isWritten && writtenNs.complete(System.nanoTime()));
            pause(killedNs);
        }
        return writtenNs.join() - killedNs;
    }

    /** etcd accepts an empty member only after it was removed and added again. */
    @Override
    public void wipe(final int member) {
        IoUtil.delete(directory.resolve(name(member)).toFile(), false);
        for (final JsonNode each : changeMembers("list", "{}").path("members")) {
            if (each.path("name").asString("").equals(name(member))) {
                changeMembers("remove", "{\"ID\":" + each.path("ID") + "}");
            }
        }
        changeMembers("add", "{\"peerURLs\":[\"" + peerUrl(member) + "\"]}");
        initialState = "existing";
    }

    private JsonNode changeMembers(final String action, final String body) {
        final int running = process(0).isAlive() ? 0 : 1;
        return JSON.readTree(post(running, "/v3/cluster/member/" + action, body)
                .join()
                .orElseThrow(() -> new BenchException("etcd refused 'member " + action + "'")));
    }

    @Override
    public boolean isCaughtUp(final int member) {
        final long committed = status(leader()).path("raftIndex").asLong(Long.MAX_VALUE);
        return status(member).path("raftIndex").asLong(0) >= committed;
    }

    @Override
    public List<Process> processes() {
        return List.copyOf(processes.values());
    }

    @Override
    public void close() {
        Processes.kill(processes());
        http.shutdownNow();
    }

    /**
     * Waits until all members name the same leader and have the same Raft index, and returns the leader's member index.
     * Throws after two minutes.
     */
    private int awaitLeader() {
        final long begunNs = System.nanoTime();
        while (true) {
            final List<JsonNode> all =
                    IntStream.range(0, members).mapToObj(this::status).toList();
            final boolean isAgreed = all.stream()
                            .map(status -> List.of(status.path("leader"), status.path("raftIndex")))
                            .distinct()
                            .count()
                    == 1;
            for (int member = 0; isAgreed && member < members; member++) {
                final JsonNode status = all.get(member);
                if (isLeader(status)) {
                    return member;
                }
            }
            pause(begunNs);
        }
    }

    /** Returns the index of the member that leads now. May be called from any thread, and under load. */
    @Override
    public int leader() {
        return IntStream.range(0, members)
                .filter(member -> isLeader(status(member)))
                .findFirst()
                .orElseGet(this::awaitLeader);
    }

    private static boolean isLeader(final JsonNode status) {
        return status.has("leader") && status.path("leader").equals(status.at("/header/member_id"));
    }

    private void pause(final long begunNs) {
        if (System.nanoTime() - begunNs >= DEADLINE_NS) {
            throw new BenchException("etcd had no leader for two minutes; its logs are in " + directory);
        }
        LockSupport.parkNanos(Outages.RESEND_NS);
    }

    /**
     * Returns a member's status, or an empty object if the request fails. Throws if the member's process has exited.
     */
    private JsonNode status(final int member) {
        if (!process(member).isAlive()) {
            throw new BenchException("member " + member + " of etcd has ended; see " + log(member));
        }
        return JSON.readTree(post(member, "/v3/maintenance/status", "{}").join().orElse("{}"));
    }

    private CompletableFuture<Boolean> put(final int member) {
        return post(member, "/v3/kv/put", "{\"key\":\"aw==\",\"value\":\"dg==\"}")
                .thenApply(Optional::isPresent);
    }

    private CompletableFuture<Optional<String>> post(final int member, final String path, final String body) {
        final HttpRequest request = HttpRequest.newBuilder(URI.create(clientUrl(member) + path))
                .timeout(REQUEST_TIMEOUT)
                .POST(HttpRequest.BodyPublishers.ofString(body))
                .build();
        return http.sendAsync(request, HttpResponse.BodyHandlers.ofString())
                .handle((response, failure) -> failure == null && response.statusCode() == OK
                        ? Optional.of(response.body())
                        : Optional.empty());
    }

    @Override
    public void start(final int member) {
        final ProcessBuilder builder = new ProcessBuilder(
                        program.toString(),
                        "--name=" + name(member),
                        "--data-dir=" + directory.resolve(name(member)),
                        "--listen-client-urls=" + clientUrl(member),
                        "--advertise-client-urls=" + clientUrl(member),
                        "--listen-peer-urls=" + peerUrl(member),
                        "--initial-advertise-peer-urls=" + peerUrl(member),
                        "--initial-cluster-token=" + token,
                        "--initial-cluster-state=" + initialState,
                        "--initial-cluster="
                                + IntStream.range(0, members)
                                        .mapToObj(each -> name(each) + '=' + peerUrl(each))
                                        .collect(Collectors.joining(",")))
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log(member).toFile()));
        if (tls != null) {
            for (final String prefix : List.of("--", "--peer-")) {
                Collections.addAll(
                        builder.command(),
                        prefix + "cert-file=" + tls.certificate(),
                        prefix + "key-file=" + tls.key(),
                        prefix + "trusted-ca-file=" + tls.certificate(),
                        prefix + "client-cert-auth");
            }
        }
        // These variables would override etcd's defaults.
        builder.environment()
                .keySet()
                .removeIf(name -> name.startsWith("ETCD_") && !name.equals("ETCD_UNSUPPORTED_ARCH"));
        try {
            processes.put(member, builder.start());
        } catch (final IOException e) {
            throw new BenchException(program + " cannot be started: " + e.getMessage(), e);
        }
    }

    private Process process(final int member) {
        return Optional.ofNullable(processes.get(member)).orElseThrow();
    }

    private Path log(final int member) {
        return directory.resolve(name(member) + ".log");
    }

    private static String name(final int member) {
        return "etcd-" + member;
    }

    /** Returns the URL at which a member serves clients. */
    public String clientUrl(final int member) {
        return url(firstPort + 2 * member);
    }

    private String peerUrl(final int member) {
        return url(firstPort + 2 * member + 1);
    }

    private String url(final int port) {
        return (tls == null ? "http" : "https") + "://127.0.0.1:" + port;
    }
}
