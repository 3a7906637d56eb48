package io.stowage.engine.state;

import io.stowage.codecs.DiskFault;
import io.stowage.codecs.DiskGoneDecoder;
import io.stowage.codecs.Reason;
import io.stowage.codecs.TroubleKind;
import java.util.Arrays;

/**
 * A bounded list of faults that need an operator's attention. No decision reads it, and it is not in snapshots or the
 * state hash, because a lasting fault keeps being reported. It does not allocate.
 */
public final class Troubles {
    /**
     * The maximum number of faults, which fits in one reply even on a small channel. Beyond it, old ones are evicted.
     */
    public static final int CAPACITY = 128;

    private final Trouble[] all = new Trouble[CAPACITY];
    private int count;

    /** One fault, identified by its kind and subject. Fields that its kind does not use are zero. */
    public static final class Trouble {
        public final byte[] text = new byte[DiskGoneDecoder.textLength()];
        public TroubleKind kind = TroubleKind.NULL_VAL;
        public int subject;
        public long toldAtMs;
        public Reason reason = Reason.NONE;
        public long expected;
        public long found;
        public long ipHigh;
        public long ipLow;
        public int port;

        private Trouble() {}
    }

    public Troubles() {
        Arrays.setAll(all, index -> new Trouble());
    }

    /**
     * Lists a fault for operators, replacing any with the same kind and {@code subject} (the ID of what it concerns). A
     * full list evicts an old fault. The caller fills in the returned entry.
     */
    public Trouble note(final TroubleKind kind, final int subject, final long nowMs) {
        final int known = indexOf(kind, subject);
        final Trouble fault = all[known >= 0 ? known : count < CAPACITY ? count++ : oldest()];
        return reset(fault, kind, subject, nowMs);
    }

    /**
     * Lists a fault for operators, even if one with the same kind and subject exists. A full list evicts an old fault.
     * The caller fills in the returned entry.
     */
    public Trouble add(final TroubleKind kind, final int subject) {
        return reset(all[count < CAPACITY ? count++ : oldest()], kind, subject, 0);
    }

    public void clear() {
        count = 0;
    }

    private static Trouble reset(final Trouble fault, final TroubleKind kind, final int subject, final long nowMs) {
        Arrays.fill(fault.text, (byte) 0);
        fault.kind = kind;
        fault.subject = subject;
        fault.toldAtMs = nowMs;
        fault.reason = Reason.NONE;
        fault.expected = 0;
        fault.found = 0;
        fault.ipHigh = 0;
        fault.ipLow = 0;
        fault.port = 0;
        return fault;
    }

    /**
     * Lists a fault for operators: a registration from this address was refused because its disk has the ID of a chunk
     * that is responsive elsewhere. {@code port} is 0 for a node's registration, which has none.
     */
    public void noteSecondDisk(
            final int chunkId, final long nowMs, final long ipHigh, final long ipLow, final int port) {
        final Trouble fault = note(TroubleKind.REGISTRATION_REFUSED, chunkId, nowMs);
        fault.reason = Reason.CHUNK_ELSEWHERE;
        fault.ipHigh = ipHigh;
        fault.ipLow = ipLow;
        fault.port = port;
    }

    /**
     * Lists a fault for operators: the server's own disk is nearly full. A long {@code directory} is cut at the end,
     * because its start identifies the disk.
     */
    public void noteFullDisk(
            final int member, final long nowMs, final byte[] directory, final long neededBytes, final long freeBytes) {
        final Trouble fault = note(TroubleKind.SERVER_DISK_FULL, member, nowMs);
        fault.reason = Reason.DISK_FULL;
        fault.expected = neededBytes;
        fault.found = freeBytes;
        System.arraycopy(directory, 0, fault.text, 0, Math.min(directory.length, fault.text.length));
    }

    /** Removes the fault with this kind and subject, if any. */
    public void settle(final TroubleKind kind, final int subject) {
        final int index = indexOf(kind, subject);
        if (index >= 0) {
            final Trouble spare = all[index];
            all[index] = all[--count];
            all[count] = spare;
        }
    }

    public int count() {
        return count;
    }

    public Trouble get(final int index) {
        return all[index];
    }

    private int indexOf(final TroubleKind kind, final int subject) {
        for (int i = 0; i < count; i++) {
            if (all[i].kind == kind && all[i].subject == subject) {
                return i;
            }
        }
        return -1;
    }

    /**
     * Returns the index of the fault to evict: the least recently reported one, taking minor kinds first. One
     * unresponsive chunk makes every extent manager report stale segments, a minor fault that must not displace serious
     * ones.
     */
    private int oldest() {
        int oldest = 0;
        for (int i = 1; i < count; i++) {
            final int weight = Boolean.compare(isMinor(all[oldest]), isMinor(all[i]));
            oldest = weight < 0 || (weight == 0 && all[i].toldAtMs < all[oldest].toldAtMs) ? i : oldest;
        }
        return oldest;
    }

    private static boolean isMinor(final Trouble fault) {
        return fault.kind == TroubleKind.SEGMENTS_STALE
                || fault.kind == TroubleKind.SEGMENTS_UNKNOWN
                || (fault.kind == TroubleKind.DISK_FAULT && fault.expected == DiskFault.NO_PERMISSION.value())
                || fault.kind == TroubleKind.DISKS_UNLISTED
                || fault.kind == TroubleKind.KEYS_MISSING
                || fault.kind == TroubleKind.REFRESH_UNPROTECTED
                || fault.kind == TroubleKind.POLICY_NOT_APPLIED
                || fault.kind == TroubleKind.CAPACITY_UNLICENSED;
    }
}
