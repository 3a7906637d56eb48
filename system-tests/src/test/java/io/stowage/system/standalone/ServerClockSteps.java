package io.stowage.system.standalone;

import io.stowage.client.SessionContext;
import io.stowage.client.blocking.BlockingOperator;
import io.stowage.client.blocking.ClusterStatus;
import io.stowage.codecs.Role;
import io.stowage.faults.FreePorts;
import io.stowage.system.fixture.Program;
import io.stowage.system.fixture.ServerProcess;
import io.stowage.system.fixture.SettableClock;
import io.stowage.system.load.FaultClients;
import io.stowage.tools.demo.FaultedFleet;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Random;
import java.util.function.Consumer;

/**
 * Repeatedly steps the wall clock of a server under load, and finally kills it and restarts it with its clock a day
 * behind. The server must survive every step and time out no live chunk, and its final accounting must match the extent
 * managers' tables.
 */
public final class ServerClockSteps {
    private static final int CHUNKS = 12;
    private static final int EMS = 3;
    private static final int MIN_REPLIES = 50;
    private static final int MAX_REPLIES = 300;

    private final Path directory;
    private final SettableClock clock;
    private final Random random;
    private final Consumer<String> progress;
    private final int port = FreePorts.inARow(2);

    public ServerClockSteps(
            final Path directory, final SettableClock clock, final long seed, final Consumer<String> progress) {
        this.directory = directory;
        this.clock = clock;
        random = new Random(seed);
        this.progress = progress;
    }

    /** Runs the given number of clock steps, and returns the number of answered allocation requests. */
    public long run(final int steps) {
        ServerProcess server = start();
        try (FaultClients clients = new FaultClients();
                FaultedFleet fleet = new FaultedFleet(CHUNKS, EMS, random.nextLong(), role -> session(clients, role))) {
            for (int step = 1; step <= steps; step++) {
                work(fleet);
                final Duration ahead = clock.step(random);
                work(fleet);
                fleet.check();
                requireAllHealthy(clients);
                if (!server.isAlive()) {
                    throw new AssertionError("the server ended after its clock was set: " + server.output());
                }
                progress.accept("step " + step + ": clock ahead by " + ahead + ", " + fleet.answers() + " answered");
            }
            server.kill();
            clock.set(Duration.ofDays(-1));
            server = start();
            work(fleet);
            fleet.settle();
            requireAllHealthy(clients);
            return fleet.answers();
        } finally {
            server.close();
        }
    }

    private ServerProcess start() {
        final String[] arguments = Program.current()
                .small()
                .arguments("serve", "--dir", directory.toString(), "--port", Integer.toString(port));
        return ServerProcess.startThrough(clock.prefix(), arguments).awaitServing();
    }

    private SessionContext session(final FaultClients clients, final Role role) {
        return clients.session("aeron:udp?endpoint=localhost:" + port, role);
    }

    private void work(final FaultedFleet fleet) {
        final long enough = fleet.answers() + random.nextInt(MIN_REPLIES, MAX_REPLIES);
        fleet.work("requests are not answered", () -> fleet.answers() >= enough);
    }

    private void requireAllHealthy(final FaultClients clients) {
        try (BlockingOperator operator =
                BlockingOperator.connect(session(clients, Role.OPERATOR), FaultClients.TIMEOUT_NS)) {
            final ClusterStatus status = operator.status();
            if (status.healthy() != CHUNKS) {
                throw new AssertionError("live chunks are considered unresponsive: " + status);
            }
        }
    }
}
