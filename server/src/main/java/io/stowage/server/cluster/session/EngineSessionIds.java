package io.stowage.server.cluster.session;

import io.stowage.codecs.Role;
import io.stowage.engine.state.FeatureLevel;

/**
 * Maps sessions to the 64-bit session IDs that a member's journal and engine use. A chunk's session with a higher ID
 * supersedes its others, so Aeron sessions and datagram sessions must be numbered in one order:
 *
 * <pre>
 *   session of a chunk   upper 32 bits                                   lower 32 bits
 *   Aeron                Aeron Cluster session ID                        zero
 *   datagram             newest Aeron Cluster session ID when it opened  a counter, from 1
 * </pre>
 *
 * <p>Other roles, and all sessions below feature level 2, use the Aeron Cluster session ID unchanged.
 *
 * <p>Batched sessions have no such ID, so they are numbered in the order of the log, from {@link #FIRST_ASSIGNED}. An
 * extent manager's higher ID also supersedes its others. After the first batched session, its Aeron sessions therefore
 * get their IDs from the same sequence.
 */
public final class EngineSessionIds {
    /** Above the IDs of Aeron Cluster, which must already fit into 31 bits for the chunks' sessions. */
    static final long FIRST_ASSIGNED = 3_000_000_001L;

    private EngineSessionIds() {}

    /**
     * Returns the engine's session ID for an Aeron Cluster session. That is Aeron's session ID, shifted into the upper
     * 32 bits if the client is a chunk and the feature level {@code level} is at least 2.
     */
    public static long ofStream(final ClusterSession session, final int level) {
        return session.role() == Role.CHUNK && level >= FeatureLevel.V0_2
                ? session.id() << Integer.SIZE
                : session.engineId();
    }

    /**
     * Returns the engine's session ID for a chunk's datagram session.
     *
     * @param newestStream the newest Aeron Cluster session ID, which becomes the upper 32 bits.
     * @param count the sequence number of the datagram session, which becomes the lower 32 bits.
     */
    public static long ofDatagrams(final long newestStream, final int count) {
        return newestStream << Integer.SIZE | Integer.toUnsignedLong(count);
    }

    /**
     * Returns whether the engine session ID {@code number} belongs to a chunk's datagram session, in which case both of
     * its halves are non-zero.
     */
    static boolean isDatagramSession(final long number) {
        return number >>> Integer.SIZE != 0 && (int) number != 0;
    }

    /**
     * Returns the Aeron Cluster session ID for the engine session ID {@code number}, which must not be that of a
     * datagram session.
     */
    static long clusterSessionId(final long number) {
        return number >>> Integer.SIZE == 0 ? number : number >>> Integer.SIZE;
    }
}
