package io.stowage.common.explain;

import io.stowage.codecs.AdminState;
import io.stowage.codecs.Health;
import io.stowage.codecs.RepositionKind;
import io.stowage.common.text.Text;
import io.stowage.engine.candidate.RebuildHeadroom;
import io.stowage.engine.explain.Explanation;
import io.stowage.engine.explain.Explanation.Asked;
import io.stowage.engine.explain.Explanation.Headroom;
import io.stowage.engine.explain.Explanation.HeldBack;
import io.stowage.engine.explain.Explanation.Place;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** Shared phrases for placement explanations. */
public final class Phrases {
    private static final int PERCENT = 100;
    private static final int PPM_PER_PERCENT = 10_000;

    private Phrases() {}

    /** Describes a requested item, as in {@code 3 replicas of 256 MiB, thick, CAPACITY, new data, pool default}. */
    public static String describeRequest(final Explanation explanation, final Asked request) {
        final List<String> parts = new ArrayList<>();
        final RepositionKind kind = explanation.reposition();
        final String size = Text.bytes(request.segmentBytes());
        final String shape = request.replicas() > 0
                ? Text.count(request.replicas(), "replica")
                : request.data() + "+" + request.parity() + " shards";
        if (kind == null) {
            parts.add(shape + " of " + size
                    + (request.extents() == 1 ? "" : " for each of " + Text.count(request.extents(), "extent")));
        } else {
            parts.add("a destination for 1 segment of " + size + " (the extent has " + shape + ")");
        }
        parts.add(request.provision().name().toLowerCase(Locale.ROOT));
        parts.add(request.tier().name());
        if (request.priority() == io.stowage.codecs.Priority.PRIORITIZED) {
            parts.add("prioritized");
        }
        if (kind == null) {
            parts.add(
                    switch (request.purpose()) {
                        case NEW -> "new data";
                        case TEMPORARY -> "temporary replicas";
                        default ->
                            request.purpose().name().toLowerCase(Locale.ROOT).replace('_', ' ');
                    });
            parts.add("pool " + request.poolName());
        } else {
            parts.add((kind == RepositionKind.RECOVER ? "to rebuild what was on chunk " : "to move away from chunk ")
                    + request.replace());
        }
        if (request.isStrict()) {
            parts.add("strict spread");
        }
        if (request.isPartial()) {
            parts.add("partial grant allowed");
        }
        if (request.prefer() != 0) {
            parts.add("preferring chunk " + request.prefer());
        }
        if (request.zone() != 0) {
            parts.add("preferring zone " + request.zoneName());
        }
        if (!request.excluded().isEmpty()) {
            parts.add("not on " + chunks(request.excluded()));
        }
        if (!request.existing().isEmpty()) {
            parts.add("with " + (kind == null ? "segments on " : "the sources on ") + chunks(request.existing()));
        }
        return String.join(", ", parts);
    }

    /** Formats chunk IDs, as in {@code chunk 3} or {@code chunks 3, 5 and 7}. */
    public static String chunks(final List<Integer> ids) {
        return (ids.size() == 1 ? "chunk " : "chunks ") + list(ids);
    }

    /** Formats a list, as in {@code 3, 5 and 7}. */
    static String list(final List<?> all) {
        final List<String> names = all.stream().map(String::valueOf).toList();
        return names.size() < 2
                ? String.join("", names)
                : String.join(", ", names.subList(0, names.size() - 1)) + " and " + names.getLast();
    }

    /** Formats a node's name and address, as in {@code n4 (10.0.0.4)}. */
    static String node(final Place place) {
        return place.nodeName().isEmpty() ? place.ip() : place.nodeName() + " (" + place.ip() + ")";
    }

    /** Formats parts per million as a percentage, such as {@code 85 %}. */
    static String share(final long ppm) {
        return BigDecimal.valueOf(ppm)
                        .divide(BigDecimal.valueOf(PPM_PER_PERCENT))
                        .stripTrailingZeros()
                        .toPlainString() + " %";
    }

    /** Returns the number of decimals, from 1 to 4, needed to distinguish the loads when printed as percentages. */
    public static int decimals(final List<Double> loads) {
        for (int decimals = 1; decimals < 4; decimals++) {
            final int d = decimals;
            final long shown =
                    loads.stream().map(load -> load(load, d)).distinct().count();
            if (shown == loads.stream().distinct().count()) {
                return decimals;
            }
        }
        return 4;
    }

    public static String load(final double load, final int decimals) {
        return String.format(Locale.ROOT, "%." + decimals + "f %%", 100 * load);
    }

    static String name(final RebuildHeadroom.Level level) {
        return level.name().toLowerCase(Locale.ROOT);
    }

    /**
     * Returns the display name of the failure domain (chunk, node, brick or rack, as {@code level} selects) that
     * contains a chunk.
     */
    static String domain(final RebuildHeadroom.Level level, final Place place) {
        return switch (level) {
            case NONE -> "nothing";
            case CHUNK -> "chunk " + place.chunk();
            case NODE -> "node " + node(place);
            case BRICK ->
                place.brick().isEmpty() ? "node " + node(place) : "brick " + place.brick() + " of rack " + place.rack();
            case RACK -> "rack " + place.rack() + " of zone " + place.zone();
        };
    }

    /**
     * Describes how much of the largest failure domain's data could be rebuilt if it were lost, as in
     * {@code ; if chunk 7 is lost, all of it can be rebuilt}. Empty if nothing is stored.
     */
    public static String loss(final Headroom headroom) {
        final Place largest = headroom.largest();
        if (largest == null) {
            return "";
        }
        final String lost = "; if " + domain(headroom.level(), largest) + " is lost, ";
        if (headroom.missingBytes() == 0) {
            return lost + "all of it can be rebuilt";
        }
        final long percent = PERCENT * (headroom.rebuiltBytes() >> 10) / Math.max(1, headroom.heldBytes() >> 10);
        return lost + (percent == 0 ? "nothing" : "about " + percent + " %")
                + " of it can be rebuilt; a full rebuild needs " + Text.bytes(headroom.missingBytes())
                + " more on other nodes";
    }

    static boolean canRelease(final HeldBack held) {
        return held.health() == Health.HEALTHY
                && (held.isMaintenance() || held.isSubHealth() || held.adminState() == AdminState.REMOVING);
    }

    /** Describes how to return a chunk to service, as in {@code ending the maintenance of node n3}. */
    static String release(final HeldBack held) {
        final List<String> ways = new ArrayList<>();
        if (held.isMaintenance()) {
            ways.add("ending the maintenance of node " + nodeOf(held));
        }
        if (held.isSubHealth()) {
            ways.add("ending the isolation of chunk " + held.chunk());
        }
        if (held.adminState() == AdminState.REMOVING) {
            ways.add("cancelling the removal of chunk " + held.chunk());
        }
        return String.join(" and ", ways);
    }

    static String releaseCommand(final HeldBack held) {
        final List<String> commands = new ArrayList<>();
        if (held.isMaintenance()) {
            commands.add("stowage node maintenance " + held.node() + " off");
        }
        if (held.isSubHealth()) {
            commands.add("stowage chunk isolate " + held.chunk() + " off");
        }
        if (held.adminState() == AdminState.REMOVING) {
            commands.add("stowage chunk cancel-removal " + held.chunk());
        }
        return String.join("; ", commands);
    }

    /** Lists why each chunk accepts no new data, as in {@code chunk 5 is DISCONNECTED}, for at most eight chunks. */
    static String unavailable(final List<HeldBack> all) {
        final int shown = Math.min(all.size(), 8);
        return all.stream()
                        .limit(shown)
                        .map(held -> "chunk " + held.chunk() + " is " + state(held))
                        .collect(Collectors.joining(", "))
                + (all.size() > shown ? " and " + (all.size() - shown) + " more" : "");
    }

    /**
     * Describes a chunk's state. Maintenance is always mentioned, because it explains why a rebooting node is
     * unresponsive.
     */
    private static String state(final HeldBack held) {
        final String own = held.adminState() != AdminState.IN_USE
                ? held.adminState().name()
                : held.health() != Health.HEALTHY ? held.health().name() : "";
        if (held.isMaintenance()) {
            return (own + " on node " + nodeOf(held) + " in maintenance").strip();
        }
        return own.isEmpty() ? "isolated" : own;
    }

    private static String nodeOf(final HeldBack held) {
        return held.nodeName().isEmpty() ? String.valueOf(held.node()) : held.nodeName();
    }
}
