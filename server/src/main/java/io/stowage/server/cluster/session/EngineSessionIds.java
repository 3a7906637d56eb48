package io.stowage.server.cluster.session;

import io.stowage.codecs.Role;
import io.stowage.engine.state.FeatureLevel;

/**
 * Maps sessions to the session IDs that a member's journal and engine use. A chunk's session with a higher ID
 * supersedes its others, so Aeron sessions and datagram sessions must be numbered in one order:
 *
 * <pre>
 *   Aeron session of a chunk               cluster session ID &lt;&lt; 32
 *   datagram session of a chunk            newest cluster session ID at its opening &lt;&lt; 32 | counter, from 1
 *   other roles, or below feature level 2  cluster session ID
 * </pre>
 */
public final class EngineSessionIds {
    private EngineSessionIds() {}

    /** Returns the engine's session ID for an Aeron Cluster session. */
    public static long ofStream(final ClusterSession session, final int level) {
        return session.role() == Role.CHUNK && level >= FeatureLevel.V0_2 ? session.id() << Integer.SIZE : session.id();
    }

    /** Returns the engine's session ID for a datagram session. */
    public static long ofDatagrams(final long newestStream, final int count) {
        return newestStream << Integer.SIZE | Integer.toUnsignedLong(count);
    }

    /** Returns whether an engine session ID belongs to a datagram session. */
    static boolean isDatagramSession(final long number) {
        return number >>> Integer.SIZE != 0 && (int) number != 0;
    }

    /** Returns the Aeron Cluster session ID for an engine session ID, which must not be that of a datagram session. */
    static long clusterSessionId(final long number) {
        return number >>> Integer.SIZE == 0 ? number : number >>> Integer.SIZE;
    }
}
