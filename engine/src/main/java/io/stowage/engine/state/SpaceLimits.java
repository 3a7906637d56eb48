package io.stowage.engine.state;

import io.stowage.engine.table.Invariant;
import io.stowage.engine.table.TableBuffer;
import io.stowage.engine.table.TableMemory;

/**
 * Computes how much more a chunk can take under the allocation limits:
 *
 * <pre>
 *  every segment     allocated + segment &lt;= capacity x (1 - headroom)
 *  new thin data     also allocated + segment &lt;= capacity x thin watermark, and
 *                    full size of all stored and reserved segments + segment &lt;= capacity x oversubscription
 *  prioritized data  on PERFORMANCE, also prioritized bytes + segment &lt;= capacity x prioritized share
 * </pre>
 *
 * The headroom is smaller for segments that protect existing data, such as rebuilds. Shares are rounded down, so
 * rounding never exceeds a limit. The limits are precomputed when capacity or settings change, into one cache line per
 * chunk and tier. By byte offset:
 *
 * <pre>
 *   0 limit for new data     8 limit for rebuilds    16 thin watermark    24 oversubscription limit
 *  32 prioritized limit     40 high-water mark       48 the smallest of the values at 0, 8, 16 and 40
 * </pre>
 */
public final class SpaceLimits {
    private static final int NEW = 0;
    private static final int PROTECTING = NEW + Long.BYTES;
    private static final int WATERMARK = PROTECTING + Long.BYTES;
    private static final int OVERSUBSCRIPTION = WATERMARK + Long.BYTES;
    private static final int PRIORITIZED = OVERSUBSCRIPTION + Long.BYTES;
    private static final int HIGH_WATER = PRIORITIZED + Long.BYTES;
    private static final int LEAST = HIGH_WATER + Long.BYTES;
    private static final int STRIDE = TableMemory.CACHE_LINE_LENGTH;

    private final ConfigTable config;
    private final ChunkTable chunks;
    private final ChunkSpaceTable space;
    private final TableBuffer buffer;

    /** The buffer is zero from this offset on. */
    private int writtenEnd;

    public SpaceLimits(
            final TableMemory memory, final ConfigTable config, final ChunkTable chunks, final ChunkSpaceTable space) {
        this.config = config;
        this.chunks = chunks;
        this.space = space;
        buffer = memory.allocate((long) STRIDE * SpaceClass.TIERS * space.capacity());
    }

    /** Recomputes every chunk's cached space limits after a setting has changed or a snapshot was loaded. */
    public void rebuild() {
        buffer.setMemory(0, writtenEnd, (byte) 0);
        for (int chunk = 0; chunk < chunks.highWater(); chunk++) {
            for (int tier = 0; chunks.isUsed(chunk) && tier < SpaceClass.TIERS; tier++) {
                capacityChanged(chunk, tier);
            }
        }
    }

    /** Recomputes a chunk's cached space limits after it has moved to another pool. */
    public void poolChanged(final int chunk) {
        for (int tier = 0; tier < SpaceClass.TIERS; tier++) {
            capacityChanged(chunk, tier);
        }
    }

    /** Recomputes the cached space limits of a chunk's tier from its capacity and its pool's settings. */
    public void capacityChanged(final int chunk, final int tier) {
        final long capacity = space.capacity(chunk, tier);
        final int offset = offset(chunk, tier);
        final int pool = chunks.pool(chunk);
        writtenEnd = Math.max(writtenEnd, offset + STRIDE);
        put(offset + NEW, capacity, 1_000_000 - config.value(Setting.HEADROOM_NEW_PPM));
        put(offset + PROTECTING, capacity, 1_000_000 - config.value(Setting.HEADROOM_PROTECT_PPM));
        put(offset + WATERMARK, capacity, config.value(Setting.THIN_WATERMARK_PPM, pool));
        put(offset + OVERSUBSCRIPTION, capacity, config.value(Setting.OVERSUBSCRIPTION_PPM, pool));
        put(offset + PRIORITIZED, capacity, config.value(Setting.PRIORITIZED_SHARE_PPM));
        put(offset + HIGH_WATER, capacity, config.value(Setting.HIGH_WATER_PPM, pool));
        final long thick = Math.min(buffer.getLong(offset + NEW), buffer.getLong(offset + PROTECTING));
        final long thin = Math.min(buffer.getLong(offset + WATERMARK), buffer.getLong(offset + HIGH_WATER));
        buffer.putLong(offset + LEAST, Math.min(thick, thin));
    }

    /** Returns whether {@link #capacityChanged} reads a setting, so that a change of it needs a {@link #rebuild}. */
    public static boolean dependOn(final Setting setting) {
        return switch (setting) {
            case HEADROOM_NEW_PPM,
                    HEADROOM_PROTECT_PPM,
                    THIN_WATERMARK_PPM,
                    OVERSUBSCRIPTION_PPM,
                    PRIORITIZED_SHARE_PPM,
                    HIGH_WATER_PPM -> true;
            default -> false;
        };
    }

    private void put(final int offset, final long capacity, final long ppm) {
        buffer.putLong(offset, ConfigTable.share(capacity, ppm));
    }

    /** Zeroes the cached space limits of a removed chunk. */
    public void close(final int chunk) {
        buffer.setMemory(offset(chunk, 0), STRIDE * SpaceClass.TIERS, (byte) 0);
    }

    /**
     * Returns the size of the largest segment that fits within all limits; zero or less means none. The thin limits
     * apply only to new data, so a lost segment can be rebuilt even beyond them.
     *
     * @param protects whether the segment protects existing data, like a rebuild or a temporary replica.
     */
    public long freeBytes(final int chunk, final int spaceClass, final boolean protects) {
        final int tier = SpaceClass.tier(spaceClass);
        final int offset = offset(chunk, tier);
        final long allocated = space.allocated(chunk, tier);
        long free = buffer.getLong(offset + (protects ? PROTECTING : NEW)) - allocated;
        if (SpaceClass.isThin(spaceClass) && !protects) {
            free = Math.min(free, thinFreeBytes(chunk, tier));
        }
        if (tier == SpaceClass.PERFORMANCE && SpaceClass.priority(spaceClass) == SpaceClass.PRIORITIZED) {
            free = Math.min(free, prioritizedFreeBytes(chunk));
        }
        return free;
    }

    /**
     * Returns the size of the largest segment that would fit on the chunk if the given allocated, prioritized and
     * nominal (fully written) bytes were freed; may be negative.
     *
     * @param protects true for a rebuild or temporary replica, which may fill the chunk further.
     */
    public long freeBytesWithout(
            final int chunk,
            final int spaceClass,
            final boolean protects,
            final long allocatedBytes,
            final long prioritizedBytes,
            final long nominalBytes) {
        final int tier = SpaceClass.tier(spaceClass);
        final long allocated = space.allocated(chunk, tier) - allocatedBytes;
        long free = limit(chunk, tier, protects) - allocated;
        if (SpaceClass.isThin(spaceClass) && !protects) {
            free = Math.min(free, buffer.getLong(offset(chunk, tier) + WATERMARK) - allocated);
            free = Math.min(free, nominalLimit(chunk, tier) - nominal(chunk, tier) + nominalBytes);
        }
        if (tier == SpaceClass.PERFORMANCE && SpaceClass.priority(spaceClass) == SpaceClass.PRIORITIZED) {
            free = Math.min(free, prioritizedFreeBytes(chunk) + prioritizedBytes);
        }
        return free;
    }

    /**
     * Returns the additional bytes that fit on the chunk's tier under the strictest of all its limits, including the
     * high-water mark, and thus for every kind of segment. Negative if a limit is already exceeded.
     */
    public long slack(final int chunk, final int tier) {
        final int offset = offset(chunk, tier);
        final long slack = Math.min(
                buffer.getLong(offset + LEAST) - space.allocated(chunk, tier),
                buffer.getLong(offset + OVERSUBSCRIPTION) - nominal(chunk, tier));
        return tier == SpaceClass.PERFORMANCE ? Math.min(slack, prioritizedFreeBytes(chunk)) : slack;
    }

    /**
     * Returns the smaller of the bytes left under the fill limit for new thin segments and under the oversubscription
     * limit. Ignores other limits, and may be negative.
     */
    public long thinFreeBytes(final int chunk, final int tier) {
        return Math.min(
                buffer.getLong(offset(chunk, tier) + WATERMARK) - space.allocated(chunk, tier),
                nominalLimit(chunk, tier) - nominal(chunk, tier));
    }

    /** Returns the bytes left of the PERFORMANCE tier's prioritized share, ignoring other limits. May be negative. */
    public long prioritizedFreeBytes(final int chunk) {
        return prioritizedLimit(chunk) - space.allocated(chunk, SpaceClass.PERFORMANCE, SpaceClass.PRIORITIZED);
    }

    /**
     * Returns the most bytes that may be allocated in total on the chunk's tier: its capacity minus the share that must
     * stay free.
     *
     * @param protects true for the limit on rebuilds and temporary replicas, false for the normally lower one on new
     *     data.
     */
    public long limit(final int chunk, final int tier, final boolean protects) {
        return buffer.getLong(offset(chunk, tier) + (protects ? PROTECTING : NEW));
    }

    /** Returns the most bytes that prioritized (pinned) data may use in total on the chunk's PERFORMANCE tier. */
    public long prioritizedLimit(final int chunk) {
        return buffer.getLong(offset(chunk, SpaceClass.PERFORMANCE) + PRIORITIZED);
    }

    /** Returns the allocated bytes above which placement uses the chunk's tier only as a last resort. */
    public long highWater(final int chunk, final int tier) {
        return buffer.getLong(offset(chunk, tier) + HIGH_WATER);
    }

    /**
     * Returns whether the allocated space of the chunk's tier, plus {@code bytes}, would be at most the high-water
     * mark, above which placement uses it only as a last resort.
     */
    public boolean staysBelowHighWater(final int chunk, final int tier, final long bytes) {
        return space.allocated(chunk, tier) + bytes <= highWater(chunk, tier);
    }

    /**
     * Returns the oversubscription limit of the chunk's tier, in bytes. New thin segments must not raise the fully
     * written size of all its segments above it.
     */
    public long nominalLimit(final int chunk, final int tier) {
        return buffer.getLong(offset(chunk, tier) + OVERSUBSCRIPTION);
    }

    /**
     * Returns the bytes that the chunk's tier would use if all segments were fully written, including reservations,
     * incoming copies and prefetched placements.
     */
    public long nominal(final int chunk, final int tier) {
        return space.term(chunk, tier, Term.THICK)
                + space.term(chunk, tier, Term.THICK_PENDING)
                + space.term(chunk, tier, Term.THICK_RX)
                + space.term(chunk, tier, Term.THIN_NOMINAL)
                + space.term(chunk, tier, Term.THIN_PENDING)
                + space.term(chunk, tier, Term.THIN_RX)
                + space.term(chunk, tier, Term.PREFETCHED);
    }

    /**
     * Returns whether a segment fits within all limits.
     *
     * @param protects whether it protects existing data, like a rebuild or a temporary replica.
     */
    public boolean fits(final int chunk, final int spaceClass, final long bytes, final boolean protects) {
        return bytes <= freeBytes(chunk, spaceClass, protects);
    }

    /** Recomputes the chunk's space limits for new data and oversubscription, and throws if the cached ones differ. */
    public void verify(final int chunk) {
        for (int tier = 0; tier < SpaceClass.TIERS; tier++) {
            final long capacity = space.capacity(chunk, tier);
            Invariant.checkEquals(
                    ConfigTable.share(capacity, 1_000_000 - config.value(Setting.HEADROOM_NEW_PPM)),
                    limit(chunk, tier, false),
                    "limit of new data",
                    chunk);
            Invariant.checkEquals(
                    ConfigTable.share(capacity, config.value(Setting.OVERSUBSCRIPTION_PPM, chunks.pool(chunk))),
                    nominalLimit(chunk, tier),
                    "limit of oversubscription",
                    chunk);
        }
    }

    private static int offset(final int chunk, final int tier) {
        return (chunk * SpaceClass.TIERS + tier) * STRIDE;
    }
}
