package io.stowage.client;

import java.io.EOFException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SocketChannel;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult;
import javax.net.ssl.SSLEngineResult.HandshakeStatus;
import javax.net.ssl.SSLException;
import org.agrona.CloseHelper;

/** A TCP connection under the JDK's TLS, which never blocks and has no thread: each call does what can be done now. Not thread-safe. */
final class TlsSocket implements AutoCloseable {
    private static final ByteBuffer NOTHING = ByteBuffer.allocate(0);

    private final SocketChannel channel;
    private final SSLEngine engine;

    /** Is being filled. */
    private final ByteBuffer arrived;

    /** Is being emptied. */
    private final ByteBuffer leaving;

    private boolean isSecure;

    TlsSocket(final InetSocketAddress address, final SSLEngine engine) throws IOException {
        this.engine = engine;
        final int recordLength = engine.getSession().getPacketBufferSize();
        arrived = ByteBuffer.allocate(2 * recordLength);
        leaving = ByteBuffer.allocate(recordLength).flip();
        channel = SocketChannel.open();
        try {
            channel.configureBlocking(false);
            channel.setOption(StandardSocketOptions.TCP_NODELAY, true);
            channel.connect(address);
            engine.beginHandshake();
        } catch (final IOException | RuntimeException e) {
            channel.close();
            throw e;
        }
    }

    boolean isConnected() {
        return channel.isConnected();
    }

    /** Whether the server has proved who it is. */
    boolean isSecure() {
        return isSecure;
    }

    /** The room that {@link #read} needs to go on, bytes. */
    int roomNeeded() {
        return engine.getSession().getApplicationBufferSize();
    }

    /** Goes on with the handshake, and adds what has arrived to a buffer, as far as that has room. */
    void read(final ByteBuffer plain) throws IOException {
        if (!channel.finishConnect()) {
            return;
        }
        boolean hasAsked = false;
        while (shakeHands()) {
            final SSLEngineResult.Status status =
                    arrived.position() == 0 ? SSLEngineResult.Status.BUFFER_UNDERFLOW : unwrap(plain);
            if (status == SSLEngineResult.Status.CLOSED) {
                throw new EOFException();
            }
            if (status == SSLEngineResult.Status.BUFFER_OVERFLOW) {
                return;
            }
            if (status == SSLEngineResult.Status.BUFFER_UNDERFLOW) {
                // One system call a poll: what comes meanwhile is for the next.
                final int count = hasAsked ? 0 : channel.read(arrived);
                hasAsked = true;
                if (count < 0) {
                    throw new EOFException();
                }
                if (count == 0) {
                    return;
                }
            }
        }
    }

    /** Sends of a buffer what the socket takes now; nothing before the handshake is over. */
    void write(final ByteBuffer plain) throws IOException {
        while (isSecure && flush() && plain.hasRemaining()) {
            if (wrap(plain).bytesProduced() == 0) {
                return;
            }
        }
    }

    /** Does what TLS itself has to; false while the socket takes no more of it. */
    private boolean shakeHands() throws IOException {
        while (true) {
            final HandshakeStatus status = engine.getHandshakeStatus();
            if (status == HandshakeStatus.NEED_TASK) {
                engine.getDelegatedTask().run();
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
            return engine.unwrap(arrived.flip(), plain).getStatus();
        } finally {
            arrived.compact();
        }
    }

    private SSLEngineResult wrap(final ByteBuffer plain) throws IOException {
        try {
            final SSLEngineResult result = engine.wrap(plain, leaving.clear());
            if (result.getStatus() == SSLEngineResult.Status.CLOSED && result.bytesProduced() == 0) {
                throw new EOFException();
            }
            return result;
        } finally {
            leaving.flip();
        }
    }

    private boolean flush() throws IOException {
        if (leaving.hasRemaining()) {
            channel.write(leaving);
        }
        return !leaving.hasRemaining();
    }

    /** Tells the server why, where TLS knows a reason and the socket takes it. */
    @Override
    public void close() {
        try {
            engine.closeOutbound();
            if (channel.isConnected() && flush()) {
                wrap(NOTHING);
                flush();
            }
        } catch (final IOException gone) {
            // Nobody is left to be told.
        } finally {
            CloseHelper.quietClose(channel);
        }
    }

    /** Otherwise the kernel keeps retransmitting after the close, and old commands could arrive after those of the next connection. */
    void discardUnsentOnClose() {
        try {
            channel.setOption(StandardSocketOptions.SO_LINGER, 0);
        } catch (final IOException closed) {
            // It is closed already.
        }
    }
}
