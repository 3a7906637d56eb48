package io.stowage.planner.inventory;

import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The disks of a storage system, as its own tools list them.
 *
 * @param system     as in {@code Ceph}.
 * @param disks      each once, in the order of their nodes' names.
 * @param redundancy null: not known.
 * @param notes      sentences on what was estimated, assumed or left out.
 * @param warnings   those of the notes that can change a verdict.
 * @param hasMissingData whether the system reports data that cannot be read.
 * @param maxAvailBytes Ceph's MAX AVAIL before redundancy, by device class; empty for other systems.
 */
public record Inventory(
        String system,
        List<Disk> disks,
        @Nullable Redundancy redundancy,
        List<String> notes,
        List<String> warnings,
        boolean hasMissingData,
        Map<String, Long> maxAvailBytes) {
    /** Most disks of an inventory. An engine holds more, so that a plan can add some. */
    public static final int MAX_DISKS = 100_000;

    /** Most bytes of all its disks together: 1 EiB. */
    public static final long MAX_BYTES = 1L << 60;

    /** Copies the lists. */
    public Inventory {
        disks = List.copyOf(disks);
        notes = List.copyOf(notes);
        warnings = List.copyOf(warnings);
        maxAvailBytes = Map.copyOf(maxAvailBytes);
    }

    /** Of all disks, whatever their state. */
    public long capacityBytes() {
        return disks.stream().mapToLong(Disk::capacityBytes).sum();
    }

    /** Of all disks whose use is known. */
    public long usedBytes() {
        return disks.stream().mapToLong(disk -> Math.max(0, disk.usedBytes())).sum();
    }

    /** The nodes that have disks. */
    public List<Place> nodes() {
        return disks.stream().map(Disk::place).distinct().toList();
    }

    /** Racks that have a name. The same name in two zones is two racks. */
    public long rackCount() {
        return nodes().stream()
                .filter(node -> !node.rack().isEmpty())
                .map(node -> List.of(node.zone(), node.rack()))
                .distinct()
                .count();
    }

    /** Zones that have a name. */
    public long zoneCount() {
        return nodes().stream()
                .map(Place::zone)
                .filter(zone -> !zone.isEmpty())
                .distinct()
                .count();
    }
}
