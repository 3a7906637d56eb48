package io.stowage.server.cluster.session;

import io.aeron.ChannelUri;
import io.aeron.CommonContext;
import io.aeron.cluster.client.AeronCluster;
import io.aeron.cluster.codecs.MessageHeaderEncoder;
import io.aeron.cluster.codecs.SessionMessageHeaderEncoder;
import io.aeron.cluster.service.ClientSession;
import io.stowage.codecs.Role;
import io.stowage.codecs.wire.LocalReplyStream;
import io.stowage.server.relay.RelayedClient;
import io.stowage.server.session.AccessControl;
import io.stowage.server.session.AuthenticatedClient;
import io.stowage.server.session.ClientIdentity;
import io.stowage.server.session.ClientOrigin;
import io.stowage.server.session.ReplyBufferPool;
import io.stowage.server.session.ReplyChannel;
import io.stowage.server.session.ResponseChannel;
import io.stowage.server.session.SessionIdentity;
import io.stowage.server.session.Share;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * A client session in a cluster. Every member knows its identity and whether its connect request was accepted, because
 * these determine how its commands are handled. Only the leader has a reply channel. Confined to the service thread.
 */
public final class ClusterSession implements SessionIdentity {
    /** The outcome of the session's connect request. Snapshots store the ordinals, so the order is fixed. */
    public enum State {
        /** No connect request has arrived yet. */
        NEW,
        /** Accepted: the session may send requests. */
        OPEN,
        /** Refused: the client is sent the reason, and the session is closed. */
        REFUSED
    }

    private static final int NOT_BATCHED = 0;
    private static final int UNKNOWN_VERSION = Integer.MAX_VALUE;

    private final long id;
    private final int clientNumber;
    private final int responseStreamId;
    private final Principal principal;
    private final ClientOrigin origin;
    private final UnsafeBuffer egressHeader = new UnsafeBuffer(new byte[AeronCluster.SESSION_HEADER_LENGTH]);
    private final SessionMessageHeaderEncoder headerEncoder = new SessionMessageHeaderEncoder();
    private final @Nullable ResponseChannel channel;

    private State state = State.NEW;
    private long engineId;
    private long refusedAtMs;
    private int schemaVersion = UNKNOWN_VERSION;
    private @Nullable AuthenticatedClient authenticated;
    private @Nullable ReplyChannel replies;
    private boolean hasPendingWork;
    private boolean mustEnd;
    private boolean isInherited;

    public ClusterSession(final ClientSession client, final Principal principal) {
        this.id = client.id();
        this.engineId = id;
        this.clientNumber = NOT_BATCHED;
        this.responseStreamId = client.responseStreamId();
        this.principal = principal;
        this.channel = ResponseChannel.parse(isRelayed() ? CommonContext.IPC_CHANNEL : client.responseChannel());
        // Aeron Cluster hides a client's source address, but the client has answered a challenge on its response
        // channel.
        this.origin = principal.isRelay()
                ? principal.origin()
                : principal.origin().orAeron(channel == null ? endpointOf(client.responseChannel()) : channel.host());
        headerEncoder
                .wrapAndApplyHeader(egressHeader, 0, new MessageHeaderEncoder())
                .clusterSessionId(client.id());
    }

    /** Creates the open session of a client that travels in batches. */
    public ClusterSession(final long id, final int clientNumber, final RelayedClient client) {
        this.id = id;
        this.engineId = id;
        this.clientNumber = clientNumber;
        this.responseStreamId = 0;
        this.principal = Principal.of(client);
        this.channel = null;
        this.origin = client.origin();
        this.state = State.OPEN;
        headerEncoder.wrapAndApplyHeader(egressHeader, 0, new MessageHeaderEncoder());
    }

    /** Returns the endpoint of a channel that is not acceptable. Commands can arrive before its session is closed. */
    private static String endpointOf(final String channel) {
        try {
            return ChannelUri.parse(channel).get(CommonContext.ENDPOINT_PARAM_NAME, channel);
        } catch (final IllegalArgumentException e) {
            return channel;
        }
    }

    public long id() {
        return id;
    }

    /** Returns the ID that {@link ClusterSessions} has assigned for the engine, or else the session's own. */
    public long engineId() {
        return engineId;
    }

    public void engineId(final long value) {
        engineId = value;
    }

    /** Returns whether the session travels in the leader's batches, and so is unknown to Aeron Cluster. */
    public boolean isBatched() {
        return clientNumber != NOT_BATCHED;
    }

    /** Returns the number by which batches name the session. */
    public int clientNumber() {
        return clientNumber;
    }

    /** Returns whether the TLS listener of the leader at that time opened the session. */
    boolean isRelayed() {
        return principal.isRelay();
    }

    int responseStreamId() {
        return isRelayed() ? LocalReplyStream.of(id()) : responseStreamId;
    }

    @Override
    public Role role() {
        return principal.role();
    }

    @Override
    public int sender() {
        return principal.sender();
    }

    /** Returns the response channel that the client requested, or null if it is not acceptable. */
    @Nullable
    ResponseChannel channel() {
        return channel;
    }

    /** Returns whether the client's release has yet to be learnt. The TLS listener knows those of its own clients. */
    public boolean lacksSchemaVersion() {
        return schemaVersion == UNKNOWN_VERSION && isOpen() && !isRelayed() && role() != Role.MEMBER;
    }

    public void schemaVersion(final int value) {
        schemaVersion = value;
        authenticated = null;
    }

    /** Returns whether this member still accepts the secret with which the session was opened. Only the leader asks. */
    public boolean hasValidSecret(final AccessControl access) {
        if (isBatched()) {
            return true; // The TLS listener checks its clients' credentials.
        }
        if (authenticated == null) {
            authenticated = access.clients()
                    .add(
                            ClientIdentity.ofSecret(principal.credential(), role(), principal.secretId()),
                            role(),
                            "",
                            schemaVersion);
        }
        return access.check(authenticated) == null;
    }

    /** Returns the client's name and address for the audit trail. */
    public ClientOrigin origin() {
        return origin;
    }

    Share share() {
        return new Share(role(), origin, sender());
    }

    public State state() {
        return state;
    }

    public boolean isOpen() {
        return state == State.OPEN;
    }

    /** Returns the log time at which the session's connect request was refused, or 0 if it was not. */
    public long refusedAtMs() {
        return refusedAtMs;
    }

    void open() {
        state = State.OPEN;
    }

    void refuse(final long timestampMs) {
        state = State.REFUSED;
        refusedAtMs = timestampMs;
    }

    /** Sets the session's handshake state, and the time of its refusal if any, to the values saved in a snapshot. */
    public void restore(final State saved, final long savedRefusedAtMs) {
        state = saved;
        refusedAtMs = savedRefusedAtMs;
    }

    /** Returns the reply channel, which may still be opening, or null on a follower or once the session has closed. */
    @Nullable
    ReplyChannel replies() {
        return replies;
    }

    /** Creates the session's reply channel, which the caller must open. */
    ReplyChannel attachReplies(final ReplyBufferPool memory, final long leadershipTermId) {
        headerEncoder.leadershipTermId(leadershipTermId);
        final ReplyChannel begun = new ReplyChannel(memory, egressHeader);
        replies = begun;
        mustEnd = false;
        return begun;
    }

    /**
     * Marks the session as opened before this member became the leader. If it is then closed as timed out, this member
     * notifies the client, which Aeron Cluster would not do.
     */
    void inherit() {
        isInherited = true;
    }

    boolean isInherited() {
        return isInherited;
    }

    /**
     * Detaches the reply channel without closing it, and clears the marks for pending work and for closing the session.
     */
    void detachReplies() {
        replies = null;
        hasPendingWork = false;
        mustEnd = false;
    }

    void leadershipTermId(final long value) {
        headerEncoder.leadershipTermId(value);
    }

    void timestampMs(final long value) {
        headerEncoder.timestamp(value);
    }

    /**
     * Returns whether the session is on the leader's list of sessions to poll, because its reply channel is still
     * opening or has queued frames.
     */
    boolean hasPendingWork() {
        return hasPendingWork;
    }

    void hasPendingWork(final boolean value) {
        hasPendingWork = value;
    }

    /** Returns whether the leader has marked the session to be closed. */
    boolean mustEnd() {
        return mustEnd;
    }

    void endLater() {
        mustEnd = true;
    }

    @Override
    public String toString() {
        return "session " + id() + " of " + role() + (sender() == 0 ? "" : " " + Integer.toUnsignedString(sender()));
    }
}
