package io.stowage.sim.store;

import io.stowage.client.keeper.Extent;
import io.stowage.client.keeper.internal.basics.KeeperSettings;
import io.stowage.codecs.Tier;
import io.stowage.memory.MemoryTable;
import io.stowage.sim.store.MemoryDisks.Disk;
import io.stowage.sim.store.MemoryDisks.Name;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;

/** The data path of a block store in memory. It remembers the writes that it has acknowledged, so that their loss can be detected. */
public class MemoryApplication {
    public final MemoryDisks disks;
    public final KeeperSettings settings = new KeeperSettings();

    public MemoryTable table;

    /** The generation of the last acknowledged write, by extent. */
    private final Map<Long, Long> written = new HashMap<>();

    private long lastGeneration;

    public MemoryApplication(final MemoryDisks disks, final MemoryTable table) {
        this.disks = disks;
        this.table = table;
        settings.random = new Random(1)::nextLong;
    }

    public Extent extent(final long id) {
        return Objects.requireNonNull(table.extent(id));
    }

    /**
     * Returns the extent's chunks on which a write would succeed: the segment is up to date and not marked as stale,
     * and its disk is up and accepts writes.
     */
    public List<Integer> writableChunks(final Extent extent) {
        final List<Integer> current = extent.currentChunks();
        return disks.all.values().stream()
                .filter(disk -> current.contains(disk.chunk) && disk.isUp && !disk.refusesWrites)
                .filter(disk -> disk.generation(extent) >= extent.generation())
                .map(disk -> disk.chunk)
                .toList();
    }

    /**
     * Writes a new generation (data version) of extent {@code id} to the given chunks, without waiting for running
     * copies, and records the write as acknowledged. The caller must mark the other segments as stale.
     */
    public void writeTo(final long id, final List<Integer> chunks) throws IOException {
        final Extent before = extent(id);
        final Extent after = before.withGeneration(++lastGeneration);
        chunks.forEach(chunk -> disks.of(chunk).put(after.kind().tier(), id, after.generation()));
        if (before.generation() == 0) {
            table.save(after);
        }
        table.raise(after);
        written.put(id, after.generation());
    }

    /** Returns how many of the extent's segments are not stale and contain its last acknowledged write. */
    public long goodSegments(final Extent extent) {
        final long generation = written.getOrDefault(extent.id(), 0L);
        long good = 0;
        for (final Disk disk : disks.all.values()) {
            final int index = extent.indexOf(disk.chunk);
            good += index >= 0 && !extent.segments().get(index).isStale() && disk.generation(extent) == generation
                    ? 1
                    : 0;
        }
        return good;
    }

    /** Returns the segments on running disks that the table does not list, or lists as stale. */
    public List<Name> orphans() {
        final List<Name> orphans = new ArrayList<>();
        for (final Disk disk : disks.all.values()) {
            for (final Tier tier : disk.isUp ? List.of(Tier.CAPACITY, Tier.PERFORMANCE) : List.<Tier>of()) {
                for (final Name name : disk.files(tier).keySet()) {
                    final Extent extent = table.extent(name.extent());
                    if (extent == null
                            || !extent.currentChunks().contains(disk.chunk)
                            || extent.kind().tier() != tier) {
                        orphans.add(name);
                    }
                }
            }
        }
        return orphans;
    }
}
