package io.stowage.client.blocking.internal;

import static io.stowage.client.blocking.internal.QuerySender.listing;
import static io.stowage.client.blocking.internal.QuerySender.readRows;

import io.stowage.client.blocking.BlockingQueries;
import io.stowage.client.blocking.internal.QuerySender.Page;
import io.stowage.codecs.BooleanType;
import io.stowage.codecs.EmsQueryEncoder;
import io.stowage.codecs.EmsReplyDecoder;
import io.stowage.codecs.ReservationsQueryEncoder;
import io.stowage.codecs.ReservationsReplyDecoder;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Queries about extent managers. */
@SuppressWarnings("doclint:missing")
public final class ManagerQueries {
    private final QuerySender sender;

    public ManagerQueries(final BlockingQueries queries) {
        sender = new QuerySender(queries);
    }

    /**
     * Returns each extent manager's prefetched placements: the space that it has reserved in advance for future
     * extents, as of its last report.
     *
     * @return one entry for each extent manager that has any, ordered by id.
     */
    public List<PrefetchRow> prefetched() {
        return sender.ems(row -> row.prefetchedBytes() > 0
                ? new PrefetchRow((int) row.em(), row.prefetchedSegments(), row.prefetchedBytes())
                : null);
    }

    /**
     * Lists the extent managers that have not sent a space report since the server's state was lost and the server
     * restarted empty. Nothing is placed until each has reported or been removed.
     *
     * @return their ids.
     */
    public List<Integer> emsThatOweReports() {
        final long owed = sender.queryStatus().reportsOwed();
        return owed == 0 ? List.of() : sender.ems(row -> row.owesReport() == BooleanType.TRUE ? (int) row.em() : null);
    }

    /**
     * Returns the space that an extent manager has reserved but not yet included in a space report.
     *
     * @param em the extent manager's id.
     * @return one row for each space version.
     */
    public List<ReservationRow> reservations(final int em) {
        final var reply =
                sender.request(sender.begin(new ReservationsQueryEncoder()).em(em), new ReservationsReplyDecoder());
        return readRows(reply.rows(), ReplyRows::reservation);
    }

    /**
     * Lists the extent managers that have segments or reservations on a chunk, and therefore block its removal.
     *
     * @param chunk the chunk id.
     * @return the extent managers, ordered by id; empty for an unknown chunk.
     */
    public List<HolderRow> holders(final int chunk) {
        return listing(ManagerQueries::holder, after -> {
            final var reply = sender.request(
                    sender.begin(new EmsQueryEncoder()).after(after).ofChunk(chunk), new EmsReplyDecoder());
            return new Page<>(reply.next(), reply.rows());
        });
    }

    private static @Nullable HolderRow holder(final EmsReplyDecoder.RowsDecoder row) {
        return (row.chunkSegments() | row.chunkReservedBytes()) == 0
                ? null
                : new HolderRow((int) row.em(), row.chunkSegments(), row.chunkReservedBytes(), row.chunkNarrowest());
    }

    /**
     * Returns the progress of recovery: missing segments, running copies and waiting rebuilds.
     *
     * @return one entry for each extent manager, ordered by id.
     */
    public List<RecoveryRow> recovery() {
        return sender.ems(row -> new RecoveryRow(
                (int) row.em(),
                (int) row.repositions(),
                row.missingAtRisk(),
                row.missingOneLeft(),
                row.missingMoreLeft(),
                row.waitingForSlot(),
                row.waitingForSpace(),
                row.slotsNeeded(),
                (int) row.sinks(),
                (int) row.elevates()));
    }

    /**
     * Lists the extent managers that have unrecoverable segments or are unresponsive.
     *
     * @return the extent managers, ordered by id.
     */
    public List<ObstacleRow> obstacles() {
        return sender.ems(row -> (row.unrecoverable() | row.silentMs()) == 0
                ? null
                : new ObstacleRow((int) row.em(), row.unrecoverable(), row.silentMs(), row.slotsBackInMs()));
    }

    /**
     * Returns how much data each extent manager has, and how many of its segments are on chunks that are lost or being
     * removed.
     *
     * @return one entry for each extent manager, ordered by id.
     */
    public List<HoldingRow> holdings() {
        return sender.ems(row -> new HoldingRow(
                (int) row.em(),
                row.lastVersion() != 0 || row.rows() != 0,
                row.reportedBytes() + row.pendingBytes(),
                row.segmentsOnLost(),
                row.segmentsOnRemoving(),
                row.reservedOnLeaving()));
    }

    /** {@return the capability bit mask of each extent manager, by its id} */
    public Map<Integer, Long> emCapabilities() {
        final Map<Integer, Long> byEm = new TreeMap<>();
        sender.ems(row -> {
            byEm.put((int) row.em(), row.capabilities());
            return null;
        });
        return byEm;
    }

    /**
     * Returns whether each extent manager's spread report (its count of how many failures its extents survive) is
     * current.
     *
     * @return one row for each extent manager.
     */
    public List<SpreadReporterRow> reporters() {
        return sender.ems(row -> new SpreadReporterRow((int) row.em(), row.spreadReport(), row.spreadReportAgeMs()));
    }

    /**
     * Returns the recorded extent tables.
     *
     * @return one row for each extent manager; all zeros below feature level 6.
     */
    public List<ExtentTableRow> extentTables() {
        return sender.ems(row -> new ExtentTableRow(
                (int) row.em(),
                row.tableId(),
                row.tableVersion(),
                row.acceptedTable(),
                row.listingDisks() == BooleanType.TRUE));
    }
}
