package io.stowage.sim.simulation;

import io.stowage.codecs.CommandHeaderDecoder;
import io.stowage.codecs.KeepAliveDecoder;
import io.stowage.codecs.MessageHeaderDecoder;
import io.stowage.codecs.ReserveForAllocationReplyDecoder;
import io.stowage.codecs.ReserveForRepositionReplyDecoder;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.Role;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Map;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Checks S7 (fencing): the engine refuses commands from another cluster, from a client's earlier incarnation (before a
 * restart), and from a session older than the newest one that the incarnation has used. It must refuse no other command
 * as {@code FENCED}.
 */
public final class FenceCheck {
    private static final long NO_SESSION = 0;

    /** A client's newest incarnation known to the engine, and the session that it last used. */
    private record KnownClient(long incarnation, long session) {}

    private static final KnownClient UNKNOWN = new KnownClient(0, NO_SESSION);

    private final Map<Role, Map<Integer, KnownClient>> known = new EnumMap<>(Role.class);

    /**
     * Returns whether the engine must refuse a command, because it names another cluster, or comes from an earlier
     * process or an older session of its sender.
     */
    public boolean mustBeRefused(final long sessionId, final byte[] frame) {
        final CommandHeaderDecoder header = header(frame);
        return namesAnotherCluster(header) || isOlder(sessionId, frame, header);
    }

    /**
     * Checks that a command from another cluster or from an outdated process or session was refused, and that no other
     * got {@code FENCED}. An accepted extent manager command or chunk keepalive makes its process and session the
     * sender's newest.
     */
    public void onAnswered(final long sessionId, final byte[] frame, final byte[] reply) {
        final ResultCode result = FrameFields.result(reply);
        final CommandHeaderDecoder header = header(frame);
        if (namesAnotherCluster(header)) {
            require(
                    result == ResultCode.WRONG_CLUSTER,
                    "WRONG_CLUSTER for a command of another cluster",
                    header,
                    reply);
        } else if (isOlder(sessionId, frame, header)) {
            require(
                    result == ResultCode.FENCED || (result == ResultCode.MALFORMED && header.incarnation() < 1),
                    "FENCED for a command of an older incarnation or session",
                    header,
                    reply);
        } else {
            require(result != ResultCode.FENCED, "no fence for the newest incarnation and session", header, reply);
            if (isAccepted(reply) && isSubjectToFencing(frame, header)) {
                remember(header, sessionId);
            }
        }
    }

    /**
     * Forgets the newest process and session of the removed extent manager or chunk with ID {@code sender}, so that
     * none of its commands counts as outdated.
     */
    void forget(final Role role, final int sender) {
        known.computeIfAbsent(role, absent -> new HashMap<>()).remove(sender);
    }

    /** Forgets all clients, after the server has lost its state. */
    public void forgetAll() {
        known.clear();
    }

    /** Forgets the session IDs, which are meaningless after a server restart. */
    public void forgetSessions() {
        known.values()
                .forEach(of -> of.replaceAll((sender, client) -> new KnownClient(client.incarnation(), NO_SESSION)));
    }

    private void remember(final CommandHeaderDecoder header, final long sessionId) {
        final KnownClient before = knownOf(header);
        known.computeIfAbsent(header.role(), absent -> new HashMap<>())
                .put(
                        (int) header.sender(),
                        new KnownClient(header.incarnation(), sessionId == NO_SESSION ? before.session() : sessionId));
    }

    private boolean isOlder(final long sessionId, final byte[] frame, final CommandHeaderDecoder header) {
        final KnownClient client = knownOf(header);
        return isSubjectToFencing(frame, header)
                && (header.incarnation() < client.incarnation()
                        || (sessionId != NO_SESSION
                                && header.incarnation() == client.incarnation()
                                && sessionId < client.session()));
    }

    /**
     * Returns whether the command is subject to fencing: any command of an extent manager, but only the keepalives of a
     * chunk. A registration has the same effect whichever client sends it, and may carry a former ID.
     */
    private static boolean isSubjectToFencing(final byte[] frame, final CommandHeaderDecoder header) {
        return header.role() == Role.EXTENT_MANAGER
                || (header.role() == Role.CHUNK && FrameFields.templateId(frame) == KeepAliveDecoder.TEMPLATE_ID);
    }

    /**
     * Returns whether a reply implies that the engine has recorded the sender's process and session: it is OK or
     * PARTIAL, or is a reservation reply, even one that grants nothing.
     */
    private static boolean isAccepted(final byte[] reply) {
        final int templateId = FrameFields.templateId(reply);
        return FrameFields.isOk(reply)
                || FrameFields.result(reply) == ResultCode.PARTIAL
                || templateId == ReserveForAllocationReplyDecoder.TEMPLATE_ID
                || templateId == ReserveForRepositionReplyDecoder.TEMPLATE_ID;
    }

    private KnownClient knownOf(final CommandHeaderDecoder header) {
        return known.getOrDefault(header.role(), Map.of()).getOrDefault((int) header.sender(), UNKNOWN);
    }

    private static boolean namesAnotherCluster(final CommandHeaderDecoder header) {
        return header.clusterHigh() != World.CLUSTER_HIGH || header.clusterLow() != World.CLUSTER_LOW;
    }

    private static CommandHeaderDecoder header(final byte[] frame) {
        return new CommandHeaderDecoder().wrap(new UnsafeBuffer(frame), MessageHeaderDecoder.ENCODED_LENGTH);
    }

    private static void require(
            final boolean holds, final String expected, final CommandHeaderDecoder header, final byte[] reply) {
        if (!holds) {
            throw new InvariantBroken(
                    "S7",
                    header.role() + " " + header.sender() + ": expected " + expected + ", found "
                            + FrameFields.result(reply));
        }
    }
}
