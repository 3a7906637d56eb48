package io.stowage.system.standalone;

import io.stowage.client.blocking.BlockingOperator;
import io.stowage.codecs.Role;
import io.stowage.server.journal.JournalVerifier;
import io.stowage.server.snapshot.SnapshotStore;
import io.stowage.system.fixture.Program;
import io.stowage.system.fixture.ServerProcess;
import io.stowage.system.load.AcknowledgedSpace;
import io.stowage.system.load.FaultClients;
import io.stowage.system.load.ReservationLoad;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Random;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.IntFunction;

/**
 * Repeatedly crashes and restarts a standalone server under load. After each restart the server must hold every
 * acknowledged reservation, under the right space version and on the right chunks, and none that was not requested.
 * These checks use only its public interface.
 *
 * <p>Journal files and snapshot intervals are small, so that rolls and snapshots are frequent. Every second fault
 * waits, up to a limit, until a snapshot is being written.
 */
public final class CrashCampaign {
    public static final int EMS = 4;

    private static final long BLOCK_BYTES = 64 << 10;
    /** The number of space versions that an extent manager may have in flight. The rounds use them in rotation. */
    private static final int VERSIONS = 8;

    private static final int MIN_REPLIES = 50;
    private static final int MAX_REPLIES = 1_500;
    private static final int POLLS_PER_CHECK = 16;
    private static final int MAX_REPLIES_BEFORE_SNAPSHOT = 20_000;

    /**
     * In one of this many rounds, starting with the first, the server must complete a snapshot before the fault. In the
     * others that is left to chance.
     */
    private static final int ROUNDS_PER_SNAPSHOT = 4;

    private final Fault fault;
    private final String sync;
    private final Random random;
    private final Consumer<String> progress;
    private final IntFunction<Program> programs;
    private final FaultCounts counts = new FaultCounts();
    private final FaultTraces traces;
    private AcknowledgedSpace space = new AcknowledgedSpace();
    private long position;
    private long polls;
    private boolean mayLoseCommands;
    private String channel = "";

    public CrashCampaign(final Fault fault, final String sync, final long seed, final Consumer<String> progress) {
        this(fault, sync, seed, progress, round -> Program.current());
    }

    /**
     * Prepares a series of server crashes. {@code sync} is the value of {@code journal.sync}, and {@code programs}
     * chooses the Stowage build by round number. Round 0 and the last round have no crash.
     */
    public CrashCampaign(
            final Fault fault,
            final String sync,
            final long seed,
            final Consumer<String> progress,
            final IntFunction<Program> programs) {
        this.fault = fault;
        this.sync = sync;
        this.random = new Random(seed);
        this.progress = progress;
        this.programs = programs;
        this.traces = new FaultTraces(fault.directory(), BLOCK_BYTES);
    }

    /**
     * Relaxes the checks for power losses without syncing: only the log up to the newest snapshot has to survive, and
     * reservations are not compared.
     */
    CrashCampaign losingUnsyncedCommands() {
        mayLoseCommands = true;
        return this;
    }

    /**
     * Injects the given number of faults. Then starts the server once more, stops it gracefully, and verifies the whole
     * journal.
     */
    public FaultCounts run(final int rounds) {
        // A clean run first, which writes the class archive that speeds up all later starts.
        try (ServerProcess server = start(0)) {
            stopGracefully(server);
        }
        try (FaultClients clients = new FaultClients()) {
            for (int round = 1; round <= rounds; round++) {
                runRound(clients, round);
                progress.accept("round " + round + ": " + counts);
            }
            try (ServerProcess server = start(rounds + 1)) {
                counts.onRecovered(check(clients, false));
                stopGracefully(server);
                counts.onOutput(server.output());
            }
        }
        checkFiles();
        return counts;
    }

    private static void stopGracefully(final ServerProcess server) {
        server.terminate();
        server.await("stopped: ");
        server.awaitExit();
    }

    private void runRound(final FaultClients clients, final int round) {
        try (ServerProcess server = start(round)) {
            counts.onRecovered(check(clients, round == 1));
            final long version = 1L + round % VERSIONS;
            try (ReservationLoad load =
                    new ReservationLoad(clients.session(channel, Role.OPERATOR), random, space, EMS, version)) {
                if (round % ROUNDS_PER_SNAPSHOT == 1) {
                    awaitSnapshot(server, load);
                }
                final boolean waitsForSnapshot = round % 2 == 0;
                final BooleanSupplier trigger = waitsForSnapshot ? this::pollSnapshotInProgress : () -> false;
                final int answers =
                        waitsForSnapshot ? MAX_REPLIES_BEFORE_SNAPSHOT : random.nextInt(MIN_REPLIES, MAX_REPLIES);
                load.run(load.replies() + answers, trigger);
                final boolean wasInProgress = isSnapshotInProgress();
                final long newest = newestSnapshot();
                fault.inject(server, load);
                position = mayLoseCommands ? newest : load.lastPosition();
                final boolean isPublished = newestSnapshot() > newest;
                counts.onFault(load.replies(), space.inFlight(), wasInProgress && !isPublished);
            }
            counts.onOutput(server.output());
            counts.onFiles(traces.scan());
        }
    }

    /** Runs the load until the server has completed and logged a new snapshot. */
    private void awaitSnapshot(final ServerProcess server, final ReservationLoad load) {
        final long newest = newestSnapshot();
        load.run(Integer.MAX_VALUE, () -> {
            polls++;
            return polls % POLLS_PER_CHECK == 0 && newestSnapshot() > newest;
        });
        server.await(FaultCounts.SNAPSHOT_MADE);
    }

    private long newestSnapshot() {
        return new SnapshotStore(fault.directory()).newestPosition();
    }

    /**
     * Reconnects the chunks, and asserts that the restarted server holds all acknowledged requests plus a prefix of the
     * unanswered ones. Returns the length of that prefix. If commands may be lost, skips the comparison of reservations
     * and returns 0.
     *
     * @param isFirst whether this is the first round, which also registers the extent managers.
     */
    private int check(final FaultClients clients, final boolean isFirst) {
        try (BlockingOperator operator =
                BlockingOperator.connect(clients.session(channel, Role.OPERATOR), FaultClients.TIMEOUT_NS)) {
            if (operator.status().position() < position) {
                throw new AssertionError("the log ends at position "
                        + operator.status().position() + ", and " + position + " was acknowledged");
            }
            clients.connectChunks(channel);
            if (isFirst) {
                for (int em = 1; em <= EMS; em++) {
                    operator.connectEm(em, 1).outcome().orThrow();
                }
            }
            if (operator.ems().stream().filter(em -> em.incarnation() == 1).count() != EMS) {
                throw new AssertionError("the extent managers are " + operator.ems());
            }
            if (mayLoseCommands) {
                space = new AcknowledgedSpace();
                return 0;
            }
            return space.reconcile(operator, EMS);
        }
    }

    private void checkFiles() {
        final JournalVerifier.Result journal = JournalVerifier.verify(fault.directory());
        if (!journal.ok() || journal.tornBytes() != 0 || journal.lastPosition() < position) {
            throw new AssertionError("the journal after an orderly stop: " + journal + ", acknowledged " + position);
        }
        if (isSnapshotInProgress()) {
            throw new AssertionError("an unfinished snapshot was left over");
        }
    }

    /**
     * On every 16th call, returns whether a snapshot is being written. Other calls return false, because the check
     * costs more than an iteration of the load.
     */
    private boolean pollSnapshotInProgress() {
        polls++;
        return polls % POLLS_PER_CHECK == 0 && isSnapshotInProgress();
    }

    private boolean isSnapshotInProgress() {
        final Path snapshots = fault.directory().resolve("snapshots");
        if (!Files.isDirectory(snapshots)) {
            return false;
        }
        try (DirectoryStream<Path> unfinished = Files.newDirectoryStream(snapshots, "*.tmp")) {
            return unfinished.iterator().hasNext();
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private ServerProcess start(final int round) {
        final Program program =
                programs.apply(round).small("journal.sync=" + sync, "journal.block-bytes=" + BLOCK_BYTES + "B");
        final ServerProcess server = ServerProcess.serve(program, fault.directory(), 0);
        channel = server.awaitChannel();
        return server;
    }
}
