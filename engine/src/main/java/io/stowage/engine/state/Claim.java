package io.stowage.engine.state;

/**
 * Encodes which process may send a chunk's keepalives. A keepalive carries no address, so it confirms the registered
 * address only if it comes from the process that registered it.
 *
 * <p>A claim has 16 bits: a fingerprint of that process's incarnation, or one of the two constants.
 */
public final class Claim {
    /**
     * Keepalives are accepted from any process, because no daemon that stores the ID on its disk has registered the
     * chunk.
     */
    public static final int ANYBODY = 0;

    /**
     * Keepalives are refused until a process registers the chunk again, because the disk stores its ID and may have
     * moved.
     */
    public static final int NOBODY = 0xFFFF;

    private Claim() {}

    /**
     * {@return the 16-bit fingerprint of an incarnation (restart counter), which names the process allowed to send
     * keepalives}
     */
    public static int of(final long incarnation) {
        return 1 + Math.floorMod(incarnation, NOBODY - 1);
    }

    /**
     * {@return whether a process may send a chunk's keepalives: the chunk's {@code claim} is {@link #ANYBODY}, or the
     * fingerprint of the process's {@code incarnation} (restart counter)}
     */
    public static boolean admits(final int claim, final long incarnation) {
        return claim == ANYBODY || claim == of(incarnation);
    }
}
