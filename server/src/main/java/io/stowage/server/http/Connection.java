package io.stowage.server.http;

import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOption;
import io.netty.channel.ChannelProgressiveFuture;
import io.netty.channel.ChannelProgressiveFutureListener;
import io.netty.channel.SimpleChannelInboundHandler;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.channel.socket.SocketChannel;
import io.netty.handler.codec.PrematureChannelClosureException;
import io.netty.handler.codec.http.DefaultHttpContent;
import io.netty.handler.codec.http.DefaultHttpResponse;
import io.netty.handler.codec.http.DefaultLastHttpContent;
import io.netty.handler.codec.http.HttpDecoderConfig;
import io.netty.handler.codec.http.HttpObject;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponse;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpVersion;
import io.netty.handler.codec.http.TooLongHttpLineException;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.agrona.CloseHelper;
import org.agrona.concurrent.NanoClock;
import org.jspecify.annotations.Nullable;

/** An HTTP connection that serves one request. Non-blocking, and confined to the listener thread. */
final class Connection extends SimpleChannelInboundHandler<HttpObject> {
    /** The timeout for receiving the whole request, and for each pause while the client reads the response. */
    static final long IDLE_NS = TimeUnit.SECONDS.toNanos(5);

    /** The timeout for sending the whole response. */
    static final long RESPONSE_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(60);

    static final int MAX_HEAD_BYTES = 16 << 10;

    private static final int PIECE_BYTES = 64 << 10;

    /** The phases of a connection, in order. */
    enum State {
        /** The request has not been fully received. */
        RECEIVING,
        /** The response is being rendered, or is queued for rendering. */
        WAITING,
        /** The response is being sent. */
        SENDING,
        /**
         * The response has been sent, and the client should close first: closing with unread input would reset the
         * connection and lose the response.
         */
        ENDING
    }

    private final SocketChannel channel;
    private final InetAddress caller;
    private final NanoClock clock;
    private final Consumer<Connection> onRequest;
    private final Consumer<String> log;

    /**
     * The HTTP request decoder. It accepts lines that end in a bare LF, as handwritten health checks send, which is
     * safe because no second request is read.
     */
    private final RequestDecoder decoder = new RequestDecoder(
            new HttpDecoderConfig()
                    .setMaxInitialLineLength(MAX_HEAD_BYTES)
                    .setMaxHeaderSize(MAX_HEAD_BYTES)
                    .setStrictLineParsing(false),
            Long.MAX_VALUE);

    private State state = State.RECEIVING;
    private InputStream body = InputStream.nullInputStream();
    private @Nullable Request request;
    private @Nullable Throwable decodingError;
    private boolean isReadyToSend;
    private boolean isClosed;
    private long lastProgressNs;
    private long answeredNs;

    /**
     * Creates a connection that calls {@code onRequest} once the request head is complete or malformed. In the latter
     * case, {@link #request()} is null.
     */
    Connection(
            final SocketChannel channel,
            final NanoClock clock,
            final Consumer<Connection> onRequest,
            final Consumer<String> log) {
        this.channel = channel;
        this.clock = clock;
        this.onRequest = onRequest;
        this.log = log;
        caller = channel.remoteAddress().getAddress();
        lastProgressNs = clock.nanoTime();
    }

    void start() {
        HttpPipeline.install(channel, decoder, this);
    }

    @Override
    protected void channelRead0(final ChannelHandlerContext context, final HttpObject part) {
        if (state != State.RECEIVING || part.decoderResult().cause() instanceof PrematureChannelClosureException) {
            return;
        }
        if (part instanceof HttpRequest head && isWellFormed(head)) {
            request = Request.of(head.method().name(), head.uri(), head.headers());
        }
        decodingError = part.decoderResult().cause();
        state = State.WAITING;
        decoder.dropTheRest();
        channel.config().setAutoRead(false);
        onRequest.accept(this);
    }

    /**
     * Returns whether the head is valid HTTP/1 and within the total size limit. The decoder only limits the request
     * line and the headers separately.
     */
    private static boolean isWellFormed(final HttpRequest head) {
        int bytes = head.method().name().length() + head.uri().length();
        for (final Map.Entry<String, String> field : head.headers()) {
            bytes += field.getKey().length() + field.getValue().length();
        }
        return head.decoderResult().isSuccess()
                && head.protocolVersion().text().startsWith("HTTP/1.")
                && bytes <= MAX_HEAD_BYTES;
    }

    @Override
    public void userEventTriggered(final ChannelHandlerContext context, final Object event) {
        if (event instanceof ChannelInputShutdownEvent && isIdle()) {
            close();
        }
    }

    @Override
    public void exceptionCaught(final ChannelHandlerContext context, final Throwable error) {
        fail(error);
    }

    @Override
    public void channelInactive(final ChannelHandlerContext context) {
        CloseHelper.quietClose(body);
    }

    void begin(final Answer answer) {
        state = State.SENDING;
        lastProgressNs = clock.nanoTime();
        answeredNs = lastProgressNs;
        try {
            final boolean acceptsGzip = request != null && request.acceptsGzip();
            final HttpResponse head =
                    new DefaultHttpResponse(HttpVersion.HTTP_1_1, HttpResponseStatus.valueOf(answer.code()));
            answer.headers(acceptsGzip).forEach(field -> head.headers().add(field.getKey(), field.getValue()));
            head.headers().add("Allow", "GET, HEAD").add("Connection", "close");
            if (request == null || !request.isHead()) {
                body = answer.body(acceptsGzip);
            }
            final var _ = channel.write(head);
            send();
        } catch (final IOException | RuntimeException e) {
            fail(e);
        }
    }

    /** Returns whether the previous piece of the body has been written and more remains. */
    boolean isReadyToSend() {
        return isReadyToSend && isOpen();
    }

    /** Sends one piece of the body, so that a fast reader of a large page does not delay other clients. */
    void send() {
        isReadyToSend = false;
        try {
            final byte[] piece = body.readNBytes(PIECE_BYTES);
            final boolean isLast = piece.length < PIECE_BYTES;
            final var _ = channel.writeAndFlush(
                    isLast
                            ? new DefaultLastHttpContent(Unpooled.wrappedBuffer(piece))
                            : new DefaultHttpContent(Unpooled.wrappedBuffer(piece)),
                    channel.newProgressivePromise().addListener(new Progress(isLast)));
        } catch (final IOException e) {
            fail(e);
        }
    }

    private final class Progress implements ChannelProgressiveFutureListener {
        private final boolean isLast;

        Progress(final boolean isLast) {
            this.isLast = isLast;
        }

        @Override
        public void operationProgressed(final ChannelProgressiveFuture write, final long bytes, final long total) {
            lastProgressNs = clock.nanoTime();
        }

        @Override
        public void operationComplete(final ChannelProgressiveFuture write) {
            if (!write.isSuccess()) {
                fail(write.cause());
            } else if (isLast) {
                end();
            } else {
                isReadyToSend = true;
            }
        }
    }

    private void end() {
        CloseHelper.quietClose(body);
        body = InputStream.nullInputStream();
        state = State.ENDING;
        if (channel.isInputShutdown()) {
            close();
        } else {
            final var _ = channel.shutdownOutput();
            channel.config().setAutoRead(true);
        }
    }

    private void fail(final Throwable error) {
        if (isClosed) {
            return;
        }
        if (!(error instanceof IOException)) {
            log.accept(caller.getHostAddress() + " could not be answered: " + error);
        } else if (state == State.SENDING) {
            log.accept(caller.getHostAddress() + " disconnected during the response: " + error.getMessage());
        }
        close();
    }

    boolean isOverdue(final long nowNs) {
        return state != State.WAITING
                && (nowNs - lastProgressNs >= IDLE_NS
                        || (state == State.SENDING && nowNs - answeredNs >= RESPONSE_TIMEOUT_NS));
    }

    /** Returns whether the connection is waiting for its client to send the request, or to close after the response. */
    boolean isIdle() {
        return state == State.RECEIVING || state == State.ENDING;
    }

    State state() {
        return state;
    }

    InetAddress caller() {
        return caller;
    }

    /** Returns the request, or null if it is incomplete or malformed. */
    @Nullable
    Request request() {
        return request;
    }

    /** Returns the response to a malformed request. */
    Answer refusal() {
        if (decodingError instanceof TooLongHttpLineException) {
            return Answer.text(
                    HttpResponseStatus.REQUEST_URI_TOO_LONG.code(),
                    "the request line is longer than " + MAX_HEAD_BYTES + " bytes\n");
        }
        return Answer.text(
                HttpResponseStatus.BAD_REQUEST.code(),
                decodingError instanceof HostHeader.InvalidHostException invalid
                        ? invalid.getMessage() + "\n"
                        : "not an HTTP/1 request of at most " + MAX_HEAD_BYTES + " bytes\n");
    }

    String path() {
        return request == null ? "" : request.path();
    }

    /** Returns when the connection was accepted, or last made progress in sending its response. */
    long lastProgressNs() {
        return lastProgressNs;
    }

    boolean isOpen() {
        return channel.isOpen();
    }

    void close() {
        isClosed = true;
        CloseHelper.quietClose(state == State.SENDING ? this::discardUnsent : null);
        final var _ = channel.close();
    }

    private void discardUnsent() {
        channel.config().setOption(ChannelOption.SO_LINGER, 0);
    }
}
