package io.stowage.tools.cluster;

import io.stowage.common.connect.NoAnswerException;
import io.stowage.common.connect.ServerConnection;
import io.stowage.common.text.ToolException;
import io.stowage.server.cluster.log.LeaderSnapshot;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine.Command;

/** {@code stowage cluster snapshot}: makes all members take a snapshot. */
@Command(
        name = "snapshot",
        description = {
            "Take a snapshot on all members, so that a restart replays less of the log.",
            "Run this on the leader's machine, or over TLS from anywhere."
        })
final class ClusterSnapshot extends MembersCommand {
    ClusterSnapshot() {}

    @Override
    public void run() {
        connect().whenStarted(() -> {
            take();
            return true;
        });
        terminal().line("snapshot requested on all members and completed on the leader");
    }

    private void take() {
        final List<Path> localDirectories = localMemberDirectories();
        for (final Path member : localDirectories) {
            final MembersView view = MembersView.queryLocal(List.of(member));
            if (view != null && view.isFromLeader()) {
                LeaderSnapshot.take(member);
                return;
            }
        }
        if (connect().isTls()) {
            try (ServerConnection connection = connect().open()) {
                connection.api().snapshot();
            }
            return;
        }
        final MembersView view = view(localDirectories);
        throw view.leader() < 0
                ? new NoAnswerException(
                        "no member leads at the moment; try again once 'stowage cluster status' shows a leader")
                : new ToolException("the leader, member " + view.leader()
                        + ", is not on this machine; run this on its machine, or over TLS");
    }
}
