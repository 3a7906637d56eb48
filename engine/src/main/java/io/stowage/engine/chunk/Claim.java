package io.stowage.engine.chunk;

/**
 * Which process may keep a chunk alive. A keepalive names no address, so it vouches for the registered one only if it comes from the process that registered it.
 *
 * <p>A chunk's row has 16 bits for this: a fingerprint of the incarnation, or one of the two constants.
 */
final class Claim {
    /** Any process: no daemon that keeps the id on its disk has registered the chunk. */
    static final int ANYBODY = 0;

    /** None before it has registered: the disk carries the id, and may be elsewhere by now. */
    static final int NOBODY = 0xFFFF;

    private Claim() {}

    static int of(final long incarnation) {
        return 1 + Math.floorMod(incarnation, NOBODY - 1);
    }

    static boolean admits(final int claim, final long incarnation) {
        return claim == ANYBODY || claim == of(incarnation);
    }
}
