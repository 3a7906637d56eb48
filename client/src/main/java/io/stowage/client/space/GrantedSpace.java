package io.stowage.client.space;

import io.stowage.codecs.ReserveForAllocationReplyDecoder;
import io.stowage.codecs.ReserveForRepositionReplyDecoder;

/**
 * Applies the listener's decision to the space that a reply grants: adds it to the ledger under the request's version,
 * or releases it immediately.
 */
final class GrantedSpace {
    private final ExtentLedger ledger;
    private final RequestTable requests;
    private final FreeRequests frees;
    private final RunningRepositions running;

    GrantedSpace(
            final ExtentLedger ledger,
            final RequestTable requests,
            final FreeRequests frees,
            final RunningRepositions running) {
        this.ledger = ledger;
        this.requests = requests;
        this.frees = frees;
        this.running = running;
    }

    /**
     * Applies {@code action} to the segments that an allocation reply grants: ACCEPT counts them as stored, PREFETCH as
     * reserved for future extents, ABANDON releases them, and DEFER does nothing. {@code slot} is the request's index
     * in the request table.
     */
    void takeLocations(
            final ReserveAction action,
            final int slot,
            final ReserveForAllocationReplyDecoder reply,
            final long nowNs) {
        if (action == ReserveAction.DEFER) {
            return;
        }
        final long version = requests.version(slot);
        final int known = requests.itemCount(slot);
        int item = 0;
        for (final ReserveForAllocationReplyDecoder.ItemsDecoder items = reply.items(); items.hasNext(); item++) {
            items.next();
            final int spaceClass = requests.itemClass(slot, Math.min(item, known - 1));
            final long segmentBytes = items.segmentBytes();
            final ReserveForAllocationReplyDecoder.ItemsDecoder.ChunksDecoder chunks = items.chunks();
            if (action == ReserveAction.ACCEPT) {
                while (chunks.hasNext()) {
                    ledger.add(version, (int) chunks.next().chunk(), spaceClass, 1, segmentBytes);
                }
            } else if (action == ReserveAction.PREFETCH) {
                while (chunks.hasNext()) {
                    ledger.addPrefetched(version, (int) chunks.next().chunk(), spaceClass, segmentBytes);
                }
            } else if (chunks.count() > 0) {
                final int[] ids = frees.idsFor(chunks.count());
                int count = 0;
                while (chunks.hasNext()) {
                    ids[count++] = (int) chunks.next().chunk();
                }
                frees.releaseUnused(false, version, spaceClass, segmentBytes, ids, 0, count, nowNs);
            }
        }
    }

    /**
     * Applies {@code action} to the copy destinations that a reply grants. ACCEPT adds them to this client's totals and
     * tracks the copies as running. DEFER only tracks them, because they already hold concurrency permits. Any other
     * action releases them. {@code slot} is the request's index in the request table.
     */
    void takeDestinations(
            final ReserveAction action,
            final int slot,
            final ReserveForRepositionReplyDecoder reply,
            final long nowNs) {
        final long version = requests.version(slot);
        final int known = requests.itemCount(slot);
        int item = 0;
        for (final ReserveForRepositionReplyDecoder.ItemsDecoder items = reply.items(); items.hasNext(); item++) {
            items.next();
            final int spaceClass = requests.itemClass(slot, Math.min(item, known - 1));
            final long segmentBytes = items.segmentBytes();
            final int destination = (int) items.destination();
            final long number = items.reposition();
            items.sbeSkip();
            if (destination == 0) {
                continue;
            }
            running.add(number, version, destination, spaceClass, segmentBytes);
            if (action == ReserveAction.ACCEPT) {
                ledger.addRx(version, destination, spaceClass, 1, segmentBytes);
            } else if (action != ReserveAction.DEFER) {
                running.end(number);
                final int[] ids = frees.idsFor(1);
                ids[0] = destination;
                frees.releaseUnused(true, version, spaceClass, segmentBytes, ids, 0, 1, nowNs);
            }
        }
    }
}
