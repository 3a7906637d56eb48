package io.stowage.client.internal.access;

import io.aeron.security.CredentialsSupplier;
import io.stowage.client.SessionContext;
import io.stowage.client.internal.cluster.HandshakeCredentials;
import io.stowage.client.internal.settings.SessionSettings;
import io.stowage.client.internal.transport.Handshake;
import io.stowage.codecs.Role;

/**
 * Authenticates a client to a cluster, by sending the frames of the session handshake as Aeron Cluster credentials and
 * challenge responses. Only a proof of the secret is sent, never the secret itself.
 */
public final class ClusterCredentials implements CredentialsSupplier {
    private final HandshakeCredentials credentials;

    private ClusterCredentials(final HandshakeCredentials credentials) {
        this.credentials = credentials;
    }

    /**
     * Creates operator credentials for a tool that uses Aeron Cluster directly and opens no Stowage session, such as a
     * backup.
     *
     * @param secret the operator role's secret; empty if the cluster requires none.
     * @return the credentials, which are not thread-safe.
     */
    public static CredentialsSupplier ofOperator(final byte[] secret) {
        final SessionSettings settings = ClientAccess.INSTANCE
                .resourcesOf(new SessionContext().role(Role.OPERATOR).secretSupplier(secret::clone))
                .settings();
        return new ClusterCredentials(new HandshakeCredentials(new Handshake(settings, settings.newIdentity())));
    }

    @Override
    public byte[] encodedCredentials() {
        return credentials.encodedCredentials();
    }

    @Override
    public byte[] onChallenge(final byte[] encodedChallenge) {
        return credentials.onChallenge(encodedChallenge);
    }
}
