package io.stowage.engine.query;

import io.stowage.codecs.Health;
import io.stowage.codecs.Reason;
import io.stowage.codecs.TroubleKind;
import io.stowage.engine.state.ChunkTable;
import io.stowage.engine.state.Claim;
import io.stowage.engine.state.ClusterTable;
import io.stowage.engine.state.ExtentManagerTable;
import io.stowage.engine.state.ExtentManagerTable.Metadata;
import io.stowage.engine.state.FeatureLevel;
import io.stowage.engine.state.Protection;
import io.stowage.engine.state.Tables;
import io.stowage.engine.state.Troubles;

/**
 * Lists the registered extent managers and chunks that lack a safeguard without having waived it. They come from the
 * state, because a running client does not register again when the feature level rises.
 */
final class MissingSafeguards {
    /** For extent managers, and again for chunks. A whole fleet may be affected, and must not displace other faults. */
    private static final int MAX_LISTED = 10;

    private final ClusterTable cluster;
    private final ExtentManagerTable ems;
    private final ChunkTable chunks;

    MissingSafeguards(final Tables tables) {
        cluster = tables.cluster;
        ems = tables.ems;
        chunks = tables.chunks;
    }

    void addTo(final Troubles target) {
        if (cluster.level() < FeatureLevel.V0_9) {
            return;
        }
        int first = target.count();
        int total = 0;
        for (int em = 0; em < ems.highWater(); em++) {
            final Reason gap = gapOf(em);
            if (gap != Reason.NONE && ++total <= MAX_LISTED) {
                add(target, ems.id(em), gap);
            }
        }
        setTotal(target, first, total);

        first = target.count();
        total = 0;
        for (int chunk = 0; chunk < chunks.highWater(); chunk++) {
            if (lacksStoredId(chunk) && ++total <= MAX_LISTED) {
                add(target, chunks.id(chunk), Reason.NO_STORED_ID);
            }
        }
        setTotal(target, first, total);
    }

    private Reason gapOf(final int em) {
        if (!ems.isUsed(em) || ems.spaceRows(em) == 0) {
            return Reason.NONE;
        }
        return ems.protection(em) == Protection.UNKNOWN && ems.metadata(em, Metadata.TABLE_ID) == 0
                ? Reason.NO_TABLE_IDENTITY
                : ems.protection(em).gap();
    }

    private boolean lacksStoredId(final int chunk) {
        return chunks.isUsed(chunk)
                && chunks.claim(chunk) == Claim.ANYBODY
                && !chunks.isIdSettled(chunk)
                && chunks.incarnation(chunk) != 0
                && chunks.health(chunk) != Health.LOST.value();
    }

    private static void add(final Troubles target, final int subject, final Reason gap) {
        if (target.count() < Troubles.CAPACITY) {
            target.add(TroubleKind.SAFEGUARD_MISSING, subject).reason = gap;
        }
    }

    private static void setTotal(final Troubles target, final int first, final int total) {
        for (int i = first; i < target.count(); i++) {
            target.get(i).found = total;
        }
    }
}
