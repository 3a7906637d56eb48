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
import java.time.Duration;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.agrona.CloseHelper;

/** A read-only client that takes all connections of the leader, and sends queries as fast as it can. */
public final class GreedyClient {
    /** More would only take the processors from the members, which share this machine. */
    private static final int THREADS = 2;

    private static final String QUERY = "{\"command\":\"config\"}";
    private static final int PIPELINED = 50;
    private static final int TIMEOUT_MS = 5000;

    /** Just above the default of {@code tls.max-connections}. */
    private static final int SILENT_CONNECTIONS = 16_500;

    private static final long CONNECTING_NS = TimeUnit.SECONDS.toNanos(10);
    private static final int MAX_LEAKED = 1024;

    private final Queue<Socket> leaked = new ConcurrentLinkedQueue<>();
    private final AtomicLong answered = new AtomicLong();
    private volatile boolean isRunning = true;

    private GreedyClient() {}

    /** Returns once the client holds its connections. The returned action ends the client. */
    public static Repair start(final Cluster cluster, final int leader, final Timeline timeline) {
        final GreedyClient client = new GreedyClient();
        client.connectSilently(
                new InetSocketAddress(InetAddress.ofLiteral(cluster.network().address(leader)), Network.TLS_PORT));
        final ExecutorService threads = Executors.newCachedThreadPool();
        for (int i = 0; i < THREADS; i++) {
            threads.execute(() -> client.flood(new HttpsConnection(cluster, "read-only", TIMEOUT_MS, leader)));
        }
        Timeline.await(Duration.ofSeconds(20), () -> client.answered.get() >= 100);
        return () -> {
            client.isRunning = false;
            threads.close();
            CloseHelper.quietCloseAll(client.leaked);
            timeline.log("greedy-client: " + client.leaked.size() + " connections, "
                    + Math.min(client.answered.get(), MAX_LEAKED) + " of them served");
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
            while (isRunning) {
                if (!connection.send(QUERY).isAcknowledged()) {
                    connection.idle(100);
                } else if (answered.incrementAndGet() <= MAX_LEAKED) {
                    leaked.add(connection.leak(QUERY, PIPELINED));
                }
            }
        }
    }
}
