package io.stowage.bench.recover;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;

/**
 * Simulates a rebuild with another system's scheduling rule. Each chunk has a fixed number of slots for concurrent
 * copies. A copy holds its source's slot while it waits for one at the destination.
 *
 * <p>Reads and writes either share a chunk's slots, or get half each.
 */
final class PeerRun {
    private static final double PERIOD_SECONDS = 1;

    /** A repair copy for an extent, with the indexes of its source and destination chunks. */
    private record Copy(Loss.Extent extent, int source, int destination) {}

    private final Scenario scenario;
    private final Loss loss;
    private final PeerRule rule;
    private final Copies copies;
    private final boolean isSplit;
    private final int[] reading;
    private final int[] writing;
    private final int[] assigned;
    private final List<ArrayDeque<Copy>> waitingToRead = new ArrayList<>();
    private final List<ArrayDeque<Copy>> waitingToWrite = new ArrayList<>();
    private List<Loss.Extent> queue;
    private int left;
    private long atRisk;
    private double atRiskTime;
    private int mostSlots;

    private PeerRun(final Loss loss, final PeerRule rule, final boolean isSplit, final long seed) {
        this.loss = loss;
        this.rule = rule;
        this.isSplit = isSplit;
        scenario = loss.scenario();
        copies = new Copies(seed);
        reading = new int[scenario.chunks()];
        writing = new int[scenario.chunks()];
        assigned = new int[scenario.chunks()];
        for (int chunk = 0; chunk < scenario.chunks(); chunk++) {
            waitingToRead.add(new ArrayDeque<>());
            waitingToWrite.add(new ArrayDeque<>());
        }
        queue = loss.extents();
    }

    /**
     * Simulates the rebuild twice, with each chunk's concurrency limit shared by reads and writes and then split
     * between them, and returns the faster result.
     */
    static Outcome of(final Loss loss, final PeerRule rule, final long seed) {
        final Outcome shared = new PeerRun(loss, rule, false, seed).rebuild();
        final Outcome split = new PeerRun(loss, rule, true, seed).rebuild();
        return shared.time() < split.time() ? shared : split;
    }

    private Outcome rebuild() {
        left = loss.extents().size();
        atRisk = loss.atRisk();
        if (rule == PeerRule.CEPH) {
            queue.forEach(extent -> read(new Copy(extent, extent.survivors()[0], destination(extent))));
        } else {
            assignCopies();
        }
        while (left > 0 && copies.next()) {
            // Each call runs one event.
        }
        final double time = left == 0 ? copies.seconds() / Copies.COPY_SECONDS : Double.POSITIVE_INFINITY;
        return new Outcome(time, atRiskTime / Copies.COPY_SECONDS, mostSlots);
    }

    private void assignCopies() {
        final List<Loss.Extent> rest = new ArrayList<>();
        for (final Loss.Extent extent : queue) {
            final int source = rule == PeerRule.HDFS ? anySource(extent) : leastBusySource(extent);
            if (source < 0) {
                rest.add(extent);
            } else {
                assigned[source]++;
                final Copy copy = new Copy(extent, source, destination(extent));
                copies.after(PERIOD_SECONDS * copies.random().nextDouble(), () -> read(copy));
            }
        }
        queue = rest;
        if (!queue.isEmpty()) {
            copies.after(PERIOD_SECONDS, this::assignCopies);
        }
    }

    private int anySource(final Loss.Extent extent) {
        final int[] survivors = extent.survivors();
        final int first = copies.random().nextInt(survivors.length);
        for (int i = 0; i < survivors.length; i++) {
            final int source = survivors[(first + i) % survivors.length];
            if (assigned[source] < slots()) {
                return source;
            }
        }
        return -1;
    }

    private int leastBusySource(final Loss.Extent extent) {
        int best = -1;
        for (final int source : extent.survivors()) {
            if (assigned[source] < 2 * slots() && (best < 0 || assigned[source] < assigned[best])) {
                best = source;
            }
        }
        return best;
    }

    /** Picks a random chunk that is neither lost nor in a surviving segment's rack. */
    private int destination(final Loss.Extent extent) {
        while (true) {
            final int chunk = copies.random().nextInt(scenario.chunks());
            boolean fits = !scenario.isLost(chunk);
            for (final int survivor : extent.survivors()) {
                fits &= scenario.rack(survivor) != scenario.rack(chunk);
            }
            if (fits) {
                return chunk;
            }
        }
    }

    /**
     * Returns a chunk's limit on concurrent reads or writes: half of its copy limit if that is split between them,
     * otherwise all of it.
     */
    private int slots() {
        return isSplit ? scenario.slots() / 2 : scenario.slots();
    }

    private boolean canRead(final int chunk) {
        return (isSplit ? reading[chunk] : reading[chunk] + writing[chunk]) < slots();
    }

    private boolean canWrite(final int chunk) {
        return (isSplit ? writing[chunk] : reading[chunk] + writing[chunk]) < slots();
    }

    private void read(final Copy copy) {
        if (canRead(copy.source)) {
            reading[copy.source]++;
            write(copy);
        } else {
            waitingToRead.get(copy.source).add(copy);
        }
    }

    private void write(final Copy copy) {
        if (canWrite(copy.destination)) {
            writing[copy.destination]++;
            mostSlots = Math.max(mostSlots, reading[copy.destination] + writing[copy.destination]);
            copies.copy(() -> end(copy));
        } else {
            waitingToWrite.get(copy.destination).add(copy);
        }
    }

    private void end(final Copy copy) {
        reading[copy.source]--;
        writing[copy.destination]--;
        assigned[copy.source]--;
        left--;
        if (copy.extent.redundancyLeft(scenario) == 0 && --atRisk == 0) {
            atRiskTime = copies.seconds();
        }
        startWaiting(copy.destination);
        startWaiting(copy.source);
    }

    private void startWaiting(final int chunk) {
        if (canWrite(chunk) && !waitingToWrite.get(chunk).isEmpty()) {
            write(waitingToWrite.get(chunk).remove());
        }
        if (canRead(chunk) && !waitingToRead.get(chunk).isEmpty()) {
            read(waitingToRead.get(chunk).remove());
        }
    }
}
