package io.stowage.engine.state;

import io.stowage.codecs.Reason;

/** What an extent manager has stated about its table identity and fencing. Snapshots store the ordinal. */
public enum Protection {
    /** It has not connected since feature level 9 began, or its SDK is too old to state anything. */
    UNKNOWN(Reason.NONE),
    /** It has both, or has waived what it lacks. */
    SETTLED(Reason.NONE),
    NO_TABLE_IDENTITY(Reason.NO_TABLE_IDENTITY),
    NO_FENCING(Reason.NO_FENCING);

    private static final Protection[] VALUES = values();

    private final Reason gap;

    Protection(final Reason gap) {
        this.gap = gap;
    }

    static Protection of(final int ordinal) {
        return VALUES[ordinal];
    }

    /** Returns the safeguard that is known to be missing, or NONE. */
    public Reason gap() {
        return gap;
    }
}
