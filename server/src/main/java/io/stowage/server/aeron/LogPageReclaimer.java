package io.stowage.server.aeron;

import io.aeron.Image;
import io.aeron.logbuffer.Header;
import io.stowage.server.files.TermRing;
import java.util.function.LongSupplier;
import org.agrona.DirectBuffer;

/**
 * Frees the shared memory of log entries that every member has applied. Aeron passes the log through a ring of three
 * term buffers, which keepalives alone would fill in a day. Relative to the position P of the entry being applied:
 *
 * <pre>
 *  P - 2 terms ... P - 1 term    Aeron has overwritten it with zeros; freed
 *  P - 1 term  ... P             may be retransmitted; freed once every member has applied it
 *  P           ... P + 1 term    Aeron may be writing the first half; never touched
 * </pre>
 *
 * <p>It must run inside the subscriber's callback: flow control then keeps the writer from wrapping around, and the
 * buffers stay mapped. A busy log is left alone, because each freed page costs a page fault in the next round.
 */
public final class LogPageReclaimer {
    private static final long INTERVAL_MS = 1_000;

    /** The growth per interval from which the log counts as busy. */
    private static final long BUSY_BYTES = 256 << 10;

    /** How much applied log is kept, because Aeron's cleaning lags a little. Also the least that is freed at once. */
    private static final long MARGIN_BYTES = 256 << 10;

    /** The most log that is freed per interval, which limits the pause. */
    private static final long MAX_STEP_BYTES = 4 << 20;

    private final LongSupplier appliedByAll;

    private TermRing ring = new TermRing(0, 1);
    private long imageId = -1;
    private long checkedAtMs;
    private long checkedPosition;
    private long freedPosition;

    public LogPageReclaimer(final LongSupplier appliedByAll) {
        this.appliedByAll = appliedByAll;
    }

    /** Call with the arguments of each log entry. At most once per second of log time, it frees pages and allocates. */
    public void onEntry(final long timestampMs, final DirectBuffer buffer, final Header header) {
        // A reassembled message is a copy, with its header in another buffer.
        if (Math.abs(timestampMs - checkedAtMs) < INTERVAL_MS
                || buffer.byteArray() != null
                || buffer.addressOffset() != header.buffer().addressOffset()
                || !(header.context() instanceof Image image)) {
            return;
        }
        if (image.correlationId() != imageId) {
            imageId = image.correlationId();
            freedPosition = image.joinPosition() & -MARGIN_BYTES;
            ring = new TermRing(image.initialTermId(), image.termBufferLength());
        }
        ring.locate(header.termId(), buffer);
        final long position = header.position();
        if (position - checkedPosition < BUSY_BYTES) {
            reclaim(position, image.termBufferLength());
        }
        checkedAtMs = timestampMs;
        checkedPosition = position;
    }

    private void reclaim(final long position, final int termLength) {
        final long from = Math.max(freedPosition, position - termLength);
        final long applied = Math.min(position, appliedByAll.getAsLong());
        final long termEnd = (from | (termLength - 1)) + 1;
        final long to = Math.min(Math.min(applied - MARGIN_BYTES, from + MAX_STEP_BYTES), termEnd) & -MARGIN_BYTES;
        if (to > from) {
            ring.free(from, to);
            ring.free(from - termLength, to - termLength);
            freedPosition = to;
        }
    }
}
