package io.stowage.engine.chunk;

import io.stowage.codecs.BooleanType;
import io.stowage.codecs.ChunksHeardDecoder;
import io.stowage.codecs.KeepAliveDecoder;
import io.stowage.codecs.Tier;
import io.stowage.engine.command.CommandContext;
import io.stowage.engine.command.ToldCapabilities;
import io.stowage.engine.space.SpaceAccounting;
import io.stowage.engine.state.ChunkTable;
import io.stowage.engine.state.ClusterTable;
import io.stowage.engine.state.NodeHealthTable;
import io.stowage.engine.state.SpaceClass;
import io.stowage.engine.state.Tables;
import io.stowage.engine.table.RowTable;

/**
 * Keepalives that change nothing but the time at which their chunk was heard. They are answered without an entry of their own: an entry now and then tells of all chunks
 * that were heard since the one before. Their answers carry the fence of the last keepalive that is in the log, which covers as much: nothing has become
 * live there that waits to be measured.
 */
public final class QuietKeepAlive {
    private final ClusterTable cluster;
    private final ChunkTable chunks;
    private final SpaceAccounting accounting;
    private final NodeHealthTable paths;
    private final DiskFacts disk;
    private final KeepAliveCommand answers;
    private final KeepAliveDecoder keepAlive = new KeepAliveDecoder();
    private final ChunksHeardDecoder heard = new ChunksHeardDecoder();

    public QuietKeepAlive(final Tables tables, final SpaceAccounting accounting, final KeepAliveCommand answers) {
        cluster = tables.cluster;
        chunks = tables.chunks;
        paths = tables.nodeHealth;
        disk = new DiskFacts(tables);
        this.accounting = accounting;
        this.answers = answers;
    }

    /**
     * Answers a keepalive that changes nothing. Changes nothing itself.
     *
     * @param command a well-formed {@code KeepAlive} for this cluster.
     * @return row of the chunk that was heard, or {@link RowTable#NONE}: nothing was answered, the keepalive belongs into the log.
     */
    public int answer(final CommandContext command) {
        keepAlive.wrap(command.buffer(), command.messageOffset(), command.blockLength(), command.version());
        final int chunk = chunks.findById((int) keepAlive.chunk());
        if (chunk == RowTable.NONE
                || command.header().incarnation() != chunks.incarnation(chunk)
                || command.sessionId() != accounting.measuredOver(chunk)
                || keepAlive.fence() > chunks.ackedPosition(chunk)
                || keepAlive.warning() != BooleanType.FALSE
                || !chunks.isHealthy(chunk)
                || !isLikeBefore(command, chunk)) {
            return RowTable.NONE;
        }
        answers.acknowledge(command, chunk, chunks.ackedPosition(chunk));
        return chunk;
    }

    private boolean isLikeBefore(final CommandContext command, final int chunk) {
        return ToldCapabilities.counting(command, cluster, keepAlive.capabilities()) == chunks.capabilities(chunk)
                && chunks.hadTraffic(
                        chunk,
                        keepAlive.readIops(),
                        keepAlive.writeIops(),
                        keepAlive.readBytesPerSecond(),
                        keepAlive.writeBytesPerSecond())
                && answers.isLoadMeasured(keepAlive) == chunks.isLoadMeasured(chunk)
                && chunks.ran(
                        chunk,
                        keepAlive.runningRecovers(),
                        keepAlive.runningMigrates(),
                        keepAlive.runningSinks(),
                        keepAlive.runningElevates())
                && !disk.areNews(keepAlive, chunk)
                && areTiersLikeBefore(chunk);
    }

    private boolean areTiersLikeBefore(final int chunk) {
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
            if (!accounting.isAsMeasured(chunk, tier.value(), total, failed, normal, tiers.thinUsedPrioritized())) {
                return false;
            }
        }
        for (int tier = 0; tier < SpaceClass.TIERS; tier++) {
            if ((offered & 1 << tier) == 0 && !accounting.isAsMeasured(chunk, tier, 0, 0, 0, 0)) {
                return false;
            }
        }
        return offered == chunks.tiers(chunk) && areComplaintsLikeBefore(chunk);
    }

    /** Only where there were none, and are none: for the time of a complaint counts. */
    private boolean areComplaintsLikeBefore(final int chunk) {
        final int node = chunks.node(chunk);
        return keepAlive.peers().count() == 0
                && (paths.speaker(node) != chunk || (paths.complaints(node) == 0 && !paths.complainsOfItself(node)));
    }

    /**
     * Chunks were heard since the entry like this before.
     *
     * @param command a {@code ChunksHeard}.
     */
    public void heard(final CommandContext command) {
        heard.wrap(command.buffer(), command.messageOffset(), command.blockLength(), command.version());
        int first = 0;
        for (final ChunksHeardDecoder.WordsDecoder words = heard.words(); words.hasNext(); first += Long.SIZE) {
            for (long left = words.next().chunks(); left != 0; left &= left - 1) {
                final int chunk = first + Long.numberOfTrailingZeros(left);
                if (chunk < chunks.highWater() && chunks.isUsed(chunk)) {
                    chunks.heard(chunk, command.timestampMs(), command.timestampMs() - cluster.pausedMs());
                }
            }
        }
    }
}
