package io.stowage.server.journal;

import io.stowage.server.config.SyncLevel;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Objects;
import net.openhft.chronicle.bytes.Bytes;
import net.openhft.chronicle.bytes.MappedBytes;
import net.openhft.chronicle.bytes.PointerBytesStore;
import net.openhft.chronicle.bytes.SyncMode;
import net.openhft.chronicle.queue.ChronicleQueue;
import net.openhft.chronicle.queue.ExcerptAppender;
import net.openhft.chronicle.queue.RollCycles;
import net.openhft.chronicle.queue.impl.single.SingleChronicleQueueBuilder;
import net.openhft.chronicle.wire.Wire;
import org.agrona.BitUtil;
import org.agrona.BufferUtil;
import org.agrona.ErrorHandler;
import org.agrona.UnsafeApi;
import org.jspecify.annotations.Nullable;

/**
 * Writes the journal files from one opening of the journal to its close. They form a Chronicle Queue, which calls a
 * file a cycle and a record an excerpt; each record holds one batch. The work is split over four threads, so that the
 * caller's thread never allocates:
 *
 * <pre>
 *  thread                  work                                        class                      the caller
 *  the caller's            writes, publishes and flushes an excerpt    MappedBlock, FileExcerpts
 *  stowage-journal-helper  creates a file with its first excerpt       Chronicle, CycleForce      waits
 *                          preallocates disk blocks; finishes a file   BlockAllocation            waits
 *                          maps the next block of the file             BlockPremapper             continues
 *  stowage-journal-pages   pre-faults the pages ahead of the writer    PageToucher                continues
 *  ...-writeback           starts to write completed pages to disk     Writeback                  continues
 * </pre>
 *
 * <p>The steps of a {@link #commit} depend on the {@link SyncLevel}:
 *
 * <pre>
 *                   PROCESS                                   BATCH
 *  1. before                                                  occasionally write zeros ahead
 *  2. content       copy into the mapping, or write to the    write to the file
 *                   file if its blocks are not preallocated
 *  3. header word   store into the mapping                    store into the mapping
 *  4. after         request pre-faulting of the next pages    flush the file, and a new file's directory
 * </pre>
 *
 * <p>Chronicle creates and maps the files, and writes the first excerpt and the end marker. This class writes the other
 * excerpts in Chronicle's format, but without its lock, compare-and-swaps and last-position records. Those serve
 * multiple writers, and cost more than the data. Chronicle's readers find the end by scanning.
 *
 * <p>Chronicle derives the cycle number from a clock. It gets an artificial one that advances by a day per
 * {@link #roll}, so that rolling depends only on the log. Not thread-safe.
 */
final class CycleWriter implements AutoCloseable {
    /**
     * Chronicle's minimum index size. With the large index spacing, only the first record of a file needs an index
     * entry.
     */
    private static final int INDEX_COUNT = 8;

    private static final int INDEX_SPACING = 1 << 24;
    private static final RollCycles ROLL_CYCLE = RollCycles.FAST_DAILY;

    /** The kernel's page size, which varies between processors. Memory advice and pre-faulting work in whole pages. */
    static final int PAGE_LENGTH = UnsafeApi.pageSize();

    /** How far ahead of the writer pages are pre-faulted: tens of milliseconds at full throughput. */
    private static final long TOUCH_AHEAD_BYTES = 4 << 20;

    static {
        ChronicleSettings.apply();
    }

    private final Path runDirectory;
    private final ChronicleQueue queue;
    private final ExcerptAppender appender;
    private final PointerBytesStore source = new PointerBytesStore();
    private final CycleForce force;
    private final ErrorHandler errorHandler;
    private final FileExcerpts fileExcerpts = new FileExcerpts();
    private final boolean isForced;
    /** Gives the kernel paging advice for the mapped file. Null, like the next two, if every commit is flushed. */
    private final @Nullable PageAdvice advice;

    private final @Nullable PageToucher toucher;
    private final @Nullable Writeback writeback;

    private final JournalWorker worker = new JournalWorker("stowage-journal-helper");
    private final BlockPremapper blocks;
    private final JournalWorker.Job beginCycle = this::beginCycle;
    private final JournalWorker.Job endCycle = this::endCycle;
    private final JournalWorker.Job preallocate = this::preallocate;
    private final JournalWorker.Job forceFile = this::forceWholeFile;
    /** The current journal file. Null, like {@code block}, until its first record is written. */
    private @Nullable FileChannel channel;

    private @Nullable MappedBlock block;
    private @Nullable Path currentPath;
    private int cycle;
    private boolean isCycleNew;
    private boolean canAllocate;
    /** The offset in the current file after the last record. */
    private long offset;

    private long reservedEnd;
    private long unusedFrom;
    private long reserveFrom;
    private long reserveTarget;
    private long touchedEnd;

    /**
     * Creates a writer, whose first commit creates the first journal file.
     *
     * @param runDirectory the directory for the files written until the journal is closed.
     * @param firstCycle the sequence number of the first file.
     * @param canAllocate whether the file system can preallocate blocks.
     * @param advice the memory advice for mapped writes, or null to write through the file and flush each commit.
     * @param errorHandler receives non-fatal errors.
     */
    CycleWriter(
            final Path runDirectory,
            final int firstCycle,
            final long blockBytes,
            final boolean canAllocate,
            final @Nullable PageAdvice advice,
            final CycleForce force,
            final ErrorHandler errorHandler) {
        this.errorHandler = errorHandler;
        this.runDirectory = runDirectory;
        this.cycle = firstCycle;
        this.canAllocate = canAllocate;
        this.isForced = advice == null;
        this.advice = advice;
        this.toucher = advice == null ? null : new PageToucher(advice.pieceLength());
        this.writeback = advice == null ? null : new Writeback(Writeback::startInKernel);
        this.force = force;
        this.blocks = new BlockPremapper(worker, blockBytes, this::advise);
        this.queue = SingleChronicleQueueBuilder.binary(runDirectory)
                .rollCycle(ROLL_CYCLE)
                .timeProvider(() -> (long) cycle * ROLL_CYCLE.lengthInMillis())
                .blockSize(blockBytes)
                .syncMode(SyncMode.NONE)
                .indexCount(INDEX_COUNT)
                .indexSpacing(INDEX_SPACING)
                .build();
        this.appender = queue.createAppender();
        // One thread at a time, but not always the same: a host starts on one thread, and serves on another.
        this.appender.singleThreadedCheckDisabled(true);
    }

    /**
     * Appends the buffer's remaining bytes as one record to the current journal file, and flushes it if the
     * {@link SyncLevel} requires. The first record creates the file.
     */
    void commit(final ByteBuffer content) throws IOException {
        final FileChannel file = channel;
        final MappedBlock current = block;
        if (file == null || current == null) {
            source.set(BufferUtil.address(content), content.remaining());
            worker.await(beginCycle);
        } else {
            append(file, offset < current.end() ? current : enterNextBlock(), content);
        }
        blocks.onWriterOffset(offset);
        if (isForced) {
            forceExcerpt();
        } else if (touchedEnd - offset < TOUCH_AHEAD_BYTES / 2) {
            touchAhead();
        }
    }

    private void append(final FileChannel file, final MappedBlock mapped, final ByteBuffer content) throws IOException {
        final int length = content.remaining();
        final long end = offset + ExcerptCursor.WORD_LENGTH + length;
        if (isForced) {
            fileExcerpts.zeroAhead(file, offset, length, reservedEnd);
            fileExcerpts.write(file, offset, content);
        } else if (end > preallocatedEnd()) {
            fileExcerpts.write(file, offset, content);
        } else {
            mapped.write(offset, content);
        }
        mapped.publish(offset, length);
        offset = end;
    }

    private void forceExcerpt() throws IOException {
        final FileChannel file = channel;
        if (file != null && !isCycleNew) {
            force.file(file);
        } else {
            forceFile();
        }
    }

    /**
     * Requests pre-faulting of the pages ahead that are mapped and preallocated, including those in the file's next
     * block.
     */
    private void touchAhead() {
        final long from = Math.max(touchedEnd, offset & -PAGE_LENGTH);
        final MappedBlock mapped = blockAt(from);
        if (toucher != null && mapped != null) {
            final long end = Math.min(Math.min(offset + TOUCH_AHEAD_BYTES, reservedEnd), mapped.end());
            final long length = (end - from) & -PAGE_LENGTH;
            if (length > 0) {
                toucher.touch(mapped.address(from), length);
                touchedEnd = from + length;
            }
        }
    }

    private MappedBlock enterNextBlock() throws IOException {
        final MappedBlock next = blocks.enter(offset);
        block = next;
        return next;
    }

    private @Nullable MappedBlock blockAt(final long offset) {
        final MappedBlock current = block;
        if (current != null && current.contains(offset)) {
            return current;
        }
        final MappedBlock next = worker.isBusy() ? null : blocks.newest();
        return next != null && next.contains(offset) ? next : null;
    }

    /**
     * Prefetches the mapped memory for the next write into the CPU cache. Does nothing before a file's first record, or
     * if every commit is flushed, which bypasses the mapping.
     */
    void prefetch() {
        final MappedBlock current = block;
        if (current != null && !isForced) {
            current.prefetch(offset, preallocatedEnd());
        }
    }

    /** Returns the offset up to which the file's disk blocks are known to be allocated. */
    private long preallocatedEnd() {
        return canAllocate ? reservedEnd : 0;
    }

    /** Starts to write the completed part of the current file to the disk, without waiting. */
    void writeBack() {
        if (writeback != null && currentPath != null) {
            writeback.onWritten(currentPath, offset);
        }
    }

    /** Flushes the current journal file, and its directory if the file is new. */
    void forceFile() throws IOException {
        worker.await(forceFile);
    }

    /** Finishes the current journal file, so that the next commit starts a new one. */
    void roll() throws IOException {
        worker.await(endCycle);
        cycle++;
    }

    /**
     * Preallocates disk blocks up to {@code aheadBytes} beyond the write offset, so that a full disk causes an
     * exception here rather than a fault in the mapping. Does nothing if no file is open yet, or the file system cannot
     * preallocate, which leaves only the free space check.
     */
    void reserve(final long aheadBytes) throws IOException {
        if (channel != null && canAllocate) {
            final long target = BitUtil.align(offset + aheadBytes, PAGE_LENGTH);
            final long from = Math.max(reservedEnd, BitUtil.align(offset, PAGE_LENGTH) - PAGE_LENGTH);
            if (target > from) {
                reserveFrom = from;
                reserveTarget = target;
                worker.await(preallocate);
            }
        }
    }

    /**
     * Returns the bytes preallocated ahead of the writer, or {@link Long#MAX_VALUE} if preallocation is not available.
     */
    long reserved() {
        if (!canAllocate) {
            return Long.MAX_VALUE;
        }
        return channel == null ? 0 : reservedEnd - offset;
    }

    /** Returns the background worker, which runs until the writer is closed. */
    JournalWorker worker() {
        return worker;
    }

    /** Returns the path of the current journal file, which exists after its first commit. */
    Path path() {
        return JournalFiles.cyclePath(runDirectory, cycle);
    }

    boolean hasFile() {
        return channel != null;
    }

    @Override
    public void close() throws IOException {
        final boolean isWritten = channel != null;
        closeThreads();
        closeChannel();
        queue.close();
        if (isWritten) {
            JournalRecovery.seal(path(), offset);
            force.directory(runDirectory);
        }
    }

    /** Stops the helper threads and closes the files after a failure, without writing an end marker or flushing. */
    void abandon() throws IOException {
        closeThreads();
        closeChannel();
        queue.close();
    }

    private void closeThreads() {
        if (toucher != null) {
            toucher.close();
        }
        if (writeback != null) {
            writeback.close();
        }
        worker.close();
        blocks.release();
    }

    private void closeChannel() throws IOException {
        if (channel != null) {
            channel.close();
            channel = null;
        }
    }

    // The following methods run on the background worker's thread.

    private void beginCycle() throws IOException {
        appender.writeBytes(source);
        if (reservedEnd > 0) {
            // Chronicle has only now written the previous file's end marker, and a large page around it may have
            // reallocated blocks.
            freeUnusedBlocks(JournalFiles.cyclePath(runDirectory, cycle - 1));
        }
        final MappedBytes written = (MappedBytes) bytes();
        offset = endAfter(written.writePosition());
        block = new MappedBlock(Objects.requireNonNull(written.bytesStore(), "written to"));
        blocks.beginFile(written.mappedFile(), block);
        reservedEnd = 0;
        touchedEnd = 0;
        fileExcerpts.begin();
        isCycleNew = true;
        final FileChannel file = FileChannel.open(path(), StandardOpenOption.WRITE);
        file.position(); // a channel allocates on first use: do that here, not on the writer thread
        currentPath = path();
        channel = file;
    }

    /**
     * Returns the file offset for the next record: {@code excerptEnd}, where the last one ends, plus any metadata that
     * Chronicle has appended there.
     */
    private long endAfter(final long excerptEnd) {
        try (MappedCycle mapped = new MappedCycle(new CycleFile(cycle, path()))) {
            final ExcerptCursor cursor = new ExcerptCursor(mapped);
            cursor.moveTo((int) excerptEnd);
            cursor.peek(false);
            return cursor.offset();
        }
    }

    private void forceWholeFile() throws IOException {
        if (channel != null) {
            force.file(channel);
            if (isCycleNew) {
                force.directory(runDirectory);
                isCycleNew = false;
            }
        }
    }

    private void preallocate() throws IOException {
        canAllocate = BlockAllocation.allocate(path(), reserveFrom, reserveTarget - reserveFrom);
        reservedEnd = reserveTarget;
        advise(block);
        advise(blocks.newest());
    }

    private void advise(final @Nullable MappedBlock mapped) {
        if (mapped != null && advice != null && canAllocate) {
            advice.apply(mapped.mapping(), reservedEnd);
        }
    }

    private void endCycle() throws IOException {
        if (toucher != null) {
            toucher.cancel();
        }
        block = null;
        blocks.release();
        if (channel != null) {
            unusedFrom = unusedFrom(offset);
            // Chronicle writes its end marker at this position when it starts the next cycle.
            bytes().writePosition(offset);
            freeUnusedBlocks(path());
            closeChannel();
        }
    }

    /**
     * Returns the page-aligned offset from which a journal file is unused if its last record ends at {@code offset}. It
     * leaves one page for Chronicle's end marker.
     */
    static long unusedFrom(final long offset) {
        return BitUtil.align(offset, PAGE_LENGTH) + PAGE_LENGTH;
    }

    /** Frees a file's unused preallocated blocks. A failure only wastes space, so it is reported but not fatal. */
    private void freeUnusedBlocks(final Path file) {
        if (reservedEnd > unusedFrom) {
            try {
                canAllocate = BlockAllocation.free(file, unusedFrom, reservedEnd - unusedFrom);
            } catch (final IOException ex) {
                errorHandler.onError(new JournalException(
                        "unused blocks of " + file + " cannot be released (" + ex + "); they stay allocated", ex));
            }
        }
    }

    private Bytes<?> bytes() {
        final Wire wire = Objects.requireNonNull(appender.wire(), "written before");
        return wire.bytes();
    }
}
