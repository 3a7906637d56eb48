package io.stowage.store;

import io.stowage.codecs.Provision;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The space that the thin segments use. It is kept in memory, so that a probe never waits for the disk. Thread-safe. */
final class ThinUsage {
    private final SegmentDirectory directory;
    private final Map<SegmentName, Long> segments = new HashMap<>();
    private volatile long totalBytes;

    ThinUsage(final SegmentDirectory directory) throws IOException {
        this.directory = directory;
        for (final SegmentName name : directory.names(List.of(Provision.THIN))) {
            set(name, measure(directory.path(name, Provision.THIN), name));
        }
    }

    long totalBytes() {
        return totalBytes;
    }

    synchronized void set(final SegmentName name, final long bytes) {
        final Long before = bytes == 0 ? segments.remove(name) : segments.put(name, bytes);
        totalBytes += bytes - (before == null ? 0 : before);
    }

    /** Stops counting the files that something else has deleted, such as a check of the file system. */
    synchronized void forgetMissing(final Set<SegmentName> listed) {
        for (final SegmentName name : List.copyOf(segments.keySet())) {
            // It may have been created since the listing.
            if (!listed.contains(name) && Files.notExists(directory.path(name, Provision.THIN))) {
                set(name, 0);
            }
        }
    }

    /** Without a header, the file's length is an upper bound. */
    private static long measure(final Path path, final SegmentName name) throws IOException {
        try (FileChannel file = FileChannel.open(path)) {
            final SegmentHeader header = SegmentHeader.read(file, name);
            if (header != null) {
                return header.usedBytes();
            }
        } catch (final IOException _) {
            // One unreadable file must not keep the others from being served. Its own requests report the fault.
        }
        final long dataBytes = Math.max(0, Files.size(path) - SegmentLayout.dataPosition(0));
        return Math.ceilDiv(dataBytes, SegmentLayout.THIN_BLOCK_BYTES) * SegmentLayout.THIN_BLOCK_BYTES;
    }
}
