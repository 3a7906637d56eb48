package io.stowage.system.standalone;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.client.blocking.BlockingOperator;
import io.stowage.codecs.Role;
import io.stowage.system.fixture.ServerProcess;
import io.stowage.system.load.AcknowledgedSpace;
import io.stowage.system.load.FaultClients;
import io.stowage.system.load.ReservationLoad;
import java.nio.file.Path;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests a server that is suspended with SIGSTOP under load, like a paused machine, and resumed with SIGCONT. */
@Timeout(600)
@Tag("slow")
class SuspendedServerIT {
    private static final int EMS = 2;
    private static final int REPLIES = 500;
    /** Longer than the liveness timeout of the clients' media driver. */
    private static final long SHORT_PAUSE_NS = TimeUnit.SECONDS.toNanos(4);
    /** Longer than the liveness timeout that the test gives the server's own media driver. */
    private static final long LONG_PAUSE_NS = TimeUnit.SECONDS.toNanos(8);

    private final Random random = new Random(5707);
    private final AcknowledgedSpace space = new AcknowledgedSpace();

    @TempDir
    private Path directory;

    @Test
    void shouldKeepServingAfterAPauseBeyondTheClientTimeout() {
        try (FaultClients clients = new FaultClients();
                ServerProcess server = start()) {
            final String channel = server.awaitChannel();
            connect(clients, channel);
            reserve(clients, channel, 1, () -> suspend(server, SHORT_PAUSE_NS));

            // then: the server holds all acknowledged requests, plus a prefix of those in flight
            reconcile(clients, channel);

            // and: it keeps serving
            clients.connectChunks(channel);
            reserve(clients, channel, 2, () -> {});
            reconcile(clients, channel);
            server.terminate();
            server.await("stopped: ");
        }
    }

    @Test
    @Tag("long")
    void shouldExitWithoutDataLossAfterAPauseBeyondTheDriverTimeout() {
        try (FaultClients clients = new FaultClients()) {
            try (ServerProcess server = start("media.liveness-timeout=2s")) {
                final String channel = server.awaitChannel();
                connect(clients, channel);
                reserve(clients, channel, 1, () -> suspend(server, LONG_PAUSE_NS));

                // then: the server exits, and names the stall as the cause
                assertThat(server.awaitExit()).isNotZero();
                assertThat(server.output())
                        .anySatisfy(line ->
                                assertThat(line).contains("this process stalled for longer", "restart the server"));
            }
            try (ServerProcess server = start()) {
                reconcile(clients, server.awaitChannel());
            }
        }
    }

    private void connect(final FaultClients clients, final String channel) {
        try (BlockingOperator operator = operator(clients, channel)) {
            for (int em = 1; em <= EMS; em++) {
                operator.connectEm(em, 1).outcome().orThrow();
            }
        }
        clients.connectChunks(channel);
    }

    /** Runs reservations in a new session, runs the action while requests are in flight, and closes the session. */
    private void reserve(final FaultClients clients, final String channel, final long version, final Runnable action) {
        try (ReservationLoad load =
                new ReservationLoad(clients.session(channel, Role.OPERATOR), random, space, EMS, version)) {
            load.run(REPLIES);
            action.run();
            load.drain();
            assertThat(load.replies()).isGreaterThanOrEqualTo(REPLIES);
        }
    }

    private void reconcile(final FaultClients clients, final String channel) {
        try (BlockingOperator operator = operator(clients, channel)) {
            space.reconcile(operator, EMS);
        }
    }

    private static BlockingOperator operator(final FaultClients clients, final String channel) {
        return BlockingOperator.connect(clients.session(channel, Role.OPERATOR), FaultClients.TIMEOUT_NS);
    }

    private static void suspend(final ServerProcess server, final long forNs) {
        server.suspend();
        final long endNs = System.nanoTime() + forNs;
        while (System.nanoTime() - endNs < 0) {
            LockSupport.parkNanos(endNs - System.nanoTime());
        }
        server.resume();
    }

    private ServerProcess start(final String... settings) {
        return ServerProcess.serveSmall(directory, settings);
    }
}
