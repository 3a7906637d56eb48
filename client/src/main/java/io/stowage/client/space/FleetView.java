package io.stowage.client.space;

import io.stowage.codecs.AdminState;
import io.stowage.codecs.Isolation;
import io.stowage.codecs.SurvivalRule;
import java.util.Arrays;
import java.util.function.IntPredicate;
import org.agrona.collections.Hashing;
import org.agrona.collections.Int2ObjectHashMap;
import org.agrona.collections.Long2LongCounterMap;
import org.agrona.collections.Long2LongHashMap;
import org.jspecify.annotations.Nullable;

/**
 * An immutable snapshot of the failure domains and states of all chunks, against which the extents' spread is
 * evaluated. It uses arrays indexed by the chunk ordinals of an {@link ExtentIndex}. A domain is <em>open</em> if it
 * has a chunk that accepts segments.
 */
final class FleetView {
    // Levels of failure domains.
    static final int CHUNK = 0;
    static final int NODE = 1;
    static final int BRICK = 2;
    static final int RACK = 3;
    static final int ZONE = 4;
    static final int LEVELS = 5;

    /** The pool, treated as the failure domain level above the zones. */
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
    private final long topologyVersion;
    private final int[] flags;
    private final int[] domains;
    private final int[] openSubdomains;
    private int checks;

    /** By tier, then by pool and node: the ordinal of a chunk there that takes segments. */
    private final Long2LongHashMap[] openChunks = {new Long2LongHashMap(NO_CHUNK), new Long2LongHashMap(NO_CHUNK)};

    /** By tier, then by pool and zone: the number of nodes with a chunk that accepts segments. */
    private final Long2LongCounterMap[] openNodes = {new Long2LongCounterMap(0), new Long2LongCounterMap(0)};

    /** By pool, for those with a survival rule. */
    private final Int2ObjectHashMap<RuleDomains> rules = new Int2ObjectHashMap<>();

    /** Creates the arrays, which only a {@link Builder} fills. */
    private FleetView(final int ordinals, final long safetyVersion, final long topologyVersion) {
        this.safetyVersion = safetyVersion;
        this.topologyVersion = topologyVersion;
        flags = new int[ordinals];
        domains = new int[ordinals * STRIDE];
        openSubdomains = new int[ordinals * STRIDE * TIERS];
    }

    /** Builds a view in slices, from the chunks as they were when it was created. */
    static final class Builder {
        /** The number of chunks that one step visits. Each is visited twice. */
        static final int SLICE = 256;

        private final @Nullable ChunkLocation[] chunks;
        private final IntPredicate isVerified;
        private final FleetView view;

        /** By tier and level, then by pool and domain: the number of its open subdomains. */
        private final Long2LongCounterMap[][] open = new Long2LongCounterMap[TIERS][STRIDE];

        private int added;
        private int finished;

        /**
         * Starts a view.
         *
         * @param chunks the chunks by ordinal, with null for those that are not listed. The array must not change.
         * @param isVerified is asked when a chunk's turn comes, so its answers are at least as recent as the chunks.
         */
        Builder(
                final @Nullable ChunkLocation[] chunks,
                final IntPredicate isVerified,
                final long safetyVersion,
                final long topologyVersion) {
            this.chunks = chunks;
            this.isVerified = isVerified;
            view = new FleetView(chunks.length, safetyVersion, topologyVersion);
            for (final Long2LongCounterMap[] levels : open) {
                Arrays.setAll(levels, ignored -> new Long2LongCounterMap(0));
            }
        }

        long safetyVersion() {
            return view.safetyVersion;
        }

        /** Visits the next slice of the chunks. Returns the view once it is complete, and null before. */
        @Nullable
        FleetView step() {
            for (int visits = 0; visits < SLICE && finished < chunks.length; visits++) {
                if (added < chunks.length) {
                    add(added++);
                } else {
                    finish(finished++);
                }
            }
            return finished == chunks.length ? view : null;
        }

        private void add(final int ordinal) {
            final ChunkLocation chunk = chunks[ordinal];
            if (chunk == null) {
                return;
            }
            view.flags[ordinal] = (chunk.isReachable() ? REACHABLE : 0)
                    | (chunk.isolation() == Isolation.MAINTENANCE ? IN_MAINTENANCE : 0)
                    | (isVerified.test(chunk.id()) ? VERIFIED : 0)
                    | (chunk.adminState() == AdminState.IN_USE ? 0 : LEAVING)
                    | (chunk.stopping() << STOPPING_SHIFT);
            for (int level = CHUNK; level <= POOL; level++) {
                view.domains[ordinal * STRIDE + level] = chunk.domain(level);
            }
            view.checks |= chunk.stopping();
            for (int tier = 0; tier < TIERS; tier++) {
                if (chunk.takesSegments(tier)) {
                    addOpen(ordinal, chunk, tier);
                }
            }
            if (chunk.rule() != SurvivalRule.NONE) {
                // The pages of a listing can differ in a pool's rule. It has then changed, and another listing follows.
                view.rules
                        .computeIfAbsent(chunk.pool(), ignored -> new RuleDomains(chunk.rule()))
                        .add(chunk);
            }
        }

        private void addOpen(final int ordinal, final ChunkLocation chunk, final int tier) {
            if (view.openChunks[tier].put(key(chunk, NODE), ordinal) == NO_CHUNK) {
                view.openNodes[tier].incrementAndGet(key(chunk, ZONE));
            }
            view.openSubdomains[(ordinal * TIERS + tier) * STRIDE + CHUNK] = 1;
            // A domain's first open subdomain makes it open, so it then counts towards its parent.
            boolean isNew = true;
            for (int level = NODE; level <= POOL && isNew; level++) {
                isNew = open[tier][level].incrementAndGet(key(chunk, level)) == 1;
            }
        }

        /** Copies the counts of a chunk's domains, which are known once all chunks are added. */
        private void finish(final int ordinal) {
            final ChunkLocation chunk = chunks[ordinal];
            for (int tier = 0; chunk != null && tier < TIERS; tier++) {
                for (int level = NODE; level <= POOL; level++) {
                    view.openSubdomains[(ordinal * TIERS + tier) * STRIDE + level] =
                            (int) open[tier][level].get(key(chunk, level));
                }
            }
        }
    }

    private static long key(final ChunkLocation chunk, final int level) {
        return Hashing.compoundKey(chunk.pool(), chunk.domain(level));
    }

    long safetyVersion() {
        return safetyVersion;
    }

    /**
     * Returns the non-zero value to store in the index record of an extent whose move to improve spread was refused or
     * failed. It is derived from the topology version, so earlier marks stop matching when the topology changes.
     */
    char refusalMark() {
        return markOf(topologyVersion);
    }

    /**
     * Returns the {@link #refusalMark()} for an extent that does not meet its pool's survival rule. It also changes
     * when a domain opens, so that such extents go first again as soon as a domain returns.
     */
    char refusalMark(final RuleDomains domains) {
        return markOf(topologyVersion + Integer.toUnsignedLong(domains.openHash()));
    }

    private static char markOf(final long state) {
        return (char) (1 + state % Character.MAX_VALUE);
    }

    RuleDomains ruleDomains(final int pool) {
        return rules.isEmpty() ? RuleDomains.NONE : rules.getOrDefault(pool, RuleDomains.NONE);
    }

    /** Returns the bit mask of the stop checks (requests to take nodes down) that include at least one chunk. */
    int checks() {
        return checks;
    }

    /**
     * Returns whether a chunk is HEALTHY or WARNING, and not REMOVED, in this snapshot; false if the snapshot does not
     * contain it.
     */
    boolean isReachable(final int ordinal) {
        return ordinal < flags.length && (flags[ordinal] & REACHABLE) != 0;
    }

    /** Returns a chunk's pool id, or 0 if this snapshot does not contain the chunk. */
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

    /** Returns a bit for each stop check that includes a chunk; 0 if this snapshot does not contain the chunk. */
    int stopping(final int ordinal) {
        return ordinal < flags.length ? flags[ordinal] >>> STOPPING_SHIFT : 0;
    }

    int domain(final int ordinal, final int level) {
        return domains[ordinal * STRIDE + level];
    }

    /**
     * Returns a mask with bit {@code 1 << level} set for each level, from chunk to zone, at which two chunks are in the
     * same failure domain.
     */
    int sharedLevels(final int ordinal, final int other) {
        int levels = 0;
        for (int level = CHUNK; level < LEVELS; level++) {
            levels |= domain(ordinal, level) == domain(other, level) ? 1 << level : 0;
        }
        return levels;
    }

    /** Returns the ordinal of a chunk on the node that accepts segments in this pool and tier, or {@link #NO_CHUNK}. */
    int openChunk(final int pool, final int tier, final int node) {
        return (int) openChunks[tier].get(Hashing.compoundKey(pool, node));
    }

    /** Returns the number of nodes in a zone that accept segments in this pool and tier. */
    int openNodes(final int pool, final int tier, final int zone) {
        return (int) openNodes[tier].get(Hashing.compoundKey(pool, zone));
    }

    /**
     * Returns how many direct subdomains (the racks of a zone, for example) of a chunk's failure domain at
     * {@code level} can accept new segments in its pool and {@code tier}. At the chunk level, returns 1 if the chunk
     * itself can, and otherwise 0.
     */
    int openSubdomains(final int ordinal, final int tier, final int level) {
        return openSubdomains[(ordinal * TIERS + tier) * STRIDE + level];
    }
}
