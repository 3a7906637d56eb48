package io.stowage.bench.engine;

import io.stowage.codecs.ResultCode;
import io.stowage.codecs.wire.SegmentRowsWriter;
import io.stowage.codecs.wire.SpaceRowsWriter;
import io.stowage.engine.state.SpaceClass;

/** What changes between two reports, one row a command. */
public final class Deltas {
    private final EngineHost host;
    private final SpaceRowsWriter delta = new SpaceRowsWriter();
    private final SegmentRowsWriter segmentRows = new SegmentRowsWriter();

    /** Encodes for an engine. */
    public Deltas(final EngineHost host) {
        this.host = host;
    }

    /** A row changes. */
    public ResultCode change(
            final Sender sender,
            final long version,
            final int chunk,
            final int spaceClass,
            final int segments,
            final long bytes,
            final int rxSegments,
            final long rxBytes) {
        host.address(delta.wrap(host.buffer(), true, version), sender);
        delta.row(chunk, spaceClass, segments, bytes, rxSegments, rxBytes);
        return host.submit(sender, delta.encodedLength());
    }

    /** Thick segments became thin. */
    public ResultCode becameThin(
            final Sender sender,
            final long version,
            final int chunk,
            final int spaceClass,
            final int segments,
            final long bytes) {
        return segments(sender, false, version, chunk, spaceClass, segments, bytes);
    }

    /**
     * Segments move from one row of a chunk to another.
     *
     * @param to space class that gains them, of the same tier and priority.
     */
    public ResultCode move(
            final Sender sender,
            final long version,
            final int chunk,
            final int from,
            final int to,
            final int segments,
            final long bytes) {
        host.address(delta.wrap(host.buffer(), true, version), sender);
        delta.row(chunk, from, -segments, -bytes, 0, 0);
        delta.row(chunk, to, segments, bytes, 0, 0);
        return host.submit(sender, delta.encodedLength());
    }

    /** Thin class of a thick one. */
    public static int thin(final int spaceClass) {
        return SpaceClass.of(SpaceClass.tier(spaceClass), 1, SpaceClass.priority(spaceClass));
    }

    /** Segments of removed extents are gone. */
    public ResultCode removed(
            final Sender sender,
            final long version,
            final int chunk,
            final int spaceClass,
            final int segments,
            final long bytes) {
        return segments(sender, true, version, chunk, spaceClass, segments, bytes);
    }

    private ResultCode segments(
            final Sender sender,
            final boolean isRemoval,
            final long version,
            final int chunk,
            final int spaceClass,
            final int segments,
            final long bytes) {
        host.address(segmentRows.wrap(host.buffer(), isRemoval, version), sender);
        segmentRows.row(chunk, spaceClass, segments, bytes);
        return host.submit(sender, segmentRows.encodedLength());
    }
}
