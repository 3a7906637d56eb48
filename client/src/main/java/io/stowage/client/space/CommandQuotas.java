package io.stowage.client.space;

import io.stowage.codecs.CommandKind;
import io.stowage.codecs.EmHeartbeatEncoder;
import java.util.Arrays;
import org.agrona.collections.Long2LongHashMap;

/**
 * Enforces the server's concurrency quotas for moves down to the CAPACITY tier (per chunk) and up to the PERFORMANCE
 * tier (cluster-wide). Heartbeats report the running and waiting operations, and the server replies with how many may
 * run.
 *
 * <p>A grant is valid for one session, and is applied only if it is newer than the current one, so late or duplicate
 * grants are harmless. For the same reason, a chunk's row is never removed.
 */
final class CommandQuotas {
    private static final int NONE = -1;

    private final ExtentListener listener;
    private final Long2LongHashMap rows = new Long2LongHashMap(NONE);
    private long[] keys = new long[16];
    private long[] grantNumbers = new long[16];
    private int[] allowed = new int[16];
    private int[] running = new int[16];
    private int[] waiting = new int[16];

    /**
     * The sequence number of the last change to each quota (row). The server has not acknowledged that change while
     * this is greater than the row's entry in {@code acknowledgedSequences}.
     */
    private long[] changeSequences = new long[16];

    private long[] acknowledgedSequences = new long[16];

    /**
     * For each quota, the sequence number of its change in the last encoded heartbeat, or its entry in
     * {@link #acknowledgedSequences} if that heartbeat omitted it.
     */
    private long[] encoded = new long[16];

    /**
     * For each quota, the change sequence number that the reply to the last sent heartbeat will acknowledge. It differs
     * from {@link #encoded} after back pressure.
     */
    private long[] inFlight = new long[16];

    private long lastSequence;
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
        grantNumbers = Arrays.copyOf(grantNumbers, length);
        allowed = Arrays.copyOf(allowed, length);
        running = Arrays.copyOf(running, length);
        waiting = Arrays.copyOf(waiting, length);
        changeSequences = Arrays.copyOf(changeSequences, length);
        acknowledgedSequences = Arrays.copyOf(acknowledgedSequences, length);
        encoded = Arrays.copyOf(encoded, length);
        inFlight = Arrays.copyOf(inFlight, length);
    }

    private void changed(final int row) {
        changeSequences[row] = ++lastSequence;
    }

    /**
     * Takes a permit for one move between tiers, and returns true on success. Fails if the server's concurrency limit
     * is reached, or while moves are suspended because the server does not reply. The limit applies to {@code chunk}
     * for a move down, and to the cluster for a move up.
     */
    boolean tryAcquire(final CommandKind kind, final int chunk) {
        final int row = row(kind, chunk);
        if (isSuspended || running[row] >= allowed[row]) {
            return false;
        }
        running[row]++;
        runningCount++;
        changed(row);
        return true;
    }

    /**
     * Releases the permit for one move between tiers; throws {@link IllegalStateException} if none is held. If more
     * moves were running than the server now allows, another extent manager is waiting for the permit, so the next
     * heartbeat is sent early.
     */
    void release(final CommandKind kind, final int chunk) {
        final int row = row(kind, chunk);
        if (running[row] == 0) {
            throw new IllegalStateException("no " + kind + " runs at chunk " + chunk + "; release each slot once");
        }
        isUrgent |= running[row] > allowed[row];
        running[row]--;
        runningCount--;
        changed(row);
    }

    /**
     * Sets the number of moves between tiers, {@code commands}, that wait for a concurrency permit of this kind and
     * chunk. The next heartbeat reports it, and is sent early if moves have just begun to wait and no permit is free.
     */
    void want(final CommandKind kind, final int chunk, final int commands) {
        final int row = row(kind, chunk);
        final int wanted = Math.clamp(commands, 0, EmHeartbeatEncoder.QuotasEncoder.waitingMaxValue());
        if (waiting[row] != wanted) {
            isUrgent |= waiting[row] == 0 && running[row] >= allowed[row];
            waiting[row] = wanted;
            changed(row);
        }
    }

    /**
     * Sets the number of running moves between tiers to {@code commands}, so that those started before this extent
     * manager restarted count against the concurrency limit of this kind and chunk.
     */
    void preload(final CommandKind kind, final int chunk, final int commands) {
        final int row = row(kind, chunk);
        runningCount += commands - running[row];
        running[row] = commands;
        changed(row);
    }

    /**
     * Sets all concurrency limits for moves between tiers to 0 in a new session, because the server may have lost its
     * state. The counts of running and waiting moves are kept, and are reported again in an early heartbeat.
     */
    void onConnected() {
        for (int row = 0; row < count; row++) {
            grantNumbers[row] = 0;
            allowed[row] = 0;
            if ((running[row] | waiting[row]) != 0) {
                isUrgent = true;
                changed(row);
            }
        }
    }

    boolean isAnyRunning() {
        return runningCount > 0;
    }

    /**
     * Blocks new moves between tiers, because the server has not replied within the session timeout. Returns whether
     * any such move is running.
     */
    boolean suspend() {
        isSuspended = true;
        return isAnyRunning();
    }

    /**
     * Ends the suspension of moves between tiers, if any, once the server replies again. Their concurrency limits may
     * have expired, so they are set to 0, and the running and waiting moves are reported again in an early heartbeat.
     */
    void resume() {
        for (int row = 0; row < count && isSuspended; row++) {
            if ((allowed[row] | running[row] | waiting[row]) != 0) {
                allowed[row] = 0;
                isUrgent = true;
                changed(row);
            }
        }
        isSuspended = false;
    }

    void onAllowed(final CommandKind kind, final int chunk, final long grantNumber, final int commands) {
        final int row = row(kind, chunk);
        if (grantNumber <= grantNumbers[row]) {
            return;
        }
        grantNumbers[row] = grantNumber;
        allowed[row] = commands;
        changed(row);
        if (waiting[row] > 0 && commands > running[row] && !isSuspended) {
            listener.onSlots(kind, chunk, commands - running[row]);
        }
    }

    /**
     * Returns whether a heartbeat should be sent early, to update the concurrency limits for moves between tiers. A
     * move here or at another extent manager may be waiting for that.
     */
    boolean isUrgent() {
        return isUrgent;
    }

    /**
     * Adds a row to a heartbeat for each concurrency limit on moves between tiers that has unacknowledged changes, or
     * is used up while moves wait. Lowers each such limit to the moves that run or wait. Writes at most {@code maxRows}
     * rows; the next call continues from there.
     */
    void encode(final EmHeartbeatEncoder heartbeat, final int maxRows) {
        final EmHeartbeatEncoder.QuotasEncoder quotas = heartbeat.quotasCount(Math.min(maxRows, count));
        System.arraycopy(acknowledgedSequences, 0, encoded, 0, count);
        int sent = 0;
        int row = next;
        for (int i = 0; i < count && sent < maxRows; i++) {
            row = row + 1 < count ? row + 1 : 0;
            if (changeSequences[row] > acknowledgedSequences[row]
                    || (waiting[row] > 0 && running[row] >= allowed[row])) {
                // Give back any quota for which there is no work.
                allowed[row] = Math.min(allowed[row], running[row] + waiting[row]);
                quotas.next()
                        .grantSeen(grantNumbers[row])
                        .chunk(keys[row] >>> Byte.SIZE)
                        .executing(running[row])
                        .waiting(waiting[row])
                        .kind(CommandKind.get((short) (keys[row] & 0xFF)))
                        .allowed(allowed[row]);
                encoded[row] = changeSequences[row];
                sent++;
            }
        }
        next = row;
        quotas.resetCountToIndex();
    }

    /**
     * Marks the concurrency limit changes in the last encoded heartbeat as in flight, so that its reply acknowledges
     * them, and clears the request for an early heartbeat. Call it only if that heartbeat was sent.
     */
    void onSent() {
        isUrgent = false;
        System.arraycopy(encoded, 0, inFlight, 0, count);
    }

    /**
     * Marks the concurrency limit changes that the last sent heartbeat carried as acknowledged, because the server has
     * replied to it. They need not be sent again.
     */
    void onAcknowledged() {
        System.arraycopy(inFlight, 0, acknowledgedSequences, 0, count);
    }
}
