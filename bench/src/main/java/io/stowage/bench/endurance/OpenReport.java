package io.stowage.bench.endurance;

import io.stowage.codecs.ResultCode;
import io.stowage.codecs.wire.SpaceRowsWriter;
import io.stowage.engine.local.LocalEngine;
import io.stowage.engine.local.Sender;

/** Sends an extent manager's full space report one fragment at a time. Its segment table must not change meanwhile. */
final class OpenReport {
    private static final int ROWS_PER_FRAGMENT = 64;

    private final LocalEngine local;
    private final int[] chunkIds;
    private final Segments table;
    private final int[] rows = new int[ROWS_PER_FRAGMENT];
    private boolean open;
    private long version;
    private int next;
    private int rowCount;
    private long checksum;

    OpenReport(final LocalEngine local, final int[] chunkIds, final Segments table) {
        this.local = local;
        this.chunkIds = chunkIds;
        this.table = table;
    }

    boolean isOpen() {
        return open;
    }

    void abandon() {
        open = false;
    }

    ResultCode begin(final Sender sender, final long reportVersion) {
        version = reportVersion;
        next = 0;
        rowCount = 0;
        checksum = 0;
        final ResultCode result = local.reportBegin(sender, version);
        open = result == ResultCode.OK;
        return result;
    }

    /**
     * Sends the next fragment of the space report, and returns true if it was accepted. Returns false if nothing was
     * left to send, or if the fragment was refused, which abandons the report.
     */
    boolean sendRows(final Sender sender) {
        int found = 0;
        while (next < table.rows() && found < ROWS_PER_FRAGMENT) {
            if (table.segments(next, false) != 0 || table.segments(next, true) != 0) {
                rows[found++] = next;
            }
            next++;
        }
        if (found == 0) {
            return false;
        }
        final SpaceRowsWriter fragment = local.reportRows(sender, version);
        for (int i = 0; i < found; i++) {
            final int row = rows[i];
            checksum += fragment.row(
                    chunkIds[Segments.chunkIndexOfRow(row)],
                    Segments.spaceClassOfRow(row),
                    table.segments(row, false),
                    table.bytes(row, false),
                    table.segments(row, true),
                    table.bytes(row, true));
        }
        rowCount += found;
        open = local.submit(fragment.encodedLength()) == ResultCode.OK;
        return open;
    }

    /** Ends the report. A nonzero {@code error} is added to the checksum to corrupt it. */
    ResultCode end(final Sender sender, final long error) {
        open = false;
        return local.reportEnd(sender, version, rowCount, checksum + error);
    }
}
