package io.stowage.client.space;

import io.stowage.client.frame.CommandIdentity;
import io.stowage.client.frame.OfferCode;
import io.stowage.client.space.internal.FreeRequest;

/** Sends the requests that release reserved but unwritten space, for new segments or for copy destinations (rx). */
final class FreeRequests {
    private final ExtentLedger ledger;
    private final CommandIdentity identity;
    private final RequestStates states;
    private final SpaceReport report;
    private final FreeRequest encoder = new FreeRequest();

    FreeRequests(
            final ExtentLedger ledger,
            final CommandIdentity identity,
            final RequestStates states,
            final SpaceReport report) {
        this.ledger = ledger;
        this.identity = identity;
        this.states = states;
        this.report = report;
    }

    /** Returns a reused scratch array with space for at least {@code count} chunk ids. */
    int[] idsFor(final int count) {
        return encoder.idsFor(count);
    }

    /**
     * Subtracts reserved but unwritten segments from this client's totals, and sends their release. Returns the
     * correlation id, or a negative {@link OfferCode}, in which case nothing is changed.
     *
     * @param rx true for destinations of copies, false for new segments.
     * @param version the space version under which they were reserved; no report may cover it yet.
     * @param chunks one chunk id per segment, of which {@code count} are read, starting at {@code from}.
     */
    long free(
            final boolean rx,
            final long version,
            final int spaceClass,
            final long segmentBytes,
            final int[] chunks,
            final int from,
            final int count,
            final long nowNs) {
        if (!ledger.isOpen(version)) {
            return OfferCode.VERSION_ENDED;
        }
        for (int i = from; i < from + count; i++) {
            retractOrRestore(rx, version, spaceClass, segmentBytes, chunks, from, i);
        }
        final long code = send(RequestKind.FREE, rx, version, spaceClass, segmentBytes, chunks, from, count, nowNs);
        if (code < 0) {
            restore(rx, version, spaceClass, segmentBytes, chunks, from, from + count);
        }
        return code;
    }

    /**
     * Releases reserved segments that were never added to this client's totals, in as many messages as needed. If one
     * cannot be sent, schedules a space report, which frees the rest.
     *
     * @param rx true for destinations of copies, false for new segments.
     * @param version the space version under which they were reserved.
     * @param chunks one chunk id per segment, of which {@code count} are read, starting at {@code from}.
     */
    void releaseUnused(
            final boolean rx,
            final long version,
            final int spaceClass,
            final long segmentBytes,
            final int[] chunks,
            final int from,
            final int count,
            final long nowNs) {
        final int maxPerFrame = FreeRequest.maxChunks(states.maxFrameLength());
        int sent = 0;
        while (sent < count) {
            final int part = Math.min(count - sent, maxPerFrame);
            final long code = send(
                    RequestKind.SILENT_FREE, rx, version, spaceClass, segmentBytes, chunks, from + sent, part, nowNs);
            if (code < 0) {
                report.schedule();
                return;
            }
            sent += part;
        }
    }

    /**
     * Sends the release of the first {@code count} copy destinations, which this client's totals do not include. Returns
     * the correlation id, or a negative {@link OfferCode}; a space report then frees them.
     */
    long releaseCopies(
            final long version,
            final int spaceClass,
            final long segmentBytes,
            final int[] chunks,
            final int count,
            final long nowNs) {
        final long code =
                send(RequestKind.SILENT_FREE, true, version, spaceClass, segmentBytes, chunks, 0, count, nowNs);
        if (code < 0) {
            report.schedule();
        }
        return code;
    }

    private long send(
            final RequestKind kind,
            final boolean rx,
            final long version,
            final int spaceClass,
            final long segmentBytes,
            final int[] chunks,
            final int from,
            final int count,
            final long nowNs) {
        final long refusal = states.refusal(Math.min(count, 1));
        if (refusal < 0) {
            return refusal;
        }
        final long correlationId = identity.nextCorrelationId();
        final int length =
                encoder.encode(rx, identity, correlationId, version, spaceClass, segmentBytes, chunks, from, count);
        return states.send(kind, correlationId, version, encoder.buffer(), length, nowNs);
    }

    private void retractOrRestore(
            final boolean rx,
            final long version,
            final int spaceClass,
            final long segmentBytes,
            final int[] chunks,
            final int from,
            final int index) {
        try {
            change(rx, version, chunks[index], spaceClass, -1, segmentBytes);
        } catch (final IllegalArgumentException notHeld) {
            restore(rx, version, spaceClass, segmentBytes, chunks, from, index);
            throw notHeld;
        }
    }

    private void restore(
            final boolean rx,
            final long version,
            final int spaceClass,
            final long segmentBytes,
            final int[] chunks,
            final int from,
            final int to) {
        for (int i = from; i < to; i++) {
            change(rx, version, chunks[i], spaceClass, 1, segmentBytes);
        }
    }

    private void change(
            final boolean rx,
            final long version,
            final int chunk,
            final int spaceClass,
            final long sign,
            final long segmentBytes) {
        if (rx) {
            ledger.changeHeld(version, chunk, spaceClass, 0, 0, sign, sign * segmentBytes);
        } else {
            ledger.changeHeld(version, chunk, spaceClass, sign, sign * segmentBytes, 0, 0);
        }
    }
}
