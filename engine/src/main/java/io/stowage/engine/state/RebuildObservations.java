package io.stowage.engine.state;

import io.stowage.codecs.RebuildLimit;
import java.util.Arrays;

/**
 * Holds what the engine has recently seen of each extent manager's rebuild. No decision reads it, and it is not in
 * snapshots or the state hash, because a lasting limit keeps being observed. It does not allocate after construction.
 */
public final class RebuildObservations {
    /** The time of something that has not happened. */
    public static final long NEVER = Long.MIN_VALUE;

    private final ExtentManagerTable ems;
    private final Observed[] byRow;

    /** The observations of one process of an extent manager. Times are log times without Stowage's own pauses. */
    public static final class Observed {
        /** The recent refusals for lack of a slot, by the ordinal of their {@link RebuildLimit}. Older ones count less. */
        public final int[] refusals = new int[RebuildLimit.values().length];

        /** The ID of the node that caused the last refusal, or 0, indexed like {@link #refusals}. */
        public final int[] refusingNodes = new int[refusals.length];

        /** The most frequent cause of the recent refusals for lack of a slot. */
        public RebuildLimit refusedBy = RebuildLimit.UNDETERMINED;

        public long slotRefusedAtMs;
        public long spaceRefusedAtMs;

        /** False if its last granted rebuild took no slots. */
        public boolean takesSlots;

        /** What limited the rebuild at the last heartbeat. */
        public RebuildLimit limit = RebuildLimit.UNDETERMINED;

        /** The extent manager's reported limit on concurrent copies, or 0. */
        public long copyLimit;

        /** Since when the extent manager itself has held back its rebuild. */
        public long heldBackSinceMs;

        /** The rebuilds granted since {@link #grantsSinceMs}. */
        public long grants;

        public long grantsSinceMs;

        /** The limits of the server under which the grants were counted. */
        public long slotsFingerprint;

        public long capBytesPerSecond;

        /** The missing segments and running copies at the last heartbeat, and since when they have been the same. */
        public long missing;

        public long copies;
        public long unchangedSinceMs;

        private int em;
        private long incarnation;

        private Observed() {}

        private void reset(final int newEm, final long newIncarnation) {
            em = newEm;
            incarnation = newIncarnation;
            Arrays.fill(refusals, 0);
            Arrays.fill(refusingNodes, 0);
            refusedBy = RebuildLimit.UNDETERMINED;
            slotRefusedAtMs = NEVER;
            spaceRefusedAtMs = NEVER;
            takesSlots = true;
            limit = RebuildLimit.UNDETERMINED;
            copyLimit = 0;
            heldBackSinceMs = NEVER;
            missing = 0;
            copies = 0;
            grants = 0;
            grantsSinceMs = NEVER;
        }
    }

    RebuildObservations(final ExtentManagerTable ems) {
        this.ems = ems;
        byRow = new Observed[ems.capacity()];
        Arrays.setAll(byRow, row -> new Observed());
    }

    /** Returns the observations of the extent manager in this row. They are reset if it has restarted or is another one. */
    public Observed of(final int row) {
        final Observed observed = byRow[row];
        if (observed.em != ems.id(row) || observed.incarnation != ems.incarnation(row)) {
            observed.reset(ems.id(row), ems.incarnation(row));
        }
        return observed;
    }
}
