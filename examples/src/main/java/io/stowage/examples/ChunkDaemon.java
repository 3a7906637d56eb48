package io.stowage.examples;

import io.stowage.agent.ChunkDirectory;
import io.stowage.client.ChunkClient;
import io.stowage.client.ResultText;
import io.stowage.client.SessionContext;
import io.stowage.client.StowageException;
import io.stowage.client.chunk.ChunkListener;
import io.stowage.client.chunk.ChunkRegistration;
import io.stowage.client.chunk.ChunkState;
import io.stowage.codecs.AdminState;
import io.stowage.codecs.Health;
import io.stowage.codecs.Isolation;
import io.stowage.codecs.Reason;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.wire.FileErrors;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.atomic.AtomicBoolean;
import org.agrona.concurrent.ShutdownSignalBarrier;
import org.agrona.concurrent.SleepingMillisIdleStrategy;

/**
 * An example storage daemon that registers one directory as a chunk and reports its space in each keepalive. It
 * connects by datagrams, so it needs no media driver.
 */
public final class ChunkDaemon implements ChunkListener, AutoCloseable {
    private final ChunkDirectory disk;
    private final ChunkClient client;
    private Health health = Health.INITIALIZING;

    ChunkDaemon(final SessionContext session, final Path directory, final String ip, final int port)
            throws IOException {
        disk = new ChunkDirectory(directory).awaitDisk();
        // With a stable name, the server recognises the node after its address changes.
        final String node = System.getProperty("node", "node-" + ip);
        client = ChunkClient.connect(new ChunkClient.Context()
                .session(session)
                .registration(ChunkRegistration.of(node, ip, port).withLocation("zone-1", "rack-1"))
                .directory(directory)
                .listener(this));
    }

    /**
     * Runs until Ctrl-C.
     *
     * @param args the server's datagram channel, the data directory, the IP address and port of this daemon's data
     *     service, and the secrets file if the server requires authentication.
     */
    public static void main(final String... args) {
        if (args.length < 4) {
            System.err.println("usage: ChunkDaemon datagram:HOST:5708 DIRECTORY IP PORT [SECRETS]");
            System.exit(2);
        }
        final AtomicBoolean isRunning = new AtomicBoolean(true);
        try (ShutdownSignalBarrier _ = new ShutdownSignalBarrier(() -> isRunning.set(false));
                ChunkDaemon daemon =
                        new ChunkDaemon(session(args), Path.of(args[1]), args[2], Integer.parseInt(args[3]))) {
            final SleepingMillisIdleStrategy idle = new SleepingMillisIdleStrategy(10);
            while (isRunning.get() && !daemon.client.isDiskGoneTold() && daemon.client.state() != ChunkState.STOPPED) {
                idle.idle(daemon.disk.poll(daemon.client) + daemon.client.poll());
            }
        } catch (final StowageException | IOException failure) {
            System.err.println(FileErrors.describe(failure));
            System.exit(1);
        }
    }

    private static SessionContext session(final String... args) {
        final SessionContext session = new SessionContext()
                .channel(args[0])
                .incarnation(System.currentTimeMillis())
                .errorHandler(error -> System.err.println(error.getMessage()));
        return args.length > 4 ? session.secretsFile(Path.of(args[4])) : session;
    }

    @Override
    public void onRegistered(final int chunk, final int node) {
        System.out.println("chunk " + chunk + " of node " + node);
    }

    @Override
    public void onAck(
            final long fence, final Health newHealth, final AdminState adminState, final Isolation isolation) {
        if (newHealth != health) {
            health = newHealth;
            System.out.println("chunk " + client.chunk() + " is " + newHealth);
        }
    }

    @Override
    public void onRefused(final ResultCode result, final Reason reason, final long expected, final long found) {
        System.err.println("refused, trying again: " + ResultText.of(result, reason, expected, found));
    }

    @Override
    public void onStopped(final ResultCode result, final Reason reason, final long expected, final long found) {
        System.err.println("stopped permanently: " + ResultText.of(result, reason, expected, found));
    }

    @Override
    public void close() {
        client.close();
        disk.close();
    }
}
