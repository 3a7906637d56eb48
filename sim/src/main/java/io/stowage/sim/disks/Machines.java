package io.stowage.sim.disks;

import io.stowage.sim.simulation.Network;
import io.stowage.sim.simulation.World;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * The machines of a {@link DiskSimulation}. Changes their disks and IP addresses at random, as a technician might,
 * without notifying the server.
 */
final class Machines {
    private static final int BAYS = 3;
    private static final int FIRST_PORT = 10_000;

    /**
     * The number of unused IP addresses. It is small, so that a machine often gets an address that another one has had.
     */
    private static final int SPARE_ADDRESSES = 2;

    private final World world;
    private final List<DriveBay> bays = new ArrayList<>();
    private final List<Drive> shelf = new ArrayList<>();
    private final List<String> addresses;
    private int serials;

    /**
     * Creates enough three-bay machines for a total of {@code disks} disks, and puts up to two into each.
     *
     * @param claimsId whether the daemons declare that they store their chunk IDs.
     */
    Machines(
            final World world,
            final Network network,
            final DiskInvariant invariant,
            final int disks,
            final boolean claimsId) {
        this.world = world;
        final int count = (disks + 1) / 2;
        addresses = IntStream.rangeClosed(1, count + SPARE_ADDRESSES)
                .mapToObj(host -> "10.0.0." + host)
                .toList();
        for (int machine = 0; machine < count; machine++) {
            for (int slot = 0; slot < BAYS; slot++) {
                final DriveBay bay = new DriveBay(
                        world, network, invariant, machine, addresses.get(machine), FIRST_PORT + slot, claimsId);
                bay.swapDrive(slot < BAYS - 1 && serials < disks ? new Drive(++serials) : null);
                bays.add(bay);
            }
        }
    }

    List<DriveBay> bays() {
        return bays;
    }

    DriveBay any() {
        return bays.get(world.below(bays.size()));
    }

    void injectFault() {
        final DriveBay bay = any();
        final DriveBay other = any();
        final Drive drive = bay.drive();
        final boolean isAPair = drive != null && !bay.equals(other);
        if (drive == null && world.drawAndCountFault("disk added", 15)) {
            put(bay, new Drive(++serials));
        } else if (drive != null && world.drawAndCountFault("disk replaced", 8)) {
            put(bay, new Drive(++serials));
        } else if (!shelf.isEmpty() && world.drawAndCountFault("old disk put back", 6)) {
            put(bay, shelf.remove(world.below(shelf.size())));
        } else if (isAPair && other.drive() != null && world.drawAndCountFault("disks swapped", 12)) {
            bay.swapDrive(other.swapDrive(drive));
        } else if (drive != null
                && isAPair
                && bay.machine != other.machine
                && world.drawAndCountFault("disk moved", 12)) {
            bay.swapDrive(null);
            put(other, drive);
        } else if (drive != null && isAPair && drive.id != 0 && world.drawAndCountFault("disk cloned", 8)) {
            put(other, drive.copy());
        } else if (world.drawAndCountFault("node renumbered", 8)) {
            changeIp(bay.machine, bay.ip());
        } else if (world.drawAndCountFault("chunk restarted", 15)) {
            bay.stop();
        } else if (world.drawFault("session cut", 20)) {
            bay.disconnect(world.between(0, 6_000));
        }
    }

    /**
     * Removes duplicate disks from their bays, so that one copy of each cloned disk remains. Only an operator can
     * resolve that conflict.
     */
    void pullClones() {
        final Set<Integer> seen = new HashSet<>();
        for (final DriveBay bay : bays) {
            final Drive drive = bay.drive();
            if (drive != null && !seen.add(drive.serial)) {
                bay.swapDrive(null);
            }
        }
    }

    /**
     * Puts a blank disk into each bay whose daemon the server has rejected as removed, so that it registers as a new
     * chunk.
     */
    void wipeRemoved() {
        for (final DriveBay bay : bays) {
            if (bay.isRemoved()) {
                world.seen.add("removed chunk turned away");
                bay.swapDrive(new Drive(++serials));
            }
        }
    }

    private void put(final DriveBay bay, final Drive drive) {
        final Drive pulled = bay.swapDrive(drive);
        if (pulled != null) {
            shelf.add(pulled);
        }
    }

    /** Gives a machine another random IP address. If a second machine has that address, the two swap. */
    private void changeIp(final int machine, final String from) {
        final String to =
                addresses.get((addresses.indexOf(from) + 1 + world.below(addresses.size() - 1)) % addresses.size());
        for (final DriveBay bay : bays) {
            if (bay.machine == machine) {
                bay.changeIp(to);
            } else if (bay.ip().equals(to)) {
                bay.changeIp(from);
            }
        }
    }
}
