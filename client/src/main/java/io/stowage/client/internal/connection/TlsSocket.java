package io.stowage.client.internal.connection;

import java.io.EOFException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.ClosedChannelException;
import java.nio.channels.ClosedSelectorException;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.util.function.Supplier;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult;
import javax.net.ssl.SSLEngineResult.HandshakeStatus;
import javax.net.ssl.SSLException;
import org.agrona.CloseHelper;
import org.jspecify.annotations.Nullable;

/**
 * A non-blocking TLS client socket built on the JDK's {@code SSLEngine}. It has no thread of its own, so it makes
 * progress only when called. Not thread-safe.
 */
final class TlsSocket implements AutoCloseable {
    private static final ByteBuffer NOTHING = ByteBuffer.allocate(0);

    private final SocketChannel channel;
    private final Supplier<SSLEngine> engines;
    private @Nullable SSLEngine engine;

    /** Encrypted bytes received and not yet decrypted. Kept in write mode. */
    private ByteBuffer inbound = NOTHING;

    /** Encrypted bytes waiting to be sent. Kept in read mode. */
    private ByteBuffer outbound = NOTHING;

    private boolean isSecure;
    private @Nullable Selector selector;

    /** Starts to connect. Keys and buffers are created only once that succeeds, so retries during an outage are cheap. */
    TlsSocket(final InetSocketAddress address, final Supplier<SSLEngine> engines) throws IOException {
        this.engines = engines;
        channel = SocketChannel.open();
        try {
            channel.configureBlocking(false);
            channel.setOption(StandardSocketOptions.TCP_NODELAY, true);
            channel.connect(address);
        } catch (final IOException | RuntimeException e) {
            channel.close();
            throw e;
        }
    }

    private SSLEngine engine() throws SSLException {
        if (engine == null) {
            engine = engines.get();
            inbound = ByteBuffer.allocate(2 * engine.getSession().getPacketBufferSize());
            outbound = ByteBuffer.allocate(inbound.capacity() / 2).flip();
            engine.beginHandshake();
        }
        return engine;
    }

    boolean isConnected() {
        return channel.isConnected();
    }

    /** Returns whether TCP has connected at some time. */
    boolean hasBegunHandshake() {
        return engine != null;
    }

    /** Returns whether the TLS handshake has completed, which authenticates the server. */
    boolean isSecure() {
        return isSecure;
    }

    /** Returns the number of free bytes that {@link #read} needs in its buffer to make progress. */
    int minReadBufferBytes() {
        return engine == null ? 0 : engine.getSession().getApplicationBufferSize();
    }

    /** Advances the handshake, and appends as much decrypted data to the buffer as is available and fits. */
    void read(final ByteBuffer plain) throws IOException {
        if (!channel.finishConnect()) {
            return;
        }
        boolean hasRead = false;
        while (advanceHandshake()) {
            final SSLEngineResult.Status status =
                    inbound.position() == 0 ? SSLEngineResult.Status.BUFFER_UNDERFLOW : unwrap(plain);
            if (status == SSLEngineResult.Status.CLOSED) {
                throw new EOFException();
            }
            if (status == SSLEngineResult.Status.BUFFER_OVERFLOW) {
                return;
            }
            if (status == SSLEngineResult.Status.BUFFER_UNDERFLOW) {
                // Read the socket once per poll; data that arrives meanwhile waits for the next poll.
                final int count = hasRead ? 0 : channel.read(inbound);
                hasRead = true;
                if (count < 0) {
                    throw new EOFException();
                }
                if (count == 0) {
                    return;
                }
            }
        }
    }

    /** Sends as much of the buffer as the socket accepts now. Sends nothing until the handshake has completed. */
    void write(final ByteBuffer plain) throws IOException {
        while (isSecure && flush() && plain.hasRemaining()) {
            if (wrap(plain).bytesProduced() == 0) {
                return;
            }
        }
    }

    /** Runs the pending TLS handshake steps. Returns false if they are blocked by a full socket buffer. */
    private boolean advanceHandshake() throws IOException {
        while (true) {
            final HandshakeStatus status = engine().getHandshakeStatus();
            if (status == HandshakeStatus.NEED_TASK) {
                engine().getDelegatedTask().run();
            } else if (status != HandshakeStatus.NEED_WRAP) {
                isSecure |= status == HandshakeStatus.NOT_HANDSHAKING;
                flush();
                return true;
            } else if (!flush()) {
                return false;
            } else {
                wrap(NOTHING);
            }
        }
    }

    private SSLEngineResult.Status unwrap(final ByteBuffer plain) throws SSLException {
        try {
            return engine().unwrap(inbound.flip(), plain).getStatus();
        } finally {
            inbound.compact();
        }
    }

    private SSLEngineResult wrap(final ByteBuffer plain) throws IOException {
        try {
            final SSLEngineResult result = engine().wrap(plain, outbound.clear());
            if (result.getStatus() == SSLEngineResult.Status.CLOSED && result.bytesProduced() == 0) {
                throw new EOFException();
            }
            return result;
        } finally {
            outbound.flip();
        }
    }

    private boolean flush() throws IOException {
        if (outbound.hasRemaining()) {
            channel.write(outbound);
        }
        return !outbound.hasRemaining();
    }

    /** Blocks until the socket is readable or the timeout expires. Returns false if it cannot wait. */
    boolean awaitInput(final long timeoutMs) {
        try {
            selector().select(key -> {}, timeoutMs);
            return true;
        } catch (final IOException | ClosedSelectorException e) {
            return false;
        }
    }

    private synchronized Selector selector() throws IOException {
        if (!channel.isOpen()) {
            throw new ClosedChannelException();
        }
        if (selector == null) {
            selector = Selector.open();
            channel.register(selector, SelectionKey.OP_READ);
        }
        return selector;
    }

    /**
     * Closes the socket, after a best-effort attempt to send the TLS alert that gives the reason. An abandoned
     * handshake sends no alert, because the server would report it as a failure.
     */
    @Override
    public void close() {
        try {
            if (isSecure) {
                engine().closeOutbound();
            }
            if (engine != null && channel.isConnected() && flush()) {
                wrap(NOTHING);
                flush();
            }
        } catch (final IOException gone) {
            // The peer has already disconnected.
        } finally {
            synchronized (this) {
                CloseHelper.quietCloseAll(selector, channel);
            }
        }
    }

    /**
     * Makes {@code close} reset the connection and discard unsent data. Otherwise the kernel keeps retransmitting after
     * the close, and old commands could arrive after those of the next connection.
     */
    void discardUnsentOnClose() {
        try {
            channel.setOption(StandardSocketOptions.SO_LINGER, 0);
        } catch (final IOException closed) {
            // The socket is already closed.
        }
    }
}
