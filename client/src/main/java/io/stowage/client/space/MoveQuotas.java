package io.stowage.client.space;

import io.stowage.codecs.EmHeartbeatReplyDecoder;
import org.jspecify.annotations.Nullable;

/**
 * Passes the balance moves requested in heartbeat replies to the listener and the picker, and notifies both when a new
 * plan cancels them.
 */
final class MoveQuotas {
    private final ExtentListener listener;
    private @Nullable MovePicker picker;
    private @Nullable SpreadMonitor monitor;
    private boolean takesMoves;
    private boolean hasNotified;
    private long plan;

    MoveQuotas(final ExtentListener listener) {
        this.listener = listener;
    }

    boolean takesMoves() {
        return takesMoves;
    }

    void takeMoves(final boolean takes) {
        takesMoves = takes;
    }

    void withdraw(final long extent) {
        if (picker != null) {
            picker.withdraw(extent);
        }
    }

    void setPicker(final MovePicker newPicker) {
        if (picker != null) {
            throw new IllegalStateException("balance is already enabled; call balance once");
        }
        picker = newPicker;
        takesMoves = true;
        connectSpread();
    }

    void repairSpread(final SpreadMonitor newMonitor) {
        monitor = newMonitor;
        connectSpread();
    }

    private void connectSpread() {
        if (picker != null && monitor != null) {
            picker.repairSpread(monitor);
        }
    }

    int movedForSpread(final int pool, final int tier) {
        return picker == null ? 0 : picker.movedForSpread(pool, tier);
    }

    int poll(final long nowNs) {
        return picker == null ? 0 : picker.poll(nowNs);
    }

    /**
     * Passes the bytes that a heartbeat reply wants moved off each chunk for balancing to the picker and the listener.
     * A new plan number first cancels the earlier requests. If this extent manager does not take part in balancing,
     * cancels them and ignores the new ones. The moves must be the reply's next unread group.
     */
    void onReply(final EmHeartbeatReplyDecoder reply) {
        final long newest = takesMoves ? reply.plan() : 0;
        if (newest != plan) {
            onPlan(newest);
        }
        if (!takesMoves) {
            return;
        }
        for (final EmHeartbeatReplyDecoder.MovesDecoder each = reply.moves(); each.hasNext(); ) {
            final int chunk = (int) each.next().source();
            hasNotified = true;
            if (picker != null) {
                picker.onMoves(chunk, each.tier(), each.bytes());
            }
            listener.onMoves(chunk, each.tier(), each.bytes());
        }
    }

    private void onPlan(final long newest) {
        plan = newest;
        if (picker != null) {
            picker.onPlan(newest);
        }
        if (hasNotified) {
            hasNotified = false;
            listener.onMovesVoid();
        }
    }
}
