package io.stowage.system.commands;

import io.stowage.engine.state.Limits;
import io.stowage.faults.FreePorts;
import io.stowage.server.cluster.ClusterMember;
import io.stowage.server.cluster.config.ClusterMemberContext;
import io.stowage.server.config.IdleStrategyKind;
import io.stowage.tools.Cli;
import java.nio.file.Path;
import java.util.UUID;
import java.util.concurrent.TimeUnit;

/**
 * An in-process cluster with one member. It supports all commands of a standalone server, and the cluster-only ones as
 * well.
 */
final class SingleMemberCluster implements AutoCloseable {
    private static final int PORTS = 10;

    private final ClusterMember member;
    private final String members;

    private SingleMemberCluster(final ClusterMember member, final String members) {
        this.member = member;
        this.members = members;
    }

    /** Starts the member in {@code root/member-0}, where commands that are given the root directory look for it. */
    static SingleMemberCluster launch(final Path root) {
        final String members = "0=localhost:" + FreePorts.inARow(PORTS);
        final ClusterMemberContext context = new ClusterMemberContext()
                .directory(root.resolve("member-0"))
                .clusterId(new UUID(0x57, 0x0B))
                .members(members)
                .memberId(0)
                .limits(Limits.small())
                .maxCommandBytes(64 << 10)
                .idleStrategy(IdleStrategyKind.BACKOFF);
        context.log().termLength(1 << 20).segmentBytes(1 << 20);
        context.media().termBufferLength(1 << 20).livenessTimeoutNs(TimeUnit.SECONDS.toNanos(30));
        context.sessions().maxSessions(64).responseTermBufferLength(256 << 10);
        context.journal()
                .cycleBytes(4 << 20)
                .blockBytes(1 << 20)
                .maxBatchBytes(128 << 10)
                .reserveBytes(0)
                .minFreeBytes(1 << 20);
        return new SingleMemberCluster(ClusterMember.launch(context), members);
    }

    String address() {
        return "cluster:" + members;
    }

    /** Registers three nodes with one 1 TiB chunk each. */
    void registerThreeNodes() {
        // The chunks send no further keepalives, and must not time out while the commands run.
        final StringBuilder scenario = new StringBuilder("""
                {"command":"setConfig","key":"RECOVER_DELAY_MS","value":3600000}
                {"command":"setConfig","key":"CHUNK_SESSION_TIMEOUT_MS","value":3600000}
                """);
        for (int n = 1; n <= 3; n++) {
            scenario.append("""
                    {"command":"registerNode","name":"n@","dataIp":"10.0.0.@","zone":"z1","rack":"r@"}
                    {"command":"registerChunk","ip":"10.0.0.@","port":10201}
                    {"command":"keepAlive","chunk":@,"incarnation":1,"fence":"none",\
                    "tiers":{"CAPACITY":{"total":1099511627776}}}
                    """.replace("@", Integer.toString(n)));
        }
        Cli.runWithInput(scenario.toString(), "scenario", "-", "--timeout", "60", "--connect", address())
                .text();
    }

    @Override
    public void close() {
        member.close();
    }
}
