package io.stowage.tools.cluster;

import io.stowage.client.SessionContext;
import io.stowage.client.StowageException;
import io.stowage.client.blocking.BlockingOperator;
import io.stowage.client.blocking.MemberList;
import io.stowage.client.blocking.MemberRow;
import io.stowage.client.internal.driver.OwnDriver;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.Role;
import io.stowage.codecs.wire.FileErrors;
import io.stowage.codecs.wire.HostPort;
import io.stowage.common.config.Settings;
import io.stowage.common.text.Json;
import io.stowage.common.text.ToolException;
import io.stowage.server.cluster.join.StagedCopy;
import io.stowage.server.cluster.log.LogCopy;
import io.stowage.server.cluster.log.LogCopySource;
import io.stowage.server.cluster.members.ListedHosts;
import io.stowage.server.cluster.members.MemberNameResolver;
import io.stowage.server.config.Key;
import io.stowage.server.config.MemberEndpoints;
import io.stowage.server.driver.EncryptedEndpoints;
import io.stowage.server.encryption.MemberEncryption;
import io.stowage.server.encryption.MemberStreams;
import io.stowage.server.host.HostDirectory;
import io.stowage.server.session.Secrets;
import io.stowage.tools.cli.Confirmation;
import io.stowage.tools.cli.Invocation;
import io.stowage.tools.cli.Progress;
import io.stowage.tools.cli.Running;
import io.stowage.tools.cli.Terminal;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code stowage cluster replace-member}: fills the data directory of a replacement member from the other members. */
@Command(
        name = "replace-member",
        description = {
            "Replace a failed member: fill a data directory on this machine from the other members.",
            "Copies the leader's latest snapshot and log; the member catches up when it starts. The cluster stays available."
        },
        footer = {
            "",
            "Before: stop the old member, point its name to this machine, put its configuration and secrets into --dir;",
            "or, while a majority is running, use 'stowage cluster members --set N=HOST', which stops it and redirects the others here.",
            "After: stowage serve --dir DIR"
        })
final class ClusterReplaceMember implements Runnable {
    private static final List<String> STATE = List.of(LogCopy.CLUSTER, LogCopy.ARCHIVE, "journal", "snapshots");

    private static final long QUERY_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(5);

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Mixin
    private CopyOptions options = new CopyOptions();

    @Mixin
    private Confirmation confirmation = new Confirmation();

    @Parameters(paramLabel = "N", description = "Number of the member.")
    private int number;

    @Option(
            names = "--was-at",
            paramLabel = "HOST",
            description =
                    "Address of the old member, or a name that still resolves to it. The command checks that it does not respond.")
    private @Nullable String wasAt;

    @Option(names = "--json", description = "Print JSON.")
    private boolean json;

    ClusterReplaceMember() {}

    @Override
    public void run() {
        final Path directory = options.directory().path();
        final Settings settings = settings(directory);
        final MemberEndpoints members = MemberEndpoints.parse(settings.string(Key.CLUSTER_MEMBERS));
        final MemberEndpoints.Member member = members.member(number);
        requireNoState(directory);
        final Secrets secrets = options.secrets(settings);
        final MemberEncryption encryption =
                MemberEncryption.ofMember(options.encryptionMode(settings), () -> secrets, members, number);
        final ListedHosts list = fetchMemberList(members, secrets, encryption);
        final MemberNameResolver names = new MemberNameResolver(members, list);
        ReplacementChecks.requireLocal(at(member, names));
        if (wasAt == null) {
            confirmation.require(
                    "If the old member " + number
                            + " is still running, both count as one member, and acknowledged commands may be lost. Is it stopped permanently?");
        } else {
            ReplacementChecks.requireStopped(member, wasAt);
        }
        final List<MemberEndpoints.Member> others = members.members().stream()
                .filter(other -> other.id() != number)
                .map(other -> at(other, names))
                .toList();
        if (others.isEmpty()) {
            throw new ToolException("member " + number
                    + " is the only member, so there is none to copy from; restore a backup into " + directory);
        }
        final LogCopySummary contents =
                copy(directory, members, options.source(settings, others, names, encryption, others.size() > 1));
        final Terminal terminal = Invocation.of(spec).terminal();
        if (json) {
            terminal.line(Json.line(contents.json()));
        } else {
            terminal.line("member " + number + " has " + contents.text());
            terminal.line("start it now: stowage serve --dir " + directory);
        }
    }

    /**
     * Fetches the member list, which may assign new hosts to members, including this one. Returns an empty list if no
     * leader replies, in which case the copy would fail too.
     */
    private static ListedHosts fetchMemberList(
            final MemberEndpoints members, final Secrets secrets, final MemberEncryption encryption) {
        // Once role secrets are revoked, a member's secret takes the place of the operator's.
        for (final byte[] secret : Stream.concat(
                        Stream.of(Objects.requireNonNullElse(secrets.of(Role.OPERATOR), new byte[0])),
                        secrets.ofServers().stream().limit(1))
                .toList()) {
            try {
                return queryMemberList(members, secret, encryption);
            } catch (final StowageException failed) {
                if (failed.result() != ResultCode.NOT_AUTHORISED) {
                    break;
                }
            }
        }
        return ListedHosts.NONE;
    }

    private static ListedHosts queryMemberList(
            final MemberEndpoints members, final byte[] secret, final MemberEncryption encryption) {
        try (OwnDriver driver = OwnDriver.launch(
                        context -> EncryptedEndpoints.install(context.errorHandler(ignored -> {}), encryption));
                BlockingOperator operator = BlockingOperator.connect(
                        new SessionContext()
                                .aeronDirectoryName(driver.aeronDirectoryName())
                                .channel("cluster:" + members)
                                .responseStreamId(encryption.isEnabled() ? MemberStreams.EGRESS : 0)
                                .connectTimeoutNs(QUERY_TIMEOUT_NS)
                                .errorHandler(ignored -> {})
                                .secretSupplier(secret::clone),
                        QUERY_TIMEOUT_NS)) {
            final MemberList list = operator.memberList();
            return new ListedHosts(
                    list.generation(),
                    list.rows().stream().collect(Collectors.toMap(MemberRow::member, MemberRow::host)));
        }
    }

    private static MemberEndpoints.Member at(final MemberEndpoints.Member member, final MemberNameResolver names) {
        return new MemberEndpoints.Member(member.id(), HostPort.bracketed(names.host(member.id())), member.port());
    }

    private LogCopySummary copy(final Path directory, final MemberEndpoints members, final LogCopySource source) {
        final Progress progress = new Progress(Invocation.of(spec).terminal());
        final StagedCopy staged = new StagedCopy(directory);
        final LogCopySummary contents;
        try (Running running = Running.until(null, spec.commandLine());
                LogCopy copy = staged.start(source)) {
            while (running.shouldContinue() && !copy.isComplete()) {
                running.idle(copy.work());
                progress.printIfDue(copy::progressText);
            }
            progress.clear();
            if (!copy.isComplete()) {
                throw new ToolException("nothing was written to " + directory + ": the command was interrupted while "
                        + copy.progressText() + "; run it again");
            }
            contents = new LogCopySummary(copy.contents());
        }
        HostDirectory.writeMemberNumber(directory, number);
        try {
            staged.install(members, number, contents.copy().member(), source.names(), source.encryption());
        } catch (final IOException e) {
            throw new ToolException(
                    "what was copied cannot be moved into " + directory + ": " + FileErrors.describe(e, directory)
                            + "; move 'archive' and 'cluster' out of it, and run the command again",
                    e);
        }
        return contents;
    }

    private Settings settings(final Path directory) {
        if (options.directory().configurationFile() == null) {
            throw new ToolException(directory + " has no " + Settings.FILE + ": put the files of member " + number
                    + " there first, which 'stowage init --members' wrote (configuration and secrets)");
        }
        final Settings settings = options.settings();
        if (settings.string(Key.CLUSTER_MEMBERS).isEmpty()) {
            throw settings.invalidValue(
                    Key.CLUSTER_MEMBERS, "it lists no members, so this is not a cluster member's data directory");
        }
        final String configured = settings.string(Key.CLUSTER_MEMBER);
        if (!configured.isEmpty() && !configured.equals(Integer.toString(number))) {
            throw settings.invalidValue(
                    Key.CLUSTER_MEMBER,
                    "this is not the data directory of member " + number + "; choose it with --dir");
        }
        return settings;
    }

    private static void requireNoState(final Path directory) {
        for (final String name : STATE) {
            if (Files.exists(directory.resolve(name))) {
                throw new ToolException(directory.resolve(name)
                        + " already exists and was not changed: stop the member that uses it, and move "
                        + String.join(", ", STATE) + " out of " + directory);
            }
        }
    }
}
