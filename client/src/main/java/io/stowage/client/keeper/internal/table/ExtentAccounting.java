package io.stowage.client.keeper.internal.table;

import io.stowage.client.keeper.Extent;
import io.stowage.client.keeper.ExtentKind;
import io.stowage.client.keeper.Segment;
import io.stowage.client.keeper.internal.basics.Extents;
import io.stowage.client.keeper.internal.basics.IdSet;
import io.stowage.client.keeper.internal.table.TableChange.Origin;
import io.stowage.client.space.ExtentIndex;
import io.stowage.client.space.ExtentLedger;
import io.stowage.client.space.Reposition;
import io.stowage.client.space.internal.ManagerProtocol;
import io.stowage.client.space.internal.SpaceAccess;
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
 * first: a change is applied only once it is durable, and a restart rebuilds everything else from it.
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
    private Runnable insertStoredListener = () -> {};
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

    /** Sets the listener that receives the id of each extent whose addition, change or removal is stored or undone. */
    public void setChangeListener(final LongConsumer changes) {
        listener = changes;
    }

    /**
     * Sets the listeners for changes of the table.
     *
     * @param inserts receives each new extent, which may not be stored yet.
     * @param storedInserts runs when a new extent is stored.
     * @param updates receives an extent before and after a stored change; null after its removal.
     */
    public void setLayoutListeners(
            final Consumer<Extent> inserts,
            final Runnable storedInserts,
            final BiConsumer<Extent, @Nullable Extent> updates) {
        insertListener = inserts;
        insertStoredListener = storedInserts;
        updateListener = updates;
    }

    public void attach(final ManagerProtocol protocol) {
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

    /** Returns all pages of a chunk's extent ids, from one that the seed chooses. */
    public Iterator<long[]> pagesFrom(final int chunk, final long seed) {
        return byChunk.walkFromVaryingPage(chunk, seed);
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
    public TableChange add(final Extent extent, final long version) {
        final TableChange change = table.insert(extent);
        if (!change.isNotStored()) {
            addUnsaved(extent, version);
            change.whenKnown(isStored -> onInsertKnown(extent, isStored));
        }
        return change;
    }

    /** Saves extents that {@link #addUnsaved} has indexed. Returns their changes in the same order. */
    public List<TableChange> saveUnsaved(final List<Extent> batch) {
        final List<TableChange> changes = table.insertAll(batch);
        for (int i = 0; i < changes.size(); i++) {
            final Extent extent = batch.get(i);
            changes.get(i).whenKnown(isStored -> onInsertKnown(extent, isStored));
        }
        return changes;
    }

    private void onInsertKnown(final Extent extent, final boolean isStored) {
        if (isStored) {
            insertStoredListener.run();
            listener.accept(extent.id());
        } else {
            removeUnsaved(extent);
        }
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
    public TableChange addPrefetched(final Extent extent) {
        final TableChange change = add(extent, ledger.version());
        if (!change.isNotStored()) {
            for (final Segment segment : extent.segments()) {
                SpaceAccess.INSTANCE.usePrefetched(
                        ledger,
                        segment.chunk(),
                        extent.kind().spaceClass(),
                        extent.kind().segmentBytes());
            }
        }
        return change;
    }

    /**
     * Saves an extent with one more replica, which is stale until a repair has filled it.
     *
     * @param version the space version under which the ledger counts that replica.
     */
    public TableChange addReplica(final Extent extent, final int chunk, final long version) {
        final List<Segment> segments = new ArrayList<>(extent.segments());
        segments.add(new Segment(chunk, true));
        final Extent after = new Extent(
                extent.id(), Extents.withSegments(extent.kind(), segments.size()), extent.generation(), segments);
        return change(extent, after, Origin.KEEPER).whenKnown(isStored -> {
            if (isStored) {
                recordVersion(extent.id(), version);
            }
        });
    }

    /**
     * Saves an extent with the given generation, and with the segment at {@code index} replaced by the destination of
     * the finished copy {@code reposition}. Only if that is stored, releases the old segment's space and ends the copy.
     */
    public TableChange replace(
            final ManagerProtocol protocol,
            final Extent extent,
            final int index,
            final long generation,
            final Reposition reposition) {
        final Extent after = Extents.withSegment(extent, index, new Segment(reposition.destination(), false))
                .withGeneration(generation);
        return change(extent, after, Origin.KEEPER).whenKnown(isStored -> {
            if (isStored) {
                drop(protocol, extent, extent.segments().get(index));
                protocol.endReposition(reposition, true);
                recordVersion(extent.id(), reposition.version());
            }
        });
    }

    /**
     * Saves an extent with its new tier or space class and, only if that is stored, releases the space of its old
     * layout.
     *
     * @param version the space version under which the ledger counts the new segments; 0 if the old ones have only
     *     become thin.
     */
    public TableChange convert(
            final ManagerProtocol protocol, final Extent before, final Extent after, final long version) {
        return change(before, after, Origin.KEEPER).whenKnown(isStored -> {
            if (isStored) {
                releaseLayout(protocol, before, version);
            }
        });
    }

    private void releaseLayout(final ManagerProtocol protocol, final Extent before, final long version) {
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

    public TableChange remove(final ManagerProtocol protocol, final Extent extent, final Origin origin) {
        return table.write(extent, null, origin).whenKnown(isStored -> {
            if (isStored) {
                forget(protocol, extent);
                updateListener.accept(extent, null);
            }
        });
    }

    private void forget(final ManagerProtocol protocol, final Extent extent) {
        count(extent, -1);
        extentIndex.remove(extent.id());
        listener.accept(extent.id());
        extent.segments().forEach(segment -> drop(protocol, extent, segment));
    }

    public void onReported(final long version) {
        unreported.headMap(version).clear();
        cachedIds = null;
    }

    /** Saves a changed extent and updates the indexes, but not the ledger. Other classes go through {@code GuardedTable}. */
    public TableChange change(final Extent before, final Extent after, final Origin origin) {
        final TableChange change = table.write(before, after, origin);
        if (!change.isKnown()) {
            // Spread reports and stop checks must hold for either outcome.
            SpaceAccess.INSTANCE.addAlternative(
                    extentIndex,
                    after.id(),
                    after.kind().tier(),
                    after.kind().needed(),
                    chunksOf(after),
                    staleMask(after));
        }
        return change.whenKnown(isStored -> {
            if (isStored) {
                count(before, -1);
                count(after, 1);
                listener.accept(after.id());
                updateListener.accept(before, after);
            } else {
                addToIndex(before);
            }
        });
    }

    public void drop(final ManagerProtocol protocol, final Extent extent, final Segment segment) {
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
