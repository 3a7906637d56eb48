package io.stowage.tools.plan;

import io.stowage.client.blocking.ClusterStatus;
import io.stowage.tools.inventory.Disk;
import io.stowage.tools.inventory.Inventory;
import io.stowage.tools.inventory.Redundancy;
import io.stowage.tools.output.Json;
import io.stowage.tools.output.Text;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What a plan starts from, as it is told before any answer.
 *
 * @param source     the system of an inventory, or which of Stowage's states it is.
 * @param redundancy that an inventory is planned with; null for Stowage's own state, which may have many, unless one is told.
 * @param disks      of an inventory; none for Stowage's own state.
 */
record Understood(
        String source,
        long nodeCount,
        long rackCount,
        long zoneCount,
        long diskCount,
        long capacityBytes,
        long usedBytes,
        @Nullable Redundancy redundancy,
        List<Disk> disks,
        List<String> notes) {

    static Understood of(final Inventory inventory, final Sandbox sandbox) {
        return new Understood(
                inventory.system(),
                inventory.nodes().size(),
                inventory.rackCount(),
                inventory.zoneCount(),
                inventory.disks().size(),
                inventory.capacityBytes(),
                inventory.usedBytes(),
                Objects.requireNonNullElse(inventory.redundancy(), Redundancy.USUAL),
                inventory.disks(),
                Stream.concat(inventory.notes().stream(), sandbox.notes().stream())
                        .toList());
    }

    static Understood of(final String source, final Sandbox sandbox, final @Nullable Redundancy redundancy) {
        final ClusterStatus status = sandbox.queries().status();
        final List<String> notes = new ArrayList<>(sandbox.notes());
        if (status.eligible() < status.chunks()) {
            notes.add("Disks that take no new data: " + Text.count(status.chunks() - status.eligible())
                    + "; 'stowage chunk list' says why.");
        }
        return new Understood(
                source,
                status.nodes(),
                status.racks(),
                status.zones(),
                status.chunks(),
                status.capacityBytes() + status.performanceBytes(),
                status.capacityAllocated() + status.performanceAllocated(),
                redundancy,
                List.of(),
                notes);
    }

    Vocabulary words() {
        return Vocabulary.of(source);
    }

    /** What stands behind a heading over the engine's answers. */
    String caveat() {
        return (disks.isEmpty() ? "" : ", by Stowage's rules") + (isEstimated() ? ", from estimates" : "");
    }

    boolean isEstimated() {
        return disks.stream().anyMatch(Disk::isEstimated);
    }

    List<String> lines(final int width) {
        final String summary = source + ": " + words().nodes(nodeCount)
                + (rackCount == 0 ? "" : " in " + Text.count(rackCount, "rack"))
                + (zoneCount == 0 ? "" : " in " + Text.count(zoneCount, "zone"))
                + ", " + words().disks(diskCount) + ", " + (isEstimated() ? "about " : "")
                + Text.bytes(capacityBytes)
                + (capacityBytes < 1e12 ? "" : String.format(Locale.ROOT, " (%,.1f TB)", capacityBytes / 1e12))
                + (!disks.isEmpty() && disks.stream().allMatch(disk -> disk.usedBytes() == Disk.UNKNOWN)
                        ? ", use not known"
                        : ", " + Text.bytes(usedBytes) + " used");
        final List<String> lines = new ArrayList<>(List.of(Text.wrap("  ", summary, width)));
        notes.forEach(note -> lines.add(Text.wrap("  - ", note, width)));
        return lines;
    }

    Map<String, @Nullable Object> json() {
        return Json.object(
                "source", source,
                "nodeCount", nodeCount,
                "rackCount", rackCount,
                "zoneCount", zoneCount,
                "diskCount", diskCount,
                "capacityBytes", capacityBytes,
                "usedBytes", usedBytes,
                "estimated", isEstimated(),
                "redundancy", redundancy,
                "notes", notes,
                "disks", disks.stream().map(Understood::json).toList());
    }

    private static Map<String, @Nullable Object> json(final Disk disk) {
        return Json.object(
                "name", disk.name(),
                "node", disk.place().node(),
                "rack", told(disk.place().rack()),
                "zone", told(disk.place().zone()),
                "class", told(disk.deviceClass()),
                "capacityBytes", disk.capacityBytes(),
                "usedBytes", disk.usedBytes() == Disk.UNKNOWN ? null : disk.usedBytes(),
                "state", disk.state(),
                "estimated", disk.isEstimated());
    }

    private static @Nullable String told(final String name) {
        return name.isEmpty() ? null : name;
    }
}
