package io.stowage.client;

import io.stowage.client.frame.OfferCode;
import io.stowage.codecs.wire.Framing;
import java.io.EOFException;
import java.io.IOException;
import java.net.ConnectException;
import java.nio.ByteBuffer;
import java.security.cert.CertificateException;
import java.security.cert.CertificateExpiredException;
import java.security.cert.CertificateNotYetValidException;
import java.util.concurrent.atomic.AtomicLong;
import javax.net.ssl.SSLException;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.ExpandableRingBuffer;
import org.agrona.collections.Int2ObjectHashMap;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * One connection to a door for TLS, and the streams on it: one for each session. Whichever stream is polled reads for all, and puts their
 * frames into their inboxes. Streams may belong to different threads; their frames are handed over outside the connection's lock.
 */
final class TlsConnection {
    /** Above what any server's response channel carries. */
    private static final int MAX_FRAME_LENGTH = 128 << 20;

    /** What waits for the socket before an offer is pushed back, bytes. */
    private static final int MAX_UNSENT = 256 << 10;

    /** What waits for a stream that is not polled while others are, bytes. */
    private static final int MAX_UNREAD = 1 << 20;

    private static final int RECORD_LENGTH = 16 << 10;

    private final TlsSocket socket;
    private final Framing framing = new Framing();
    private final Int2ObjectHashMap<Stream> streams = new Int2ObjectHashMap<>();
    private final ExpandableArrayBuffer out = new ExpandableArrayBuffer();
    private final UnsafeBuffer inView = new UnsafeBuffer(0, 0);
    private ByteBuffer outView = ByteBuffer.wrap(out.byteArray());
    private ByteBuffer in;
    private int outLength;
    private int nextStream;
    private boolean hasSentSincePoll;
    private volatile boolean isOfCertificates;
    private final AtomicLong heardCount = new AtomicLong();
    private volatile @Nullable String failure;

    /** The frames of one session. Belongs to that session's thread. */
    final class Stream implements AutoCloseable {
        private final int id = nextStream++;
        private ExpandableRingBuffer filled = inbox();
        private ExpandableRingBuffer taken = inbox();
        private volatile boolean isOverrun;

        /** Positive if taken, else a code of {@link OfferCode}. */
        long offer(final DirectBuffer frame, final int offset, final int length) {
            return send(id, frame, offset, length);
        }

        /** Hands over what has arrived; a frame for which the consumer answers false comes again. Returns the bytes that were taken. */
        int poll(final ExpandableRingBuffer.MessageConsumer frames, final int limit) {
            exchange(this);
            return taken.consume(frames, limit);
        }

        /** Why nothing more will arrive; null until the frames before the end were taken. */
        @Nullable
        String loss() {
            if (isOverrun) {
                return "replies were not consumed fast enough; poll more often";
            }
            return failure == null || !taken.isEmpty() || hasNews(this) ? null : failure;
        }

        /** Whether one end has refused the other's certificate. */
        boolean isOfCertificates() {
            return isOfCertificates;
        }

        /** How far a connection has come that gets no further. */
        String obstacle() {
            return socket.isSecure()
                    ? "it did not answer"
                    : socket.isConnected() ? "the TLS handshake did not complete" : "no connection was established";
        }

        boolean isSecure() {
            return socket.isSecure();
        }

        /** Grows whenever something arrives on the connection, for whichever stream. */
        long heardCount() {
            return heardCount.get();
        }

        /** Ends the connection for all its streams, and discards what the server has not received. */
        void breakOff(final String why) {
            socket.discardUnsentOnClose();
            fail(why);
        }

        @Override
        public void close() {
            leave(this);
        }
    }

    TlsConnection(final TlsSocket socket) {
        this.socket = socket;
        in = ByteBuffer.allocate(2 * socket.roomNeeded());
        inView.wrap(in.array());
    }

    synchronized Stream first() {
        final Stream stream = new Stream();
        streams.put(stream.id, stream);
        return stream;
    }

    /** One more stream; null where the connection is over. */
    synchronized @Nullable Stream join() {
        return failure == null ? first() : null;
    }

    private static ExpandableRingBuffer inbox() {
        return new ExpandableRingBuffer(0, ExpandableRingBuffer.MAX_CAPACITY, false);
    }

    /** The first frame after a poll leaves at once. Those that follow it share records and system calls, until the next poll at the latest. */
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
        if (!hasSentSincePoll || outLength >= RECORD_LENGTH) {
            hasSentSincePoll = true;
            flush();
        }
        return 1;
    }

    /** A stream that has not taken all its frames reads no more, so that the server feels it. */
    private synchronized void exchange(final Stream polled) {
        hasSentSincePoll = false;
        if (polled.taken.isEmpty()) {
            if (failure == null && polled.filled.isEmpty()) {
                read(polled);
            }
            final ExpandableRingBuffer empty = polled.taken;
            polled.taken = polled.filled;
            polled.filled = empty;
        }
        flush();
    }

    private synchronized boolean hasNews(final Stream stream) {
        return !stream.filled.isEmpty();
    }

    /** For all streams. The one that is polled, if any, takes its frames at once, however long they are. */
    private void read(final @Nullable Stream polled) {
        final int before = in.position();
        IOException ended = null;
        try {
            socket.read(in);
        } catch (final IOException e) {
            ended = e;
        }
        if (in.position() > before) {
            heardCount.incrementAndGet();
            sortFrames(polled);
        }
        if (ended != null) {
            isOfCertificates |= failure == null && certificateFault(ended) != null;
            fail(explain(ended));
        }
    }

    private void sortFrames(final @Nullable Stream polled) {
        int start = 0;
        Framing.Found found;
        while ((found = framing.read(inView, start, in.position() - start, MAX_FRAME_LENGTH))
                == Framing.Found.MESSAGE) {
            final Stream stream = streams.get(framing.stream());
            if (stream != null && (stream.isOverrun || (!stream.equals(polled) && stream.filled.size() > MAX_UNREAD))) {
                stream.isOverrun = true;
            } else if (stream != null) {
                stream.filled.append(inView, start + framing.prefixLength(), framing.frameLength());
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
        if (in.remaining() < socket.roomNeeded()) {
            in = ByteBuffer.allocate(2 * in.capacity()).put(in.flip());
            inView.wrap(in.array());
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
            // The server may have said why before it closed.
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

    private static @Nullable String certificateFault(final IOException error) {
        final String said = String.valueOf(error.getMessage());
        for (Throwable cause = error; cause != null; cause = cause.getCause()) {
            if (cause instanceof CertificateExpiredException || cause instanceof CertificateNotYetValidException) {
                return "its certificate is not valid now (" + cause.getMessage() + "); renew it, or check the clock";
            }
        }
        if (said.contains("PKIX path")) {
            return "its certificate is not signed by a CA that this client trusts; give the client that CA's certificate";
        }
        if (error.getCause() instanceof CertificateException wrong) {
            return "its certificate does not match this host name (" + wrong.getMessage()
                    + "); connect with a name that the certificate lists";
        }
        if (said.contains("Received fatal alert") && (said.contains("certificate") || said.contains("unknown_ca"))) {
            return "it does not accept this client's certificate (" + said
                    + "); use an unexpired one signed by the CA in its tls.client-ca";
        }
        return null;
    }

    private String explain(final IOException error) {
        final String said = String.valueOf(error.getMessage());
        final String ofCertificate = certificateFault(error);
        if (ofCertificate != null) {
            return ofCertificate;
        }
        if (error instanceof SSLException) {
            return "TLS failed (" + said + "); check that the port is that of the server's tls.endpoint";
        }
        if (!socket.isSecure() && socket.isConnected()) {
            return "it closed the connection during the TLS handshake; it has too many connections, or the port"
                    + " is not that of its tls.endpoint";
        }
        if (error instanceof ConnectException) {
            return said + "; check that the server is running, and that this is its tls.endpoint";
        }
        return error instanceof EOFException ? "it closed the connection" : said;
    }
}
