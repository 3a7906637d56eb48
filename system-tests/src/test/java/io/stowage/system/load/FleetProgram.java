package io.stowage.system.load;

import io.stowage.client.blocking.BlockingOperator;
import io.stowage.client.blocking.internal.CapacityQueries;
import io.stowage.client.blocking.internal.FleetQueries;
import io.stowage.client.blocking.internal.ManagerQueries;
import io.stowage.codecs.Role;
import io.stowage.server.session.Secrets;
import io.stowage.server.session.SecretsFile;
import io.stowage.tools.demo.FaultedFleet;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicBoolean;

/**
 * A program that loads a server with all kinds of client: chunks that send keepalives, extent managers that allocate,
 * report and free, and an operator that runs queries. It runs until its standard input is closed, and then compares the
 * server's accounting with its own tables.
 */
public final class FleetProgram {
    static final String READY = "the fleet is at work";
    static final String ANSWERED = "requests answered so far: ";
    static final String DONE = "the fleet is done: ";

    private static final int CHUNKS = 12;
    private static final int EMS = 3;
    private static final int ANSWERS = 200;

    private FleetProgram() {}

    /**
     * Loads a server until standard input is closed, and then verifies its accounting. Throws if a check fails.
     *
     * @param args the server's channel, a seed, and optionally the secrets file.
     */
    public static void main(final String[] args) {
        final AtomicBoolean isOver = new AtomicBoolean();
        Thread.ofVirtual().start(() -> {
            awaitEndOfInput();
            isOver.set(true);
        });
        try (FaultClients clients = new FaultClients()) {
            if (args.length > 2) {
                final Secrets secrets = SecretsFile.read(Path.of(args[2]));
                clients.secrets(role -> Objects.requireNonNull(secrets.of(role)));
            }
            try (FaultedFleet fleet =
                    new FaultedFleet(CHUNKS, EMS, Long.parseLong(args[1]), role -> clients.session(args[0], role))) {
                fleet.work("requests are not answered", () -> fleet.answers() >= ANSWERS);
                System.out.println(READY);
                while (!isOver.get()) {
                    final long enough = fleet.answers() + ANSWERS;
                    fleet.work("requests are not answered", () -> fleet.answers() >= enough);
                    System.out.println(ANSWERED + fleet.answers());
                }
                fleet.check();
                fleet.settle();
                final int rows = list(clients, args[0]);
                System.out.println(
                        DONE + fleet.answers() + " requests answered, " + fleet.refused() + " times no space, "
                                + fleet.frees() + " extents given back, " + fleet.unknown()
                                + " outcomes unknown until a report; the server counts what the tables hold; " + rows
                                + " rows listed");
            }
        }
    }

    private static void awaitEndOfInput() {
        try {
            while (System.in.read() >= 0) {
                // Discard the input.
            }
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Runs the operator's list queries, checks the numbers of chunks and extent managers, and returns the total number
     * of rows.
     */
    private static int list(final FaultClients clients, final String channel) {
        try (BlockingOperator operator =
                BlockingOperator.connect(clients.session(channel, Role.OPERATOR), FaultClients.TIMEOUT_NS)) {
            final int chunks = operator.chunks().size();
            final int ems = operator.ems().size();
            if (chunks != CHUNKS || ems != EMS || operator.status().chunks() != CHUNKS) {
                throw new AssertionError(
                        "the server lists " + chunks + " chunks and " + ems + " extent managers: " + operator.status());
            }
            int rows = chunks + ems;
            for (int em = 1; em <= EMS; em++) {
                rows += new ManagerQueries(operator).reservations(em).size();
            }
            return rows
                    + operator.nodes().size()
                    + operator.space().size()
                    + operator.pools().size()
                    + new FleetQueries(operator).topology().size()
                    + operator.config().size()
                    + new CapacityQueries(operator).headroom().size();
        }
    }
}
