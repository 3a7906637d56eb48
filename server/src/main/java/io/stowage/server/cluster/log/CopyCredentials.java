package io.stowage.server.cluster.log;

import io.aeron.security.CredentialsSupplier;
import io.stowage.client.internal.access.ClusterCredentials;
import io.stowage.codecs.Role;
import io.stowage.server.session.Secrets;
import java.io.ByteArrayOutputStream;
import java.util.List;
import java.util.stream.Stream;

/**
 * The operator credentials for copying the log. A server also proves a member's secret, which is accepted once role secrets are revoked.
 * Not thread-safe.
 */
final class CopyCredentials implements CredentialsSupplier {
    private final List<CredentialsSupplier> proofs;

    CopyCredentials(final Secrets secrets) {
        final byte[] operator = secrets.of(Role.OPERATOR);
        proofs = Stream.concat(
                        Stream.of(operator == null ? new byte[0] : operator),
                        secrets.ofServers().stream().limit(2))
                .map(ClusterCredentials::ofOperator)
                .toList();
    }

    @Override
    public byte[] encodedCredentials() {
        return proofs.getFirst().encodedCredentials();
    }

    @Override
    public byte[] onChallenge(final byte[] challenge) {
        final ByteArrayOutputStream answers = new ByteArrayOutputStream();
        proofs.forEach(proof -> answers.writeBytes(proof.onChallenge(challenge)));
        return answers.toByteArray();
    }
}
