package io.stowage.bench.rebalance;

import io.stowage.bench.rebalance.BalanceScenario.Trait;
import io.stowage.bench.rebalance.Extent.Segment;
import io.stowage.codecs.ReportSpaceEndEncoder;
import io.stowage.codecs.wire.SpaceRowsWriter;
import io.stowage.engine.local.LocalEngine;
import io.stowage.engine.local.Sender;

/**
 * Reports a simulated extent manager's space usage: in full every minute if it changed, and incrementally after each
 * copy unless the scenario disables that. As in the SDK, the source's usage drops at once, and the destination stays
 * reserved until a report includes it.
 */
final class ModelLedger {
    private static final long REPORT_MS = 60_000;

    private final ModelCluster cluster;
    private final LocalEngine local;
    private final int owner;
    private final Sender sender;
    private final long segmentBytes;
    private final int[] receiving;
    private long version;
    private boolean isLate;
    private boolean hasChanges = true;

    /** Creates the ledger, and sends the extent manager's first space report. */
    ModelLedger(final ModelCluster cluster, final int owner, final Sender sender) {
        this.cluster = cluster;
        this.owner = owner;
        this.sender = sender;
        local = cluster.local;
        segmentBytes = cluster.scenario.shape().segmentBytes();
        receiving = new int[cluster.truth.chunks.size()];
        report();
    }

    void start() {
        isLate = cluster.scenario.has(Trait.LATE);
        cluster.clock.every(REPORT_MS, cluster.random.nextLong(REPORT_MS), this::report);
    }

    long version() {
        return version;
    }

    void began(final BalancedChunk destination) {
        receiving[destination.index]++;
        hasChanges = true;
    }

    void wrote() {
        hasChanges = true;
    }

    /**
     * Moves a copied segment to its destination, and reports the usage change unless the scenario disables deltas.
     * {@code grantedUnder} is the space report version that was current when the copy was granted.
     */
    void ended(final Segment segment, final BalancedChunk destination, final long grantedUnder) {
        final BalancedChunk source = segment.chunk;
        final long current = version;
        final boolean isSourceReported = segment.version < current;
        final boolean isDestinationReported = grantedUnder < current;
        receiving[destination.index]--;
        hasChanges = true;
        cluster.truth.move(segment, destination);
        segment.version = grantedUnder;
        if (!cluster.scenario.has(Trait.NO_DELTAS)) {
            send(() -> {
                final SpaceRowsWriter delta = local.delta(sender, current);
                if (isSourceReported) {
                    delta.row(source.id(), cluster.spaceClass, -1, -segmentBytes, 0, 0);
                }
                if (isDestinationReported) {
                    delta.row(destination.id(), cluster.spaceClass, 1, segmentBytes, -1, -segmentBytes);
                }
                local.require(local.submit(delta.encodedLength()));
            });
        }
    }

    /**
     * Sends a full space report, unless nothing has changed since the last one. Unchanged reports from a thousand
     * extent managers would dominate the run time.
     */
    private void report() {
        if (!hasChanges) {
            return;
        }
        hasChanges = false;
        final long reported = ++version;
        final int[] rx = receiving.clone();
        final int[] held = cluster.truth.counts(owner);
        send(() -> {
            local.require(local.reportBegin(sender, reported));
            final SpaceRowsWriter rows = local.reportRows(sender, reported);
            long checksum = 0;
            int count = 0;
            for (int i = 0; i < held.length; i++) {
                if (held[i] + rx[i] > 0) {
                    checksum += rows.row(
                            i + 1, cluster.spaceClass, held[i], held[i] * segmentBytes, rx[i], rx[i] * segmentBytes);
                    count++;
                }
            }
            local.require(local.submit(rows.encodedLength()));
            local.require(local.submit(local.begin(new ReportSpaceEndEncoder(), sender)
                    .version(reported)
                    .checksum(checksum)
                    .rowCount(count)
                    .widths(1L << cluster.scenario.shape().width())
                    .encodedLength()));
        });
    }

    private void send(final Runnable message) {
        if (isLate) {
            cluster.clock.after(ModelCluster.PERIOD_MS, message);
        } else {
            message.run();
        }
    }
}
