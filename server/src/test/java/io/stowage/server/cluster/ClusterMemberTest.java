package io.stowage.server.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.aeron.Aeron;
import io.aeron.security.AuthenticationException;
import io.aeron.status.HeartbeatTimestamp;
import io.stowage.codecs.CommandHeaderDecoder;
import io.stowage.codecs.CommandReplyDecoder;
import io.stowage.codecs.MessageHeaderDecoder;
import io.stowage.codecs.Reason;
import io.stowage.codecs.RegisterNodeReplyDecoder;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.Role;
import io.stowage.codecs.SessionClosedDecoder;
import io.stowage.codecs.SessionEventDecoder;
import io.stowage.codecs.wire.Protocol;
import io.stowage.engine.Engine;
import io.stowage.engine.state.Limits;
import io.stowage.server.cluster.config.ClusterMemberContext;
import io.stowage.server.config.IdleStrategyKind;
import io.stowage.server.config.Key;
import io.stowage.server.host.ServerSummary;
import io.stowage.server.journal.JournalVerifier;
import io.stowage.server.lifecycle.ServerException;
import io.stowage.server.replay.JournalReplay;
import io.stowage.server.session.Secrets;
import io.stowage.server.snapshot.SnapshotSettings;
import io.stowage.server.snapshot.SnapshotStore;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Queue;
import java.util.UUID;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Stream;
import org.agrona.IoUtil;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.status.CountersReader;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests a cluster member, mostly as a one-member cluster, with a real archive, consensus module and service container,
 * and a raw Aeron Cluster client.
 */
@Timeout(600)
@Tag("slow")
class ClusterMemberTest {
    private static final int NODES = 20;
    /** The first node's name as encoded in a frame, with the start of its zero padding. */
    private static final String FIRST_NAME = "n1\0\0";

    @TempDir
    private Path directory;

    private final Secrets secrets = Secrets.generate(new SecureRandom());

    @Test
    void shouldAnswerACommandOnceTheSessionIsOpen() {
        try (TestCluster cluster = new TestCluster(directory, 1, Secrets.NONE).startAll();
                RawClusterClient client = cluster.client().connect(new UUID(0, 0), Role.OPERATOR, 0)) {
            // when
            final SessionEventDecoder event = client.requestSession(Protocol.VERSION);

            // then
            assertThat(event.result()).isEqualTo(ResultCode.OK);
            assertThat(event.sessionId()).isEqualTo(client.sessionId());
            assertThat(new UUID(event.clusterHigh(), event.clusterLow())).isEqualTo(TestCluster.CLUSTER);
            assertThat(event.leaderMember()).isZero();
            assertThat(event.maxCommandLength())
                    .isEqualTo(cluster.member(0).context().maxCommandBytes());
            assertThat(event.position()).isPositive();

            // when
            client.frames.as(TestCluster.CLUSTER, Role.OPERATOR, 0);
            client.send(client.frames.registerNode("10.0.0.1", "n1"));

            // then
            final RegisterNodeReplyDecoder reply = registered(client);
            assertThat(reply.header().correlationId()).isEqualTo(client.frames.lastCorrelationId());
            assertThat(reply.header().result()).isEqualTo(ResultCode.OK);
            assertThat(reply.header().position()).isPositive();
        }
    }

    @Test
    void shouldOpenSessionWithCorrectSecret() {
        try (TestCluster cluster = new TestCluster(directory, 1, secrets).startAll();
                RawClusterClient client = cluster.client().open(TestCluster.CLUSTER)) {
            assertThat(registerNode(client, 1)).isEqualTo(ResultCode.OK);
        }
    }

    @Test
    void shouldRejectAWrongSecret() {
        try (TestCluster cluster = new TestCluster(directory, 1, secrets).startAll();
                RawClusterClient client = cluster.client(new byte[Secrets.GENERATED_LENGTH])) {
            assertThatThrownBy(() -> client.connect(TestCluster.CLUSTER, Role.OPERATOR, 0))
                    .isInstanceOf(AuthenticationException.class);
        }
    }

    @Test
    void shouldRefuseACommandBeforeTheConnectRequest() {
        try (TestCluster cluster = new TestCluster(directory, 1, Secrets.NONE).startAll();
                RawClusterClient client = cluster.client().connect(TestCluster.CLUSTER, Role.OPERATOR, 0)) {
            // when
            client.send(client.frames.registerNode("10.0.0.1", "n1"));

            // then
            assertRefused(client, ResultCode.NOT_READY, Reason.NONE);
            assertThat(client.requestSession(Protocol.VERSION).result()).isEqualTo(ResultCode.OK);
            assertThat(registerNode(client, 1)).isEqualTo(ResultCode.OK);
        }
    }

    @Test
    void shouldExplainRefusedConnectAndCloseSession() {
        try (TestCluster cluster = new TestCluster(directory, 1, Secrets.NONE).startAll();
                RawClusterClient client = cluster.client().connect(TestCluster.CLUSTER, Role.OPERATOR, 0)) {
            // when
            final SessionEventDecoder event = client.requestSession(Protocol.VERSION + (1 << 16));

            // then
            assertThat(event.result()).isEqualTo(ResultCode.MALFORMED);
            assertThat(event.reason()).isEqualTo(Reason.PROTOCOL_VERSION);
            assertThat(event.detail()).contains("use a client of the same major version");
            client.awaitUntil(client::isClosed, "the session was not closed");
        }
    }

    @Test
    void shouldRefuseConnectWhoseSenderDiffersFromCredentials() {
        try (TestCluster cluster = new TestCluster(directory, 1, Secrets.NONE).startAll();
                RawClusterClient client = cluster.client().connect(TestCluster.CLUSTER, Role.EXTENT_MANAGER, 1)) {
            // when
            client.frames.as(TestCluster.CLUSTER, Role.EXTENT_MANAGER, 2);
            final SessionEventDecoder event = client.requestSession(Protocol.VERSION);

            // then
            assertThat(event.result()).isEqualTo(ResultCode.NOT_AUTHORISED);
            assertThat(event.reason()).isEqualTo(Reason.SENDER_MISMATCH);
        }
    }

    @Test
    void shouldRefuseInternalLogEntriesFromClients() {
        try (TestCluster cluster = new TestCluster(directory, 1, Secrets.NONE)
                        .withoutTicks()
                        .startAll();
                RawClusterClient client = cluster.client().open(TestCluster.CLUSTER)) {
            final long hash = client.stateHash();

            // when
            client.send(client.frames.headerOnly(
                    SessionClosedDecoder.TEMPLATE_ID,
                    MessageHeaderDecoder.SCHEMA_ID,
                    CommandHeaderDecoder.ENCODED_LENGTH,
                    MessageHeaderDecoder.ENCODED_LENGTH + CommandHeaderDecoder.ENCODED_LENGTH));

            // then
            assertRefused(client, ResultCode.MALFORMED, Reason.UNKNOWN_TEMPLATE);
            assertThat(client.stateHash()).isEqualTo(hash);
        }
    }

    @Test
    void shouldRefuseLeadershipTransferWithoutSuccessor() {
        try (TestCluster cluster = new TestCluster(directory, 1, Secrets.NONE).startAll();
                RawClusterClient client = cluster.client().open(TestCluster.CLUSTER)) {
            // when
            client.send(client.frames.transferLeadership(0));

            // then
            assertRefused(client, ResultCode.CONFLICT, Reason.NO_SUCCESSOR);

            // when
            client.send(client.frames.transferLeadership(7));

            // then
            assertRefused(client, ResultCode.CONFLICT, Reason.NOT_LEADING);
            assertThat(registerNode(client, 1)).isEqualTo(ResultCode.OK);
        }
    }

    @Test
    void shouldAllowOnlyOperatorToTransferLeadership() {
        try (TestCluster cluster = new TestCluster(directory, 1, Secrets.NONE).startAll();
                RawClusterClient client = cluster.client().open(TestCluster.CLUSTER, Role.SERVICE_MANAGER, 0)) {
            // when
            client.send(client.frames.transferLeadership(0));

            // then
            assertRefused(client, ResultCode.NOT_AUTHORISED, Reason.NONE);
        }
    }

    @Test
    void shouldEnforceSessionRoleSenderIdAndQueueLimit() {
        try (TestCluster cluster = new TestCluster(directory, 1, secrets)) {
            final ClusterMemberContext ctx = cluster.context(0);
            ctx.sessions().responseTermBufferLength(64 << 10).replyQueueBytes(64 << 10);
            cluster.start(0, ctx);
            try (RawClusterClient chunk = cluster.client(Role.CHUNK).open(TestCluster.CLUSTER, Role.CHUNK, 3);
                    RawClusterClient em =
                            cluster.client(Role.EXTENT_MANAGER).open(TestCluster.CLUSTER, Role.EXTENT_MANAGER, 7)) {
                chunk.send(chunk.frames.statusQuery());
                assertRefused(chunk, ResultCode.NOT_AUTHORISED, Reason.NONE);
                chunk.send(chunk.frames.keepAlive(4));
                assertRefused(chunk, ResultCode.NOT_AUTHORISED, Reason.SENDER_MISMATCH);
                em.send(em.frames.registerNode("10.0.0.1", "n1"));
                assertRefused(em, ResultCode.NOT_AUTHORISED, Reason.NONE);
                assertThat(em.stateHash()).isNotZero();

                // when: the extent manager sends far more queries than its stream buffers, without reading the replies
                final UnsafeBuffer query = em.frames.statusQuery();
                int queryCount = 0;
                while (queryCount < 20_000
                        && !em.isClosed()
                        && !Thread.currentThread().isInterrupted()) {
                    queryCount += em.offer(query) ? 1 : 0;
                }

                // then: the chunk is still served
                chunk.send(chunk.frames.statusQuery());
                assertRefused(chunk, ResultCode.NOT_AUTHORISED, Reason.NONE);
                em.awaitUntil(em::isClosed, "a client that does not poll keeps its session");
            }
        }
    }

    @Test
    void shouldTolerateTheSessionMessagesOfAStandaloneServer() {
        try (TestCluster cluster = new TestCluster(directory, 1, Secrets.NONE).startAll();
                RawClusterClient client = cluster.client().open(TestCluster.CLUSTER)) {
            // when, then
            client.send(client.frames.sessionKeepAlive(client.sessionId()));
            assertThat(registerNode(client, 1)).isEqualTo(ResultCode.OK);

            // when, then
            client.send(client.frames.sessionClose(client.sessionId()));
            client.awaitUntil(client::isClosed, "the session was not closed");
        }
    }

    @Test
    void shouldKeepItsStateOverARestartFromTheLog() {
        try (TestCluster cluster =
                new TestCluster(directory, 1, Secrets.NONE).withoutTicks().startAll()) {
            // given
            final long hash = registerNodes(cluster);
            final ServerSummary before = cluster.stop(0);

            // when
            cluster.start(0);
            final ClusterMember again = cluster.awaitLeader();

            // then
            assertThat(again.position()).isGreaterThanOrEqualTo(before.position());
            try (RawClusterClient client = cluster.client().open(TestCluster.CLUSTER)) {
                assertThat(client.stateHash()).isEqualTo(hash);
                assertThat(registerNode(client, NODES + 1)).isEqualTo(ResultCode.OK);
            }
            assertThat(again.failure()).isNull();
        }
    }

    @Test
    void shouldKeepItsStateOverARestartFromASnapshot() {
        try (TestCluster cluster =
                new TestCluster(directory, 1, Secrets.NONE).withoutTicks().startAll()) {
            // given
            final long hash = registerNodes(cluster);
            try (RawClusterClient open = cluster.client().open(TestCluster.CLUSTER)) {
                takeSnapshot(cluster);
                assertThat(open.stateHash()).isEqualTo(hash);
            }
            cluster.stop(0);

            // when
            cluster.start(0);
            cluster.awaitLeader();

            // then
            try (RawClusterClient client = cluster.client().open(TestCluster.CLUSTER)) {
                assertThat(client.stateHash()).isEqualTo(hash);
                assertThat(registerNode(client, NODES + 1)).isEqualTo(ResultCode.OK);
            }
            assertJournalReplaysTo(cluster.stop(0));
        }
    }

    @Test
    void shouldSnapshotAfterConfiguredLogGrowth() {
        try (TestCluster cluster = new TestCluster(directory, 1, Secrets.NONE).withoutTicks()) {
            // given
            final ClusterMember member =
                    cluster.start(0, cluster.context(0).snapshots(new SnapshotSettings(1, 1, 0, 0)));
            cluster.awaitLeader();

            // when
            final long hash = registerNodes(cluster);

            // then
            cluster.await(() -> member.snapshotCount() > 0, "no snapshot was made");
            cluster.stop(0);
            cluster.start(0);
            cluster.awaitLeader();
            try (RawClusterClient client = cluster.client().open(TestCluster.CLUSTER)) {
                assertThat(client.stateHash()).isEqualTo(hash);
            }
        }
    }

    @Test
    void shouldCopyTheJournalsSnapshotsFromTheRunningEngine() {
        try (TestCluster cluster = new TestCluster(directory, 1, Secrets.NONE)) {
            cluster.start(0, cluster.context(0).snapshots(new SnapshotSettings(1, 2, 0, 0)));
            registerNodes(cluster);

            cluster.await(() -> new SnapshotStore(cluster.directoryOf(0)).newestPosition() > 0, "no snapshot file");

            assertJournalReplaysTo(cluster.stop(0));
            assertThat(new SnapshotStore(cluster.directoryOf(0)).check()).allMatch(each -> each.fault() == null);
        }
    }

    @Test
    void shouldSnapshotEarlyUnderLightLoad() {
        try (TestCluster cluster = new TestCluster(directory, 3, Secrets.NONE).withLongElectionTimeout()) {
            // given
            for (int id = 0; id < 3; id++) {
                final ClusterMemberContext ctx = cluster.context(id).snapshots(new SnapshotSettings(1L << 30, 1, 0, 0));
                ctx.config().set(Key.CLUSTER_LOG_EARLY_SNAPSHOT_BYTES, 1 << 10);
                cluster.start(id, ctx);
            }
            cluster.awaitLeader();

            // when
            registerNodes(cluster);

            // then
            for (int id = 0; id < 3; id++) {
                final ClusterMember member = cluster.member(id);
                cluster.await(() -> member.snapshotCount() > 0, "member " + id + " took no snapshot");
            }
        }
    }

    @Test
    void shouldWriteAJournalThatGivesTheSameState() {
        try (TestCluster cluster = new TestCluster(directory, 1, Secrets.NONE).startAll()) {
            // given
            registerNodes(cluster);
            cluster.stop(0);
            cluster.start(0);
            registerNodes(cluster);

            // when
            final ServerSummary summary = cluster.stop(0);

            // then
            assertJournalReplaysTo(summary);
            assertThat(JournalVerifier.verify(cluster.directoryOf(0)).firstPosition())
                    .isZero();
        }
    }

    @Test
    void shouldRestartLostJournalFromSnapshot() throws IOException {
        try (TestCluster cluster = new TestCluster(directory, 1, Secrets.NONE).startAll()) {
            // given
            registerNodes(cluster);
            takeSnapshot(cluster);
            cluster.stop(0);
            final Path memberDirectory = cluster.directoryOf(0);
            Files.move(memberDirectory.resolve("journal"), memberDirectory.resolve("lost"));

            // when
            cluster.start(0);
            registerNodes(cluster);

            // then
            assertJournalReplaysTo(cluster.stop(0));
            final long first = JournalVerifier.verify(memberDirectory).firstPosition();
            assertThat(first).isPositive();
            assertThat(new SnapshotStore(memberDirectory).newestPosition()).isEqualTo(first);

            // when
            cluster.start(0);
            registerNodes(cluster);

            // then
            assertJournalReplaysTo(cluster.stop(0));
            assertThat(JournalVerifier.verify(memberDirectory).firstPosition()).isEqualTo(first);
        }
    }

    /**
     * A power loss can damage a member's journal, which is not synced on write. The replicated log is authoritative.
     */
    @ParameterizedTest(name = "in a file of {0} bytes of log")
    @ValueSource(longs = {1 << 10, 4 << 20})
    void shouldReplaceDamagedJournal(final long cycleBytes) throws IOException {
        try (TestCluster cluster = new TestCluster(directory, 1, Secrets.NONE)) {
            // given: damage that is found at startup or, in an older file, only when the journal is compared with the
            // replicated log
            cluster.start(0, withCycles(cluster, cycleBytes));
            registerNodes(cluster);
            cluster.stop(0);
            final Path memberDirectory = cluster.directoryOf(0);
            damageTheOldestFile(memberDirectory.resolve("journal"));

            // when
            cluster.start(0, withCycles(cluster, cycleBytes));
            registerNodes(cluster);

            // then
            assertJournalReplaysTo(cluster.stop(0));
            assertThat(memberDirectory).isDirectoryContaining("glob:**/journal.before-*");
        }
    }

    private static ClusterMemberContext withCycles(final TestCluster cluster, final long bytes) {
        final ClusterMemberContext ctx = cluster.context(0);
        ctx.journal().cycleBytes(bytes);
        return ctx;
    }

    /** Flips a bit of the first node's name. */
    private static void damageTheOldestFile(final Path journal) throws IOException {
        try (Stream<Path> below = Files.walk(journal)) {
            final Path file = below.filter(each -> each.toString().endsWith(".cq4"))
                    .sorted()
                    .findFirst()
                    .orElseThrow();
            final byte[] bytes = Files.readAllBytes(file);
            final int at = new String(bytes, StandardCharsets.ISO_8859_1).indexOf(FIRST_NAME);
            assertThat(at).isPositive();
            bytes[at] ^= 1;
            Files.write(file, bytes);
        }
    }

    @Test
    void shouldReplaceJournalIfReplicatedLogWasLost() {
        try (TestCluster cluster = new TestCluster(directory, 1, Secrets.NONE).startAll()) {
            // given
            registerNodes(cluster);
            cluster.stop(0);
            final Path memberDirectory = cluster.directoryOf(0);
            IoUtil.delete(memberDirectory.resolve("cluster").toFile(), false);
            IoUtil.delete(memberDirectory.resolve("archive").toFile(), false);

            // when
            cluster.start(0);
            registerNodes(cluster);

            // then
            assertJournalReplaysTo(cluster.stop(0));
            assertThat(memberDirectory).isDirectoryContaining("glob:**/journal.before-*");
        }
    }

    /**
     * Simulates the aftermath of a long stall: the service's Aeron client closes itself and waits for the service to
     * stop, which must not deadlock.
     */
    @Test
    void shouldStopWithoutDeadlockWhenDriverTimesOutService() {
        final Queue<Throwable> errors = new ConcurrentLinkedQueue<>();
        try (TestCluster cluster = new TestCluster(directory, 1, Secrets.NONE)) {
            // given
            final ClusterMember member = cluster.start(0, cluster.context(0).errorHandler(errors::add));
            cluster.awaitLeader();

            // when
            try (Aeron aeron = Aeron.connect(new Aeron.Context().aeronDirectoryName(member.aeronDirectoryName()))) {
                cluster.await(
                        () -> dropHeartbeatOfService(aeron.countersReader()), "the service gives no sign of life");
            }
            while (member.isRunning()) {
                IdleStrategyKind.SLEEP.create().idle();
            }
            cluster.stop(0);

            // then
            assertThat(errors)
                    .map(error -> String.valueOf(error.getMessage()))
                    .anyMatch(message -> message.contains("unexpected close of heartbeat"))
                    .noneMatch(message -> message.contains("awaiting abort latch"));
        }
    }

    /**
     * Hides the heartbeat counter of the service's Aeron client, as if the driver had timed the client out. Returns
     * whether the counter was found.
     */
    private static boolean dropHeartbeatOfService(final CountersReader counters) {
        final boolean[] isDropped = {false};
        counters.forEach((id, type, key, label) -> {
            if (type == HeartbeatTimestamp.HEARTBEAT_TYPE_ID && label.contains("name=clustered-service")) {
                counters.metaDataBuffer()
                        .putIntVolatile(CountersReader.metaDataOffset(id) + CountersReader.TYPE_ID_OFFSET, 0);
                isDropped[0] = true;
            }
        });
        return isDropped[0];
    }

    @Test
    void shouldRunWithoutAJournal() {
        try (TestCluster cluster = new TestCluster(directory, 1, Secrets.NONE).withoutTicks()) {
            // given
            cluster.start(0, cluster.context(0).journal(false));
            final long hash = registerNodes(cluster);
            takeSnapshot(cluster);
            cluster.stop(0);

            // when
            cluster.start(0, cluster.context(0).journal(false));

            // then
            try (RawClusterClient client = cluster.client().open(TestCluster.CLUSTER)) {
                assertThat(client.stateHash()).isEqualTo(hash);
            }
            assertThat(cluster.directoryOf(0).resolve("journal")).doesNotExist();
            assertThat(new SnapshotStore(cluster.directoryOf(0)).list()).isEmpty();
        }
    }

    @Test
    void shouldRefuseADirectoryOfAnotherCluster() {
        try (TestCluster cluster = new TestCluster(directory, 1, Secrets.NONE).startAll()) {
            cluster.stop(0);
            final UUID other = new UUID(3, 4);

            assertThatThrownBy(() -> ClusterMember.launch(cluster.context(0).clusterId(other)))
                    .isInstanceOf(ServerException.class)
                    .hasMessage("the directory " + cluster.directoryOf(0) + " belongs to cluster " + TestCluster.CLUSTER
                            + ", not " + other
                            + "; choose that cluster's directory, or correct the configured cluster");
        }
    }

    @Test
    void shouldRefuseADirectoryOfAnotherMember() {
        try (TestCluster cluster = new TestCluster(directory, 3, Secrets.NONE).startAll()) {
            cluster.awaitLeader();
            cluster.stop(1);

            assertThatThrownBy(() -> ClusterMember.launch(cluster.context(2).directory(cluster.directoryOf(1))))
                    .isInstanceOf(ServerException.class)
                    .hasMessageStartingWith(
                            "the directory " + cluster.directoryOf(1) + " belongs to member 1, not to member 2");

            cluster.start(1);
            cluster.awaitLeader();
        }
    }

    /** Registers the test nodes and returns the state hash. Registering a node again changes nothing. */
    private static long registerNodes(final TestCluster cluster) {
        try (RawClusterClient client = cluster.client().open(TestCluster.CLUSTER)) {
            for (int i = 1; i <= NODES; i++) {
                assertThat(registerNode(client, i)).isEqualTo(ResultCode.OK);
            }
            return client.stateHash();
        }
    }

    private static ResultCode registerNode(final RawClusterClient client, final int number) {
        client.send(client.frames.registerNode("10.0.0." + number, "n" + number));
        return registered(client).header().result();
    }

    private static void takeSnapshot(final TestCluster cluster) {
        final ClusterMember leader = cluster.awaitLeader();
        cluster.await(leader::takeSnapshot, "no snapshot was begun");
        cluster.await(() -> leader.snapshotCount() == 1, "the snapshot was not finished");
    }

    private void assertJournalReplaysTo(final ServerSummary summary) {
        final Path memberDirectory = directory.resolve("0");
        assertThat(JournalVerifier.verify(memberDirectory).damage()).isNull();
        try (Engine engine =
                new SnapshotStore(memberDirectory).restore(Limits.small()).engine()) {
            JournalReplay.run(memberDirectory, engine);
            assertThat(engine.position()).isEqualTo(summary.position());
            assertThat(engine.commands()).isEqualTo(summary.commands());
            assertThat(engine.stateHash()).isEqualTo(summary.stateHash());
            engine.verify();
        }
    }

    private static void assertRefused(final RawClusterClient client, final ResultCode result, final Reason reason) {
        final UnsafeBuffer frame = client.await(CommandReplyDecoder.TEMPLATE_ID);
        final CommandReplyDecoder reply =
                new CommandReplyDecoder().wrapAndApplyHeader(frame, 0, new MessageHeaderDecoder());
        assertThat(reply.header().correlationId()).isEqualTo(client.frames.lastCorrelationId());
        assertThat(reply.header().result()).isEqualTo(result);
        assertThat(reply.header().reason()).isEqualTo(reason);
    }

    private static RegisterNodeReplyDecoder registered(final RawClusterClient client) {
        return new RegisterNodeReplyDecoder()
                .wrapAndApplyHeader(client.await(RegisterNodeReplyDecoder.TEMPLATE_ID), 0, new MessageHeaderDecoder());
    }
}
