package io.stowage.bench.daemons;

import io.stowage.bench.load.SnapshotThread;
import io.stowage.client.blocking.BlockingOperator;
import io.stowage.server.cluster.log.LeaderSnapshot;
import java.nio.file.Path;
import java.util.concurrent.Executors;
import java.util.concurrent.locks.LockSupport;

/** The time for {@code stowage status}, the longest query during a snapshot, and the leader's proportional set size. */
public record ScaleFigures(long statusCommandMs, long snapshotPauseMs, long pssBytes) {
    static ScaleFigures measure(
            final FleetServer fleet, final BlockingOperator operator, final Path secrets, final StatusCommand status) {
        try (operator) {
            long pauseNs = 0;
            final var snapshot = new SnapshotThread<>(Executors.callable(() -> LeaderSnapshot.take(fleet.directory())));
            while (snapshot.isRunning()) {
                final long sentNs = System.nanoTime();
                operator.status();
                pauseNs = Math.max(pauseNs, System.nanoTime() - sentNs);
                LockSupport.parkNanos(10_000_000);
            }
            snapshot.result();
            return new ScaleFigures(
                    status.timeMs(fleet, secrets),
                    pauseNs / 1_000_000,
                    fleet.process().proportionalBytes());
        }
    }
}
