package io.stowage.common.explain;

import io.stowage.codecs.Purpose;
import io.stowage.codecs.RepositionKind;
import io.stowage.common.text.Text;
import io.stowage.engine.candidate.TopologyOrder;
import io.stowage.engine.explain.Explanation;
import io.stowage.engine.explain.Explanation.Asked;
import io.stowage.engine.explain.Explanation.Candidate;
import io.stowage.engine.explain.Explanation.Item;
import io.stowage.engine.explain.Explanation.Segment;
import io.stowage.engine.explain.Explanation.Step;
import io.stowage.engine.placement.PlacementTrace;
import io.stowage.engine.state.DiskTable;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** Explains in words why a chunk was chosen for a segment, in the order in which the placement preferences apply. */
public final class ChoiceExplanation {
    /** The kinds of failure domain, by {@link TopologyOrder} level. */
    private static final List<String> DOMAINS = List.of("node", "brick", "rack", "zone");

    private ChoiceExplanation() {}

    public static String of(
            final Explanation explanation, final Item item, final Segment segment, final boolean isFirst) {
        final Asked request = item.asked();
        final List<String> parts = new ArrayList<>();
        final Step step = segment.steps().getLast();
        if (step.scope() == PlacementTrace.SCOPE_CRITICAL) {
            parts.add("this domain has so much of the free space that every further extent needs it");
            parts.add(group(item, step));
            parts.add(load(explanation, request, segment, step));
            return String.join("; ", parts);
        }
        if (step.scope() == PlacementTrace.SCOPE_MOVE) {
            return segment.isPreferred()
                    ? "the preferred chunk, which does not reduce the extent's spread"
                    : level(segment, step, false)
                            + "; the emptiest chunk there that can take the move without reducing spread";
        }
        if (request.zone() != 0) {
            parts.add(
                    switch (step.scope()) {
                        case PlacementTrace.SCOPE_PREFERRED_ZONE ->
                            "in the preferred zone " + request.zoneName() + ", which does not have its share yet";
                        case PlacementTrace.SCOPE_OTHER_ZONES ->
                            "outside the preferred zone " + request.zoneName() + ", which already has its share";
                        case PlacementTrace.SCOPE_PREFERRED_CHUNK ->
                            "outside the preferred zone " + request.zoneName()
                                    + ", because the preferred chunk is in another zone";
                        default ->
                            "anywhere in the pool, because the preferred zone " + request.zoneName()
                                    + " has no candidate";
                    });
        }
        if (step.guardedLevel() >= 0 && step.group() != PlacementTrace.GROUP_BELOW_HIGH_WATER) {
            parts.add("not in a " + DOMAINS.get(step.guardedLevel()) + " whose loss would then destroy the extent");
        }
        parts.add(level(segment, step, isFirst && request.existing().isEmpty()));
        parts.add(group(item, step));
        parts.add(load(explanation, request, segment, step));
        parts.addAll(degradedNotes(segment));
        return String.join("; ", parts);
    }

    /**
     * Returns a note for each candidate chunk with a reduced disk health score, stating the percentage of its capacity
     * that placement counts.
     */
    private static List<String> degradedNotes(final Segment segment) {
        return Stream.of(Stream.ofNullable(segment.chosen()), segment.drawn().stream(), segment.others().stream())
                .flatMap(candidates -> candidates)
                .map(Candidate::place)
                .filter(place -> place.score() < DiskTable.FULL_SCORE)
                .map(place -> "chunk " + place.chunk() + " is degraded and is weighted at " + place.score()
                        + " % of its capacity")
                .distinct()
                .toList();
    }

    private static String level(final Segment segment, final Step step, final boolean isFirst) {
        if (isFirst) {
            return "the first segment of the extent, so any location is allowed";
        }
        final Candidate chosen = segment.chosen();
        final boolean hasBrick = chosen != null && !chosen.place().brick().isEmpty();
        final String where = switch (step.level()) {
            case TopologyOrder.ZONE -> "alone in its zone";
            case TopologyOrder.RACK -> "alone in its rack, in a zone with the fewest segments";
            case TopologyOrder.BRICK ->
                (hasBrick ? "alone in its brick" : "alone on its node") + ", in a rack with the fewest segments";
            case TopologyOrder.NODE -> "alone on its node, in a brick with the fewest segments";
            default ->
                "on a chunk of its own, where nodes may be shared (MIN_SPREAD = CHUNK), on a node with the fewest segments";
        };
        return where + exhaustedLevelNote(segment, step);
    }

    /**
     * Returns a note, such as "no other rack has a candidate", if placement failed to find an unused failure domain one
     * level larger than it settled for; otherwise an empty string.
     */
    private static String exhaustedLevelNote(final Segment segment, final Step step) {
        int exhaustedLevel = -1;
        for (final Step tried : segment.steps()) {
            if (tried.scope() == step.scope()
                    && tried.group() == step.group()
                    && tried.level() > step.level()
                    && tried.weight() == 0) {
                exhaustedLevel = Math.max(exhaustedLevel, step.level() + 1);
            }
        }
        return switch (exhaustedLevel) {
            case TopologyOrder.ZONE -> " (no other zone has a candidate)";
            case TopologyOrder.RACK -> " (no other rack has a candidate)";
            case TopologyOrder.BRICK -> " (no other brick has a candidate)";
            case TopologyOrder.NODE -> " (no other node has a candidate)";
            default -> "";
        };
    }

    private static String group(final Item item, final Step step) {
        final String mark =
                "the high-water mark of " + Phrases.share(item.rules().highWaterPpm());
        return switch (step.group()) {
            case PlacementTrace.GROUP_BELOW_HIGH_WATER -> "stays below " + mark;
            case PlacementTrace.GROUP_AMPLE -> "above " + mark + ", because no candidate is below it";
            default -> "no candidate has space for a whole extent";
        };
    }

    private static String load(
            final Explanation explanation, final Asked request, final Segment segment, final Step step) {
        final Candidate chosen = segment.chosen();
        if (chosen == null) {
            return "";
        }
        if (segment.isPreferred() && explanation.reposition() == RepositionKind.RECOVER) {
            return "the preferred chunk, where the segment is rebuilt in place";
        }
        if (segment.isPreferred()) {
            return "the preferred chunk, whose load is at most "
                    + Phrases.share(explanation.rules().localityPpm());
        }
        if (segment.groupSize() == 1) {
            return "the only candidate";
        }
        final String among = "out of " + Text.count(segment.groupSize());
        if (step.group() == PlacementTrace.GROUP_TIGHT) {
            return "the most free space " + among + ", with " + Text.bytes(chosen.roomBytes());
        }
        final boolean protects =
                explanation.reposition() == RepositionKind.RECOVER || request.purpose() == Purpose.TEMPORARY;
        return sampled(protects, segment, chosen, among) + unsampledNote(protects, segment, chosen);
    }

    /**
     * Orders candidate chunks as the engine does, lowest first: by running commands if {@code protects} is true (for
     * rebuilds and temporary replicas), then by share of prioritized data, then by load.
     */
    private static Comparator<Candidate> order(final boolean protects) {
        return Comparator.<Candidate>comparingInt(each -> protects ? each.running() : 0)
                .thenComparingDouble(Candidate::prioritizedShare)
                .thenComparingDouble(Candidate::load);
    }

    private static String sampled(
            final boolean protects, final Segment segment, final Candidate chosen, final String among) {
        final List<Candidate> losers = losers(segment);
        losers.sort(order(protects));
        if (losers.isEmpty()) {
            return switch (segment.drawn().size()) {
                case 0, 1 -> "sampled " + among;
                case 2 -> "sampled " + among + ", both times";
                default -> "sampled " + among + ", all " + segment.drawn().size() + " times";
            };
        }
        final Candidate second = losers.getFirst();
        final boolean areTwo = losers.size() == 1;
        final String sampled = (losers.size() + 1) + " candidates sampled " + among;
        if (order(protects).compare(chosen, second) == 0) {
            return "the first of " + sampled + ", " + (areTwo ? "both" : "none less") + " loaded "
                    + Phrases.load(chosen.load(), Phrases.decimals(List.of(chosen.load())));
        }
        if (protects && chosen.running() != second.running()) {
            return (areTwo ? "fewer" : "the fewest") + " running commands of " + sampled + ": " + chosen.running()
                    + " against " + second.running();
        }
        if (chosen.prioritizedShare() != second.prioritizedShare()) {
            return (areTwo ? "the less filled with prioritized data of " : "the least filled with prioritized data of ")
                    + sampled + ": " + against(chosen.prioritizedShare(), second.prioritizedShare()) + " of its share";
        }
        return (areTwo ? "the less loaded of " : "the least loaded of ") + sampled + ": "
                + against(chosen.load(), second.load());
    }

    private static String against(final double chosen, final double second) {
        final int decimals = Phrases.decimals(List.of(chosen, second));
        return Phrases.load(chosen, decimals) + " against " + Phrases.load(second, decimals);
    }

    /**
     * Returns a note if a better, less loaded chunk lost because it was not sampled. Empty otherwise, and if the trace
     * lacks the unsampled chunks.
     */
    private static String unsampledNote(final boolean protects, final Segment segment, final Candidate chosen) {
        final List<Candidate> others = segment.others();
        final boolean isBetter = !others.isEmpty()
                && others.getFirst().load() < chosen.load()
                && order(protects).compare(others.getFirst(), chosen) < 0;
        return isBetter
                ? " (a less loaded chunk was not sampled: random sampling keeps an empty chunk from getting"
                        + " every segment)"
                : "";
    }

    /** Returns the distinct candidates that were sampled but not chosen, least loaded first. */
    public static List<Candidate> losers(final Segment segment) {
        final Candidate chosen = segment.chosen();
        final List<Candidate> losers = new ArrayList<>();
        for (final Candidate each : segment.drawn()) {
            final boolean isKnown = losers.stream()
                    .anyMatch(other -> other.place().chunk() == each.place().chunk());
            if (!isKnown
                    && (chosen == null || each.place().chunk() != chosen.place().chunk())) {
                losers.add(each);
            }
        }
        losers.sort((one, other) -> Double.compare(one.load(), other.load()));
        return losers;
    }
}
