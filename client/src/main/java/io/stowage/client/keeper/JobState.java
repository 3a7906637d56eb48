package io.stowage.client.keeper;

/**
 * The state of an extent's repair or conversion; see {@link JobStatus}. The ordinary way is from {@link #WAITING} through
 * {@link #REQUESTED}, {@link #RESERVED} and {@link #COPYING} to {@link #SAVING}. Later versions may add states.
 */
public enum JobState {
    /** Nothing is requested yet. It waits for its turn, for a chunk, or for other work on the extent. */
    WAITING,
    /** An attempt has failed or was refused, and the next one is delayed. */
    BACKING_OFF,
    /** It waits for the server to grant a destination. The request of a repair is repeated until it is granted. */
    REQUESTED,
    /** A conversion has got no usable destination, and is about to release its slot. */
    REFUSED,
    /** It has its destination, and waits until it is safe to write there. */
    RESERVED,
    /** It waits for {@link Disks#copy} or {@link TieredDisks#convert}. */
    COPYING,
    /** The copy is complete, and it waits for listings that show the new segments. */
    VERIFYING,
    /** A repair's copy was cancelled or has failed, but its call has not returned. Its result will be discarded. */
    ABANDONED,
    /** It is being saved in the table. This state lasts only while the outcome of that save is unknown. */
    SAVING,
    /** It holds nothing any more, and is no longer reported. */
    ENDED
}
