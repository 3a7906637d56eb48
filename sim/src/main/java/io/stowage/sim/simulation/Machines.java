package io.stowage.sim.simulation;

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

    /** Small, so that a machine often gets an address that another one has had. */
    private static final int SPARE_ADDRESSES = 2;

    private final World world;
    private final List<Bay> bays = new ArrayList<>();
    private final List<Drive> shelf = new ArrayList<>();
    private final List<String> addresses;
    private int serials;

    /** Creates machines with two disks and one empty bay each. */
    Machines(final World world, final Network network, final DiskLaw law, final int disks, final boolean claim) {
        this.world = world;
        final int count = (disks + 1) / 2;
        addresses = IntStream.rangeClosed(1, count + SPARE_ADDRESSES)
                .mapToObj(host -> "10.0.0." + host)
                .toList();
        for (int machine = 0; machine < count; machine++) {
            for (int slot = 0; slot < BAYS; slot++) {
                final Bay bay = new Bay(world, network, law, machine, addresses.get(machine), FIRST_PORT + slot, claim);
                bay.exchange(slot < BAYS - 1 && serials < disks ? new Drive(++serials) : null);
                bays.add(bay);
            }
        }
    }

    List<Bay> bays() {
        return bays;
    }

    Bay any() {
        return bays.get(world.below(bays.size()));
    }

    void suffer() {
        final Bay bay = any();
        final Bay other = any();
        final Drive drive = bay.drive();
        final boolean isAPair = drive != null && !bay.equals(other);
        if (drive == null && world.strikes("disk added", 15)) {
            put(bay, new Drive(++serials));
        } else if (drive != null && world.strikes("disk replaced", 8)) {
            put(bay, new Drive(++serials));
        } else if (!shelf.isEmpty() && world.strikes("old disk put back", 6)) {
            put(bay, shelf.remove(world.below(shelf.size())));
        } else if (isAPair && other.drive() != null && world.strikes("disks swapped", 12)) {
            bay.exchange(other.exchange(drive));
        } else if (drive != null && isAPair && bay.machine != other.machine && world.strikes("disk moved", 12)) {
            bay.exchange(null);
            put(other, drive);
        } else if (drive != null && isAPair && drive.id != 0 && world.strikes("disk cloned", 8)) {
            put(other, drive.copy());
        } else if (world.strikes("node renumbered", 8)) {
            renumber(bay.machine, bay.ip());
        } else if (world.strikes("chunk restarted", 15)) {
            bay.stop();
        } else if (world.fault("session cut", 20)) {
            bay.disconnect(world.between(0, 6_000));
        }
    }

    /** Pulls all but one of each disk and its clones. Only an operator can resolve that conflict. */
    void pullClones() {
        final Set<Integer> seen = new HashSet<>();
        for (final Bay bay : bays) {
            final Drive drive = bay.drive();
            if (drive != null && !seen.add(drive.serial)) {
                bay.exchange(null);
            }
        }
    }

    /** Wipes the disks of removed chunks, so that they register as new ones. */
    void wipeRemoved() {
        for (final Bay bay : bays) {
            if (bay.isRemoved()) {
                world.seen.add("removed chunk turned away");
                bay.exchange(new Drive(++serials));
            }
        }
    }

    private void put(final Bay bay, final Drive drive) {
        final Drive pulled = bay.exchange(drive);
        if (pulled != null) {
            shelf.add(pulled);
        }
    }

    /** Gives a machine another random IP address. If a second machine has that address, the two swap. */
    private void renumber(final int machine, final String from) {
        final String to =
                addresses.get((addresses.indexOf(from) + 1 + world.below(addresses.size() - 1)) % addresses.size());
        for (final Bay bay : bays) {
            if (bay.machine == machine) {
                bay.renumber(to);
            } else if (bay.ip().equals(to)) {
                bay.renumber(from);
            }
        }
    }
}
