package io.stowage.client.keeper.internal.allocation;

import io.stowage.client.space.internal.ManagerProtocol;
import io.stowage.client.space.internal.PlacementKind;
import io.stowage.codecs.PlacementCheckReplyDecoder;
import java.util.BitSet;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Queries whether the server would still grant the prefetched placements of one stock, oldest first. Each placement is
 * checked after its refill, and all are checked when the server's fingerprint of the placement conditions changes.
 */
final class StockCheck {
    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(5);
    private static final long NONE = 0;

    private final Stock.Key key;
    private final Placements placements;
    private final PlacementKind kind;

    private long fingerprint;

    // The sequence numbers that the current pass has yet to check.
    private long next;
    private long end;

    private long awaitedCorrelationId = NONE;
    private int awaitedCount;
    private long sentAtNs;

    StockCheck(final Stock.Key key, final Placements placements) {
        this.key = key;
        this.placements = placements;
        kind = new PlacementKind(
                key.kind().pool(),
                key.kind().spaceClass(),
                key.kind().segmentBytes(),
                key.kind().segments(),
                key.node(),
                key.zone());
    }

    /**
     * Schedules a validation pass over the prefetched placements: all of them if {@code current}, the server's hash of
     * the placement conditions, has changed, otherwise only the unchecked ones. Does nothing if it is 0 or a pass is
     * running; restarting that would starve the newer placements.
     */
    void onFingerprint(final long current) {
        if (current != 0 && remaining() <= 0) {
            if (current != fingerprint) {
                next = placements.head();
            }
            fingerprint = current;
            end = placements.tail();
            awaitedCorrelationId = NONE;
        }
    }

    /**
     * Abandons the current validation pass over the prefetched placements, after they were renumbered or the session
     * was lost. The next fingerprint starts a full pass.
     */
    void reset() {
        fingerprint = 0;
        end = 0;
        awaitedCorrelationId = NONE;
    }

    private long remaining() {
        return end - Math.max(next, placements.head());
    }

    boolean isInFlight(final long nowNs) {
        return awaitedCorrelationId != NONE && nowNs - sentAtNs < TIMEOUT_NS;
    }

    /**
     * Sends the next batch of prefetched placements to the server for validation if one is due, and returns whether it
     * did.
     */
    boolean send(final ManagerProtocol protocol, final long nowNs) {
        if (remaining() <= 0 || isInFlight(nowNs)) {
            return false;
        }
        next = Math.max(next, placements.head());
        awaitedCount = (int) Math.min(remaining(), Math.max(1, protocol.maxCheckedSegments() / kind.segments()));
        final int[] chunks = placements.copy(next, awaitedCount);
        awaitedCorrelationId =
                Math.max(NONE, protocol.checkPlacements(kind, key.kind().dataShards(), key.isStrict(), chunks));
        sentAtNs = nowNs;
        return awaitedCorrelationId != NONE;
    }

    boolean awaits(final long correlationId) {
        return awaitedCorrelationId == correlationId;
    }

    /**
     * Handles the server's validation of a batch of prefetched placements: removes the rejected ones that are still in
     * stock, passes the chunk ids of each to {@code removed}, and advances to the next batch.
     */
    void onReply(final PlacementCheckReplyDecoder.RejectedDecoder rejected, final Consumer<int[]> removed) {
        final BitSet offsets = new BitSet();
        rejected.forEach(row -> offsets.set(row.placement()));
        final int before = placements.size();
        placements.remove(next, offsets, removed);
        final int count = before - placements.size();
        next += awaitedCount - count;
        end -= count;
        awaitedCorrelationId = NONE;
    }
}
