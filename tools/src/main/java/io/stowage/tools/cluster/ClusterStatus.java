package io.stowage.tools.cluster;

import io.stowage.client.MemberAnswer;
import io.stowage.client.ServerChannel;
import io.stowage.common.config.Settings;
import io.stowage.common.connect.ServerConnection;
import io.stowage.common.text.Json;
import io.stowage.common.text.Text;
import io.stowage.common.text.ToolException;
import io.stowage.server.cluster.members.ListedHosts;
import io.stowage.server.cluster.members.MemberListFile;
import io.stowage.tools.cli.Column;
import io.stowage.tools.cli.ExitCode;
import io.stowage.tools.cli.Invocation;
import io.stowage.tools.cli.Listing;
import io.stowage.tools.cli.OutputOptions;
import io.stowage.tools.connect.ConnectOptions;
import io.stowage.tools.settings.MemberFiles;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.IExitCodeGenerator;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/** The members, and where each stands in the log. */
@Command(
        name = "status",
        description = {
            "Show the members, the leader, and each member's log position. If the leader is not on this machine, each"
                    + " member is queried directly. Needs no secret.",
            "Log positions are available only on the leader's machine; elsewhere they show as '-'.",
            "AGREED: the number of positions at which the member's state matched a majority; shown for local members only.",
            "Exit status 0: all members are up; 3: there is a leader, but some members are down; 1: no leader is visible from here."
        })
final class ClusterStatus extends LocalMembersCommand implements IExitCodeGenerator {
    @Option(
            names = {"-c", "--connect"},
            paramLabel = "MEMBERS",
            description =
                    "Query these members over the network: 'cluster:0=HOST:PORT,1=HOST:PORT,...'. Default: those of --dir, or"
                            + " of its configuration.")
    private @Nullable String connect;

    @Mixin
    private OutputOptions output = new OutputOptions();

    private boolean isLed;
    private boolean isWhole;

    ClusterStatus() {}

    @Override
    public void run() {
        final List<Path> here = connect == null ? MemberFiles.find(directory().path()) : List.of();
        output.show(
                () -> {
                    final MembersView view = view(here);
                    isLed = view.isLed();
                    isWhole = view.isWhole();
                    return listing(view, ComparedStates.ofMembersIn(here));
                },
                () -> {});
        if (!isLed) {
            throw noLeader();
        }
    }

    @Override
    public int getExitCode() {
        return isWhole ? ExitCode.OK : ExitCode.DEGRADED;
    }

    /** A leader on this machine knows all; a follower takes those that are gone for followers, and so each is asked. */
    private MembersView view(final List<Path> here) {
        final MembersView own = MembersView.ask(here);
        if (own != null && own.isByTheLeader()) {
            return own;
        }
        final String channel = own == null ? told(here) : own.channel();
        final List<MemberAnswer> answers = ServerConnection.rollCall(channel, hosts(here));
        final Set<Integer> joining = MembersView.joining(here);
        if (own == null && joining.isEmpty() && answers.stream().noneMatch(MemberAnswer::isHeard)) {
            throw here.isEmpty()
                    ? new ToolException(
                            "no member answers at " + channel + "; start them, or check hosts, ports and firewalls")
                    : silence(here);
        }
        return MembersView.of(answers, joining);
    }

    /** The members by word or configuration. */
    private String told(final List<Path> here) {
        final String told = connect != null
                ? connect
                : ConnectOptions.configured(Settings.load(
                        directory().configurationFile(directory().ofServerOrMember()),
                        Invocation.of(spec()).overrides()));
        if (ServerChannel.isCluster(told)) {
            return told;
        }
        if (connect != null) {
            throw new ParameterException(
                    spec().commandLine(),
                    "--connect takes the members of a cluster, as in cluster:0=host0:5710,1=host1:5710,2=host2:5710, not '"
                            + told + "'");
        }
        throw here.isEmpty() ? noMember(", or the members with --connect cluster:0=HOST:PORT,...") : silence(here);
    }

    /** Where the newest member list that is known here has them. */
    private static Map<Integer, String> hosts(final List<Path> here) {
        return here.stream()
                .map(MemberListFile::read)
                .max(Comparator.comparingLong(ListedHosts::generation))
                .orElse(ListedHosts.NONE)
                .hosts();
    }

    private static Listing<MembersView.Row> listing(
            final MembersView view, final Map<Integer, ComparedStates> compared) {
        return new Listing<>(
                view.rows(),
                row -> json(row, compared.get(row.member())),
                List.of(
                        Column.figure("MEMBER", MembersView.Row::member),
                        Column.word("ENDPOINT", MembersView.Row::endpoint),
                        Column.word("ROLE", MembersView.Row::role),
                        Column.figure("TERM", row -> known(row.term())),
                        Column.figure("LOG POSITION", row -> known(row.position())),
                        Column.figure("AGREED", row -> agreed(compared.get(row.member())))),
                "no members are known");
    }

    private static Map<String, @Nullable Object> json(
            final MembersView.Row row, final @Nullable ComparedStates compared) {
        final Map<String, @Nullable Object> object = Json.object(
                "member", row.member(),
                "endpoint", row.endpoint(),
                "role", row.role(),
                "term", row.term(),
                "position", row.position());
        if (compared != null) {
            object.put("stateHashVotes", compared.votes());
            object.put("stateHashesAgreed", compared.agreed());
        }
        return object;
    }

    private static String known(final @Nullable Long value) {
        return value == null ? "-" : Text.count(value);
    }

    private static String agreed(final @Nullable ComparedStates compared) {
        return compared == null ? "-" : Text.count(compared.agreed());
    }
}
