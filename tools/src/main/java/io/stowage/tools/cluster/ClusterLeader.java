package io.stowage.tools.cluster;

import io.stowage.common.text.Json;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code stowage cluster leader}: prints the current leader and its endpoint. */
@Command(name = "leader", description = "Show the leader and its client endpoint. Exits with 1 if there is no leader.")
final class ClusterLeader extends MembersCommand {
    @Option(names = "--json", description = "Print JSON.")
    private boolean json;

    ClusterLeader() {}

    @Override
    public void run() {
        final MembersView view = viewWithLeader(localMemberDirectories());
        final MembersView.Row leader = view.rows().stream()
                .filter(row -> row.member() == view.leader())
                .findFirst()
                .orElseThrow(MembersCommand::noLeader);
        if (json) {
            terminal()
                    .line(Json.line(Json.object(
                            "member", leader.member(), "endpoint", leader.endpoint(), "term", leader.term())));
        } else {
            terminal()
                    .line("member " + leader.member() + " at " + leader.endpoint() + " leads"
                            + (leader.term() == null ? "" : ", in term " + leader.term()));
        }
    }
}
