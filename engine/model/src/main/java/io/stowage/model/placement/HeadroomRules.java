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
 * How far new data may fill a tier of a pool, so that a lost chunk, node, brick or rack can be rebuilt. From level 3 of the rules on.
 * What the chunks hold may grow up to the largest of
 *
 * <pre>
 *  what fits without the worst domain
 *  what fits if each chunk leaves the share free that a rebuild may cost
 *  what fits on a domain and one node less than an extent needs: if that were all, nothing could be rebuilt
 * </pre>
 *
 * <p>of all registered chunks, whatever state they are in. What fits depends on how many segments an extent has; of all widths in use
 * the one that allows the most counts.
 */
public record HeadroomRules(Cluster cluster, int pool, Tier tier) {
    /** No headroom is kept. */
    public static final long UNLIMITED = Long.MAX_VALUE;

    /** Bytes that new data may still take; negative: it has taken too much. */
    public long left(final Set<Integer> widths) {
        final int kept = (int) cluster.settings().value(ConfigKey.REBUILD_HEADROOM);
        if (kept == 0) {
            return UNLIMITED;
        }
        final Level level = Level.values()[kept - 1];
        return widths.stream().mapToLong(width -> limit(level, width)).max().orElse(0) - held();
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
                Settings.ppm(fitting(all, width), MILLION - pricePpm()));
    }

    /** What fits on a domain and the largest of the other hosts, one less than an extent needs: without the domain, none would fit there. */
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

    /** Bytes of extents that fit on chunks if they are empty. */
    public long fitting(final Collection<Chunk> chunks, final int width) {
        return width * Packing.extents(hosts(chunks).values(), width);
    }

    /** Capacity by node, or by chunk where the segments of an extent may share a node. */
    private Map<Integer, Long> hosts(final Collection<Chunk> chunks) {
        final Level apart = cluster.apart();
        return chunks.stream()
                .collect(Collectors.groupingBy(
                        chunk -> chunk.domain(apart),
                        Collectors.summingLong(chunk -> chunk.space(tier).capacity())));
    }

    /** What counts of what the chunks hold: copies under way are counted where they are read, and a chunk that has shrunk holds no more than its size. */
    public long held() {
        return cluster.inPool(pool).stream()
                .map(chunk -> chunk.space(tier))
                .mapToLong(space -> Math.min(space.allocated() - space.rx(), space.capacity()))
                .sum();
    }

    /** What a rebuild may cost: where nobody says so, a tenth for a chunk, and any price for whoever asks for more than that. */
    public long pricePpm() {
        final long told = cluster.settings().value(ConfigKey.REBUILD_HEADROOM_MAX_PPM);
        final boolean isChunk = cluster.settings().value(ConfigKey.REBUILD_HEADROOM) == 1;
        return told != 0 ? told : isChunk ? MILLION / 10 : MILLION;
    }
}
