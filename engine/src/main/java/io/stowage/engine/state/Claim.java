package io.stowage.engine.state;

/**
 * Which process may keep a chunk alive. A keepalive names no address, so it vouches for the registered one only if it comes from the process that registered it.
 *
 * <p>A chunk's row has 16 bits for this: a fingerprint of the incarnation, or one of the two constants.
 */
public final class Claim {
    /** Any process: no daemon that keeps the id on its disk has registered the chunk. */
    public static final int ANYBODY = 0;

    /** None before it has registered: the disk carries the id, and may be elsewhere by now. */
    public static final int NOBODY = 0xFFFF;

    private Claim() {}

    /** {@return the claim of the process of an incarnation} */
    public static int of(final long incarnation) {
        return 1 + Math.floorMod(incarnation, NOBODY - 1);
    }

    /** {@return whether a keepalive of an incarnation counts} */
    public static boolean admits(final int claim, final long incarnation) {
        return claim == ANYBODY || claim == of(incarnation);
    }
}
