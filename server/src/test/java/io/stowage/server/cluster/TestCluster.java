package io.stowage.server.cluster;

import io.aeron.CommonContext;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.stowage.client.SessionContext;
import io.stowage.codecs.Role;
import io.stowage.engine.state.Limits;
import io.stowage.faults.FreePorts;
import io.stowage.server.cluster.config.ClusterMemberContext;
import io.stowage.server.config.IdleStrategyKind;
import io.stowage.server.config.MemberEndpoints;
import io.stowage.server.config.UpgradePolicy;
import io.stowage.server.host.ServerSummary;
import io.stowage.server.session.Secrets;
import io.stowage.server.snapshot.SnapshotSettings;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.agrona.concurrent.IdleStrategy;
import org.jspecify.annotations.Nullable;

/**
 * Runs cluster members in this process on loopback, with a separate media driver for clients that survives member
 * restarts.
 */
public final class TestCluster implements AutoCloseable {
    public static final UUID CLUSTER = new UUID(0x5707, 0x57);

    /** The log bytes between two state comparisons: about twenty commands. */
    static final long HASH_INTERVAL_BYTES = 8 << 10;

    private static final long DEADLINE_NS = TimeUnit.SECONDS.toNanos(120);

    private final Path directory;
    private final Secrets secrets;
    private final @Nullable ClusterMember[] members;
    private final String endpoints;
    private final MediaDriver driver;
    private long electionSeconds = 3;
    private long tickIntervalMs = 500;
    private UpgradePolicy upgradePolicy = UpgradePolicy.AUTO;

    /** Prepares a cluster on {@code localhost}, without starting any member. */
    public TestCluster(final Path directory, final int size, final Secrets secrets) {
        this(directory, size, secrets, "localhost");
    }

    /** Prepares a cluster on a host name that resolves to this machine, without starting any member. */
    public TestCluster(final Path directory, final int size, final Secrets secrets, final String host) {
        this.directory = directory;
        this.secrets = secrets;
        this.members = new ClusterMember[size];
        this.endpoints = IntStream.range(0, size)
                .mapToObj(id -> id + "=" + host + ":" + FreePorts.inARow(MemberEndpoints.PORTS + 1))
                .collect(Collectors.joining(","));
        this.driver = MediaDriver.launch(new MediaDriver.Context()
                .aeronDirectoryName(CommonContext.generateRandomDirName())
                .dirDeleteOnStart(true)
                .dirDeleteOnShutdown(true)
                .threadingMode(ThreadingMode.SHARED)
                .sharedIdleStrategy(IdleStrategyKind.BACKOFF.create())
                .publicationTermBufferLength(1 << 20)
                .ipcTermBufferLength(1 << 20));
    }

    /**
     * Makes members that start later tick only once an hour and keep their feature level, so that the log does not grow
     * while clients are idle.
     */
    TestCluster withoutTicks() {
        tickIntervalMs = TimeUnit.HOURS.toMillis(1);
        upgradePolicy = UpgradePolicy.HOLD;
        return this;
    }

    ClusterMemberContext context(final int id) {
        final ClusterMemberContext ctx = new ClusterMemberContext()
                .directory(directoryOf(id))
                .clusterId(CLUSTER)
                .members(endpoints)
                .memberId(id)
                .secrets(secrets)
                .limits(Limits.small())
                .snapshots(new SnapshotSettings(0, 1, 0, 0))
                .maxCommandBytes(64 << 10)
                .node("m" + id)
                .hashIntervalBytes(HASH_INTERVAL_BYTES)
                .tickIntervalMs(tickIntervalMs)
                .upgradePolicy(upgradePolicy)
                .idleStrategy(IdleStrategyKind.BACKOFF);
        ctx.elections()
                .electionTimeoutNs(TimeUnit.SECONDS.toNanos(electionSeconds))
                .startupCanvassTimeoutNs(TimeUnit.SECONDS.toNanos(Math.max(10, 2 * electionSeconds)));
        ctx.log().termLength(1 << 20).segmentBytes(1 << 20);
        ctx.media().termBufferLength(1 << 20).livenessTimeoutNs(TimeUnit.SECONDS.toNanos(30));
        ctx.sessions()
                .maxSessions(64)
                .responseTermBufferLength(256 << 10)
                .sessionTimeoutNs(TimeUnit.SECONDS.toNanos(30));
        ctx.journal()
                .cycleBytes(4 << 20)
                .blockBytes(1 << 20)
                .maxBatchBytes(128 << 10)
                .reserveBytes(0)
                .minFreeBytes(1 << 20);
        return ctx;
    }

    /**
     * Raises the election timeout, for tests in which a machine stall or a member's restart must not cause an election.
     */
    TestCluster withLongElectionTimeout() {
        electionSeconds = 10;
        return this;
    }

    public Path directoryOf(final int id) {
        return directory.resolve(Integer.toString(id));
    }

    ClusterMember start(final int id) {
        return start(id, context(id));
    }

    ClusterMember start(final int id, final ClusterMemberContext ctx) {
        final ClusterMember member = ClusterMember.launch(ctx);
        members[id] = member;
        return member;
    }

    /** Starts all members, and waits until each has joined: one that starts late cannot vote before it has fetched the state. */
    public TestCluster startAll() {
        for (int id = 0; id < members.length; id++) {
            start(id);
        }
        await(
                () -> IntStream.range(0, members.length)
                        .allMatch(id -> member(id).notReadyReason().isEmpty()),
                "not all members joined");
        return this;
    }

    /** Stops a member, and returns its final position and state hash. */
    ServerSummary stop(final int id) {
        final ClusterMember member = member(id);
        members[id] = null;
        member.close();
        return Objects.requireNonNull(member.summary());
    }

    public ClusterMember member(final int id) {
        return Objects.requireNonNull(members[id], "member " + id + " is not running");
    }

    /** Waits for a leader and returns it. */
    public ClusterMember awaitLeader() {
        final ClusterMember[] found = new ClusterMember[1];
        await(
                () -> {
                    for (final ClusterMember member : members) {
                        if (member != null && member.isLeader()) {
                            found[0] = member;
                            return true;
                        }
                    }
                    return false;
                },
                "no member leads");
        return found[0];
    }

    /** Waits until a member other than the given one is the leader, and returns it. */
    ClusterMember awaitLeaderOtherThan(final int memberId) {
        await(
                () -> !member(memberId).isLeader() && awaitLeader().memberId() != memberId,
                "member " + memberId + " goes on leading");
        return awaitLeader();
    }

    public void await(final BooleanSupplier condition, final String failureMessage) {
        final long deadline = System.nanoTime() + DEADLINE_NS;
        final IdleStrategy idle = IdleStrategyKind.SLEEP.create();
        while (!condition.getAsBoolean()) {
            for (final ClusterMember member : members) {
                if (member != null && member.failure() != null) {
                    throw new AssertionError("member " + member.memberId() + " failed", member.failure());
                }
            }
            if (System.nanoTime() - deadline > 0) {
                throw new AssertionError(failureMessage + "; the members wait for "
                        + Arrays.stream(members)
                                .map(member -> member == null ? "(stopped)" : member.notReadyReason())
                                .toList());
            }
            idle.idle();
        }
    }

    public RawClusterClient client() {
        return client(Role.OPERATOR);
    }

    public RawClusterClient client(final Role role) {
        final byte[] secret = secrets.of(role);
        return client(secret == null ? new byte[0] : secret);
    }

    public RawClusterClient client(final byte[] secret) {
        return new RawClusterClient(driver.aeronDirectoryName(), endpoints, secret);
    }

    @Override
    public void close() {
        try {
            for (final ClusterMember member : members) {
                if (member != null) {
                    member.close();
                }
            }
        } finally {
            driver.close();
        }
    }

    /** Returns the settings for an SDK session with this cluster over Aeron. */
    SessionContext session() {
        return new SessionContext()
                .channel("cluster:" + endpoints)
                .aeronDirectoryName(driver.aeronDirectoryName())
                .secretSupplier(Objects.requireNonNullElse(secrets.of(Role.OPERATOR), new byte[0])::clone);
    }

    /** Returns the channel on which chunks connect to the members by datagrams. */
    String datagramChannel() {
        return MemberEndpoints.parse(endpoints).datagramChannel();
    }
}
