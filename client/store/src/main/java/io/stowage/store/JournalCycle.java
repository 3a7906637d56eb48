package io.stowage.store;

import static java.nio.file.StandardOpenOption.WRITE;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.NoSuchFileException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.agrona.CloseHelper;
import org.jspecify.annotations.Nullable;

/**
 * What the journal has taken since its restart. The changed files stay open until they are flushed, because Linux may
 * otherwise forget that their writeback has failed. Thread-safe.
 */
final class JournalCycle {
    static final int MAX_FILES = 128;

    /** Every request waits for a checkpoint, so this bounds the seeks that one needs. */
    private static final int MAX_RECORDS = 512;

    private final SegmentDirectory directory;
    private final ParallelFlush flushes;
    private final Map<SegmentName, FileChannel> files = new HashMap<>();

    /** Includes the segments that were deleted since. */
    private final Set<SegmentName> names = new HashSet<>();

    private int recordCount;
    private long usedBytes;

    /** Where a record goes in the journal, and the file to which it applies. */
    record Place(long offset, FileChannel file) {}

    JournalCycle(final SegmentDirectory directory) {
        this.directory = directory;
        flushes = new ParallelFlush(directory.isOnRealDisk());
    }

    /** Returns null if the record must wait for a checkpoint. */
    synchronized @Nullable Place tryAdd(final RedoRecord redo, final long capacityBytes) throws IOException {
        final boolean fits = usedBytes + redo.journalBytes() <= capacityBytes
                && recordCount < MAX_RECORDS
                && (files.size() < MAX_FILES || files.containsKey(redo.name()));
        return fits ? add(redo) : null;
    }

    synchronized Place add(final RedoRecord redo) throws IOException {
        FileChannel file = files.get(redo.name());
        if (file == null) {
            file = directory.open(redo.name(), WRITE);
            if (file == null) {
                throw new NoSuchFileException("segment " + redo.name() + " in " + directory);
            }
            files.put(redo.name(), file);
        }
        final Place place = new Place(usedBytes, file);
        names.add(redo.name());
        recordCount++;
        usedBytes += redo.journalBytes();
        return place;
    }

    synchronized boolean contains(final SegmentName name) {
        return names.contains(name);
    }

    synchronized long usedBytes() {
        return usedBytes;
    }

    /** Closes the file of a deleted segment, which frees its space. */
    synchronized void onDeleted(final SegmentName name) {
        CloseHelper.quietClose(files.remove(name));
    }

    synchronized void flushFiles() throws IOException {
        flushes.flush(files.values());
    }

    /** Closes the files without a flush, and remembers which segments have records. */
    synchronized void closeFiles() {
        CloseHelper.quietCloseAll(files.values());
        files.clear();
    }

    synchronized void clear() {
        closeFiles();
        names.clear();
        recordCount = 0;
        usedBytes = 0;
    }
}
