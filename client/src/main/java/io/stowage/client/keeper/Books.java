package io.stowage.client.keeper;

import io.stowage.client.space.ExtentIndex;
import io.stowage.client.space.ExtentLedger;
import io.stowage.client.space.ExtentProtocol;
import io.stowage.client.space.Reposition;
import java.io.IOException;
import java.util.Collection;
import java.util.HashMap;
import java.util.Iterator;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Changes the application's table and the ledger together. The table goes first: what it cannot save has not happened, and a restart counts from it alone.
 */
final class Books {
    private static final int LEDGER_ROWS = 4_096;

    private final TableAccess table;
    private final ExtentLedger ledger = new ExtentLedger(LEDGER_ROWS);

    /**
     * For each space version that no report covers yet, the extents that got a segment under it. An extent counts under its newest: dropping an older segment
     * under that counts later, never too early.
     */
    private final NavigableMap<Long, IdSet> unreported = new TreeMap<>();

    private @Nullable IdSet lastNoted;
    private long lastNotedVersion;

    private final ExtentIndex extentIndex = new ExtentIndex();
    private final ExtentsByChunk byChunk = new ExtentsByChunk();
    private final long[] extentsByWidth = new long[Long.SIZE];
    private final Map<Integer, Long> staleByChunk = new HashMap<>();
    private LongConsumer listener = _ -> {};
    private Consumer<Extent> undoInsert = _ -> {};

    Books(final Collection<Extent> extents, final TableAccess table) {
        this.table = table;
        for (final Extent extent : extents) {
            count(extent, 1);
            // Before the first census, which would take an extent in its preferred zone for poorly spread.
            extentIndex.attach(extent.id(), 0, table.policyOrNone(extent).preferredZone(), false);
            for (final Segment segment : extent.segments()) {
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

    /** Sets who gets the id of each extent that is added, changed or removed. */
    void listen(final LongConsumer changes) {
        listener = changes;
    }

    void attach(final ExtentProtocol protocol) {
        undoInsert = extent -> forget(protocol, extent);
    }

    TableAccess table() {
        return table;
    }

    ExtentIndex index() {
        return extentIndex;
    }

    ExtentsByChunk.Walk extentsOn(final int chunk) {
        return byChunk.walk(chunk);
    }

    Iterator<long[]> pagesForBalance(final int chunk) {
        return byChunk.walkAround(chunk);
    }

    ExtentLedger ledger() {
        return ledger;
    }

    @Nullable
    Extent extent(final long id) {
        return table.extent(id);
    }

    /** A bit for each number of segments that an extent has. */
    long widths() {
        long widths = 0;
        for (int width = 1; width < extentsByWidth.length; width++) {
            widths |= extentsByWidth[width] > 0 ? 1L << width : 0;
        }
        return widths;
    }

    /** Stale segments, by the ids of their chunks. */
    Map<Integer, Long> stale() {
        return staleByChunk;
    }

    /** The ledger takes it when the caller accepts the reply. */
    void add(final Extent extent, final long version) throws IOException {
        table.insert(extent, undoInsert);
        noteVersion(extent.id(), version);
        count(extent, 1);
    }

    /** An extent whose segments were in stock. */
    void addPrefetched(final Extent extent) throws IOException {
        add(extent, ledger.version());
        for (final Segment segment : extent.segments()) {
            ledger.usePrefetched(
                    segment.chunk(), extent.kind().spaceClass(), extent.kind().segmentBytes());
        }
    }

    /** A stale segment keeps its space: it is renewed there, if it can be. */
    void markStale(final Extent extent, final int chunk) throws IOException {
        change(extent, extent.with(extent.indexOf(chunk), new Segment(chunk, true)), _ -> {});
    }

    /** A copy takes the place of a segment, and its reposition ends. */
    void replace(
            final ExtentProtocol protocol,
            final Extent extent,
            final int index,
            final long generation,
            final Reposition reposition,
            final TableAccess.Outcome outcome)
            throws IOException {
        final Extent after =
                extent.with(index, new Segment(reposition.destination(), false)).withGeneration(generation);
        change(extent, after, isStored -> {
            if (isStored) {
                drop(protocol, extent, extent.segments().get(index));
                protocol.endReposition(reposition, true);
                noteVersion(extent.id(), reposition.version());
            }
            outcome.onKnown(isStored);
        });
    }

    /**
     * An extent gets another kind.
     *
     * @param version under which the ledger has counted the new segments; 0 if the old ones have only become thin.
     */
    void convert(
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
            noteVersion(before.id(), version);
        }
    }

    /** Whether a report is known to cover all segments of an extent. */
    boolean isReported(final long id) {
        return version(id) == 0;
    }

    void remove(final ExtentProtocol protocol, final Extent extent, final Runnable onRemoved) throws IOException {
        table.write(extent.id(), null, isStored -> {
            if (isStored) {
                forget(protocol, extent);
                onRemoved.run();
            }
        });
    }

    private void forget(final ExtentProtocol protocol, final Extent extent) {
        count(extent, -1);
        extentIndex.remove(extent.id());
        extent.segments().forEach(segment -> drop(protocol, extent, segment));
    }

    void onReported(final long version) {
        unreported.headMap(version).clear();
        lastNoted = null;
    }

    private void change(final Extent before, final Extent after, final TableAccess.Outcome outcome) throws IOException {
        try {
            table.write(after.id(), after, isStored -> {
                if (isStored) {
                    count(before, -1);
                    count(after, 1);
                } else {
                    addToIndex(before);
                }
                outcome.onKnown(isStored);
            });
        } catch (final IOException failure) {
            if (table.isInDoubt(after.id()) && before.kind().equals(after.kind())) {
                indexCommonSegments(before, after);
            }
            throw failure;
        }
    }

    /** Spread reports and stop checks must hold whichever of the two the table has. */
    private void indexCommonSegments(final Extent before, final Extent after) {
        final Extent common = new Extent(
                before.id(),
                before.kind(),
                before.generation(),
                before.segments().stream()
                        .map(each -> new Segment(each.chunk(), each.isStale() || !after.isCurrentOn(each.chunk())))
                        .toList());
        if (common.currentChunks().size() >= common.kind().needed()) {
            addToIndex(common);
        }
    }

    private void drop(final ExtentProtocol protocol, final Extent extent, final Segment segment) {
        final ExtentKind kind = extent.kind();
        protocol.removeSegments(version(extent.id()), segment.chunk(), kind.spaceClass(), 1, kind.segmentBytes());
    }

    private void noteVersion(final long id, final long version) {
        if (lastNoted == null || version != lastNotedVersion) {
            lastNoted = unreported.computeIfAbsent(version, _ -> new IdSet());
            lastNotedVersion = version;
        }
        lastNoted.add(id);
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
            if (sign > 0) {
                byChunk.add(segment.chunk(), extent.id());
            } else {
                byChunk.remove(segment.chunk(), extent.id());
            }
            if (segment.isStale()) {
                staleByChunk.merge(segment.chunk(), sign, (had, more) -> had + more == 0 ? null : had + more);
            }
        }
    }

    private void addToIndex(final Extent extent) {
        final int[] chunks = new int[extent.segments().size()];
        long stale = 0;
        for (int i = 0; i < chunks.length; i++) {
            chunks[i] = extent.segments().get(i).chunk();
            stale |= extent.segments().get(i).isStale() ? 1L << i : 0;
        }
        extentIndex.put(extent.id(), extent.kind().tier(), extent.kind().needed(), chunks, stale);
    }
}
