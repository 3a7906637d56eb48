package io.stowage.client;

import io.stowage.codecs.ChunksReplyDecoder;
import io.stowage.codecs.ConfigReplyDecoder;
import io.stowage.codecs.LicenceReplyDecoder;
import io.stowage.codecs.MemberListReplyDecoder;
import io.stowage.codecs.NodesReplyDecoder;
import io.stowage.codecs.PoolConfigReplyDecoder;
import io.stowage.codecs.PoolsReplyDecoder;
import io.stowage.codecs.Reason;
import io.stowage.codecs.ReservationsReplyDecoder;
import io.stowage.codecs.ReserveForAllocationReplyDecoder;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.StatusReplyDecoder;
import org.agrona.DirectBuffer;

/**
 * Receives the replies, events and connection changes of an {@code OperatorClient}. Every command and query completes
 * with exactly one result callback. Decoders are valid only during the call.
 *
 * <p>In a paged reply, {@code next()} is the value to pass as {@code after} for the next page, or 0 on the last page.
 */
public interface OperatorListener {
    /**
     * Called with each raw reply before it is decoded.
     *
     * @param correlationId the id of the command or query.
     * @param templateId the SBE template id of the reply.
     * @param buffer the buffer that holds the frame; valid only during the call.
     * @param offset the byte offset of its message header.
     * @param length the length of the frame in bytes.
     * @return true if the listener has handled the reply, in which case no other callback is made for it.
     */
    default boolean onReplyFrame(
            final long correlationId,
            final int templateId,
            final DirectBuffer buffer,
            final int offset,
            final int length) {
        return false;
    }

    /**
     * Called with a reply that has no more specific callback: the success or refusal of a command, or the refusal of a
     * query.
     *
     * @param correlationId the id of the command or query.
     * @param result the result code.
     * @param reason the detailed reason for the result.
     * @param expected the value that the server expected or required; its meaning depends on the reason.
     * @param found the value that the server found; its meaning depends on the reason.
     * @param position the log position of the reply.
     * @param id the id of the node, chunk or pool that the reply refers to; 0 if none.
     */
    default void onReply(
            final long correlationId,
            final ResultCode result,
            final Reason reason,
            final long expected,
            final long found,
            final long position,
            final int id) {}

    /**
     * Called when a command's outcome is unknown, because it timed out, the session was lost, or the leader changed.
     * The command may or may not have taken effect.
     *
     * @param correlationId the id of the command or query.
     */
    default void onUnknown(final long correlationId) {}

    /**
     * Called with the reply to a query for chunks.
     *
     * @param correlationId the id of the query.
     * @param reply one page of the result.
     */
    default void onChunks(final long correlationId, final ChunksReplyDecoder reply) {}

    /**
     * Called with the reply to a query for nodes.
     *
     * @param correlationId the id of the query.
     * @param reply one page of the result.
     */
    default void onNodes(final long correlationId, final NodesReplyDecoder reply) {}

    /**
     * Called with the reply to a query for pools.
     *
     * @param correlationId the id of the query.
     * @param reply one page of the result.
     */
    default void onPools(final long correlationId, final PoolsReplyDecoder reply) {}

    /**
     * Called with the cluster's health and totals.
     *
     * @param correlationId the id of the query.
     * @param reply the complete status.
     */
    default void onStatus(final long correlationId, final StatusReplyDecoder reply) {}

    /**
     * Called with the cluster-wide settings.
     *
     * @param correlationId the id of the query.
     * @param reply the values of all settings.
     */
    default void onConfig(final long correlationId, final ConfigReplyDecoder reply) {}

    /**
     * Called with one page of the settings that pools override.
     *
     * @param correlationId the id of the query.
     * @param reply the pools' own values.
     */
    default void onPoolConfig(final long correlationId, final PoolConfigReplyDecoder reply) {}

    /**
     * Called with the reply to a licence query.
     *
     * @param correlationId the id of the query.
     * @param reply the limits and the current usage.
     */
    default void onLicence(final long correlationId, final LicenceReplyDecoder reply) {}

    /**
     * Called with the host on which each cluster member should run.
     *
     * @param correlationId the id of the query.
     * @param reply the member list.
     */
    default void onMemberList(final long correlationId, final MemberListReplyDecoder reply) {}

    /**
     * Called with the outstanding reservations of an extent manager.
     *
     * @param correlationId the id of the query.
     * @param reply the reservations, grouped by space version.
     */
    default void onReservations(final long correlationId, final ReservationsReplyDecoder reply) {}

    /**
     * Called with the chunks that were reserved on behalf of an extent manager.
     *
     * @param correlationId the id of the command.
     * @param reply the result for each item of the request.
     */
    default void onReserved(final long correlationId, final ReserveForAllocationReplyDecoder reply) {}

    /**
     * Called when the topology has changed. Events are lost during a disconnection or a leader change, so query the
     * state afterwards.
     *
     * @param topologyVersion the new topology version.
     * @param nodeMapVersion the version of the set of nodes.
     */
    default void onTopologyChanged(final long topologyVersion, final long nodeMapVersion) {}

    /**
     * Called when the topology has been unchanged for {@code TOPOLOGY_STABLE_MS}.
     *
     * @param topologyVersion the version that is stable.
     * @param nodeMapVersion the version of the set of nodes.
     */
    default void onTopologyStable(final long topologyVersion, final long nodeMapVersion) {}

    /**
     * Called when a node's maintenance starts, ends or gets a new end time, regardless of which client caused it.
     *
     * @param node the node id.
     * @param isOn whether the node is in maintenance now.
     * @param untilMs the end time, in milliseconds of the log's clock; 0 if there is none.
     */
    default void onMaintenanceChanged(final int node, final boolean isOn, final long untilMs) {}

    /**
     * Called with the raw frame of every event, after the event's specific callback if it has one.
     *
     * @param templateId the SBE template id of the event.
     * @param buffer the buffer that holds the frame; valid only during the call.
     * @param offset the byte offset of its message header.
     * @param length the length of the frame in bytes.
     */
    default void onEvent(final int templateId, final DirectBuffer buffer, final int offset, final int length) {}

    /**
     * Called when the cluster has a new leader. The session continues with it automatically. Unanswered queries and
     * commands that are safe to repeat are resent once; the others end with {@link #onUnknown} right after this call.
     *
     * @param memberId the id of the new leader.
     */
    default void onLeaderChange(final int memberId) {}

    /**
     * Called when a session has opened, so that commands can be sent.
     *
     * @param session the new session.
     */
    default void onConnected(final StowageClient session) {}

    /**
     * Called when the session is lost or a connection attempt fails. The client retries unless the failure is final.
     *
     * @param failure the cause, with a one-line message.
     * @param isFinal true if the refusal is permanent and the client has stopped retrying.
     */
    default void onDisconnected(final StowageException failure, final boolean isFinal) {}
}
