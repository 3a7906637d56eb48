package io.stowage.tools.cluster;

import io.stowage.client.StowageException;
import io.stowage.client.blocking.BlockingOperator;
import io.stowage.client.blocking.internal.ClusterQueries;
import io.stowage.codecs.wire.MemberStatus;
import io.stowage.common.connect.ServerConnection;
import io.stowage.common.status.MemberText;
import io.stowage.common.text.Json;
import io.stowage.common.text.Text;
import io.stowage.common.text.ToolException;
import io.stowage.server.cluster.status.LocalStatus;
import io.stowage.server.cluster.status.StateFile;
import io.stowage.server.lifecycle.ServerException;
import io.stowage.tools.cli.Column;
import io.stowage.tools.cli.ExitCode;
import io.stowage.tools.cli.Listing;
import io.stowage.tools.cli.OutputOptions;
import io.stowage.tools.settings.MemberFiles;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.IExitCodeGenerator;
import picocli.CommandLine.Mixin;

/** {@code stowage cluster status}: shows each member's role, log position, disk and certificate. */
@Command(
        name = "status",
        description = {
            "Show the members, the leader, and each member's log position, lag, free disk space, flush latency and certificate.",
            "'-' means not known. Without a member on this machine, the figures need a leader and an operator's credentials.",
            "AGREED: the number of positions at which the member's state matched a majority; shown for local members only.",
            "STATE: what the member is doing, such as fetching or following; shown for local members only.",
            "Exit status 0: all members are up; 3: there is a leader, but some members are down; 1: no leader is visible from here."
        })
final class ClusterStatus extends MembersCommand implements IExitCodeGenerator {
    @Mixin
    private OutputOptions output = new OutputOptions();

    private boolean hasLeader;
    private boolean areAllMembersUp;

    ClusterStatus() {}

    @Override
    public void run() {
        final List<Path> localDirectories = localMemberDirectories();
        output.show(
                () -> {
                    final MembersView view = view(localDirectories);
                    hasLeader = view.hasLeader();
                    areAllMembersUp = view.areAllMembersUp();
                    return listing(
                            view,
                            reports(localDirectories),
                            StateHashCounters.ofMembersIn(localDirectories),
                            states(localDirectories));
                },
                () -> {});
        if (!hasLeader) {
            throw noLeader();
        }
    }

    @Override
    public int getExitCode() {
        return areAllMembersUp ? ExitCode.OK : ExitCode.DEGRADED;
    }

    private Map<Integer, MemberStatus> reports(final List<Path> localDirectories) {
        final List<Path> running =
                localDirectories.stream().filter(MembersView::isRunning).toList();
        final Map<Integer, MemberStatus> reports = new HashMap<>();
        if (running.isEmpty() && hasLeader) {
            queryLeader().forEach(status -> reports.put(status.member(), status));
        }
        for (final Path directory : running) {
            if (reports.size() < running.size()) {
                LocalStatus.read(MemberFiles.aeronDirectory(directory))
                        .forEach(status -> reports.putIfAbsent(status.member(), status));
            }
        }
        return reports;
    }

    private static Map<Integer, String> states(final List<Path> localDirectories) {
        final Map<Integer, String> states = new HashMap<>();
        for (final Path directory : localDirectories) {
            if (MembersView.isRunning(directory)) {
                final Optional<String> state = StateFile.read(MemberFiles.aeronDirectory(directory));
                MemberFiles.configuredMember(directory)
                        .ifPresent(member -> state.ifPresent(name -> states.put(member, name)));
            }
        }
        return states;
    }

    /**
     * Queries the leader for the members' status. Returns an empty list on failure, so that the roles can still be
     * shown.
     */
    private List<MemberStatus> queryLeader() {
        try (ServerConnection connection = connect().open()) {
            // An attempt without a secret would show in 'health' as a refused client.
            if (!connection.isTls() && !connection.hasSecret(connection.commandRole())) {
                return List.of();
            }
            try (BlockingOperator operator = connect().operator(connection)) {
                return new ClusterQueries(operator).memberStatus();
            }
        } catch (final ToolException | StowageException | ServerException e) {
            terminal().error("warning: the members' figures are not known: " + e.getMessage());
            return List.of();
        }
    }

    private static Listing<MembersView.Row> listing(
            final MembersView view,
            final Map<Integer, MemberStatus> reports,
            final Map<Integer, StateHashCounters> compared,
            final Map<Integer, String> states) {
        final Function<MembersView.Row, MemberText> text = row -> MemberText.of(reports.get(row.member()));
        return new Listing<>(
                view.rows(),
                row -> json(row, reports.get(row.member()), compared.get(row.member()), states.get(row.member())),
                List.of(
                        Column.figure("MEMBER", MembersView.Row::member),
                        Column.word("ENDPOINT", MembersView.Row::endpoint),
                        Column.word("ROLE", MembersView.Row::role),
                        Column.figure("TERM", row -> known(row.term())),
                        Column.figure("LOG POSITION", row -> known(position(row, reports.get(row.member())))),
                        Column.figure("AGREED", row -> agreed(compared.get(row.member()))),
                        Column.figure("LAG", row -> text.apply(row).lag()),
                        Column.figure("FREE", row -> text.apply(row).free()),
                        Column.figure("FLUSH", row -> text.apply(row).flush()),
                        Column.word("CERTIFICATE", row -> text.apply(row).certificate()),
                        Column.word("STATE", row -> states.getOrDefault(row.member(), "-"))),
                "no members are known");
    }

    private static Map<String, @Nullable Object> json(
            final MembersView.Row row,
            final @Nullable MemberStatus status,
            final @Nullable StateHashCounters compared,
            final @Nullable String state) {
        final Map<String, @Nullable Object> object = Json.object(
                "member", row.member(),
                "endpoint", row.endpoint(),
                "role", row.role(),
                "term", row.term(),
                "position", position(row, status));
        if (status != null) {
            object.put("lagBytes", status.lagBytes());
            object.put("lagMs", status.lagMs());
            object.put("freeBytes", status.freeBytes());
            object.put("minFreeBytes", status.minFreeBytes());
            object.put("flushMicros", status.flushMicros());
            object.put("diskSlow", status.diskSlow());
            object.put("certificateExpiryMs", status.certificateExpiryMs());
            object.put("certificateLacksName", status.certificateLacksName());
            object.put("encrypted", status.encrypted());
        }
        if (compared != null) {
            object.put("stateHashVotes", compared.votes());
            object.put("stateHashesAgreed", compared.agreed());
        }
        if (state != null) {
            object.put("state", state);
        }
        return object;
    }

    private static @Nullable Long position(final MembersView.Row row, final @Nullable MemberStatus status) {
        return row.position() != null || status == null ? row.position() : Long.valueOf(status.logPosition());
    }

    private static String known(final @Nullable Long value) {
        return value == null ? "-" : Text.count(value);
    }

    private static String agreed(final @Nullable StateHashCounters compared) {
        return compared == null ? "-" : Text.count(compared.agreed());
    }
}
