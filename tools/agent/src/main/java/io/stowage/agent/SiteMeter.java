package io.stowage.agent;

import io.stowage.probe.FileSystemProbe;
import io.stowage.probe.FileSystemReport;
import io.stowage.probe.FileSystemSpace;
import io.stowage.probe.Reading;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Measures the capacity that a chunk can offer. Chunks on one file system share equally the sum of its free space and
 * their combined usage, less a reserve, so that together they never offer more than exists.
 *
 * <p>The capacity is rounded down, and left unchanged while it is still available and close to the measured value,
 * because the free space of a shared disk changes constantly.
 */
final class SiteMeter {
    /** The free space divided by this number is left for the journal, logs and other users. */
    private static final int RESERVE_DIVISOR = 20;

    private static final long MAX_RESERVE_BYTES = 4L << 30;
    private static final int GRAIN_DIVISOR = 32;
    private static final long GRAIN_MAX = 1L << 30;
    private static final long THIN_BLOCK = 256L << 10;

    private final FileSystemProbe probe;
    private final Map<Integer, String> fileSystemByPort = new HashMap<>();

    SiteMeter(final FileSystemProbe probe) {
        this.probe = probe;
    }

    /**
     * The measurement of one chunk.
     *
     * @param fileSystem the chunk's file system.
     * @param capacityBytes the capacity that the chunk may offer.
     * @param thinUsedBytes the size of its thin segments' files.
     * @param sharers the number of chunks on its file system, including itself.
     */
    record Measured(FileSystemReport fileSystem, long capacityBytes, long thinUsedBytes, int sharers) {}

    /** Measures one chunk. {@code all} lists the node's chunks, to find those that share its file system. */
    Reading<Measured> measure(final ChunkSite site, final List<ChunkSite> all) {
        try {
            return probe.of(site.directory())
                    .flatMap(report -> report.space().map(space -> measured(site, all, report, space)));
        } catch (final UncheckedIOException unreadable) {
            // A faulty disk must not stop the keepalives of the other chunks.
            return Reading.unavailable(site.directory() + " cannot be measured: " + unreadable.getMessage());
        }
    }

    private Measured measured(
            final ChunkSite site,
            final List<ChunkSite> all,
            final FileSystemReport report,
            final FileSystemSpace space) {
        final String identity = SitePlanner.identity(report);
        fileSystemByPort.put(site.port(), identity);
        long ownBytes = 0;
        int sharers = 0;
        for (final ChunkSite other : all) {
            if (fileSystemOf(other).equals(identity)) {
                sharers++;
                ownBytes += usedBytes(other.directory(), 1);
            }
        }
        return new Measured(
                report,
                offeredCapacity(space.availableBytes(), ownBytes, sharers, site.capacityBytes()),
                usedBytes(site.directory().resolve("thin"), THIN_BLOCK),
                sharers);
    }

    /** Returns the ID of a chunk's file system as of its last measurement, probing only if there is none. */
    private String fileSystemOf(final ChunkSite other) {
        return fileSystemByPort.computeIfAbsent(
                other.port(),
                port -> probe.of(other.directory()).map(SitePlanner::identity).orElse(""));
    }

    /**
     * Returns the capacity of each of the {@code sharers} chunks on a file system: an equal share of its free space
     * plus {@code ownBytes}, their combined usage, less a reserve. Keeps the previous capacity, {@code formerBytes}, if
     * it still fits and is close to that.
     */
    static long offeredCapacity(
            final long availableBytes, final long ownBytes, final int sharers, final long formerBytes) {
        final long mostBytes = (availableBytes + ownBytes) / sharers;
        final long reserveBytes = Math.min(availableBytes / RESERVE_DIVISOR, MAX_RESERVE_BYTES);
        final long targetBytes = Math.max(0, (availableBytes + ownBytes - reserveBytes) / sharers);
        final long grain = Math.clamp(Long.highestOneBit(Math.max(1, targetBytes / GRAIN_DIVISOR)), 1, GRAIN_MAX);
        final long roundedBytes = targetBytes / grain * grain;
        final boolean stillHolds =
                formerBytes > 0 && formerBytes <= mostBytes && Math.abs(formerBytes - roundedBytes) <= 2 * grain;
        return stillHolds ? formerBytes : roundedBytes;
    }

    /**
     * Returns the total size of the files below a directory, each rounded up to {@code grain}; 0 if the directory does
     * not exist. Skips lost+found, which only root can read.
     */
    private static long usedBytes(final Path directory, final long grain) {
        if (!Files.isDirectory(directory)) {
            return 0;
        }
        try (Stream<Path> entries = Files.list(directory)) {
            return entries.filter(entry -> !entry.endsWith(ChunkDisks.LOST_AND_FOUND))
                    .mapToLong(entry -> Files.isDirectory(entry, LinkOption.NOFOLLOW_LINKS)
                            ? usedBytes(entry, grain)
                            : Files.isRegularFile(entry)
                                    ? Math.ceilDiv(entry.toFile().length(), grain) * grain
                                    : 0)
                    .sum();
        } catch (final IOException e) {
            throw new UncheckedIOException(directory + " cannot be read: " + e.getMessage(), e);
        }
    }
}
