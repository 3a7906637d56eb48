package io.stowage.client.internal.cluster;

import io.aeron.security.CredentialsSupplier;
import io.stowage.client.StowageException;
import io.stowage.client.internal.transport.Handshake;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Authenticates a client to a cluster, by sending the frames of {@link Handshake} as Aeron Cluster credentials and
 * challenge responses. Only a proof of the secret is sent, never the secret itself.
 */
@SuppressWarnings("doclint:missing")
public final class HandshakeCredentials implements CredentialsSupplier {
    private static final String NO_RESPONSE_CHANNEL = "";
    private static final int NO_RESPONSE_STREAM = 0;

    private final Handshake handshake;
    private boolean isChallenged;
    private int requests;

    public HandshakeCredentials(final Handshake handshake) {
        this.handshake = handshake;
    }

    /** Returns whether the leader has answered the latest connect request with an authentication challenge. */
    boolean isChallenged() {
        return isChallenged;
    }

    /** Returns the number of connect requests made so far, one for each time that a member was reached. */
    int requests() {
        return requests;
    }

    @Override
    public byte[] encodedCredentials() {
        isChallenged = false;
        requests++;
        return copy(handshake.encodeConnectRequest(NO_RESPONSE_STREAM, NO_RESPONSE_CHANNEL));
    }

    @Override
    public byte[] onChallenge(final byte[] encodedChallenge) {
        isChallenged = true;
        if (!handshake.onChallenge(new UnsafeBuffer(encodedChallenge))) {
            throw new StowageException(
                    "the cluster's authentication challenge is not from Stowage; check the hosts and ports");
        }
        return copy(handshake.encodeChallengeResponse());
    }

    private byte[] copy(final int length) {
        final byte[] frame = new byte[length];
        handshake.buffer().getBytes(0, frame);
        return frame;
    }
}
