package io.stowage.sim.simulation;

import io.stowage.client.space.SpaceClass;
import io.stowage.codecs.Tier;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/**
 * The simulated storage of one chunk: the capacity of each tier, and the segments that extent managers have stored
 * there.
 */
public final class Disk {
    private static final long THIN_BLOCK_BYTES = 256 << 10;

    private final Map<Tier, Long> totalBytes = new EnumMap<>(Tier.class);
    private final Map<Tier, Long> failedBytes = new EnumMap<>(Tier.class);
    private final Set<Tier> withdrawn = EnumSet.noneOf(Tier.class);
    private final Set<Segment> segments = new LinkedHashSet<>();

    private DiskCondition condition = DiskCondition.SOUND;

    Disk(final long capacityBytes, final long performanceBytes) {
        totalBytes.put(Tier.CAPACITY, capacityBytes);
        totalBytes.put(Tier.PERFORMANCE, performanceBytes);
    }

    DiskCondition condition() {
        return condition;
    }

    void condition(final DiskCondition newCondition) {
        condition = newCondition;
    }

    long totalBytes(final Tier tier) {
        return totalBytes.getOrDefault(tier, 0L);
    }

    long failedBytes(final Tier tier) {
        return failedBytes.getOrDefault(tier, 0L);
    }

    void failed(final Tier tier, final long bytes) {
        failedBytes.put(tier, Math.min(bytes, totalBytes(tier)));
    }

    /** Returns whether the chunk reports this tier in its keepalives. */
    boolean offers(final Tier tier) {
        return totalBytes(tier) > 0 && !withdrawn.contains(tier);
    }

    /** Stops or resumes offering a tier. The segments in it remain. */
    void withdraw(final Tier tier, final boolean isWithdrawn) {
        if (isWithdrawn) {
            withdrawn.add(tier);
        } else {
            withdrawn.remove(tier);
        }
    }

    /** Adds capacity to a tier, as if a disk had been added. */
    void grow(final Tier tier, final long bytes) {
        totalBytes.merge(tier, bytes, Long::sum);
    }

    void put(final Segment segment) {
        segments.add(segment);
    }

    void remove(final Segment segment) {
        segments.remove(segment);
    }

    public void forEach(final Consumer<Segment> consumer) {
        segments.forEach(consumer);
    }

    void readInto(final ThinUsageReading reading) {
        for (final Tier tier : EngineView.TIERS) {
            if (offers(tier)) {
                reading.addTier(tier);
            }
        }
        for (final Segment segment : segments) {
            if (segment.isThin()) {
                reading.add(segment);
            }
        }
    }

    /** Writes a random amount to a random thin segment, limited by the tier's free space. */
    public void write(final World world) {
        final List<Segment> thin = new ArrayList<>();
        for (final Segment segment : segments) {
            if (segment.isThin()) {
                thin.add(segment);
            }
        }
        if (!thin.isEmpty()) {
            final Segment segment = thin.get(world.below(thin.size()));
            final long wanted = world.between(1, 200) * THIN_BLOCK_BYTES;
            final Tier tier = SpaceClass.tier(segment.spaceClass());
            segment.write(Math.clamp(freeBytes(tier), 0, wanted) / THIN_BLOCK_BYTES * THIN_BLOCK_BYTES);
        }
    }

    /**
     * Grows a thin segment's used space to at least {@code bytes}, rounded up to a block, and returns true. Returns
     * false, and writes nothing, if the tier lacks the space.
     */
    boolean fill(final Segment segment, final long bytes) {
        final long wanted = Math.ceilDiv(bytes, THIN_BLOCK_BYTES) * THIN_BLOCK_BYTES - segment.usedBytes();
        if (wanted > freeBytes(SpaceClass.tier(segment.spaceClass()))) {
            return false;
        }
        segment.write(Math.max(0, wanted));
        return true;
    }

    private long freeBytes(final Tier tier) {
        long free = totalBytes(tier);
        for (final Segment segment : segments) {
            if (SpaceClass.tier(segment.spaceClass()) == tier) {
                free -= segment.isThin() ? segment.usedBytes() : segment.bytes;
            }
        }
        return free;
    }
}
