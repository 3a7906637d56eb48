package io.stowage.server.cluster.join;

import static io.aeron.protocol.DataHeaderFlyweight.HEADER_LENGTH;
import static io.stowage.server.aeron.GuardedMember.TERM;
import static io.stowage.server.aeron.GuardedMember.TERM_START;
import static org.assertj.core.api.Assertions.assertThat;

import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.codecs.AppendPositionDecoder;
import io.aeron.cluster.codecs.AppendPositionEncoder;
import io.aeron.cluster.codecs.BackupQueryDecoder;
import io.aeron.cluster.codecs.CanvassPositionDecoder;
import io.aeron.cluster.codecs.CanvassPositionEncoder;
import io.aeron.cluster.codecs.ChallengeResponseDecoder;
import io.aeron.cluster.codecs.MessageHeaderDecoder;
import io.aeron.cluster.codecs.MessageHeaderEncoder;
import io.aeron.cluster.codecs.NewLeadershipTermDecoder;
import io.aeron.cluster.codecs.RequestVoteEncoder;
import io.aeron.logbuffer.FrameDescriptor;
import io.aeron.protocol.DataHeaderFlyweight;
import io.stowage.engine.state.FeatureLevel;
import io.stowage.server.aeron.GuardedMember;
import io.stowage.server.cluster.members.ListedHosts;
import io.stowage.server.cluster.members.MemberNameResolver;
import io.stowage.server.config.EncryptionMode;
import io.stowage.server.config.MemberEndpoints;
import io.stowage.server.driver.DatagramFilter;
import io.stowage.server.encryption.MemberEncryption;
import io.stowage.server.session.Secrets;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.security.SecureRandom;
import java.util.EnumMap;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.agrona.BitUtil;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * A real {@link ConsensusFilter} with its term guard, whose every result is compared with a model. The model uses
 * Aeron's codecs where the filter uses offsets. A test's port is ephemeral, so every port counts as the consensus port.
 */
public final class CheckedConsensusFilter implements DatagramFilter {
    /** What the filter and its guard can do with a datagram. */
    public enum Outcome {
        PASSED,
        DROPPED_FOREIGN,
        DROPPED_UNTAGGED,
        ANSWERED,
        NOT_ANSWERED,
        CAPPED_APPEND,
        CAPPED_CANVASS,
        IGNORED_OLD_LEADER,
        ENDED_TERM,
        ENDED_ELECTION
    }

    private static final MemberEndpoints MEMBERS = MemberEndpoints.parse("0=127.0.0.1:5710,1=127.0.0.1:5720");
    private static final int PORT = MEMBERS.member(0).consensusPort();
    private static final int STREAM = ConsensusModule.Configuration.consensusStreamId();
    private static final int BODY = MessageHeaderDecoder.ENCODED_LENGTH;

    private final Map<GuardedMember, ConsensusFilter> filters = new EnumMap<>(GuardedMember.class);
    private final Set<Outcome> outcomes = EnumSet.noneOf(Outcome.class);
    private GuardedMember member = GuardedMember.VOTER;

    public CheckedConsensusFilter(final EncryptionMode mode) throws IOException {
        final Secrets secrets = Secrets.NONE.withMembers(new SecureRandom(), List.of(0, 1));
        final MemberEncryption encryption = MemberEncryption.ofMember(mode, () -> secrets, MEMBERS, 0);
        final MemberNameResolver names = new MemberNameResolver(MEMBERS, ListedHosts.NONE);
        for (final GuardedMember each : GuardedMember.values()) {
            final ConsensusFilter filter =
                    new ConsensusFilter(MEMBERS, ConsensusDatagrams.stateOf(0), names, each.newGuard(), encryption);
            filter.versions().onFeatureLevel(FeatureLevel.NEWEST);
            filter.versions().onOffer(1, FeatureLevel.NEWEST);
            filters.put(each, filter);
        }
    }

    /** Changes the state of the member for the datagrams that follow. */
    public void become(final GuardedMember state) {
        member = state;
    }

    /** Returns the outcomes on which the filter and the model have agreed so far. */
    public Set<Outcome> outcomes() {
        return Set.copyOf(outcomes);
    }

    @Override
    public @Nullable MemberEncryption encryption() {
        return filter().encryption();
    }

    @Override
    public void onSend(final ByteBuffer datagram) {
        filter().onSend(datagram);
    }

    @Override
    public boolean accepts(final int localPort, final UnsafeBuffer datagram, final int length) {
        final byte[] expected = bytes(datagram, length);
        final DataHeaderFlyweight first = new DataHeaderFlyweight(new UnsafeBuffer(expected));
        final Outcome verdict = verdict(first);
        final Set<Outcome> corrections =
                verdict == Outcome.PASSED && first.streamId() == STREAM ? correctFrames(expected) : Set.of();

        // The view ends with the datagram, so that any access behind it throws.
        final boolean isAccepted = filter().accepts(PORT, new UnsafeBuffer(datagram, 0, length), length);

        assertThat(isAccepted).as("%s: %s", member, verdict).isEqualTo(verdict == Outcome.PASSED);
        if (isAccepted) {
            assertThat(bytes(datagram, length))
                    .as("%s: %s", member, corrections)
                    .isEqualTo(expected);
        }
        outcomes.add(verdict);
        outcomes.addAll(corrections);
        return isAccepted;
    }

    @Override
    public @Nullable ByteBuffer reply(
            final int localPort, final UnsafeBuffer datagram, final int length, final InetSocketAddress source) {
        final PeerMessage received = PeerMessage.decode(bytes(datagram, length), length);
        if (received != null) {
            assertThat(decode(received.encode())).isEqualTo(received);
        }

        final ByteBuffer reply = filter().reply(PORT, new UnsafeBuffer(datagram, 0, length), length, source);

        if (received == null || received.isReply()) {
            assertThat(reply).as("only a query is answered").isNull();
            outcomes.add(Outcome.NOT_ANSWERED);
        } else {
            final PeerMessage answer = decode(Objects.requireNonNull(reply, "the reply to a query"));
            assertThat(answer.isReply()).isTrue();
            assertThat(answer.token()).isEqualTo(received.token());
            outcomes.add(Outcome.ANSWERED);
        }
        return reply;
    }

    private Outcome verdict(final DataHeaderFlyweight first) {
        if (first.reservedValue() != 0) {
            final boolean isOurs = ClusterIdentity.tagsMatch(first.reservedValue(), ConsensusDatagrams.IDENTITY.tag());
            return isOurs ? Outcome.PASSED : Outcome.DROPPED_FOREIGN;
        }
        if (first.streamId() != STREAM || first.capacity() == HEADER_LENGTH) {
            return Outcome.PASSED;
        }
        final int template =
                new MessageHeaderDecoder().wrap(first, HEADER_LENGTH).templateId();
        final boolean isFromBackup =
                template == BackupQueryDecoder.TEMPLATE_ID || template == ChallengeResponseDecoder.TEMPLATE_ID;
        return isFromBackup ? Outcome.PASSED : Outcome.DROPPED_UNTAGGED;
    }

    /** Corrects each whole message of a datagram that the frame validator has passed. */
    private Set<Outcome> correctFrames(final byte[] datagram) {
        final Set<Outcome> corrections = EnumSet.noneOf(Outcome.class);
        final UnsafeBuffer frames = new UnsafeBuffer(datagram);
        int offset = 0;
        while (offset + HEADER_LENGTH < datagram.length) {
            final int length = FrameDescriptor.frameLength(frames, offset);
            if (length > HEADER_LENGTH + BODY
                    && length <= datagram.length - offset
                    && FrameDescriptor.frameFlags(frames, offset) == FrameDescriptor.UNFRAGMENTED) {
                correct(new UnsafeBuffer(datagram, offset + HEADER_LENGTH, length - HEADER_LENGTH), corrections);
            }
            offset += BitUtil.align(length, FrameDescriptor.FRAME_ALIGNMENT);
        }
        return corrections;
    }

    private void correct(final UnsafeBuffer message, final Set<Outcome> corrections) {
        final int template = new MessageHeaderDecoder().wrap(message, 0).templateId();
        final int length = message.capacity() - BODY;
        if (template == AppendPositionDecoder.TEMPLATE_ID && length >= AppendPositionDecoder.BLOCK_LENGTH) {
            final AppendPositionDecoder append =
                    new AppendPositionDecoder().wrap(message, BODY, length, AppendPositionDecoder.SCHEMA_VERSION);
            if (isFromOtherTerm(append.leadershipTermId(), append.logPosition())) {
                new AppendPositionEncoder().wrap(message, BODY).logPosition(TERM_START);
                corrections.add(Outcome.CAPPED_APPEND);
            }
        } else if (template == CanvassPositionDecoder.TEMPLATE_ID && length >= CanvassPositionDecoder.BLOCK_LENGTH) {
            correctCanvass(message, corrections);
        } else if (template == NewLeadershipTermDecoder.TEMPLATE_ID
                && length >= NewLeadershipTermDecoder.BLOCK_LENGTH) {
            final NewLeadershipTermDecoder announcement =
                    new NewLeadershipTermDecoder().wrap(message, BODY, length, NewLeadershipTermDecoder.SCHEMA_VERSION);
            if (announcement.leadershipTermId() < TERM) {
                new MessageHeaderEncoder().wrap(message, 0).templateId(0);
                corrections.add(Outcome.IGNORED_OLD_LEADER);
            }
        }
    }

    private void correctCanvass(final UnsafeBuffer message, final Set<Outcome> corrections) {
        final CanvassPositionDecoder canvass = new CanvassPositionDecoder()
                .wrap(message, BODY, CanvassPositionDecoder.BLOCK_LENGTH, CanvassPositionDecoder.SCHEMA_VERSION);
        if (isFromOtherTerm(canvass.logLeadershipTermId(), canvass.logPosition())) {
            new CanvassPositionEncoder().wrap(message, BODY).logPosition(TERM_START);
            corrections.add(Outcome.CAPPED_CANVASS);
        }
        if (member == GuardedMember.OPPOSED_LEADER) {
            new MessageHeaderEncoder().wrap(message, 0).templateId(RequestVoteEncoder.TEMPLATE_ID);
            new RequestVoteEncoder().wrap(message, BODY).candidateTermId(TERM + 1);
            corrections.add(Outcome.ENDED_TERM);
        } else if (member == GuardedMember.OPPOSED_NEW_LEADER) {
            new CanvassPositionEncoder().wrap(message, BODY).logLeadershipTermId(TERM + 1);
            corrections.add(Outcome.ENDED_ELECTION);
        }
    }

    private boolean isFromOtherTerm(final long term, final long position) {
        return member.leads() && term != TERM && position > TERM_START;
    }

    private ConsensusFilter filter() {
        return Objects.requireNonNull(filters.get(member));
    }

    private static PeerMessage decode(final ByteBuffer message) {
        return Objects.requireNonNull(
                PeerMessage.decode(bytes(new UnsafeBuffer(message), message.limit()), message.limit()),
                "a valid message");
    }

    private static byte[] bytes(final UnsafeBuffer datagram, final int length) {
        final byte[] bytes = new byte[length];
        datagram.getBytes(0, bytes);
        return bytes;
    }
}
