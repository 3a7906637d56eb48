package io.stowage.model.placement;

import static io.stowage.model.space.Settings.MILLION;

import io.stowage.codecs.ConfigKey;
import io.stowage.codecs.Tier;
import io.stowage.model.space.Settings;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Limits how far new data may fill a tier of a pool, so that a chunk, node, brick or rack could be rebuilt if it were
 * lost. Applies from feature level 3. The limit is the largest of:
 *
 * <ul>
 *   <li>the bytes that would fit without the domain whose loss costs the most;
 *   <li>the bytes that would fit on one domain plus {@code width - 1} other hosts, a layout in which no rebuild would
 *       be possible;
 *   <li>the bytes that would fit if each chunk left the maximum headroom share free.
 * </ul>
 *
 * <p>The first two are reduced by {@code HEADROOM_PROTECT_PPM}. All registered chunks count, in any state. The limit
 * depends on the width, the number of segments per extent; the width in use that allows the most applies.
 */
public record HeadroomRules(Cluster cluster, int pool, Tier tier) {
    /** The result of {@link #remainingBytes} when rebuild headroom is disabled. */
    public static final long UNLIMITED = Long.MAX_VALUE;

    /**
     * Returns the bytes that new data may still use without taking the space kept for rebuilds: negative if it already
     * does, {@link #UNLIMITED} if {@code REBUILD_HEADROOM} is off. Of {@code widths}, the numbers of segments per
     * extent in use, the most permissive applies.
     */
    public long remainingBytes(final Set<Integer> widths) {
        final int kept = (int) cluster.settings().ofPool(pool).value(ConfigKey.REBUILD_HEADROOM);
        if (kept == 0) {
            return UNLIMITED;
        }
        final Level level = Level.values()[kept - 1];
        return widths.stream().mapToLong(width -> limit(level, width)).max().orElse(0) - allocatedBytes();
    }

    private long limit(final Level level, final int width) {
        final List<Chunk> all = cluster.inPool(pool);
        if (all.isEmpty()) {
            return 0;
        }
        long withoutWorst = UNLIMITED;
        long beyondRebuild = 0;
        for (final List<Chunk> lost : all.stream()
                .collect(Collectors.groupingBy(chunk -> chunk.domain(level)))
                .values()) {
            final int domain = lost.getFirst().domain(level);
            final List<Chunk> left =
                    all.stream().filter(chunk -> chunk.domain(level) != domain).toList();
            withoutWorst = Math.min(withoutWorst, fitting(left, width));
            beyondRebuild = Math.max(beyondRebuild, beyondRebuild(hosts(lost), hosts(left), width));
        }
        return Math.max(
                cluster.settings().without(Math.max(withoutWorst, beyondRebuild), ConfigKey.HEADROOM_PROTECT_PPM),
                Settings.ppm(fitting(all, width), MILLION - maxHeadroomPpm()));
    }

    /**
     * Returns the total bytes of the extents of {@code width} segments that would fit on the hosts in {@code lost} plus
     * the {@code width - 1} largest other hosts, which alone would be too few for a rebuild.
     *
     * @param lost the capacity by host of the failure domain that is assumed to fail.
     * @param left the capacity by host of the rest of the pool.
     */
    private static long beyondRebuild(final Map<Integer, Long> lost, final Map<Integer, Long> left, final int width) {
        final List<Long> hosts = new ArrayList<>(lost.values());
        left.entrySet().stream()
                .filter(host -> !lost.containsKey(host.getKey()))
                .map(Map.Entry::getValue)
                .sorted(Comparator.reverseOrder())
                .limit(width - 1L)
                .forEach(hosts::add);
        return width * Packing.extents(hosts, width);
    }

    /** Returns the total segment bytes of the extents of this width that would fit on the chunks if they were empty. */
    public long fitting(final Collection<Chunk> chunks, final int width) {
        return width * Packing.extents(hosts(chunks).values(), width);
    }

    /** Returns the capacity in bytes by node, or by chunk if the segments of an extent may share a node. */
    private Map<Integer, Long> hosts(final Collection<Chunk> chunks) {
        final Level hostLevel = cluster.hostLevel();
        return chunks.stream()
                .collect(Collectors.groupingBy(
                        chunk -> chunk.domain(hostLevel),
                        Collectors.summingLong(chunk -> chunk.space(tier).capacity())));
    }

    /**
     * Returns the allocated bytes of this pool and tier. A copy in progress counts only at its source, and a chunk that
     * has shrunk counts at most its capacity.
     */
    public long allocatedBytes() {
        return cluster.inPool(pool).stream()
                .map(chunk -> chunk.space(tier))
                .mapToLong(space -> Math.min(space.allocated() - space.rx(), space.capacity()))
                .sum();
    }

    /**
     * Returns the largest share of capacity, in parts per million, that may be kept free for rebuilds:
     * {@code REBUILD_HEADROOM_MAX_PPM}. If that is 0, the result is 10 % if {@code REBUILD_HEADROOM} covers the loss of
     * a chunk, and otherwise 100 %.
     */
    public long maxHeadroomPpm() {
        final long configured = cluster.settings().ofPool(pool).value(ConfigKey.REBUILD_HEADROOM_MAX_PPM);
        final boolean isChunk = cluster.settings().ofPool(pool).value(ConfigKey.REBUILD_HEADROOM) == 1;
        return configured != 0 ? configured : isChunk ? MILLION / 10 : MILLION;
    }
}
