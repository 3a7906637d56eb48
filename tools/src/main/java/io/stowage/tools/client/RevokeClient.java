package io.stowage.tools.client;

import io.stowage.client.ResultText;
import io.stowage.client.blocking.BlockingOperator;
import io.stowage.codecs.CredentialKind;
import io.stowage.codecs.Reason;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.RevocationKind;
import io.stowage.common.text.ToolException;
import io.stowage.server.session.ClientIdentity;
import io.stowage.server.session.Revocation;
import java.util.List;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code stowage client revoke}. It refuses revocations that would cut off more clients than meant, or would not cut off the one that is meant. */
@Command(
        name = "revoke",
        description =
                "Revoke a name, a certificate or all shared credentials on every member, and close their sessions.")
final class RevokeClient extends RevocationCommand {
    private static final int MAX_NAMED = 5;

    @Option(
            names = "--force",
            description =
                    "Revoke shared credentials that are in use, or a certificate whose holder also has a role secret.")
    private boolean isForced;

    @Override
    int change(
            final BlockingOperator operator,
            final RevocationKind kind,
            final String subject,
            final List<Revocation> revoked) {
        final List<AffectedClient> affected = AffectedClient.list(operator, new Revocation(kind, subject));
        final boolean areSecretsValid = !revoked.contains(Revocation.SHARED);
        if (areSecretsValid && kind == RevocationKind.SHARED) {
            requireUnused(affected);
        } else if (areSecretsValid
                && !isForced
                && (comesWithSecret()
                        || affected.stream()
                                .anyMatch(client -> client.row().name().startsWith(ClientIdentity.SHARED_PREFIX)))) {
            throw new ToolException(
                    "nothing was revoked: this client's directory also holds a role secret, with which it could return; move to named clients and run"
                            + " 'stowage client revoke --shared', or rotate the secrets and add --force"
                            + (affected.isEmpty() ? "" : " to disconnect " + names(affected)));
        }
        final StringBuilder done = new StringBuilder("revoked " + description());
        if (!affected.isEmpty()) {
            done.append("; recently connected: ").append(names(affected));
            affected.forEach(client -> done.append('\n').append(client.text()));
        } else if (kind != RevocationKind.SHARED) {
            done.append("; no such client was connected in the last two minutes, so check the spelling");
        }
        final boolean secretsRemain = areSecretsValid && kind != RevocationKind.SHARED;
        if (secretsRemain) {
            done.append(
                    "\nRole secrets still work. If this client ever had one, run 'stowage client revoke --shared'.");
        }
        if (kind == RevocationKind.SHARED) {
            done.append(
                    "\nBackups that follow the log were not checked. Restart any that has only the operator secret with a member's secrets file.");
        }
        return printOutcome(
                operator.command(() -> operator.client().revoke(kind, subject)),
                done.toString(),
                "kind",
                kind,
                "subject",
                subject,
                "recentClients",
                affected.size(),
                "clients",
                affected.stream().map(AffectedClient::json).toList(),
                "sharedAccepted",
                secretsRemain);
    }

    private void requireUnused(final List<AffectedClient> affected) {
        if (connection().certificate().kind() != CredentialKind.NAMED_CERTIFICATE) {
            throw new ToolException(ResultText.of(ResultCode.CONFLICT, Reason.WOULD_LOCK_OUT, 0, 0));
        }
        if (affected.isEmpty() || isForced) {
            return;
        }
        if (!isJson()) {
            affected.forEach(client -> terminal().line(client.text()));
        }
        final String transport = affected.stream().allMatch(AffectedClient::hasCertificate)
                ? ""
                : ", switch those that use datagrams or Aeron to TLS";
        throw new ToolException("nothing was revoked: shared credentials were used in the last two minutes by "
                + names(affected) + "; give each a directory from 'stowage client issue'" + transport
                + " and try again two minutes later, or add --force to disconnect them");
    }

    private static String names(final List<AffectedClient> clients) {
        return clients.stream().limit(MAX_NAMED).map(AffectedClient::name).collect(Collectors.joining(", "))
                + (clients.size() > MAX_NAMED ? " and " + (clients.size() - MAX_NAMED) + " more" : "");
    }
}
