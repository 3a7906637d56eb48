package io.stowage.client.internal.connection;

import io.stowage.client.frame.OfferCode;
import io.stowage.codecs.wire.Framing;
import java.io.EOFException;
import java.io.IOException;
import java.net.ConnectException;
import java.nio.ByteBuffer;
import java.util.concurrent.atomic.AtomicLong;
import javax.net.ssl.SSLException;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.ExpandableRingBuffer;
import org.agrona.collections.Int2ObjectHashMap;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * A TLS connection to a server that multiplexes one stream for each session. Polling any stream reads the socket for
 * all of them, and sorts the frames into their inboxes. Streams may belong to different threads; frames are delivered
 * outside the connection's lock.
 */
@SuppressWarnings("doclint:missing")
public final class TlsConnection {
    /** Whether sessions may be requested on a connection. */
    public enum Use {
        /** A standby connection that is not accepted yet, does not respond, or has outdated certificates. */
        WITHHELD,
        /** A standby connection that may carry a session. */
        STANDBY,
        /** The connection was made for a session, or has had one. This is final. */
        SESSIONS
    }

    /** The limit on a received frame, in bytes. It is higher than any server's response channel allows. */
    private static final int MAX_FRAME_LENGTH = 128 << 20;

    /** The number of buffered unsent bytes at which offers fail with back pressure. */
    private static final int MAX_UNSENT = 256 << 10;

    /**
     * The number of bytes that may queue up for a stream that is not polled while others are. Beyond it, the stream
     * fails.
     */
    private static final int MAX_UNREAD = 1 << 20;

    private static final int RECORD_LENGTH = 16 << 10;
    private static final long BATCH_NS = 1_000_000;
    private static final long REFUSED_NS = 20_000_000;

    private final TlsSocket socket;
    private final Framing framing = new Framing();
    private final Int2ObjectHashMap<Stream> streams = new Int2ObjectHashMap<>();
    private final ExpandableArrayBuffer out = new ExpandableArrayBuffer();
    private final UnsafeBuffer inView = new UnsafeBuffer(0, 0);
    private ByteBuffer outView = ByteBuffer.wrap(out.byteArray());
    private ByteBuffer in = ByteBuffer.allocate(0);
    private int outLength;
    private int nextStream;
    private int pollsSinceIo;
    private long ioNs;
    private long refusedUntilNs = System.nanoTime();
    private final AtomicLong probedCount = new AtomicLong(-1);
    private boolean hasSentSincePoll;
    private boolean hasSentSinceRead;
    private volatile boolean isCertificateFailure;
    private final AtomicLong receiveCount = new AtomicLong();
    private volatile @Nullable String failure;
    private volatile Use use;

    /** One session's stream on the shared connection. Only that session's thread may use it. */
    public final class Stream implements AutoCloseable {
        private final int id = nextStream++;
        private ExpandableRingBuffer filling = inbox();
        private ExpandableRingBuffer consuming = inbox();
        private volatile boolean isOverrun;

        /** Offers a frame. Returns a positive value if it was accepted, otherwise an {@link OfferCode}. */
        public long offer(final DirectBuffer frame, final int offset, final int length) {
            return send(id, frame, offset, length);
        }

        /**
         * Delivers up to {@code limit} received frames to the consumer, and returns the number of bytes consumed. A
         * frame for which the consumer returns false is delivered again.
         */
        public int poll(final ExpandableRingBuffer.MessageConsumer frames, final int limit) {
            exchange(this);
            return consuming.consume(frames, limit);
        }

        /**
         * Returns why the stream has ended, or null if it has not. A connection failure is reported only after all
         * earlier frames have been consumed. An overflow of unread frames is reported at once.
         */
        public @Nullable String loss() {
            if (isOverrun) {
                return "replies were not consumed fast enough; poll more often";
            }
            return failure == null || !consuming.isEmpty() || hasUnreadFrames(this) ? null : failure;
        }

        /** Returns whether the connection failed because one side rejected the other's certificate. */
        public boolean isCertificateFailure() {
            return isCertificateFailure;
        }

        /** Returns whether this is a standby connection that a request for a session should leave for a new one. */
        public boolean isBrokenStandby() {
            final Use current = use;
            return current == Use.WITHHELD || (current == Use.STANDBY && failure != null);
        }

        /** Describes the stage at which connecting has stalled, for a timeout message. */
        public String stallReason() {
            return socket.isSecure()
                    ? "it did not answer"
                    : socket.isConnected() ? "the TLS handshake did not complete" : "no connection was established";
        }

        /** Blocks until data arrives or the timeout expires. Returns false at once if that is not what to wait for. */
        boolean awaitReply(final long timeoutMs) {
            return consuming.isEmpty() && isReplyDue() && socket.awaitInput(timeoutMs);
        }

        public TlsConnection connection() {
            return TlsConnection.this;
        }

        public boolean hasBegunHandshake() {
            return socket.hasBegunHandshake();
        }

        public boolean isSecure() {
            return socket.isSecure();
        }

        /** Returns a counter that increases whenever data arrives for any stream of the connection. */
        public long receiveCount() {
            return receiveCount.get();
        }

        /** Returns true for the first stream that wants to probe the connection since data last arrived. */
        public boolean claimProbe() {
            final long count = receiveCount();
            return probedCount.getAndSet(count) != count;
        }

        /** Makes the connection discard what the server has not received, once its last stream closes. */
        public void discardUnsentOnClose() {
            socket.discardUnsentOnClose();
        }

        /** Ends the connection for all its streams, and discards what the server has not received. */
        public void abort(final String why) {
            socket.discardUnsentOnClose();
            fail(why);
        }

        @Override
        public void close() {
            leave(this);
        }
    }

    TlsConnection(final TlsSocket socket, final Use use) {
        this.socket = socket;
        this.use = use;
    }

    public synchronized void use(final Use next) {
        if (use != Use.SESSIONS) {
            use = next;
        }
    }

    synchronized Stream addStream() {
        final Stream stream = new Stream();
        streams.put(stream.id, stream);
        return stream;
    }

    /** Adds a stream to the connection; returns null if the connection has failed or closed. */
    public synchronized @Nullable Stream join() {
        // The chunks of a node share a refusal too, instead of trying one after the other.
        return failure == null || System.nanoTime() - refusedUntilNs < 0 ? addStream() : null;
    }

    private static ExpandableRingBuffer inbox() {
        return new ExpandableRingBuffer(0, ExpandableRingBuffer.MAX_CAPACITY, false);
    }

    /**
     * Sends a frame for the session whose stream id is {@code stream}. Returns 1 if it was accepted, otherwise a
     * negative {@link OfferCode}. The first frame after a poll is written immediately; later ones are batched until a
     * TLS record is full or the next poll.
     */
    private synchronized long send(final int stream, final DirectBuffer frame, final int offset, final int length) {
        if (outLength >= MAX_UNSENT) {
            flush();
        }
        if (failure != null) {
            return OfferCode.NOT_CONNECTED;
        }
        if (outLength >= MAX_UNSENT) {
            return OfferCode.BACK_PRESSURED;
        }
        out.checkLimit(outLength + Framing.MAX_PREFIX_LENGTH + length);
        outLength += framing.putPrefix(out, outLength, stream, length);
        out.putBytes(outLength, frame, offset, length);
        outLength += length;
        hasSentSinceRead = true;
        if (!hasSentSincePoll || outLength >= RECORD_LENGTH) {
            hasSentSincePoll = true;
            flush();
        }
        return 1;
    }

    /**
     * Makes received frames available to {@code polled}, and flushes outgoing data. Reads the socket only if that
     * stream has no unconsumed frames, which applies back pressure to the server.
     */
    private synchronized void exchange(final Stream polled) {
        final boolean isIoDue = streams.size() == 1 || isSharedIoDue();
        if (polled.consuming.isEmpty()) {
            if (isIoDue && failure == null && polled.filling.isEmpty()) {
                read(polled);
            }
            final ExpandableRingBuffer empty = polled.consuming;
            polled.consuming = polled.filling;
            polled.filling = empty;
        }
        if (isIoDue) {
            hasSentSincePoll = false;
            flush();
        }
    }

    /** Of streams that are polled in quick succession, only the first and last use the socket, for all of them. */
    private boolean isSharedIoDue() {
        final long nowNs = System.nanoTime();
        if (++pollsSinceIo < streams.size() - 1 && nowNs - ioNs < BATCH_NS) {
            return false;
        }
        pollsSinceIo = 0;
        ioNs = nowNs;
        return true;
    }

    /** Returns false for a shared connection too, because another thread could read the reply from the socket. */
    private synchronized boolean isReplyDue() {
        return hasSentSinceRead && outLength == 0 && failure == null && streams.size() == 1;
    }

    private synchronized boolean hasUnreadFrames(final Stream stream) {
        return !stream.filling.isEmpty();
    }

    /**
     * Reads the socket and queues each frame for the stream that it belongs to. A stream with more than
     * {@code MAX_UNREAD} bytes queued fails, except {@code polled}, which is about to consume them. A read error fails
     * the whole connection.
     */
    private void read(final @Nullable Stream polled) {
        if (in.remaining() < socket.minReadBufferBytes()) {
            in = ByteBuffer.allocate(2 * Math.max(in.capacity(), socket.minReadBufferBytes()))
                    .put(in.flip());
            inView.wrap(in.array());
        }
        final int before = in.position();
        IOException ended = null;
        try {
            socket.read(in);
        } catch (final IOException e) {
            ended = e;
        }
        if (in.position() > before) {
            receiveCount.incrementAndGet();
            hasSentSinceRead = false;
            sortFrames(polled);
        }
        if (ended != null) {
            isCertificateFailure |= failure == null && TlsErrors.certificateFault(ended, socket.isSecure()) != null;
            refusedUntilNs = System.nanoTime() + (ended instanceof ConnectException ? REFUSED_NS : 0);
            fail(explain(ended));
        }
    }

    private void sortFrames(final @Nullable Stream polled) {
        int start = 0;
        Framing.Found found;
        while ((found = framing.read(inView, start, in.position() - start, MAX_FRAME_LENGTH))
                == Framing.Found.MESSAGE) {
            final Stream stream = streams.get(framing.stream());
            if (stream != null
                    && (stream.isOverrun || (!stream.equals(polled) && stream.filling.size() > MAX_UNREAD))) {
                stream.isOverrun = true;
            } else if (stream != null) {
                stream.filling.append(inView, start + framing.prefixLength(), framing.frameLength());
            }
            start += (int) framing.messageLength();
        }
        if (found != Framing.Found.PART) {
            fail("the peer is not a Stowage TLS listener; check the port");
            return;
        }
        if (start > 0) {
            in.flip().position(start);
            in.compact();
        }
    }

    private void flush() {
        if (failure != null || outLength == 0) {
            return;
        }
        if (outView.capacity() != out.capacity()) {
            outView = ByteBuffer.wrap(out.byteArray());
        }
        try {
            socket.write(outView.clear().limit(outLength));
            outLength = outView.position() == 0 ? outLength : outView.compact().position();
        } catch (final IOException e) {
            // The server may have sent the reason before it closed the connection.
            read(null);
            fail(explain(e));
        }
    }

    private synchronized void leave(final Stream stream) {
        if (streams.remove(stream.id) != null) {
            flush();
            if (streams.isEmpty()) {
                fail("the connection was closed");
            }
        }
    }

    private synchronized void fail(final String why) {
        if (failure == null) {
            failure = why;
            socket.close();
        }
    }

    private String explain(final IOException error) {
        final String message = String.valueOf(error.getMessage());
        final String certificateProblem = TlsErrors.certificateFault(error, socket.isSecure());
        if (certificateProblem != null) {
            return certificateProblem;
        }
        if (error instanceof SSLException) {
            return "TLS failed (" + message + "); check that the port is that of the server's tls.endpoint";
        }
        if (!socket.isSecure() && socket.isConnected()) {
            return "it closed the connection during the TLS handshake; it has too many connections, or the port"
                    + " is not that of its tls.endpoint";
        }
        if (error instanceof ConnectException) {
            return message + "; check that the server is running, and that this is its tls.endpoint";
        }
        return error instanceof EOFException ? "it closed the connection" : message;
    }
}
