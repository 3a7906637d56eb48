package io.stowage.sim.tables;

import io.stowage.client.keeper.Chunk;
import io.stowage.client.keeper.Extent;
import io.stowage.client.keeper.KeeperCounter;
import io.stowage.client.keeper.KeeperCounters;
import io.stowage.client.keeper.SegmentReply;
import io.stowage.client.keeper.SegmentRequest;
import io.stowage.client.keeper.SegmentStorage;
import io.stowage.client.keeper.internal.replicas.ReplicaSettings;
import io.stowage.memory.DelayedTable;
import io.stowage.sim.simulation.InvariantBroken;
import io.stowage.sim.simulation.SimulationOptions;
import io.stowage.sim.simulation.SimulationResult;
import io.stowage.sim.tables.Disk.Name;
import io.stowage.sim.tables.ReplicaDaemon.Stored;
import io.stowage.sim.tables.ReplicaManager.Life;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.agrona.IoUtil;

/**
 * Runs a small block store on the SDK's replicated reads and writes, and on the real {@code SegmentServer}. Its table is
 * always the right one. Everything else may fail.
 */
final class ReplicaSimulation {
    private static final int PATIENCE_MS = 180_000;
    private static final int TICKS_PER_STEP = 8;

    /** The servers sync their fence files, which costs nothing here. */
    private static final Path MEMORY = Path.of("/dev/shm");

    /** What stores of 0.7 used as generations: a counter, and a clock in microseconds or nanoseconds. */
    private static final List<Long> EARLIER_GENERATIONS =
            List.of(7L, 1_800_000_000_000_000L, 1_800_000_000_000_000_000L);

    private final History history;
    private final Cluster cluster;
    private final Path directory;
    private final Map<Integer, ReplicaDaemon> daemons = new TreeMap<>();
    private final ReplicaNetwork network;
    private final ReplicaOracle oracle;
    private final ReplicaWorkload workload;
    private final int writeQuorum;

    /** The processes that have not been killed, oldest first. The last one owns the table. */
    private final List<ReplicaManager> managers = new ArrayList<>();

    /** About one in this many requests and commits ends its process; 0 for none. */
    private int crashOdds;

    private int processes;

    private ReplicaSimulation(final History history, final Cluster cluster, final Path directory) {
        this.history = history;
        this.cluster = cluster;
        this.directory = directory;
        network = new ReplicaNetwork(history, this::daemon);
        oracle = new ReplicaOracle(history, daemons, new RackOracle(history, cluster));
        workload = new ReplicaWorkload(history, oracle);
        writeQuorum = history.pick(List.of(0, 0, 0, 1, 2, 3));
    }

    static SimulationResult run(final SimulationOptions options) {
        final History history = new History(options);
        final Path directory = newDirectory();
        try (Cluster cluster = new Cluster(history)) {
            if (options.seed() % 3 == 0 && history.injects("survival rule")) {
                cluster.requireRackSurvival();
            }
            final ReplicaSimulation simulation = new ReplicaSimulation(history, cluster, directory);
            try {
                simulation.runSteps(options.steps());
            } catch (final UncheckedIOException noFiles) {
                throw noFiles;
            } catch (final RuntimeException thrown) {
                simulation.oracle.require(false, () -> InvariantBroken.exception(thrown));
            }
            return new SimulationResult(
                    options.seed(),
                    history.step,
                    history.faults,
                    history.seen,
                    simulation.workload.allocations,
                    history.violations,
                    cluster.stateHash());
        } catch (final IOException noFiles) {
            throw new UncheckedIOException(noFiles);
        } finally {
            IoUtil.delete(directory.toFile(), true);
        }
    }

    private static Path newDirectory() {
        try {
            return Files.isWritable(MEMORY)
                    ? Files.createTempDirectory(MEMORY, "stowage-sim")
                    : Files.createTempDirectory("stowage-sim");
        } catch (final IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    private void runSteps(final int steps) throws IOException {
        cluster.shortenMassFailureHold();
        for (int i = history.random.nextInt(5, 8); i > 0; i--) {
            addDisk();
        }
        final UnreliableTable.Mode mode = UnreliableTable.Mode.draw(history);
        start(
                history.oneIn(2) && history.injects("generations in memory")
                        ? new ReplicaTable.InMemory(history, mode, workload::policyOf)
                        : new ReplicaTable(history, mode, workload::policyOf));
        await(() -> manager().keeper.isReady(), () -> "the keeper does not start");
        if (history.oneIn(2) && history.injects("extents of 0.7")) {
            writeAsEarlierRelease();
        }
        crashOdds = history.pick(List.of(2_000, 500, 200));
        while (history.step < steps && history.violations.isEmpty()) {
            history.step++;
            work();
            disturbDisks();
            disturbProcesses();
        }
        endFaults();
        checkRecovery();
        countCopies(manager());
    }

    private ReplicaManager manager() {
        return managers.getLast();
    }

    private void addDisk() {
        cluster.addDisk();
        for (final Disk disk : cluster.disks.values()) {
            daemons.computeIfAbsent(
                    disk.chunk, chunk -> new ReplicaDaemon(history, disk, directory.resolve("c" + chunk), oracle));
        }
    }

    private ReplicaDaemon daemon(final int chunk) {
        return Objects.requireNonNull(daemons.get(chunk));
    }

    /** Leaves extents as a store with its own data path did. Its last write may have reached only one replica. */
    private void writeAsEarlierRelease() {
        for (int i = 0; i < ReplicaWorkload.EXTENTS; i++) {
            await(workload.allocate(manager())::isDone, () -> "an allocation never ends");
        }
        final ReplicaManager earlier = manager();
        kill(earlier);
        final ReplicaTable table = (ReplicaTable) earlier.table.asOnDisk();
        for (final Extent extent : table.extents()) {
            final long generation = history.pick(EARLIER_GENERATIONS) + history.random.nextInt(1_000);
            oracle.onCertain(writeDirectly(extent, extent.currentChunks(), generation));
            if (history.oneIn(3)) {
                writeDirectly(extent, List.of(history.pick(extent.currentChunks())), generation + 1);
            }
            table.apply(
                    extent.id(),
                    extent.withGeneration(generation - history.random.nextInt(2)),
                    DelayedTable.Fate.STORED);
        }
        start(table);
    }

    private ReplicaOracle.Write writeDirectly(final Extent extent, final List<Integer> chunks, final long generation) {
        final int cells = history.random.nextInt(1, Cells.COUNT);
        final ReplicaOracle.Write write = oracle.onWrite(processes, extent.id(), 0, cells);
        for (final int chunk : chunks) {
            final Stored stored = daemon(chunk).segments.computeIfAbsent(Name.of(extent), _ -> new Stored());
            stored.put(0, Cells.filled(write.stamp, cells));
            stored.generation = generation;
        }
        return write;
    }

    // Processes

    private void start(final ReplicaTable table) {
        final int number = ++processes;
        final ReplicaSettings settings = new ReplicaSettings((chunk, request) -> send(number, chunk, request));
        settings.writeQuorum = writeQuorum;
        settings.replyTimeoutNs = TimeUnit.MILLISECONDS.toNanos(history.pick(List.of(600, 2_000)));
        settings.timeoutNs = TimeUnit.SECONDS.toNanos(history.pick(List.of(3, 20)));
        settings.maxQueuedBytes = history.pick(List.of(512 << 10, 8 << 20));
        final long behindNs = history.oneIn(2) && history.injects("manager's clock set back")
                ? history.random.nextLong(TimeUnit.DAYS.toNanos(1))
                : 0;
        final ReplicaManager started =
                new ReplicaManager(history, cluster, number, table, settings, () -> history.nowNs() - behindNs);
        table.commitListener = () -> mayCrash(started, crashOdds / 2, "crash during a commit");
        managers.add(started);
        cluster.managers.add(started);
    }

    private CompletableFuture<SegmentReply> send(final int process, final Chunk chunk, final SegmentRequest request) {
        final ReplicaManager sender = managers.stream()
                .filter(each -> each.number == process)
                .findFirst()
                .orElseThrow();
        final boolean isWrite = request.generation() != 0;
        mayCrash(sender, isWrite ? crashOdds / 2 : crashOdds * 4, "crash before a request");
        if (sender.life == Life.DEAD) {
            return new CompletableFuture<>();
        }
        oracle.onSent(sender, request);
        if (history.nowMs < sender.cutOffUntilMs.getOrDefault(chunk.id(), 0L)) {
            return network.lose();
        }
        if (isWrite) {
            sender.lastWrite = request;
        }
        return network.send(daemon(chunk.id()), request);
    }

    private void mayCrash(final ReplicaManager manager, final int odds, final String fault) {
        if (odds > 0 && manager.life != Life.DEAD && history.oneIn(odds) && history.injects(fault)) {
            manager.crash();
        }
    }

    private void kill(final ReplicaManager manager) {
        manager.kill();
        managers.remove(manager);
        countCopies(manager);
    }

    private void countCopies(final ReplicaManager manager) {
        final KeeperCounters counters = manager.keeper.counters();
        history.seen.merge("copy in blocks finished", counters.get(KeeperCounter.COPIES_FINISHED), Long::sum);
        history.seen.merge("copy in blocks failed", counters.get(KeeperCounter.COPIES_FAILED), Long::sum);
    }

    private void restart() {
        final ReplicaManager ended = manager();
        kill(ended);
        succeed(ended);
    }

    /** The hardest start is one that cannot reach a replica of the predecessor's last write, and goes on there. */
    private void succeed(final ReplicaManager predecessor) {
        start((ReplicaTable) predecessor.table.asOnDisk());
        final SegmentRequest last = predecessor.lastWrite;
        if (last != null && crashOdds > 0 && history.oneIn(2)) {
            final Extent extent = manager().table.extent(last.extent());
            final int chunk = extent == null || history.oneIn(2) ? last.chunk() : history.pick(extent.currentChunks());
            cutOff(chunk, history.random.nextInt(4_000));
            workload.focusOn(last.extent());
        }
    }

    /** Starts a standby. The old process goes on, perhaps after a pause, and perhaps without hearing from the server. */
    private void takeOver() {
        final ReplicaManager old = manager();
        old.replace();
        old.isFrozen = history.oneIn(4) && history.injects("frozen manager");
        if (!history.oneIn(4) && history.injects("replaced manager without a server")) {
            old.isPartitioned = true;
            old.disconnect();
        }
        // Its machine is cut off, together with one disk.
        final int own = old.isPartitioned && history.oneIn(2) && history.injects("partition with a takeover")
                ? history.pick(List.copyOf(daemons.keySet()))
                : 0;
        succeed(old);
        if (own != 0) {
            daemons.keySet().stream()
                    .filter(chunk -> chunk != own)
                    .forEach(chunk -> old.cutOffUntilMs.put(chunk, Long.MAX_VALUE));
            cutOff(own, 20_000);
        }
    }

    private void cutOff(final int chunk, final int durationMs) {
        if (history.injects("disk unreachable from one manager")) {
            manager().cutOffUntilMs.put(chunk, history.nowMs + durationMs);
        }
    }

    // Time

    private void work() {
        if (manager().keeper.isReady()) {
            workload.changeExtents(manager());
        }
        for (int i = 0; i < TICKS_PER_STEP; i++) {
            for (final ReplicaManager each : managers) {
                if (!each.isFrozen && each.life != Life.DEAD && each.keeper.knowsChunks()) {
                    workload.readAndWrite(each);
                }
            }
            tick();
        }
        manager().table.extents().forEach(oracle::checkReplicas);
    }

    private void tick() {
        cluster.tick();
        for (int i = 0; i < ReplicaNetwork.ROUNDS_PER_TICK && !network.isEmpty(); i++) {
            network.runRound();
            managers.forEach(ReplicaManager::poll);
        }
        for (final ReplicaManager each : managers) {
            each.runningMs += each.isFrozen ? 0 : History.TICK_MS;
            oracle.racks.observe(each);
            workload.checkPending(each);
        }
        if (manager().life == Life.DEAD) {
            restart();
        }
        oracle.require(
                !manager().isStopped(),
                () -> "the keeper has stopped: " + manager().protocol.refusal());
    }

    /** A rebuild waits for a lost disk that may have the last intact copy of a block, until an operator removes it. */
    private void removeAwaitedDisks() {
        for (final Extent extent : manager().table.extents()) {
            if (history.nowMs % 5_000 == 0
                    && cluster.isUp()
                    && !oracle.lostBlocks(extent).isEmpty()) {
                extent.currentChunks().stream()
                        .map(cluster::disk)
                        .filter(Disk::isGone)
                        .forEach(cluster::drain);
            }
        }
    }

    /** Only the application can replace a block that has lost its last intact copy. */
    private void overwriteLostBlocks(final long id) {
        final Extent extent = manager().table.extent(id);
        final int cells = SegmentStorage.BLOCK_BYTES / Cells.BYTES;
        (extent == null ? new BitSet() : oracle.lostBlocks(extent)).stream().forEach(block -> {
            history.count("lost block overwritten");
            requireSuccess(() -> workload.write(manager(), id, block * cells, (block + 1) * cells));
        });
    }

    private void await(final BooleanSupplier condition, final Supplier<String> violation) {
        final long deadlineMs = history.nowMs + PATIENCE_MS;
        while (history.violations.isEmpty() && !condition.getAsBoolean()) {
            oracle.require(history.nowMs < deadlineMs, violation);
            removeAwaitedDisks();
            tick();
        }
    }

    // Faults

    private void disturbDisks() throws IOException {
        final ReplicaDaemon daemon = history.pick(
                daemons.values().stream().filter(each -> !each.disk.isGone()).toList());
        final Disk disk = daemon.disk;
        final long untilMs = history.nowMs + history.random.nextInt(history.oneIn(4) ? 25_000 : 4_000);
        final boolean isReplaceable = !disk.isDraining && cluster.canAddDisk() && cluster.isUp();
        final int choice = history.random.nextInt(100);
        if (choice < 3 && history.injects("disk outage")) {
            disk.stopUntil(untilMs);
        } else if (choice >= 3 && choice < 6 && history.injects("daemon restart")) {
            disk.stopUntil(history.nowMs);
        } else if (choice >= 6 && choice < 9 && history.injects("hung disk")) {
            daemon.hangsUntilMs = untilMs;
        } else if (choice >= 9 && choice < 12) {
            daemon.failsUntilMs = untilMs;
        } else if ((choice >= 12 && choice < 16) || (choice >= 50 && choice < 60)) {
            daemon.tearsUntilMs = untilMs;
        } else if (choice == 16 && history.injects("unmounted disk")) {
            daemon.unmountUntil(untilMs);
        } else if (choice >= 17 && choice < 20 && isReplaceable && history.injects("drain")) {
            addDisk();
            cluster.drain(disk);
        } else if (choice == 20 && isReplaceable) {
            destroy(daemon);
        } else if (choice >= 21 && choice < 26 && !daemon.segments.isEmpty()) {
            damage(daemon, history.pick(List.copyOf(daemon.segments.keySet())));
        } else if (choice >= 26 && choice < 50 && !daemon.segments.isEmpty() && history.injects("bit flipped")) {
            daemon.fileFaults.flipBit(history.pick(List.copyOf(daemon.segments.values())));
        } else if (choice >= 60) {
            daemon.segments.forEach((name, stored) -> daemon.snapshot.put(name, stored.copy()));
        }
    }

    private void destroy(final ReplicaDaemon daemon) {
        final int chunk = daemon.disk.chunk;
        final List<Extent> extents = List.copyOf(manager().table.extents());
        if (extents.stream().allMatch(extent -> oracle.canSpare(extent, chunk)) && history.injects("disk destroyed")) {
            daemon.disk.stopUntil(Long.MAX_VALUE);
            daemon.isDestroyed = true;
            addDisk();
        }
    }

    /** Loses a segment, or rolls it back below the saved generation. Nothing could notice a smaller step. */
    private void damage(final ReplicaDaemon daemon, final Name name) {
        final Extent extent = manager().table.extent(name.extent());
        final Extent saved = manager().table.onDisk(name.extent());
        if (extent == null || saved == null || !oracle.canSpare(extent, daemon.disk.chunk)) {
            return;
        }
        final Stored earlier = daemon.snapshot.get(name);
        final boolean rollsBack = earlier != null && earlier.generation > 0 && earlier.generation < saved.generation();
        if (history.injects(rollsBack ? "segment rolled back" : "segment lost")) {
            daemon.segments.compute(name, (_, _) -> rollsBack ? daemon.snapshot.remove(name) : null);
            oracle.onDamaged(extent.id(), daemon.disk.chunk);
        }
    }

    private void disturbProcesses() {
        if (managers.size() > 1) {
            final ReplicaManager old = managers.getFirst();
            old.isFrozen &= !history.oneIn(6);
            if (history.oneIn(15)) {
                kill(old);
            }
        }
        final int choice = history.random.nextInt(100);
        if (choice < 2 && history.injects("manager crash")) {
            restart();
        } else if (choice >= 2 && choice < 6 && managers.size() == 1 && history.injects("takeover")) {
            takeOver();
        } else if (choice == 6 && history.injects("server restart")) {
            cluster.restart();
        } else if (choice == 7 && history.injects("server's clock set back")) {
            cluster.setClockBack(history.random.nextInt(20_000));
        } else if (choice >= 8 && choice < 10) {
            cutOff(history.pick(List.copyOf(daemons.keySet())), history.random.nextInt(15_000));
        } else if (choice >= 10
                && choice < 12
                && manager().table.mode != UnreliableTable.Mode.RELIABLE
                && history.injects("table outage")) {
            manager().table.awayUntilMs = history.nowMs + history.random.nextInt(8_000);
        } else if (choice == 12 && history.injects("server restore")) {
            cluster.restore();
        } else if (choice >= 90) {
            cluster.backUp();
        }
    }

    // The end

    private void endFaults() {
        crashOdds = 0;
        network.endFaults();
        daemons.values().forEach(ReplicaDaemon::endFaults);
        if (managers.size() > 1) {
            kill(managers.getFirst());
        }
        manager().cutOffUntilMs.clear();
        manager().table.endFaults();
    }

    private void checkRecovery() {
        await(() -> workload.isIdle() && network.isEmpty(), () -> "the calls or their requests never end");
        awaitWholeExtents();
        for (final Extent extent : manager().table.extents()) {
            final long id = extent.id();
            final int cell = history.random.nextInt(Cells.COUNT);
            overwriteLostBlocks(id);
            requireSuccess(() -> workload.read(manager(), id, 0, Cells.COUNT));
            requireSuccess(() -> workload.write(manager(), id, cell, cell + 1));
            requireSuccess(() -> workload.read(manager(), id, 0, Cells.COUNT));
        }
        awaitWholeExtents();
    }

    private void awaitWholeExtents() {
        await(
                () -> unfinishedExtents().isEmpty(),
                () -> "the replicas of these extents are not all current and equal: " + unfinishedExtents());
        manager().table.extents().forEach(oracle::checkReplicas);
    }

    /** Returns the extents that still need a repair or their deletion. One that a fault has destroyed is deleted. */
    private List<Extent> unfinishedExtents() {
        for (final Extent extent : manager().table.extents()) {
            if (oracle.exists(extent.id()) && oracle.isDestroyed(extent)) {
                history.count("exception: a disk lost the only current replica");
                oracle.onDeleting(extent.id());
            }
            if (!oracle.exists(extent.id()) && manager().keeper.isReady() && history.nowMs % 1_000 == 0) {
                workload.delete(manager(), extent.id());
            }
        }
        return manager().table.extents().stream()
                .filter(extent -> !oracle.exists(extent.id()) || !oracle.isWhole(extent))
                .toList();
    }

    /** A call may still time out behind a copy or at startup, so it is repeated. */
    private void requireSuccess(final Supplier<CompletableFuture<?>> call) {
        final long deadlineMs = history.nowMs + PATIENCE_MS;
        while (history.violations.isEmpty()) {
            final CompletableFuture<?> attempt = call.get();
            do {
                tick();
            } while (!attempt.isDone() && history.violations.isEmpty());
            if (!attempt.isCompletedExceptionally()) {
                return;
            }
            oracle.require(history.nowMs < deadlineMs, () -> "without faults: " + attempt.exceptionNow());
        }
    }
}
