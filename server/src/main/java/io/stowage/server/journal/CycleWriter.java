package io.stowage.server.journal;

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
 * Writes the cycle files of one run, each a Chronicle Queue. Who does what:
 *
 * <pre>
 *  thread                  does                                                    by                        the caller
 *  the caller's            writes, publishes and forces an excerpt                 MappedBlock, FileExcerpts
 *  stowage-journal-helper  begins a file with its first excerpt, and forces that   Chronicle, CycleForce     waits
 *  (JournalHelper)         allots blocks of the disk; ends a file                  BlockAllocation           waits
 *                          maps the next block of the file                         BlocksAhead               goes on
 *  stowage-journal-pages   brings the pages ahead into memory                      PageToucher               goes on
 * </pre>
 *
 * So the caller's thread allocates nothing. A {@link #commit} goes one of two ways, as the {@link SyncLevel} says:
 *
 * <pre>
 *                          mapped (PROCESS)                              forced (BATCH)
 *  1. before                                                             now and then zeros are written ahead
 *  2. the bytes            are copied into the mapping; written to the   are written to the file
 *                          file where it has no blocks of the disk yet
 *  3. the publishing word  is stored into the mapping                    is stored into the mapping
 *  4. after                pages ahead are asked for                     the file is forced; a new one's directory too
 * </pre>
 *
 * <p>Chronicle makes the files, maps them, writes the first excerpt and the end marker. The excerpts between are written as it writes them, but without its
 * lock, its compare-and-swaps and its notes of the newest one, which cost more than the bytes and are for files with several writers. Its readers find the end
 * by walking there.
 *
 * <p>Chronicle takes the cycle from a clock; ours shows a day for each cycle and goes on only when we say so, so that a roll depends on the log alone.
 * One caller at a time.
 */
final class CycleWriter implements AutoCloseable {
    /** Only the first excerpt of a file stands in Chronicle's index: the least that it takes, and so far apart that it covers all others. */
    private static final int INDEX_COUNT = 8;

    private static final int INDEX_SPACING = 1 << 24;
    private static final RollCycles ROLL_CYCLE = RollCycles.FAST_DAILY;

    /** The kernel's own: it takes advice, and brings in memory, only in whole pages, which are longer on some processors. */
    static final int PAGE_LENGTH = UnsafeApi.pageSize();

    /** How far ahead of the writer pages are in memory: tens of milliseconds of a loop at full speed. */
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
    /** Both null where each excerpt is forced. */
    private final @Nullable PageAdvice advice;

    private final @Nullable PageToucher toucher;

    private final JournalHelper helper = new JournalHelper();
    private final BlocksAhead blocks;
    private final JournalHelper.Job beginCycle = this::beginCycle;
    private final JournalHelper.Job endCycle = this::endCycle;
    private final JournalHelper.Job allot = this::allot;
    private final JournalHelper.Job forceFile = this::forceWholeFile;
    /** The writer is in both, once something was written to the file. */
    private @Nullable FileChannel channel;

    private @Nullable MappedBlock block;
    private int cycle;
    private boolean isCycleNew;
    private boolean canAllocate;
    /** Offset in the file after the last excerpt. */
    private long offset;

    private long reservedEnd;
    private long unusedFrom;
    private long reserveFrom;
    private long reserveTarget;
    private long touchedEnd;

    /**
     * A writer without a file yet.
     *
     * @param canAllocate  whether the file system can allot blocks.
     * @param advice       for the pages of the mapped way; null for the forced one, where they come with what is written.
     * @param errorHandler takes what does not end the journal.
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
        this.force = force;
        this.blocks = new BlocksAhead(helper, blockBytes, this::advise);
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
     * Appends what remains in the buffer as one excerpt to the current cycle, as durably as the {@link SyncLevel} says. The first one creates the
     * cycle's file.
     */
    void commit(final ByteBuffer content) throws IOException {
        final FileChannel file = channel;
        final MappedBlock current = block;
        if (file == null || current == null) {
            source.set(BufferUtil.address(content), content.remaining());
            helper.await(beginCycle);
        } else {
            append(file, offset < current.end() ? current : enterNextBlock(), content);
        }
        blocks.at(offset);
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
        } else if (end > allottedEnd()) {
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

    /** Has the pages ahead brought into memory, as far as they are mapped and have blocks, in the next block of the file too. */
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
        final MappedBlock next = helper.isBusy() ? null : blocks.newest();
        return next != null && next.contains(offset) ? next : null;
    }

    /** Has the memory fetched that the next write goes to. */
    void prefetch() {
        final MappedBlock current = block;
        if (current != null && !isForced) {
            current.prefetch(offset, allottedEnd());
        }
    }

    /** Offset up to which the file is known to have blocks of the disk. */
    private long allottedEnd() {
        return canAllocate ? reservedEnd : 0;
    }

    /** Makes durable what was written to the current cycle, and that its file is there. */
    void forceFile() throws IOException {
        helper.await(forceFile);
    }

    /** The next write goes into the next cycle. */
    void roll() throws IOException {
        helper.await(endCycle);
        cycle++;
    }

    /**
     * Allots blocks ahead of the writer, so that their lack is an error here and not a fault of the mapping. Where the file
     * system cannot allot, nothing is reserved, and only the watch on its free space is left.
     */
    void reserve(final long aheadBytes) throws IOException {
        if (channel != null && canAllocate) {
            final long target = BitUtil.align(offset + aheadBytes, PAGE_LENGTH);
            final long from = Math.max(reservedEnd, BitUtil.align(offset, PAGE_LENGTH) - PAGE_LENGTH);
            if (target > from) {
                reserveFrom = from;
                reserveTarget = target;
                helper.await(allot);
            }
        }
    }

    /** Bytes that are reserved ahead of the writer; without end where none can be. */
    long reserved() {
        if (!canAllocate) {
            return Long.MAX_VALUE;
        }
        return channel == null ? 0 : reservedEnd - offset;
    }

    /** The thread beside the writer's, while the writer is open. */
    JournalHelper helper() {
        return helper;
    }

    /** The file of the current cycle, which is there once something was written to it. */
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

    /** Lets go of the files as they are, after a failure. */
    void abandon() throws IOException {
        closeThreads();
        closeChannel();
        queue.close();
    }

    private void closeThreads() {
        if (toucher != null) {
            toucher.close();
        }
        helper.close();
        blocks.release();
    }

    private void closeChannel() throws IOException {
        if (channel != null) {
            channel.close();
            channel = null;
        }
    }

    // On the helper's thread
    // ----------------------------------------------------------------------------------------------------

    private void beginCycle() throws IOException {
        appender.writeBytes(source);
        if (reservedEnd > 0) {
            // Chronicle has put its end marker into the file before only now: with a large page around it that took
            // blocks again.
            giveBack(JournalFiles.cyclePath(runDirectory, cycle - 1));
        }
        final MappedBytes written = (MappedBytes) bytes();
        offset = endAfter(written.writePosition());
        block = new MappedBlock(Objects.requireNonNull(written.bytesStore(), "written to"));
        blocks.in(written.mappedFile());
        reservedEnd = 0;
        touchedEnd = 0;
        fileExcerpts.begin();
        isCycleNew = true;
        final FileChannel file = FileChannel.open(path(), StandardOpenOption.WRITE);
        file.position(); // the JDK makes an object for a channel at its first use: here, and not on the writer's thread
        channel = file;
    }

    /** Offset after what Chronicle may have put behind its excerpt. */
    private long endAfter(final long excerptEnd) {
        try (MappedCycle mapped = new MappedCycle(new CycleFile(cycle, path()))) {
            final ExcerptCursor cursor = new ExcerptCursor(mapped);
            cursor.moveTo((int) excerptEnd);
            cursor.look(false);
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

    private void allot() throws IOException {
        canAllocate = BlockAllocation.allocate(path(), reserveFrom, reserveTarget - reserveFrom);
        reservedEnd = reserveTarget;
        advise(block);
        advise(blocks.newest());
    }

    private void advise(final @Nullable MappedBlock mapped) {
        if (mapped != null && advice != null && canAllocate) {
            advice.give(mapped.mapping(), reservedEnd);
        }
    }

    private void endCycle() throws IOException {
        if (toucher != null) {
            toucher.forget();
        }
        block = null;
        blocks.release();
        if (channel != null) {
            unusedFrom = unusedFrom(offset);
            // There Chronicle puts its end marker, once it is in the next cycle.
            bytes().writePosition(offset);
            giveBack(path());
            closeChannel();
        }
    }

    /** Where nothing stands yet: behind the last excerpt comes Chronicle's end marker. */
    static long unusedFrom(final long offset) {
        return BitUtil.align(offset, PAGE_LENGTH) + PAGE_LENGTH;
    }

    /** Blocks that are kept cost space and nothing else: a file system that does not take them back is no reason to end. */
    private void giveBack(final Path file) {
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
