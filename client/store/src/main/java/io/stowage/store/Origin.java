package io.stowage.store;

/** Where a segment, or some data for it, comes from. */
enum Origin {
    /** From the extent manager, which sends the same bytes to every replica. */
    WRITTEN,

    /** From a file without checksums, which may have been damaged or have missed a write. Even its zeros may be wrong. */
    IMPORTED
}
