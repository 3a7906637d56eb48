package io.stowage.sim.simulation;

import io.stowage.client.chunk.ChunkRegistration;
import io.stowage.codecs.Tier;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** The simulated storage daemons, two per node. Finds them by chunk ID, and injects their faults. */
public final class SimulatedFleet {
    private static final long GIB = 1L << 30;

    private final World world;
    private final List<SimulatedChunk> chunks = new ArrayList<>();

    public SimulatedFleet(final World world, final Network network, final int size) {
        this.world = world;
        for (int i = 0; i < size; i++) {
            final int node = i / 2 + 1;
            final Disk disk = new Disk(world.between(3, 9) * GIB, world.chance(700) ? world.between(1, 4) * GIB : 0);
            final long rawBytes = disk.totalBytes(Tier.CAPACITY) + disk.totalBytes(Tier.PERFORMANCE);
            final ChunkRegistration registration = new ChunkRegistration(
                    "n" + node,
                    "10.0.0." + node,
                    "z" + node % 2,
                    "r" + node % 3,
                    "",
                    10_200 + i,
                    "",
                    world.chance(500) ? rawBytes : 0,
                    0);
            chunks.add(new SimulatedChunk(world, network, registration, disk));
            changeCondition(disk, 250);
        }
    }

    public List<SimulatedChunk> chunks() {
        return chunks;
    }

    public SimulatedChunk any() {
        return chunks.get(world.below(chunks.size()));
    }

    /** Returns the highest chunk ID among {@code known} and all IDs that the daemons have ever had. */
    public int highestId(final Set<Integer> known) {
        int highest = 0;
        for (final int id : known) {
            highest = Math.max(highest, id);
        }
        for (final SimulatedChunk chunk : chunks) {
            highest = Math.max(highest, chunk.highestId());
        }
        return highest;
    }

    /** Returns whether no daemon has this chunk ID any more. Such an ID is never used again. */
    boolean isGone(final int id) {
        return chunks.stream().noneMatch(chunk -> chunk.id() == id);
    }

    /** Returns whether some daemon has ever received this chunk ID. */
    public boolean knows(final int id) {
        return chunks.stream().anyMatch(chunk -> chunk.hasOrHadId(id));
    }

    /** Returns the daemon that has this chunk ID, or had it before a removal. Throws a violation if there is none. */
    public SimulatedChunk chunk(final int id) {
        for (final SimulatedChunk chunk : chunks) {
            if (chunk.hasOrHadId(id)) {
                return chunk;
            }
        }
        throw new InvariantBroken("S5", "chunk " + id + " was granted, but no chunk has this id");
    }

    public Disk disk(final int id) {
        return chunk(id).disk();
    }

    /** Injects random faults into daemons and disks, each kind with its own probability. */
    public void injectFaults() {
        changeCondition(chunks.get(world.diskRandom.nextInt(chunks.size())).disk(), 3);
        if (world.drawFault("session cut", 10)) {
            any().disconnect(outageMs());
        }
        if (world.drawAndCountFault("chunk restarted", 4)) {
            any().restart(outageMs());
        }
        if (world.drawAndCountFault("mass silence", 1)) {
            final long afterMs = world.between(3_000, 15_000);
            chunks.stream().filter(chunk -> world.chance(700)).forEach(chunk -> chunk.disconnect(afterMs));
        }
        if (world.drawAndCountFault("chunk clock skewed", 3)) {
            any().skew(world.between(-3_000, 5_000));
        }
        final Tier tier = world.chance(500) ? Tier.CAPACITY : Tier.PERFORMANCE;
        final Disk disk = any().disk();
        if (world.drawAndCountFault("capacity changed", 6)) {
            disk.failed(tier, world.chance(500) ? 0 : disk.totalBytes(tier) / 8 * world.between(1, 5));
        }
        if (world.drawAndCountFault("disk failed", 2)) {
            disk.failed(tier, world.chance(500) ? disk.totalBytes(tier) : disk.totalBytes(tier) / 2);
        }
        if (disk.totalBytes(tier) > 0 && disk.totalBytes(tier) < 24 * GIB && world.drawAndCountFault("disk grown", 1)) {
            disk.grow(tier, world.between(1, 4) * GIB / 2);
        }
        if (disk.offers(Tier.PERFORMANCE) && world.drawAndCountFault("tier withdrawn", 2)) {
            disk.withdraw(Tier.PERFORMANCE, true);
        } else if (world.chance(3)) {
            disk.withdraw(Tier.PERFORMANCE, false);
        }
    }

    /**
     * Makes every disconnected daemon reconnect without further delay, and every disk offer its withdrawn tier again.
     * Disk defects and failed capacity remain.
     */
    public void recover() {
        for (final SimulatedChunk chunk : chunks) {
            chunk.disk().withdraw(Tier.PERFORMANCE, false);
            chunk.reconnectNow();
        }
    }

    /**
     * Changes a disk's condition with a probability of {@code perMille} in 1,000. A healthy disk gets a random defect;
     * any other recovers or becomes unmeasurable.
     */
    private void changeCondition(final Disk disk, final int perMille) {
        final DiskCondition[] all = DiskCondition.values();
        final DiskCondition drawn = all[1 + world.diskRandom.nextInt(all.length - 1)];
        final DiskCondition afterPoor = world.diskRandom.nextBoolean() ? DiskCondition.SOUND : DiskCondition.UNMEASURED;
        final DiskCondition next = disk.condition() == DiskCondition.SOUND ? drawn : afterPoor;
        if (world.diskRandom.nextInt(1000) < perMille && world.allows(next.fault())) {
            disk.condition(next);
            world.faults.add(next.fault());
        }
    }

    private long outageMs() {
        return world.chance(150) ? world.between(3_000, 15_000) : world.between(0, 500);
    }
}
