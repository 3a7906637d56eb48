package io.stowage.server.journal;

import io.stowage.server.config.SyncLevel;
import java.io.IOException;
import org.agrona.DirectBuffer;
import org.agrona.ErrorHandler;
import org.jspecify.annotations.Nullable;

/**
 * Appends batches of entries to a journal.
 *
 * <pre>{@code
 * appender.beginBatch(timestampMs);
 * long position = appender.append(sessionId, flags, buffer, offset, length);
 * appender.commit();  // from here on the batch may be acknowledged
 * }</pre>
 *
 * <p>A batch enters the journal atomically, at its {@link #commit()}. The appender is not thread-safe, and neither
 * allocates nor logs in steady state. Do not interrupt the writing thread: that closes the file channel and fails the
 * journal. {@link CycleWriter} describes the steps and threads of a commit.
 *
 * <p>A mapped write to a full disk crashes the process, so disk blocks are preallocated, where failure is an ordinary
 * error. While {@link #hasSpace()} is false, the host should refuse commands; it becomes true again once
 * {@link #checkSpace()} finds free space. Only the free space threshold protects the first batch of each cycle file,
 * and file systems that cannot preallocate or that copy on write, such as btrfs. With {@link SyncLevel#PROCESS},
 * another thread pre-faults the preallocated pages.
 */
public final class JournalAppender implements AutoCloseable {
    /** The result of {@link #append} if the batch is full. Commit it, begin another, and append again. */
    public static final long BATCH_FULL = -1;

    private final Journal.Context context;
    private final BatchBuffer batch;
    private final CycleWriter writer;
    private final SpaceWatch space;
    private final JournalWorker.Job spaceCheck;
    private final ErrorHandler errorHandler;
    private final long cycleBytes;
    private final long reserveBytes;
    private long position;
    private long cycleStartPosition;
    private boolean isBatchOpen;
    private boolean isReserveShort;
    private boolean isReserveFailing;
    private boolean closed;
    private @Nullable JournalFailedException failure;

    JournalAppender(final Journal.Context context, final RecoveryReport recovery, final CycleWriter writer)
            throws IOException {
        this.context = context;
        this.batch = new BatchBuffer(context.maxBatchBytes());
        this.writer = writer;
        this.space = new SpaceWatch(context.directory(), context.minFreeBytes());
        this.spaceCheck = space::refresh;
        this.errorHandler = context.errorHandler();
        this.cycleBytes = context.cycleBytes();
        this.reserveBytes = context.reserveBytes();
        this.position = recovery.position();
        this.cycleStartPosition = position;
    }

    /**
     * Begins a batch.
     *
     * @param timestampMs the time of all its entries, in epoch milliseconds.
     */
    public void beginBatch(final long timestampMs) {
        checkUsable();
        if (isBatchOpen) {
            throw new IllegalStateException("a batch is open already: commit or abort it first");
        }
        isBatchOpen = true;
        batch.begin(position, timestampMs);
    }

    /**
     * Adds an entry to the open batch.
     *
     * @param flags opaque flags, which readers receive unchanged.
     * @param length the command's length in bytes, which may be 0.
     * @return the log position after the entry, or {@link #BATCH_FULL}.
     * @throws IllegalArgumentException if the command is longer than {@link #maxEntryLength()}.
     */
    public long append(
            final long sessionId, final int flags, final DirectBuffer buffer, final int offset, final int length) {
        if (!isBatchOpen) {
            throw new IllegalStateException("no batch is open: begin one first");
        }
        if (!batch.fits(length)) {
            checkLength(length);
            return BATCH_FULL;
        }
        return batch.append(sessionId, flags, buffer, offset, length);
    }

    /** Returns whether a command of this length fits into the open batch, or into an empty one if none is open. */
    public boolean fits(final int length) {
        return isBatchOpen ? batch.fits(length) : length <= batch.maxEntryLength();
    }

    /**
     * Returns the buffer with the open or last committed batch at offset 0, in {@link JournalLayout} format. It stays
     * unchanged until the next batch begins, so committed entries can be applied directly from it.
     */
    public DirectBuffer batchBuffer() {
        return batch.buffer();
    }

    /** Returns the length in bytes of the batch in {@link #batchBuffer()}, including its header. */
    public int batchLength() {
        return batch.length();
    }

    /**
     * Writes the open batch, and makes it as durable as the {@link SyncLevel} says. An empty batch writes nothing.
     *
     * @return the log position after the batch.
     * @throws JournalFailedException if a write or flush failed, after which the appender is unusable.
     */
    public long commit() {
        checkUsable();
        if (!isBatchOpen) {
            throw new IllegalStateException("no batch is open: begin one first");
        }
        isBatchOpen = false;
        if (batch.entryCount() > 0) {
            batch.complete();
            try {
                rollIfFull();
                writer.commit(batch.bytes());
            } catch (final Exception | InternalError ex) {
                throw fail(ex);
            }
            position = batch.position();
            if (isReserveFailing) {
                // Retry preallocation at the next space check, rather than for every batch.
                isReserveShort = isReserveUsedUp();
            } else {
                reserveAhead();
            }
        }
        return position;
    }

    /**
     * Prefetches the memory for the next batch, to speed up its commit. Call when idle. The journal does not change.
     */
    public void prefetch() {
        if (!closed && failure == null) {
            writer.prefetch();
        }
    }

    /**
     * Lets the kernel begin to write the committed batches to the disk, so that a later flush is short. Call it after each
     * commit if others wait for the same disk. It makes nothing durable, and does not block.
     */
    public void writeBack() {
        if (!closed && failure == null) {
            writer.writeBack();
        }
    }

    /** Discards the open batch, if any. */
    public void abort() {
        isBatchOpen = false;
    }

    /** Returns the position of the end of the committed log, or 0 for an empty log. */
    public long position() {
        return position;
    }

    /** Returns the maximum length of a command, in bytes. */
    public int maxEntryLength() {
        return batch.maxEntryLength();
    }

    /**
     * Returns whether the free disk space is above the configured minimum, and the preallocated space has not run out;
     * if not, commands should be refused. It is cheap, since it uses the results of the last {@link #checkSpace()} and
     * preallocation.
     */
    public boolean hasSpace() {
        return space.hasSpace() && !isReserveShort;
    }

    /**
     * Measures the free disk space and, if that is above the minimum, tops up the preallocation. Call at least once a
     * second.
     *
     * @return whether there is space to accept commands, as from {@link #hasSpace()}.
     */
    public boolean checkSpace() {
        if (closed || failure != null) {
            return hasSpace();
        }
        try {
            writer.worker().await(spaceCheck);
            if (space.hasSpace()) {
                reserveAhead();
            }
        } catch (final IOException ex) {
            errorHandler.onError(new JournalException(
                    "free space of " + context.directory() + " cannot be read (" + ex + "); check the file system",
                    ex));
        }
        return hasSpace();
    }

    /** Returns the free space of the journal's file system at the last {@link #checkSpace()}. */
    public long freeBytes() {
        return space.freeBytes();
    }

    /**
     * Flushes the current journal file, whatever the {@link SyncLevel}, writes its end marker, and discards any open
     * batch. After an earlier failure, nothing is written.
     *
     * @throws JournalFailedException if flushing or writing fails.
     */
    @Override
    public void close() {
        if (closed) {
            return;
        }
        closed = true;
        isBatchOpen = false;
        try {
            if (failure == null) {
                writer.forceFile();
                writer.close();
            } else {
                writer.abandon();
            }
        } catch (final Exception | InternalError ex) {
            final JournalFailedException failed = fail(ex);
            try {
                writer.abandon();
            } catch (final Exception | InternalError again) {
                failed.addSuppressed(again);
            }
            throw failed;
        }
    }

    /** Marks the appender as failed after a flush elsewhere has failed, so that it neither writes nor flushes again. */
    void markFailed() {
        if (failure == null) {
            fail(new IOException("it could not be synced to disk"));
        }
    }

    boolean isFailed() {
        return failure != null;
    }

    private void rollIfFull() throws IOException {
        if (position - cycleStartPosition >= cycleBytes) {
            writer.roll();
            cycleStartPosition = position;
        }
    }

    private void reserveAhead() {
        if (reserveBytes == 0) {
            return;
        }
        try {
            if (writer.hasFile() && writer.reserved() < reserveBytes / 2) {
                writer.reserve(reserveBytes);
            }
            isReserveShort = false;
            isReserveFailing = false;
        } catch (final IOException ex) {
            // Space that is already preallocated may still be used; after that, commands are refused.
            isReserveShort = isReserveUsedUp();
            if (!isReserveFailing && !(ex instanceof BlockAllocation.NoBlocksException)) {
                errorHandler.onError(new JournalException(
                        "cannot preallocate blocks for " + writer.path() + " (" + ex
                                + "); check quota and file system: commands are refused until preallocation succeeds",
                        ex));
            }
            isReserveFailing = true;
        }
    }

    private boolean isReserveUsedUp() {
        return writer.reserved() < 2L * context.maxBatchBytes();
    }

    private void checkLength(final int length) {
        if (length < 0 || length > batch.maxEntryLength()) {
            throw new IllegalArgumentException("a command of " + length + " bytes does not fit into a batch: at most "
                    + batch.maxEntryLength() + "; send a shorter one, or raise maxBatchBytes");
        }
    }

    private void checkUsable() {
        if (failure != null) {
            throw failure;
        }
        if (closed) {
            throw new IllegalStateException("the journal is closed");
        }
    }

    private JournalFailedException fail(final Throwable cause) {
        final JournalFailedException failed = new JournalFailedException(
                "journal cannot be written after position " + position + " in " + writer.path() + " (" + cause
                        + "); check the disk, then start again: what was acknowledged is recovered",
                cause);
        failure = failed;
        return failed;
    }
}
