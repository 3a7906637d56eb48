package io.stowage.tools.cluster;

import io.stowage.client.blocking.HeadroomRow;
import io.stowage.client.blocking.UsableRoomRow;
import io.stowage.codecs.FailureDomain;
import io.stowage.server.health.PoolRoom;
import io.stowage.server.health.WorstLoss;
import io.stowage.tools.output.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.jspecify.annotations.Nullable;

/** What a pool could lose, and what it still takes, in words. */
final class HeadroomWords {
    private static final String INDENT = "          ";

    private HeadroomWords() {}

    /**
     * Two lines or three, under the heads of the status; with the pool and tier where there are several.
     *
     * @param loss        the worst one; null: the server is too old to tell.
     * @param isOneOfMany whether there are other pools or tiers.
     * @param isMore      whether something is lost or silent already.
     */
    static List<String> of(
            final HeadroomRow row, final @Nullable WorstLoss loss, final boolean isOneOfMany, final boolean isMore) {
        final List<String> lines = new ArrayList<>();
        final String head = "loss      " + (isOneOfMany ? "pool " + row.name() + ", " + row.tier() + ": " : "");
        if (loss == null) {
            return List.of(head + losable(row, isMore), INDENT + kept(row));
        }
        loss(row, loss, isMore).forEach(words -> lines.add((lines.isEmpty() ? head : INDENT) + words));
        lines.add(INDENT + PoolRoom.taken(row));
        return lines;
    }

    /** What may be lost, and what would become of the worst loss where not all of it can be rebuilt. */
    static List<String> loss(final HeadroomRow row, final WorstLoss loss, final boolean isMore) {
        if (row.allocatedBytes() == 0) {
            return List.of("nothing is stored yet");
        }
        if (loss.isWhole() || row.chunks() < 2) {
            return List.of(losable(row, isMore));
        }
        return PoolRoom.isLosable(row) ? List.of(losable(row, isMore), loss.text(isMore)) : List.of(loss.text(isMore));
    }

    /** How many extents fit, and what room of a host has no partners. */
    static String stranded(final UsableRoomRow row, final String node) {
        final String fitting = INDENT + Text.count(row.extentsOfThree(), "extent") + " of 3 replicas fit, or "
                + Text.count(row.extentsOfTwo()) + " of 2";
        return row.strandedNode() == 0
                ? fitting
                : fitting + "; " + Text.bytes(row.strandedThere()) + " on " + node + " cannot be used: it takes "
                        + Text.bytes(row.missingBytes()) + " more on other nodes";
    }

    /** As in {@code 1 rack} and {@code 7 nodes}, the largest kind first. */
    static List<String> losableWays(final HeadroomRow row) {
        final List<String> ways = new ArrayList<>();
        add(ways, row.losableZones(), "zone");
        add(ways, row.losableRacks(), "rack");
        if (row.bricks() < row.nodes()) {
            add(ways, row.losableBricks(), "brick");
        }
        add(ways, row.losableNodes(), "node");
        add(ways, row.losableChunks(), "chunk");
        return ways;
    }

    static String losable(final HeadroomRow row, final boolean isMore) {
        final List<String> ways = losableWays(row);
        if (!ways.isEmpty()) {
            return "you can lose " + (isMore ? ways.getFirst().replaceFirst(" ", " more ") : ways.getFirst())
                    + join(ways) + (ways.size() == 1 ? "" : ",") + " and all can be rebuilt"
                    + (row.losableChunks() > 1 ? ", each before the next is lost" : "");
        }
        if (row.chunks() == 0) {
            return "no chunk takes segments: nothing that is lost can be rebuilt";
        }
        return row.chunks() == 1
                ? "one chunk alone takes segments: what is lost there cannot be rebuilt elsewhere"
                : "you can lose nothing: without one of the " + Text.count(row.chunks())
                        + " chunks too few are left for the widest extent, or too little room";
    }

    /** As in {@code 1 rack, 7 nodes or 9 chunks}; empty where all are 0. */
    static String ways(final int zones, final int racks, final int nodes, final int chunks) {
        final List<String> ways = new ArrayList<>();
        add(ways, zones, "zone");
        add(ways, racks, "rack");
        add(ways, nodes, "node");
        add(ways, chunks, "chunk");
        return ways.isEmpty() ? "" : ways.getFirst() + join(ways);
    }

    private static void add(final List<String> ways, final int count, final String one) {
        if (count > 0) {
            ways.add(Text.count(count, one));
        }
    }

    /** All but the first, as in {@code , 7 nodes or 9 chunks}. */
    private static String join(final List<String> ways) {
        final StringBuilder joined = new StringBuilder();
        for (int i = 1; i < ways.size(); i++) {
            joined.append(i == ways.size() - 1 ? " or " : ", ").append(ways.get(i));
        }
        return joined.toString();
    }

    /** Of a server that keeps the whole room of a domain, or nothing. */
    private static String kept(final HeadroomRow row) {
        final String left = "new data may still take " + Text.bytes(row.newBytes());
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
