package io.stowage.bench.latency;

import io.aeron.AeronCounters;
import io.stowage.bench.cluster.BenchedCluster;
import io.stowage.bench.fleet.Frames;
import io.stowage.bench.harness.BenchException;
import io.stowage.bench.load.SnapshotThread;
import io.stowage.bench.output.Numbers;
import io.stowage.client.blocking.BlockingOperator;
import io.stowage.client.blocking.EmRow;
import io.stowage.codecs.Role;
import io.stowage.server.config.MemberEndpoints;
import java.io.PrintStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.MutableDirectBuffer;

/**
 * Triggers cluster events such as a rebuild or a failover in sequence, and fails unless each has its expected effect.
 * Single-threaded.
 */
final class Events {
    private static final int FRAME_BYTES = 512;
    private static final long DEADLINE_NS = TimeUnit.MINUTES.toNanos(2);
    private static final long CHECK_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(20);
    private static final long SCRAPE_INTERVAL_NS = TimeUnit.SECONDS.toNanos(2);

    private final BenchedCluster cluster;
    private final BlockingOperator operator;
    private final List<WatchedTable> tables;
    private final List<LoadThread> loads;
    private final Supplier<LatencyReport.Delays> delays;
    private final long minimumNs;
    private final PrintStream progress;
    private final List<Period> periods = new ArrayList<>();
    private long begunNs;

    /**
     * The measurement interval from one triggered event to the next, with the evidence that the event happened and the
     * number of elections and space reports in it.
     */
    record Period(
            String name,
            String evidence,
            long elections,
            long reports,
            long fromNs,
            long toNs,
            LatencyReport.Delays delays) {}

    /**
     * Prepares the events.
     *
     * @param delays returns the longest delays since its previous call.
     */
    Events(
            final BenchedCluster cluster,
            final BlockingOperator operator,
            final List<WatchedTable> tables,
            final List<LoadThread> loads,
            final Supplier<LatencyReport.Delays> delays,
            final int minimumSeconds,
            final PrintStream progress) {
        this.cluster = cluster;
        this.operator = operator;
        this.tables = tables;
        this.loads = loads;
        this.delays = delays;
        this.minimumNs = TimeUnit.SECONDS.toNanos(minimumSeconds);
        this.progress = progress;
    }

    /**
     * Triggers each cluster event in turn (metrics scrapes, rebuild, rebalancing, snapshot, leader changes), and
     * returns the measurement intervals once all allocations due in them have completed. Rebalancing must be paused
     * beforehand.
     */
    List<Period> run() {
        progress.println("bench: warming up");
        await("the keepers to start", () -> tables.stream().allMatch(WatchedTable::hasKeeperStarted));
        awaitAllocations(System.nanoTime());
        begunNs = System.nanoTime();
        begunNs = finishPeriod();
        final LatencyReport.Delays _ = delays.get();
        run("no event", () -> "");
        run("scrapes", this::scrape);
        run("rebuild", this::rebuild);
        run("balance", this::balance);
        run("snapshot", this::snapshot);
        run("hand-over", this::handOver);
        run("leader killed", this::killLeader);
        awaitAllocations(begunNs);
        return periods;
    }

    private void run(final String name, final Supplier<String> event) {
        progress.println("bench: " + name);
        final long termBefore = term();
        final long versionsBefore = reportedVersions();
        final String evidence = event.get();
        final long endNs = finishPeriod();
        final LatencyReport.Delays longest = delays.get();
        periods.add(new Period(
                name, evidence, term() - termBefore, reportedVersions() - versionsBefore, begunNs, endNs, longest));
        begunNs = endNs;
    }

    /**
     * Waits until all allocations due so far have completed, so that they are not charged to the next event, and until
     * the measurement interval has its minimum length. Returns {@link System#nanoTime()}.
     */
    private long finishPeriod() {
        awaitAllocations(System.nanoTime());
        await("the end of the period", this::isTimeUp);
        return System.nanoTime();
    }

    private String scrape() {
        int scrapes = 0;
        long bytes = 0;
        try (HttpClient http = HttpClient.newHttpClient()) {
            do {
                final long nextNs = System.nanoTime() + SCRAPE_INTERVAL_NS;
                bytes += scrape(http, "/metrics", "stowage_rack_") + scrape(http, "/metrics/chunks", "stowage_chunk_");
                scrapes++;
                await("the next scrape", () -> System.nanoTime() - nextNs >= 0);
            } while (!isTimeUp());
        }
        return scrapes + " of both metrics pages, " + Numbers.format("%,d", bytes / scrapes) + " bytes each time";
    }

    /**
     * Reads the metrics page {@code path} from the leader, which alone exports rack and chunk metrics, and returns its
     * length. Throws if no line starts with {@code metricPrefix}.
     */
    private long scrape(final HttpClient http, final String path, final String metricPrefix) {
        final URI page = URI.create("http://"
                + MemberEndpoints.parse(cluster.members())
                        .member(operator.leaderMember())
                        .ingress() + path);
        final AtomicLong length = new AtomicLong();
        // Line by line: a large page in the heap would pause the measured threads.
        final CompletableFuture<Long> samples = http.sendAsync(
                        HttpRequest.newBuilder(page).build(), HttpResponse.BodyHandlers.ofLines())
                .thenApplyAsync(response -> response.body()
                        .filter(line -> {
                            length.addAndGet(line.length() + 1L);
                            return line.startsWith(metricPrefix);
                        })
                        .count());
        await("a reply from " + page, samples::isDone);
        if (samples.isCompletedExceptionally()) {
            throw new BenchException("cannot read " + page + ": " + samples.exceptionNow(), samples.exceptionNow());
        }
        if (samples.resultNow() == 0) {
            throw new BenchException(page + " has no " + metricPrefix + " metrics");
        }
        return length.get();
    }

    private String rebuild() {
        final String address = tables.getFirst().watchedAddress();
        final long before = sum(WatchedTable::copiedSegments);
        final MutableDirectBuffer frame = new ExpandableArrayBuffer(FRAME_BYTES);
        final int length = new Frames(operator.clusterId(), Role.OPERATOR, 0).diskGone(frame, address);
        operator.command(() -> operator.client().offerCommand(frame, 0, length)).orThrow();
        await("the rebuild of the chunk at " + address, () -> sum(WatchedTable::segmentsOnWatchedChunk) == 0);
        return "all " + Numbers.format("%,d", sum(WatchedTable::copiedSegments) - before)
                + " segments of a lost chunk rebuilt";
    }

    private String balance() {
        final Map<WatchedTable, Long> before =
                tables.stream().collect(Collectors.toMap(table -> table, WatchedTable::copiedSegments));
        final ToLongFunction<WatchedTable> moved = table -> table.copiedSegments() - before.getOrDefault(table, 0L);
        operator.command(() -> operator.client().pauseRebalance(false)).orThrow();
        await(
                "a balance move by each keeper",
                () -> isTimeUp() && tables.stream().mapToLong(moved).allMatch(count -> count > 0));
        operator.command(() -> operator.client().pauseRebalance(true)).orThrow();
        return Numbers.format("%,d", sum(moved)) + " segments moved";
    }

    private String snapshot() {
        final long before = snapshots().max().orElseThrow();
        final SnapshotThread<Boolean> request = new SnapshotThread<>(cluster::takeSnapshot);
        await(
                "a snapshot by every member",
                () -> !request.isRunning() && snapshots().allMatch(count -> count > before));
        return "taken by every member";
    }

    private String handOver() {
        final int leader = operator.leaderMember();
        operator.command(() -> operator.client().handOver(leader)).orThrow();
        final String change = awaitSuccessor(leader);
        // The next event needs the former leader for a majority.
        cluster.awaitCaughtUp();
        return change;
    }

    private String killLeader() {
        // A round trip makes sure that the session knows the current leader.
        operator.licence();
        final int leader = operator.leaderMember();
        cluster.kill(leader);
        return awaitSuccessor(leader);
    }

    private String awaitSuccessor(final int leader) {
        await("a successor to member " + leader, () -> operator.leaderMember() != leader);
        return "member " + operator.leaderMember() + " took over from member " + leader;
    }

    private void awaitAllocations(final long dueBeforeNs) {
        await("outstanding allocations", () -> loads.stream().allMatch(load -> load.hasCompleted(dueBeforeNs)));
    }

    private void await(final String what, final BooleanSupplier condition) {
        final long deadlineNs = System.nanoTime() + DEADLINE_NS;
        while (!condition.getAsBoolean()) {
            loads.forEach(LoadThread::requireRunning);
            if (System.nanoTime() - deadlineNs >= 0) {
                throw new BenchException("gave up after two minutes of waiting for " + what);
            }
            if (operator.poll() == 0) {
                LockSupport.parkNanos(CHECK_INTERVAL_NS);
            }
        }
    }

    private boolean isTimeUp() {
        return System.nanoTime() - begunNs >= minimumNs;
    }

    private long sum(final ToLongFunction<WatchedTable> count) {
        return tables.stream().mapToLong(count).sum();
    }

    private LongStream snapshots() {
        return cluster.counters(AeronCounters.CLUSTER_SNAPSHOT_COUNTER_TYPE_ID);
    }

    /** Each space report raises its keeper's version by one. */
    private long reportedVersions() {
        return operator.ems().stream().mapToLong(EmRow::lastVersion).sum();
    }

    private long term() {
        return cluster.counters(AeronCounters.CLUSTER_LEADERSHIP_TERM_ID_TYPE_ID)
                .max()
                .orElseThrow();
    }
}
