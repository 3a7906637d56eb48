package io.stowage.client.space;

import io.stowage.codecs.AdminState;
import io.stowage.codecs.Isolation;
import java.util.Arrays;
import java.util.Collection;
import java.util.function.IntPredicate;
import org.agrona.collections.Hashing;
import org.agrona.collections.Long2LongCounterMap;
import org.agrona.collections.Long2LongHashMap;

/** All chunks at one moment, in arrays by the ordinals of an {@link ExtentIndex}: what one count of the extents rests on. Immutable. */
final class FleetView {
    // Levels of failure domains.
    static final int CHUNK = 0;
    static final int NODE = 1;
    static final int BRICK = 2;
    static final int RACK = 3;
    static final int ZONE = 4;
    static final int LEVELS = 5;

    /** The level above the zones. */
    static final int POOL = LEVELS;

    static final int NO_CHUNK = -1;

    private static final int TIERS = 2;
    private static final int STRIDE = POOL + 1;

    private static final int REACHABLE = 1;
    private static final int IN_MAINTENANCE = 2;
    private static final int VERIFIED = 4;
    private static final int LEAVING = 8;
    private static final int STOPPING_SHIFT = 8;

    private final long safetyVersion;
    private final char refusalMark;
    private final int[] flags;
    private final int[] domains;
    private final int[] openParts;
    private final int checks;

    /** By tier, then by pool and node: the ordinal of a chunk there that takes segments. */
    private final Long2LongHashMap[] openChunks = {new Long2LongHashMap(NO_CHUNK), new Long2LongHashMap(NO_CHUNK)};

    /** By tier, then by pool and zone: how many nodes have such a chunk. */
    private final Long2LongCounterMap[] openNodes = {new Long2LongCounterMap(0), new Long2LongCounterMap(0)};

    FleetView(
            final Collection<ChunkLocation> chunks,
            final ExtentIndex index,
            final IntPredicate isVerified,
            final long safetyVersion,
            final long topologyVersion) {
        this.safetyVersion = safetyVersion;
        refusalMark = (char) (1 + topologyVersion % Character.MAX_VALUE);
        chunks.forEach(chunk -> index.ordinal(chunk.id()));
        flags = new int[index.ordinals()];
        domains = new int[flags.length * STRIDE];
        openParts = new int[flags.length * STRIDE * TIERS];
        int allChecks = 0;
        for (final ChunkLocation chunk : chunks) {
            final int ordinal = index.ordinal(chunk.id());
            flags[ordinal] = (chunk.isReachable() ? REACHABLE : 0)
                    | (chunk.isolation() == Isolation.MAINTENANCE ? IN_MAINTENANCE : 0)
                    | (isVerified.test(chunk.id()) ? VERIFIED : 0)
                    | (chunk.adminState() == AdminState.IN_USE ? 0 : LEAVING)
                    | (chunk.stopping() << STOPPING_SHIFT);
            for (int level = CHUNK; level <= POOL; level++) {
                domains[ordinal * STRIDE + level] = chunk.domain(level);
            }
            allChecks |= chunk.stopping();
        }
        checks = allChecks;
        for (int tier = 0; tier < TIERS; tier++) {
            countOpenParts(chunks, index, tier);
        }
    }

    private void countOpenParts(final Collection<ChunkLocation> chunks, final ExtentIndex index, final int tier) {
        final Long2LongCounterMap[] open = new Long2LongCounterMap[STRIDE];
        Arrays.setAll(open, _ -> new Long2LongCounterMap(0));
        for (final ChunkLocation chunk : chunks) {
            if (chunk.takesSegments(tier)
                    && openChunks[tier].put(key(chunk, NODE), index.ordinal(chunk.id())) == NO_CHUNK) {
                openNodes[tier].incrementAndGet(key(chunk, ZONE));
            }
            // The first open part of a domain makes that an open part of the next one.
            boolean isNew = chunk.takesSegments(tier);
            for (int level = CHUNK; level <= POOL && isNew; level++) {
                isNew = open[level].incrementAndGet(key(chunk, level)) == 1;
            }
        }
        for (final ChunkLocation chunk : chunks) {
            for (int level = CHUNK; level <= POOL; level++) {
                openParts[(index.ordinal(chunk.id()) * TIERS + tier) * STRIDE + level] =
                        (int) open[level].get(key(chunk, level));
            }
        }
    }

    private static long key(final ChunkLocation chunk, final int level) {
        return Hashing.compoundKey(chunk.pool(), chunk.domain(level));
    }

    long safetyVersion() {
        return safetyVersion;
    }

    /** What marks an extent whose move was refused in this topology; never 0. */
    char refusalMark() {
        return refusalMark;
    }

    /** A bit for each stop check that has a chunk in its set. */
    int checks() {
        return checks;
    }

    /** False also for a chunk that was not listed. */
    boolean isReachable(final int ordinal) {
        return ordinal < flags.length && (flags[ordinal] & REACHABLE) != 0;
    }

    /** Id of a chunk's pool; 0 if it was not listed. */
    int pool(final int ordinal) {
        return ordinal < flags.length ? domain(ordinal, POOL) : 0;
    }

    boolean isInMaintenance(final int ordinal) {
        return (flags[ordinal] & IN_MAINTENANCE) != 0;
    }

    boolean isVerified(final int ordinal) {
        return (flags[ordinal] & VERIFIED) != 0;
    }

    boolean isLeaving(final int ordinal) {
        return (flags[ordinal] & LEAVING) != 0;
    }

    int stopping(final int ordinal) {
        return flags[ordinal] >>> STOPPING_SHIFT;
    }

    int domain(final int ordinal, final int level) {
        return domains[ordinal * STRIDE + level];
    }

    /** A bit for each level at which two chunks are in the same domain. */
    int sharedLevels(final int ordinal, final int other) {
        int levels = 0;
        for (int level = CHUNK; level < LEVELS; level++) {
            levels |= domain(ordinal, level) == domain(other, level) ? 1 << level : 0;
        }
        return levels;
    }

    /** The ordinal of a chunk of a node that takes segments, or {@link #NO_CHUNK}. */
    int openChunk(final int pool, final int tier, final int node) {
        return (int) openChunks[tier].get(Hashing.compoundKey(pool, node));
    }

    /** How many nodes of a zone take segments. */
    int openNodes(final int pool, final int tier, final int zone) {
        return (int) openNodes[tier].get(Hashing.compoundKey(pool, zone));
    }

    /** How many parts of a chunk's domain, one level down, have a chunk of its pool that takes segments. For the chunk itself: 1 if it takes them. */
    int openParts(final int ordinal, final int tier, final int level) {
        return openParts[(ordinal * TIERS + tier) * STRIDE + level];
    }
}
