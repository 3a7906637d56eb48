package io.stowage.bench.daemons;

import io.stowage.bench.harness.BenchException;
import io.stowage.bench.harness.RunDirectory;
import io.stowage.bench.harness.SelfSigned;
import io.stowage.bench.harness.ServerProcess;
import io.stowage.client.SessionContext;
import io.stowage.client.TlsConnector;
import io.stowage.client.TlsFiles;
import io.stowage.client.blocking.BlockingOperator;
import io.stowage.server.driver.MediaContext;
import io.stowage.server.session.Secrets;
import io.stowage.server.session.SecretsFile;
import java.io.PrintStream;
import java.lang.management.ManagementFactory;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

/**
 * Connects chunk daemons and extent managers, measures their steady-state cost, kills the server, and times their
 * reconnection.
 */
public final class FleetBenchmark {
    private static final long TIMEOUT_NS = TimeUnit.MINUTES.toNanos(10);
    private static final long OPERATOR_TIMEOUT_NS = TimeUnit.MINUTES.toNanos(1);
    private static final long PROGRESS_INTERVAL_NS = TimeUnit.SECONDS.toNanos(10);
    private static final int CHUNKS_PER_TLS_NODE = 100;

    private FleetBenchmark() {}

    /** The times until all chunks and all extent managers were connected. */
    private record Served(long chunksMs, long managersMs) {}

    /**
     * Runs the benchmark.
     *
     * @param launcher the {@code stowage} command, which only a run with TLS uses.
     * @throws BenchException if the clients do not all connect within ten minutes.
     */
    public static FleetReport run(final FleetOptions options, final Path launcher, final PrintStream progress) {
        final StatusCommand status = new StatusCommand(launcher);
        if (options.isTls()) {
            progress.println("building the stowage command, if necessary");
            status.build();
        }
        try (RunDirectory directory = new RunDirectory(options.directory())) {
            final Path data = directory.path().resolve("server");
            final Path secrets = directory.path().resolve("secrets");
            SecretsFile.write(secrets, Secrets.generate(new SecureRandom()));
            if (options.isTls()) {
                SelfSigned.make(directory.path());
            }
            try (FleetServer fleet = options.isCluster() || options.isTls()
                            ? new ThreeMembers(data, secrets, options.isTls())
                            : new OneServer(data, secrets);
                    Managers managers =
                            new Managers(options, () -> session(fleet.sessionChannel(), secrets, new HashMap<>(), 0))) {
                return measure(options, fleet, managers, secrets, status, progress);
            }
        }
    }

    private static FleetReport measure(
            final FleetOptions options,
            final FleetServer fleet,
            final Managers managers,
            final Path secrets,
            final StatusCommand status,
            final PrintStream progress) {
        final ServerProcess server = fleet.process();
        final long memoryBefore = server.memoryBytes();
        final long descriptorsBefore = server.descriptors();
        final long heapBefore = liveHeapBytes();
        progress.println("connecting " + options.chunks() + " daemons and " + options.managers() + " extent managers");
        final HealthWatch watch = new HealthWatch(() -> operator(fleet, secrets), options.chunks());
        final CompletableFuture<Long> health = watch.allHealthyNs;
        final var threads = ManagementFactory.getThreadMXBean();
        final long ownAtBeginNs = threads.getCurrentThreadCpuTime();
        final double processorAtBegin = server.cpuSeconds();
        final long beginNs = System.nanoTime();
        final Map<Integer, TlsConnector> nodes = new HashMap<>();
        try (Daemons daemons = new Daemons(
                options.chunks(),
                options.isTls() ? CHUNKS_PER_TLS_NODE : Daemons.CHUNKS_PER_NODE,
                node -> session(fleet.chunkChannel(), secrets, nodes, node).incarnation(1),
                options.lateMs())) {
            final Served connected = awaitAll(beginNs, daemons, managers, health, progress);
            final long connectWorkNs = threads.getCurrentThreadCpuTime() - ownAtBeginNs;
            final double load = ManagementFactory.getOperatingSystemMXBean().getSystemLoadAverage();

            progress.println("measuring for " + options.seconds() + " s");
            final long acksBefore = daemons.acks();
            final long lostBefore = daemons.lost();
            final long pollsBefore = daemons.polls();
            final long managersLostBefore = managers.lost();
            final double processorBefore = server.cpuSeconds();
            final long logBefore = server.logPosition();
            final long startNs = System.nanoTime();
            final long endNs = startNs + TimeUnit.SECONDS.toNanos(options.seconds());
            final CompletableFuture<Long> statusMs = inBackground(() -> slowestStatusMs(fleet, secrets, endNs));
            final long ownBeforeNs = threads.getCurrentThreadCpuTime();
            do {
                daemons.round();
            } while (!statusMs.isDone());
            final long pollNs =
                    (threads.getCurrentThreadCpuTime() - ownBeforeNs) / Math.max(1, daemons.polls() - pollsBefore);
            final double elapsed = (System.nanoTime() - startNs) / 1e9;
            final double processorShare = (server.cpuSeconds() - processorBefore) / elapsed;
            final long logBytes = server.logPosition() - logBefore;
            final long memoryBytes = server.memoryBytes() - memoryBefore;
            final long descriptors = server.descriptors() - descriptorsBefore;
            final long acks = daemons.acks() - acksBefore;
            final long lost = daemons.lost() - lostBefore;
            final long managersLost = managers.lost() - managersLostBefore;
            final var scale = inBackground(() -> Optional.ofNullable(
                    options.isTls() ? ScaleFigures.measure(fleet, operator(fleet, secrets), secrets, status) : null));
            while (!scale.isDone()) {
                daemons.round();
            }
            final long servedErrors = daemons.servedErrors();
            final long managersErrors = managers.lost();

            if (daemons.lost() > 0) {
                progress.println("the last error of a daemon: " + daemons.lastError());
            }
            progress.println("killing the server");
            // The extent managers have their own thread, and may be ready again before this one returns from the kill.
            managers.resetReady();
            final long againNs = System.nanoTime();
            fleet.kill();

            daemons.resetAcks();
            fleet.restoreService();
            final Served again = awaitAll(againNs, daemons, managers, health, progress);
            final CompletableFuture<Integer> mostLost = watch.finish();
            while (!mostLost.isDone()) {
                daemons.round();
            }
            final long leaderChanges = fleet.leaderChanges();
            // Last, because a full collection stalls the daemons.
            final long heapBytes = liveHeapBytes() - heapBefore;
            return new FleetReport(
                    options.chunks(),
                    options.lateMs(),
                    TimeUnit.NANOSECONDS.toMillis(health.join() - beginNs),
                    lostBefore,
                    TimeUnit.NANOSECONDS.toMillis(connectWorkNs),
                    Math.round(1_000 * (processorBefore - processorAtBegin)),
                    load,
                    heapBytes / Math.max(1, options.chunks()),
                    pollNs,
                    connected.chunksMs(),
                    options.seconds(),
                    acks,
                    lost,
                    processorShare,
                    memoryBytes,
                    descriptors,
                    Math.round(logBytes / elapsed),
                    again.chunksMs(),
                    options.managers(),
                    connected.managersMs(),
                    managersLost,
                    again.managersMs(),
                    statusMs.join(),
                    servedErrors,
                    managersErrors,
                    mostLost.join(),
                    leaderChanges,
                    scale.join().orElse(null));
        }
    }

    private static SessionContext session(
            final String channel, final Path secrets, final Map<Integer, TlsConnector> nodes, final int node) {
        final SessionContext session = new SessionContext().channel(channel).secretsFile(secrets);
        final TlsFiles files = new TlsFiles(secrets.resolveSibling("tls.crt"), null, null);
        return channel.startsWith("tls:")
                ? session.tls(nodes.computeIfAbsent(node, _ -> new TlsConnector(files)))
                : session;
    }

    /** Connects an operator over TLS, or through the server's media driver. */
    private static BlockingOperator operator(final FleetServer fleet, final Path secrets) {
        return BlockingOperator.connect(
                session(fleet.sessionChannel(), secrets, new HashMap<>(), 0)
                        .aeronDirectoryName(MediaContext.defaultAeronDirectoryName(fleet.directory()))
                        .connectTimeoutNs(OPERATOR_TIMEOUT_NS),
                OPERATOR_TIMEOUT_NS);
    }

    /** Runs a task on its own thread, so that it neither delays the daemons nor waits for them. */
    private static <T> CompletableFuture<T> inBackground(final Supplier<T> task) {
        return CompletableFuture.supplyAsync(task, Thread.ofPlatform().daemon()::start);
    }

    /** Connects an operator and queries the status every five seconds, until the given time. */
    private static long slowestStatusMs(final FleetServer fleet, final Path secrets, final long endNs) {
        long longestNs = 0;
        for (long beginNs = System.nanoTime(); beginNs - endNs < 0; beginNs = System.nanoTime()) {
            try (BlockingOperator operator = operator(fleet, secrets)) {
                operator.status();
            }
            longestNs = Math.max(longestNs, System.nanoTime() - beginNs);
            LockSupport.parkNanos(Math.min(TimeUnit.SECONDS.toNanos(5), endNs - System.nanoTime()));
        }
        return TimeUnit.NANOSECONDS.toMillis(longestNs);
    }

    private static long liveHeapBytes() {
        final var memory = ManagementFactory.getMemoryMXBean();
        memory.gc();
        return memory.getHeapMemoryUsage().getUsed();
    }

    private static Served awaitAll(
            final long startNs,
            final Daemons daemons,
            final Managers managers,
            final CompletableFuture<Long> health,
            final PrintStream progress) {
        long chunksMs = -1;
        long managersMs = -1;
        long nextProgressNs = PROGRESS_INTERVAL_NS;
        while (chunksMs < 0 || managersMs < 0 || !health.isDone()) {
            daemons.round();
            final long elapsedNs = System.nanoTime() - startNs;
            if (elapsedNs > TIMEOUT_NS) {
                throw new BenchException("after ten minutes, only " + daemons.ackedCount() + " daemons and "
                        + managers.readyCount() + " extent managers are served");
            }
            if (elapsedNs > nextProgressNs) {
                nextProgressNs = elapsedNs + PROGRESS_INTERVAL_NS;
                progress.printf(
                        "%d s: %d daemons and %d extent managers served; %d and %d errors %s%n",
                        elapsedNs / 1_000_000_000,
                        daemons.ackedCount(),
                        managers.readyCount(),
                        daemons.lost(),
                        managers.lost(),
                        daemons.lastError());
            }
            if (daemons.areAllAcked()) {
                managers.isStarted = true;
            }
            chunksMs = chunksMs < 0 && daemons.areAllAcked() ? TimeUnit.NANOSECONDS.toMillis(elapsedNs) : chunksMs;
            managersMs =
                    managersMs < 0 && managers.areAllReady() ? TimeUnit.NANOSECONDS.toMillis(elapsedNs) : managersMs;
        }
        return new Served(chunksMs, managersMs);
    }
}
