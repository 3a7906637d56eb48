package io.stowage.model.space;

/**
 * What a decision knows of one tier of a chunk, in bytes.
 *
 * @param allocated   all that counts as taken, promised space too.
 * @param prioritized the part of it that is PRIORITIZED.
 * @param nominal     what would be allocated if all thin segments were full.
 * @param rx          the part of what is allocated that awaits a reposition.
 */
public record Space(boolean offered, long capacity, long allocated, long prioritized, long nominal, long rx) {
    /** A tier that the chunk does not offer. */
    public static final Space NONE = new Space(false, 0, 0, 0, 0, 0);
}
