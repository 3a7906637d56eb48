package io.stowage.server.cluster.join;

import static org.assertj.core.api.Assertions.assertThat;

import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.codecs.AppendPositionEncoder;
import io.aeron.cluster.codecs.BackupQueryDecoder;
import io.aeron.cluster.codecs.CanvassPositionEncoder;
import io.aeron.cluster.codecs.CatchupPositionEncoder;
import io.aeron.cluster.codecs.CommitPositionEncoder;
import io.aeron.cluster.codecs.MessageHeaderDecoder;
import io.aeron.cluster.codecs.MessageHeaderEncoder;
import io.aeron.cluster.codecs.NewLeadershipTermEncoder;
import io.aeron.cluster.codecs.RequestVoteDecoder;
import io.aeron.cluster.codecs.RequestVoteEncoder;
import io.aeron.cluster.codecs.VoteEncoder;
import io.aeron.protocol.DataHeaderFlyweight;
import io.stowage.engine.state.FeatureLevel;
import io.stowage.server.aeron.TermGuard;
import io.stowage.server.cluster.log.LogState;
import io.stowage.server.cluster.members.ListedHosts;
import io.stowage.server.cluster.members.MemberNameResolver;
import io.stowage.server.config.EncryptionMode;
import io.stowage.server.config.MemberEndpoints;
import io.stowage.server.encryption.MemberEncryption;
import io.stowage.server.session.Secrets;
import io.stowage.server.snapshot.StorageStatus;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

class ConsensusFilterTest {
    private static final MemberEndpoints MEMBERS =
            MemberEndpoints.parse("0=127.0.0.1:5710,1=127.0.0.1:5720,2=127.0.0.1:5730");
    private static final int PORT = 5711;
    private static final int LENGTH = 160;
    private static final int MESSAGES = 7;
    private static final UUID CLUSTER = new UUID(1, 2);
    private static final ClusterIdentity OURS = new ClusterIdentity(CLUSTER, 7, 11);

    private final ConsensusFilter filter = filterOf(OURS);

    @Test
    void shouldAcceptVotesOnlyFromItsOwnCluster() {
        assertThat(acceptsVoteFrom(OURS)).isTrue();
        assertThat(acceptsVoteFrom(new ClusterIdentity(CLUSTER, 7, 0))).isTrue();
        assertThat(acceptsVoteFrom(new ClusterIdentity(CLUSTER, 7, 12))).isFalse();
        assertThat(acceptsVoteFrom(new ClusterIdentity(CLUSTER, 0, 0))).isFalse();
        assertThat(acceptsVoteFrom(new ClusterIdentity(new UUID(1, 3), 7, 11))).isFalse();
    }

    @Test
    void shouldDropUntaggedMessagesExceptOfBackupsAndNoteTheirSender() {
        assertThat(filter.accepts(PORT, frame(BackupQueryDecoder.TEMPLATE_ID), LENGTH))
                .isTrue();
        assertThat(filter.accepts(PORT, messagesOf(1).getFirst(), LENGTH)).isFalse();
        assertThat(filter.versions().tooOld()).containsExactly(1);

        filter.versions().onOffer(1, FeatureLevel.NEWEST);
        assertThat(filter.accepts(PORT, messagesOf(1).getFirst(), LENGTH)).isFalse();
        assertThat(filter.versions().tooOld())
                .as("the sender is of another cluster")
                .isEmpty();
    }

    @Test
    void shouldIgnoreAMemberAtAnOldLevelUntilItShowsVersion08() {
        filter.versions().onFeatureLevel(FeatureLevel.V0_7);
        assertThat(heardFrom(1)).isZero();
        assertThat(filter.versions().tooOld()).isEmpty();

        filter.versions().onOffer(1, FeatureLevel.V0_8);
        assertThat(heardFrom(1)).isEqualTo(MESSAGES);
        assertThat(heardFrom(2)).isZero();

        assertThat(filter.versions().onStatusReport(2, 8)).isTrue();
        assertThat(heardFrom(2)).isEqualTo(MESSAGES);
    }

    @Test
    void shouldIgnoreAMemberThatHasShownAnOlderVersionUntilItIsUpgraded() {
        filter.versions().onFeatureLevel(FeatureLevel.V0_8);
        assertThat(heardFrom(1)).as("no older version runs at this level").isEqualTo(MESSAGES);

        filter.versions().onOffer(1, FeatureLevel.V0_7);
        assertThat(filter.versions().onStatusReport(2, 7)).isFalse();
        assertThat(heardFrom(1) + heardFrom(2)).isZero();
        assertThat(filter.versions().tooOld()).containsExactlyInAnyOrder(1, 2);

        filter.versions().onOffer(2, FeatureLevel.NEWEST);
        assertThat(heardFrom(2)).isEqualTo(MESSAGES);
        assertThat(filter.versions().tooOld()).containsExactly(1);
    }

    /** Returns how many of a member's kinds of message reach the consensus module. */
    private int heardFrom(final int member) {
        int heard = 0;
        for (final UnsafeBuffer frame : messagesOf(member)) {
            filterOf(OURS).onSend(frame.byteBuffer());
            assertThat(filter.accepts(PORT, frame, LENGTH)).isTrue();
            heard += new MessageHeaderDecoder()
                                    .wrap(frame, DataHeaderFlyweight.HEADER_LENGTH)
                                    .templateId()
                            == 0
                    ? 0
                    : 1;
        }
        return heard;
    }

    private static List<UnsafeBuffer> messagesOf(final int member) {
        final List<UnsafeBuffer> frames =
                Stream.generate(() -> frame(0)).limit(MESSAGES).toList();
        final MessageHeaderEncoder header = new MessageHeaderEncoder();
        final int at = DataHeaderFlyweight.HEADER_LENGTH;
        new CanvassPositionEncoder()
                .wrapAndApplyHeader(frames.get(0), at, header)
                .followerMemberId(member);
        new RequestVoteEncoder().wrapAndApplyHeader(frames.get(1), at, header).candidateMemberId(member);
        new VoteEncoder().wrapAndApplyHeader(frames.get(2), at, header).followerMemberId(member);
        new NewLeadershipTermEncoder()
                .wrapAndApplyHeader(frames.get(3), at, header)
                .leaderMemberId(member);
        new AppendPositionEncoder()
                .wrapAndApplyHeader(frames.get(4), at, header)
                .followerMemberId(member);
        new CommitPositionEncoder()
                .wrapAndApplyHeader(frames.get(5), at, header)
                .leaderMemberId(member);
        new CatchupPositionEncoder()
                .wrapAndApplyHeader(frames.get(6), at, header)
                .followerMemberId(member);
        return frames;
    }

    @Test
    @Timeout(120)
    void shouldReportAPathWhileItLosesLargeQueries() throws IOException {
        final AtomicInteger limit = new AtomicInteger(1_200);
        try (DatagramSocket peer = new DatagramSocket(0, InetAddress.ofLiteral("127.0.0.1"))) {
            final int id = stateOf(OURS).get().member();
            final MemberEndpoints members =
                    MemberEndpoints.parse(id + "=127.0.0.1:" + (peer.getLocalPort() - 1) + ",2=127.0.0.1:5730");
            final MemberNameResolver names = new MemberNameResolver(members, ListedHosts.NONE);
            Thread.ofPlatform().daemon().start(() -> answer(peer, limit));
            try (PeerProbe probe = new PeerProbe(
                    members,
                    2,
                    names,
                    MemberEncryption.ofMember(EncryptionMode.OFF, () -> Secrets.NONE, members, 2),
                    Long.MAX_VALUE)) {
                for (int i = 0; i < 40; i++) {
                    probe.queryAll(stateOf(OURS).get(), 1_184);
                }
                assertThat(names.neededMtus).isEmpty();

                for (int i = 0; i < 300 && names.neededMtus.isEmpty(); i++) {
                    probe.queryAll(stateOf(OURS).get(), 1_408);
                }
                assertThat(names.neededMtus).isEqualTo(Map.of(id, 1_436));

                limit.set(1_408);
                for (int i = 0; i < 300 && !names.neededMtus.isEmpty(); i++) {
                    probe.queryAll(stateOf(OURS).get(), 1_408);
                }
                assertThat(names.neededMtus).isEmpty();
            }
        }
    }

    private void answer(final DatagramSocket socket, final AtomicInteger limit) {
        try {
            while (true) {
                final DatagramPacket packet = new DatagramPacket(new byte[2_000], 2_000);
                socket.receive(packet);
                final InetSocketAddress source = (InetSocketAddress) packet.getSocketAddress();
                final ByteBuffer reply =
                        filter.reply(PORT, new UnsafeBuffer(packet.getData()), packet.getLength(), source);
                if (reply != null && packet.getLength() <= limit.get()) {
                    socket.send(new DatagramPacket(reply.array(), reply.arrayOffset(), reply.limit(), source));
                }
            }
        } catch (final IOException closed) {
            // The test has ended.
        }
    }

    @Test
    void shouldIgnoreTruncatedQueriesAndSurviveDamagedOnes() {
        final byte[] query = PeerMessage.query(42, stateOf(OURS).get(), new ListedHosts(3, Map.of(1, "beta")))
                .encode()
                .array();
        final InetSocketAddress source = new InetSocketAddress(InetAddress.getLoopbackAddress(), 1);

        assertThat(filter.reply(PORT, new UnsafeBuffer(query), query.length, source))
                .isNotNull();
        for (int at = 0; at < query.length; at++) {
            assertThat(filter.reply(PORT, new UnsafeBuffer(query), at, source)).isNull();
            final byte[] damaged = query.clone();
            damaged[at] = (byte) ~damaged[at];
            final ByteBuffer reply = filter.reply(PORT, new UnsafeBuffer(damaged), damaged.length, source);
            if (reply != null) {
                assertThat(filter.reply(PORT, new UnsafeBuffer(reply), reply.limit(), source))
                        .as("a reply to a reply")
                        .isNull();
            }
        }
    }

    @Test
    void shouldReplyWhetherItAbstains() {
        final byte[] query = PeerMessage.query(42, stateOf(OURS).get(), ListedHosts.NONE)
                .encode()
                .array();
        final InetSocketAddress source = new InetSocketAddress(InetAddress.getLoopbackAddress(), 1);
        for (final boolean abstains : new boolean[] {true, false}) {
            filter.abstention().set(new ConsensusModule.Context(), abstains);

            final ByteBuffer bytes =
                    Objects.requireNonNull(filter.reply(PORT, new UnsafeBuffer(query), query.length, source));

            final byte[] copy = new byte[bytes.remaining()];
            bytes.get(copy);
            final PeerMessage reply = Objects.requireNonNull(PeerMessage.decode(copy, copy.length));
            assertThat(reply.isReply()).isTrue();
            assertThat(reply.abstains()).isEqualTo(abstains);
        }
    }

    private boolean acceptsVoteFrom(final ClusterIdentity sender) {
        final UnsafeBuffer frame = frame(RequestVoteDecoder.TEMPLATE_ID);
        filterOf(sender).onSend(frame.byteBuffer());
        return filter.accepts(PORT, frame, LENGTH);
    }

    private static UnsafeBuffer frame(final int template) {
        final DataHeaderFlyweight frame = new DataHeaderFlyweight(ByteBuffer.allocateDirect(LENGTH));
        frame.streamId(ConsensusModule.Configuration.consensusStreamId())
                .flags(DataHeaderFlyweight.BEGIN_AND_END_FLAGS)
                .headerType(DataHeaderFlyweight.HDR_TYPE_DATA)
                .frameLength(LENGTH);
        new MessageHeaderEncoder()
                .wrap(frame, DataHeaderFlyweight.HEADER_LENGTH)
                .templateId(template);
        return frame;
    }

    private static ConsensusFilter filterOf(final ClusterIdentity identity) {
        return new ConsensusFilter(
                MEMBERS,
                stateOf(identity),
                new MemberNameResolver(MEMBERS, ListedHosts.NONE),
                new TermGuard(0, 0),
                MemberEncryption.ofMember(EncryptionMode.OFF, () -> Secrets.NONE, MEMBERS, 0));
    }

    private static OwnState stateOf(final ClusterIdentity identity) {
        return new OwnState(
                0,
                identity,
                new LogState(LogState.Condition.INTACT, 1, 0, ""),
                1,
                ConsensusDatagrams.OFFER,
                new StorageStatus());
    }
}
