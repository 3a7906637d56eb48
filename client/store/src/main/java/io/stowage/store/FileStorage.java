package io.stowage.store;

import static java.nio.file.StandardOpenOption.READ;
import static java.nio.file.StandardOpenOption.WRITE;

import io.stowage.client.keeper.DamagedRangeException;
import io.stowage.client.keeper.SegmentRequest;
import io.stowage.client.keeper.SegmentStorage;
import io.stowage.client.keeper.StoredSegment;
import io.stowage.codecs.Provision;
import java.io.Closeable;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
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
 * </ul>
 *
 * <p>A segment may have up to 16 GiB, and a write up to 1 GiB. The storage keeps up to 130 files open, and one more for
 * each call that is running.
 */
public final class FileStorage implements SegmentStorage, Closeable {
    private static final int MAX_WRITE_BYTES = 1 << 30;

    /** The longest write that {@code Replicas} accepts by default. */
    private static final int GUARANTEED_WRITE_BYTES = 64 << 20;

    private final SegmentDirectory directory;
    private final AtomicWrites writes;
    private final ThinUsage thinUsage;

    private FileStorage(final SegmentDirectory directory, final AtomicWrites writes) throws IOException {
        this.directory = directory;
        this.writes = writes;
        thinUsage = new ThinUsage(directory);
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

    @Override
    public long generation(final SegmentRequest request) throws IOException {
        final SegmentName name = SegmentName.of(request);
        final SegmentHeader header = writes.access(name, () -> findHeader(name));
        return header == null ? 0 : header.generation();
    }

    @Override
    public byte[] read(final SegmentRequest request) throws IOException {
        final SegmentName name = SegmentName.of(request);
        return writes.access(name, () -> {
            try (FileChannel file = openSegment(name, READ)) {
                return SegmentReader.read(file, requireHeader(file, name), request.offset(), request.length());
            }
        });
    }

    @Override
    public void write(final SegmentRequest request) throws IOException {
        checkLimits(request, 0);
        store(request, null);
    }

    @Override
    public void create(final SegmentRequest request) throws IOException {
        checkLimits(request, request.length());
        final SegmentName name = SegmentName.of(request);
        final SegmentHeader empty = SegmentHeader.empty(name, request.length());
        if (empty.provision() == Provision.THICK) {
            writes.reserve(RedoRecord.maxJournalBytes(Math.min(empty.thickBytes(), GUARANTEED_WRITE_BYTES)));
        }
        final SegmentHeader old = writes.access(name, () -> findHeader(name));
        // A thick segment that has its space needs only a new header, which turns every block into a hole.
        if (old == null || old.provision() == Provision.THIN || old.thickBytes() != empty.thickBytes()) {
            if (old != null) {
                delete(request);
            }
            writes.discardRecords(name);
            thinUsage.set(name, 0);
            directory.create(empty);
        }
        store(request, empty);
    }

    @Override
    public void delete(final SegmentRequest request) throws IOException {
        writes.delete(SegmentName.of(request));
        thinUsage.set(SegmentName.of(request), 0);
    }

    @Override
    public List<StoredSegment> list() throws IOException {
        final List<StoredSegment> segments = new ArrayList<>();
        for (final SegmentName name : directory.names(SegmentDirectory.PROVISIONS)) {
            final SegmentHeader header = writes.access(name, () -> findHeader(name));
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

    /** Writes on top of a given header, or else of the stored one. */
    private void store(final SegmentRequest request, final @Nullable SegmentHeader base) throws IOException {
        final SegmentName name = SegmentName.of(request);
        final WritePlan plan = writes.access(name, () -> {
            try (FileChannel file = openSegment(name, READ, WRITE)) {
                return new WritePlan(file, base != null ? base : requireHeader(file, name), request);
            }
        });
        // The space is taken now, even if the commit fails.
        if (plan.header().provision() == Provision.THIN) {
            thinUsage.set(name, plan.header().usedBytes());
        }
        writes.commit(plan.redoRecord());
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
        try (FileChannel file = directory.open(name, READ)) {
            return file == null ? null : SegmentHeader.read(file, name);
        }
    }

    private FileChannel openSegment(final SegmentName name, final OpenOption... options) throws IOException {
        final FileChannel file = directory.open(name, options);
        if (file == null) {
            throw new IOException("there is no segment " + name + " in " + directory);
        }
        return file;
    }

    private static SegmentHeader requireHeader(final FileChannel file, final SegmentName name) throws IOException {
        final SegmentHeader header = SegmentHeader.read(file, name);
        if (header == null) {
            throw new DamagedRangeException("the header of segment " + name + " is damaged");
        }
        return header;
    }

    private static void checkLimits(final SegmentRequest request, final long thickBytes) throws IOException {
        final int length = request.data().length;
        if (length > MAX_WRITE_BYTES) {
            throw new IOException("a write may have up to 1 GiB, found " + length + " bytes");
        }
        if (Math.max(thickBytes, request.offset()) > SegmentLayout.MAX_SEGMENT_BYTES
                || request.offset() + length > SegmentLayout.MAX_SEGMENT_BYTES) {
            throw new IOException("segment " + SegmentName.of(request) + " would exceed the limit of 16 GiB");
        }
    }
}
