package io.stowage.common.status;

import io.stowage.client.blocking.internal.HeadroomRow;
import io.stowage.client.blocking.internal.UsableRoomRow;
import io.stowage.codecs.FailureDomain;
import io.stowage.common.text.Text;
import io.stowage.server.health.Observation;
import io.stowage.server.health.PoolFreeSpace;
import io.stowage.server.health.PoolLayouts;
import io.stowage.server.health.WorstLoss;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * Describes a pool's free space: which losses it suffices to rebuild, and how much new data still fits. This is
 * separate from which failures the data survives.
 */
public final class HeadroomText {

    private HeadroomText() {}

    /**
     * Describes the raw bytes that new data may still use.
     *
     * @param loss the effect of losing the pool's largest failure domain; null if the server is too old to report it.
     * @param limits what the pool's survival rule keeps from new data.
     */
    static List<String> rawFree(
            final HeadroomRow row,
            final @Nullable WorstLoss loss,
            final PoolLayouts layouts,
            final List<String> limits) {
        return loss == null ? List.of(legacyHeadroom(row)) : PoolFreeSpace.available(row, layouts, limits);
    }

    /**
     * Describes how many failed chunks, nodes or racks the pool's free space suffices to rebuild, and the effect of the
     * worst single failure if that cannot be rebuilt in full.
     */
    public static List<String> rebuild(final HeadroomRow row, final Observation observation) {
        final @Nullable WorstLoss loss = observation.worstLoss(row);
        final List<String> lines = new ArrayList<>(rebuild(
                row,
                loss,
                observation.hasUnreachableChunks(),
                observation.safety().isUnprotected(row)));
        if (loss != null && !loss.isFullyRebuildable()) {
            lines.add(lines.removeLast() + observation.layouts(row).rebuildCaveat());
        }
        return lines;
    }

    static List<String> rebuild(
            final HeadroomRow row,
            final @Nullable WorstLoss loss,
            final boolean hasUnreachableChunks,
            final boolean isUnprotected) {
        if (row.allocatedBytes() == 0) {
            return List.of("nothing is stored yet");
        }
        final String losable = losable(row, hasUnreachableChunks, isUnprotected);
        if (loss == null || loss.isFullyRebuildable() || row.chunks() < 2) {
            return List.of(losable);
        }
        return PoolFreeSpace.canRebuildChunk(row)
                ? List.of(losable, loss.text(hasUnreachableChunks))
                : List.of(loss.text(hasUnreachableChunks));
    }

    /**
     * Describes free space on a node that is unusable because other nodes lack space for an extent's other replicas or
     * shards; empty if there is none.
     */
    static String stranded(final UsableRoomRow row, final String node, final PoolLayouts layouts) {
        return row.strandedNode() == 0
                ? ""
                : Text.bytes(row.strandedThere()) + " on " + node + " cannot be used" + layouts.qualifier()
                        + ": that needs " + Text.bytes(row.missingBytes()) + " more on other nodes";
    }

    /**
     * Lists how many lost failure domains of each level the free space could rebuild, largest level first, such as
     * {@code 1 rack} and {@code 7 nodes}. Levels with a count of 0 are omitted.
     */
    static List<String> losableDomains(final HeadroomRow row) {
        final List<String> domains = new ArrayList<>();
        add(domains, row.losableZones(), "zone");
        add(domains, row.losableRacks(), "rack");
        if (row.bricks() < row.nodes()) {
            add(domains, row.losableBricks(), "brick");
        }
        add(domains, row.losableNodes(), "node");
        add(domains, row.losableChunks(), "chunk");
        return domains;
    }

    public static String losable(
            final HeadroomRow row, final boolean hasUnreachableChunks, final boolean isUnprotected) {
        final List<String> domains = losableDomains(row);
        if (!domains.isEmpty()) {
            return "free space suffices for "
                    + (hasUnreachableChunks ? domains.getFirst().replaceFirst(" ", " more ") : domains.getFirst())
                    + join(domains) + oneAtATimeSuffix(row.losableChunks());
        }
        if (row.chunks() == 0) {
            return "no chunk accepts segments, so nothing can be rebuilt";
        }
        if (row.chunks() == 1) {
            return "only one chunk accepts segments, so its data cannot be rebuilt elsewhere";
        }
        return isUnprotected
                ? "free space cannot restore extents that survive no failure"
                : "not even one chunk could be rebuilt: without one of the " + Text.count(row.chunks())
                        + " too few are left for the widest extent, or too little free space";
    }

    /**
     * Returns ", each rebuilt before the next fails" if the free space can rebuild more than one lost chunk; otherwise
     * an empty string.
     */
    static String oneAtATimeSuffix(final int losableChunks) {
        return losableChunks > 1 ? ", each rebuilt before the next fails" : "";
    }

    /** Formats counts of failure domains, as in {@code 1 rack, 7 nodes or 9 chunks}; empty if all are 0. */
    static String formatDomains(final int zones, final int racks, final int nodes, final int chunks) {
        final List<String> domains = new ArrayList<>();
        add(domains, zones, "zone");
        add(domains, racks, "rack");
        add(domains, nodes, "node");
        add(domains, chunks, "chunk");
        return domains.isEmpty() ? "" : domains.getFirst() + join(domains);
    }

    private static void add(final List<String> domains, final int count, final String one) {
        if (count > 0) {
            domains.add(Text.count(count, one));
        }
    }

    /** Joins all elements but the first, as in {@code , 7 nodes or 9 chunks}. */
    private static String join(final List<String> domains) {
        final StringBuilder joined = new StringBuilder();
        for (int i = 1; i < domains.size(); i++) {
            joined.append(i == domains.size() - 1 ? " or " : ", ").append(domains.get(i));
        }
        return joined.toString();
    }

    /**
     * Describes the free space that is reserved for rebuilds and left for new data below feature level 3, which reserves
     * either enough for a whole failure domain or nothing.
     */
    private static String legacyHeadroom(final HeadroomRow row) {
        final String left = Text.bytes(row.newBytes()) + " raw for new data";
        if (row.kept() != FailureDomain.NONE) {
            return "kept for a rebuild of the largest " + name(row.kept()) + ": " + Text.bytes(row.keptBytes()) + "; "
                    + left;
        }
        return row.configured() == FailureDomain.NONE
                ? "nothing is kept for a rebuild (REBUILD_HEADROOM is NONE); " + left
                : "nothing is kept for a rebuild: without the largest " + name(row.configured())
                        + " too few are left for the widest extent; " + left;
    }

    private static String name(final FailureDomain domain) {
        return domain.name().toLowerCase(Locale.ROOT);
    }
}
