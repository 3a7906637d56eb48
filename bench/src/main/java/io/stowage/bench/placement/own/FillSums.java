package io.stowage.bench.placement.own;

import io.stowage.bench.placement.cluster.Cluster;
import io.stowage.bench.placement.cluster.ClusterChunk;
import io.stowage.bench.placement.figure.Evenness;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Tracks the segments per chunk and each extent's replica locations from the replies, independently of the engine. */
final class FillSums {
    private static final int REPLICAS = 3;

    private final List<ClusterChunk> chunks;
    private final Map<String, Integer> places = new HashMap<>();
    private final int[] rackOf;
    private final int[] zoneOf;
    private final int[] segments;
    private final boolean[] isRemoved;
    private final long segmentBytes;
    private int[] extents = new int[1 << 16];
    private int used;
    private long zones;

    FillSums(final Cluster cluster, final int toSpare, final long segmentBytes) {
        final int maxChunks = cluster.size() + toSpare;
        chunks = new ArrayList<>(maxChunks);
        rackOf = new int[maxChunks];
        zoneOf = new int[maxChunks];
        segments = new int[maxChunks];
        isRemoved = new boolean[maxChunks];
        this.segmentBytes = segmentBytes;
        cluster.chunks().forEach(this::add);
    }

    void add(final ClusterChunk chunk) {
        final int index = chunks.size();
        rackOf[index] = places.computeIfAbsent(chunk.rack(), _ -> places.size());
        zoneOf[index] = places.computeIfAbsent("zone " + chunk.zone(), _ -> places.size());
        chunks.add(chunk);
    }

    /** Records a granted extent by the chunk indexes of its three replicas. */
    void granted(final int first, final int second, final int third) {
        if (used + REPLICAS > extents.length) {
            extents = Arrays.copyOf(extents, 2 * extents.length);
        }
        extents[used] = first;
        extents[used + 1] = second;
        extents[used + 2] = third;
        used += REPLICAS;
        segments[first]++;
        segments[second]++;
        segments[third]++;
        zones += distinct(zoneOf, first, second, third);
    }

    /**
     * Moves replica number {@code slot} to the chunk with index {@code to}, and updates both chunks' segment counts.
     */
    void moved(final int slot, final int to) {
        segments[extents[slot]]--;
        segments[to]++;
        extents[slot] = to;
    }

    void removed(final int index) {
        isRemoved[index] = true;
    }

    private static int distinct(final int[] place, final int first, final int second, final int third) {
        final int differing = place[second] == place[first] ? 1 : 2;
        return place[third] == place[first] || place[third] == place[second] ? differing : differing + 1;
    }

    /** Returns the total number of replicas. Each extent has three consecutive slots. */
    int slots() {
        return used;
    }

    /** Returns the index of the chunk that holds replica number {@code slot}. */
    int chunkAt(final int slot) {
        return extents[slot];
    }

    int segmentsOn(final int index) {
        return segments[index];
    }

    long allocatedBytes() {
        return used * segmentBytes;
    }

    /** Returns the capacity of the chunks that have not been removed. */
    long capacityBytes() {
        long sum = 0;
        for (int i = 0; i < chunks.size(); i++) {
            sum += isRemoved[i] ? 0 : chunks.get(i).capacityBytes();
        }
        return sum;
    }

    /** Counts the extents on fewer than three racks. Replicas that have yet to move count at their old location. */
    long rackViolations() {
        long found = 0;
        for (int at = 0; at < used; at += REPLICAS) {
            found += distinct(rackOf, extents[at], extents[at + 1], extents[at + 2]) < REPLICAS ? 1 : 0;
        }
        return found;
    }

    /** Returns the mean number of distinct zones per extent as first placed, or 0 if there are no extents. */
    double zoneSpread() {
        return used == 0 ? 0 : (double) zones * REPLICAS / used;
    }

    /** Returns utilisation statistics of the chunks that have an index below {@code end} and have not been removed. */
    Evenness evenness(final int end) {
        final double[] utilisations = new double[end];
        int there = 0;
        for (int i = 0; i < end; i++) {
            if (!isRemoved[i]) {
                utilisations[there++] =
                        (double) segments[i] * segmentBytes / chunks.get(i).capacityBytes();
            }
        }
        return Evenness.of(Arrays.copyOf(utilisations, there));
    }

    int chunkCount() {
        return chunks.size();
    }
}
