package io.stowage.server.ingress;

/** The journal's position and free space, as needed to accept or refuse incoming requests. */
public interface JournalState {
    /** Returns whether commands can be accepted; false while the disk is nearly full. */
    boolean hasSpace();

    /** Returns the free space that the journal requires on its disk. */
    long neededBytes();

    /** Returns the free space on the journal's disk at the last check. */
    long freeBytes();

    /** Returns the position of the end of the log, in bytes. */
    long position();
}
