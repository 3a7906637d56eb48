package io.stowage.engine.chunk;

import io.stowage.codecs.BooleanType;
import io.stowage.codecs.ChunksHeardDecoder;
import io.stowage.codecs.KeepAliveDecoder;
import io.stowage.codecs.Tier;
import io.stowage.engine.command.CommandContext;
import io.stowage.engine.command.ReportedCapabilities;
import io.stowage.engine.space.SpaceAccounting;
import io.stowage.engine.state.ChunkTable;
import io.stowage.engine.state.ClusterTable;
import io.stowage.engine.state.NodeHealthTable;
import io.stowage.engine.state.SpaceClass;
import io.stowage.engine.state.Tables;
import io.stowage.engine.table.RowTable;

/**
 * Answers keepalives that would only update a chunk's last-seen time, without a log entry for each. A periodic
 * {@code ChunksHeard} entry lists their chunks instead. The reply repeats the log position (fence) of the last logged
 * keepalive, which suffices because no thin data on the chunk awaits measurement.
 */
public final class UnloggedKeepAlive {
    private final ClusterTable cluster;
    private final ChunkTable chunks;
    private final SpaceAccounting accounting;
    private final NodeHealthTable paths;
    private final DiskTelemetry disk;
    private final KeepAliveCommand handler;
    private final KeepAliveDecoder keepAlive = new KeepAliveDecoder();
    private final ChunksHeardDecoder chunksHeard = new ChunksHeardDecoder();

    public UnloggedKeepAlive(final Tables tables, final SpaceAccounting accounting, final KeepAliveCommand handler) {
        cluster = tables.cluster;
        chunks = tables.chunks;
        paths = tables.nodeHealth;
        disk = new DiskTelemetry(tables);
        this.accounting = accounting;
        this.handler = handler;
    }

    /**
     * Answers a keepalive if it reports nothing new. Changes no state.
     *
     * @param command a well-formed {@code KeepAlive} for this cluster.
     * @return the chunk's row, or {@link RowTable#NONE} if the keepalive was not answered and must be logged.
     */
    public int answer(final CommandContext command) {
        keepAlive.wrap(command.buffer(), command.messageOffset(), command.blockLength(), command.version());
        final int chunk = chunks.findById((int) keepAlive.chunk());
        if (chunk == RowTable.NONE
                || command.header().incarnation() != chunks.incarnation(chunk)
                || command.sessionId() != accounting.measurementSession(chunk)
                || keepAlive.fence() > chunks.ackedPosition(chunk)
                || keepAlive.warning() != BooleanType.FALSE
                || !chunks.isHealthy(chunk)
                || !isUnchanged(command, chunk)) {
            return RowTable.NONE;
        }
        handler.acknowledge(command, chunk, chunks.ackedPosition(chunk));
        return chunk;
    }

    private boolean isUnchanged(final CommandContext command, final int chunk) {
        return ReportedCapabilities.effective(command, cluster, keepAlive.capabilities()) == chunks.capabilities(chunk)
                && chunks.hasSameTraffic(
                        chunk,
                        keepAlive.readIops(),
                        keepAlive.writeIops(),
                        keepAlive.readBytesPerSecond(),
                        keepAlive.writeBytesPerSecond())
                && handler.isLoadMeasured(keepAlive) == chunks.isLoadMeasured(chunk)
                && chunks.hasSameRunningCounts(
                        chunk,
                        keepAlive.runningRecovers(),
                        keepAlive.runningMigrates(),
                        keepAlive.runningSinks(),
                        keepAlive.runningElevates())
                && !disk.hasChanges(keepAlive, chunk)
                && !disk.hasNewBootId(keepAlive, chunk)
                && !handler.hasFileSystemChanged(keepAlive, chunk)
                && areTiersUnchanged(chunk);
    }

    private boolean areTiersUnchanged(final int chunk) {
        int offered = 0;
        for (final KeepAliveDecoder.TiersDecoder tiers = keepAlive.tiers(); tiers.hasNext(); ) {
            tiers.next();
            final Tier tier = tiers.tier();
            if (tier != Tier.CAPACITY && tier != Tier.PERFORMANCE) {
                return false;
            }
            offered |= 1 << tier.value();
            final long total = tiers.total();
            final long failed = tiers.failed();
            final long normal = tiers.thinUsedNormal();
            if (!accounting.isMeasurementUnchanged(
                    chunk, tier.value(), total, failed, normal, tiers.thinUsedPrioritized())) {
                return false;
            }
        }
        for (int tier = 0; tier < SpaceClass.TIERS; tier++) {
            if ((offered & 1 << tier) == 0 && !accounting.isMeasurementUnchanged(chunk, tier, 0, 0, 0, 0)) {
                return false;
            }
        }
        return offered == chunks.tiers(chunk) && hasNoPathReports(chunk);
    }

    /**
     * Returns whether the chunk has no reports of bad network paths, either stored or in its current keepalive. Even a
     * repeated report must be logged, because its time matters.
     */
    private boolean hasNoPathReports(final int chunk) {
        final int node = chunks.node(chunk);
        return keepAlive.peers().count() == 0
                && (paths.prober(node) != chunk || (paths.complaints(node) == 0 && !paths.reportsBadLink(node)));
    }

    /** Applies a {@code ChunksHeard} entry, which updates the last-seen time of each listed chunk. */
    public void onChunksHeard(final CommandContext command) {
        chunksHeard.wrap(command.buffer(), command.messageOffset(), command.blockLength(), command.version());
        int first = 0;
        for (final ChunksHeardDecoder.WordsDecoder words = chunksHeard.words(); words.hasNext(); first += Long.SIZE) {
            for (long left = words.next().chunks(); left != 0; left &= left - 1) {
                final int chunk = first + Long.numberOfTrailingZeros(left);
                if (chunk < chunks.highWater() && chunks.isUsed(chunk)) {
                    chunks.markSeen(chunk, command.timestampMs(), command.timestampMs() - cluster.pausedMs());
                }
            }
        }
    }
}
