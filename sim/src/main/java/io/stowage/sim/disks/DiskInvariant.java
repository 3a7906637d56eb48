package io.stowage.sim.disks;

import io.stowage.codecs.Health;
import io.stowage.sim.simulation.EngineView;
import io.stowage.sim.simulation.InvariantBroken;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Checks S12: no client is sent to the wrong disk for a segment. Segments are placed by chunk ID, and read at the
 * address that the engine reports for that ID. An ID must therefore belong to one disk for ever, even if the server's
 * state is lost or restored, and no other disk may serve the address of a live chunk.
 */
final class DiskInvariant {
    private static final String ID = "S12";

    private final Map<Integer, Integer> serials = new HashMap<>();
    private final Set<Integer> removed = new HashSet<>();

    /** The chunks that have sent a keepalive. Any other cannot have received data, and the server may remove it. */
    private final Set<Integer> served = new HashSet<>();

    /**
     * Checks a chunk ID assigned to the bay's disk: it must not belong to another disk, and may replace the disk's
     * previous ID only if that chunk was removed.
     */
    void onIdAssigned(final DriveBay bay, final int chunk) {
        final Drive drive = Objects.requireNonNull(bay.drive());
        final int owner = serials.computeIfAbsent(chunk, absent -> drive.serial);
        if (owner != drive.serial) {
            throw new InvariantBroken(
                    ID,
                    "chunk " + chunk + " is disk " + owner + ", and was given to disk " + drive.serial + " at " + bay);
        }
        if (drive.id != 0 && drive.id != chunk && !mayBeRemoved(drive.id)) {
            throw new InvariantBroken(ID, "the disk at " + bay + " is chunk " + drive.id + ", and became " + chunk);
        }
    }

    /** Marks a chunk as removed by an operator, so that the server may reject it and its disk may get a new ID. */
    void onRemoved(final int chunk) {
        removed.add(chunk);
    }

    /**
     * Marks the unused chunks that the server has removed between two listings. Such a chunk may later go into service
     * after a restore, and a backup that has the removal then rejects it.
     */
    void onPolled(final List<EngineView.AddressRow> before, final List<EngineView.AddressRow> after) {
        for (final EngineView.AddressRow place : before) {
            if (!served.contains(place.chunk()) && after.stream().noneMatch(row -> row.chunk() == place.chunk())) {
                removed.add(place.chunk());
            }
        }
    }

    /** Checks that a chunk that the server rejected as removed really was removed, or was never in service. */
    void onRejectedAsRemoved(final int chunk) {
        if (!mayBeRemoved(chunk)) {
            throw new InvariantBroken(ID, "chunk " + chunk + " is taken for removed, and nobody has removed it");
        }
    }

    /**
     * Checks that an accepted keepalive from {@code bay} came from the chunk's registered address, {@code place}. Only
     * this check distinguishes a disk from its clone.
     */
    void onKeepAlive(final DriveBay bay, final EngineView.AddressRow place) {
        served.add(place.chunk());
        if (!bay.isAt(place)) {
            throw new InvariantBroken(
                    ID,
                    "the daemon at " + bay + " sends keepalives for a chunk that is registered elsewhere: " + place);
        }
    }

    /**
     * Checks that each chunk that the engine regards as alive has an address, and that no disk other than the chunk's
     * own, or a clone of it, serves I/O there.
     */
    void check(final List<EngineView.AddressRow> places, final List<DriveBay> bays) {
        for (final EngineView.AddressRow place : places) {
            if (place.isAlive() && place.port() == 0) {
                throw new InvariantBroken(ID, "a live chunk has no location: " + place);
            }
            for (final DriveBay bay : bays) {
                final Drive drive = bay.drive();
                if (place.isAlive()
                        && drive != null
                        && bay.isServing()
                        && bay.isAt(place)
                        && !owns(drive, place.chunk())) {
                    throw new InvariantBroken(
                            ID,
                            "the segments of " + place + " are on disk " + serials.get(place.chunk()) + ", and disk "
                                    + drive.serial + " serves there");
                }
            }
        }
    }

    /** Checks that none of the removed chunk IDs in {@code gone} appears in the engine's chunk list, {@code places}. */
    void checkStillRemoved(final List<EngineView.AddressRow> places, final Set<Integer> gone) {
        for (final EngineView.AddressRow place : places) {
            if (gone.contains(place.chunk())) {
                throw new InvariantBroken(ID, "a removed chunk returned without an operator: " + place);
            }
        }
    }

    /**
     * Describes a mismatch between the disks in {@code bays} and the engine's chunk list, {@code places}. Returns null
     * if every disk serves I/O and is listed as healthy under its own ID and address, and no other chunk is healthy.
     */
    @Nullable
    String unhealed(final List<EngineView.AddressRow> places, final List<DriveBay> bays) {
        final List<EngineView.AddressRow> healthy = places.stream()
                .filter(place -> place.health() == Health.HEALTHY)
                .toList();
        int drives = 0;
        for (final DriveBay bay : bays) {
            final Drive drive = bay.drive();
            if (drive != null) {
                drives++;
                if (!bay.isServing()
                        || healthy.stream().noneMatch(place -> place.chunk() == drive.id && bay.isAt(place))) {
                    return "chunk " + drive.id + " at " + bay + " is not among " + healthy;
                }
            }
        }
        return drives == healthy.size() ? null : drives + " disks, but the healthy chunks are " + healthy;
    }

    private boolean mayBeRemoved(final int chunk) {
        return removed.contains(chunk) || !served.contains(chunk);
    }

    private boolean owns(final Drive drive, final int chunk) {
        return Objects.equals(serials.get(chunk), drive.serial);
    }
}
