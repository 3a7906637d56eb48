package io.stowage.client.chunk;

import io.stowage.client.ChunkClient;
import io.stowage.codecs.AdminState;
import io.stowage.codecs.FindPeersReplyDecoder;
import io.stowage.codecs.Health;
import io.stowage.codecs.Isolation;
import io.stowage.codecs.Reason;
import io.stowage.codecs.ResultCode;
import org.agrona.DirectBuffer;

/**
 * Receives the replies and events of a chunk's client. All methods are called from {@code poll()}, and must not call
 * {@code poll()} themselves.
 */
public interface ChunkListener {
    /**
     * Called when registration has succeeded, also if the chunk was already registered.
     *
     * @param chunk the chunk id, which should be stored with the data.
     * @param node the id of its node.
     */
    default void onRegistered(final int chunk, final int node) {}

    /**
     * Called when the server has acknowledged a keepalive.
     *
     * @param fence the acknowledgement's fence, a log position that later keepalives send back to show how recent their
     *     measurement is.
     * @param health the chunk's health as the server sees it.
     * @param adminState whether the chunk is in service, being drained, or removed.
     * @param isolation why the chunk is excluded from placement although it is alive, or {@code NONE}.
     */
    default void onAck(final long fence, final Health health, final AdminState adminState, final Isolation isolation) {}

    /**
     * Called when the server has accepted a keepalive but ignored the capacity that exceeds the licence. {@link #onAck}
     * follows.
     *
     * @param licensedBytes the raw capacity that the licence covers.
     * @param wantedBytes the raw capacity that the cluster would have with all of this chunk's capacity.
     */
    default void onUnlicensed(final long licensedBytes, final long wantedBytes) {}

    /**
     * Called when the cluster's enabled capabilities first become known, and whenever they change.
     *
     * @param enabled the bit mask of enabled capabilities.
     */
    default void onCapabilities(final long enabled) {}

    /**
     * Called when the topology or the set of nodes has changed, so that any cached copy should be fetched again.
     *
     * @param topologyVersion the version of the zones, racks, bricks and node positions.
     * @param nodeMapVersion the version of the set of nodes.
     */
    default void onTopology(final long topologyVersion, final long nodeMapVersion) {}

    /**
     * Called with the peers that this node should probe, in reply to {@link ChunkClient#findPeers}.
     *
     * @param peers the peers; valid only during the call.
     */
    default void onPeers(final FindPeersReplyDecoder.PeersDecoder peers) {}

    /**
     * Called when a registration or keepalive was refused. The client retries automatically.
     *
     * @param result the result code.
     * @param reason the detailed reason.
     * @param expected the limit or value that the server expected; its meaning depends on the reason.
     * @param found the value that the server found; its meaning depends on the reason.
     */
    default void onRefused(final ResultCode result, final Reason reason, final long expected, final long found) {}

    /**
     * Called when the server has refused this chunk permanently, for example because a newer incarnation exists, it
     * belongs to another cluster, or it was removed. The client sends no further registrations or keepalives.
     *
     * @param result the result code.
     * @param reason the detailed reason.
     * @param expected the limit or value that the server expected; its meaning depends on the reason.
     * @param found the value that the server found; its meaning depends on the reason.
     */
    default void onStopped(final ResultCode result, final Reason reason, final long expected, final long found) {}

    /**
     * Called when the cluster has a new leader. The session continues with it automatically. Earlier fences (log
     * positions that date the space measurements) are discarded, and the next acknowledgement supplies a new one.
     *
     * @param memberId the id of the new leader.
     */
    default void onLeaderChange(final int memberId) {}

    /**
     * Called for any event that has no callback of its own.
     *
     * @param templateId the SBE template id of the message.
     * @param buffer the buffer that holds the frame; valid only during the call.
     * @param offset the byte offset of its message header.
     * @param length the length of the frame in bytes.
     */
    default void onEvent(final int templateId, final DirectBuffer buffer, final int offset, final int length) {}
}
