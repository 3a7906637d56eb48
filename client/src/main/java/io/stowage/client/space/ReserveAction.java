package io.stowage.client.space;

/** The application's decision about the locations that a reply grants. */
public enum ReserveAction {
    /**
     * The application has stored all granted locations in its extent table. They are added to the ledger under the
     * request's space version.
     */
    ACCEPT,

    /**
     * The application will use none of the locations. They are released immediately or, if that cannot be sent, by the
     * next report.
     */
    ABANDON,

    /**
     * The application decides later, by calling {@code commit} or {@code abandon} for each location and finally
     * {@code settle}. Until then, the request is outstanding and delays the next space report.
     */
    DEFER,

    /** The application cannot handle the reply now. A later poll delivers it again, before any subsequent frame. */
    RETRY,

    /** Holds the locations as prefetched placements. Only the keeper can use or release those, so do not return this. */
    PREFETCH
}
