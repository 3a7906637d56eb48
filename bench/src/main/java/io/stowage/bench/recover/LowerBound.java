package io.stowage.bench.recover;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Computes a lower bound on the rebuild time, in units of one copy's duration. Each chunk has a fixed number of slots
 * for concurrent copies. A copy needs one on every source and on the destination, so their total gives one bound.
 *
 * <p>The sources' own slots give another. It is found by a binary search for the shortest time at which the maximum
 * flow from extents to sources (Dinic's algorithm) covers all reads.
 */
final class LowerBound {
    private static final int STEPS = 14;
    private static final int MOST = 64;

    private LowerBound() {}

    static double of(final Loss loss) {
        final Scenario scenario = loss.scenario();
        final long slots = java.util.stream.IntStream.range(0, scenario.chunks())
                        .filter(chunk -> !scenario.isLost(chunk))
                        .count()
                * scenario.slots();
        double least = (scenario.read() + 1.0) * loss.extents().size() / slots;
        if (isEnough(loss, least)) {
            return least;
        }
        double most = least * MOST;
        for (int step = 0; step < STEPS; step++) {
            final double middle = (least + most) / 2;
            if (isEnough(loss, middle)) {
                most = middle;
            } else {
                least = middle;
            }
        }
        return most;
    }

    /**
     * Returns whether the surviving chunks can serve all rebuild reads within {@code time} copy durations, given their
     * limits on concurrent copies.
     */
    private static boolean isEnough(final Loss loss, final double time) {
        final Scenario scenario = loss.scenario();
        final int extents = loss.extents().size();
        final int source = extents + scenario.chunks();
        final int sink = source + 1;
        final Flow flow = new Flow(sink + 1);
        for (int i = 0; i < extents; i++) {
            flow.edge(source, i, scenario.read());
            for (final int chunk : loss.extents().get(i).survivors()) {
                flow.edge(i, extents + chunk, 1);
            }
        }
        for (int chunk = 0; chunk < scenario.chunks(); chunk++) {
            flow.edge(extents + chunk, sink, (int) Math.floor(scenario.slots() * time + 1e-9));
        }
        return flow.most(source, sink) == (long) extents * scenario.read();
    }

    /** A flow network with integer capacities. */
    private static final class Flow {
        private final List<List<Integer>> edges;
        private int[] target = new int[1024];
        private int[] left = new int[1024];
        private int count;
        private final int[] level;
        private final int[] next;

        Flow(final int nodes) {
            edges = new ArrayList<>(nodes);
            for (int i = 0; i < nodes; i++) {
                edges.add(new ArrayList<>(4));
            }
            level = new int[nodes];
            next = new int[nodes];
        }

        /** Adds an edge, followed by its residual edge at the next index. */
        void edge(final int from, final int to, final int capacity) {
            if (count + 2 > target.length) {
                target = Arrays.copyOf(target, 2 * count);
                left = Arrays.copyOf(left, 2 * count);
            }
            edges.get(from).add(count);
            target[count] = to;
            left[count++] = capacity;
            edges.get(to).add(count);
            target[count] = from;
            left[count++] = 0;
        }

        long most(final int source, final int sink) {
            long sum = 0;
            while (findLevels(source, sink)) {
                Arrays.fill(next, 0);
                for (int sent = push(source, sink, Integer.MAX_VALUE); sent > 0; ) {
                    sum += sent;
                    sent = push(source, sink, Integer.MAX_VALUE);
                }
            }
            return sum;
        }

        private boolean findLevels(final int source, final int sink) {
            Arrays.fill(level, -1);
            level[source] = 0;
            final int[] queue = new int[level.length];
            int size = 1;
            queue[0] = source;
            for (int at = 0; at < size; at++) {
                for (final int edge : edges.get(queue[at])) {
                    if (left[edge] > 0 && level[target[edge]] < 0) {
                        level[target[edge]] = level[queue[at]] + 1;
                        queue[size++] = target[edge];
                    }
                }
            }
            return level[sink] >= 0;
        }

        private int push(final int node, final int sink, final int most) {
            if (node == sink) {
                return most;
            }
            final List<Integer> from = edges.get(node);
            for (; next[node] < from.size(); next[node]++) {
                final int edge = from.get(next[node]);
                if (left[edge] > 0 && level[target[edge]] == level[node] + 1) {
                    final int sent = push(target[edge], sink, Math.min(most, left[edge]));
                    if (sent > 0) {
                        left[edge] -= sent;
                        left[edge ^ 1] += sent;
                        return sent;
                    }
                }
            }
            return 0;
        }
    }
}
