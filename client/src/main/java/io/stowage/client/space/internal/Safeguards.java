package io.stowage.client.space.internal;

import io.stowage.codecs.Reason;
import io.stowage.codecs.Safeguard;

/** What an extent manager states about its protections when it connects. */
@SuppressWarnings("doclint:missing")
public record Safeguards(Safeguard tableIdentity, Safeguard fencing) {
    /** For an extent manager in a simulation or the test kit, which the server does not check. */
    public static final Safeguards NOT_STATED = new Safeguards(Safeguard.NOT_STATED, Safeguard.NOT_STATED);

    public static final Safeguards MISSING = new Safeguards(Safeguard.MISSING, Safeguard.MISSING);
    public static final Safeguards WAIVED = new Safeguards(Safeguard.WAIVED, Safeguard.WAIVED);

    public Safeguards withoutFencing() {
        return new Safeguards(tableIdentity, Safeguard.WAIVED);
    }

    /** Returns these safeguards after a look at the table and the disks. A waiver stands either way. */
    public Safeguards found(final boolean hasIdentity, final boolean usesFencing) {
        return new Safeguards(found(tableIdentity, hasIdentity), found(fencing, usesFencing));
    }

    /** Returns why a server would refuse this extent manager if it is new, or NONE. */
    public Reason gap() {
        if (tableIdentity == Safeguard.MISSING) {
            return Reason.NO_TABLE_IDENTITY;
        }
        return fencing == Safeguard.MISSING ? Reason.NO_FENCING : Reason.NONE;
    }

    private static Safeguard found(final Safeguard stated, final boolean isPresent) {
        return stated == Safeguard.MISSING && isPresent ? Safeguard.PRESENT : stated;
    }
}
