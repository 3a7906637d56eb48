package io.stowage.client;

import io.aeron.security.CredentialsSupplier;
import io.stowage.codecs.Role;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Authenticates a client to a cluster, by sending the frames of {@link Handshake} as Aeron Cluster credentials and
 * challenge responses. Only a proof of the secret is sent, never the secret itself.
 */
public final class ClusterCredentials implements CredentialsSupplier {
    private static final String NO_RESPONSE_CHANNEL = "";
    private static final int NO_RESPONSE_STREAM = 0;

    private final Handshake handshake;
    private boolean isChallenged;
    private int requests;

    ClusterCredentials(final Handshake handshake) {
        this.handshake = handshake;
    }

    /**
     * Creates operator credentials for a tool that uses Aeron Cluster directly and opens no Stowage session, such as a
     * backup.
     *
     * @param secret the operator role's secret; empty if the cluster requires none.
     * @return the credentials, which are not thread-safe.
     */
    public static CredentialsSupplier ofOperator(final byte[] secret) {
        final SessionContext context = new SessionContext().role(Role.OPERATOR).secret(secret);
        return new ClusterCredentials(new Handshake(context, context.newIdentity()));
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
