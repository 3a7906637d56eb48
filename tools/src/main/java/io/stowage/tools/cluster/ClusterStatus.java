package io.stowage.tools.cluster;

import io.stowage.common.text.Json;
import io.stowage.common.text.Text;
import io.stowage.tools.cli.Column;
import io.stowage.tools.cli.ExitCode;
import io.stowage.tools.cli.Listing;
import io.stowage.tools.cli.OutputOptions;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.IExitCodeGenerator;
import picocli.CommandLine.Mixin;

/** The members, and where each stands in the log. */
@Command(
        name = "status",
        description = {
            "Show the members, the leader, and each member's log position. If the leader is not on this machine, each"
                    + " member is queried directly. Only TLS needs credentials.",
            "Log positions are available only on the leader's machine; elsewhere they show as '-'.",
            "AGREED: the number of positions at which the member's state matched a majority; shown for local members only.",
            "Exit status 0: all members are up; 3: there is a leader, but some members are down; 1: no leader is visible from here."
        })
final class ClusterStatus extends MembersCommand implements IExitCodeGenerator {
    @Mixin
    private OutputOptions output = new OutputOptions();

    private boolean isLed;
    private boolean isWhole;

    ClusterStatus() {}

    @Override
    public void run() {
        final List<Path> here = here();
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
