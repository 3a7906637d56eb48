package io.stowage.client.space;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * An extent manager's segment and byte totals for each chunk and space class, from which its space reports are built.
 * Changes are kept separately for each open space version, so that report {@code x} contains exactly the effects of the
 * versions below {@code x}.
 *
 * <p>The ledger consists of a <em>base</em>, plus one table of changes for each open version:
 *
 * <ul>
 *   <li>A new segment belongs to the version of the <em>request</em> that reserved it, even if the reply arrived after
 *       the version was raised.
 *   <li>While that version is open, later changes to the segment (removal, conversion to thin, the end of a copy)
 *       belong to it too, and the next report shows the net result.
 *   <li>Once the base covers that version, such changes go to the base, and the client sends them to the
 *       server as deltas.
 * </ul>
 *
 * <p>Removing more than the ledger holds is rejected, so no report contains a negative count.
 *
 * <p>The client merges the changes of all versions below {@code x} into the base, which is then the content of
 * report {@code x}. The base is frozen while that report is in flight; changes to it are collected as <em>late
 * changes</em> and merged afterwards.
 *
 * <p>The tables are off-heap, and allocate only to grow for more chunks or open versions. Not thread-safe.
 */
public final class ExtentLedger {
    private static final long NEVER_STARTED = 0;

    private final int expectedRowsPerVersion;
    private final SpaceRows base;
    private final SpaceRows late;
    private final RowSum sum = new RowSum();

    private final ArrayDeque<SpaceRows> spare = new ArrayDeque<>();
    /** The changes of versions that the base covers, but which are not merged into it yet. Oldest first. */
    private final List<SpaceRows> unmerged = new ArrayList<>();

    /** The number of slots of the first such table that are merged. */
    private int mergedSlots;

    private SpaceRows[] changes = new SpaceRows[4];
    private long[] versions = new long[4];
    private int openCount;
    long baseVersion = NEVER_STARTED;
    long changeCount;
    private boolean frozen;

    /**
     * Creates an empty ledger.
     *
     * @param expectedRows the initial capacity; there is one row for each chunk and space class in use.
     */
    public ExtentLedger(final int expectedRows) {
        base = new SpaceRows(expectedRows);
        expectedRowsPerVersion = Math.max(64, expectedRows / 4);
        late = new SpaceRows(expectedRowsPerVersion);
        spare.add(new SpaceRows(expectedRowsPerVersion));
        spare.add(new SpaceRows(expectedRowsPerVersion));
    }

    /**
     * Adds segments that already exist when the extent manager starts. Call it before the client connects.
     *
     * @param chunk the chunk id.
     * @param spaceClass the {@link SpaceClass} number.
     * @param segments the number of stored segments.
     * @param bytes their total nominal size.
     * @param rxSegments the number of copies to this chunk that are still running.
     * @param rxBytes their total nominal size.
     * @throws IllegalStateException if the ledger has been started.
     */
    public void preload(
            final int chunk,
            final int spaceClass,
            final long segments,
            final long bytes,
            final long rxSegments,
            final long rxBytes) {
        if (isStarted()) {
            throw new IllegalStateException(
                    "the ledger has started; preload existing segments before the first version");
        }
        requireKey(chunk, spaceClass);
        base.change(SpaceRows.key(chunk, spaceClass), segments, bytes, rxSegments, rxBytes);
    }

    /**
     * Starts the ledger at its first space version, the counter that determines which space report covers a
     * reservation.
     *
     * @param version a version above all that this extent manager has ever used.
     */
    void start(final long version) {
        if (isStarted()) {
            throw new IllegalStateException("the ledger has started at version " + this.version());
        }
        if (version <= 0) {
            throw new IllegalArgumentException("a space version must be positive, found " + version);
        }
        baseVersion = version;
        open(version);
    }

    /** {@return whether {@link #start} has been called} */
    boolean isStarted() {
        return baseVersion != NEVER_STARTED;
    }

    /**
     * {@return the current space version, which tags new reservations so that a later space report can cover them, or 0
     * before {@link #start}}
     */
    public long version() {
        return openCount == 0 ? NEVER_STARTED : versions[openCount - 1];
    }

    /**
     * Returns the version of the base (the totals that a space report sends), which contains exactly the effects of all
     * lower versions.
     *
     * @return the version, or 0 before the client has connected.
     */
    long baseVersion() {
        return baseVersion;
    }

    /**
     * Advances to a new space version, so that later reservations are recorded separately from those that the next
     * space report covers.
     *
     * @param version a version above the current one.
     */
    void raise(final long version) {
        if (version <= version() || !isStarted()) {
            throw new IllegalArgumentException(
                    "a space version must increase: current " + version() + ", found " + version);
        }
        open(version);
    }

    /**
     * Returns whether a version's changes are still kept separately from the base (the totals that a space report
     * sends).
     *
     * @param version the space version.
     * @return false if the base covers the version, or if it was never opened.
     */
    public boolean isOpen(final long version) {
        return indexOf(version) >= 0;
    }

    /**
     * Returns whether a version's changes have been merged into the base (the totals that a space report sends).
     *
     * @param version the space version; 0 for preloaded segments.
     * @return true for a version below {@link #baseVersion}, and for any version before {@link #start}.
     */
    boolean isCovered(final long version) {
        return !isStarted() || version < baseVersion;
    }

    /**
     * Adds reserved segments that the application has stored in its extent table to a chunk's totals, so that space
     * reports include them. No report may cover their version yet.
     *
     * @param version the space version of the request that reserved them.
     * @param chunk the chunk id.
     * @param spaceClass the {@link SpaceClass} number.
     * @param segments the number of segments.
     * @param segmentBytes the nominal size of each.
     */
    void add(final long version, final int chunk, final int spaceClass, final long segments, final long segmentBytes) {
        change(version, chunk, spaceClass, segments, segments * segmentBytes, 0, 0);
    }

    /**
     * Adds accepted destinations of segment copies to a chunk's totals of incoming copies (rx), so that space reports
     * keep their space reserved. No report may cover their version yet.
     *
     * @param version the space version of the request that reserved them.
     * @param chunk the id of the destination chunk.
     * @param spaceClass the {@link SpaceClass} number.
     * @param destinations the number of incoming copies.
     * @param segmentBytes the nominal size of each.
     */
    void addRx(
            final long version,
            final int chunk,
            final int spaceClass,
            final long destinations,
            final long segmentBytes) {
        change(version, chunk, spaceClass, 0, 0, destinations, destinations * segmentBytes);
    }

    /**
     * Adds one segment that is reserved for a future extent to a chunk's prefetched total, so that space reports keep
     * its space reserved.
     *
     * @param version the space version of the request that reserved it.
     */
    void addPrefetched(final long version, final int chunk, final int spaceClass, final long segmentBytes) {
        requireKey(chunk, spaceClass);
        changesOf(version).changePrefetched(SpaceRows.key(chunk, spaceClass), 1, 0, segmentBytes);
        changeCount++;
    }

    /**
     * Moves a segment that was reserved in advance from a chunk's prefetched total to its stored total, because the
     * application has used it for an extent. From now on, the segment belongs to the current {@link #version}. This
     * needs no session: the server counts the segment as prefetched until a report shows it as stored.
     *
     * @param chunk the chunk id.
     * @param spaceClass the {@link SpaceClass} number.
     * @param segmentBytes the nominal size of the segment.
     * @throws IllegalArgumentException if no such segment is prefetched; nothing is changed.
     */
    void usePrefetched(final int chunk, final int spaceClass, final long segmentBytes) {
        takePrefetched(chunk, spaceClass, segmentBytes, 1);
    }

    /**
     * Subtracts one segment that was reserved for a future extent, but will not be used, from a chunk's prefetched
     * total. The next space report releases it on the server.
     *
     * @param chunk the chunk id.
     * @param spaceClass the {@link SpaceClass} number.
     * @param segmentBytes the nominal size of the segment.
     * @throws IllegalArgumentException if no such segment is prefetched; nothing is changed.
     */
    void dropPrefetched(final int chunk, final int spaceClass, final long segmentBytes) {
        takePrefetched(chunk, spaceClass, segmentBytes, 0);
    }

    private void takePrefetched(final int chunk, final int spaceClass, final long segmentBytes, final int stored) {
        final long key = SpaceRows.key(chunk, spaceClass);
        // Only the current version takes from the stock, so the earlier versions' share cannot shrink once it is
        // cached.
        if (segmentBytes < 1 || !isStarted() || changes[openCount - 1].prefetchedAtLeast(key) < segmentBytes) {
            final long stockBytes = prefetchedBytes(chunk, spaceClass);
            if (segmentBytes < 1 || stockBytes < segmentBytes) {
                throw new IllegalArgumentException(
                        "cannot take a segment of " + segmentBytes + " bytes from the stock of chunk " + chunk
                                + ", class " + spaceClass + ": it has " + stockBytes + " bytes");
            }
            changes[openCount - 1].cacheEarlierPrefetched(key, stockBytes);
        }
        // Always use the current version: a report that does not show the segment as stored must still show it as
        // prefetched.
        changes[openCount - 1].changePrefetched(key, -1, stored, segmentBytes);
        changeCount++;
    }

    /**
     * Returns the current size of the segments of one space class that are reserved on a chunk for future extents,
     * whether reported yet or not.
     *
     * @param chunk the chunk id.
     * @param spaceClass the {@link SpaceClass} number.
     * @return the nominal size in bytes.
     */
    long prefetchedBytes(final int chunk, final int spaceClass) {
        return sumOf(chunk, spaceClass).prefetchedBytes();
    }

    /**
     * Adds signed amounts to the totals of one chunk and space class, after checking that none becomes negative.
     *
     * @param version the space version under which the segments were reserved. If no space report covers it yet, the
     *     change is kept with that version; otherwise it goes to the reported totals, after any report in flight.
     * @param rxSegments the change in the number of incoming copies.
     * @return true if a report covers the version, so that the server needs a correction (delta).
     * @throws IllegalArgumentException if the ledger holds fewer such segments; nothing is changed.
     * @throws IllegalStateException if the version was never in use; nothing is changed.
     */
    boolean changeHeld(
            final long version,
            final int chunk,
            final int spaceClass,
            final long segments,
            final long bytes,
            final long rxSegments,
            final long rxBytes) {
        requireHeld(version, chunk, spaceClass, -segments, -bytes, -rxSegments, -rxBytes);
        if (!isCovered(version)) {
            change(version, chunk, spaceClass, segments, bytes, rxSegments, rxBytes);
            return false;
        }
        (frozen ? late : base).change(SpaceRows.key(chunk, spaceClass), segments, bytes, rxSegments, rxBytes);
        changeCount++;
        return true;
    }

    /**
     * Keeps the base totals unchanged while they are being sent as a space report. Changes are set aside until
     * {@link #thaw}.
     */
    void freeze() {
        frozen = true;
    }

    boolean isFrozen() {
        return frozen;
    }

    /**
     * Merges the changes that were set aside during a space report into the base totals, and allows direct changes
     * again. Called after the report has succeeded or failed.
     */
    void thaw() {
        frozen = false;
        if (late.used() > 0) {
            base.addAll(late);
            late.clear();
        }
    }

    /**
     * Applies a signed change to the totals of one chunk and space class, under a space version that no report covers
     * yet, without checking for negative totals.
     *
     * @param version the open space version to which the change belongs.
     * @param chunk the chunk id.
     * @param spaceClass the {@link SpaceClass} number.
     * @param segments the change in the number of segments.
     * @param bytes the change in their nominal size.
     * @param rxSegments the change in the number of incoming copies.
     * @param rxBytes the change in their nominal size.
     * @throws IllegalStateException if the version is not open; nothing is changed.
     */
    void change(
            final long version,
            final int chunk,
            final int spaceClass,
            final long segments,
            final long bytes,
            final long rxSegments,
            final long rxBytes) {
        requireKey(chunk, spaceClass);
        changesOf(version).change(SpaceRows.key(chunk, spaceClass), segments, bytes, rxSegments, rxBytes);
        changeCount++;
    }

    private SpaceRows changesOf(final long version) {
        final int index = indexOf(version);
        if (index < 0) {
            throw new IllegalStateException("space version " + version
                    + " is not open: a report covers the versions below " + baseVersion + " and the current one is "
                    + version() + "; use the version of a request that has not ended");
        }
        return changes[index];
    }

    /**
     * Merges the changes of all versions below the given one into the base (the totals that a space report sends).
     *
     * @param version the new base version; at most the current version.
     */
    void fold(final long version) {
        beginFold(version);
        merge(Integer.MAX_VALUE);
    }

    /**
     * Makes the base cover all versions below the given one at once. Its rows are complete only after {@link #merge}
     * has returned true. All totals and checks include what is not merged yet.
     */
    void beginFold(final long version) {
        if (version < baseVersion || version > version()) {
            throw new IllegalArgumentException("cannot fold to version " + version + ": the base covers those below "
                    + baseVersion + " and the current one is " + version());
        }
        int folded = 0;
        while (versions[folded] < version) {
            unmerged.add(changes[folded++]);
        }
        openCount -= folded;
        System.arraycopy(changes, folded, changes, 0, openCount);
        System.arraycopy(versions, folded, versions, 0, openCount);
        baseVersion = version;
    }

    /** Merges up to {@code maxSlots} slots of the folded versions into the base. Returns true if none is left. */
    boolean merge(final int maxSlots) {
        int left = maxSlots;
        while (left > 0 && !unmerged.isEmpty()) {
            final SpaceRows rows = unmerged.getFirst();
            final int slots = rows.used() == 0 ? 0 : Math.min(left, rows.capacity() - mergedSlots);
            base.takeRows(rows, mergedSlots, mergedSlots + slots);
            mergedSlots += slots;
            left -= slots;
            if (rows.used() == 0 || mergedSlots == rows.capacity()) {
                mergedSlots = 0;
                rows.clear();
                spare.add(unmerged.removeFirst());
            }
        }
        return unmerged.isEmpty();
    }

    /**
     * Returns the current number of this extent manager's stored segments of one space class on a chunk, whether
     * reported yet or not. Incoming copies and prefetched segments do not count.
     *
     * @param chunk the chunk id.
     * @param spaceClass the {@link SpaceClass} number.
     * @return the number of segments.
     */
    public long segments(final int chunk, final int spaceClass) {
        return sumOf(chunk, spaceClass).segments();
    }

    /**
     * Returns the current size of this extent manager's stored segments of one space class on a chunk, whether reported
     * yet or not. Incoming copies and prefetched segments do not count.
     *
     * @param chunk the chunk id.
     * @param spaceClass the {@link SpaceClass} number.
     * @return the nominal size in bytes.
     */
    public long bytes(final int chunk, final int spaceClass) {
        return sumOf(chunk, spaceClass).bytes();
    }

    /**
     * Returns the current number of unfinished rebuilds and moves of one space class that have a chunk as their
     * destination, whether reported yet or not.
     *
     * @param chunk the chunk id.
     * @param spaceClass the {@link SpaceClass} number.
     * @return the number of reserved copy destinations.
     */
    public long rxSegments(final int chunk, final int spaceClass) {
        return sumOf(chunk, spaceClass).rxSegments();
    }

    /**
     * Visits the current totals of stored segments and incoming copies for each chunk and space class, whether reported
     * yet or not. This allocates memory, so use it for checks and not in the duty cycle.
     *
     * @param consumer receives each non-zero row.
     */
    void forEach(final RowConsumer consumer) {
        merge(Integer.MAX_VALUE);
        final SpaceRows all = new SpaceRows(base.used());
        all.addAll(base);
        all.addAll(late);
        for (int i = 0; i < openCount; i++) {
            all.addAll(changes[i]);
        }
        forEachRow(all, consumer);
    }

    /**
     * Visits the totals, by chunk and space class, of the segments that a space report with version
     * {@link #baseVersion} covers, even if the server has not received it. Later changes to those segments are
     * included, except those set aside while a report is in flight.
     *
     * @param consumer receives each non-zero row.
     */
    void forEachReported(final RowConsumer consumer) {
        merge(Integer.MAX_VALUE);
        forEachRow(base, consumer);
    }

    /**
     * Returns how often the totals have been updated, not counting {@link #preload}. A new value means that there may
     * be something new to report.
     *
     * @return a counter that never decreases.
     */
    long changeCount() {
        return changeCount;
    }

    /** Returns the table of totals by chunk and space class that a space report sends. */
    SpaceRows base() {
        return base;
    }

    private static void forEachRow(final SpaceRows rows, final RowConsumer consumer) {
        for (int slot = 0; slot < rows.capacity(); slot++) {
            final long key = rows.keyAt(slot);
            if (key != 0
                    && (rows.segmentsAt(slot) | rows.bytesAt(slot) | rows.rxSegmentsAt(slot) | rows.rxBytesAt(slot))
                            != 0) {
                consumer.accept(
                        SpaceRows.chunk(key),
                        SpaceRows.spaceClass(key),
                        rows.segmentsAt(slot),
                        rows.bytesAt(slot),
                        rows.rxSegmentsAt(slot),
                        rows.rxBytesAt(slot));
            }
        }
    }

    private void open(final long version) {
        if (openCount == versions.length) {
            changes = Arrays.copyOf(changes, openCount * 2);
            versions = Arrays.copyOf(versions, openCount * 2);
        }
        final SpaceRows rows = spare.isEmpty() ? new SpaceRows(expectedRowsPerVersion) : spare.poll();
        changes[openCount] = rows;
        versions[openCount] = version;
        openCount++;
    }

    private int indexOf(final long version) {
        for (int i = openCount - 1; i >= 0; i--) {
            if (versions[i] == version) {
                return i;
            }
        }
        return -1;
    }

    /**
     * Throws if subtracting these amounts would leave a negative total, bytes without segments or segments without
     * bytes in any current or future space report that covers {@code version}. {@code rxSegments} and {@code rxBytes}
     * are those of incoming copies.
     */
    private void requireHeld(
            final long version,
            final int chunk,
            final int spaceClass,
            final long segments,
            final long bytes,
            final long rxSegments,
            final long rxBytes) {
        requireKey(chunk, spaceClass);
        final long key = SpaceRows.key(chunk, spaceClass);
        sumCovered(key);
        if (isCovered(version)) {
            sum.requireLeft(key, baseVersion, segments, bytes, rxSegments, rxBytes);
        }
        for (int i = 0; i < openCount; i++) {
            sum.add(changes[i], key);
            if (versions[i] >= version) {
                sum.requireLeft(key, versions[i], segments, bytes, rxSegments, rxBytes);
            }
        }
    }

    private RowSum sumOf(final int chunk, final int spaceClass) {
        final long key = SpaceRows.key(chunk, spaceClass);
        sumCovered(key);
        for (int i = 0; i < openCount; i++) {
            sum.add(changes[i], key);
        }
        return sum;
    }

    /** Sets {@link #sum} to the totals of all versions that the base covers. */
    private void sumCovered(final long key) {
        sum.clear().add(base, key).add(late, key);
        for (int i = 0; i < unmerged.size(); i++) {
            sum.add(unmerged.get(i), key);
        }
    }

    static void requireCount(final long count) {
        if (count < 1) {
            throw new IllegalArgumentException("nothing to remove: the count must be positive, found " + count);
        }
    }

    private static void requireKey(final int chunk, final int spaceClass) {
        if (chunk <= 0 || spaceClass < 0 || spaceClass >= SpaceClass.COUNT) {
            throw new IllegalArgumentException("no such row: chunk " + chunk + ", class " + spaceClass
                    + "; chunk ids are positive and classes are 0 to " + (SpaceClass.COUNT - 1));
        }
    }
}
