package io.stowage.bench.replicas;

import com.sun.management.ThreadMXBean;
import io.stowage.bench.harness.ServerProcess;
import io.stowage.client.ChunkClient;
import io.stowage.client.SessionContext;
import io.stowage.client.chunk.ChunkRegistration;
import io.stowage.client.keeper.SegmentServer;
import io.stowage.codecs.Tier;
import io.stowage.store.FileStorage;
import io.stowage.store.tcp.TcpTransport;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.agrona.CloseHelper;

/** Runs three of the tutorial's daemons, and the baseline's. It answers each line of input with the bytes that it has allocated. */
final class DaemonProcess implements AutoCloseable {
    static final int DISKS = 3;

    private final ScheduledExecutorService poller = Executors.newSingleThreadScheduledExecutor();
    private final List<AutoCloseable> opened = new ArrayList<>(List.of(poller));

    /** The arguments are the run's directory, the first of four ports, and the size of the baseline's files. */
    public static void main(final String... args) {
        final ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        ServerProcess.serve(
                () -> new DaemonProcess(Path.of(args[0]), Integer.parseInt(args[1]), Integer.parseInt(args[2])),
                _ -> threads.getTotalThreadAllocatedBytes());
    }

    private DaemonProcess(final Path run, final int port, final int baselineBytes) {
        try {
            for (int disk = 1; disk <= DISKS; disk++) {
                start(
                        run.resolve("server/clients/agent"),
                        Files.createDirectory(run.resolve("disk-" + disk)),
                        disk,
                        port);
                BareWrites.listen(port + disk, run.resolve("baseline-" + disk), baselineBytes);
            }
        } catch (final IOException failure) {
            poller.shutdown();
            throw new UncheckedIOException(failure);
        }
    }

    private void start(final Path credentials, final Path directory, final int number, final int port)
            throws IOException {
        final String ip = "127.0.0." + number;
        final ChunkClient client = ChunkClient.connect(new ChunkClient.Context()
                .session(new SessionContext()
                        .clientDirectory(credentials)
                        .incarnation(1)
                        .connectTimeoutNs(TimeUnit.MINUTES.toNanos(2)))
                .directory(directory)
                .registration(ChunkRegistration.of("node-" + number, ip, port))
                .probe(measurement ->
                        measurement.capacity(Tier.CAPACITY, 1L << 40).fileSystem(0, 0, 0, 0)));
        final FileStorage storage = FileStorage.open(directory);
        final TcpTransport transport = TcpTransport.open(credentials);
        opened.addAll(List.of(transport, storage, client));
        transport.listen(
                ip,
                port,
                SegmentServer.open(directory, ReplicasBenchmark.MANAGER, Map.of(Tier.CAPACITY, storage))::serve);
        final var _ = poller.scheduleWithFixedDelay(client::poll, 0, 50, TimeUnit.MILLISECONDS);
    }

    @Override
    public void close() {
        CloseHelper.closeAll(opened);
    }
}
