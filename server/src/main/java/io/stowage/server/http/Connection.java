package io.stowage.server.http;

import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.TimeUnit;
import org.agrona.CloseHelper;
import org.jspecify.annotations.Nullable;

/** One request and its answer. Never blocks; belongs to the thread of the port. */
final class Connection {
    /** For the whole request, and for each pause in taking the answer. */
    static final long IDLE_NS = TimeUnit.SECONDS.toNanos(5);

    /** For the whole answer. */
    static final long ANSWER_NS = TimeUnit.SECONDS.toNanos(60);

    static final int MAX_HEAD_BYTES = 16 << 10;

    private static final int PIECE_BYTES = 64 << 10;

    /** The kernel would otherwise keep megabytes for a caller that does not read. */
    private static final int SOCKET_BYTES = 128 << 10;

    /** In this order. */
    enum State {
        /** The request has not come in full. */
        ASKING,
        /** Its page is being made, or waits for its turn. */
        WAITING,
        /** The caller takes the answer. */
        SENDING,
        /** All is sent. The caller closes first: closing over unread bytes would reset the connection, and lose the answer. */
        ENDING
    }

    private final SocketChannel channel;
    private final SelectionKey key;
    private final InetAddress caller;
    private State state = State.ASKING;
    private ByteBuffer buffer = ByteBuffer.allocate(MAX_HEAD_BYTES);
    private InputStream answer = InputStream.nullInputStream();
    private @Nullable Request request;
    private long movedNs;
    private long answeredNs;

    Connection(final SocketChannel channel, final Selector selector, final long nowNs) throws IOException {
        this.channel = channel;
        caller = channel.socket().getInetAddress();
        movedNs = nowNs;
        channel.setOption(StandardSocketOptions.SO_SNDBUF, SOCKET_BYTES)
                .setOption(StandardSocketOptions.TCP_NODELAY, true)
                .configureBlocking(false);
        key = channel.register(selector, SelectionKey.OP_READ, this);
    }

    /** Reads what has come. True once the head is complete, or too long: then {@link #request()} tells it. */
    boolean readRequest() throws IOException {
        final int from = Math.max(1, buffer.position());
        if (channel.read(buffer) < 0) {
            close();
            return false;
        }
        final byte[] bytes = buffer.array();
        int end = from;
        while (end < buffer.position() && !endsEmptyLine(bytes, end)) {
            end++;
        }
        if (end < buffer.position()) {
            request = Request.parse(new String(bytes, 0, end, StandardCharsets.ISO_8859_1));
        } else if (buffer.hasRemaining()) {
            return false;
        }
        state = State.WAITING;
        key.interestOps(0);
        return true;
    }

    private static boolean endsEmptyLine(final byte[] bytes, final int index) {
        return bytes[index] == '\n'
                && (bytes[index - 1] == '\n' || (index > 1 && bytes[index - 1] == '\r' && bytes[index - 2] == '\n'));
    }

    void begin(final Answer value, final long nowNs) throws IOException {
        answer = value.open(request);
        state = State.SENDING;
        movedNs = nowNs;
        answeredNs = nowNs;
        key.interestOps(SelectionKey.OP_WRITE);
        buffer.limit(0);
        send(nowNs);
    }

    /** One piece at most, so that a fast reader of a large page keeps nobody waiting. */
    void send(final long nowNs) throws IOException {
        if (!buffer.hasRemaining()) {
            buffer = ByteBuffer.wrap(answer.readNBytes(PIECE_BYTES));
        }
        if (channel.write(buffer) > 0) {
            movedNs = nowNs;
        }
        if (!buffer.hasRemaining() && buffer.limit() < PIECE_BYTES) {
            answer = InputStream.nullInputStream();
            buffer = ByteBuffer.allocate(MAX_HEAD_BYTES);
            state = State.ENDING;
            channel.shutdownOutput();
            key.interestOps(SelectionKey.OP_READ);
        }
    }

    void awaitEnd() throws IOException {
        if (channel.read(buffer.clear()) < 0) {
            close();
        }
    }

    boolean isOverdue(final long nowNs) {
        return state != State.WAITING
                && (nowNs - movedNs >= IDLE_NS || (state == State.SENDING && nowNs - answeredNs >= ANSWER_NS));
    }

    /** Waits for its caller, and has no answer to lose. */
    boolean isQuiet() {
        return state == State.ASKING || state == State.ENDING;
    }

    State state() {
        return state;
    }

    InetAddress caller() {
        return caller;
    }

    /** Null before it has come, and where it is malformed. */
    @Nullable
    Request request() {
        return request;
    }

    String path() {
        return request == null ? "" : request.path();
    }

    /** When it was accepted, or last took something of its answer. */
    long movedNs() {
        return movedNs;
    }

    boolean isOpen() {
        return channel.isOpen();
    }

    void close() {
        CloseHelper.quietCloseAll(state == State.SENDING ? this::discardUnsent : null, answer, channel);
    }

    private void discardUnsent() throws IOException {
        channel.setOption(StandardSocketOptions.SO_LINGER, 0);
    }
}
