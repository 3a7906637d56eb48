package io.stowage.tools.client;

import io.stowage.client.TlsFiles;
import io.stowage.client.blocking.BlockingOperator;
import io.stowage.client.blocking.internal.AccessQueries;
import io.stowage.codecs.RevocationKind;
import io.stowage.common.text.ToolException;
import io.stowage.engine.state.FeatureLevel;
import io.stowage.server.session.ClientIdentity;
import io.stowage.server.session.Revocation;
import io.stowage.tools.connect.ActionCommand;
import io.stowage.tools.connect.FeatureLevelChecks;
import io.stowage.tools.settings.DataDirectory;
import io.stowage.tools.settings.MachineSecrets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/** The base of the commands that select credentials to revoke or reinstate. */
abstract class RevocationCommand extends ActionCommand {
    @Parameters(
            paramLabel = "NAME",
            arity = "0..1",
            description = "All certificates with this name, including future ones.")
    private @Nullable String name;

    @Option(names = "--certificate", paramLabel = "FILE", description = "This certificate, and its renewals.")
    private @Nullable Path certificate;

    @Option(
            names = "--key",
            paramLabel = "SHA256",
            description = "The same, by its key in 'client list --json' or 'client revocations'.")
    private @Nullable String key;

    @Option(
            names = "--shared",
            description = "All role secrets, and all certificates that are not those of named clients.")
    private boolean isShared;

    private RevocationKind kind = RevocationKind.SHARED;
    private String subject = "";
    private boolean comesWithSecret;

    @Override
    protected final void check() {
        if (Stream.of(name, certificate, key).filter(Objects::nonNull).count() != (isShared ? 0 : 1)) {
            throw new ParameterException(spec().commandLine(), "give one of NAME, --certificate, --key and --shared");
        }
        if (name != null) {
            kind = RevocationKind.NAME;
            subject = name.strip();
            if (!ClientIdentity.isValidName(subject)) {
                throw new ParameterException(spec().commandLine(), "a name has 1 to 64 bytes of printable text");
            }
            if (subject.contains("/") && Files.exists(Path.of(subject))) {
                throw new ParameterException(
                        spec().commandLine(),
                        "'" + subject + "' is a path; give the client's name, or --certificate FILE");
            }
            comesWithSecret = Stream.of(MachineSecrets.values())
                    .map(MachineSecrets::machine)
                    .anyMatch(role -> subject.equalsIgnoreCase(role)
                            || subject.equalsIgnoreCase(ClientIdentity.SHARED_PREFIX + role));
        } else if (certificate != null) {
            final ClientIdentity identity = ClientIdentity.ofCertificate(new TlsFiles(null, certificate, null).chain());
            if (identity.roles().isEmpty()) {
                throw new ToolException(certificate + " is not a client's certificate: it grants no role");
            }
            kind = RevocationKind.KEY;
            subject = identity.key();
            comesWithSecret = identity.name().startsWith(ClientIdentity.SHARED_PREFIX)
                    || Files.exists(certificate.resolveSibling(DataDirectory.SECRETS));
        } else if (key != null) {
            kind = RevocationKind.KEY;
            subject = key.strip().toLowerCase(Locale.ROOT);
            if (!subject.matches("[0-9a-f]{64}")) {
                throw new ParameterException(spec().commandLine(), "--key needs 64 hexadecimal digits");
            }
        }
    }

    @Override
    protected final int run(final BlockingOperator operator) {
        FeatureLevelChecks.require(operator, FeatureLevel.V0_5, "revocation");
        return change(
                operator,
                kind,
                subject,
                new AccessQueries(operator)
                        .revocations().stream()
                                .map(row -> new Revocation(row.kind(), row.subject()))
                                .toList());
    }

    /** Makes the change, given the current revocations, and returns the exit code. */
    abstract int change(BlockingOperator operator, RevocationKind kind, String subject, List<Revocation> revoked);

    /** Returns whether the selected certificate is known to have a role secret in its directory. */
    final boolean comesWithSecret() {
        return comesWithSecret;
    }

    final String description() {
        return switch (kind) {
            case NAME -> "the name '" + subject + "'";
            case KEY -> "the key " + subject;
            default -> "role secrets and shared certificates";
        };
    }
}
