package io.stowage.agent;

import io.stowage.client.chunk.ChunkIdentity;
import io.stowage.probe.FileSystemProbe;
import io.stowage.probe.FileSystemReport;
import io.stowage.probe.Reading;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Looks which disk is at the place of a chunk: a disk is known by what is written on it, not by where it is mounted. Disks that do not answer keep
 * nobody waiting for long.
 */
final class ChunkDisks {
    /** Every new ext file system has it. */
    private static final String LOST_AND_FOUND = "lost+found";

    private final FileSystemProbe probe;
    private final String dataIp;

    ChunkDisks(final FileSystemProbe probe, final String dataIp) {
        this.probe = probe;
        this.dataIp = dataIp;
    }

    /** What is at the place of a chunk. */
    enum Place {
        /** The chunk's disk. */
        ITS_OWN,
        /** An empty disk in place of the chunk's. */
        EMPTY,
        /** Nothing, or another chunk's disk. */
        MISSING,
        /** Nobody knows: the disk does not answer, or cannot be read. */
        UNKNOWN
    }

    /**
     * What was found.
     *
     * @param place    of the chunk.
     * @param identity that is written there; null: none.
     * @param text     what is wrong; empty: nothing.
     */
    record Look(Place place, @Nullable ChunkIdentity identity, String text) {}

    Look look(final ChunkSite site) {
        final Path directory = site.directory();
        return ask("identity of " + directory, () -> {
            try {
                final ChunkIdentity found = ChunkIdentity.read(directory);
                return found == null ? unmarked(site) : marked(site, found);
            } catch (final NoSuchFileException | NotDirectoryException gone) {
                return new Look(Place.MISSING, null, "there is no directory " + directory);
            } catch (final IOException unreadable) {
                return new Look(Place.UNKNOWN, null, directory + " cannot be read: " + unreadable);
            }
        });
    }

    /** The identity written in a directory that may be new; null where none can be read. */
    @Nullable
    ChunkIdentity identity(final Path directory) {
        return ask("identity at " + directory, () -> {
                    try {
                        return new Look(Place.UNKNOWN, ChunkIdentity.read(directory), "");
                    } catch (final IOException unreadable) {
                        return new Look(Place.UNKNOWN, null, "");
                    }
                })
                .identity();
    }

    /** Whether nothing but its identity is known to be on a chunk's disk. */
    boolean isWithoutData(final ChunkSite site) {
        return probe.ask("data of " + site.directory(), () -> {
                    try {
                        return isEmpty(site.directory());
                    } catch (final IOException unreadable) {
                        return false;
                    }
                })
                .orElse(false);
    }

    /** Writes on a chunk's disk whose it is; returns the chunk with what is to be remembered of that. */
    ChunkSite mark(final ChunkSite site, final ChunkIdentity identity) throws IOException {
        identity.write(site.directory());
        return site.marked(
                identity.chunk(),
                probe.of(site.directory())
                        .map(report -> report.mountPoint().toString())
                        .orElse(""));
    }

    private Look ask(final String subject, final Supplier<Look> question) {
        return switch (probe.ask(subject, question)) {
            case Reading.Measured<Look>(Look look) -> look;
            case Reading.Unavailable<Look>(String reason) -> new Look(Place.UNKNOWN, null, reason);
        };
    }

    private Look marked(final ChunkSite site, final ChunkIdentity found) {
        // The address on a disk is where it was last; it counts only until the site has its id.
        return found.chunk() == site.chunk()
                        || (found.port() == site.port() && found.ip().equals(dataIp))
                ? new Look(Place.ITS_OWN, found, "")
                : new Look(
                        Place.MISSING,
                        found,
                        site.directory() + " is on the disk of chunk " + found.chunk() + " (" + found.ip() + ':'
                                + found.port() + ')');
    }

    /** Versions before 0.3 wrote nothing on their disks: theirs is one that has the size that was promised. */
    private Look unmarked(final ChunkSite site) throws IOException {
        final Path directory = site.directory();
        if (!(probe.of(directory) instanceof Reading.Measured<FileSystemReport>(FileSystemReport report))) {
            return new Look(Place.UNKNOWN, null, "the file system of " + directory + " is unresponsive");
        }
        final Path mountPoint = report.mountPoint();
        if (site.chunk() == 0) {
            final long totalBytes =
                    report.space().map(space -> space.totalBytes()).orElse(Long.MAX_VALUE);
            return site.capacityBytes() <= totalBytes
                    ? new Look(Place.ITS_OWN, null, "")
                    : new Look(Place.MISSING, null, directory + " is on a smaller disk, mounted at " + mountPoint);
        }
        final Path before = Path.of(site.mountPoint());
        if (!before.equals(mountPoint) && before.startsWith(mountPoint)) {
            return new Look(Place.MISSING, null, "nothing is mounted at " + before);
        }
        return isEmpty(directory)
                ? new Look(Place.EMPTY, null, directory + " is on an empty disk")
                : new Look(
                        Place.MISSING,
                        null,
                        directory + " has files, but no chunk identity file (" + ChunkIdentity.FILE + ')');
    }

    /** Whether there is nothing in a directory but what every disk has. */
    private static boolean isEmpty(final Path directory) throws IOException {
        try (Stream<Path> names = Files.list(directory)) {
            return names.map(name -> String.valueOf(name.getFileName()))
                    .allMatch(name -> name.equals(LOST_AND_FOUND) || name.startsWith(ChunkIdentity.FILE));
        } catch (final UncheckedIOException unreadable) {
            throw unreadable.getCause();
        }
    }
}
