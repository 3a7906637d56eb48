package io.stowage.server.journal;

import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Objects;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Reads a journal in order, verifying each batch's checksum and position, so that it delivers a contiguous log or
 * throws. It needs no lock and writes nothing, so it can follow a running server: {@link #poll} returns 0 at the end,
 * and delivers more later. Not thread-safe; does not allocate in steady state.
 *
 * <p>After a crash, the journal may have a torn tail, which the next start truncates. {@link #checkTail()}
 * distinguishes that from damage.
 */
public final class JournalReader implements AutoCloseable {
    private final Path directory;
    private final long fromPosition;
    private List<CycleFile> cycles;
    private int index;
    private @Nullable MappedCycle mapped;
    private @Nullable ExcerptCursor cursor;
    private long position;
    private long timestampMs;
    private boolean isStarted;

    private JournalReader(final Path directory, final long fromPosition) {
        this.directory = directory;
        this.fromPosition = fromPosition;
        this.position = fromPosition;
        this.cycles = List.of();
    }

    /**
     * Opens a journal for reading.
     *
     * @param fromPosition the exact position of the last entry to skip, or 0 to read all.
     * @return a reader, to be closed by the caller.
     * @throws JournalException if the journal has a newer format or cannot be read.
     */
    public static JournalReader open(final Path directory, final long fromPosition) {
        MarkFile.read(directory);
        return new JournalReader(directory, fromPosition);
    }

    /**
     * Opens a journal for reading from its oldest retained entry.
     *
     * @return a reader, to be closed by the caller.
     * @throws JournalException if the journal has a newer format or cannot be read.
     */
    public static JournalReader openOldest(final Path directory) {
        final List<CycleFile> cycles = JournalFiles.cycles(directory);
        final boolean isWhole = cycles.isEmpty() || cycles.getFirst().cycle() == 0;
        return open(directory, isWhole ? 0 : CycleScan.startPosition(cycles.getFirst()));
    }

    /**
     * Delivers the entries of the next batch.
     *
     * @return the number of entries, or 0 at the current end of the journal.
     * @throws JournalDamagedException if the next batch is damaged and valid data follows it.
     * @throws JournalException if the start position is not in the journal, or the files cannot be read.
     */
    public int poll(final JournalEntryHandler handler) {
        if (!isStarted && !start()) {
            return 0;
        }
        while (toNextBatch()) {
            final ExcerptCursor batch = cursor();
            final long end = batch.endPosition();
            final int delivered = end > fromPosition ? deliver(batch, handler) : 0;
            position = end;
            batch.advance();
            if (delivered > 0) {
                return delivered;
            }
        }
        if (position < fromPosition) {
            throw beyondEnd(position);
        }
        return 0;
    }

    /** Returns the position after the last delivered batch, or the start position if there was none. */
    public long position() {
        return position;
    }

    /**
     * Examines the data after the last valid batch. Call after {@link #poll} has returned 0.
     *
     * @return the length in bytes of a torn tail, which the next start truncates or a running server is still writing;
     *     0 if the journal ends cleanly.
     * @throws JournalDamagedException if a valid batch follows invalid data.
     */
    public long checkTail() {
        long tornBytes = 0;
        listAgain();
        long end = position;
        // Retention may have deleted the current file, in which case it had ended cleanly.
        final int first = isStarted && !Files.exists(cycles.get(index).path()) ? index + 1 : index;
        // Scan the last file first: a running server has certainly finished a file only once the next one has a batch.
        final Deque<CycleScan> scans = new ArrayDeque<>();
        for (int i = cycles.size() - 1; i >= first; i--) {
            scans.addFirst(CycleScan.scan(cycles.get(i)));
        }
        for (int i = first; i < cycles.size(); i++) {
            final CycleScan scan = scans.removeFirst();
            if (scan.validFollows()) {
                throw new JournalDamagedException(
                        Math.max(end, scan.endPosition()), scan.file().path(), scan.reason());
            }
            if (scan.batches() > 0) {
                if (tornBytes > 0) {
                    throw new JournalDamagedException(end, cycles.get(i - 1).path(), "bytes that belong to no batch");
                }
                if (i > first && scan.startPosition() != end) {
                    throw new JournalDamagedException(
                            end, scan.file().path(), "the cycle continues at position " + scan.startPosition());
                }
                end = scan.endPosition();
            }
            tornBytes += scan.tornBytes();
        }
        return tornBytes;
    }

    @Override
    public void close() {
        unmap();
    }

    /**
     * Opens the journal file that contains the start position. Returns false if reading starts at 0 and there are no
     * files yet. Throws if a later start position has no files, or is no longer retained.
     */
    private boolean start() {
        cycles = JournalFiles.cycles(directory);
        if (cycles.isEmpty()) {
            if (fromPosition > 0) {
                throw beyondEnd(0);
            }
            return false;
        }
        for (int i = cycles.size() - 1; i >= 0; i--) {
            open(i);
            final ExcerptCursor first = cursor();
            if (first.peek(false) == ExcerptState.VALID && first.startPosition() <= fromPosition) {
                position = first.startPosition();
                isStarted = true;
                return true;
            }
        }
        if (cursor().peek(true) == ExcerptState.VALID) {
            throw new JournalException("position " + fromPosition + " is no longer in the journal of " + directory
                    + ", which begins at " + cursor().startPosition()
                    + ": states are available from the oldest valid snapshot after that ('stowage journal stat'"
                    + " lists them); restore older files or a skipped snapshot from a backup");
        }
        isStarted = true;
        return true;
    }

    /**
     * Moves to the next valid batch, in the next file if necessary. Returns false at the current end of the journal or
     * at a torn tail, and throws on other damage.
     */
    private boolean toNextBatch() {
        if (peek() == ExcerptState.VALID) {
            return true;
        }
        file().refresh();
        if (peek() == ExcerptState.VALID) {
            return true;
        }
        if (index + 1 == cycles.size()) {
            listAgain();
        }
        // Once its successor exists, a cycle file is no longer written, so its current end is final.
        final ExcerptState state = peek();
        if (state == ExcerptState.VALID) {
            return true;
        }
        if (state == ExcerptState.DAMAGED) {
            refuseUnlessTorn();
            return false;
        }
        return index + 1 < cycles.size() && toNextCycle(state);
    }

    /**
     * Refreshes the list of journal files, which a running server adds and deletes. Once reading has begun, the list
     * starts with the current file, even if that was deleted.
     */
    private void listAgain() {
        final List<CycleFile> found = JournalFiles.cycles(directory);
        if (!isStarted) {
            cycles = found;
            return;
        }
        final CycleFile current = cycles.get(index);
        final List<CycleFile> all = new ArrayList<>();
        all.add(current);
        for (final CycleFile each : found) {
            if (each.cycle() > current.cycle()) {
                all.add(each);
            }
        }
        cycles = all;
        index = 0;
    }

    private boolean toNextCycle(final ExcerptState state) {
        final CycleFile current = cycles.get(index);
        final CycleFile next = cycles.get(index + 1);
        if (next.cycle() != current.cycle() + 1) {
            throw new JournalDamagedException(
                    position,
                    current.path(),
                    "the file of cycle " + (current.cycle() + 1) + ", which should follow, is missing");
        }
        final int offset = cursor().offset();
        open(index + 1);
        final ExcerptState first = peek();
        if (first == ExcerptState.VALID && state != ExcerptState.INCOMPLETE) {
            return true;
        }
        if (first == ExcerptState.DAMAGED) {
            refuseUnlessTorn();
        }
        open(index - 1);
        cursor().moveTo(offset);
        if (first == ExcerptState.VALID || index + 2 < cycles.size()) {
            // Throws, unless all of it is the torn tail of a dead writer.
            checkTail();
        }
        return false;
    }

    private int deliver(final ExcerptCursor batch, final JournalEntryHandler handler) {
        final UnsafeBuffer buffer = file().buffer();
        timestampMs = batch.timestampMs();
        final int end = batch.batchOffset() + JournalLayout.BATCH_HEADER_LENGTH + batch.byteLength();
        int at = batch.batchOffset() + JournalLayout.BATCH_HEADER_LENGTH;
        int delivered = 0;
        int entries = 0;
        long entryPosition = batch.startPosition();
        while (at < end) {
            final int length = buffer.getInt(at + JournalLayout.ENTRY_LENGTH_OFFSET, ByteOrder.LITTLE_ENDIAN);
            final int command = at + JournalLayout.ENTRY_HEADER_LENGTH;
            if (length < 0 || length > end - command) {
                throw new JournalDamagedException(
                        entryPosition, file().file().path(), "the lengths of a batch's entries do not add up");
            }
            final long before = entryPosition;
            entryPosition = JournalLayout.nextPosition(entryPosition, length);
            entries++;
            if (before >= fromPosition) {
                handler.onEntry(
                        entryPosition,
                        timestampMs,
                        buffer.getLong(at + JournalLayout.ENTRY_SESSION_ID_OFFSET, ByteOrder.LITTLE_ENDIAN),
                        buffer.getInt(at + JournalLayout.ENTRY_FLAGS_OFFSET, ByteOrder.LITTLE_ENDIAN),
                        buffer,
                        command,
                        length);
                delivered++;
            } else if (entryPosition > fromPosition) {
                throw new JournalException(
                        "position " + fromPosition + " is not the position of an entry of the journal in " + directory
                                + "; the nearest are " + before + " and " + entryPosition);
            }
            at += JournalLayout.entryLength(length);
        }
        if (entries != batch.entryCount()) {
            throw new JournalDamagedException(
                    batch.startPosition(), file().file().path(), "a batch's entry count is wrong");
        }
        return delivered;
    }

    /**
     * Returns whether the record at the cursor is a valid batch, incomplete, damaged or the end. Checksums are not
     * verified for batches before the start position.
     */
    private ExcerptState peek() {
        final ExcerptCursor at = cursor();
        if (position < fromPosition) {
            final ExcerptState state = at.peek(position, false);
            return state == ExcerptState.VALID && at.endPosition() > fromPosition ? at.peek(position, true) : state;
        }
        return at.peek(position, true);
    }

    private void refuseUnlessTorn() {
        final ExcerptCursor at = cursor();
        final String reason = at.reason();
        if (at.peek(true) == ExcerptState.VALID) {
            throw new JournalDamagedException(position, file().file().path(), reason);
        }
        checkTail();
    }

    private JournalException beyondEnd(final long end) {
        return new JournalException("position " + fromPosition + " is beyond the end of the journal in " + directory
                + ", which is at " + end + "; restore the journal, or start from an older snapshot");
    }

    private void open(final int i) {
        unmap();
        final MappedCycle opened = new MappedCycle(cycles.get(i));
        mapped = opened;
        cursor = new ExcerptCursor(opened);
        index = i;
    }

    private ExcerptCursor cursor() {
        return Objects.requireNonNull(cursor, "the reader is closed");
    }

    private MappedCycle file() {
        return Objects.requireNonNull(mapped, "the reader is closed");
    }

    private void unmap() {
        if (mapped != null) {
            mapped.close();
        }
        mapped = null;
        cursor = null;
    }
}
