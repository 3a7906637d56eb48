package io.stowage.store;

import io.stowage.codecs.Provision;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The space that the thin segments use. It is kept in memory, so that a probe never waits for the disk. Thread-safe. */
final class ThinUsage {
    private final Map<SegmentName, Long> segments = new HashMap<>();
    private long totalBytes;

    ThinUsage(final SegmentDirectory directory) throws IOException {
        for (final SegmentName name : directory.names(List.of(Provision.THIN))) {
            set(name, measure(directory.path(name, Provision.THIN), name));
        }
    }

    synchronized long totalBytes() {
        return totalBytes;
    }

    synchronized void set(final SegmentName name, final long bytes) {
        final Long before = bytes == 0 ? segments.remove(name) : segments.put(name, bytes);
        totalBytes += bytes - (before == null ? 0 : before);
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
        return Math.ceilDiv(dataBytes, SegmentHeader.THIN_BLOCK_BYTES) * SegmentHeader.THIN_BLOCK_BYTES;
    }
}
