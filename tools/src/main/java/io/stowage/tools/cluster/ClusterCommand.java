package io.stowage.tools.cluster;

import io.stowage.tools.cli.Group;
import picocli.CommandLine.Command;

/** {@code stowage cluster}: the commands that manage a cluster's members. */
@Command(
        name = "cluster",
        description =
                "Members of a cluster: up, status, members, leader, snapshot, transfer-leader, backup, restore, replace-member, adopt.",
        subcommands = {
            ClusterUp.class,
            ClusterStatus.class,
            ClusterMembers.class,
            ClusterLeader.class,
            ClusterSnapshot.class,
            ClusterTransferLeader.class,
            ClusterBackupCommand.class,
            ClusterRestore.class,
            ClusterReplaceMember.class,
            ClusterAdopt.class
        })
public final class ClusterCommand extends Group {
    public ClusterCommand() {}
}
