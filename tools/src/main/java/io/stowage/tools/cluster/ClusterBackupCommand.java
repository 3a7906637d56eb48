package io.stowage.tools.cluster;

import io.stowage.common.config.Settings;
import io.stowage.common.connect.ClientSecrets;
import io.stowage.common.connect.ServerConnection;
import io.stowage.common.connect.Target;
import io.stowage.common.text.Json;
import io.stowage.common.text.Text;
import io.stowage.common.text.ToolException;
import io.stowage.server.cluster.log.LogCopy;
import io.stowage.server.cluster.log.LogFiles;
import io.stowage.server.cluster.members.ListedHosts;
import io.stowage.server.cluster.members.MemberNameResolver;
import io.stowage.server.config.EncryptionMode;
import io.stowage.server.config.Key;
import io.stowage.server.config.MemberEndpoints;
import io.stowage.server.host.HostDirectory;
import io.stowage.server.lifecycle.ServerException;
import io.stowage.server.snapshot.SnapshotFile;
import io.stowage.tools.cli.Invocation;
import io.stowage.tools.cli.Progress;
import io.stowage.tools.cli.Running;
import io.stowage.tools.cli.Terminal;
import io.stowage.tools.connect.StartupWait;
import io.stowage.tools.connect.TlsOptions;
import io.stowage.tools.restore.Backup;
import io.stowage.tools.settings.ConfigurationFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.agrona.IoUtil;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** {@code stowage cluster backup}: copies a running cluster's state into a directory. */
@Command(
        name = "backup",
        description = {
            "Copy the latest snapshot of a running cluster, and the log after it, into a directory.",
            "Updates an existing backup. Follows the log until Ctrl-C, unless --once is given.",
            "Over TLS, it downloads the current state once, also from a standalone server."
        },
        footer = {
            "",
            "To back up a standalone server without TLS: stop it, copy its data directory with 'cp -aL', and start it again.",
            "The backup contains state and configuration but no secrets: keep a copy of a member's 'secrets' file elsewhere.",
            "Restore it with 'stowage cluster restore'."
        })
final class ClusterBackupCommand implements Runnable {
    private static final long VERIFY_INTERVAL_NS = 60_000_000_000L;

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Mixin
    private CopyOptions options = new CopyOptions();

    @Option(
            names = "--from",
            paramLabel = "MEMBERS",
            description =
                    "The members, as in 0=host0:5710,1=host1:5710,2=host2:5710. Default: those of the configuration.")
    private @Nullable String from;

    @Option(
            names = {"-c", "--connect"},
            paramLabel = "SERVERS",
            description = "The TLS listeners of the members, or of a standalone server. Default: client.connect.")
    private @Nullable String connect;

    @Mixin
    private TlsOptions tls = new TlsOptions();

    @Option(names = "--to", paramLabel = "DIR", required = true, description = "Backup directory.")
    private @Nullable Path to;

    @Option(names = "--once", description = "Exit after copying everything that was committed when the backup started.")
    private boolean once;

    @Option(names = "--json", description = "Print JSON.")
    private boolean json;

    private boolean isVerified;

    ClusterBackupCommand() {}

    @Override
    public void run() {
        final Settings settings = options.settings();

        final Path backupDirectory =
                Objects.requireNonNull(to, "required").toAbsolutePath().normalize();
        final Terminal terminal = Invocation.of(spec).terminal();
        if (isOverTls(settings)) {
            download(settings, backupDirectory, terminal);
            return;
        }
        final MemberEndpoints members = MemberEndpoints.parse(members(settings));
        if (HostDirectory.hasServerState(backupDirectory)) {
            throw new ToolException(
                    to + " holds a backup that was made over TLS, or a server's data; choose another with --to");
        }
        if (Target.isTls(settings.string(Key.CLIENT_CONNECT))
                && options.encryptionMode(settings) != EncryptionMode.REQUIRED) {
            terminal.error(
                    "warning: TLS does not cover a copy of the log; -D cluster.encryption=required rules out plaintext");
        }
        final List<MemberEndpoints.Member> sources = new ArrayList<>(members.members());
        final MemberNameResolver names = new MemberNameResolver(members, ListedHosts.NONE);
        final LogFiles files = new LogFiles(backupDirectory);
        final boolean isNew = Files.notExists(files.cluster()) && Files.notExists(files.archive());
        try (Running running = Running.until(null, spec.commandLine())) {
            while (true) {
                final LogCopy copy = new LogCopy(
                        backupDirectory,
                        options.source(settings, sources, names, options.backupEncryption(settings, members), false));
                try (copy) {
                    follow(copy, running, terminal, () -> {
                        // With --from, the local configuration may belong to another cluster.
                        if (from == null) {
                            Backup.saveConfiguration(
                                    backupDirectory, ConfigurationFile.text(settings.explicitValues()));
                        }
                        sources.clear();
                        sources.addAll(members.members());
                    });
                    return;
                } catch (final ServerException e) {
                    if (isNew && !isVerified) {
                        Stream.of(files.cluster(), files.archive()).forEach(part -> IoUtil.delete(part.toFile(), true));
                    }
                    if (!sources.removeIf(member -> member.id() == copy.sourceMember()) || sources.isEmpty()) {
                        throw e;
                    }
                    terminal.error("warning: trying another member, because " + e.getMessage());
                }
            }
        }
    }

    /** Copies until the command ends, and verifies the backup before each report, and once a minute. */
    private void follow(final LogCopy copy, final Running running, final Terminal terminal, final Runnable onComplete) {
        final Progress progress = new Progress(terminal);
        long dueNs = System.nanoTime();
        while (running.shouldContinue() && !(once && isVerified)) {
            running.idle(copy.work());
            progress.printIfDue(copy::progressText);
            if (copy.isComplete() && System.nanoTime() - dueNs > 0) {
                if (copy.mayBeBehind()) {
                    progress.clear();
                    terminal.error("warning: the backup may lack recent commands: it is a copy of member "
                            + copy.sourceMember() + ", and too few others answered to show that its log is up to date");
                }
                copy.verify();
                onComplete.run();
                copy.confirm();
                dueNs = System.nanoTime() + VERIFY_INTERVAL_NS;
                if (!isVerified) {
                    progress.clear();
                    printContents(terminal, new LogCopySummary(copy.contents()));
                }
                isVerified = true;
            }
        }
        progress.clear();
        if (!isVerified) {
            throw new ToolException("the backup in " + to + " is incomplete: it was interrupted while "
                    + copy.progressText() + "; run the same command again to bring it up to date");
        } else if (!once) {
            copy.verify();
            printContents(terminal, new LogCopySummary(copy.contents()));
        }
    }

    /**
     * Returns whether to download a snapshot over TLS instead of copying the log. True with a TLS option or
     * {@code --connect}, which conflict with {@code --from}. Otherwise true if {@code client.connect} is a TLS address
     * and neither {@code --from} nor the settings list members.
     */
    private boolean isOverTls(final Settings settings) {
        final boolean isRequested = tls.isRequested() || connect != null;
        if (isRequested && from != null) {
            throw new ParameterException(
                    spec.commandLine(), "--from copies the log over Aeron; for TLS, use --connect instead");
        }
        return isRequested
                || (from == null
                        && settings.string(Key.CLUSTER_MEMBERS).isEmpty()
                        && Target.isTls(settings.string(Key.CLIENT_CONNECT)));
    }

    private void download(final Settings settings, final Path backupDirectory, final Terminal terminal) {
        try (ServerConnection connection = tls.open(
                connect,
                options.directory().ofServerOrMember(),
                settings,
                options.timeoutNs(),
                ClientSecrets.of(options.secrets(settings)),
                null)) {
            final SnapshotFile saved = new StartupWait(terminal::error, options.timeoutNs())
                    .retry(
                            () -> (connect == null && options.directory().isServerStarting())
                                    || connection.api().isStarting(),
                            () -> BackupDownload.run(connection.api(), backupDirectory));
            final String[] kept = backupDirectory.toFile().list((_, name) -> name.startsWith("previous-"));
            if (kept != null && kept.length > 0) {
                terminal.error("warning: earlier backups of unknown history in " + to + "/previous-*: " + kept.length
                        + "; delete those that you do not need");
            }
            terminal.line(
                    json
                            ? Json.line(Json.object("position", saved.position(), "bytes", saved.bytes()))
                            : "the backup is complete, and holds the state at position " + Text.count(saved.position())
                                    + ", "
                                    + Text.bytes(saved.bytes())
                                    + (once ? "" : "; run this again to update it"));
        }
    }

    private void printContents(final Terminal terminal, final LogCopySummary contents) {
        terminal.line(json ? Json.line(contents.json()) : "holds " + contents.text());
        terminal.flush();
    }

    private String members(final Settings settings) {
        final String members = from == null ? settings.string(Key.CLUSTER_MEMBERS) : from;
        if (members.isEmpty()) {
            final Path directory = options.directory().ofServerOrMember();
            if (HostDirectory.hasServerState(directory) && !HostDirectory.hasClusterState(directory)) {
                throw new ToolException(directory
                        + " belongs to a standalone server. To back it up, stop the server, run 'cp -aL " + directory
                        + ' ' + to + "', and start it again. 'stowage cluster restore' accepts the copy");
            }
            throw new ToolException(
                    "no cluster is specified: use --from 0=host0:5710,1=host1:5710,2=host2:5710, or --dir with a data"
                            + " directory whose configuration has cluster.members");
        }
        return members.startsWith("cluster:") ? members.substring("cluster:".length()) : members;
    }
}
