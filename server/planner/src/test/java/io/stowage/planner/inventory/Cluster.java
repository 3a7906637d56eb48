package io.stowage.planner.inventory;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;

/** The true state of a test cluster. A {@link SampleFormat} formats it as a storage system would report it. */
public record Cluster(List<Drive> drives) {
    public static final long GIB = 1L << 30;

    /** One drive, with sizes in GiB. A drive that is down reports all its sizes as zero. */
    public record Drive(int id, String node, String rack, long size, long used, long free, boolean isDown) {
        long reported(final ToLongFunction<Drive> gib) {
            return isDown ? 0 : gib.applyAsLong(this) * GIB;
        }
    }

    /**
     * Creates nodes {@code n0}, {@code n1} and so on in one rack, with one drive for each element of {@code used}.
     * Sizes are in GiB; a negative usage marks the drive as down.
     */
    public static Cluster of(final int drivesPerNode, final long size, final long... used) {
        final List<Drive> drives = new ArrayList<>();
        for (int i = 0; i < used.length; i++) {
            drives.add(new Drive(i, "n" + i / drivesPerNode, "r0", size, used[i], size - used[i], used[i] < 0));
        }
        return new Cluster(drives);
    }

    /**
     * Creates a random cluster of 4 to 13 nodes. If {@code hasDown}, about one drive in six is down, but never the
     * first.
     */
    static Cluster random(final RandomGenerator random, final int maxDrivesPerNode, final boolean hasDown) {
        final List<Drive> drives = new ArrayList<>();
        final int nodes = random.nextInt(4, 14);
        final int perRack = random.nextInt(1, 6);
        for (int node = 0; node < nodes; node++) {
            for (int left = random.nextInt(maxDrivesPerNode); left >= 0; left--) {
                final long size = random.nextLong(400, 20_000);
                final long used = random.nextLong(1, size);
                final boolean isDown = hasDown && !drives.isEmpty() && random.nextInt(6) == 0;
                drives.add(new Drive(drives.size(), "n" + node, "r" + node / perRack, size, used, size - used, isDown));
            }
        }
        return new Cluster(drives);
    }

    /** Returns a copy in which each drive has {@code free} GiB of free space, regardless of its size and usage. */
    public Cluster withFree(final long free) {
        return new Cluster(drives.stream()
                .map(one -> new Drive(one.id, one.node, one.rack, one.size, one.used, free, one.isDown))
                .toList());
    }

    Map<String, Cluster> groupBy(final Function<Drive, String> name) {
        return drives.stream()
                .collect(Collectors.groupingBy(
                        name, LinkedHashMap::new, Collectors.collectingAndThen(Collectors.toList(), Cluster::new)));
    }

    long reported(final ToLongFunction<Drive> gib) {
        return drives.stream().mapToLong(drive -> drive.reported(gib)).sum();
    }

    String formatEach(final Function<Drive, String> text) {
        return drives.stream().map(text).collect(Collectors.joining());
    }
}
