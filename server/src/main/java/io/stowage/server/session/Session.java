package io.stowage.server.session;

import io.stowage.codecs.Role;
import io.stowage.codecs.wire.SessionProof;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A client session of a standalone server: its identity, state and reply channel. Confined to the server thread. */
public final class Session implements SessionIdentity {
    private final long id;
    private final Origin origin;
    private final ConnectAttempt attempt;
    private final ReplyChannel replies;

    private SessionState state = SessionState.CONNECTING;
    private @Nullable EndReason endReason;
    private @Nullable Refusal refusal;
    private @Nullable AuthenticatedClient client;
    private ClientOrigin clientOrigin = ClientOrigin.UNKNOWN;

    private byte[] nonce = new byte[0];

    private long lastReceivedNs;
    private long deadlineNs;
    private boolean isAwaitingClient;
    private long awaitingSinceNs;
    private boolean hasPendingWork;
    private boolean hadSubscriber = true;
    private long subscriberLostNs;

    /**
     * Creates a session in the CONNECTING state.
     *
     * @param id a positive ID, unique since the server started.
     * @param memory the pool for its reply queue.
     */
    Session(final long id, final Origin origin, final ConnectAttempt attempt, final ReplyBufferPool memory) {
        this.id = id;
        this.origin = origin;
        this.attempt = attempt;
        this.replies = new ReplyChannel(memory);
    }

    /** Returns the positive session ID used in the log and on the wire. */
    public long id() {
        return id;
    }

    @Override
    public Role role() {
        return attempt.claim().role();
    }

    @Override
    public int sender() {
        return attempt.claim().sender();
    }

    public SessionState state() {
        return state;
    }

    /** Returns whether the session is {@link SessionState#OPEN}, and so may send requests. */
    public boolean isOpen() {
        return state == SessionState.OPEN;
    }

    /** Records that a frame has arrived, which restarts the session timeout. */
    public void onFrameReceived(final long nowNs) {
        lastReceivedNs = nowNs;
    }

    /** Returns who opened the session. Call only once it is open. */
    public AuthenticatedClient client() {
        return Objects.requireNonNull(client, "the session is not authenticated");
    }

    void client(final AuthenticatedClient value) {
        client = value;
    }

    /** Returns the client's name and address for the audit trail. */
    public ClientOrigin clientOrigin() {
        return clientOrigin;
    }

    void clientOrigin(final ClientOrigin value) {
        clientOrigin = value;
    }

    Share share() {
        return new Share(role(), clientOrigin, sender());
    }

    Origin origin() {
        return origin;
    }

    ConnectAttempt attempt() {
        return attempt;
    }

    @Nullable
    EndReason endReason() {
        return endReason;
    }

    @Nullable
    Refusal refusal() {
        return refusal;
    }

    void refuse(final Refusal why) {
        refusal = why;
    }

    long lastReceivedNs() {
        return lastReceivedNs;
    }

    long deadlineNs() {
        return deadlineNs;
    }

    void deadlineNs(final long value) {
        deadlineNs = value;
    }

    /**
     * Returns whether the server has been waiting for longer than the duration {@code timeNs} for the client's next
     * handshake step. It is false while the handshake is still queued.
     */
    boolean isWaitingFor(final long timeNs, final long nowNs) {
        return isAwaitingClient && nowNs - awaitingSinceNs > timeNs;
    }

    void startAwaitingClient(final long nowNs) {
        isAwaitingClient = true;
        awaitingSinceNs = nowNs;
    }

    ReplyChannel replies() {
        return replies;
    }

    /** Checks the response channel, and returns whether all checks for at least {@code timeNs} found no subscriber. */
    boolean lacksSubscriberFor(final long timeNs, final long nowNs) {
        if (hadSubscriber) {
            subscriberLostNs = nowNs;
        }
        hadSubscriber = replies.isConnected();
        return !hadSubscriber && nowNs - subscriberLostNs >= timeNs;
    }

    byte[] nonce() {
        return nonce;
    }

    void nonce(final byte[] value) {
        if (value.length != SessionProof.NONCE_LENGTH) {
            throw new IllegalArgumentException("a nonce has " + SessionProof.NONCE_LENGTH + " bytes");
        }
        nonce = value;
    }

    /**
     * Returns whether the session is polled in each duty cycle, because it is connecting, ending or has queued frames.
     */
    boolean hasPendingWork() {
        return hasPendingWork;
    }

    void hasPendingWork(final boolean value) {
        hasPendingWork = value;
    }

    /**
     * Changes the session's state. Returns false, and changes nothing, if {@link SessionState} does not allow the
     * transition.
     *
     * @param why the reason if the session is ending, or null; only the first is kept.
     */
    boolean transitionTo(final SessionState next, final @Nullable EndReason why) {
        if (!state.mayBecome(next)) {
            return false;
        }
        state = next;
        if (endReason == null) {
            endReason = why;
        }
        return true;
    }

    @Override
    public String toString() {
        return "session " + id + " of " + role() + (sender() == 0 ? "" : " " + Integer.toUnsignedString(sender()));
    }
}
