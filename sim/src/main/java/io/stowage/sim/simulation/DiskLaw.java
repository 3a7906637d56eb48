package io.stowage.sim.simulation;

import io.stowage.codecs.Health;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * S12: no segment is looked for on the wrong disk. Segments are placed on ids, and read at the address that the engine tells. So an id belongs to one disk for
 * good, whatever becomes of the server's state, and no other disk serves where the engine says that this id is alive.
 */
final class DiskLaw {
    private static final String LAW = "S12";

    private final Map<Integer, Integer> serials = new HashMap<>();
    private final Set<Integer> removed = new HashSet<>();

    /** A daemon was told which chunk its disk is. */
    void onGiven(final Bay bay, final int chunk) {
        final Drive drive = Objects.requireNonNull(bay.drive());
        final int owner = serials.computeIfAbsent(chunk, absent -> drive.serial);
        if (owner != drive.serial) {
            throw new InvariantBroken(
                    LAW,
                    "chunk " + chunk + " is disk " + owner + ", and was given to disk " + drive.serial + " at " + bay);
        }
        if (drive.id != 0 && drive.id != chunk && !removed.contains(drive.id)) {
            throw new InvariantBroken(LAW, "the disk at " + bay + " is chunk " + drive.id + ", and became " + chunk);
        }
    }

    /** An operator has removed a chunk. */
    void onRemoved(final int chunk) {
        removed.add(chunk);
    }

    /** A daemon was told that its chunk was removed. */
    void onTurnedAway(final int chunk) {
        if (!removed.contains(chunk)) {
            throw new InvariantBroken(LAW, "chunk " + chunk + " is taken for removed, and nobody has removed it");
        }
    }

    /** A keepalive was taken. Only this tells a disk from its clone. */
    void onKeptAlive(final Bay bay, final EngineView.PlaceRow place) {
        if (!bay.isAt(place)) {
            throw new InvariantBroken(
                    LAW, "the daemon at " + bay + " keeps alive what is said to be elsewhere: " + place);
        }
    }

    /** Whoever reads a live chunk at its address finds the disk that has its segments, or none. */
    void check(final List<EngineView.PlaceRow> places, final List<Bay> bays) {
        for (final EngineView.PlaceRow place : places) {
            if (place.isAlive() && place.port() == 0) {
                throw new InvariantBroken(LAW, "alive, and nowhere: " + place);
            }
            for (final Bay bay : bays) {
                final Drive drive = bay.drive();
                if (place.isAlive()
                        && drive != null
                        && bay.isServing()
                        && bay.isAt(place)
                        && !owns(drive, place.chunk())) {
                    throw new InvariantBroken(
                            LAW,
                            "the segments of " + place + " are on disk " + serials.get(place.chunk()) + ", and disk "
                                    + drive.serial + " serves there");
                }
            }
        }
    }

    /** Removed is removed, as far as the state can know. */
    void checkGone(final List<EngineView.PlaceRow> places, final Set<Integer> gone) {
        for (final EngineView.PlaceRow place : places) {
            if (gone.contains(place.chunk())) {
                throw new InvariantBroken(LAW, "removed, and back by itself: " + place);
            }
        }
    }

    /** What is still wrong after faults have ended; null once every disk is healthy under its id at its address, and nothing else is. */
    @Nullable
    String unhealed(final List<EngineView.PlaceRow> places, final List<Bay> bays) {
        final List<EngineView.PlaceRow> healthy = places.stream()
                .filter(place -> place.health() == Health.HEALTHY)
                .toList();
        int drives = 0;
        for (final Bay bay : bays) {
            final Drive drive = bay.drive();
            if (drive != null) {
                drives++;
                if (!bay.isServing()
                        || healthy.stream().noneMatch(place -> place.chunk() == drive.id && bay.isAt(place))) {
                    return "chunk " + drive.id + " at " + bay + " is not among " + healthy;
                }
            }
        }
        return drives == healthy.size() ? null : drives + " disks, and healthy are " + healthy;
    }

    private boolean owns(final Drive drive, final int chunk) {
        return Objects.equals(serials.get(chunk), drive.serial);
    }
}
