package io.stowage.server.tls;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.stowage.codecs.ChallengeResponseDecoder;
import io.stowage.codecs.ConnectRequestDecoder;
import io.stowage.codecs.Reason;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.SessionCloseDecoder;
import io.stowage.codecs.SessionKeepAliveDecoder;
import io.stowage.codecs.wire.Framing;
import io.stowage.engine.Engine;
import io.stowage.server.relay.ClientRelay;
import io.stowage.server.session.AuthenticatedClient;
import io.stowage.server.session.EndReason;
import io.stowage.server.session.Refusal;
import io.stowage.server.session.RefusalFrame;
import io.stowage.server.session.RequestGuard;
import io.stowage.server.session.SessionContext;
import java.util.ArrayList;
import java.util.Objects;
import org.agrona.DirectBuffer;
import org.agrona.collections.Int2ObjectHashMap;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * A TLS connection that uses the binary protocol. It splits the byte stream into frames, and passes each to the session
 * of its stream. Only complete frames pass, so a broken connection never delivers part of a command. Under back
 * pressure from the host it stops reading, and TCP slows the client. An idle connection holds no buffer. Confined to
 * the listener thread.
 */
final class FrameConnection extends ChannelInboundHandlerAdapter {
    /**
     * The maximum frame length in bytes before authentication. It is enough for a handshake, and bounds the memory that
     * an unauthenticated client can use.
     */
    static final int MAX_UNAUTHENTICATED_FRAME = 1 << 10;

    private static final int WRITE_LENGTH = 16 << 10;
    private static final Refusal NOT_FRAMED = new Refusal(
            ResultCode.MALFORMED,
            Reason.NONE,
            "each frame needs a Simple Open Framing Header before it: its length and 0xEB50, big-endian");
    private static final Refusal NO_SESSION = new Refusal(
            ResultCode.NOT_READY, Reason.NONE, "the first frames have to be ConnectRequest and ChallengeResponse");

    private final FrameServer server;
    private final ListenerHost host;
    private final FrameHandshakes handshakes;
    private final SessionContext settings;
    private final int maxCommandLength;
    private final Caller caller;
    private final RequestGuard guard;
    private final Channel channel;
    private final Framing framing = new Framing();
    private final UnsafeBuffer inView = new UnsafeBuffer(0, 0);
    private final UnsafeBuffer outView = new UnsafeBuffer(0, 0);
    private final Int2ObjectHashMap<TlsClientSession> sessions = new Int2ObjectHashMap<>();
    private ByteBuf in = Unpooled.EMPTY_BUFFER;
    private @Nullable ByteBuf out;
    private int pendingHandshakes;
    private long lastSessionNs;
    private boolean isAuthenticated;
    private boolean isStalled;
    private boolean isScheduled;
    private boolean isUnflushed;
    private boolean isClosing;

    FrameConnection(
            final FrameServer server, final FrameHandshakes handshakes, final ListenerHost host, final Caller caller) {
        this.server = server;
        this.host = host;
        this.handshakes = handshakes;
        this.settings = host.context().sessions();
        this.maxCommandLength = host.context().maxCommandBytes();
        this.caller = caller;
        this.guard = settings.access().newGuard();
        this.channel = caller.channel();
        this.lastSessionNs = server.nowNs();
    }

    Caller caller() {
        return caller;
    }

    @Override
    public void channelRead(final ChannelHandlerContext context, final Object message) {
        in = ByteToMessageDecoder.MERGE_CUMULATOR.cumulate(context.alloc(), in, (ByteBuf) message);
        processFrames();
    }

    @Override
    public void channelWritabilityChanged(final ChannelHandlerContext context) {
        if (isStalled) {
            schedule();
        }
    }

    @Override
    public void channelInactive(final ChannelHandlerContext context) {
        isClosing = true;
        new ArrayList<>(sessions.values()).forEach(this::forget);
        server.remove(this);
        dropInput();
        if (out != null) {
            out.release();
            out = null;
        }
    }

    private int processFrames() {
        final int available = in.readableBytes();
        inView.wrap(in.nioBuffer());
        int start = 0;
        boolean isTaken = true;
        while (isTaken && !isClosing) {
            final int limit = isAuthenticated ? maxCommandLength : MAX_UNAUTHENTICATED_FRAME;
            final Framing.Found found = framing.read(inView, start, available - start, limit);
            if (found == Framing.Found.PART) {
                break;
            }
            if (found != Framing.Found.MESSAGE) {
                close(found == Framing.Found.GARBAGE ? NOT_FRAMED : tooLong(limit));
            } else {
                isTaken = mayBeAnswered()
                        && onFrame(framing.stream(), start + framing.prefixLength(), framing.frameLength());
                start += isTaken ? (int) framing.messageLength() : 0;
            }
        }
        inView.wrap(0, 0);
        if (isClosing || start == available) {
            dropInput();
        } else if (in.skipBytes(start).refCnt() == 1) {
            in.discardSomeReadBytes();
        }
        stall(!isTaken);
        return start > 0 ? 1 : 0;
    }

    /**
     * Returns whether another frame may be processed: always for an authenticated client, and otherwise only while the
     * socket accepts more output. Queuing replies for a thousand unauthenticated clients could take a gigabyte.
     */
    private boolean mayBeAnswered() {
        return isAuthenticated || channel.isWritable();
    }

    private Refusal tooLong(final int limit) {
        return new Refusal(
                ResultCode.MALFORMED,
                Reason.LIMIT_REACHED,
                "a message of " + framing.messageLength() + " bytes is too long: a frame may have " + limit
                        + (isAuthenticated ? "; send a smaller request" : " before a session is open"));
    }

    private void dropInput() {
        in.release();
        in = Unpooled.EMPTY_BUFFER;
    }

    private void stall(final boolean isPushedBack) {
        if (isStalled != isPushedBack) {
            isStalled = isPushedBack;
            channel.config().setAutoRead(!isPushedBack);
            // Time during which reading was paused must not count towards a session's timeout.
            sessions.values().forEach(session -> session.lastReceivedNs = server.nowNs());
        }
        if (isStalled && mayBeAnswered()) {
            schedule();
        }
    }

    /**
     * Handles a frame in the input buffer, for the session that has the number {@code stream} on this connection.
     * Returns false if it must be retried later, because the session is still opening or the server applies back
     * pressure; true if it was processed or discarded.
     */
    private boolean onFrame(final int stream, final int offset, final int length) {
        final int templateId = Engine.templateId(inView, offset, length);
        if (templateId == ConnectRequestDecoder.TEMPLATE_ID) {
            if (!handshakes.onRequest(this, stream, inView, offset, length)) {
                close(NO_SESSION);
            }
            return true;
        }
        final TlsClientSession session = sessions.get(stream);
        final TlsClientSession.Upstream upstream = session == null ? null : session.upstream;
        if (session == null && isAuthenticated && templateId == SessionKeepAliveDecoder.TEMPLATE_ID) {
            // An announcement ends a standby stream, and its client may still have to test the connection.
            send(stream, inView, offset, length);
            return true;
        }
        if (session == null || upstream == null) {
            // An authenticated client may have sent this before it learned that its session had ended.
            if ((session == null || !handshakes.onProof(session, inView, offset, length)) && !isAuthenticated) {
                close(NO_SESSION);
            }
            return true;
        }
        if (!session.isStandby && !host.hasLedSince(session.beganNs)) {
            end(session, ClientRelay.LEADERSHIP_LOST);
            return true;
        }
        if (!session.isStandby && !session.isOpen()) {
            return false;
        }
        session.lastReceivedNs = server.nowNs();
        switch (templateId) {
            case SessionKeepAliveDecoder.TEMPLATE_ID -> send(stream, inView, offset, length);
            case SessionCloseDecoder.TEMPLATE_ID -> forget(session);
            case ChallengeResponseDecoder.TEMPLATE_ID -> {}
            default -> {
                if (session.isStandby) {
                    end(session, NO_SESSION);
                } else if (length <= session.maxFrameLength) {
                    return forward(session, upstream, offset, length);
                } else {
                    end(session, tooLong(session.maxFrameLength));
                }
            }
        }
        return true;
    }

    /** Forwards a request, or refuses it if it is beyond the client's certificate. Returns false if it must be retried later. */
    private boolean forward(
            final TlsClientSession session,
            final TlsClientSession.Upstream upstream,
            final int offset,
            final int length) {
        final AuthenticatedClient client = Objects.requireNonNull(session.client);
        final RequestGuard.Verdict verdict = guard.check(client.identity(), client.role(), inView, offset, length);
        return switch (verdict) {
            case ALLOWED -> upstream.offer(inView, offset, length);
            case PENDING -> false;
            default -> {
                send(session.stream, verdict.replyTo(inView, offset), 0, RefusalFrame.LENGTH);
                yield true;
            }
        };
    }

    /**
     * Registers a session that is starting its handshake, and ends any earlier session with the same stream number on
     * this connection.
     */
    void begin(final TlsClientSession session) {
        final TlsClientSession before = sessions.get(session.stream);
        if (before != null) {
            handshakes.sendSessionEvent(this, before, refusalOf(EndReason.SUPERSEDED));
            forget(before);
        }
        sessions.put(session.stream, session);
        pendingHandshakes++;
    }

    /** Returns the number of sessions that are not open yet. */
    int pendingHandshakes() {
        return pendingHandshakes;
    }

    /** Marks the connection as authenticated, once any of its sessions is. This lifts the frame size limit. */
    void markAuthenticated() {
        isAuthenticated = true;
    }

    void open(final TlsClientSession session, final int maxFrameLength) {
        session.maxFrameLength = Math.min(maxFrameLength, maxCommandLength);
        session.lastReceivedNs = server.nowNs();
        pendingHandshakes--;
        handshakes.sendSessionEvent(this, session, null);
    }

    /**
     * Refuses or closes a session, and sends the reason to the client. If it was open and was the last session, the
     * connection is closed too.
     */
    void end(final TlsClientSession session, final Refusal why) {
        handshakes.sendSessionEvent(this, session, why);
        forget(session);
        // Close the connection with its last session, so that a client that only sends notices too.
        isClosing |= sessions.isEmpty() && (session.isOpen() || session.isStandingBy());
    }

    void endSessions(final Refusal why) {
        new ArrayList<>(sessions.values()).forEach(session -> end(session, why));
    }

    /** Removes a session without notifying the client. */
    void forget(final TlsClientSession session) {
        if (sessions.remove(session.stream, session)) {
            guard.cancel();
            pendingHandshakes -= session.isOpen() ? 0 : 1;
            lastSessionNs = session.upstream == null ? lastSessionNs : server.nowNs();
            if (session.upstream != null) {
                session.upstream.close();
            }
        }
    }

    void close(final Refusal why) {
        if (sessions.isEmpty()) {
            handshakes.sendSessionEvent(this, null, why);
        }
        endSessions(why);
        isClosing = true;
        schedule();
    }

    /** Returns whether the client has read enough of the output for more to be sent. */
    boolean isWritable() {
        return channel.isWritable();
    }

    /**
     * Buffers a frame for the session that has the number {@code stream} on this connection, or drops it if the
     * connection is closing. It is sent by the end of this duty cycle, so that several frames share a TLS record.
     */
    void send(final int stream, final DirectBuffer frame, final int offset, final int length) {
        if (isClosing) {
            return;
        }
        final int most = Framing.MAX_PREFIX_LENGTH + length;
        final ByteBuf buffer = out == null ? channel.alloc().heapBuffer(most) : out.ensureWritable(most);
        out = buffer;
        outView.wrap(buffer.array(), buffer.arrayOffset() + buffer.writerIndex(), most);
        final int prefix = framing.putPrefix(outView, 0, stream, length);
        outView.putBytes(prefix, frame, offset, length);
        outView.wrap(0, 0);
        buffer.writerIndex(buffer.writerIndex() + prefix + length);
        if (buffer.readableBytes() >= WRITE_LENGTH) {
            write();
        }
        schedule();
    }

    private void write() {
        final ByteBuf buffer = out;
        out = null;
        if (buffer != null) {
            final var _ = channel.write(buffer, channel.voidPromise());
            isUnflushed = true;
        }
        // Close a slow client's connection, with the allowance of an Aeron session: half a term and the queue.
        isClosing |=
                channel.bytesBeforeWritable() > settings.replyQueueBytes() + settings.responseTermBufferLength() / 2;
    }

    private void schedule() {
        if (!isScheduled) {
            isScheduled = true;
            server.schedule(this);
        }
    }

    /**
     * Retries frames held by back pressure, flushes the output, and closes the connection if due. Returns the work
     * count.
     */
    int doPendingWork() {
        isScheduled = false;
        final int work = (isStalled ? processFrames() : 0) + (out == null ? 0 : 1);
        write();
        // Netty's TLS handler queues an empty write for each empty flush, and a stalled connection gets here in every
        // duty cycle.
        if (isUnflushed) {
            isUnflushed = false;
            channel.flush();
        }
        if (isClosing) {
            final var _ = channel.close();
        }
        return work;
    }

    void tick() {
        final Refusal ofCertificate =
                sessions.isEmpty() ? null : settings.access().refusalOfCertificate(caller.certificate());
        if (ofCertificate != null) {
            close(ofCertificate);
            return;
        }
        final long nowNs = server.nowNs();
        for (final TlsClientSession session : new ArrayList<>(sessions.values())) {
            final Refusal invalid =
                    session.client == null ? null : settings.access().check(session.client);
            if (invalid != null) {
                end(session, invalid);
            } else if (session.isStandingBy()) {
                checkStandby(session, nowNs);
            } else if (session.upstream == null && nowNs - session.lastReceivedNs > settings.handshakeTimeoutNs()) {
                end(session, refusalOf(EndReason.HANDSHAKE_TIMEOUT));
            } else if (nowNs - session.lastReceivedNs > settings.sessionTimeoutNs()
                    && !(isStalled && session.isOpen())) {
                end(session, refusalOf(session.isOpen() ? EndReason.TIMED_OUT : EndReason.HANDSHAKE_TIMEOUT));
            }
        }
        if (sessions.isEmpty() && nowNs - lastSessionNs > settings.sessionTimeoutNs()) {
            close(refusalOf(EndReason.TIMED_OUT));
        }
    }

    private void checkStandby(final TlsClientSession session, final long nowNs) {
        final Refusal invalid = settings.access().refusalOf(session.standbyIdentity);
        if (invalid != null) {
            end(session, invalid);
        } else if (nowNs - session.lastReceivedNs > StandbyStreams.TIMEOUT_NS) {
            end(session, refusalOf(EndReason.TIMED_OUT));
        }
    }

    static Refusal refusalOf(final EndReason why) {
        return new Refusal(why.result(), why.reason(), why.detail());
    }
}
