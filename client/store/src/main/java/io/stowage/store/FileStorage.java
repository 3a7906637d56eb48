package io.stowage.store;

import static java.nio.file.StandardOpenOption.READ;

import io.stowage.client.keeper.RangeStorage;
import io.stowage.client.keeper.SegmentRange;
import io.stowage.client.keeper.SegmentRequest;
import io.stowage.client.keeper.StoredSegment;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.agrona.CloseHelper;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the segments of one extent manager and tier in a directory, one file for each. Thread-safe.
 *
 * {@snippet :
 * FileStorage storage = FileStorage.open(directory);
 * SegmentServer server = SegmentServer.open(directory, manager, Map.of(Tier.CAPACITY, storage));
 * }
 *
 * <ul>
 *   <li>A write stores its data and generation atomically, also through a power cut. Concurrent writes share flushes.
 *   <li>A read verifies the checksum of each block. A segment whose header is damaged has generation 0.
 *   <li>A thick segment gets its space when it is created. On a full disk, deletions still succeed, and so do writes of
 *       up to 64 MiB to thick segments. A file system that compresses or copies on write cannot guarantee that.
 *   <li>A thin segment takes space only for the blocks that have held something other than zeros.
 *   <li>A discard frees the thin blocks of 256 KiB that it leaves without data. In the middle of a file, that needs
 *       Linux, native access, and a file system that can punch holes. Otherwise {@link #thinUsedBytes} still counts them.
 * </ul>
 *
 * <p>A segment may have up to 16 GiB, and a write up to 1 GiB. The storage keeps up to 130 files open, and one more for
 * each call that is running.
 */
public final class FileStorage implements RangeStorage, Closeable {
    private static final int MAX_WRITE_BYTES = 1 << 30;

    private final SegmentDirectory directory;
    private final AtomicWrites writes;
    private final ThinUsage thinUsage;
    private final SegmentChanges changes;

    private FileStorage(final SegmentDirectory directory, final AtomicWrites writes) throws IOException {
        this.directory = directory;
        this.writes = writes;
        thinUsage = new ThinUsage(directory);
        changes = new SegmentChanges(directory, writes, thinUsage);
    }

    /**
     * Opens a storage, and completes the writes that a crash has interrupted. Call it once the daemon's
     * {@code ChunkClient} has connected, because that recognises a new disk by its empty directory.
     *
     * @param directory an existing directory. The storage adds {@code thick}, {@code thin} and the files {@code store-*}.
     * @return the storage.
     * @throws IOException if the disk fails, the directory is already open, or it has segments in another format.
     */
    public static FileStorage open(final Path directory) throws IOException {
        final SegmentDirectory files = new SegmentDirectory(directory);
        AtomicWrites writes = null;
        try {
            writes = new AtomicWrites(files);
            return new FileStorage(files, writes);
        } catch (final IOException | RuntimeException failure) {
            CloseHelper.quietCloseAll(writes, files);
            throw failure;
        }
    }

    /**
     * Returns the figure for {@code ChunkMeasurement.thinUsed}. It does no I/O, so a probe may call it.
     *
     * @return the space that the thin segments use, counted in thin blocks of 256 KiB.
     */
    public long thinUsedBytes() {
        return thinUsage.totalBytes();
    }

    /**
     * Takes over a segment that another storage has kept without checksums, in place of any that exists. Every block is
     * {@linkplain #isVerified unverified} until all of it is written, even a block of zeros or one behind the content.
     * The keeper does that after it has compared the replicas.
     *
     * <p>The segment has generation 0 until it is complete and durable, so delete the original only after this call. The
     * import needs space for the segment, but not in the journal. One that fails frees that space again.
     *
     * @param request names the segment, and has its generation. Its length is the size of a thick segment, or else 0.
     * @param content the segment's bytes from offset 0. It may omit zeros at the end. The caller closes it.
     * @throws IOException if the disk fails or is full, or the content cannot be read.
     */
    public void importSegment(final SegmentRequest request, final InputStream content) throws IOException {
        SegmentLayout.checkLimit(SegmentName.of(request), 0, request.length());
        changes.importSegment(request, content);
    }

    @Override
    public long generation(final SegmentRequest request) throws IOException {
        final SegmentHeader header = findHeader(SegmentName.of(request));
        return header == null ? 0 : header.generation();
    }

    @Override
    public byte[] read(final SegmentRequest request) throws IOException {
        final SegmentName name = SegmentName.of(request);
        return writes.access(name, () -> {
            try (FileChannel file = directory.openExisting(name, READ)) {
                return SegmentReader.read(file, SegmentHeader.require(file, name), request.offset(), request.length());
            }
        });
    }

    @Override
    public boolean isVerified(final SegmentRequest request) throws IOException {
        final SegmentName name = SegmentName.of(request);
        final long end = SegmentLayout.endOf(request.offset(), request.length());
        return writes.access(name, () -> {
            try (FileChannel file = directory.openExisting(name, READ)) {
                return SegmentReader.isVerified(file, SegmentHeader.require(file, name), request.offset(), end);
            }
        });
    }

    @Override
    public void write(final SegmentRequest request) throws IOException {
        checkWrite(request);
        changes.write(
                SegmentName.of(request),
                List.of(new SegmentRange(request.offset(), request.data())),
                request.generation());
    }

    @Override
    public void writeRanges(final SegmentRequest request, final List<SegmentRange> ranges) throws IOException {
        checkWrite(request);
        for (final SegmentRange range : ranges) {
            SegmentLayout.checkLimit(SegmentName.of(request), range.offset(), range.data().length);
        }
        changes.write(SegmentName.of(request), ranges, request.generation());
    }

    @Override
    public void discard(final SegmentRequest request) throws IOException {
        final long end = SegmentLayout.endOf(request.offset(), request.length());
        changes.discard(SegmentName.of(request), Math.min(request.offset(), end), end, request.generation());
    }

    @Override
    public void markDamaged(final SegmentRequest request) throws IOException {
        SegmentLayout.checkLimit(SegmentName.of(request), request.offset(), request.length());
        changes.markDamaged(SegmentName.of(request), request.offset(), request.offset() + request.length());
    }

    @Override
    public void makeThin(final SegmentRequest request) throws IOException {
        changes.makeThin(SegmentName.of(request));
    }

    @Override
    public void create(final SegmentRequest request) throws IOException {
        checkWrite(request);
        SegmentLayout.checkLimit(SegmentName.of(request), 0, request.length());
        changes.create(request);
    }

    @Override
    public void delete(final SegmentRequest request) throws IOException {
        changes.delete(SegmentName.of(request));
    }

    @Override
    public List<StoredSegment> list() throws IOException {
        final Set<SegmentName> names = directory.names(SegmentDirectory.PROVISIONS);
        thinUsage.forgetMissing(names);
        final List<StoredSegment> segments = new ArrayList<>();
        for (final SegmentName name : names) {
            final SegmentHeader header = findHeader(name);
            // A header that is read while it is written looks damaged, so look again while nothing is written.
            final StoredSegment segment = header != null
                    ? new StoredSegment(name.extent(), name.chunk(), header.generation())
                    : writes.exclusively(() -> describe(name));
            if (segment != null) {
                segments.add(segment);
            }
        }
        return segments;
    }

    /** Releases the directory. Every write that has returned is durable even without this call. */
    @Override
    public void close() throws IOException {
        try (directory) {
            writes.close();
        }
    }

    private @Nullable StoredSegment describe(final SegmentName name) throws IOException {
        try (FileChannel file = directory.open(name, READ)) {
            if (file == null) {
                return null;
            }
            final SegmentHeader header = SegmentHeader.read(file, name);
            return new StoredSegment(name.extent(), name.chunk(), header == null ? 0 : header.generation());
        }
    }

    private @Nullable SegmentHeader findHeader(final SegmentName name) throws IOException {
        return writes.access(name, () -> directory.findHeader(name));
    }

    private static void checkWrite(final SegmentRequest request) throws IOException {
        final int length = request.data().length;
        if (length > MAX_WRITE_BYTES) {
            throw new IOException("a write may have up to 1 GiB, found " + length + " bytes");
        }
        SegmentLayout.checkLimit(SegmentName.of(request), request.offset(), length);
    }
}
