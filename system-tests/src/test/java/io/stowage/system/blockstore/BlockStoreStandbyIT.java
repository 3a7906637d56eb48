package io.stowage.system.blockstore;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stowage.faults.FreePorts;
import io.stowage.faults.PostgresServer;
import io.stowage.faults.Subprocess;
import io.stowage.system.fixture.ServerProcess;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Kills and freezes the example's active volume service, and restarts PostgreSQL, under verified writes. */
@Tag("long")
class BlockStoreStandbyIT {
    /** Even, so that the last manager has the store's own ports. */
    private static final int TAKEOVERS = 2 * Math.ceilDiv(Integer.getInteger("tests.takeovers", 20), 2);

    private static final int STANDBY_PORT_OFFSET = 200;

    private final List<AutoCloseable> resources = new ArrayList<>();
    private final List<ServerProcess> managers = new ArrayList<>();
    private final List<FailoverWriter> writers = new ArrayList<>();
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final int standbyPort = FreePorts.inARow(10) + 1;

    @TempDir
    private Path scratch;

    private PostgresServer postgres;
    private TlsCluster cluster;
    private BlockStore store;

    @BeforeEach
    void start() throws Exception {
        postgres = closeLater(PostgresServer.launch());
        cluster = closeLater(TlsCluster.start(scratch));
        store = closeLater(cluster.blockStore(scratch, "8G"));
    }

    @AfterEach
    void stop() {
        managers.forEach(manager -> System.out.println(manager.pid() + ": " + manager.outputSoFar()));
        CloseHelper.closeAll(resources.reversed());
        threads.shutdownNow();
    }

    @Test
    @Timeout(1_800)
    void shouldLoseNoAcknowledgedWrite() throws Exception {
        final long seed = Long.getLong("tests.seed", System.nanoTime());
        System.out.println("seed " + seed);
        store.request("PUT", "/contested/1G");
        for (final String type : List.of("thin", "tiered")) {
            store.request("PUT", "/" + type + "/2G/" + type);
            writers.add(closeLater(new FailoverWriter(port(0), type, seed + writers.size())));
        }
        awaitWrites(10);
        store.volumeService().stop();
        store.shell("examples/blockstore DIRECTORY postgres '" + postgres.url() + "'", cluster.ca())
                .runChecked();
        launch(0);
        switchTo(0);

        for (int round = 1; round <= TAKEOVERS; round++) {
            launch(round).await("standby: the table is owned by");
            if (round % 4 == 1) {
                restartPostgres(round % 8 == 1);
            }
            awaitWrites(20);
            takeOver(round, round % 4 >= 2);
        }

        awaitWrites(20);
        System.out.println("verified writes: "
                + writers.stream().mapToLong(FailoverWriter::finish).sum());
        store.adopt(managers.getLast());
        store.awaitExactCounts();
    }

    private void restartPostgres(final boolean crashes) throws Exception {
        if (crashes) {
            postgres.crash();
        } else {
            postgres.stop();
        }
        writers.forEach(FailoverWriter::allocateNext);
        postgres.start();
        System.out.println("PostgreSQL restarted after a " + (crashes ? "crash" : "shutdown"));
    }

    /** Replaces the active manager. A frozen one wakes up to requests for blocks that its successor has written. */
    private void takeOver(final int round, final boolean freezes) throws Exception {
        final ServerProcess old = managers.get(round - 1);
        final long newExtent = (long) round << 22;
        final byte[] data = new byte[FailoverWriter.BLOCK_BYTES];
        Arrays.fill(data, (byte) round);
        final NbdClient lateWriter = closeLater(new NbdClient(port(round - 1), "contested"));
        final NbdClient lateReader = closeLater(new NbdClient(port(round - 1), "contested"));
        final long startNs = System.nanoTime();
        if (freezes) {
            old.suspend();
        } else {
            old.kill();
        }
        switchTo(round);
        final List<Future<?>> late = List.of(
                threads.submit(() -> assertThatThrownBy(() -> lateWriter.write(0, new byte[data.length]))
                        .isInstanceOf(IOException.class)),
                threads.submit(() -> assertThatThrownBy(() -> lateReader.read(newExtent, data.length))
                        .isInstanceOf(IOException.class)));
        try (NbdClient client = new NbdClient(port(round), "contested")) {
            client.write(0, data);
            System.out.printf(
                    "takeover %d after a %s: first write after %.1f s%n",
                    round, freezes ? "freeze" : "kill", (System.nanoTime() - startNs) / 1e9);
            client.write(newExtent, data);
            if (freezes) {
                awaitWrites(10);
                old.resume();
                assertThat(old.awaitExit()).isEqualTo(1);
            }
            for (final Future<?> request : late) {
                request.get();
            }
            assertThat(client.read(0, data.length)).isEqualTo(data);
        }
    }

    private ServerProcess launch(final int round) throws IOException {
        final Subprocess command = round % 2 == 0
                ? store.shell("examples/blockstore DIRECTORY volumes", cluster.ca())
                : store.shell("examples/blockstore DIRECTORY standby", cluster.ca())
                        .environment("BLOCKSTORE_PORT", String.valueOf(standbyPort - STANDBY_PORT_OFFSET));
        managers.add(closeLater(ServerProcess.start(command)));
        return managers.getLast();
    }

    private void switchTo(final int round) throws IOException {
        managers.get(round).await("serves nbd");
        for (final FailoverWriter writer : writers) {
            writer.reconnect(port(round));
        }
    }

    private int port(final int round) {
        return round % 2 == 0 ? store.nbdPort() : standbyPort;
    }

    private void awaitWrites(final int count) throws InterruptedException {
        for (final FailoverWriter writer : writers) {
            writer.awaitWrites(count);
        }
    }

    private <T extends AutoCloseable> T closeLater(final T resource) {
        resources.add(resource);
        return resource;
    }
}
