package io.stowage.probe;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.DatagramChannel;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Measures packet loss and round-trip time to other nodes. It periodically sends a small UDP packet to each peer's
 * {@link EchoResponder}, in round-robin order.
 *
 * <pre>{@code
 * PathProbe probe = new PathProbe.Context().localAddress(dataAddress).conclude();
 * probe.peers(peers);
 * // in the agent's loop:
 * workCount += probe.poll(System.nanoTime());
 * // once in a while:
 * probe.reports().forEach(...);
 * }</pre>
 *
 * <p>It has no thread: the caller polls it, and a poll never blocks. Round-trip times therefore include the polling
 * delays at both ends. If the caller stalls, packets whose replies are waiting unread do not count as lost. Not
 * thread-safe.
 */
public final class PathProbe implements AutoCloseable {
    private static final int REPLIES_PER_POLL_MAX = 256;

    private final DatagramChannel channel;
    private final long intervalNs;
    private final long answerLimitNs;
    private final int windowCount;
    private final ByteBuffer packet = EchoLayout.newBuffer();
    private Map<InetSocketAddress, PathWindow> windows = Map.of();
    private List<PathWindow> sendOrder = List.of();
    private int nextPeerIndex;
    private long nextSendNs;
    /** The time of the last poll that drained the socket. */
    private long readNs;

    private PathProbe(final Context context) throws IOException {
        channel = EchoChannel.open(context.localAddress);
        intervalNs = context.intervalNs;
        answerLimitNs = context.answerLimitNs;
        windowCount = context.windowCount;
    }

    /**
     * Sets the peers to probe. Peers that remain in the list keep their history.
     *
     * @param peers the resolved addresses of their responders
     * @throws IllegalArgumentException if an address is unresolved
     */
    public void peers(final List<InetSocketAddress> peers) {
        final Map<InetSocketAddress, PathWindow> next = new LinkedHashMap<>();
        for (final InetSocketAddress peer : peers) {
            if (peer.isUnresolved()) {
                throw new IllegalArgumentException(peer + " has no IP address; look it up first");
            }
            final PathWindow known = windows.get(peer);
            next.put(peer, known == null ? new PathWindow(peer, windowCount) : known);
        }
        windows = next;
        sendOrder = List.copyOf(next.values());
    }

    /**
     * Reads pending replies, and sends the packets that are due.
     *
     * @param nowNs the time of a monotonic clock
     * @return the number of packets read and sent
     */
    public int poll(final long nowNs) {
        return receive(nowNs) + send(nowNs);
    }

    /** Returns the recent loss and round-trip time for each peer. */
    public List<PathReport> reports() {
        return sendOrder.stream()
                .map(window -> window.report(readNs, answerLimitNs))
                .toList();
    }

    private int receive(final long nowNs) {
        for (int packetCount = 0; packetCount < REPLIES_PER_POLL_MAX; packetCount++) {
            final SocketAddress sender = EchoChannel.receive(channel, packet);
            if (sender == null) {
                readNs = nowNs;
                return packetCount;
            }
            final PathWindow window = sender instanceof InetSocketAddress peer ? windows.get(peer) : null;
            if (window != null && EchoLayout.isA(EchoLayout.REPLY, packet)) {
                window.onReply(
                        packet.getLong(EchoLayout.SEQUENCE_OFFSET), packet.getLong(EchoLayout.SENT_NS_OFFSET), nowNs);
            }
        }
        return REPLIES_PER_POLL_MAX;
    }

    private int send(final long nowNs) {
        if (sendOrder.isEmpty()) {
            return 0;
        }
        if (Math.abs(nowNs - nextSendNs) > intervalNs) {
            // This is the first packet, or the caller stalled. Missed packets are not sent late.
            nextSendNs = nowNs;
        }
        int packetCount = 0;
        while (nowNs - nextSendNs >= 0) {
            final PathWindow window = sendOrder.get(nextPeerIndex % sendOrder.size());
            if (!EchoChannel.send(channel, request(window.nextSequence(), nowNs), window.peer())) {
                break;
            }
            window.onSent(nowNs);
            packetCount++;
            nextPeerIndex = (nextPeerIndex + 1) % sendOrder.size();
            nextSendNs += Math.max(1, intervalNs / sendOrder.size());
        }
        return packetCount;
    }

    private ByteBuffer request(final long sequence, final long nowNs) {
        return packet.clear()
                .putInt(EchoLayout.MAGIC)
                .put(EchoLayout.VERSION)
                .put(EchoLayout.REQUEST)
                .putShort((short) 0)
                .putLong(sequence)
                .putLong(nowNs)
                .flip();
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }

    /** A builder for the probe's local address and timing. Not thread-safe. */
    public static final class Context {
        /** Default time between two packets to the same peer: 500 ms. */
        public static final long INTERVAL_NS_DEFAULT = TimeUnit.MILLISECONDS.toNanos(500);
        /** Default time after which a packet without an answer counts as lost: 1 s. */
        public static final long ANSWER_LIMIT_NS_DEFAULT = TimeUnit.SECONDS.toNanos(1);
        /** Default number of recent packets that a peer's report covers: 100. */
        public static final int WINDOW_COUNT_DEFAULT = 100;
        /** Least time allowed between two packets to the same peer: 10 ms. */
        public static final long INTERVAL_NS_MIN = TimeUnit.MILLISECONDS.toNanos(10);
        /** The maximum interval and reply timeout: 10 min. */
        public static final long LIMIT_NS_MAX = TimeUnit.MINUTES.toNanos(10);
        /** The maximum number of recent packets that a peer's report may cover. */
        public static final int WINDOW_COUNT_MAX = 10_000;

        private InetSocketAddress localAddress = new InetSocketAddress(0);
        private long intervalNs = INTERVAL_NS_DEFAULT;
        private long answerLimitNs = ANSWER_LIMIT_NS_DEFAULT;
        private int windowCount = WINDOW_COUNT_DEFAULT;

        /** Creates a context with default values. */
        public Context() {}

        /**
         * Sets the source address of the packets, which selects the network interface.
         *
         * @param value a local address; port 0 for any free port
         */
        public Context localAddress(final InetSocketAddress value) {
            localAddress = value;
            return this;
        }

        /**
         * Sets the interval between two packets to the same peer.
         *
         * @param ns from {@link #INTERVAL_NS_MIN} to {@link #LIMIT_NS_MAX}
         */
        public Context intervalNs(final long ns) {
            intervalNs = ns;
            return this;
        }

        /**
         * Sets the time after which a packet without a reply counts as lost.
         *
         * @param ns from 1 to {@link #LIMIT_NS_MAX}
         */
        public Context answerLimitNs(final long ns) {
            answerLimitNs = ns;
            return this;
        }

        /**
         * Sets the number of recent packets that a peer's report covers.
         *
         * @param count from 1 to {@link #WINDOW_COUNT_MAX}
         */
        public Context windowCount(final int count) {
            windowCount = count;
            return this;
        }

        /**
         * Validates the parameters, opens the socket and creates the probe.
         *
         * @throws IOException if the local address is in use or not local
         * @throws IllegalArgumentException if a parameter is out of range
         */
        public PathProbe conclude() throws IOException {
            check("intervalNs", intervalNs, INTERVAL_NS_MIN, LIMIT_NS_MAX);
            check("answerLimitNs", answerLimitNs, 1, LIMIT_NS_MAX);
            check("windowCount", windowCount, 1, WINDOW_COUNT_MAX);
            if (windowCount * intervalNs <= answerLimitNs) {
                throw new IllegalArgumentException("windowCount is " + windowCount
                        + ", so that packets are forgotten before they count as lost; choose more than "
                        + answerLimitNs / intervalNs);
            }
            return new PathProbe(this);
        }

        private static void check(final String name, final long value, final long min, final long max) {
            if (value < min || value > max) {
                throw new IllegalArgumentException(name + " is " + value + "; choose from " + min + " to " + max);
            }
        }

        @Override
        public String toString() {
            return "PathProbe.Context{localAddress=" + localAddress + ", intervalNs=" + intervalNs + ", answerLimitNs="
                    + answerLimitNs + ", windowCount=" + windowCount + "}";
        }
    }
}
