package io.stowage.client.space;

import io.stowage.client.frame.CommandIdentity;
import io.stowage.client.internal.frame.FrameSink;
import io.stowage.codecs.MessageHeaderEncoder;
import io.stowage.codecs.ReportSpreadEncoder;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.SurvivalEncoder;
import io.stowage.codecs.Tier;
import io.stowage.codecs.wire.Blank;
import java.util.concurrent.TimeUnit;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.collections.LongArrayList;

/**
 * Sends the counts of extents by fault tolerance to the server as {@code ReportSpread}, with at most one report
 * outstanding.
 *
 * <p>A report is sent immediately if it could change the server's decisions: it reflects a newer state of the chunks,
 * or a count has changed to or from zero. Other changes are sent at most every 2 s, and an unchanged report is repeated
 * every 30 s so that it does not expire.
 */
final class SpreadPublisher {
    private static final long CHANGED_NS = TimeUnit.SECONDS.toNanos(2);
    private static final long UNCHANGED_NS = TimeUnit.SECONDS.toNanos(30);
    private static final long NONE = 0;

    private final SpreadMonitor monitor;
    private final RepositionQueue queue;
    private final MoveQuotas moves;
    private final Heartbeat heartbeat;
    private final TieringBacklogs backlogs;
    private final CommandIdentity identity;
    private final long timeoutNs;
    private final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer(512);
    private final MessageHeaderEncoder messageHeader = new MessageHeaderEncoder();
    private final ReportSpreadEncoder report = new ReportSpreadEncoder();

    /**
     * A summary of the last encoded report, used to detect significant changes: its version, pools, tiers and checks,
     * and whether each count is zero.
     */
    private final LongArrayList outline = new LongArrayList();

    private final LongArrayList sentOutline = new LongArrayList();

    private long awaited = NONE;
    private long sentNs;
    private long sentRevision;
    private long seenRevision = -1;

    SpreadPublisher(
            final SpreadMonitor monitor,
            final RepositionQueue queue,
            final MoveQuotas moves,
            final Heartbeat heartbeat,
            final TieringBacklogs backlogs,
            final CommandIdentity identity,
            final long timeoutNs) {
        this.monitor = monitor;
        this.queue = queue;
        this.moves = moves;
        this.heartbeat = heartbeat;
        this.backlogs = backlogs;
        this.identity = identity;
        this.timeoutNs = timeoutNs;
    }

    void onDisconnected() {
        awaited = NONE;
        sentOutline.clear();
    }

    boolean awaits(final long correlationId) {
        return awaited != NONE && awaited == correlationId;
    }

    void onReply(final ResultCode result) {
        awaited = NONE;
        if (result != ResultCode.OK) {
            sentRevision = -1;
        }
    }

    int poll(final FrameSink out, final long nowNs) {
        final SpreadCensus census = monitor.census();
        final long sinceNs = nowNs - sentNs;
        if (census == null || (awaited != NONE && sinceNs < timeoutNs)) {
            return 0;
        }
        final long revision =
                monitor.revision() + queue.rebuilds().revision() + heartbeat.recoverChanges() + backlogs.revision();
        final boolean isDue = awaited != NONE || sinceNs >= (revision == sentRevision ? UNCHANGED_NS : CHANGED_NS);
        if (!isDue && revision == seenRevision) {
            return 0;
        }
        encode(census);
        if (!isDue && outline.equals(sentOutline)) {
            seenRevision = revision;
            return 0;
        }
        final long correlationId = identity.nextCorrelationId();
        identity.writeTo(report.header(), correlationId);
        if (out.offer(buffer, 0, MessageHeaderEncoder.ENCODED_LENGTH + report.encodedLength()) < 0) {
            return 0;
        }
        awaited = correlationId;
        sentNs = nowNs;
        sentRevision = revision;
        seenRevision = revision;
        sentOutline.clear();
        outline.forEachOrderedLong(sentOutline::addLong);
        return 1;
    }

    private void encode(final SpreadCensus census) {
        outline.clear();
        Blank.message(report, buffer, messageHeader)
                .safetyVersion(exact(census.view().safetyVersion()));
        final ReportSpreadEncoder.RowsEncoder rows =
                report.rowsCount(census.rows().size() + backlogs.all().size());
        for (final SpreadCensus.Row row : census.rows()) {
            if (row.extents > 0) {
                encode(rows.next(), row, census.view());
            }
        }
        for (final TieringBacklogs.Backlog backlog : backlogs.all()) {
            // Extents that could not be pinned to the PERFORMANCE tier must be reported even if no extent is in that
            // tier yet.
            if (!census.hasExtents(backlog.pool(), Tier.PERFORMANCE.value())) {
                encode(rows.next(), new SpreadCensus.Row(backlog.pool(), Tier.PERFORMANCE.value()), census.view());
            }
        }
        rows.resetCountToIndex();
        final ReportSpreadEncoder.ChecksEncoder checks =
                report.checksCount(Integer.bitCount(census.view().checks()));
        for (int left = census.view().checks(); left != 0; left &= left - 1) {
            final int check = Integer.numberOfTrailingZeros(left);
            final SpreadCensus.Answer answer = census.answer(check);
            checks.next()
                    .check((short) exact(check))
                    .example(exact(answer.unreadable > 0 ? answer.example : 0))
                    .unreadable(count(answer.unreadable))
                    .unverified(count(answer.unverified))
                    .lastCopy(count(answer.lastCopy))
                    .unwritable(count(answer.unwritable));
        }
    }

    private void encode(
            final ReportSpreadEncoder.RowsEncoder target, final SpreadCensus.Row row, final FleetView view) {
        encode(target.chunks(), row.survival[FleetView.CHUNK]);
        encode(target.nodes(), row.survival[FleetView.NODE]);
        encode(target.bricks(), row.survival[FleetView.BRICK]);
        encode(target.racks(), row.survival[FleetView.RACK]);
        encode(target.zones(), row.survival[FleetView.ZONE]);
        target.pool(exact(Integer.toUnsignedLong(row.pool)))
                .tier(Tier.get((short) exact(row.tier)))
                .unreadable(count(row.unreadable))
                .degraded(count(row.degraded))
                .movesWaiting(count(row.waiting[Goal.SPREAD.ordinal()]))
                .movesRefused(count(row.refused[Goal.SPREAD.ordinal()]))
                .movesDone(count(moves.movedForSpread(row.pool, row.tier)))
                .rebuilds(count(rebuilds(row)))
                .survivalRule(view.ruleDomains(row.pool).rule())
                .ruleUnmet(count(row.ruleUnmet))
                .local(count(row.local))
                .remote(count(row.remote))
                .localityWaiting(count(row.waiting[Goal.LOCALITY.ordinal()]))
                .localityRefused(count(row.refused[Goal.LOCALITY.ordinal()]));
        final TieringBacklogs.Backlog backlog =
                row.tier == Tier.PERFORMANCE.value() ? backlogs.of(row.pool) : TieringBacklogs.Backlog.none(row.pool);
        target.sinkBytes(backlog.sinkBytes())
                .sinksRefused(count(backlog.sinksRefused()))
                .pinsRefused(count(backlog.pinsRefused()));
    }

    /**
     * Returns the number of queued or running rebuilds in the pool and tier of {@code row} that can make progress,
     * including those that only wait for a concurrency permit. Returns 1 for every row if the application reports
     * missing segments while the queue has no rebuild, because their pool is then unknown.
     */
    private int rebuilds(final SpreadCensus.Row row) {
        if (heartbeat.needsRecover() && !queue.isAnyMissing()) {
            return 1;
        }
        return queue.rebuilds().count(row.tier, id -> {
            final ChunkLocation chunk = monitor.chunk(id);
            return chunk != null && chunk.pool() == row.pool;
        });
    }

    private void encode(final SurvivalEncoder target, final int[] extents) {
        target.none(count(extents[0]))
                .one(count(extents[1]))
                .two(count(extents[2]))
                .more(count(extents[3]));
    }

    private long count(final int value) {
        outline.addLong(Integer.signum(value));
        return value;
    }

    private long exact(final long value) {
        outline.addLong(value);
        return value;
    }
}
