package io.stowage.planner.inventory;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.engine.state.Limits;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** What the planner relies on in every inventory, whatever the files were. */
final class InventoryInvariants {
    private InventoryInvariants() {}

    static void check(final Inventory inventory) {
        final List<Disk> disks = inventory.disks();
        assertThat(disks.size()).as("disks").isBetween(1, Inventory.MAX_DISKS);
        assertThat(disks.stream().anyMatch(disk -> disk.state() != Disk.State.OUT))
                .as("a disk is in service")
                .isTrue();
        disks.forEach(InventoryInvariants::check);
        assertThat(inventory.capacityBytes()).isBetween(1L, Inventory.MAX_BYTES);
        assertThat(inventory.usedBytes()).isBetween(0L, Inventory.MAX_BYTES);
        assertThat(inventory.nodes().stream().map(Place::node))
                .as("each node has one location")
                .doesNotHaveDuplicates();
        assertThat(inventory.notes()).containsAll(inventory.warnings());

        assertThat(inventory.redundancies().keySet())
                .isEqualTo(disks.stream().map(Disk::deviceClass).collect(Collectors.toSet()));
        inventory.redundancies().values().forEach(InventoryInvariants::check);
        assertThat(inventory.maxAvailBytes().values()).allMatch(bytes -> bytes >= 0);

        final Set<String> titles = disks.stream().map(Disk::title).collect(Collectors.toSet());
        for (final Volume volume : inventory.volumes()) {
            assertThat(isSound(volume.bytes())).as("%s", volume).isTrue();
            assertThat(volume.disks()).as("the disks of a volume").isSubsetOf(titles);
        }
    }

    /** Does without AssertJ, which is slow for 100,000 disks. */
    private static void check(final Disk disk) {
        final boolean isSound = disk.capacityBytes() > 0
                && disk.usedBytes() >= Disk.UNKNOWN
                && disk.metadataBytes() >= 0
                && disk.dataBytes() >= 0
                && isSound(disk.dataRange());
        if (!isSound) {
            throw new AssertionError("the figures are impossible: " + disk);
        }
    }

    private static void check(final PoolRedundancy redundancy) {
        assertThat(redundancy.schemes()).contains(redundancy.planned());
        for (final Redundancy scheme : redundancy.schemes()) {
            assertThat(scheme.segments()).isBetween(1, Limits.MAX_SEGMENTS_PER_EXTENT);
            assertThat(scheme.dataSegments()).isBetween(1, scheme.segments());
        }
    }

    private static boolean isSound(final Range range) {
        return range.low() >= 0 && range.low() <= range.high() && Double.isFinite(range.high());
    }
}
