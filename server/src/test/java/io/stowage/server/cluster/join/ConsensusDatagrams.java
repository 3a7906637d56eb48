package io.stowage.server.cluster.join;

import static io.stowage.server.aeron.GuardedMember.TERM;
import static io.stowage.server.aeron.GuardedMember.TERM_START;

import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.codecs.AppendPositionEncoder;
import io.aeron.cluster.codecs.BackupQueryEncoder;
import io.aeron.cluster.codecs.CanvassPositionEncoder;
import io.aeron.cluster.codecs.MessageHeaderEncoder;
import io.aeron.cluster.codecs.NewLeadershipTermEncoder;
import io.aeron.logbuffer.FrameDescriptor;
import io.aeron.protocol.DataHeaderFlyweight;
import io.stowage.engine.state.FeatureLevel;
import io.stowage.engine.state.Limits;
import io.stowage.engine.state.LoggedLimits;
import io.stowage.server.cluster.log.LogState;
import io.stowage.server.cluster.members.ListedHosts;
import io.stowage.server.cluster.session.InitialRules;
import io.stowage.server.snapshot.StorageStatus;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.agrona.BitUtil;
import org.agrona.concurrent.UnsafeBuffer;

/** Valid datagrams for a member's consensus port, as seeds for a fuzzer. */
public final class ConsensusDatagrams {
    static final ClusterIdentity IDENTITY = new ClusterIdentity(new UUID(1, 2), 7, 11);
    static final InitialRules OFFER = new InitialRules(
            FeatureLevel.V0_8, new LoggedLimits(new Limits(64, 64, 4, 64, 4, 256, 64, 256), 4_096, false));

    private static final int MAX_LENGTH = 512;

    private ConsensusDatagrams() {}

    /** Returns the reserved value without which the filter drops a member's datagram. */
    public static long tag() {
        return IDENTITY.tag();
    }

    /** Returns datagrams of which the filter corrects, drops, passes or answers each in some state of the member. */
    public static List<byte[]> all(final int sessionId) {
        final long tag = IDENTITY.tag();
        final long foreignTag = new ClusterIdentity(new UUID(1, 3), 7, 11).tag();
        final PeerState peer = stateOf(1).get();
        final ListedHosts hosts = new ListedHosts(3, Map.of(1, "beta"));
        return List.of(
                datagram(sessionId, tag, append(TERM), append(TERM - 1)),
                datagram(sessionId, tag, canvass(TERM - 1)),
                datagram(sessionId, tag, announcement(TERM), announcement(TERM - 1)),
                datagram(sessionId, foreignTag, append(TERM)),
                datagram(sessionId, 0, append(TERM)),
                datagram(sessionId, 0, backupQuery()),
                PeerMessage.query(42, peer, hosts).encode().array(),
                new PeerMessage(true, 42, peer, hosts, "192.0.2.1", OFFER, true)
                        .encode()
                        .array());
    }

    static OwnState stateOf(final int member) {
        final LogState log = new LogState(LogState.Condition.INTACT, TERM, TERM_START, "");
        return new OwnState(member, IDENTITY, log, TERM, OFFER, new StorageStatus());
    }

    private static byte[] append(final long term) {
        final AppendPositionEncoder append = new AppendPositionEncoder()
                .wrapAndApplyHeader(buffer(), 0, new MessageHeaderEncoder())
                .leadershipTermId(term)
                .logPosition(2 * TERM_START);
        return Arrays.copyOf(append.buffer().byteArray(), append.limit());
    }

    private static byte[] canvass(final long term) {
        final CanvassPositionEncoder canvass = new CanvassPositionEncoder()
                .wrapAndApplyHeader(buffer(), 0, new MessageHeaderEncoder())
                .logLeadershipTermId(term)
                .logPosition(2 * TERM_START)
                .leadershipTermId(term);
        return Arrays.copyOf(canvass.buffer().byteArray(), canvass.limit());
    }

    private static byte[] announcement(final long term) {
        final NewLeadershipTermEncoder announcement = new NewLeadershipTermEncoder()
                .wrapAndApplyHeader(buffer(), 0, new MessageHeaderEncoder())
                .leadershipTermId(term);
        return Arrays.copyOf(announcement.buffer().byteArray(), announcement.limit());
    }

    private static byte[] backupQuery() {
        final BackupQueryEncoder query =
                new BackupQueryEncoder().wrapAndApplyHeader(buffer(), 0, new MessageHeaderEncoder());
        return Arrays.copyOf(query.buffer().byteArray(), query.limit());
    }

    private static byte[] datagram(final int sessionId, final long tag, final byte[]... messages) {
        final UnsafeBuffer datagram = buffer();
        final DataHeaderFlyweight frame = new DataHeaderFlyweight();
        int offset = 0;
        for (final byte[] message : messages) {
            frame.wrap(datagram, offset, DataHeaderFlyweight.HEADER_LENGTH + message.length);
            frame.sessionId(sessionId)
                    .streamId(ConsensusModule.Configuration.consensusStreamId())
                    .termOffset(offset)
                    .reservedValue(offset == 0 ? tag : 0)
                    .flags(DataHeaderFlyweight.BEGIN_AND_END_FLAGS)
                    .headerType(DataHeaderFlyweight.HDR_TYPE_DATA)
                    .frameLength(frame.capacity());
            frame.putBytes(DataHeaderFlyweight.HEADER_LENGTH, message);
            offset += BitUtil.align(frame.capacity(), FrameDescriptor.FRAME_ALIGNMENT);
        }
        return Arrays.copyOf(datagram.byteArray(), offset);
    }

    private static UnsafeBuffer buffer() {
        return new UnsafeBuffer(new byte[MAX_LENGTH]);
    }
}
