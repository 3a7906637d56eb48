package io.stowage.server.cluster.join;

import io.stowage.server.cluster.members.MemberNameResolver;
import io.stowage.server.config.MemberEndpoints;
import io.stowage.server.encryption.EnvelopeLayout;
import io.stowage.server.encryption.Initiator;
import io.stowage.server.encryption.MemberEncryption;
import io.stowage.server.encryption.Rejection;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.net.SocketTimeoutException;
import java.nio.ByteBuffer;
import java.nio.channels.UnsupportedAddressTypeException;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/**
 * Queries the other members for their state, and keeps the last reply of each. One thread queries; any thread may read.
 */
final class PeerProbe implements AutoCloseable {
    private static final int MAX_SMALL_REPLIES = 16;
    /** A member with a leader tests a sound path only once in this many rounds. */
    private static final int PATH_TEST_ROUNDS = 6;

    private static final long ROUND_NS = TimeUnit.MILLISECONDS.toNanos(200);

    private final int self;
    private final MemberEndpoints others;
    private final MemberNameResolver names;
    private final MemberEncryption encryption;
    private final Map<InetSocketAddress, Initiator> initiators = new HashMap<>();
    private final Map<Integer, Integer> smallRepliesInARow = new HashMap<>();
    private final long maxAgeNs;
    private final DatagramSocket socket;
    private final byte[] received = new byte[PeerMessage.MAX_LENGTH];
    private final Map<Integer, PeerMessage> replies = new ConcurrentHashMap<>();

    /**
     * A random offset that is added to a query's send time to form its token, so that a delayed reply, or one meant for
     * an earlier process, is recognised as stale.
     */
    private final long tokenOffset = new SecureRandom().nextLong();

    /**
     * Binds to the member's own address, by which the others distinguish it from another process with the same member
     * ID.
     */
    PeerProbe(
            final MemberEndpoints members,
            final int self,
            final MemberNameResolver names,
            final MemberEncryption encryption,
            final long maxAgeNs)
            throws IOException {
        this.self = self;
        this.others = members.without(self);
        this.names = names;
        this.encryption = encryption;
        this.maxAgeNs = maxAgeNs;
        socket = new DatagramSocket(0, names.address(self));
    }

    /** Sends each member a query, at times with a copy padded to {@code mtuLength}, whose token is even, and waits briefly for the replies. Late ones are read in the next round. */
    void queryAll(final PeerState own, final int mtuLength) throws IOException {
        final List<InetSocketAddress> addresses = new ArrayList<>();
        for (final MemberEndpoints.Member member : others.members()) {
            final InetAddress address = names.address(member.id());
            if (address != null) {
                addresses.add(new InetSocketAddress(address, member.consensusPort()));
            }
        }
        final long startNs = System.nanoTime();
        final long token = (startNs + tokenOffset - 1) | 1;
        final byte[] query =
                PeerMessage.query(token, own, names.list()).encode().array();
        final ByteBuffer padded = ByteBuffer.allocate(Math.clamp(mtuLength, query.length, received.length));
        final boolean testsPaths = !own.hasLeader()
                || smallRepliesInARow.isEmpty()
                || Collections.max(smallRepliesInARow.values()) >= PATH_TEST_ROUNDS;
        if (testsPaths) {
            padded.put(PeerMessage.query(token - 1, own, names.list()).encode());
        }
        final Set<Integer> answered = new HashSet<>();
        int awaited = 0;
        initiators.keySet().retainAll(addresses);
        for (final InetSocketAddress address : addresses) {
            final Initiator initiator =
                    initiators.computeIfAbsent(address, first -> new Initiator(encryption, first, false, this::send));
            if (testsPaths) {
                initiator.send(padded.clear());
            }
            awaited += initiator.send(ByteBuffer.wrap(query)) ? 1 : 0;
        }
        socket.setSoTimeout((int) TimeUnit.NANOSECONDS.toMillis(ROUND_NS));
        while (awaited > 0 && System.nanoTime() - startNs < ROUND_NS) {
            final PeerMessage reply = receive();
            if (reply != null
                    && reply.isReply()
                    && isCurrent(reply)
                    && others.indexOf(reply.state().member()) >= 0) {
                replies.merge(
                        reply.state().member(), reply, (old, next) -> next.token() - old.token() > 0 ? next : old);
                checkPath(reply.state().member(), reply.token() % 2 == 0, padded.capacity());
                // A query is repeated after a handshake, so a member may reply twice.
                awaited -= reply.token() == token && answered.add(reply.state().member()) ? 1 : 0;
            }
        }
    }

    private void checkPath(final int member, final boolean isPadded, final int length) {
        if (isPadded) {
            smallRepliesInARow.remove(member);
            names.neededMtus.remove(member);
        } else if (smallRepliesInARow.merge(member, 1, Integer::sum) == MAX_SMALL_REPLIES + 1) {
            final int headerLength = address().getAddress().length == Integer.BYTES ? 28 : 48;
            final int mtu = headerLength + length + (encryption.isEnabled() ? EnvelopeLayout.OVERHEAD : 0);
            names.neededMtus.put(member, mtu);
            LoggerFactory.getLogger(PeerProbe.class)
                    .warn("the path to member {} loses large packets: it needs an MTU of {}", member, mtu);
        }
    }

    private @Nullable PeerMessage receive() throws IOException {
        final DatagramPacket packet = new DatagramPacket(received, received.length);
        try {
            socket.receive(packet);
        } catch (final SocketTimeoutException none) {
            return null;
        }
        final InetSocketAddress source = (InetSocketAddress) packet.getSocketAddress();
        final Initiator initiator = initiators.get(source);
        final UnsafeBuffer datagram = new UnsafeBuffer(received);
        final boolean isEncrypted = EnvelopeLayout.matches(datagram, packet.getLength());
        if (isEncrypted && initiator != null && encryption.isEnabled()) {
            return PeerMessage.decode(received, initiator.receive(datagram, packet.getLength()));
        }
        if (encryption.isRequired()) {
            encryption.reject(isEncrypted ? Rejection.UNKNOWN_SESSION : Rejection.PLAINTEXT, source);
            return null;
        }
        return PeerMessage.decode(received, packet.getLength());
    }

    private boolean send(final ByteBuffer datagram, final InetSocketAddress address) {
        final byte[] bytes = new byte[datagram.remaining()];
        datagram.get(bytes);
        try {
            socket.send(new DatagramPacket(bytes, bytes.length, address));
            return true;
        } catch (final IOException | UnsupportedAddressTypeException unreachable) {
            // The same as a member that does not reply.
            return false;
        }
    }

    /** Returns how many members refuse this one's secret. Call on the thread that queries. */
    long refusingCount() {
        return initiators.values().stream().filter(Initiator::isRefused).count();
    }

    MemberEncryption encryption() {
        return encryption;
    }

    InetAddress address() {
        return socket.getLocalAddress();
    }

    /** Returns the address of this member's name if that has become another address of this machine, or else null. */
    @Nullable
    InetAddress newLocalAddress() throws IOException {
        final InetAddress current = names.address(self);
        final boolean isNew = current != null
                && !current.isLoopbackAddress()
                && !current.equals(address())
                && !address().isAnyLocalAddress();
        return isNew && NetworkInterface.getByInetAddress(current) != null ? current : null;
    }

    /** Returns the latest reply of each member, omitting those older than the maximum age. */
    List<PeerMessage> replies() {
        return replies.values().stream().filter(this::isCurrent).toList();
    }

    boolean abstains(final int member) {
        final PeerMessage reply = replies.get(member);
        return reply != null && reply.abstains();
    }

    List<PeerState> current() {
        return replies().stream().map(PeerMessage::state).toList();
    }

    /** Returns the last reply of each member that has ever replied. */
    List<PeerMessage> lastReplies() {
        return List.copyOf(replies.values());
    }

    /** Returns the same with their times. */
    List<PeerView.Reply> timedReplies() {
        return replies.values().stream()
                .map(reply -> new PeerView.Reply(
                        reply.state(), reply.token() - tokenOffset + maxAgeNs, reply.duplicateAddress()))
                .toList();
    }

    /** Takes over a newer member list from the members of this cluster that have a leader. */
    void adoptAddresses(final PeerState own) {
        for (final PeerMessage reply : replies()) {
            if (reply.state().hasLeader() && own.isOfSameCluster(reply.state())) {
                names.accept(reply.hosts());
            }
        }
    }

    private boolean isCurrent(final PeerMessage reply) {
        final long ageNs = System.nanoTime() + tokenOffset - reply.token();
        return ageNs >= 0 && ageNs < maxAgeNs;
    }

    @Override
    public void close() {
        socket.close();
    }
}
