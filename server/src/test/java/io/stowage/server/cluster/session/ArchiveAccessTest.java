package io.stowage.server.cluster.session;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.aeron.archive.client.AeronArchive;
import io.aeron.archive.client.ArchiveException;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.aeron.security.CredentialsSupplier;
import io.aeron.security.NullCredentialsSupplier;
import io.stowage.client.internal.access.ClusterCredentials;
import io.stowage.codecs.CommandReplyDecoder;
import io.stowage.codecs.MessageHeaderDecoder;
import io.stowage.codecs.Reason;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.Role;
import io.stowage.engine.state.FeatureLevel;
import io.stowage.server.cluster.RawClusterClient;
import io.stowage.server.cluster.TestCluster;
import io.stowage.server.cluster.config.ClusterMemberContext;
import io.stowage.server.cluster.log.RecordedLog;
import io.stowage.server.config.IdleStrategyKind;
import io.stowage.server.config.MemberEndpoints;
import io.stowage.server.journal.MarkFile;
import io.stowage.server.session.Secrets;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests access control on a member's archive port, which exposes the whole replicated log, and on state hash votes. */
@Timeout(value = 5, unit = TimeUnit.MINUTES)
class ArchiveAccessTest {
    private final Secrets secrets = Secrets.generate(new SecureRandom()).withMembers(new SecureRandom(), List.of(0));
    private final MediaDriver driver = MediaDriver.launch(new MediaDriver.Context()
            .aeronDirectoryName(io.aeron.CommonContext.generateRandomDirName())
            .dirDeleteOnStart(true)
            .dirDeleteOnShutdown(true)
            .threadingMode(ThreadingMode.SHARED)
            .sharedIdleStrategy(IdleStrategyKind.BACKOFF.create()));

    @TempDir
    private Path directory;

    private TestCluster cluster;

    @BeforeEach
    void startAtTheNewestLevel() {
        cluster = new TestCluster(directory, 1, secrets).startAll();
        cluster.client().open(TestCluster.CLUSTER).close();
        cluster.await(
                () -> Objects.requireNonNull(MarkFile.read(cluster.directoryOf(0)))
                                .level()
                        == FeatureLevel.NEWEST,
                "the newest rules are not in force");
    }

    @AfterEach
    void stop() {
        cluster.close();
        driver.close();
    }

    @Test
    void shouldRefuseMissingOrWrongCredentials() {
        assertThatThrownBy(() -> connect(new NullCredentialsSupplier())).isInstanceOf(ArchiveException.class);
        final byte[] chunkSecret = Objects.requireNonNull(secrets.of(Role.CHUNK));
        assertThatThrownBy(() -> connect(ClusterCredentials.ofOperator(chunkSecret)))
                .isInstanceOf(ArchiveException.class);
    }

    @Test
    void shouldGiveOperatorsReadOnlyAccess() {
        try (AeronArchive archive =
                connect(ClusterCredentials.ofOperator(Objects.requireNonNull(secrets.of(Role.OPERATOR))))) {
            final RecordedLog log = RecordedLog.in(archive);
            assertThat(log.end()).isPositive();
            assertThatThrownBy(() -> archive.purgeRecording(log.recordingId()))
                    .isInstanceOf(ArchiveException.class)
                    .hasMessageContaining("unauthorised");
            assertThatThrownBy(() -> archive.truncateRecording(log.recordingId(), 0))
                    .hasMessageContaining("unauthorised");
            assertThatThrownBy(
                            () -> archive.startRecording("aeron:ipc", 1, io.aeron.archive.codecs.SourceLocation.LOCAL))
                    .hasMessageContaining("unauthorised");
        }
        assertThat(cluster.member(0).isRunning()).isTrue();
    }

    /** Forged votes would be dangerous, because a member that is outvoted stops permanently. */
    @Test
    void shouldRefuseVoteOnBehalfOfAnotherMember() {
        final int self = Secrets.senderOf(0);
        final MemberFrames frames = new MemberFrames(TestCluster.CLUSTER, self);
        try (RawClusterClient member = cluster.client(
                        secrets.accepted(Role.MEMBER, self).getFirst())
                .open(TestCluster.CLUSTER, Role.MEMBER, self)) {
            final int length = frames.stateHash(
                    1, 1, 4_096, 4_711, 0, FeatureLevel.NEWEST, new ClusterMemberContext().configuredLimits());
            member.send(new UnsafeBuffer(frames.buffer(), 0, length));

            final UnsafeBuffer replyFrame = member.await(CommandReplyDecoder.TEMPLATE_ID);
            final CommandReplyDecoder reply =
                    new CommandReplyDecoder().wrapAndApplyHeader(replyFrame, 0, new MessageHeaderDecoder());
            assertThat(reply.header().result()).isEqualTo(ResultCode.NOT_AUTHORISED);
            assertThat(reply.header().reason()).isEqualTo(Reason.SENDER_MISMATCH);
        }
    }

    private AeronArchive connect(final CredentialsSupplier credentials) {
        final MemberEndpoints.Member member =
                cluster.member(0).context().members().member(0);
        return AeronArchive.connect(new AeronArchive.Context()
                .aeronDirectoryName(driver.aeronDirectoryName())
                .controlRequestChannel("aeron:udp?endpoint=" + member.archive())
                .controlResponseChannel("aeron:udp?endpoint=localhost:0")
                .messageTimeoutNs(TimeUnit.SECONDS.toNanos(30))
                .credentialsSupplier(credentials)
                .errorHandler(ignored -> {}));
    }
}
