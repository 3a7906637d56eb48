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
 * Determines which disk is at a chunk's directory. A disk is recognised by its identity file, not by its mount point.
 * Checks have a timeout, so an unresponsive disk does not block the agent for long.
 */
final class ChunkDisks {
    /** A directory that every new ext file system has, and that does not count as data. */
    static final String LOST_AND_FOUND = "lost+found";

    private final FileSystemProbe probe;
    private final String dataIp;

    ChunkDisks(final FileSystemProbe probe, final String dataIp) {
        this.probe = probe;
        this.dataIp = dataIp;
    }

    /** The possible results of checking a chunk's directory for its disk. */
    enum Presence {
        /** The chunk's own disk is there. */
        PRESENT,
        /** An empty disk has replaced the chunk's. */
        EMPTY,
        /** There is no disk, or a different one that is not empty. */
        MISSING,
        /** The disk is unresponsive or unreadable. */
        UNKNOWN
    }

    /**
     * The result of checking a chunk's directory.
     *
     * @param identity the contents of the identity file; null if there is none.
     * @param text a description of the problem; empty if there is none.
     */
    record CheckResult(Presence presence, @Nullable ChunkIdentity identity, String text) {}

    CheckResult check(final ChunkSite site) {
        final Path directory = site.directory();
        return withTimeout("identity of " + directory, () -> {
            try {
                final ChunkIdentity found = ChunkIdentity.read(directory);
                return found == null ? checkWithoutIdentity(site) : checkWithIdentity(site, found);
            } catch (final NoSuchFileException | NotDirectoryException gone) {
                return new CheckResult(Presence.MISSING, null, "there is no directory " + directory);
            } catch (final IOException unreadable) {
                return new CheckResult(Presence.UNKNOWN, null, directory + " cannot be read: " + unreadable);
            }
        });
    }

    /** Reads the identity file in a directory. Returns null if it is absent or unreadable. */
    @Nullable
    ChunkIdentity identity(final Path directory) {
        return withTimeout("identity at " + directory, () -> {
                    try {
                        return new CheckResult(Presence.UNKNOWN, ChunkIdentity.read(directory), "");
                    } catch (final IOException unreadable) {
                        return new CheckResult(Presence.UNKNOWN, null, "");
                    }
                })
                .identity();
    }

    /**
     * Returns whether the chunk's directory is empty apart from its identity file and lost+found; false if it cannot be
     * read.
     */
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

    /**
     * Writes the file that identifies the chunk on its disk, and returns the chunk's configuration updated with its ID
     * and current mount point.
     */
    ChunkSite writeIdentity(final ChunkSite site, final ChunkIdentity identity) throws IOException {
        identity.write(site.directory());
        return site.withIdentity(
                identity.chunk(),
                probe.of(site.directory())
                        .map(report -> report.mountPoint().toString())
                        .orElse(""));
    }

    private CheckResult withTimeout(final String subject, final Supplier<CheckResult> call) {
        return switch (probe.ask(subject, call)) {
            case Reading.Measured<CheckResult>(CheckResult result) -> result;
            case Reading.Unavailable<CheckResult>(String reason) -> new CheckResult(Presence.UNKNOWN, null, reason);
        };
    }

    private CheckResult checkWithIdentity(final ChunkSite site, final ChunkIdentity found) {
        // The identity file has the disk's last address, which identifies it while the site has no chunk ID yet.
        return found.chunk() == site.chunk()
                        || (found.port() == site.port() && found.ip().equals(dataIp))
                ? new CheckResult(Presence.PRESENT, found, "")
                : new CheckResult(
                        Presence.MISSING,
                        found,
                        site.directory() + " is on the disk of chunk " + found.chunk() + " (" + found.ip() + ':'
                                + found.port() + ')');
    }

    /**
     * Determines whether a directory without an identity file is on the chunk's own disk, an empty replacement or
     * another disk. Versions before 0.3 wrote no such file, so a chunk without a saved ID accepts any disk that is
     * large enough.
     */
    private CheckResult checkWithoutIdentity(final ChunkSite site) throws IOException {
        final Path directory = site.directory();
        if (!(probe.of(directory) instanceof Reading.Measured<FileSystemReport>(FileSystemReport report))) {
            return new CheckResult(Presence.UNKNOWN, null, "the file system of " + directory + " is unresponsive");
        }
        final Path mountPoint = report.mountPoint();
        if (site.chunk() == 0) {
            final long totalBytes =
                    report.space().map(space -> space.totalBytes()).orElse(Long.MAX_VALUE);
            return site.capacityBytes() <= totalBytes
                    ? new CheckResult(Presence.PRESENT, null, "")
                    : new CheckResult(
                            Presence.MISSING, null, directory + " is on a smaller disk, mounted at " + mountPoint);
        }
        final Path before = Path.of(site.mountPoint());
        if (!before.equals(mountPoint) && before.startsWith(mountPoint)) {
            return new CheckResult(Presence.MISSING, null, "nothing is mounted at " + before);
        }
        return isEmpty(directory)
                ? new CheckResult(Presence.EMPTY, null, directory + " is on an empty disk")
                : new CheckResult(
                        Presence.MISSING,
                        null,
                        directory + " has files, but no chunk identity file (" + ChunkIdentity.FILE + ')');
    }

    /** Returns whether a directory contains nothing but lost+found and the identity file. */
    private static boolean isEmpty(final Path directory) throws IOException {
        try (Stream<Path> names = Files.list(directory)) {
            return names.map(name -> String.valueOf(name.getFileName()))
                    .allMatch(name -> name.equals(LOST_AND_FOUND) || name.startsWith(ChunkIdentity.FILE));
        } catch (final UncheckedIOException unreadable) {
            throw unreadable.getCause();
        }
    }
}
