package io.stowage.bench.placement.own;

import io.stowage.bench.fleet.FleetShape;
import io.stowage.bench.placement.cluster.Cluster;
import io.stowage.bench.placement.cluster.ClusterChunk;
import io.stowage.bench.placement.figure.Feasibility;
import io.stowage.codecs.ConfigKey;
import java.util.SplittableRandom;

/**
 * Sends random requests to randomly filled clusters, and tracks free space independently. A request that fits must be
 * granted, and one that does not must be refused. Headroom is off, so all free space is usable.
 */
public final class FeasibilityCheck {
    private static final int MAX_REQUESTS = 20_000;
    private static final int MAX_REFUSED = 200;
    private static final double MOST_USED = 0.99;

    private final SplittableRandom random;
    private final Cluster cluster;
    private final EngineCluster own;
    private final Locations locations = new Locations();
    private final long[] freeBytes;
    private final boolean[] isUsable;
    private final int[] indexOfId;
    private long requests;
    private long refused;
    private long refusedThoughFeasible;
    private long brokenRules;

    private FeasibilityCheck(final Cluster cluster, final EngineCluster own, final SplittableRandom random) {
        this.cluster = cluster;
        this.own = own;
        this.random = random;
        freeBytes = new long[cluster.size()];
        isUsable = new boolean[cluster.size()];
        indexOfId = new int[own.maxId() + 1];
    }

    /**
     * Sends random requests to {@code clusters} randomly filled clusters, and counts wrong refusals and invalid
     * placements. The clusters are generated from consecutive seeds, starting at {@code seed}.
     */
    public static Feasibility run(final int chunks, final int clusters, final long seed) {
        long requests = 0;
        long refused = 0;
        long refusedThoughFeasible = 0;
        long brokenRules = 0;
        for (int i = 0; i < clusters; i++) {
            final Cluster cluster = Cluster.generate(chunks, seed + i);
            try (EngineCluster own = new EngineCluster(cluster, 0)) {
                final FeasibilityCheck check = new FeasibilityCheck(cluster, own, new SplittableRandom(seed + i));
                check.run();
                own.verify();
                requests += check.requests;
                refused += check.refused;
                refusedThoughFeasible += check.refusedThoughFeasible;
                brokenRules += check.brokenRules;
            }
        }
        return new Feasibility(clusters, requests, refused, refusedThoughFeasible, brokenRules);
    }

    private void run() {
        own.configure(ConfigKey.HEADROOM_NEW_PPM, 0);
        own.configure(ConfigKey.REBUILD_HEADROOM, 0);
        disturb();
        while (requests < MAX_REQUESTS && refused < MAX_REFUSED) {
            final RequestShape shape = randomShape();
            own.reserve(shape, locations);
            requests++;
            if (locations.count() == 0) {
                refused++;
                refusedThoughFeasible += countWithSpace(shape.segmentBytes()) >= shape.segments() ? 1 : 0;
            } else {
                take(shape);
            }
        }
    }

    /**
     * Fills a random subset of the chunks completely and the others partly, then isolates or starts removing another
     * random subset.
     */
    private void disturb() {
        final int fullPercent = random.nextInt(100);
        final double unusableShare = random.nextDouble() * random.nextDouble();
        final long[] used = new long[cluster.size()];
        for (final ClusterChunk chunk : cluster.chunks()) {
            final int i = chunk.index();
            final double share = chunk.isFull(fullPercent) ? 1 : random.nextDouble() * MOST_USED;
            used[i] = (long) (chunk.capacityBytes() * share);
            freeBytes[i] = chunk.capacityBytes() - used[i];
            isUsable[i] = random.nextDouble() >= unusableShare;
            indexOfId[own.id(i)] = i;
        }
        own.fill(used);
        for (int i = 0; i < isUsable.length; i++) {
            if (!isUsable[i] && random.nextBoolean()) {
                own.isolate(i, true);
            } else if (!isUsable[i]) {
                own.startRemoval(i);
            }
        }
    }

    private RequestShape randomShape() {
        final long segmentBytes = FleetShape.UNIT_BYTES / (20L << (2 * random.nextInt(4)));
        return switch (random.nextInt(4)) {
            case 0 -> RequestShape.coded("", 8, 3, segmentBytes, 1);
            case 1 -> RequestShape.replicas("", 1 + random.nextInt(6), segmentBytes, 1);
            default -> RequestShape.replicas("", 3, segmentBytes, 1);
        };
    }

    private int countWithSpace(final long bytes) {
        int count = 0;
        for (int i = 0; i < freeBytes.length; i++) {
            count += isUsable[i] && freeBytes[i] >= bytes ? 1 : 0;
        }
        return count;
    }

    /**
     * Subtracts the last reply's segments from the tracked free space, and counts each as a violation if its chunk is
     * unusable, overfull or repeated. Each node has one chunk, so a repeated chunk is a repeated node.
     */
    private void take(final RequestShape shape) {
        for (int segment = 0; segment < locations.count(); segment++) {
            final int index = indexOfId[locations.chunk(segment)];
            freeBytes[index] -= shape.segmentBytes();
            boolean isBroken = !isUsable[index] || freeBytes[index] < 0;
            for (int other = 0; other < segment; other++) {
                isBroken |= locations.chunk(other) == locations.chunk(segment);
            }
            brokenRules += isBroken ? 1 : 0;
        }
    }
}
