package io.stowage.server.cluster.join;

import io.stowage.server.cluster.MemberEndpoints;
import io.stowage.server.cluster.members.MemberNameResolver;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketTimeoutException;
import java.nio.channels.UnsupportedAddressTypeException;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Queries the other members for their state, and keeps the last reply of each. One thread queries; any thread may read.
 */
final class PeerProbe implements AutoCloseable {
    private static final long ROUND_NS = TimeUnit.MILLISECONDS.toNanos(200);

    private final MemberEndpoints others;
    private final MemberNameResolver names;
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
    PeerProbe(final MemberEndpoints members, final int self, final MemberNameResolver names, final long maxAgeNs)
            throws IOException {
        this.others = members.without(self);
        this.names = names;
        this.maxAgeNs = maxAgeNs;
        socket = new DatagramSocket(0, names.address(self));
    }

    /** Sends each member a query, and waits briefly for the replies. Late ones are read in the next round. */
    void queryAll(final PeerState own) throws IOException {
        final List<InetSocketAddress> addresses = new ArrayList<>();
        for (final MemberEndpoints.Member member : others.members()) {
            final InetAddress address = names.address(member.id());
            if (address != null) {
                addresses.add(new InetSocketAddress(address, member.consensusPort()));
            }
        }
        final long startNs = System.nanoTime();
        final long token = startNs + tokenOffset;
        final byte[] query =
                new PeerMessage(false, token, own, names.list(), "").encode().array();
        int awaited = 0;
        for (final InetSocketAddress address : addresses) {
            try {
                socket.send(new DatagramPacket(query, query.length, address));
                awaited++;
            } catch (final IOException | UnsupportedAddressTypeException unreachable) {
                // The same as a member that does not reply.
            }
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
                awaited -= reply.token() == token ? 1 : 0;
            }
        }
    }

    private @Nullable PeerMessage receive() throws IOException {
        final DatagramPacket packet = new DatagramPacket(received, received.length);
        try {
            socket.receive(packet);
        } catch (final SocketTimeoutException none) {
            return null;
        }
        return PeerMessage.decode(received, packet.getLength());
    }

    InetAddress address() {
        return socket.getLocalAddress();
    }

    /** Returns the latest reply of each member, omitting those older than the maximum age. */
    List<PeerMessage> replies() {
        return replies.values().stream().filter(this::isCurrent).toList();
    }

    List<PeerState> current() {
        return replies().stream().map(PeerMessage::state).toList();
    }

    /** Returns the last state of each member that has ever replied. */
    List<PeerState> lastKnown() {
        return replies.values().stream().map(PeerMessage::state).toList();
    }

    /**
     * Returns the IP address of a second process with this member's ID, if a recent reply from another member reports
     * one.
     */
    Optional<String> duplicateAddress() {
        return replies().stream()
                .map(PeerMessage::duplicateAddress)
                .filter(duplicate -> !duplicate.isEmpty())
                .findFirst();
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
