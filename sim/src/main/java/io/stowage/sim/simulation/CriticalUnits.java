package io.stowage.sim.simulation;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.IntFunction;

/**
 * Nodes, or chunks where segments may share a node, that every further extent of a kind needs: they have room for at least as many segments as
 * extents still fit. By the simulator's own view, and by trying.
 */
final class CriticalUnits {
    private final Wanted wanted;
    private final IntFunction<String> unit;
    private final Set<String> critical = new TreeSet<>();
    private final boolean isAnyGood;
    private final boolean isPreferredKnown;

    /**
     * Finds them.
     *
     * @param unit            that a chunk is part of, of which no two hold a segment of the extent; empty: the extent follows no such rule.
     * @param segmentsByChunk that each chunk which takes new ones has room for.
     */
    CriticalUnits(final Wanted wanted, final IntFunction<String> unit, final Map<Integer, Long> segmentsByChunk) {
        this.wanted = wanted;
        this.unit = unit;
        isPreferredKnown = segmentsByChunk.containsKey(wanted.prefer());
        final Map<String, Long> rooms = new TreeMap<>();
        segmentsByChunk.forEach((chunk, segments) -> {
            if (segments > 0 && !unit.apply(chunk).isEmpty()) {
                rooms.merge(unit.apply(chunk), segments, Long::sum);
            }
        });
        final long fitting = wanted.afterwards() > 1 ? fitting(rooms, wanted.afterwards()) : 0;
        rooms.forEach((each, room) -> {
            if (fitting > 0 && room >= fitting) {
                critical.add(each);
            }
        });
        final boolean isAll = critical.size() == rooms.size();
        wanted.existing().forEach(chunk -> critical.remove(unit.apply(chunk)));
        isAnyGood = critical.size() >= wanted.segments() && (wanted.preferZone() == 0 || isAll);
    }

    private static long fitting(final Map<String, Long> rooms, final int width) {
        long least = 0;
        long most = rooms.values().stream().mapToLong(Long::longValue).sum() / width;
        while (least < most) {
            final long tried = (least + most + 1) / 2;
            final long sum = rooms.values().stream()
                    .mapToLong(room -> Math.min(room, tried))
                    .sum();
            if (sum >= tried * width) {
                least = tried;
            } else {
                most = tried - 1;
            }
        }
        return least;
    }

    /** Of the chunks that could take the next segment, those among which preferences decide, given the one that was chosen. */
    List<Integer> among(final List<Integer> feasible, final List<Integer> placed, final int chosen) {
        final Set<String> left = new TreeSet<>(critical);
        placed.forEach(chunk -> left.remove(unit.apply(chunk)));
        final List<Integer> needed = feasible.stream()
                .filter(chunk -> left.contains(unit.apply(chunk)))
                .toList();
        final boolean prefersFirst =
                placed.size() == wanted.existing().size() && isPreferredKnown && critical.size() < wanted.segments();
        if (needed.isEmpty() || prefersFirst) {
            return feasible;
        }
        if (isAnyGood || !needed.contains(chosen)) {
            return needed;
        }
        final List<Integer> beside = new ArrayList<>(needed);
        beside.removeIf(chunk -> !unit.apply(chunk).equals(unit.apply(chosen)));
        return beside;
    }
}
