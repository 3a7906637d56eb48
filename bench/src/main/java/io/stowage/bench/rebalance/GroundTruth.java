package io.stowage.bench.rebalance;

import io.stowage.bench.rebalance.BalanceScenario.Trait;
import io.stowage.bench.rebalance.Extent.Segment;
import io.stowage.bench.rebalance.Shape.Change;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;

/**
 * The simulation's actual segment locations and move counts. Balance results come from here, independently of the
 * engine.
 */
final class GroundTruth {
    private static final double FILL = 0.6;
    private static final long THIN_BLOCK_BYTES = 256L << 10;

    final List<BalancedChunk> chunks = new ArrayList<>();
    final List<Extent> extents = new ArrayList<>();
    long movedBytes;
    long movedTwiceBytes;

    private final Shape shape;
    private final List<List<Segment>> holdings;
    private final int[][] counts;

    /**
     * Fills the cluster to 60% at random, with each extent's segments in different racks. Depending on the scenario, it
     * also adds empty nodes, skews the fill, or marks chunks for draining.
     */
    GroundTruth(final BalanceScenario scenario, final long seed) {
        shape = scenario.shape();
        final int oldNodes = shape.racks() * shape.nodes();
        for (int node = 0; node < oldNodes; node++) {
            addNode(node, node / shape.nodes());
        }
        final List<BalancedChunk> old = List.copyOf(chunks);
        final boolean isRack = shape.change() == Change.RACK_JOINS;
        for (int i = 0; i < shape.count() && (isRack || shape.change() == Change.NODES_JOIN); i++) {
            addNode(oldNodes + i, isRack ? shape.racks() : i % shape.racks());
        }
        holdings = new ArrayList<>(Collections.nCopies(scenario.extentManagers() * chunks.size(), List.of()));
        counts = new int[scenario.extentManagers()][chunks.size()];
        fill(scenario, old, new SplittableRandom(seed));
        old.forEach(chunk -> chunk.isDraining = leaves(chunk));
    }

    private void addNode(final int node, final int rack) {
        for (int i = 0; i < shape.chunks(); i++) {
            final int index = chunks.size();
            chunks.add(new BalancedChunk(
                    index, node, rack, (shape.unitExtents() * Shape.EXTENT_BYTES) << (index % shape.sizes())));
        }
    }

    private boolean leaves(final BalancedChunk chunk) {
        final boolean isOnNode = chunk.rack < shape.count() && chunk.node % shape.nodes() == 0;
        return switch (shape.change()) {
            case CHUNKS_LEAVE -> isOnNode && chunk.index % shape.chunks() == 0;
            case NODES_LEAVE -> isOnNode;
            case RACK_LEAVES -> chunk.rack == 0;
            default -> false;
        };
    }

    private void fill(final BalanceScenario scenario, final List<BalancedChunk> old, final SplittableRandom random) {
        final List<BalancedChunk> lots = new ArrayList<>();
        for (final BalancedChunk chunk : old) {
            final int percent = shape.change() == Change.SKEW ? random.nextInt(80, 121) : 100;
            lots.addAll(Collections.nCopies(percent << (chunk.index % shape.sizes()), chunk));
        }
        final long blocks = shape.segmentBytes() / THIN_BLOCK_BYTES;
        double left = FILL * old.stream().mapToLong(each -> each.capacityBytes).sum();
        while (left > 0) {
            final List<BalancedChunk> places = new ArrayList<>();
            while (places.size() < shape.width()) {
                final BalancedChunk drawn = lots.get(random.nextInt(lots.size()));
                if (places.stream().noneMatch(each -> each.rack == drawn.rack)) {
                    places.add(drawn);
                }
            }
            final long bytes = THIN_BLOCK_BYTES * (scenario.has(Trait.THIN) ? 1 + random.nextLong(blocks) : blocks);
            add(new Extent(random.nextInt(scenario.extentManagers()), bytes), places);
            left -= (double) bytes * shape.width();
        }
    }

    void add(final Extent extent, final List<BalancedChunk> places) {
        for (final BalancedChunk chunk : places) {
            extent.segments.add(new Segment(extent, chunk));
            put(extent.segments.getLast());
        }
        extent.firstPairsInRack = pairs(extent, chunk -> chunk.rack);
        extent.firstPairsOnNode = pairs(extent, chunk -> chunk.node);
        extents.add(extent);
    }

    private void put(final Segment segment) {
        final int owner = segment.extent.owner;
        if (held(owner, segment.chunk).isEmpty()) {
            holdings.set(owner * chunks.size() + segment.chunk.index, new ArrayList<>(2));
        }
        held(owner, segment.chunk).add(segment);
        segment.chunk.storedBytes += segment.extent.storedBytes;
        segment.chunk.segments++;
        counts[owner][segment.chunk.index]++;
    }

    /** Returns the live list of the segments that the extent manager with index {@code owner} has on a chunk. */
    List<Segment> held(final int owner, final BalancedChunk chunk) {
        return holdings.get(owner * chunks.size() + chunk.index);
    }

    /** Returns a copy of an extent manager's segment counts by chunk index. */
    int[] counts(final int owner) {
        return counts[owner].clone();
    }

    void move(final Segment segment, final BalancedChunk destination) {
        final long bytes = segment.extent.storedBytes;
        held(segment.extent.owner, segment.chunk).remove(segment);
        segment.chunk.storedBytes -= bytes;
        segment.chunk.segments--;
        counts[segment.extent.owner][segment.chunk.index]--;
        segment.chunk = destination;
        put(segment);
        movedBytes += bytes;
        movedTwiceBytes += segment.hasMoved ? bytes : 0;
        segment.hasMoved = true;
    }

    /**
     * Returns the ideal bytes by chunk index: 0 for draining chunks, and equal utilisation for the others, except that
     * a rack holds at most one segment of each extent.
     */
    double[] targets() {
        final double total =
                (double) chunks.stream().mapToLong(each -> each.storedBytes).sum();
        final double[] racks = new double[shape.racks() + 1];
        staying().forEach(chunk -> racks[chunk.rack] += (double) chunk.capacityBytes);
        final double most = total / shape.width();
        final double[] bySize = Arrays.stream(racks).sorted().toArray();
        double rest = total;
        double capacity = Arrays.stream(racks).sum();
        for (int i = bySize.length - 1; bySize[i] < capacity && rest / capacity * bySize[i] > most; i--) {
            rest -= most;
            capacity -= bySize[i];
        }
        final double level = rest / capacity;
        return chunks.stream()
                .mapToDouble(each ->
                        each.isDraining ? 0 : Math.min(level, most / racks[each.rack]) * (double) each.capacityBytes)
                .toArray();
    }

    /**
     * Returns the minimum bytes that must move to reach balance: the sum of what each chunk stores above its ideal
     * amount.
     */
    double lowerBoundBytes() {
        final double[] targets = targets();
        return chunks.stream()
                .mapToDouble(each -> Math.max(0, (double) each.storedBytes - targets[each.index]))
                .sum();
    }

    /** Returns statistics of stored bytes divided by target bytes, for the chunks that are not being drained. */
    DoubleSummaryStatistics fills() {
        final double[] targets = targets();
        return staying()
                .mapToDouble(each -> (double) each.storedBytes / targets[each.index])
                .summaryStatistics();
    }

    Stream<BalancedChunk> staying() {
        return chunks.stream().filter(each -> !each.isDraining);
    }

    long undrainedBytes() {
        return chunks.stream()
                .filter(each -> each.isDraining)
                .mapToLong(each -> each.storedBytes)
                .sum();
    }

    /** Counts the extents with more segments sharing a rack or node than initially. */
    long lessSpread() {
        return extents.stream()
                .filter(each -> pairs(each, chunk -> chunk.rack) > each.firstPairsInRack
                        || pairs(each, chunk -> chunk.node) > each.firstPairsOnNode)
                .count();
    }

    private static int pairs(final Extent extent, final ToIntFunction<BalancedChunk> domain) {
        int pairs = 0;
        for (int i = 0; i < extent.segments.size(); i++) {
            for (int j = 0; j < i; j++) {
                pairs += domain.applyAsInt(extent.segments.get(i).chunk)
                                == domain.applyAsInt(extent.segments.get(j).chunk)
                        ? 1
                        : 0;
            }
        }
        return pairs;
    }
}
