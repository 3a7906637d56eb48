package io.stowage.sim.store;

import io.stowage.client.keeper.Extent;
import io.stowage.client.keeper.Segment;
import io.stowage.sim.store.MemoryDisks.Disk;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;

/**
 * Computes by brute force over the extent table which segments could be moved. It shares no code with the engine, and
 * assumes that all segments are 1 MiB.
 */
final class MoveOracle {
    static final int HIGH_WATER_PERCENT = 90;

    private static final int LIMIT_PERCENT = 99;

    /** A disk and its location; the domain is a rack or a zone. */
    record Site(Disk disk, int node, int domain) {
        long segments(final int percent) {
            return disk.bytes * percent / 100 / Store.MIB;
        }
    }

    private final Store store;
    private final List<Site> sites;
    private final Map<Integer, Long> held;

    MoveOracle(final Store store, final List<Site> sites) {
        this.store = store;
        this.sites = sites;
        held = store.table.extents().stream()
                .flatMap(extent -> extent.segments().stream())
                .collect(Collectors.groupingBy(Segment::chunk, Collectors.counting()));
    }

    /**
     * Returns whether all segments that are on live disks would fit without the chunks in {@code leaving}, with at most
     * one segment of an extent per node and space for {@code spare} more segments on each disk.
     */
    boolean fitsWithout(final Set<Integer> leaving, final int spare) {
        return unplaced(extent -> live(extent).size(), leaving, false, spare) == 0;
    }

    /**
     * Returns whether moving all data off the chunks in {@code leaving} would leave more segments without space,
     * counting those that await a rebuild, than letting these chunks keep their data.
     */
    boolean displacesRebuilds(final Set<Integer> leaving) {
        final ToIntFunction<Extent> width = extent -> extent.segments().size();
        return unplaced(width, leaving, false, 0) > unplaced(width, leaving, true, 0);
    }

    /**
     * Returns how many segments cannot be placed on live disks, with at most one segment of an extent per node. Solves
     * this maximum-flow problem by trying every cut.
     *
     * @param segments the number of segments to place for an extent.
     * @param leaving the chunks being drained. They hold nothing, or as many segments as now if {@code keepTheirs}.
     * @param spare the space, in segments, to leave free on every other disk.
     */
    private long unplaced(
            final ToIntFunction<Extent> segments,
            final Set<Integer> leaving,
            final boolean keepTheirs,
            final int spare) {
        final Map<Integer, Long> extentsBySegments = store.table.extents().stream()
                .collect(Collectors.groupingBy(segments::applyAsInt, Collectors.counting()));
        final int nodes = sites.stream().mapToInt(Site::node).max().orElse(0);
        long most = 0;
        for (int cut = 0; cut < 1 << nodes; cut++) {
            long over = 0;
            for (final Site site : sites) {
                if ((cut & 1 << (site.node - 1)) == 0 && site.disk.isUp) {
                    over -= !leaving.contains(site.disk.chunk)
                            ? site.segments(LIMIT_PERCENT) - spare
                            : keepTheirs ? held(site) : 0;
                }
            }
            for (final Map.Entry<Integer, Long> each : extentsBySegments.entrySet()) {
                over += Math.max(0, each.getKey() - Integer.bitCount(cut)) * each.getValue();
            }
            most = Math.max(most, over);
        }
        return most;
    }

    /**
     * Counts the segments on {@code from} that could each move to a healthy disk in {@code others} that is below the
     * high-water mark, without sharing a node with a sibling or worsening the spread over racks or zones. Ignores
     * {@code pinnedExtents}.
     */
    long movable(final Site from, final List<Site> others, final Set<Long> pinnedExtents) {
        final List<Site> destinations = others.stream()
                .filter(to -> to.disk.isUp && !to.disk.reportsFailure && held(to) < to.segments(HIGH_WATER_PERCENT))
                .toList();
        return store.table.extentsOn(from.disk.chunk).stream()
                .filter(extent -> !pinnedExtents.contains(extent.id()))
                .map(extent ->
                        live(extent).stream().filter(site -> !site.equals(from)).toList())
                .filter(siblings -> destinations.stream()
                        .anyMatch(to -> siblingsInDomain(siblings, to, Site::node) == 0
                                && siblingsInDomain(siblings, to, Site::domain)
                                        <= siblingsInDomain(siblings, from, Site::domain)))
                .count();
    }

    long held(final Site site) {
        return held.getOrDefault(site.disk.chunk, 0L);
    }

    /** Returns a disk's fill in percent, with {@code extraSegments} segments added (or removed, if negative). */
    double fill(final Site site, final int extraSegments) {
        final long segmentBytes = store.thinBytesPerSegment > 0 ? store.thinBytesPerSegment : Store.MIB;
        return 100.0 * (held(site) + extraSegments) * segmentBytes / site.disk.bytes;
    }

    private static long siblingsInDomain(final List<Site> siblings, final Site site, final ToIntFunction<Site> level) {
        return siblings.stream()
                .filter(sibling -> level.applyAsInt(sibling) == level.applyAsInt(site))
                .count();
    }

    private List<Site> live(final Extent extent) {
        return extent.segments().stream()
                .map(segment -> Objects.requireNonNull(sites.get(segment.chunk() - 1)))
                .filter(site -> site.disk.isUp)
                .toList();
    }
}
