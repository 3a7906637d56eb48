package io.stowage.tools;

import java.io.DataInputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.concurrent.atomic.AtomicInteger;

/** A TCP proxy that forwards TLS connections to a loopback port, and can truncate or drop the server's responses. */
public final class Relay implements AutoCloseable {
    private static final int RECORD_HEADER_LENGTH = 5;
    private static final int ENCRYPTED_RECORD = 23;

    private final ServerSocket listener = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
    private final AtomicInteger truncateThresholdBytes = new AtomicInteger(Integer.MAX_VALUE);
    private volatile int answeredRecords = Integer.MAX_VALUE;

    public Relay(final int serverPort) throws IOException {
        Thread.ofVirtual().start(() -> {
            while (!listener.isClosed()) {
                try {
                    connect(listener.accept(), serverPort);
                } catch (final IOException closedOrRefused) {
                    // The client tries again.
                }
            }
        });
    }

    public int port() {
        return listener.getLocalPort();
    }

    /**
     * The next time that one read from the server yields at least {@code length} bytes, forwards only the first half
     * and closes that connection.
     */
    public void truncateNextResponse(final int length) {
        truncateThresholdBytes.set(length);
    }

    /** Drops all responses on a connection once its client has sent more than this many encrypted TLS records. */
    public void dropResponsesAfter(final int records) {
        answeredRecords = records;
    }

    private void connect(final Socket client, final int serverPort) throws IOException {
        final Socket server = new Socket(InetAddress.getLoopbackAddress(), serverPort);
        final AtomicInteger records = new AtomicInteger();
        Thread.ofVirtual().start(() -> forwardRequests(client, server, records));
        Thread.ofVirtual().start(() -> forwardResponses(server, client, records));
    }

    private static void forwardRequests(final Socket from, final Socket to, final AtomicInteger records) {
        try (from;
                to) {
            to.setTcpNoDelay(true);
            final DataInputStream input = new DataInputStream(from.getInputStream());
            final byte[] header = new byte[RECORD_HEADER_LENGTH];
            while (!from.isClosed()) {
                input.readFully(header);
                if (header[0] == ENCRYPTED_RECORD) {
                    records.incrementAndGet();
                }
                to.getOutputStream().write(header);
                to.getOutputStream()
                        .write(input.readNBytes(ByteBuffer.wrap(header).getChar(3)));
            }
        } catch (final IOException ended) {
            // Both ends are closed now.
        }
    }

    private void forwardResponses(final Socket from, final Socket to, final AtomicInteger records) {
        try (from;
                to) {
            to.setTcpNoDelay(true);
            final byte[] bytes = new byte[64 << 10];
            for (int count = from.getInputStream().read(bytes);
                    count > 0;
                    count = from.getInputStream().read(bytes)) {
                if (count >= truncateThresholdBytes.get()) {
                    truncateThresholdBytes.set(Integer.MAX_VALUE);
                    to.getOutputStream().write(bytes, 0, count / 2);
                    return;
                }
                if (records.get() <= answeredRecords) {
                    to.getOutputStream().write(bytes, 0, count);
                }
            }
        } catch (final IOException ended) {
            // Both ends are closed now.
        }
    }

    @Override
    public void close() throws IOException {
        listener.close();
    }
}
