package io.stowage.bench.engine;

import io.stowage.codecs.ReportSpaceBeginEncoder;
import io.stowage.codecs.ReportSpaceEndEncoder;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.wire.Blank;
import io.stowage.codecs.wire.SpaceRowsWriter;

/** Full space reports in fragments. One report at a time goes through a fragment; the caller keeps count and checksum. */
public final class Reports {
    private final EngineHost host;
    private final ReportSpaceBeginEncoder begin = new ReportSpaceBeginEncoder();
    private final SpaceRowsWriter rows = new SpaceRowsWriter();
    private final ReportSpaceEndEncoder end = new ReportSpaceEndEncoder();

    /** Encodes for an engine. */
    public Reports(final EngineHost host) {
        this.host = host;
    }

    /** Begins a report. */
    public ResultCode begin(final Sender sender, final long version) {
        Blank.message(begin, host.buffer(), host.messageHeader());
        host.address(begin.header(), sender);
        return host.submit(sender, begin.version(version).encodedLength());
    }

    /** Starts a fragment. */
    public void fragment(final Sender sender, final long version) {
        host.address(rows.wrap(host.buffer(), false, version), sender);
    }

    /** Adds a row to the fragment. */
    public long row(
            final int chunk,
            final int spaceClass,
            final int segments,
            final long bytes,
            final int rxSegments,
            final long rxBytes) {
        return rows.row(chunk, spaceClass, segments, bytes, rxSegments, rxBytes);
    }

    /** Sends the fragment. */
    public ResultCode submitFragment(final Sender sender) {
        return host.submit(sender, rows.encodedLength());
    }

    /** Ends a report. */
    public ResultCode end(final Sender sender, final long version, final int rowCount, final long checksum) {
        Blank.message(end, host.buffer(), host.messageHeader());
        host.address(end.header(), sender);
        return host.submit(
                sender,
                end.version(version).checksum(checksum).rowCount(rowCount).encodedLength());
    }
}
