package io.stowage.client.space;

import io.stowage.codecs.CommandKind;
import io.stowage.codecs.EmHeartbeatEncoder;
import java.util.Arrays;
import org.agrona.collections.Long2LongHashMap;

/**
 * Enforces the server's concurrency quotas for sinks (per lease owner) and elevates (cluster-wide). Heartbeats report
 * the running and waiting operations, and the server replies with how many may run.
 *
 * <p>A grant is valid for one session, and is applied only if it is newer than the current one, so late or duplicate
 * grants are harmless. For the same reason, a chunk's row is never removed.
 */
final class CommandQuotas {
    private static final int NONE = -1;

    private final ExtentListener listener;
    private final Long2LongHashMap rows = new Long2LongHashMap(NONE);
    private long[] keys = new long[16];
    private long[] changes = new long[16];
    private int[] allowed = new int[16];
    private int[] runs = new int[16];
    private int[] waits = new int[16];

    /**
     * The sequence number of each row's last change. The server has not acknowledged that change while this is greater
     * than the row's entry in {@code told}.
     */
    private long[] news = new long[16];

    private long[] told = new long[16];

    /** The change of each row in the heartbeat that was encoded last. Equal to {@link #told} if it did not include the row. */
    private long[] encoded = new long[16];

    /** The same for the last heartbeat that was sent: one that met back pressure was only encoded. */
    private long[] inFlight = new long[16];

    private long newsCount;
    private int count;
    private int next;
    private boolean isUrgent;
    private boolean isSuspended;
    private int runningCount;

    CommandQuotas(final ExtentListener listener) {
        this.listener = listener;
    }

    private static long key(final CommandKind kind, final int chunk) {
        return (long) (kind == CommandKind.ELEVATE ? 0 : chunk) << Byte.SIZE | kind.value();
    }

    private int row(final CommandKind kind, final int chunk) {
        final long key = key(kind, chunk);
        final int found = (int) rows.get(key);
        if (found != NONE) {
            return found;
        }
        if (count == keys.length) {
            grow(2 * count);
        }
        keys[count] = key;
        rows.put(key, count);
        return count++;
    }

    private void grow(final int length) {
        keys = Arrays.copyOf(keys, length);
        changes = Arrays.copyOf(changes, length);
        allowed = Arrays.copyOf(allowed, length);
        runs = Arrays.copyOf(runs, length);
        waits = Arrays.copyOf(waits, length);
        news = Arrays.copyOf(news, length);
        told = Arrays.copyOf(told, length);
        encoded = Arrays.copyOf(encoded, length);
        inFlight = Arrays.copyOf(inFlight, length);
    }

    private void changed(final int row) {
        news[row] = ++newsCount;
    }

    /** Acquires a slot if the quota allows one more operation, and returns whether it did. */
    boolean tryAcquire(final CommandKind kind, final int chunk) {
        final int row = row(kind, chunk);
        if (isSuspended || runs[row] >= allowed[row]) {
            return false;
        }
        runs[row]++;
        runningCount++;
        changed(row);
        return true;
    }

    /**
     * Releases a slot. If more operations were running than the quota now allows, another extent manager is waiting for
     * the slot, so the next heartbeat becomes urgent.
     */
    void release(final CommandKind kind, final int chunk) {
        final int row = row(kind, chunk);
        if (runs[row] == 0) {
            throw new IllegalStateException("no " + kind + " runs at chunk " + chunk + "; release each slot once");
        }
        isUrgent |= runs[row] > allowed[row];
        runs[row]--;
        runningCount--;
        changed(row);
    }

    /** Sets the number of operations that are waiting for a slot. */
    void want(final CommandKind kind, final int chunk, final int commands) {
        final int row = row(kind, chunk);
        final int wanted = Math.clamp(commands, 0, EmHeartbeatEncoder.QuotasEncoder.waitingMaxValue());
        if (waits[row] != wanted) {
            isUrgent |= waits[row] == 0 && runs[row] >= allowed[row];
            waits[row] = wanted;
            changed(row);
        }
    }

    /** Sets the number of operations that an earlier incarnation started and that are still running. */
    void preload(final CommandKind kind, final int chunk, final int commands) {
        final int row = row(kind, chunk);
        runningCount += commands - runs[row];
        runs[row] = commands;
        changed(row);
    }

    /** Resets all quotas for a new session, because the server may have lost its state meanwhile. */
    void onConnected() {
        for (int row = 0; row < count; row++) {
            changes[row] = 0;
            allowed[row] = 0;
            if ((runs[row] | waits[row]) != 0) {
                isUrgent = true;
                changed(row);
            }
        }
    }

    boolean isAnyRunning() {
        return runningCount > 0;
    }

    /**
     * Blocks new operations, because the server has not replied within the session timeout. Returns whether any
     * operation is running.
     */
    boolean suspend() {
        isSuspended = true;
        return isAnyRunning();
    }

    /**
     * Ends a suspension once the server replies again. The quotas may have expired, so they are given up and the
     * running operations are reported again.
     */
    void resume() {
        for (int row = 0; row < count && isSuspended; row++) {
            if ((allowed[row] | runs[row] | waits[row]) != 0) {
                allowed[row] = 0;
                isUrgent = true;
                changed(row);
            }
        }
        isSuspended = false;
    }

    void onAllowed(final CommandKind kind, final int chunk, final long change, final int commands) {
        final int row = row(kind, chunk);
        if (change <= changes[row]) {
            return;
        }
        changes[row] = change;
        allowed[row] = commands;
        changed(row);
        if (waits[row] > 0 && commands > runs[row] && !isSuspended) {
            listener.onSlots(kind, chunk, commands - runs[row]);
        }
    }

    /**
     * Returns whether a heartbeat should be sent early, because an operation here or at another extent manager is
     * waiting for the quota update.
     */
    boolean isUrgent() {
        return isUrgent;
    }

    /**
     * Adds the rows that have unacknowledged changes or need a larger quota to a heartbeat. Writes at most {@code most}
     * rows; the next call continues from there.
     */
    void encode(final EmHeartbeatEncoder beat, final int most) {
        final EmHeartbeatEncoder.QuotasEncoder quotas = beat.quotasCount(Math.min(most, count));
        System.arraycopy(told, 0, encoded, 0, count);
        int sent = 0;
        int row = next;
        for (int i = 0; i < count && sent < most; i++) {
            row = row + 1 < count ? row + 1 : 0;
            if (news[row] > told[row] || (waits[row] > 0 && runs[row] >= allowed[row])) {
                // Give back any quota for which there is no work.
                allowed[row] = Math.min(allowed[row], runs[row] + waits[row]);
                quotas.next()
                        .grantSeen(changes[row])
                        .chunk(keys[row] >>> Byte.SIZE)
                        .executing(runs[row])
                        .waiting(waits[row])
                        .kind(CommandKind.get((short) (keys[row] & 0xFF)))
                        .allowed(allowed[row]);
                encoded[row] = news[row];
                sent++;
            }
        }
        next = row;
        quotas.resetCountToIndex();
    }

    /** Records that the last encoded heartbeat was sent. Not called if back pressure prevented that. */
    void onSent() {
        isUrgent = false;
        System.arraycopy(encoded, 0, inFlight, 0, count);
    }

    /** Marks the changes made before the last heartbeat as acknowledged, because the server has replied to it. */
    void onHeard() {
        System.arraycopy(inFlight, 0, told, 0, count);
    }
}
