package io.stowage.sim.tables;

import io.stowage.codecs.AcceptLossEncoder;
import io.stowage.codecs.CheckStopEncoder;
import io.stowage.codecs.CheckStopReplyDecoder;
import io.stowage.codecs.ConfigKey;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.Role;
import io.stowage.codecs.StopAnswer;
import io.stowage.codecs.Tier;
import io.stowage.codecs.TroubleKind;
import io.stowage.codecs.TroublesQueryEncoder;
import io.stowage.codecs.TroublesReplyDecoder;
import io.stowage.codecs.wire.IpAddresses;
import io.stowage.codecs.wire.KeepAliveWriter;
import io.stowage.engine.Engine;
import io.stowage.engine.local.LocalEngine;
import io.stowage.engine.local.Sender;
import io.stowage.engine.state.FeatureLevel;
import io.stowage.engine.state.Limits;
import io.stowage.sim.simulation.SimulationOptions;
import io.stowage.sim.simulation.SimulationResult;
import io.stowage.sim.tables.PlainManager.Replica;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Starts a {@link PlainManager} on empty and old tables while an operator removes disks and asks to stop nodes. Only the
 * server's totals protect the data (S29). The checks know each replica, which the server does not.
 */
final class PlainManagerSimulation implements AutoCloseable {
    private static final Limits LIMITS = new Limits(64, 128, 2, 64, 2, 512, 512, 512);
    private static final Sender OPERATOR = new Sender(Role.OPERATOR, 0, 1, 1);
    private static final int DISKS = 6;
    private static final int TOLERANCE = 16;

    /** The stages of a process's life, as far as they matter to the checks. */
    private enum Stage {
        /** The process has a complete table, and its predecessor left few deletions unreported. */
        STARTED_IN_ORDER,
        /** The process has a wrong table, or the server may rightly suspect that. */
        STARTED_IN_DOUBT,
        REPORTED
    }

    private final History history;
    private final PlainManager.Store store = new PlainManager.Store();
    private final List<Integer> chunks = new ArrayList<>();
    private LocalEngine server;
    private PlainManager manager;
    private Stage stage = Stage.STARTED_IN_ORDER;
    private long incarnation = 1;
    private long session = 1_000;
    private int lastNode;
    private int unreportedDeletions;
    private boolean wasEmptyAtStart;

    private PlainManagerSimulation(final History history) {
        this.history = history;
        server = new LocalEngine(new Engine(LIMITS, FeatureLevel.NEWEST), 1_000_000)
                .start(1, 2, history.random.nextLong());
        server.require(server.configure(OPERATOR, ConfigKey.EXTENT_BYTES, Cluster.MIB));
        start(List.of());
    }

    static SimulationResult run(final SimulationOptions options) {
        final History history = new History(options);
        try (PlainManagerSimulation simulation = new PlainManagerSimulation(history)) {
            while (history.step < options.steps() && history.violations.isEmpty()) {
                history.step++;
                simulation.step();
            }
            return new SimulationResult(
                    options.seed(),
                    history.step,
                    history.faults,
                    history.seen,
                    simulation.store.lastNumber,
                    history.violations,
                    simulation.server.engine().stateHash());
        }
    }

    private void step() {
        while (chunks.size() < DISKS) {
            addDisk();
        }
        switch (history.random.nextInt(16)) {
            case 0, 1, 2, 3 -> allocate();
            case 4 -> delete();
            case 5, 6 -> report();
            case 7, 8 -> removeDisk(history.pick(chunks));
            case 9, 10 -> askToStop(history.pick(chunks));
            case 11 -> inject("manager crash", this::crash);
            case 12 -> inject("empty table", () -> replaceTable(_ -> false));
            case 13 -> {
                final long firstMissing = store.lastNumber - history.random.nextInt(4 * TOLERANCE);
                inject("earlier table", () -> replaceTable(replica -> replica.extent() < firstMissing));
            }
            case 14 -> resolve();
            default -> inject("server restart", this::restartServer);
        }
    }

    private void inject(final String fault, final Runnable action) {
        if (history.injects(fault)) {
            action.run();
        }
    }

    private void restartServer() {
        server = server.restart(LIMITS);
        manager.onServerRestarted(server);
    }

    private void allocate() {
        final ResultCode result = manager.allocate(history.random.nextInt(1, 12));
        require(result == ResultCode.OK, () -> "an allocation was refused with " + result);
    }

    private void delete() {
        report();
        for (int left = history.random.nextInt(1, 8); left > 0 && !manager.table.isEmpty(); left--) {
            manager.delete(history.pick(List.copyOf(manager.table)).extent());
            unreportedDeletions += PlainManager.REPLICAS;
        }
    }

    private void crash() {
        if (stage == Stage.REPORTED) {
            final boolean isOrdinary = unreportedDeletions <= TOLERANCE && !manager.table.isEmpty();
            stage = isOrdinary && missingSegments() == 0 ? Stage.STARTED_IN_ORDER : Stage.STARTED_IN_DOUBT;
        }
        // The server keeps the reservations of only a few processes that never reported.
        if (++incarnation % 4 == 0) {
            report();
            stage = Stage.STARTED_IN_DOUBT;
        }
        start(manager.table);
    }

    /** Restarts on a table with some of the replicas on the disks. Totals cannot protect what was never reported. */
    private void replaceTable(final Predicate<Replica> isListed) {
        report();
        if (!(history.oneIn(3) && history.injects("repeated incarnation"))) {
            incarnation++;
        }
        start(store.disks.stream().filter(isListed).toList());
        stage = Stage.STARTED_IN_DOUBT;
    }

    private void start(final Collection<Replica> table) {
        manager = new PlainManager(
                server, store, table, new Sender(Role.EXTENT_MANAGER, Cluster.EM, incarnation, ++session));
        wasEmptyAtStart = table.isEmpty();
    }

    private void report() {
        manager.report();
        final List<Replica> unlisted = unlisted();
        if (missingSegments() > 0) {
            require(stage != Stage.STARTED_IN_ORDER, () -> "a start with the right table needs an operator");
        } else if (!unlisted.isEmpty()) {
            require(
                    unlisted.size() <= TOLERANCE && !wasEmptyAtStart,
                    () -> "the server has not noticed that the table lacks " + unlisted.size() + " replicas");
            history.count("loss within the tolerance");
            unlisted.forEach(store.disks::remove);
        }
        stage = Stage.REPORTED;
        unreportedDeletions = 0;
    }

    /** Follows the advice of the health finding. */
    private void resolve() {
        report();
        final long missing = missingSegments();
        if (missing == 0) {
            return;
        }
        // Otherwise some of the missing segments were really deleted, and no table has them.
        if (missing == unlisted().size() && !history.oneIn(3)) {
            history.count("right table back");
            replaceTable(_ -> true);
            stage = Stage.STARTED_IN_ORDER;
        } else {
            history.count("loss accepted");
            server.require(server.submit(server.begin(new AcceptLossEncoder(), OPERATOR)
                    .em(Cluster.EM)
                    .segments(missing)
                    .encodedLength()));
            store.disks.retainAll(manager.table);
        }
    }

    private void removeDisk(final int chunk) {
        report();
        server.require(server.removeChunk(OPERATOR, chunk));
        manager.moveAllFrom(chunk);
        if (history.oneIn(3)) {
            inject("manager crash in a drain", this::crash);
        }
        report();
        if (server.completeRemoval(OPERATOR, chunk, true) == ResultCode.OK) {
            history.count("disk removed");
            require(
                    store.disks.stream().noneMatch(replica -> replica.chunk() == chunk),
                    () -> "chunk " + chunk + " was removed with replicas");
            chunks.remove(Integer.valueOf(chunk));
        } else {
            history.count("removal refused");
            server.require(server.cancelRemoval(OPERATOR, chunk));
        }
    }

    /** Each node has one chunk, with the same ID. */
    private void askToStop(final int node) {
        checkStop(node);
        manager.approveStops();
        final StopAnswer answer = checkStop(node);
        history.count("stop: " + answer);
        require(
                answer != StopAnswer.YES || unlisted().stream().noneMatch(replica -> replica.chunk() == node),
                () -> "node " + node + " may stop, although no table accounts for some of its replicas");
    }

    private StopAnswer checkStop(final int node) {
        final CheckStopEncoder check =
                server.begin(new CheckStopEncoder(), OPERATOR).owner(1).durationMs(60_000);
        check.nodesCount(1).next().node(node);
        server.require(server.submit(check.encodedLength()));
        return server.reply(new CheckStopReplyDecoder()).answer();
    }

    private void addDisk() {
        final long bytes = 100_000 * Cluster.MIB;
        final IpAddresses.Words address = IpAddresses.parse("fd00::" + ++lastNode);
        server.require(server.registerChunk(OPERATOR, address, 1, "", bytes, 0));
        chunks.add(server.registeredChunk());
        final KeepAliveWriter keepAlive = server.keepAlive(new Sender(Role.CHUNK, chunks.getLast(), 1, ++session), -1);
        keepAlive.tier(Tier.CAPACITY, bytes);
        server.require(server.submit(keepAlive.encodedLength()));
    }

    private List<Replica> unlisted() {
        return store.disks.stream()
                .filter(replica -> !manager.table.contains(replica))
                .toList();
    }

    private long missingSegments() {
        server.require(
                server.submit(server.begin(new TroublesQueryEncoder(), OPERATOR).encodedLength()));
        for (final TroublesReplyDecoder.RowsDecoder row :
                server.reply(new TroublesReplyDecoder()).rows()) {
            if (row.kind() == TroubleKind.TABLE_INCOMPLETE) {
                return row.found();
            }
        }
        return 0;
    }

    private void require(final boolean holds, final Supplier<String> violation) {
        history.require(holds, "S29", violation);
    }

    @Override
    public void close() {
        server.close();
    }
}
