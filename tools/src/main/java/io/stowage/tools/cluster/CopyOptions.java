package io.stowage.tools.cluster;

import io.stowage.common.config.Settings;
import io.stowage.common.journal.JournalDirectory;
import io.stowage.server.cluster.log.LogCopySource;
import io.stowage.server.cluster.members.MemberNameResolver;
import io.stowage.server.config.EncryptionMode;
import io.stowage.server.config.Key;
import io.stowage.server.config.MemberEndpoints;
import io.stowage.server.encryption.EncryptionWatch;
import io.stowage.server.encryption.MemberEncryption;
import io.stowage.server.session.Secrets;
import io.stowage.server.session.SecretsFile;
import io.stowage.tools.cli.Invocation;
import io.stowage.tools.settings.DataDirectory;
import io.stowage.tools.settings.MemberFiles;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** A picocli mixin with the connection and authentication options of the commands that copy a cluster's log. */
final class CopyOptions {
    private static final double MAX_TIMEOUT_SECONDS = 3_600;

    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec = CommandSpec.create();

    @Mixin
    private DataDirectory directory = new DataDirectory();

    @Option(
            names = "--secrets",
            paramLabel = "FILE",
            description =
                    "File with the secret of an operator. Default: 'secrets' in the data directory, if it exists.")
    private @Nullable Path secretsFile;

    @Option(
            names = "--host",
            paramLabel = "ADDRESS",
            description = "Local address that the members send to. Default: the address on the route to them.")
    private @Nullable String host;

    @Option(
            names = "--timeout",
            paramLabel = "SECONDS",
            description = "How long to wait without receiving data. Default: 60.")
    private double timeoutSeconds = 60;

    CopyOptions() {}

    DataDirectory directory() {
        return directory;
    }

    /** Returns the settings, with the limits that the member has recorded, because a replay of its log needs those. */
    Settings settings() {
        return JournalDirectory.settings(
                directory.ofServerOrMember(),
                directory.configurationFile(directory.ofServerOrMember()),
                Invocation.of(spec).overrides());
    }

    LogCopySource source(
            final Settings settings,
            final List<MemberEndpoints.Member> members,
            final MemberNameResolver names,
            final MemberEncryption encryption,
            final boolean ofTheLeader) {
        return new LogCopySource(
                members,
                names,
                ofTheLeader,
                secrets(settings),
                encryption,
                host == null ? OwnAddress.onRouteTo(members) : host,
                settings.smallBytes(Key.CLUSTER_LOG_SEGMENT_BYTES),
                timeoutNs());
    }

    EncryptionMode encryptionMode(final Settings settings) {
        return EncryptionWatch.effectiveMode(
                settings.constant(Key.CLUSTER_ENCRYPTION, EncryptionMode.values()), directory.ofServerOrMember());
    }

    /** Unless the settings require encryption, a backup adapts to the cluster, which they may not describe. */
    MemberEncryption backupEncryption(final Settings settings, final MemberEndpoints members) {
        final boolean isRequired = encryptionMode(settings) == EncryptionMode.REQUIRED;
        return MemberEncryption.ofBackup(
                isRequired ? EncryptionMode.REQUIRED : EncryptionMode.OPTIONAL, secrets(settings), members);
    }

    long timeoutNs() {
        if (!(timeoutSeconds > 0 && timeoutSeconds <= MAX_TIMEOUT_SECONDS)) {
            throw new ParameterException(
                    spec.commandLine(),
                    "--timeout must be above 0 and at most " + (int) MAX_TIMEOUT_SECONDS + " seconds");
        }
        return (long) (timeoutSeconds * TimeUnit.SECONDS.toNanos(1));
    }

    Secrets secrets(final Settings settings) {
        if (secretsFile != null) {
            return SecretsFile.read(secretsFile);
        }
        final String configured = settings.string(Key.SERVER_SECRETS_FILE);
        final Path file = directory.ofServerOrMember().resolve(configured.isEmpty() ? MemberFiles.SECRETS : configured);
        return configured.isEmpty() && !Files.exists(file) ? Secrets.NONE : SecretsFile.read(file);
    }
}
