package io.stowage.sim.safety;

import io.stowage.codecs.AdminState;
import io.stowage.codecs.Health;
import io.stowage.codecs.Isolation;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.IntPredicate;

/**
 * Computes which failures an extent survives, by trying all of them. It takes the topology from the operator's
 * commands, and the chunk states from the server.
 */
final class FleetOracle {
    static final List<String> LEVELS = List.of("chunks", "nodes", "bricks", "racks", "zones");
    static final int NODE = 1;
    static final int RACK = 3;
    static final int ZONE = 4;
    static final int MAX_LOSSES = 3;

    /**
     * The location and state of one chunk. Its failure domains are named by their paths, in the order of
     * {@link #LEVELS}.
     */
    record ChunkFacts(
            int id,
            int node,
            int pool,
            int zone,
            List<String> domains,
            long incarnation,
            Health health,
            AdminState adminState,
            Isolation isolation) {
        boolean isReachable() {
            return health == Health.HEALTHY || health == Health.WARNING;
        }

        boolean isLeaving() {
            return adminState != AdminState.IN_USE;
        }

        boolean isInMaintenance() {
            return isolation == Isolation.MAINTENANCE;
        }

        boolean isInService() {
            return isReachable() && !isInMaintenance();
        }
    }

    /** The location and state of each chunk, indexed by chunk ID minus 1. */
    private final List<ChunkFacts> chunks;

    private final IdentityHashMap<ExtentRecord, int[]> survival = new IdentityHashMap<>();

    FleetOracle(final List<ChunkFacts> chunks) {
        this.chunks = chunks;
    }

    List<ChunkFacts> chunks() {
        return chunks;
    }

    ChunkFacts chunk(final int id) {
        return chunks.get(id - 1);
    }

    /**
     * Returns how many more failure domains could fail at once, in the worst case, with the extent still readable: at
     * most {@link #MAX_LOSSES}, and 0 if it is already unreadable. Stale and unreachable segments count as already
     * lost.
     *
     * @param level the kind of domain, as an index into {@link #LEVELS}.
     */
    int survives(final ExtentRecord extent, final int level) {
        return survival.computeIfAbsent(extent, this::tryAllLosses)[level];
    }

    private int[] tryAllLosses(final ExtentRecord extent) {
        final int[] losses = new int[LEVELS.size()];
        final int width = extent.kind().segments();
        final int copies = copies(extent);
        for (int level = 0; level < losses.length; level++) {
            final int[] sameDomain = new int[width];
            for (int i = 0; i < width * width; i++) {
                sameDomain[i / width] |=
                        shareDomain(extent.chunk(i / width), extent.chunk(i % width), level) ? 1 << (i % width) : 0;
            }
            losses[level] = MAX_LOSSES;
            // Each subset of the segments represents the failure of their domains.
            for (int failed = 0; failed < 1 << width; failed++) {
                int left = copies;
                for (int i = 0; i < width; i++) {
                    left &= (failed & (1 << i)) == 0 ? -1 : ~sameDomain[i];
                }
                if (Integer.bitCount(left) < extent.kind().needed()) {
                    losses[level] = Math.clamp(Integer.bitCount(failed) - 1, 0, losses[level]);
                }
            }
        }
        return losses;
    }

    /**
     * Returns whether the extent is readable now, has a reachable segment that is not stale on {@code nodes}, and would
     * be unreadable if they and all nodes in maintenance stopped.
     *
     * @param seesWipes whether segments erased in a chunk restart known to the server count as missing on the other
     *     nodes.
     */
    boolean dependsOn(final ExtentRecord extent, final Set<Integer> nodes, final boolean seesWipes) {
        return isReadFrom(extent, nodes) && !isServedWithout(extent, nodes, seesWipes);
    }

    /** Like {@link #dependsOn}, but for the default write quorum: half of the replicas, or the data shards. */
    boolean writesDependOn(final ExtentRecord extent, final Set<Integer> nodes, final boolean seesWipes) {
        final int needed = extent.kind().needed();
        final int quorum = needed > 1 ? needed : (extent.kind().segments() + 1) / 2;
        return isReadFrom(extent, nodes) && leftWithout(extent, nodes, seesWipes) < quorum;
    }

    private boolean isReadFrom(final ExtentRecord extent, final Set<Integer> nodes) {
        final int copies = copies(extent);
        return (copies
                                & select(
                                        extent,
                                        i -> nodes.contains(
                                                chunk(extent.chunk(i)).node())))
                        != 0
                && Integer.bitCount(copies) >= extent.kind().needed();
    }

    /**
     * Returns whether the extent could be read if the given nodes stopped, using only segments that are not stale, on
     * reachable chunks that are not in maintenance.
     *
     * @param seesWipes whether a segment that was erased in a restart known to the server counts as missing, even if
     *     the table still lists it as good.
     */
    boolean isServedWithout(final ExtentRecord extent, final Set<Integer> nodes, final boolean seesWipes) {
        return leftWithout(extent, nodes, seesWipes) >= extent.kind().needed();
    }

    private int leftWithout(final ExtentRecord extent, final Set<Integer> nodes, final boolean seesWipes) {
        final int left = select(extent, i -> {
            final ChunkFacts chunk = chunk(extent.chunk(i));
            final long wipedIn = extent.parts().get(i).wipedIn;
            final boolean isWiped = seesWipes && wipedIn != 0 && wipedIn <= chunk.incarnation();
            return !extent.isStale(i) && !isWiped && chunk.isInService() && !nodes.contains(chunk.node());
        });
        return Integer.bitCount(left);
    }

    /**
     * Rates how moving a segment changes its extent's spread over failure domains. Returns -1 if it would share a
     * domain with more of the extent's other segments at any level, otherwise 1 if with fewer at some level, otherwise
     * 0.
     */
    int gain(final List<Integer> siblings, final int source, final int destination) {
        int gain = 0;
        for (int level = 0; level < LEVELS.size(); level++) {
            final int fewer =
                    siblingsInDomain(siblings, source, level) - siblingsInDomain(siblings, destination, level);
            if (fewer < 0) {
                return -1;
            }
            gain = Math.max(gain, Integer.signum(fewer));
        }
        return gain;
    }

    /**
     * Rates a segment move as 1 (better), 0 or -1 (worse). The preferred {@code zone} should hold {@code share} of the
     * extent's segments. If the other segments, on the chunks {@code siblings}, fall short
     * of that, entering the zone rates 1 and leaving it -1. Every other move is rated by its spread over failure
     * domains, as in {@link #gain(List, int, int)}.
     */
    int gain(final List<Integer> siblings, final int source, final int destination, final int zone, final long share) {
        final boolean isShort =
                siblings.stream().filter(id -> chunk(id).zone == zone).count() < share;
        final int inZone = Boolean.compare(chunk(destination).zone == zone, chunk(source).zone == zone);
        return isShort && inZone != 0 ? inZone : gain(siblings, source, destination);
    }

    /**
     * Returns whether some segment of the extent could move to {@code chunk} so that the extent spans one more failure
     * domain at {@code level}, without lowering its spread at any other level.
     */
    boolean addsDomain(final ExtentRecord extent, final int chunk, final int level) {
        return select(
                        extent,
                        i -> siblingsInDomain(extent.siblingsOf(i), extent.chunk(i), level) > 0
                                && siblingsInDomain(extent.siblingsOf(i), chunk, level) == 0
                                && gain(extent.siblingsOf(i), extent.chunk(i), chunk) > 0)
                != 0;
    }

    /**
     * Returns the number of the extent's segments that are reachable and not stale, minus the number that a read needs;
     * negative if it is unreadable.
     */
    int spareSegments(final ExtentRecord extent) {
        return Integer.bitCount(copies(extent)) - extent.kind().needed();
    }

    /**
     * Returns how many of the chunks in {@code siblings} share a failure domain with {@code chunk} at the given level,
     * such as the rack.
     */
    int siblingsInDomain(final List<Integer> siblings, final int chunk, final int level) {
        return (int) siblings.stream()
                .filter(sibling -> shareDomain(sibling, chunk, level))
                .count();
    }

    private boolean shareDomain(final int one, final int other, final int level) {
        return Objects.equals(
                chunk(one).domains.get(level), chunk(other).domains.get(level));
    }

    /**
     * Returns a bit set, by segment index, of the extent's segments that are not marked as stale and whose chunks the
     * server regards as reachable.
     */
    private int copies(final ExtentRecord extent) {
        return select(extent, i -> !extent.isStale(i) && chunk(extent.chunk(i)).isReachable());
    }

    private static int select(final ExtentRecord extent, final IntPredicate test) {
        int bits = 0;
        for (int i = 0; i < extent.kind().segments(); i++) {
            bits |= test.test(i) ? 1 << i : 0;
        }
        return bits;
    }
}
