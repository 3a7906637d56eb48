package io.stowage.client.space;

/** The kinds of tracked requests that an extent manager sends. */
enum RequestKind {
    /** Reserves locations for new segments. */
    ALLOCATION,

    /** Reserves sources and destinations for rebuilds or moves. */
    REPOSITION,

    /** Releases reserved space at the application's request. */
    FREE,

    /** Releases the part of a grant that the application abandoned. The listener is not notified of the result. */
    SILENT_FREE,

    /** Corrects the server's current space report. The protocol sends it by itself. */
    DELTA;

    /**
     * Returns whether the request is safe to resend after its reply was lost. Reservations are, because the next report
     * clears what the first attempt reserved. A release or delta could be applied twice.
     */
    boolean isRepeatable() {
        return this == ALLOCATION || this == REPOSITION;
    }
}
