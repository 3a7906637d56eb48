package io.stowage.tools.cpp;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.concurrent.atomic.AtomicInteger;

/** Passes connections on to a port of loopback, and can cut one in the middle of an answer. */
final class Relay implements AutoCloseable {
    private final ServerSocket listener = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
    private final AtomicInteger cutLength = new AtomicInteger(Integer.MAX_VALUE);

    Relay(final int serverPort) throws IOException {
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

    int port() {
        return listener.getLocalPort();
    }

    /** Of the next answer of at least this length only the first half arrives. */
    void cutAnswerOf(final int length) {
        cutLength.set(length);
    }

    private void connect(final Socket client, final int serverPort) throws IOException {
        final Socket server = new Socket(InetAddress.getLoopbackAddress(), serverPort);
        Thread.ofVirtual().start(() -> pass(client, server, false));
        Thread.ofVirtual().start(() -> pass(server, client, true));
    }

    private void pass(final Socket from, final Socket to, final boolean areAnswers) {
        try (from;
                to) {
            to.setTcpNoDelay(true);
            final byte[] bytes = new byte[64 << 10];
            for (int count = from.getInputStream().read(bytes);
                    count > 0;
                    count = from.getInputStream().read(bytes)) {
                if (areAnswers && count >= cutLength.get()) {
                    cutLength.set(Integer.MAX_VALUE);
                    to.getOutputStream().write(bytes, 0, count / 2);
                    return;
                }
                to.getOutputStream().write(bytes, 0, count);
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
