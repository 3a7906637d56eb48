package io.stowage.client.space;

import io.stowage.codecs.CommandKind;
import io.stowage.codecs.EmHeartbeatEncoder;
import java.util.Arrays;
import org.agrona.collections.Long2LongHashMap;

/**
 * Commands that need no reservation, and how many of them may run: sinks for each lease owner, and elevates. What runs is told with the heartbeats, and what may run
 * comes back. An allowance holds for a session, and is taken over only if it is newer than the one at hand, so that what is late or doubled does no harm; for the same
 * reason a chunk that was once asked about is never forgotten.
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

    /** Something that the server has not heard: number of the last change of these figures, and of those that were told last. */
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

    /** Begins a command, if one more may run. */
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

    /** A command ended. Where fewer may run than did, somebody waits for this slot. */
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

    /** So many commands wait for a slot. */
    void want(final CommandKind kind, final int chunk, final int commands) {
        final int row = row(kind, chunk);
        final int wanted = Math.clamp(commands, 0, EmHeartbeatEncoder.QuotasEncoder.waitingMaxValue());
        if (waits[row] != wanted) {
            isUrgent |= waits[row] == 0 && runs[row] >= allowed[row];
            waits[row] = wanted;
            changed(row);
        }
    }

    /** Commands of an earlier incarnation that still run. */
    void preload(final CommandKind kind, final int chunk, final int commands) {
        final int row = row(kind, chunk);
        runningCount += commands - runs[row];
        runs[row] = commands;
        changed(row);
    }

    /** A session opened. The server may have lost its state meanwhile, so what it allowed before holds no longer. */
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

    /** The server was not heard for the session time: nothing may begin. Gives whether anything runs. */
    boolean suspend() {
        isSuspended = true;
        return isAnyRunning();
    }

    /** It is heard again. What it allowed may have expired, so that is given back, and what still runs is told anew. */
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

    /** Whether somebody waits for what is to be told, so that it should not wait for its time. */
    boolean isUrgent() {
        return isUrgent;
    }

    /** Tells what the server has not heard, and what waits for its answer; as many as a message takes, the others next time. */
    void encode(final EmHeartbeatEncoder beat, final int most) {
        final EmHeartbeatEncoder.QuotasEncoder quotas = beat.quotasCount(Math.min(most, count));
        System.arraycopy(told, 0, encoded, 0, count);
        int sent = 0;
        int row = next;
        for (int i = 0; i < count && sent < most; i++) {
            row = row + 1 < count ? row + 1 : 0;
            if (news[row] > told[row] || (waits[row] > 0 && runs[row] >= allowed[row])) {
                // What there is no work for is given back.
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

    /** What was encoded last has left. A beat that was pushed back has told nothing. */
    void onSent() {
        isUrgent = false;
        System.arraycopy(encoded, 0, inFlight, 0, count);
    }

    /** The last beat was answered: what it told is known. */
    void onHeard() {
        System.arraycopy(inFlight, 0, told, 0, count);
    }
}
