package io.stowage.tools.chunk;

import io.stowage.client.blocking.BlockingQueries;
import io.stowage.client.blocking.internal.DiskRow;
import io.stowage.client.blocking.internal.FleetQueries;
import io.stowage.server.health.Fleet;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The other chunks on a chunk's disk. Read it before the chunk is removed, because the server then forgets its disk.
 *
 * @param name the device name; may be empty.
 */
record SharedDisk(String name, List<Integer> others) {
    static SharedDisk of(final BlockingQueries operator, final Fleet fleet, final int chunk) {
        final List<DiskRow> disks = new FleetQueries(operator).disks(false);
        return disks.stream()
                .filter(own -> own.chunk() == chunk)
                .findFirst()
                .map(own -> new SharedDisk(
                        own.name(),
                        disks.stream()
                                .filter(other -> other.chunk() != chunk && isSame(own, other, fleet))
                                .map(DiskRow::chunk)
                                .toList()))
                .orElse(new SharedDisk("", List.of()));
    }

    /** The name also finds the partitions of one disk, and the chunks of agents that report no file system. */
    private static boolean isSame(final DiskRow one, final DiskRow other, final Fleet fleet) {
        return (one.fileSystem() != 0 && one.fileSystem() == other.fileSystem())
                || (!one.name().isEmpty()
                        && one.name().equals(other.name())
                        && fleet.nodeOf(one.chunk()) == fleet.nodeOf(other.chunk()));
    }

    /** Says whether the disk may be pulled, given the chunks that remain after the removal. */
    String advice(final Fleet remaining) {
        final List<Integer> left =
                others.stream().filter(other -> remaining.find(other) != null).toList();
        return left.isEmpty()
                ? "its disk may be pulled now"
                : "do not pull " + (name.isEmpty() ? "its disk" : name.replaceAll("\\p{Cc}", "?")) + ", which holds "
                        + (left.size() == 1 ? "chunk " : "chunks ")
                        + left.stream().map(String::valueOf).collect(Collectors.joining(", "));
    }
}
