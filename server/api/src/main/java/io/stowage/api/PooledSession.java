package io.stowage.api;

import io.netty.handler.codec.http.HttpResponseStatus;
import io.stowage.client.StowageClient;
import io.stowage.client.StowageException;
import io.stowage.client.frame.FrameHandler;
import io.stowage.client.frame.OfferCode;
import io.stowage.client.internal.access.AsyncConnect;
import io.stowage.client.internal.frame.FrameReader;
import io.stowage.codecs.CommandHeaderDecoder;
import io.stowage.codecs.CommandHeaderEncoder;
import io.stowage.codecs.MessageHeaderDecoder;
import io.stowage.codecs.ReplyHeaderDecoder;
import io.stowage.codecs.wire.Templates;
import io.stowage.server.session.RelayedOrigins;
import io.stowage.server.tls.ListenerHost;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.BackoffIdleStrategy;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * A lazily opened client session from the HTTPS listener to its own server. Calls are synchronous, one frame at a time.
 * Not thread-safe.
 */
final class PooledSession implements AutoCloseable {
    private static final int HEADER_OFFSET = MessageHeaderDecoder.ENCODED_LENGTH;

    /**
     * The initial sleep while waiting. Waits neither spin nor yield: the server's threads need the CPUs, and a yield on
     * a busy machine takes milliseconds.
     */
    private static final long FIRST_PAUSE_NS = 20_000;

    private static final long LONGEST_PAUSE_NS = 1_000_000;

    /** Discards events, which have no recipient on this session. */
    private static final FrameHandler DROP = (frame, offset, length) -> true;

    private final ListenerHost host;
    private final SessionKey sessionKey;
    private final Duration timeout;
    private final BooleanSupplier isStopping;
    private final IdleStrategy idle = new BackoffIdleStrategy(0, 0, FIRST_PAUSE_NS, LONGEST_PAUSE_NS);
    private final FrameReader reader = new FrameReader();
    private final ReplyHeaderDecoder replyHeader = new ReplyHeaderDecoder();
    private @Nullable StowageClient client;
    private @Nullable DirectBuffer reply;
    private long openedNs;
    private long sentAfterNs;

    PooledSession(
            final ListenerHost host,
            final SessionKey sessionKey,
            final Duration timeout,
            final BooleanSupplier isStopping) {
        this.host = host;
        this.sessionKey = sessionKey;
        this.timeout = timeout;
        this.isStopping = isStopping;
    }

    /**
     * Starts a request that the client sent after {@code timeNs}. Its frames are refused unless this host has been the
     * leader since then.
     */
    void beginRequest(final long timeNs) {
        sentAfterNs = timeNs;
    }

    /**
     * Sends a frame with the given correlation ID, filling in the cluster ID if it is zero. Waits for the reply and
     * returns a copy.
     */
    DirectBuffer call(final MutableDirectBuffer frame, final int length, final long correlationId) {
        poll();
        final StowageClient open = client == null ? connect() : client;
        client = open;
        final CommandHeaderDecoder named = new CommandHeaderDecoder().wrap(frame, HEADER_OFFSET);
        final CommandHeaderEncoder header =
                new CommandHeaderEncoder().wrap(frame, HEADER_OFFSET).correlationId(correlationId);
        if (named.clusterHigh() == 0 && named.clusterLow() == 0) {
            header.clusterHigh(open.identity().clusterHigh())
                    .clusterLow(open.identity().clusterLow());
        }
        send(open, frame, length);
        return await(open, correlationId);
    }

    /** Polls the session to keep it alive. Closes it if it was lost or belongs to an earlier leadership term. */
    void poll() {
        final StowageClient open = client;
        if (open != null) {
            int work;
            do {
                work = open.poll(DROP);
            } while (work > 1);
            if (open.state() != StowageClient.State.OPEN || !host.maySubmit(open, openedNs)) {
                close();
            }
        }
    }

    /** Closes the underlying session. The next call opens a new one. */
    @Override
    public void close() {
        final StowageClient open = client;
        client = null;
        if (open != null) {
            open.close();
        }
    }

    private StowageClient connect() {
        openedNs = System.nanoTime();
        host.awaitsEngine(true);
        final RelayedOrigins origins = host.context().sessions().relayedOrigins();
        final long ticket = origins.register(sessionKey.origin());
        try (AsyncConnect connect = new AsyncConnect(host.newSession(sessionKey.role())
                .senderId(sessionKey.sender())
                .incarnation(ticket)
                .connectTimeoutNs(timeout.toNanos()))) {
            idle.reset();
            while (!isStopping.getAsBoolean()) {
                if (!host.hasLedSince(sentAfterNs)) {
                    throw leaderChanged();
                }
                host.context().media().wakeups().onControlActivity();
                final StowageClient open = connect.poll();
                if (open != null) {
                    return open;
                }
                idle.idle();
            }
            throw Refused.busy("the server is stopping");
        } catch (final StowageException failure) {
            throw Refused.busy(
                    "the HTTPS listener could not open a session with its server (" + failure.getMessage() + ")");
        } finally {
            origins.release(ticket);
        }
    }

    private void send(final StowageClient open, final DirectBuffer frame, final int length) {
        final long beganNs = System.nanoTime();
        idle.reset();
        for (long code = offer(open, frame, length); code < 0; code = offer(open, frame, length)) {
            if (code == OfferCode.FRAME_TOO_LONG) {
                throw Refused.malformed(
                        HttpResponseStatus.REQUEST_ENTITY_TOO_LARGE,
                        "the request encodes to " + length + " bytes, and the server takes " + open.maxFrameLength()
                                + "; ask for less at once");
            }
            if (shouldGiveUp(open, beganNs)) {
                close();
                throw Refused.busy("the server did not take the request");
            }
            idle.idle(open.poll(DROP));
        }
    }

    private long offer(final StowageClient open, final DirectBuffer frame, final int length) {
        if (!host.maySubmit(open, sentAfterNs)) {
            throw leaderChanged();
        }
        final long result = open.offer(frame, 0, length);
        host.context().media().wakeups().consensus().wake();
        return result;
    }

    private static Refused leaderChanged() {
        return Refused.busy("the request was dropped, because it may have been sent before the last election");
    }

    /**
     * Waits for the reply. On a timeout, disconnect, shutdown or loss of leadership, throws {@link Refused} and closes
     * the session, because a retry has the same correlation ID and must not receive the late reply.
     */
    private DirectBuffer await(final StowageClient open, final long correlationId) {
        final long beganNs = System.nanoTime();

        final FrameHandler take = (frame, offset, length) -> take(correlationId, frame, offset, length);
        idle.reset();
        while (true) {
            final int work = open.poll(take);
            final DirectBuffer taken = reply;
            if (taken != null) {
                host.awaitsEngine(false);
                reply = null;
                return taken;
            }
            final boolean isDeposed = work == 0 && !host.maySubmit(open, sentAfterNs);
            if (isDeposed || shouldGiveUp(open, beganNs)) {
                close();
                throw Refused.unknown(
                        isDeposed ? "this member lost the leadership before an answer came" : "no answer came");
            }
            idle.idle(work);
        }
    }

    private boolean take(final long correlationId, final DirectBuffer frame, final int offset, final int length) {
        if (reader.wrap(frame, offset, length)
                && Templates.isReply(reader.templateId())
                && replyHeader.wrap(frame, offset + HEADER_OFFSET).correlationId() == correlationId) {
            final byte[] copy = new byte[length];
            frame.getBytes(offset, copy);
            reply = new UnsafeBuffer(copy);
        }
        return true;
    }

    private boolean shouldGiveUp(final StowageClient open, final long beganNs) {
        return open.state() != StowageClient.State.OPEN
                || isStopping.getAsBoolean()
                || System.nanoTime() - beganNs > timeout.toNanos();
    }
}
