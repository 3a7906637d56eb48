package io.stowage.server.cluster.join;

import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.codecs.BackupQueryDecoder;
import io.aeron.cluster.codecs.ChallengeResponseDecoder;
import io.aeron.cluster.codecs.MessageHeaderDecoder;
import io.aeron.logbuffer.FrameDescriptor;
import io.aeron.protocol.DataHeaderFlyweight;
import io.aeron.protocol.HeaderFlyweight;
import io.aeron.protocol.SetupFlyweight;
import io.stowage.codecs.wire.Protocol;
import io.stowage.server.aeron.Abstention;
import io.stowage.server.aeron.ConsensusSenders;
import io.stowage.server.aeron.TermGuard;
import io.stowage.server.cluster.members.ListedHosts;
import io.stowage.server.cluster.members.MemberNameResolver;
import io.stowage.server.cluster.status.StatusChannel;
import io.stowage.server.config.MemberEndpoints;
import io.stowage.server.driver.DatagramFilter;
import io.stowage.server.encryption.MemberEncryption;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.IntPredicate;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Guards a member's consensus port: it drops the datagrams of other clusters, ignores members that are too old, and
 * answers queries for the member's state.
 *
 * <p>Each datagram carries the sender's {@link ClusterIdentity#tag} in the reserved value of its first frame, which Aeron Cluster does
 * not use. This protects against mistakes, not against attackers.
 */
final class ConsensusFilter implements DatagramFilter {
    private static final int STREAM = ConsensusModule.Configuration.consensusStreamId();
    private static final int HEADER = DataHeaderFlyweight.HEADER_LENGTH;

    private final MemberEndpoints members;
    private final int port;
    private final OwnState own;
    private final MemberNameResolver names;
    private final TermGuard terms;
    private final MemberEncryption encryption;
    private final MemberVersions versions;
    private final IntPredicate isRefused;
    private final IntPredicate isUntagged;
    private final Abstention abstention = new Abstention();
    private final SetupFlyweight outgoing = new SetupFlyweight();

    /** For each member ID, the process that has been sending queries for the longest time without interruption. */
    private final Map<Integer, Sender> senders = new ConcurrentHashMap<>();

    /** The longest datagram of any stream that this member has sent. Old recordings keep their own limit. */
    volatile int mtuLength = Protocol.MTU_LENGTH;

    private record Sender(InetAddress address, long lastQueryNs) {}

    ConsensusFilter(
            final MemberEndpoints members,
            final OwnState own,
            final MemberNameResolver names,
            final TermGuard terms,
            final MemberEncryption encryption) {
        this.encryption = encryption;
        this.terms = terms;
        this.members = members;
        this.port = members.member(own.get().member()).consensusPort();
        this.own = own;
        this.names = names;
        versions = new MemberVersions(members, own.get().member());
        isRefused = versions::isRefused;
        isUntagged = member -> {
            versions.onUntaggedMessage(member);
            return true;
        };
    }

    @Override
    public @Nullable MemberEncryption encryption() {
        return encryption.isEnabled() ? encryption : null;
    }

    Abstention abstention() {
        return abstention;
    }

    MemberVersions versions() {
        return versions;
    }

    TermGuard terms() {
        return terms;
    }

    /**
     * A member has moved once its name has another address and it sends its queries from there. DNS alone is not enough:
     * a wrong entry would cut a working link.
     */
    @Override
    public boolean hasMoved(final String endpoint, final InetAddress address) {
        for (int i = 0; i < members.size(); i++) {
            final MemberEndpoints.Member member = members.members().get(i);
            final Sender sender = senders.get(member.id());
            if (sender != null
                    && endpoint.startsWith(member.host())
                    && endpoint.lastIndexOf(':') == member.host().length()
                    && !sender.address().equals(address)
                    && sender.address().equals(names.address(member.id()))) {
                return true;
            }
        }
        return false;
    }

    @Override
    public void onSend(final ByteBuffer datagram) {
        if (datagram.remaining() < HEADER) {
            return;
        }
        outgoing.wrap(datagram, datagram.position(), datagram.remaining());
        if (outgoing.headerType() == HeaderFlyweight.HDR_TYPE_SETUP && outgoing.mtuLength() > mtuLength) {
            mtuLength = outgoing.mtuLength();
        }
        if (FrameDescriptor.frameType(outgoing, 0) == HeaderFlyweight.HDR_TYPE_DATA
                && isBetweenMembers(
                        outgoing.getInt(DataHeaderFlyweight.STREAM_ID_FIELD_OFFSET, ByteOrder.LITTLE_ENDIAN))) {
            outgoing.putLong(DataHeaderFlyweight.RESERVED_VALUE_OFFSET, own.tag(), ByteOrder.LITTLE_ENDIAN);
            abstention.withholdVetoes(outgoing);
        }
    }

    private static boolean isBetweenMembers(final int stream) {
        return stream == STREAM || stream == StatusChannel.STREAM_ID;
    }

    @Override
    public boolean accepts(final int localPort, final UnsafeBuffer datagram, final int length) {
        if (localPort != port || length < HEADER) {
            return true;
        }
        final long tag = datagram.getLong(DataHeaderFlyweight.RESERVED_VALUE_OFFSET, ByteOrder.LITTLE_ENDIAN);
        if (tag == 0 && isConsensusMessage(datagram, length)) {
            // The datagram is dropped, but the operator needs to know who sent it.
            ConsensusSenders.ignore(datagram, length, isUntagged);
            return false;
        }
        if (tag != 0 && !ClusterIdentity.tagsMatch(tag, own.tag())) {
            return false;
        }
        if (datagram.getInt(DataHeaderFlyweight.STREAM_ID_FIELD_OFFSET, ByteOrder.LITTLE_ENDIAN) == STREAM) {
            ConsensusSenders.ignore(datagram, length, isRefused);
            terms.correct(datagram, length);
        }
        return true;
    }

    /**
     * Returns whether a datagram holds a consensus message between members. Backup requests use the same stream but are
     * excluded: they carry no tag, and authenticate with a secret.
     */
    private static boolean isConsensusMessage(final UnsafeBuffer datagram, final int length) {
        if (length < HEADER + MessageHeaderDecoder.ENCODED_LENGTH
                || datagram.getInt(DataHeaderFlyweight.STREAM_ID_FIELD_OFFSET, ByteOrder.LITTLE_ENDIAN) != STREAM) {
            return false;
        }
        final int template =
                datagram.getShort(HEADER + MessageHeaderDecoder.templateIdEncodingOffset(), ByteOrder.LITTLE_ENDIAN);
        return template != BackupQueryDecoder.TEMPLATE_ID && template != ChallengeResponseDecoder.TEMPLATE_ID;
    }

    @Override
    public @Nullable ByteBuffer reply(
            final int localPort, final UnsafeBuffer datagram, final int length, final InetSocketAddress source) {
        if (localPort != port || length > PeerMessage.MAX_LENGTH) {
            return null;
        }
        final byte[] bytes = new byte[length];
        datagram.getBytes(0, bytes);
        final PeerMessage query = PeerMessage.decode(bytes, length);
        if (query == null || query.isReply()) {
            return null;
        }
        final PeerState state = own.get();
        final boolean isPeer = state.isOfSameCluster(query.state())
                && members.indexOf(query.state().member()) >= 0;
        return new PeerMessage(
                        true,
                        query.token(),
                        state,
                        isPeer ? names.list() : ListedHosts.NONE,
                        isPeer ? duplicateOf(query.state(), source.getAddress()) : "",
                        own.offer,
                        abstention.isOn())
                .encode();
    }

    /**
     * Returns the address of a second process with the requester's member ID, if one has sent a query in the last three
     * seconds. Otherwise returns an empty string, and records {@code address} for that ID unless the requester is still
     * waiting to join.
     */
    private String duplicateOf(final PeerState requester, final InetAddress address) {
        final long nowNs = System.nanoTime();
        final Sender known = senders.get(requester.member());
        if (known != null
                && !known.address().equals(address)
                && nowNs - known.lastQueryNs() < PeerView.DUPLICATE_TIMEOUT_NS) {
            return known.address().getHostAddress();
        }
        if (requester.activity() != PeerState.Activity.WAITING) {
            senders.put(requester.member(), new Sender(address, nowNs));
        }
        return "";
    }
}
