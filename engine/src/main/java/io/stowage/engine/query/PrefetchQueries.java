package io.stowage.engine.query;

import io.stowage.codecs.BooleanType;
import io.stowage.codecs.PlacementCheckQueryDecoder;
import io.stowage.codecs.PlacementCheckReplyEncoder;
import io.stowage.codecs.PrefetchQueryDecoder;
import io.stowage.codecs.PrefetchReplyEncoder;
import io.stowage.codecs.Reason;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.wire.Protocol;
import io.stowage.engine.candidate.CandidateIndex;
import io.stowage.engine.candidate.PrefetchAllowance;
import io.stowage.engine.command.CommandContext;
import io.stowage.engine.command.Replies;
import io.stowage.engine.placement.PlacementCheck;
import io.stowage.engine.placement.PlacementRequest;
import io.stowage.engine.state.DomainTable;
import io.stowage.engine.state.FeatureLevel;
import io.stowage.engine.state.Limits;
import io.stowage.engine.state.SpaceClass;
import io.stowage.engine.state.Tables;
import io.stowage.engine.table.RowTable;

/**
 * Answers queries for how many extents an extent manager may reserve in advance (prefetch), and which prefetched
 * placements are no longer acceptable and must be released. If the described extents cannot be granted, the number is 0
 * and no reason is given.
 */
final class PrefetchQueries {
    private static final int DEFAULT_POOL_ROW = 0;
    private static final int NO_CLASS = -1;

    private final Tables tables;
    private final Replies replies;
    private final PrefetchAllowance allowance;
    private final PlacementCheck check;
    private final PlacementRequest request = new PlacementRequest();
    private final int[] placement = new int[Limits.MAX_SEGMENTS_PER_EXTENT];
    private final int[] rejected = new int[Protocol.MAX_CHECKED_SEGMENTS];

    private final PrefetchQueryDecoder query = new PrefetchQueryDecoder();
    private final PrefetchReplyEncoder reply = new PrefetchReplyEncoder();
    private final PlacementCheckQueryDecoder checkQuery = new PlacementCheckQueryDecoder();
    private final PlacementCheckReplyEncoder checkReply = new PlacementCheckReplyEncoder();

    PrefetchQueries(final Tables tables, final Replies replies, final CandidateIndex candidates) {
        this.tables = tables;
        this.replies = replies;
        allowance = candidates.prefetch();
        check = new PlacementCheck(tables, candidates);
    }

    void prefetch(final CommandContext command) {
        query.wrap(command.buffer(), command.messageOffset(), command.blockLength(), command.version());
        final int spaceClass = spaceClass(query.tierRaw(), query.provisionRaw(), query.priorityRaw());
        long extents = 0;
        int fingerprint = 0;
        if (describe(
                query.pool(),
                spaceClass,
                query.segments(),
                query.dataShards(),
                query.segmentBytes(),
                false,
                command.timestampMs())) {
            extents = allowance.extents(
                    request.pool(),
                    spaceClass,
                    request.bytes(),
                    request.width(),
                    request.dataSegments(),
                    command.timestampMs());
            if (tables.cluster.level() >= FeatureLevel.V0_5) {
                check.begin(request, 0);
                fingerprint = check.fingerprint();
            }
        }
        reply.wrapAndApplyHeader(replies.buffer(), 0, replies.messageHeader());
        Replies.fill(reply.header(), command, ResultCode.OK, Reason.NONE);
        replies.send(command, reply.extents(extents).fingerprint(fingerprint).encodedLength());
    }

    void checkPlacements(final CommandContext command) {
        checkQuery.wrap(command.buffer(), command.messageOffset(), command.blockLength(), command.version());
        final int width = checkQuery.segments();
        final PlacementCheckQueryDecoder.ChunksDecoder chunks = checkQuery.chunks();
        if (tables.cluster.level() < FeatureLevel.V0_5) {
            replies.send(command, ResultCode.CONFLICT, Reason.NOT_AVAILABLE, 0, PlacementCheckQueryDecoder.TEMPLATE_ID);
        } else if (width < 1 || width > Limits.MAX_SEGMENTS_PER_EXTENT) {
            replies.send(command, ResultCode.MALFORMED, Reason.BAD_RESILIENCY, Limits.MAX_SEGMENTS_PER_EXTENT, width);
        } else if (chunks.count() > Protocol.MAX_CHECKED_SEGMENTS) {
            replies.send(
                    command,
                    ResultCode.MALFORMED,
                    Reason.TOO_MANY_ITEMS,
                    Protocol.MAX_CHECKED_SEGMENTS,
                    chunks.count());
        } else if (chunks.count() % width != 0) {
            replies.send(
                    command,
                    ResultCode.MALFORMED,
                    Reason.BAD_SIZE,
                    chunks.count() - chunks.count() % width,
                    chunks.count());
        } else {
            final int count = findRejected(chunks, width, command.timestampMs());
            checkReply.wrapAndApplyHeader(replies.buffer(), 0, replies.messageHeader());
            Replies.fill(checkReply.header(), command, ResultCode.OK, Reason.NONE);
            final PlacementCheckReplyEncoder.RejectedEncoder rows = checkReply.rejectedCount(count);
            for (int i = 0; i < count; i++) {
                rows.next().placement(rejected[i]);
            }
            replies.send(command, checkReply.encodedLength());
        }
    }

    private int findRejected(final PlacementCheckQueryDecoder.ChunksDecoder chunks, final int width, final long nowMs) {
        final int spaceClass = spaceClass(checkQuery.tierRaw(), checkQuery.provisionRaw(), checkQuery.priorityRaw());
        final boolean isGrantable = describe(
                checkQuery.pool(),
                spaceClass,
                width,
                checkQuery.dataShards(),
                checkQuery.segmentBytes(),
                checkQuery.strictSpread() == BooleanType.TRUE,
                nowMs);
        if (isGrantable) {
            final int zone = (int) checkQuery.preferZone();
            request.preferZone(zone == 0 ? RowTable.NONE : tables.domains.findById(DomainTable.ZONE, zone));
            check.begin(request, checkQuery.localNode());
        }
        int count = 0;
        for (int index = 0; chunks.hasNext(); index++) {
            for (int i = 0; i < width; i++) {
                placement[i] = tables.chunks.findById((int) chunks.next().chunk());
            }
            if (!isGrantable || !check.accepts(placement)) {
                rejected[count++] = index;
            }
        }
        return count;
    }

    private static int spaceClass(final int tier, final int provision, final int priority) {
        return (tier | provision | priority) > 1 ? NO_CLASS : SpaceClass.of(tier, provision, priority);
    }

    /**
     * Fills in the placement request for an extent with {@code width} segments of {@code bytes} each. Returns false if
     * a parameter is invalid or the licence has expired.
     */
    private boolean describe(
            final long poolId,
            final int spaceClass,
            final int width,
            final int dataShards,
            final long bytes,
            final boolean isStrict,
            final long nowMs) {
        final int pool = poolId == 0 ? DEFAULT_POOL_ROW : tables.pools.findById((int) poolId);
        request.reset(pool, spaceClass, width, bytes, false, isStrict);
        // Older clients do not send k. Replicas are the layout that the survival rule restricts least.
        request.dataShards(dataShards == PrefetchQueryDecoder.dataShardsNullValue() ? 0 : dataShards);
        return pool != RowTable.NONE
                && spaceClass != NO_CLASS
                && bytes >= 1
                && bytes <= Limits.MAX_BYTES
                && width >= request.dataSegments()
                && width <= Limits.MAX_SEGMENTS_PER_EXTENT
                && !tables.cluster.isLicenceExpired(nowMs);
    }
}
