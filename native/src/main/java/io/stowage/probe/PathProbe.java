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
 * Measures the paths to other nodes: how many packets get lost, and how long the others take there and back. Each peer
 * has an {@link EchoResponder} and gets a small packet now and then, one peer after the other.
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
 * <p>Has no thread: whoever polls it drives it, and a poll never waits. Answers are read at a poll, so a round trip has
 * the pauses between the polls of both ends in it. A caller that was held up takes no packet for lost whose answer
 * waited meanwhile. Not thread-safe.
 */
public final class PathProbe implements AutoCloseable {
    private static final int ANSWERS_PER_POLL_MAX = 256;

    private final DatagramChannel channel;
    private final long intervalNs;
    private final long answerLimitNs;
    private final int windowCount;
    private final ByteBuffer packet = EchoLayout.newBuffer();
    private Map<InetSocketAddress, PathWindow> windows = Map.of();
    private List<PathWindow> turns = List.of();
    private int nextTurn;
    private long nextSendNs;
    /** The time of the last poll that left no answer unread. */
    private long readNs;

    private PathProbe(final Context context) throws IOException {
        channel = EchoChannel.open(context.localAddress);
        intervalNs = context.intervalNs;
        answerLimitNs = context.answerLimitNs;
        windowCount = context.windowCount;
    }

    /**
     * Sets whom to ask. Who was asked before keeps what is known of its path.
     *
     * @param peers addresses of their responders, with an IP address each
     * @throws IllegalArgumentException if one is a name without an IP address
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
        turns = List.copyOf(next.values());
    }

    /**
     * Reads the answers that have come, and sends the packets that are due.
     *
     * @param nowNs the time, of a clock that never jumps
     * @return packets read and sent; 0 if there is nothing to do
     */
    public int poll(final long nowNs) {
        return receive(nowNs) + send(nowNs);
    }

    /** What is known of each path. */
    public List<PathReport> reports() {
        return turns.stream()
                .map(window -> window.report(readNs, answerLimitNs))
                .toList();
    }

    private int receive(final long nowNs) {
        for (int packetCount = 0; packetCount < ANSWERS_PER_POLL_MAX; packetCount++) {
            final SocketAddress sender = EchoChannel.receive(channel, packet);
            if (sender == null) {
                readNs = nowNs;
                return packetCount;
            }
            final PathWindow window = sender instanceof InetSocketAddress peer ? windows.get(peer) : null;
            if (window != null && EchoLayout.isA(EchoLayout.ANSWER, packet)) {
                window.onAnswer(
                        packet.getLong(EchoLayout.SEQUENCE_OFFSET), packet.getLong(EchoLayout.SENT_NS_OFFSET), nowNs);
            }
        }
        return ANSWERS_PER_POLL_MAX;
    }

    private int send(final long nowNs) {
        if (turns.isEmpty()) {
            return 0;
        }
        if (Math.abs(nowNs - nextSendNs) > intervalNs) {
            // The first packet, or the caller was held up: what was missed is not made up for.
            nextSendNs = nowNs;
        }
        int packetCount = 0;
        while (nowNs - nextSendNs >= 0) {
            final PathWindow window = turns.get(nextTurn % turns.size());
            if (!EchoChannel.send(channel, question(window.nextSequence(), nowNs), window.peer())) {
                break;
            }
            window.onSent(nowNs);
            packetCount++;
            nextTurn = (nextTurn + 1) % turns.size();
            nextSendNs += Math.max(1, intervalNs / turns.size());
        }
        return packetCount;
    }

    private ByteBuffer question(final long sequence, final long nowNs) {
        return packet.clear()
                .putInt(EchoLayout.MAGIC)
                .put(EchoLayout.VERSION)
                .put(EchoLayout.QUESTION)
                .putShort((short) 0)
                .putLong(sequence)
                .putLong(nowNs)
                .flip();
    }

    @Override
    public void close() throws IOException {
        channel.close();
    }

    /** How to ask. Fluent; not thread-safe. */
    public static final class Context {
        /** Default time between two packets to the same peer: 500 ms. */
        public static final long INTERVAL_NS_DEFAULT = TimeUnit.MILLISECONDS.toNanos(500);
        /** Default time after which a packet without an answer counts as lost: 1 s. */
        public static final long ANSWER_LIMIT_NS_DEFAULT = TimeUnit.SECONDS.toNanos(1);
        /** Default number of packets that a report looks back on, for each peer: 100. */
        public static final int WINDOW_COUNT_DEFAULT = 100;
        /** Least time allowed between two packets to the same peer: 10 ms. */
        public static final long INTERVAL_NS_MIN = TimeUnit.MILLISECONDS.toNanos(10);
        /** Longest time allowed for either: 10 min. */
        public static final long LIMIT_NS_MAX = TimeUnit.MINUTES.toNanos(10);
        /** Largest window allowed. */
        public static final int WINDOW_COUNT_MAX = 10_000;

        private InetSocketAddress localAddress = new InetSocketAddress(0);
        private long intervalNs = INTERVAL_NS_DEFAULT;
        private long answerLimitNs = ANSWER_LIMIT_NS_DEFAULT;
        private int windowCount = WINDOW_COUNT_DEFAULT;

        /** With all defaults. */
        public Context() {}

        /**
         * Where the packets leave from, which decides on the network card.
         *
         * @param value an address of this machine; port 0 for any free one
         */
        public Context localAddress(final InetSocketAddress value) {
            localAddress = value;
            return this;
        }

        /**
         * How often each peer is asked.
         *
         * @param ns nanoseconds between two packets to the same peer, from {@link #INTERVAL_NS_MIN} to {@link #LIMIT_NS_MAX}
         */
        public Context intervalNs(final long ns) {
            intervalNs = ns;
            return this;
        }

        /**
         * When a packet without an answer counts as lost.
         *
         * @param ns nanoseconds from 1 to {@link #LIMIT_NS_MAX}
         */
        public Context answerLimitNs(final long ns) {
            answerLimitNs = ns;
            return this;
        }

        /**
         * How many packets to each peer a report looks back on.
         *
         * @param count from 1 to {@link #WINDOW_COUNT_MAX}
         */
        public Context windowCount(final int count) {
            windowCount = count;
            return this;
        }

        /**
         * Checks the bounds and opens the socket.
         *
         * @throws IOException if the local address is taken, or none of this machine
         * @throws IllegalArgumentException if something is out of bounds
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
