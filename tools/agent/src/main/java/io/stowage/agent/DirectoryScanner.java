package io.stowage.agent;

import io.stowage.client.chunk.ChunkIdentity;
import io.stowage.probe.FileStatus;
import io.stowage.probe.linux.Statx.Inode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import java.nio.file.StandardWatchEventKinds;
import java.nio.file.WatchEvent;
import java.nio.file.WatchKey;
import java.nio.file.WatchService;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.agrona.CloseHelper;
import org.agrona.collections.LongHashSet;
import org.jspecify.annotations.Nullable;

/**
 * Adds up the allocated blocks below a chunk's directory, counting each file once. It also watches for deletions outside
 * {@code thin}, because the space that they free would hide the growth of thin segments until the next scan.
 */
final class DirectoryScanner {
    static final String THIN = "thin";
    static final long THIN_BLOCK_BYTES = 256L << 10;

    /** Large scans take turns, so that they do not take the processors from keepalives. The wait is limited, because a scan may hang. */
    private static final Semaphore TURN = new Semaphore(1);

    private static final long TURN_LIMIT_SECONDS = 20;
    private static final int LARGE_FILE_COUNT = 1_000;

    private final Path directory;
    private final Map<WatchKey, Long> largestFileBytes = new ConcurrentHashMap<>();
    private volatile @Nullable WatchService deletions;
    private volatile boolean isClosed;

    /**
     * The result of a scan. Files that could not be read are left out, which lowers the chunk's capacity by their size.
     *
     * @param availableBytes the lesser of the file system's free space before and after the scan.
     */
    record Usage(long ownBytes, long thinBytes, long availableBytes, long fileCount, Fault fault) {}

    DirectoryScanner(final Path directory) {
        this.directory = directory;
    }

    /** Scans the directory, and blocks if the disk hangs. Returns empty if that disk is no longer there. */
    Optional<Usage> scan(final DirectoryCheck.Disk disk) throws IOException {
        try (FileStatus status = new FileStatus();
                Walk walk = new Walk(status, disk.root())) {
            if (disk.hasThin()) {
                // First, so that a file with a second link elsewhere counts as thin.
                walk.list(directory.resolve(THIN), true);
            }
            walk.list(directory, false);
            final long availableBytes = Math.min(
                    disk.space().availableBytes(),
                    ChunkDisks.SPACE.space(directory, disk.mount()).availableBytes());
            return disk.isAt(FileStatus.of(directory))
                    ? Optional.of(new Usage(walk.ownBytes, walk.thinBytes, availableBytes, walk.fileCount, walk.fault))
                    : Optional.empty();
        } finally {
            if (isClosed) {
                CloseHelper.quietClose(deletions);
            }
        }
    }

    /** Returns an upper estimate of the scanned space that was deleted or moved outside {@code thin} since the last call. Does not block. */
    long takeDeletedBytes() {
        final WatchService watch = deletions;
        long bytes = 0;
        for (WatchKey key; watch != null && (key = watch.poll()) != null; ) {
            bytes += key.pollEvents().stream().mapToLong(WatchEvent::count).sum()
                    * largestFileBytes.getOrDefault(key, 0L);
            if (!key.reset()) {
                largestFileBytes.remove(key);
            }
        }
        return bytes;
    }

    void close() {
        isClosed = true;
        BackgroundCall.WORKERS.execute(() -> CloseHelper.quietClose(deletions));
    }

    static long roundedToThinBlocks(final long bytes) {
        return Math.ceilDiv(bytes, THIN_BLOCK_BYTES) * THIN_BLOCK_BYTES;
    }

    private void watch(final Path parent, final long fileBytes) {
        try {
            final WatchService watch =
                    deletions != null ? deletions : parent.getFileSystem().newWatchService();
            deletions = watch;
            largestFileBytes.merge(parent.register(watch, StandardWatchEventKinds.ENTRY_DELETE), fileBytes, Math::max);
        } catch (final IOException inotifyLimit) {
            // The estimate then relies on free space alone.
        }
    }

    private final class Walk implements AutoCloseable {
        private final FileStatus status;
        private final Inode root;
        private final Map<Long, LongHashSet> linkedByDevice = new HashMap<>();
        private long ownBytes;
        private long thinBytes;
        private long fileCount;
        private boolean hasTurn;
        private Fault fault = Fault.NONE;

        Walk(final FileStatus status, final Inode root) {
            this.status = status;
            this.root = root;
        }

        void list(final Path parent, final boolean isThin) {
            final boolean isTop = parent.equals(directory);
            long largestBytes = 0;
            try (DirectoryStream<Path> entries = Files.newDirectoryStream(parent)) {
                for (final Path entry : entries) {
                    final long bytes = isClosed || (isTop && isSkipped(String.valueOf(entry.getFileName())))
                            ? 0
                            : add(entry, isThin);
                    if (!isThin && bytes > largestBytes) {
                        largestBytes = bytes;
                        watch(parent, bytes);
                    }
                }
            } catch (final DirectoryIteratorException e) {
                onFailure(Objects.requireNonNull(e.getCause()), parent);
            } catch (final IOException e) {
                onFailure(e, parent);
            }
        }

        private static boolean isSkipped(final String name) {
            return name.equals(THIN) || name.equals(ChunkDisks.LOST_AND_FOUND) || name.startsWith(ChunkIdentity.FILE);
        }

        /** Counts an entry, and returns its space if it is a file. */
        private long add(final Path entry, final boolean isThin) {
            if (++fileCount == LARGE_FILE_COUNT) {
                awaitTurn();
            }
            final Inode inode;
            try {
                inode = status.read(entry);
            } catch (final IOException e) {
                onFailure(e, entry);
                return 0;
            }
            if (inode.directory()) {
                // Another disk or another chunk may lie below this one.
                if ((isThin || inode.isSameMount(root)) && !Files.exists(entry.resolve(ChunkIdentity.FILE))) {
                    list(entry, isThin);
                }
                return 0;
            }
            if (inode.links() <= 1
                    || linkedByDevice
                            .computeIfAbsent(inode.device(), _ -> new LongHashSet())
                            .add(inode.number())) {
                ownBytes += inode.isSameMount(root) ? inode.allocatedBytes() : 0;
                thinBytes += isThin ? roundedToThinBlocks(inode.allocatedBytes()) : 0;
            }
            return inode.allocatedBytes();
        }

        private void awaitTurn() {
            try {
                hasTurn = TURN.tryAcquire(TURN_LIMIT_SECONDS, TimeUnit.SECONDS);
            } catch (final InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }

        @Override
        public void close() {
            if (hasTurn) {
                TURN.release();
            }
        }

        private void onFailure(final IOException failure, final Path path) {
            if (Fault.isExhaustion(failure)) {
                // The previous scan remains valid.
                throw new UncheckedIOException(failure);
            }
            if (!(failure instanceof NoSuchFileException || failure instanceof NotDirectoryException)) {
                fault = fault.or(Fault.of(failure, "reading " + path));
            }
        }
    }
}
