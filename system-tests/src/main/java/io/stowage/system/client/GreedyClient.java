package io.stowage.system.client;

import io.stowage.system.machine.Cluster;
import io.stowage.system.machine.Network;
import io.stowage.system.machine.Repair;
import io.stowage.system.machine.Timeline;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.agrona.CloseHelper;

/** A read-only client that takes all connections of the leader, and sends queries as fast as it can. */
public final class GreedyClient {
    private static final int THREADS = 16;
    private static final int TIMEOUT_MS = 5000;

    /** Just above the default of {@code tls.max-connections}. */
    private static final int SILENT_CONNECTIONS = 16_500;

    private static final long CONNECTING_NS = TimeUnit.SECONDS.toNanos(20);
    private static final int LEAKED_PER_THREAD = 64;

    private final Queue<Socket> leaked = new ConcurrentLinkedQueue<>();
    private final AtomicLong answered = new AtomicLong();
    private volatile boolean isRunning = true;

    private GreedyClient() {}

    /** Returns once the silent connections are open. The returned action ends the client. */
    public static Repair start(final Cluster cluster, final int leader, final Timeline timeline) {
        final GreedyClient client = new GreedyClient();
        client.connectSilently(
                new InetSocketAddress(InetAddress.ofLiteral(cluster.network().address(leader)), Network.TLS_PORT));
        final ExecutorService threads = Executors.newCachedThreadPool();
        for (int i = 0; i < THREADS; i++) {
            threads.execute(() -> client.flood(new HttpsConnection(cluster, "read-only", TIMEOUT_MS, leader)));
        }
        return () -> {
            client.isRunning = false;
            threads.close();
            CloseHelper.quietCloseAll(client.leaked);
            timeline.log("greedy-client: " + client.leaked.size() + " connections, " + client.answered
                    + " answered queries");
        };
    }

    private void connectSilently(final InetSocketAddress address) {
        final long startNs = System.nanoTime();
        try {
            for (int i = 0; i < SILENT_CONNECTIONS && System.nanoTime() - startNs < CONNECTING_NS; i++) {
                final Socket socket = new Socket(Proxy.NO_PROXY);
                leaked.add(socket);
                socket.setSoLinger(true, 0);
                socket.connect(address, TIMEOUT_MS);
            }
        } catch (final IOException refused) {
            // Another fault has stopped the member. The timeline shows how many connections there were.
        }
    }

    private void flood(final HttpsConnection connection) {
        try (connection) {
            for (long request = 0; isRunning; request++) {
                if (connection.send("{\"command\":\"config\"}").isAcknowledged()) {
                    answered.incrementAndGet();
                }
                if (request < LEAKED_PER_THREAD) {
                    leaked.add(connection.leak());
                }
            }
        }
    }
}
