package io.stowage.tools.journal.whatif;

import io.stowage.tools.journal.whatif.Counterparts.SegmentLocation;
import io.stowage.tools.journal.whatif.ReportRows.Row;
import io.stowage.tools.journal.whatif.SegmentPairs.Cell;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * Converts an extent manager's recorded space reports and corrections into those that it would have sent in the what-if
 * replay, and updates the mapping between the two placements.
 */
final class ReportMapper {
    private static final int THIN = 2;

    private final SegmentPairs pairs;

    ReportMapper(final SegmentPairs pairs) {
        this.pairs = pairs;
    }

    /**
     * Applies a recorded full space report to the segment mapping, and returns the equivalent report for the replay
     * with changed settings.
     *
     * @param version the report covers the reservations tagged with lower version numbers.
     * @param keepsExtra whether to keep segments that only that replay granted.
     */
    ReportRows report(final long version, final ReportRows recorded, final boolean keepsExtra) {
        pairs.cover(version, keepsExtra);
        final TreeSet<Cell> cells = new TreeSet<>(pairs.segments().keySet());
        cells.addAll(pairs.rx().keySet());
        cells.addAll(recorded.all().keySet());
        cells.removeIf(cell -> cell.chunk() == Counterparts.NOWHERE);
        final ReportRows missing = new ReportRows();
        for (final Cell cell : cells) {
            final Row row = recorded.of(cell);
            final Counterparts segments = pairs.segments().get(cell);
            final Counterparts rx = pairs.rx().get(cell);
            missing.add(
                    cell,
                    new Row(
                            row.segments() - SegmentPairs.segments(segments),
                            row.bytes() - (segments == null ? 0 : segments.bytes()),
                            row.rxSegments() - SegmentPairs.segments(rx),
                            row.rxBytes() - (rx == null ? 0 : rx.bytes())));
        }
        change(missing);
        return whatIfRows();
    }

    /**
     * Applies a recorded change of per-chunk usage to the segment mapping, and returns the equivalent change for the
     * chunks of the what-if replay.
     */
    ReportRows change(final ReportRows recorded) {
        final ReportRows other = new ReportRows();
        final ReportRows left = new ReportRows();
        recorded.all().forEach(left::add);
        arrive(left, other);
        makeThin(left, other);
        for (final Map.Entry<Cell, Row> each : new TreeMap<>(left.all()).entrySet()) {
            final Cell cell = each.getKey();
            final Row row = each.getValue();
            if (row.segments() > 0) {
                pairs.addUntracked(false, cell, row.segments(), row.bytes());
                other.add(cell, new Row(row.segments(), row.bytes(), 0, 0));
            }
            if (row.rxSegments() > 0) {
                pairs.addUntracked(true, cell, row.rxSegments(), row.rxBytes());
                other.add(cell, new Row(0, 0, row.rxSegments(), row.rxBytes()));
            }
        }
        for (final Map.Entry<Cell, Row> each : new TreeMap<>(left.all()).entrySet()) {
            final Cell cell = each.getKey();
            final long gone = Math.min(
                    -each.getValue().segments(),
                    SegmentPairs.segments(pairs.segments().get(cell)));
            if (gone > 0) {
                pairs.remove(
                        cell,
                        gone,
                        each.getValue().bytes() / each.getValue().segments(),
                        (location, count) -> addRow(other, location, cell, count, 0));
            }
            final long rxGone = Math.min(
                    -each.getValue().rxSegments(),
                    SegmentPairs.segments(pairs.rx().get(cell)));
            if (rxGone > 0) {
                pairs.abandonRepositions(
                        cell,
                        rxGone,
                        each.getValue().rxBytes() / each.getValue().rxSegments(),
                        (location, count) -> addRow(other, location, cell, 0, count));
            }
        }
        return other;
    }

    private void arrive(final ReportRows left, final ReportRows other) {
        for (final Map.Entry<Cell, Row> each : new TreeMap<>(left.all()).entrySet()) {
            final Cell cell = each.getKey();
            final Row row = each.getValue();
            final long count = Math.min(
                    Math.min(row.segments(), -row.rxSegments()),
                    SegmentPairs.segments(pairs.rx().get(cell)));
            if (count > 0) {
                final long bytes = row.rxBytes() / row.rxSegments();
                pairs.completeRepositions(
                        cell, count, bytes, (location, one) -> addRow(other, location, cell, one, -one));
                left.add(cell, new Row(-count, -count * bytes, count, count * bytes));
            }
        }
    }

    private void makeThin(final ReportRows left, final ReportRows other) {
        for (final Map.Entry<Cell, Row> each : new TreeMap<>(left.all()).entrySet()) {
            final Cell thin = each.getKey();
            final Cell thick = new Cell(thin.chunk(), thin.spaceClass() & ~THIN);
            final long count = (thin.spaceClass() & THIN) == 0
                    ? 0
                    : Math.min(
                            Math.min(each.getValue().segments(), -left.of(thick).segments()),
                            SegmentPairs.segments(pairs.segments().get(thick)));
            if (count > 0) {
                final long bytes = each.getValue().bytes() / each.getValue().segments();
                pairs.madeThin(thick, thin, count, bytes, (location, one) -> {
                    addRow(other, location, thick, -one, 0);
                    addRow(other, location, thin, one, 0);
                });
                left.add(thin, new Row(-count, -count * bytes, 0, 0));
                left.add(thick, new Row(count, count * bytes, 0, 0));
            }
        }
    }

    private static void addRow(
            final ReportRows other,
            final SegmentLocation location,
            final Cell cell,
            final long segments,
            final long rxSegments) {
        if (location.chunk() != Counterparts.NOWHERE) {
            other.add(
                    new Cell(location.chunk(), cell.spaceClass()),
                    new Row(segments, segments * location.bytes(), rxSegments, rxSegments * location.bytes()));
        }
    }

    private ReportRows whatIfRows() {
        final ReportRows rows = new ReportRows();
        pairs.segments()
                .forEach((cell, bag) ->
                        bag.locations().forEach((location, count) -> addRow(rows, location, cell, count, 0)));
        pairs.rx()
                .forEach((cell, bag) ->
                        bag.locations().forEach((location, count) -> addRow(rows, location, cell, 0, count)));
        return rows;
    }
}
