package io.stowage.client.keeper.internal.table;

import io.stowage.client.keeper.Extent;
import io.stowage.client.keeper.ExtentKind;
import io.stowage.client.keeper.Segment;
import io.stowage.client.keeper.internal.basics.Extents;
import io.stowage.client.keeper.internal.basics.IdSet;
import io.stowage.client.space.ExtentIndex;
import io.stowage.client.space.ExtentLedger;
import io.stowage.client.space.ExtentProtocol;
import io.stowage.client.space.Reposition;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the application's extent table, the space ledger and the keeper's indexes consistent. The table is written
 * first: a change that it cannot save is not applied, and a restart rebuilds everything else from it.
 */
@SuppressWarnings("doclint:missing")
public final class ExtentAccounting {
    private static final int LEDGER_ROWS = 4_096;

    private final TableAccess table;
    private final ExtentLedger ledger = new ExtentLedger(LEDGER_ROWS);

    /**
     * For each space version that no report covers yet, the extents that got a segment under it. Segments are released
     * under their extent's newest version, which may free an older segment's space late, but never early.
     */
    private final NavigableMap<Long, IdSet> unreported = new TreeMap<>();

    private @Nullable IdSet cachedIds;
    private long cachedVersion;

    private final ExtentIndex extentIndex = new ExtentIndex();
    private final ExtentsByChunk byChunk = new ExtentsByChunk();
    private final long[] extentsByWidth = new long[Long.SIZE];
    private final Map<Integer, Long> staleByChunk = new HashMap<>();
    private final Set<Long> staleExtents = new LinkedHashSet<>();
    private LongConsumer listener = ignored -> {};
    private Consumer<Extent> undoInsert = ignored -> {};
    private Consumer<Extent> insertListener = ignored -> {};
    private BiConsumer<Extent, @Nullable Extent> updateListener = (before, after) -> {};

    public ExtentAccounting(final Collection<Extent> extents, final TableAccess table) {
        this.table = table;
        for (final Extent extent : extents) {
            count(extent, 1);
            // Set the zone before the first spread count, which would otherwise rate an extent in its preferred zone as
            // poorly spread.
            extentIndex.attach(extent.id(), 0, table.policyOrNone(extent).preferredZone(), false);
            for (final Segment segment : extent.segments()) {
                if (!Extents.isVacant(segment)) {
                    ledger.preload(
                            segment.chunk(),
                            extent.kind().spaceClass(),
                            1,
                            extent.kind().segmentBytes(),
                            0,
                            0);
                }
            }
        }
    }

    /** Sets the listener that receives the id of each added, changed or removed extent. */
    public void setChangeListener(final LongConsumer changes) {
        listener = changes;
    }

    /** Sets the listeners for new extents, and for an extent before and after a stored change; null after its removal. */
    public void setLayoutListeners(final Consumer<Extent> inserts, final BiConsumer<Extent, @Nullable Extent> updates) {
        insertListener = inserts;
        updateListener = updates;
    }

    public void attach(final ExtentProtocol protocol) {
        undoInsert = extent -> forget(protocol, extent);
    }

    public ExtentIndex index() {
        return extentIndex;
    }

    public ExtentsByChunk.Walk extentsOn(final int chunk) {
        return byChunk.walk(chunk);
    }

    public Iterator<long[]> pagesForBalance(final int chunk) {
        return byChunk.walkFromVaryingPage(chunk);
    }

    public ExtentLedger ledger() {
        return ledger;
    }

    public @Nullable Extent extent(final long id) {
        return table.extent(id);
    }

    /** Returns a mask in which bit n is set if some extent has n segments. */
    public long widths() {
        long widths = 0;
        for (int width = 1; width < extentsByWidth.length; width++) {
            widths |= extentsByWidth[width] > 0 ? 1L << width : 0;
        }
        return widths;
    }

    /** Returns the number of stale segments by chunk id. */
    public Map<Integer, Long> stale() {
        return staleByChunk;
    }

    public Set<Long> staleExtents() {
        return staleExtents;
    }

    /**
     * Saves a new extent in the table and indexes it. Its space is counted separately, when the caller accepts the
     * server's reservation.
     *
     * @param version the space version of that reservation, which determines the space report that will cover it.
     */
    public void add(final Extent extent, final long version) throws IOException {
        table.insert(extent, undoInsert);
        addUnsaved(extent, version);
    }

    /** Indexes a new extent ahead of its save, so that a stop check that is answered meanwhile covers it. */
    public void addUnsaved(final Extent extent, final long version) {
        recordVersion(extent.id(), version);
        count(extent, 1);
        insertListener.accept(extent);
    }

    /** Reverts {@link #addUnsaved}, and releases the extent's space. */
    public void removeUnsaved(final Extent extent) {
        undoInsert.accept(extent);
    }

    /**
     * Saves a new extent that uses a prefetched placement, and moves its space from prefetched to used in the ledger.
     */
    public void addPrefetched(final Extent extent) throws IOException {
        add(extent, ledger.version());
        for (final Segment segment : extent.segments()) {
            ledger.usePrefetched(
                    segment.chunk(), extent.kind().spaceClass(), extent.kind().segmentBytes());
        }
    }

    /**
     * Saves an extent with one more replica, which is stale until a repair has filled it.
     *
     * @param version the space version under which the ledger counts that replica.
     */
    public void addReplica(final Extent extent, final int chunk, final long version, final TableAccess.Outcome outcome)
            throws IOException {
        final List<Segment> segments = new ArrayList<>(extent.segments());
        segments.add(new Segment(chunk, true));
        final Extent after = new Extent(
                extent.id(), Extents.withSegments(extent.kind(), segments.size()), extent.generation(), segments);
        change(extent, after, isStored -> {
            if (isStored) {
                recordVersion(extent.id(), version);
            }
            outcome.onKnown(isStored);
        });
    }

    /**
     * Saves an extent with the given generation, and with the segment at {@code index} replaced by the destination of
     * the finished copy {@code reposition}. Only if that is stored, releases the old segment's space and ends the copy.
     * {@code outcome} is notified either way.
     */
    public void replace(
            final ExtentProtocol protocol,
            final Extent extent,
            final int index,
            final long generation,
            final Reposition reposition,
            final TableAccess.Outcome outcome)
            throws IOException {
        final Extent after = Extents.withSegment(extent, index, new Segment(reposition.destination(), false))
                .withGeneration(generation);
        change(extent, after, isStored -> {
            if (isStored) {
                drop(protocol, extent, extent.segments().get(index));
                protocol.endReposition(reposition, true);
                recordVersion(extent.id(), reposition.version());
            }
            outcome.onKnown(isStored);
        });
    }

    /**
     * Saves an extent with its new tier or space class and, only if that is stored, releases the space of its old
     * layout. {@code outcome} is notified either way.
     *
     * @param version the space version under which the ledger counts the new segments; 0 if the old ones have only
     *     become thin.
     */
    public void convert(
            final ExtentProtocol protocol,
            final Extent before,
            final Extent after,
            final long version,
            final TableAccess.Outcome outcome)
            throws IOException {
        change(before, after, isStored -> {
            if (isStored) {
                releaseLayout(protocol, before, version);
            }
            outcome.onKnown(isStored);
        });
    }

    private void releaseLayout(final ExtentProtocol protocol, final Extent before, final long version) {
        final ExtentKind kind = before.kind();
        for (final Segment segment : before.segments()) {
            if (version == 0) {
                protocol.makeThin(version(before.id()), segment.chunk(), kind.spaceClass(), 1, kind.segmentBytes());
            } else {
                drop(protocol, before, segment);
            }
        }
        if (version != 0) {
            recordVersion(before.id(), version);
        }
    }

    /**
     * Returns whether all segments of an extent are covered by a space report to the server: false if it got one under
     * a space version that has not been reported yet.
     */
    public boolean isReported(final long id) {
        return version(id) == 0;
    }

    public void remove(final ExtentProtocol protocol, final Extent extent, final Runnable onRemoved)
            throws IOException {
        table.write(extent.id(), null, isStored -> {
            if (isStored) {
                forget(protocol, extent);
                updateListener.accept(extent, null);
                onRemoved.run();
            }
        });
    }

    private void forget(final ExtentProtocol protocol, final Extent extent) {
        count(extent, -1);
        extentIndex.remove(extent.id());
        extent.segments().forEach(segment -> drop(protocol, extent, segment));
    }

    public void onReported(final long version) {
        unreported.headMap(version).clear();
        cachedIds = null;
    }

    /** Saves a changed extent and updates the indexes, but not the ledger. Other classes go through {@code GuardedTable}. */
    public void change(final Extent before, final Extent after, final TableAccess.Outcome outcome) throws IOException {
        try {
            table.write(after.id(), after, isStored -> {
                if (isStored) {
                    count(before, -1);
                    count(after, 1);
                    updateListener.accept(before, after);
                } else {
                    addToIndex(before);
                }
                outcome.onKnown(isStored);
            });
        } catch (final IOException failure) {
            if (table.isInDoubt(after.id())) {
                // Spread reports and stop checks must hold for either outcome.
                extentIndex.addAlternative(
                        after.id(), after.kind().tier(), after.kind().needed(), chunksOf(after), staleMask(after));
            }
            throw failure;
        }
    }

    public void drop(final ExtentProtocol protocol, final Extent extent, final Segment segment) {
        final ExtentKind kind = extent.kind();
        if (!Extents.isVacant(segment)) {
            protocol.removeSegments(version(extent.id()), segment.chunk(), kind.spaceClass(), 1, kind.segmentBytes());
        }
    }

    private void recordVersion(final long id, final long version) {
        if (cachedIds == null || version != cachedVersion) {
            cachedIds = unreported.computeIfAbsent(version, ignored -> new IdSet());
            cachedVersion = version;
        }
        cachedIds.add(id);
    }

    private long version(final long id) {
        for (final Map.Entry<Long, IdSet> each : unreported.descendingMap().entrySet()) {
            if (each.getValue().contains(id)) {
                return each.getKey();
            }
        }
        return 0;
    }

    private void count(final Extent extent, final long sign) {
        extentsByWidth[extent.kind().segments()] += sign;
        if (sign > 0) {
            addToIndex(extent);
        }
        listener.accept(extent.id());
        for (final Segment segment : extent.segments()) {
            if (Extents.isVacant(segment)) {
                continue;
            }
            if (sign > 0) {
                byChunk.add(segment.chunk(), extent.id());
            } else {
                byChunk.remove(segment.chunk(), extent.id());
            }
            if (segment.isStale()) {
                staleByChunk.merge(segment.chunk(), sign, (total, delta) -> total + delta == 0 ? null : total + delta);
                if (sign > 0) {
                    staleExtents.add(extent.id());
                } else {
                    staleExtents.remove(extent.id());
                }
            }
        }
    }

    private void addToIndex(final Extent extent) {
        extentIndex.put(extent.id(), extent.kind().tier(), extent.kind().needed(), chunksOf(extent), staleMask(extent));
    }

    private static int[] chunksOf(final Extent extent) {
        final int[] chunks = new int[extent.segments().size()];
        for (int i = 0; i < chunks.length; i++) {
            chunks[i] = extent.segments().get(i).chunk();
        }
        return chunks;
    }

    private static long staleMask(final Extent extent) {
        long stale = 0;
        for (int i = 0; i < extent.segments().size(); i++) {
            stale |= extent.segments().get(i).isStale() ? 1L << i : 0;
        }
        return stale;
    }
}
