package io.stowage.bench.daemons;

import io.aeron.cluster.RecordingLog;
import io.stowage.bench.harness.BenchException;
import io.stowage.bench.harness.Ports;
import io.stowage.bench.harness.ServerProcess;
import io.stowage.engine.state.Limits;
import io.stowage.server.cluster.ClusterMember;
import io.stowage.server.cluster.config.ClusterMemberContext;
import io.stowage.server.config.EncryptionMode;
import io.stowage.server.config.Key;
import io.stowage.server.config.MemberEndpoints;
import io.stowage.server.config.SyncLevel;
import io.stowage.server.session.SecretsFile;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.agrona.CloseHelper;

/** A local three-member cluster, which fails over when its leader is killed. */
final class ThreeMembers implements FleetServer {
    private static final int MEMBERS = 3;
    private static final long NOT_LEADING = -1;
    private static final UUID CLUSTER = new UUID(0xBE7C_0000_0000_4000L, 0x8000_0000_0000_5708L);
    private static final long TIMEOUT_NS = TimeUnit.MINUTES.toNanos(2);
    private static final long POLL_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(100);

    private final Path root;
    private final String members;
    private final List<ServerProcess> running = new ArrayList<>();
    private final ServerProcess leader;
    private final boolean isTls;
    private volatile int local;

    ThreeMembers(final Path root, final Path secrets, final boolean isTls) {
        this.isTls = isTls;
        this.root = root;
        members = Ports.members(MEMBERS);
        for (int member = 0; member < MEMBERS; member++) {
            final Path home = root.resolve("member-" + member);
            running.add(FleetServer.start(
                    home, ThreeMembers.class, home.toString(), members, "" + member, "" + secrets, "" + isTls));
        }
        leader = awaitLeader();
        local = isTls ? running.indexOf(leader) : 0;
    }

    /**
     * Runs a cluster member in the child JVM. The arguments are the data directory, the member list, the member id,
     * the secrets file, and whether to use the TLS files next to it.
     */
    public static void main(final String[] args) {
        final ClusterMemberContext context = new ClusterMemberContext()
                .directory(Path.of(args[0]))
                .clusterId(CLUSTER)
                .members(args[1])
                .memberId(Integer.parseInt(args[2]))
                .secrets(SecretsFile.read(Path.of(args[3])));
        if (Boolean.parseBoolean(args[4])) {
            context.encryption(EncryptionMode.REQUIRED)
                    .limits(Limits.defaults().max(new Limits(1, 1, 1, 131_072, 1_024, 16_000_000, 4_000_000, 1)))
                    .config()
                    .set(
                            Key.TLS_ENDPOINT,
                            context.members().member(context.memberId()).ingress())
                    .set(Key.TLS_CERTIFICATE, "../../tls.crt")
                    .set(Key.TLS_KEY, "../../tls.key");
        } else {
            context.syncLevel(SyncLevel.PROCESS);
        }
        ServerProcess.serve(
                () -> ClusterMember.launch(context), member -> member.isLeader() ? member.position() : NOT_LEADING);
    }

    private ServerProcess awaitLeader() {
        final long deadlineNs = System.nanoTime() + TIMEOUT_NS;
        while (System.nanoTime() - deadlineNs < 0) {
            for (final ServerProcess member : running) {
                if (member.logPosition() != NOT_LEADING) {
                    return member;
                }
            }
            LockSupport.parkNanos(POLL_INTERVAL_NS);
        }
        throw new BenchException("no leader was elected within two minutes; the logs are in " + root);
    }

    @Override
    public String chunkChannel() {
        return isTls ? sessionChannel() : MemberEndpoints.parse(members).datagramChannel();
    }

    @Override
    public String sessionChannel() {
        return isTls ? "tls:" + members.replaceAll("\\d=", "") : "cluster:" + members;
    }

    @Override
    public Path directory() {
        return root.resolve("member-" + local);
    }

    @Override
    public ServerProcess process() {
        return leader;
    }

    @Override
    public void kill() {
        leader.kill();
        local = (running.indexOf(leader) + 1) % MEMBERS;
        running.remove(leader);
        leader.close();
    }

    @Override
    public long leaderChanges() {
        try (RecordingLog log = new RecordingLog(directory().resolve("cluster").toFile(), false)) {
            // A ballot without a winner leaves an empty term.
            return log.entries().stream()
                            .mapToLong(entry -> entry.termBaseLogPosition)
                            .distinct()
                            .count()
                    - 1;
        }
    }

    @Override
    public void close() {
        CloseHelper.closeAll(running);
    }
}
