package io.stowage.bench.daemons;

import io.stowage.bench.BenchException;
import io.stowage.bench.RunDirectory;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;

/** Connects the daemons and extent managers, watches them for a while, kills the server, and waits until the next one serves them all. */
public final class FleetBenchmark {
    private static final long PATIENCE_NS = TimeUnit.MINUTES.toNanos(5);

    private FleetBenchmark() {}

    /** How long it took until all chunks, and all extent managers, were served. */
    private record Served(long chunksMs, long managersMs) {}

    /**
     * Runs it.
     *
     * @throws BenchException if not all are served within minutes.
     */
    public static FleetReport run(final FleetOptions options, final PrintStream progress) {
        try (RunDirectory directory = new RunDirectory(options.directory())) {
            final Path data = directory.path().resolve("server");
            try (FleetServer fleet = options.isCluster() ? new ThreeMembers(data) : new OneServer(data);
                    Daemons daemons = new Daemons(options.chunks(), fleet.chunkChannel());
                    Managers managers = new Managers(options.managers(), fleet.sessionChannel())) {
                final ServerProcess server = fleet.process();
                final long memoryBefore = server.memoryBytes();
                final long descriptorsBefore = server.descriptors();
                progress.println(
                        "connecting " + options.chunks() + " daemons and " + options.managers() + " extent managers");
                final Served connected = awaitAll(daemons, managers);

                progress.println("watching them for " + options.seconds() + " s");
                final long acksBefore = daemons.acks();
                final long lostBefore = daemons.lost();
                final long managersLostBefore = managers.lost();
                final double processorBefore = server.processorSeconds();
                final long logBefore = server.logPosition();
                final long startNs = System.nanoTime();
                final long statusMs;
                try (StatusWatch operator = new StatusWatch(fleet.sessionChannel(), fleet.directory())) {
                    while (System.nanoTime() - startNs < TimeUnit.SECONDS.toNanos(options.seconds())) {
                        daemons.round();
                    }
                    statusMs = operator.longestMs();
                }
                final double elapsed = (System.nanoTime() - startNs) / 1e9;
                final double processorShare = (server.processorSeconds() - processorBefore) / elapsed;
                final long logBytes = server.logPosition() - logBefore;
                final long memoryBytes = server.memoryBytes() - memoryBefore;
                final long descriptors = server.descriptors() - descriptorsBefore;
                final long acks = daemons.acks() - acksBefore;
                final long lost = daemons.lost() - lostBefore;
                final long managersLost = managers.lost() - managersLostBefore;

                progress.println("killing the server");
                final long againNs = System.nanoTime();
                fleet.kill();
                // What was answered before is still on the way.
                daemons.round();
                daemons.forgetAcks();
                managers.forget();
                fleet.takeOver();
                final long startMs = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - againNs);
                final Served again = awaitAll(daemons, managers);
                return new FleetReport(
                        options.chunks(),
                        connected.chunksMs(),
                        options.seconds(),
                        acks,
                        lost,
                        processorShare,
                        memoryBytes,
                        descriptors,
                        Math.round(logBytes / elapsed),
                        startMs + again.chunksMs(),
                        options.managers(),
                        connected.managersMs(),
                        managersLost,
                        startMs + again.managersMs(),
                        statusMs);
            }
        }
    }

    private static Served awaitAll(final Daemons daemons, final Managers managers) {
        final long startNs = System.nanoTime();
        long chunksMs = -1;
        long managersMs = -1;
        while (chunksMs < 0 || managersMs < 0) {
            final long elapsedNs = System.nanoTime() - startNs;
            if (elapsedNs > PATIENCE_NS) {
                throw new BenchException("after minutes only " + daemons.ackedCount() + " daemons and "
                        + managers.readyCount() + " extent managers are served");
            }
            daemons.round();
            chunksMs = chunksMs < 0 && daemons.areAllAcked() ? TimeUnit.NANOSECONDS.toMillis(elapsedNs) : chunksMs;
            managersMs =
                    managersMs < 0 && managers.areAllReady() ? TimeUnit.NANOSECONDS.toMillis(elapsedNs) : managersMs;
        }
        return new Served(chunksMs, managersMs);
    }
}
