package io.stowage.bench.load;

import io.stowage.bench.harness.BenchException;
import io.stowage.client.TlsFiles;
import io.stowage.client.frame.FrameHandler;
import io.stowage.client.frame.OfferCode;
import io.stowage.codecs.wire.Framing;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteOrder;
import javax.net.ssl.SSLContext;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * The baseline for TLS: an echo over the JDK's blocking sockets on loopback, which answers with recorded replies. Only
 * one command may be in flight, because both ends could otherwise block in a write.
 */
final class TlsEcho implements Link {
    private static final int BUFFER_LENGTH = 4_096;
    private static final int TIMEOUT_MS = 60_000;

    private final ServerSocket listener;
    private final End client;
    private boolean isAwaiting;

    /** A socket, read and written in whole messages. */
    private static final class End {
        private final Socket socket;
        private final Framing framing = new Framing();
        private final byte[] bytes = new byte[BUFFER_LENGTH];
        private final UnsafeBuffer message = new UnsafeBuffer(bytes);

        End(final Socket socket) throws IOException {
            this.socket = socket;
            socket.setTcpNoDelay(true);
        }

        void write(final DirectBuffer frame, final int offset, final int length) throws IOException {
            final int prefix = framing.putPrefix(message, 0, 0, length);
            message.putBytes(prefix, frame, offset, length);
            socket.getOutputStream().write(bytes, 0, prefix + length);
        }

        /** Reads one message, and returns the length of the frame that follows its header. */
        int read() throws IOException {
            readFully(0, Framing.HEADER_LENGTH);
            final int length = message.getInt(0, ByteOrder.BIG_ENDIAN) - Framing.HEADER_LENGTH;
            readFully(Framing.HEADER_LENGTH, length);
            return length;
        }

        private void readFully(final int offset, final int length) throws IOException {
            final InputStream in = socket.getInputStream();
            if (in.readNBytes(bytes, offset, length) < length) {
                throw new EOFException();
            }
        }
    }

    TlsEcho(final TlsFiles files, final EchoReplies replies) {
        final SSLContext tls = files.read();
        try {
            listener = tls.getServerSocketFactory().createServerSocket(0, 1, InetAddress.getLoopbackAddress());
            client = new End(tls.getSocketFactory().createSocket(listener.getInetAddress(), listener.getLocalPort()));
            client.socket.setSoTimeout(TIMEOUT_MS);
        } catch (final IOException e) {
            throw failure(e);
        }
        Thread.ofPlatform().daemon().name("bench-tls-echo").start(() -> serve(replies));
    }

    private void serve(final EchoReplies replies) {
        final UnsafeBuffer reply = new UnsafeBuffer(new byte[BUFFER_LENGTH]);
        try (Socket socket = listener.accept()) {
            final End server = new End(socket);
            while (server.read() > 0) {
                server.write(reply, 0, replies.copyTo(reply, server.message, Framing.HEADER_LENGTH));
            }
        } catch (final IOException ended) {
            // Either the client has closed the connection, or its next read reports the failure.
        }
    }

    @Override
    public long offer(final DirectBuffer buffer, final int offset, final int length) {
        if (isAwaiting) {
            return OfferCode.BACK_PRESSURED;
        }
        try {
            client.write(buffer, offset, length);
        } catch (final IOException e) {
            throw failure(e);
        }
        isAwaiting = true;
        return 1;
    }

    /**
     * Blocks until the reply to the command in flight arrives, passes it to {@code frames}, and returns 1. Returns 0 if
     * none is in flight.
     */
    @Override
    public int poll(final FrameHandler frames) {
        if (!isAwaiting) {
            return 0;
        }
        try {
            frames.onFrame(client.message, Framing.HEADER_LENGTH, client.read());
        } catch (final IOException e) {
            throw failure(e);
        }
        isAwaiting = false;
        return 1;
    }

    private static BenchException failure(final IOException e) {
        return new BenchException("the echo over TLS failed: " + e, e);
    }

    @Override
    public void close() {
        CloseHelper.quietCloseAll(client.socket, listener);
    }
}
