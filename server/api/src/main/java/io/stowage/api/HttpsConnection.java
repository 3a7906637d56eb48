package io.stowage.api;

import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.handler.codec.http.DefaultFullHttpResponse;
import io.netty.handler.codec.http.FullHttpResponse;
import io.netty.handler.codec.http.HttpContent;
import io.netty.handler.codec.http.HttpDecoderConfig;
import io.netty.handler.codec.http.HttpHeaderNames;
import io.netty.handler.codec.http.HttpHeaderValues;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpUtil;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.LastHttpContent;
import io.netty.handler.codec.http.TooLongHttpHeaderException;
import io.netty.handler.codec.http.TooLongHttpLineException;
import io.stowage.codecs.ResultCode;
import io.stowage.server.http.HostHeader;
import io.stowage.server.http.RequestDecoder;
import io.stowage.server.tls.Caller;
import java.io.ByteArrayOutputStream;
import java.time.Duration;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Handles one HTTPS connection on the listener's thread, one request at a time, with a timeout on every wait for the
 * client. Pipelined requests are not run: the response in progress closes the connection, which makes an HTTP client
 * resend them.
 */
final class HttpsConnection extends SimpleChannelInboundHandler<HttpObject> {
    /** How long the connection stays open after the final response, so that the client can read it and close. */
    private static final Duration LINGER = Duration.ofSeconds(2);

    /** Fits the longest query of the OpenAPI description, which has 16,384 times {@code segments=4294967294&}. */
    private static final int MAX_LINE_BYTES = 384 << 10;

    private static final int MAX_HEADER_BYTES = 8 << 10;

    /**
     * The limit on input discarded after a refusal, as a multiple of the maximum body size. Beyond it, the connection
     * is closed.
     */
    private static final long DROPPED_BODIES = 4;

    private enum State {
        /** Waits for headers. */
        IDLE,
        /** Waits for the rest of a body. */
        READING,
        /** A worker thread is processing the request. */
        WORKING,
        /** The response is being written. */
        WRITING
    }

    private final HttpsListener listener;
    private final Caller caller;
    private final RequestDecoder decoder;
    private final HttpsLimits limits;
    private State state = State.IDLE;
    private HttpsListener.@Nullable Admitted request;
    private ByteArrayOutputStream body = new ByteArrayOutputStream(0);
    private long declaredBytes;
    private boolean keepsAlive;
    private boolean hasInputEnded;
    private boolean hasLongLine;

    /**
     * True if the client may still be sending a refused body. Most clients read the response only after sending the
     * whole body, so closing early would hide the error.
     */
    private boolean mayStillSend;

    /**
     * The time when the connection was accepted or last responded. The next request cannot have been sent earlier,
     * however long the network delays it.
     */
    private long idleSinceNs;

    private @Nullable Future<?> deadline;

    HttpsConnection(
            final HttpsListener listener, final Caller caller, final RequestDecoder decoder, final HttpsLimits limits) {
        this.listener = listener;
        this.caller = caller;
        this.decoder = decoder;
        this.limits = limits;
        this.idleSinceNs = caller.acceptedNs();
    }

    static RequestDecoder newDecoder(final HttpsLimits limits) {
        return new RequestDecoder(
                new HttpDecoderConfig().setMaxInitialLineLength(MAX_LINE_BYTES).setMaxHeaderSize(MAX_HEADER_BYTES),
                DROPPED_BODIES * limits.bodyBytes());
    }

    @Override
    public void handlerAdded(final ChannelHandlerContext context) {
        closeAfter(limits.clientTimeout(), context);
    }

    @Override
    protected void channelRead0(final ChannelHandlerContext context, final HttpObject part) {
        if (state == State.WORKING || state == State.WRITING || decoder.isDropping()) {
            decoder.dropTheRest();
            return;
        }
        try {
            requireDecoded(part);
            if (part instanceof HttpRequest head) {
                onHead(context, head);
            }
            final HttpsListener.Admitted admitted = request;
            if (part instanceof HttpContent content && admitted != null) {
                onContent(context, admitted, content);
            }
        } catch (final Refused refused) {
            refuse(context, refused);
        }
    }

    @Override
    public void userEventTriggered(final ChannelHandlerContext context, final Object event) {
        if (event instanceof ChannelInputShutdownEvent) {
            hasInputEnded = true;
            if (state == State.IDLE || state == State.READING) {
                final var _ = context.close();
            }
        } else if (event == RequestDecoder.Event.LONG_LINE) {
            onLongLine(context);
        }
        context.fireUserEventTriggered(event);
    }

    private void onLongLine(final ChannelHandlerContext context) {
        if (state == State.WORKING || state == State.WRITING) {
            decoder.dropTheRest();
        } else if (listener.longLines().tryAcquire(context.channel(), () -> request == null, System.nanoTime())) {
            hasLongLine = true;
        } else {
            refuse(context, Refused.busy("too many requests with a long target are in progress (POST /v1 needs none)"));
        }
    }

    @Override
    public void channelInactive(final ChannelHandlerContext context) {
        cancelDeadline();
        // In later states, sending the response releases the permit. Work in progress continues, so that a retry finds
        // its result.
        if (state == State.READING) {
            releasePermit();
        }
        context.fireChannelInactive();
    }

    private void onHead(final ChannelHandlerContext context, final HttpRequest head) {
        keepsAlive = head.protocolVersion().equals(HttpVersion.HTTP_1_1) && HttpUtil.isKeepAlive(head);
        final HttpsListener.Admitted admitted = listener.admit(head, caller, idleSinceNs);
        request = admitted;
        state = State.READING;
        declaredBytes = HttpUtil.getContentLength(head, 0L);
        hold(admitted, declaredBytes);
        setDeadline(limits.clientTimeout(), context, () -> refuse(context, tooSlow()));
        if (HttpUtil.is100ContinueExpected(head)) {
            final var _ = context.writeAndFlush(
                    new DefaultFullHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.CONTINUE));
        }
    }

    private void onContent(
            final ChannelHandlerContext context, final HttpsListener.Admitted admitted, final HttpContent content) {
        hold(admitted, Math.max(declaredBytes, body.size() + content.content().readableBytes()));
        body.writeBytes(ByteBufUtil.getBytes(content.content()));
        if (content instanceof LastHttpContent) {
            final var _ = listener.answer(admitted, body.toByteArray())
                    .thenAcceptAsync(answer -> send(context, answer), context.executor());
            state = State.WORKING;
            body = new ByteArrayOutputStream(0);
            cancelDeadline();
        }
    }

    private void hold(final HttpsListener.Admitted admitted, final long bytes) {
        if (bytes > limits.bodyBytes()) {
            throw Refused.malformed(
                    HttpResponseStatus.REQUEST_ENTITY_TOO_LARGE,
                    "the body is longer than " + limits.bodyBytes() + " bytes, the most that a request may have");
        }
        admitted.permit().hold(Math.max(bytes, admitted.target().length()));
    }

    /** Refuses a request that has not fully arrived. The connection accepts no further requests. */
    private void refuse(final ChannelHandlerContext context, final Refused refused) {
        decoder.dropTheRest();
        body = new ByteArrayOutputStream(0);
        mayStillSend = true;
        send(context, refused.answer());
    }

    private void send(final ChannelHandlerContext context, final ApiResponse answer) {
        if (hasLongLine) {
            // Only closing the connection frees the buffer of the line.
            decoder.dropTheRest();
        }
        final boolean isLast = !keepsAlive || decoder.isDropping() || hasInputEnded;
        final FullHttpResponse response = new DefaultFullHttpResponse(
                HttpVersion.HTTP_1_1, answer.status(), Unpooled.wrappedBuffer(answer.body()));
        response.headers()
                .set(HttpHeaderNames.CONTENT_TYPE, HttpHeaderValues.APPLICATION_JSON)
                .set(HttpHeaderNames.CACHE_CONTROL, HttpHeaderValues.NO_STORE)
                .setInt(HttpHeaderNames.CONTENT_LENGTH, answer.body().length);
        answer.headers().forEach(response.headers()::set);
        HttpUtil.setKeepAlive(response, !isLast);
        state = State.WRITING;
        idleSinceNs = System.nanoTime();
        closeAfter(limits.clientTimeout(), context);
        final var _ = context.writeAndFlush(response).addListener(written -> {
            releasePermit();
            state = State.IDLE;
            if (!written.isSuccess() || hasInputEnded || (!keepsAlive && !decoder.isDropping())) {
                final var _ = context.close();
            } else {
                closeAfter(decoder.isDropping() && !mayStillSend ? LINGER : limits.clientTimeout(), context);
            }
        });
    }

    private void releasePermit() {
        final HttpsListener.Admitted finished = request;
        request = null;
        if (finished != null) {
            finished.permit().release();
        }
    }

    private void closeAfter(final Duration time, final ChannelHandlerContext context) {
        setDeadline(time, context, () -> {
            final var _ = context.close();
        });
    }

    /** Schedules {@code then} as the connection's timeout action, replacing any previous one. */
    private void setDeadline(final Duration time, final ChannelHandlerContext context, final Runnable then) {
        cancelDeadline();
        if (context.channel().isActive()) {
            deadline = context.executor().schedule(then, time.toNanos(), TimeUnit.NANOSECONDS);
        }
    }

    private void cancelDeadline() {
        if (deadline != null) {
            deadline.cancel(false);
        }
    }

    private Refused tooSlow() {
        return new Refused(
                HttpResponseStatus.REQUEST_TIMEOUT,
                ResultCode.BUSY,
                "the body did not arrive within " + limits.clientTimeout().toSeconds()
                        + " s, and nothing was done; check its Content-Length");
    }

    /** Refuses malformed HTTP. Netty's error message is not passed on, because it may quote a header with a secret. */
    private static void requireDecoded(final HttpObject part) {
        final Throwable cause = part.decoderResult().cause();
        if (cause instanceof TooLongHttpLineException && part instanceof HttpRequest) {
            throw Refused.malformed(
                    HttpResponseStatus.REQUEST_URI_TOO_LONG,
                    "the request line is longer than " + MAX_LINE_BYTES + " bytes");
        }
        if (cause instanceof TooLongHttpHeaderException) {
            throw Refused.malformed(
                    HttpResponseStatus.REQUEST_HEADER_FIELDS_TOO_LARGE,
                    "the headers are longer than " + MAX_HEADER_BYTES + " bytes");
        }
        if (cause instanceof HostHeader.InvalidHostException) {
            throw Refused.malformed(String.valueOf(cause.getMessage()));
        }
        if (part.decoderResult().isFailure()) {
            throw Refused.malformed("this is not well-formed HTTP/1.1, whose lines end in CR LF; a client of frames"
                    + " asks for stowage/1 by ALPN");
        }
    }
}
