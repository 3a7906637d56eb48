package io.stowage.planner.inventory;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Computes the MAX AVAIL of {@code ceph df} in raw bytes. CRUSH spreads new data by weight, so the first OSD to fill up
 * limits the whole device class.
 */
final class CephMaxAvail {
    /** Ceph's default full ratio. The input files do not contain the actual value. */
    private static final double FULL_RATIO = 0.95;

    private final Map<String, List<Osd>> osdsByClass = new HashMap<>();

    private record Osd(Disk disk, double weight) {}

    void add(final String deviceClass, final Disk disk, final double weight) {
        osdsByClass.computeIfAbsent(deviceClass, first -> new ArrayList<>()).add(new Osd(disk, weight));
    }

    /**
     * Returns the available raw bytes of each device class in which an OSD reports its usage. As in Ceph, OSDs that are
     * down or out still count in the total weight.
     */
    Map<String, Long> byClass() {
        final Map<String, Long> bytes = new HashMap<>();
        osdsByClass.forEach((deviceClass, osds) -> {
            final double total = osds.stream().mapToDouble(Osd::weight).sum();
            osds.stream()
                    .filter(osd -> osd.disk.state() == Disk.State.UP && osd.disk.usedBytes() != Disk.UNKNOWN)
                    .mapToDouble(osd -> Math.max(0, osd.disk.capacityBytes() * FULL_RATIO - osd.disk.usedBytes())
                            * (total / osd.weight))
                    .min()
                    .ifPresent(least -> bytes.put(deviceClass, Math.round(least)));
        });
        return bytes;
    }
}
