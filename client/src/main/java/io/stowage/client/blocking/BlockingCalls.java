package io.stowage.client.blocking;

import io.stowage.client.OperatorClient;
import io.stowage.client.OperatorListener;
import io.stowage.client.SessionContext;
import io.stowage.client.StowageClient;
import io.stowage.client.StowageException;
import io.stowage.client.frame.OfferCode;
import io.stowage.client.internal.frame.FrameReader;
import io.stowage.codecs.CommandHeaderEncoder;
import io.stowage.codecs.MessageHeaderEncoder;
import java.util.function.LongSupplier;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.NanoClock;
import org.jspecify.annotations.Nullable;

/**
 * Makes synchronous calls through an {@link OperatorClient}: sends one command at a time, and polls until its reply
 * arrives or it times out.
 */
final class BlockingCalls implements QueryChannel, AutoCloseable {
    private static final int NO_MEMBER = -1;

    private final long timeoutNs;
    private final long keepAliveIntervalNs;
    private final int sender;
    private final long incarnation;
    private final NanoClock clock;
    private final IdleStrategy idle;
    private final OperatorClient client;
    private final ExpandableArrayBuffer reply = new ExpandableArrayBuffer(4096);
    private final FrameReader reader = new FrameReader();
    private long awaited;
    private int replyLength;
    private boolean isUnknown;
    private boolean leaderChanged;
    private int leaderMember = NO_MEMBER;
    private @Nullable StowageException disconnection;
    private boolean isFinal;
    private long polledNs;

    /**
     * Whether the server may have timed the session out: polling paused for a keepalive interval, and no reply has
     * arrived since.
     */
    private boolean mayHaveExpired;

    /** Connects, and blocks until the session is open. */
    BlockingCalls(final SessionContext session, final long timeoutNs) {
        this.timeoutNs = timeoutNs;
        clock = session.nanoClock();
        idle = session.idleStrategy();
        keepAliveIntervalNs = session.keepAliveIntervalNs();
        client = OperatorClient.connect(session, timeoutNs, new ReplyListener());
        sender = session.senderId();
        incarnation = session.incarnation();
        polledNs = clock.nanoTime();
    }

    OperatorClient client() {
        return client;
    }

    /** Returns the id of the last known leader, or -1 for a standalone server. */
    int leaderMember() {
        return leaderMember;
    }

    /**
     * Polls the client once. After a long gap between polls, marks the session as possibly expired, because a command
     * sent in an expired session would be lost.
     */
    int poll() {
        final long nowNs = clock.nanoTime();
        mayHaveExpired |= nowNs - polledNs >= keepAliveIntervalNs;
        polledNs = nowNs;
        return client.poll();
    }

    /**
     * Sends a command and blocks until its reply is in {@link #reply()}, at offset 0; returns a reader of that reply.
     * Throws if the command cannot be sent or gets no reply. {@code send} returns a correlation id or an offer code,
     * and is called again on back pressure. A session that may have expired is tested with a query first.
     */
    FrameReader call(final LongSupplier send) {
        final long deadlineNs = clock.nanoTime() + timeoutNs;
        poll();
        if (mayHaveExpired && !sendAndAwait(client::queryLicence, deadlineNs) && clock.nanoTime() - deadlineNs >= 0) {
            throw new StowageException("nothing was sent: the server does not answer");
        }
        if (!sendAndAwait(send, deadlineNs)) {
            throw new StowageException(noAnswer() + ", so the outcome is unknown; check the state, then try again");
        }
        reader.wrap(reply, 0, replyLength);
        return reader;
    }

    @Override
    public DirectBuffer ask(final MutableDirectBuffer frame, final int length) {
        new CommandHeaderEncoder()
                .wrap(frame, MessageHeaderEncoder.ENCODED_LENGTH)
                .sender(sender)
                .incarnation(incarnation);
        call(() -> client.offerCommand(frame, 0, length));
        return reply;
    }

    private boolean sendAndAwait(final LongSupplier send, final long deadlineNs) {
        awaited = 0;
        replyLength = 0;
        isUnknown = false;
        leaderChanged = false;
        idle.reset();
        while (awaited == 0) {
            final long code = send.getAsLong();
            if (code > 0) {
                awaited = code;
            } else if (!OfferCode.isTransient(code)) {
                throw new StowageException("nothing was sent: " + OfferCode.text(code));
            } else {
                throwIfLate(deadlineNs, "nothing was sent: " + OfferCode.text(code));
                idle.idle(poll());
            }
        }
        while (replyLength == 0 && !isUnknown) {
            idle.idle(poll());
        }
        return replyLength > 0;
    }

    DirectBuffer reply() {
        return reply;
    }

    int replyLength() {
        return replyLength;
    }

    @Override
    public void close() {
        client.close();
    }

    private void throwIfLate(final long deadlineNs, final String text) {
        final StowageException failure = disconnection;
        if (clock.nanoTime() - deadlineNs >= 0 || isFinal) {
            throw failure == null ? new StowageException(text) : failure;
        }
    }

    private String noAnswer() {
        return leaderChanged
                ? "the cluster's leader changed before a reply arrived"
                : "no answer came within " + timeoutNs / 1_000_000 + " ms or before the session ended";
    }

    private final class ReplyListener implements OperatorListener {
        @Override
        public boolean onReplyFrame(
                final long correlationId,
                final int templateId,
                final DirectBuffer buffer,
                final int offset,
                final int length) {
            if (correlationId == awaited) {
                reply.putBytes(0, buffer, offset, length);
                replyLength = length;
                mayHaveExpired = false;
            }
            return true;
        }

        @Override
        public void onUnknown(final long correlationId) {
            isUnknown |= correlationId == awaited;
        }

        @Override
        public void onLeaderChange(final int memberId) {
            leaderChanged = true;
            leaderMember = memberId;
        }

        @Override
        public void onConnected(final StowageClient session) {
            leaderMember = session.leaderMember();
            disconnection = null;
            mayHaveExpired = false;
        }

        @Override
        public void onDisconnected(final StowageException failure, final boolean isPermanent) {
            disconnection = failure;
            isFinal = isPermanent;
        }
    }
}
