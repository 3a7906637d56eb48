package io.stowage.model.space;

/**
 * The space figures of one tier of a chunk that placement uses, in bytes.
 *
 * @param allocated all space that counts as used, including reservations.
 * @param prioritized the PRIORITIZED part of the allocated space.
 * @param nominal the space that would be allocated if all thin segments were full.
 * @param rx the part of the allocated space that is reserved for incoming repositions.
 */
public record Space(boolean offered, long capacity, long allocated, long prioritized, long nominal, long rx) {
    /** A tier that the chunk does not offer. */
    public static final Space NONE = new Space(false, 0, 0, 0, 0, 0);
}
