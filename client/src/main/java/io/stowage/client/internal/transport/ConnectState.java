package io.stowage.client.internal.transport;

/**
 * The steps of a connection attempt, in order. Any step may lead to {@link #FAILED}.
 *
 * <pre>
 *  ADD_SUBSCRIPTION -&gt; AWAIT_SUBSCRIPTION -&gt; ADD_PUBLICATION -&gt; AWAIT_PUBLICATION -&gt; SEND_CONNECT_REQUEST
 *      -&gt; AWAIT_CHALLENGE -&gt; SEND_CHALLENGE_RESPONSE -&gt; AWAIT_SESSION_EVENT -&gt; DONE
 * </pre>
 *
 * With a cluster, a redirect from a follower takes the attempt from {@link #AWAIT_CHALLENGE} back to
 * {@link #AWAIT_PUBLICATION}. If the leader requires no authentication, the attempt skips to
 * {@link #AWAIT_SESSION_EVENT}.
 */
public enum ConnectState {
    /** The client is about to add the subscription for replies. */
    ADD_SUBSCRIPTION(0),

    /** Waiting for the media driver to set up the subscription and, for UDP, to bind a port. */
    AWAIT_SUBSCRIPTION(1),

    /** The client is about to add the publication to the server. */
    ADD_PUBLICATION(2),

    /** Waiting for the media driver to set up the publication, and for it to connect to a server. */
    AWAIT_PUBLICATION(3),

    /** The client is about to send the connect request. */
    SEND_CONNECT_REQUEST(4),

    /** Waiting for the server to open its publication for replies and send an authentication challenge. */
    AWAIT_CHALLENGE(5),

    /** The client is about to answer the challenge with a proof that it knows the secret. */
    SEND_CHALLENGE_RESPONSE(6),

    /** Waiting for the server to accept or refuse the session. */
    AWAIT_SESSION_EVENT(7),

    /** The session is open. */
    DONE(8),

    /** The session could not be opened, and the attempt's resources are closed. */
    FAILED(9);

    private final int code;

    ConnectState(final int code) {
        this.code = code;
    }

    /** {@return the stable numeric code of this state, from 0 to 9} */
    public int code() {
        return code;
    }
}
