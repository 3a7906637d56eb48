package io.stowage.sim.tables;

import io.stowage.client.internal.frame.Refusal;
import io.stowage.client.keeper.RebuildPlan;
import io.stowage.client.keeper.TableIdentity;
import io.stowage.codecs.wire.TableVersions;
import io.stowage.memory.MemoryTable;
import io.stowage.sim.simulation.SimulationOptions;
import io.stowage.sim.simulation.SimulationResult;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Runs a small block store whose operators start it on wrong tables, start it twice and roll its disks back. Once the
 * right table is back, every acknowledged write that the disks still held must be readable.
 */
public final class TableSimulation {
    /** The default number of steps. */
    public static final int STEPS = 80;

    /** The maximum number of steps, by which the spare disks are nearly used up. */
    public static final int STEPS_MAX = 1_000;

    /** The name in {@link SimulationOptions#without()} that makes the tables store no identity. */
    public static final String IDENTITY = "identity";

    /** The name in {@link SimulationOptions#without()} that selects a manager without a keeper, which never lists a disk. */
    public static final String KEEPER = "keeper";

    /** The name in {@link SimulationOptions#without()} that leaves only the history of {@code Replicas}. */
    public static final String WRONG_TABLES = "wrong tables";

    /** The name in {@link SimulationOptions#without()} that leaves only the history of wrong tables. */
    public static final String REPLICAS = "replicas";

    private static final int PATIENCE_MS = 120_000;

    private final History history;
    private final Cluster cluster;
    private final DataOracle oracle;
    private final Application application;
    private final boolean hasIdentity;
    private final boolean hasDroppingDaemons;
    private final List<MemoryTable> backups = new ArrayList<>();
    private Manager manager;

    private TableSimulation(final History history, final Cluster cluster, final boolean hasIdentity) {
        this.history = history;
        this.cluster = cluster;
        this.hasIdentity = hasIdentity;
        hasDroppingDaemons = history.dropRandom.nextBoolean();
        cluster.usesFencing = hasIdentity && history.oneIn(2);
        oracle = new DataOracle(history, cluster, hasIdentity ? "S27" : "S28");
        cluster.removalListener = oracle::onRemoved;
        application = new Application(history, cluster, oracle);
        for (int i = history.random.nextInt(4, 8); i > 0; i--) {
            cluster.addDisk();
        }
        oracle.right = emptyTable();
        manager = start(oracle.right);
    }

    /** Runs a history of wrong tables, and then one of {@code Replicas}. Of the options, it uses the seed, the steps and the disabled faults. */
    public static SimulationResult run(final SimulationOptions options) {
        if (options.without().contains(KEEPER)) {
            return PlainManagerSimulation.run(options);
        }
        if (options.without().contains(WRONG_TABLES)) {
            return ReplicaSimulation.run(options);
        }
        final SimulationResult first = runWrongTables(options);
        // Replicas needs a table with an identity.
        return options.without().contains(REPLICAS)
                        || options.without().contains(IDENTITY)
                        || !first.violations().isEmpty()
                ? first
                : combine(first, ReplicaSimulation.run(options));
    }

    private static SimulationResult combine(final SimulationResult first, final SimulationResult second) {
        return new SimulationResult(
                first.seed(),
                second.steps(),
                sum(first.faults(), second.faults()),
                sum(first.seen(), second.seen()),
                first.grants() + second.grants(),
                second.violations(),
                first.stateHash() ^ second.stateHash());
    }

    private static SortedMap<String, Long> sum(final Map<String, Long> first, final Map<String, Long> second) {
        final SortedMap<String, Long> sum = new TreeMap<>(first);
        second.forEach((name, count) -> sum.merge(name, count, Long::sum));
        return sum;
    }

    private static SimulationResult runWrongTables(final SimulationOptions options) {
        final History history = new History(options);
        try (Cluster cluster = new Cluster(history)) {
            final TableSimulation simulation =
                    new TableSimulation(history, cluster, !options.without().contains(IDENTITY));
            simulation.runSteps(options.steps());
            return new SimulationResult(
                    options.seed(),
                    history.step,
                    history.faults,
                    history.seen,
                    simulation.application.allocations,
                    history.violations,
                    cluster.stateHash());
        } catch (final IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
    }

    private void runSteps(final int steps) throws IOException {
        awaitStart(manager);
        backups.add(oracle.right.asOnDisk());
        final int lossStep = history.random.nextInt(steps / 8, steps);
        while (history.step < steps && history.violations.isEmpty()) {
            history.step++;
            work();
            disturbDisks();
            disturbDaemons();
            disturbTable();
            disturbProcesses();
            if (history.step > lossStep
                    && mayRebuild()
                    && !history.faults.containsKey("table lost")
                    && history.injects("table lost")) {
                rebuild(history.oneIn(2) ? emptyTable() : history.pick(backups).asOnDisk());
            }
        }
        readBack();
        if (mayRebuild() && oracle.needsRebuild()) {
            history.count("rebuild after an exception");
            rebuild(oracle.right.asOnDisk());
        }
    }

    private boolean mayRebuild() {
        return application.hasUniqueGenerations
                && cluster.disks.values().stream().anyMatch(disk -> !disk.files.isEmpty());
    }

    private void rebuild(final MemoryTable table) throws IOException {
        manager.kill();
        bringDisksBack();
        await(cluster::isUp, () -> "the server stays down");
        final Rebuilder rebuilder = new Rebuilder(history, cluster, oracle, application);
        final List<RebuildPlan.Entry> unreadable = rebuilder.rebuild(table);
        if (oracle.right.identity != null) {
            cluster.dropBackupsAhead(oracle.right.identity.version());
        }
        startRight();
        awaitStart(manager);
        unreadable.forEach(entry -> await(() -> rebuilder.resolve(manager, entry), () -> "cannot salvage " + entry));
        readBack();
    }

    private void bringDisksBack() {
        cluster.disks.values().stream()
                .filter(disk -> !disk.isGone())
                .forEach(disk -> disk.upFromMs = Math.min(disk.upFromMs, history.nowMs));
    }

    private void work() {
        if (!application.work(manager)) {
            restart();
        }
        for (int i = history.random.nextInt(800) / History.TICK_MS; i > 0; i--) {
            if (!application.tick(manager)) {
                restart();
            }
        }
        oracle.require(!manager.isStopped(), () -> "the right table's keeper stopped: " + manager.protocol.refusal());
        oracle.checkReferences();
    }

    private void disturbDisks() {
        final List<Disk> disks =
                cluster.disks.values().stream().filter(each -> !each.isGone()).toList();
        final Disk disk = history.pick(disks);
        final boolean isReplaceable = !disk.isDraining && cluster.canAddDisk() && cluster.isUp();
        final int choice = history.random.nextInt(200);
        if (choice < 6 && history.injects("disk outage")) {
            disk.stopUntil(history.nowMs + history.random.nextInt(30_000));
        } else if (choice >= 6 && choice < 11 && isReplaceable && history.injects("drain")) {
            cluster.addDisk();
            cluster.drain(disk);
        } else if (choice == 11 && oracle.wrong == null && isReplaceable && history.injects("disk destroyed")) {
            disk.stopUntil(Long.MAX_VALUE);
            oracle.damage(disk, Map.of());
            cluster.addDisk();
        } else if (choice >= 12 && choice < 16 && oracle.wrong == null && history.injects("disk rolled back")) {
            disk.stopUntil(history.nowMs + history.random.nextInt(1_000, 5_000));
            oracle.damage(disk, disk.snapshot);
        } else if (choice >= 160) {
            disk.snapshot = new LinkedHashMap<>(disk.files);
        }
    }

    /** Makes a daemon drop changes for a while. It keeps running, so nothing tells the keeper to list its disk. */
    private void disturbDaemons() {
        if (hasDroppingDaemons && history.dropRandom.nextInt(4) == 0) {
            final List<Disk> disks = List.copyOf(cluster.disks.values());
            disks.get(history.dropRandom.nextInt(disks.size())).dropsUntilMs =
                    history.nowMs + history.dropRandom.nextInt(20_000);
        }
    }

    private void disturbTable() {
        if (manager.table.mode != UnreliableTable.Mode.RELIABLE
                && manager.keeper.isReady()
                && history.tableRandom.nextInt(40) == 0
                && history.injects("table outage")) {
            manager.table.awayUntilMs = history.nowMs + history.tableRandom.nextInt(12_000);
        }
    }

    private void disturbProcesses() {
        if (history.oneIn(3)) {
            backups.add(oracle.right.asOnDisk());
        }
        switch (history.random.nextInt(120)) {
            case 0, 1 -> inject("manager crash", this::restart);
            case 2 -> inject("server restart", cluster::restart);
            case 3 -> inject("server restore", cluster::restore);
            case 4, 5 -> inject("slow network", () -> manager.delayedUntilMs = history.nowMs + 3_000);
            case 6 -> cluster.backUp();
            case 7, 8 ->
                inject("earlier table", () -> startEarlier(history.pick(backups).asOnDisk()));
            case 9 ->
                inject("earlier table", () -> startEarlier(backups.getLast().asOnDisk()));
            case 10 ->
                inject(
                        "empty table",
                        () -> startWrong(
                                emptyTable(),
                                hasIdentity
                                        && cluster.steadyDisks().stream()
                                                        .filter(disk -> !disk.files.isEmpty())
                                                        .count()
                                                > 1));
            case 11 -> startForeign();
            case 12, 13 -> takeOver();
            default -> {}
        }
    }

    private void inject(final String fault, final Runnable action) {
        if (history.injects(fault)) {
            action.run();
        }
    }

    private void startEarlier(final MemoryTable table) {
        if (history.oneIn(8)) {
            inject("server restore", cluster::restore);
        }
        final TableIdentity identity = table.identity;
        startWrong(
                table,
                identity != null
                        && TableVersions.changes(identity.version()) < TableVersions.changes(cluster.recordedVersion));
    }

    /** Starts on a table of another manager or lineage, in which all of this one's IDs are deleted. */
    private void startForeign() {
        final TableIdentity own = oracle.right.identity;
        if (own != null && history.injects("foreign table")) {
            final MemoryTable table = emptyTable();
            oracle.right.extents().forEach(extent -> table.deleted.add(extent.id()));
            final boolean isOtherSender = cluster.wasRestored || history.oneIn(2);
            table.identity = new TableIdentity(
                    isOtherSender ? own.sender() + 1 : own.sender(),
                    isOtherSender ? own.id() : own.id() ^ 2,
                    TableVersions.of(TableVersions.changes(own.version()) + 5, 1));
            startWrong(table, true);
        }
    }

    private void startWrong(final MemoryTable table, final boolean mustBeRefused) {
        final boolean isSecond = mustBeRefused && history.oneIn(2) && history.injects("two managers, wrong table");
        if (!isSecond) {
            manager.kill();
        }
        if (mustBeRefused) {
            final long version = requireRefusal(table);
            if (isSecond) {
                return;
            }
            final boolean isForeign =
                    table.identity != null && table.identity.version() != 0 && !oracle.versions.containsKey(version);
            if (isForeign || !(history.oneIn(3) && history.injects("wrong table accepted by operator"))) {
                startRight();
                return;
            }
            cluster.accept(version);
        }
        final boolean hasRun = runWrong(table, mustBeRefused || !hasIdentity);
        startRight();
        awaitStart(manager);
        if (hasRun && hasIdentity && manager.isStopped()) {
            history.count(
                    mustBeRefused
                            ? "right table accepted again: after the operator's mistake"
                            : "right table accepted again: after an unrecognisable one");
            manager.kill();
            cluster.accept(Objects.requireNonNull(oracle.right.identity).version());
            startRight();
            awaitStart(manager);
        }
        readBack();
    }

    /** Returns the version by which the refusal names the table. */
    private long requireRefusal(final MemoryTable table) {
        final MemoryTable before = table.asOnDisk();
        final Manager refused = start(table);
        refused.watchesTotals = true;
        awaitStart(refused);
        runFor(500);
        refused.kill();
        history.count("start refused");
        final Refusal refusal = refused.protocol.refusal();
        oracle.require(refused.isStopped(), () -> "a keeper started on the wrong table " + before.identity);
        oracle.require(
                refused.dataPath.changes == 0
                        && !refused.hasChangedTotals
                        && List.copyOf(table.extents()).equals(List.copyOf(before.extents()))
                        && Objects.equals(table.identity, before.identity),
                () -> "a refused start changed a disk, its table or the totals: " + refusal);
        return refusal == null ? 0 : refusal.found();
    }

    /** Leaves a keeper on a wrong table to its own work. Returns false if it was refused. */
    private boolean runWrong(final MemoryTable table, final boolean isUnproven) {
        final List<Disk> listed = cluster.steadyDisks();
        oracle.onWrongStart(table, isUnproven);
        final Manager wrong = start(table);
        awaitStart(wrong);
        final boolean isRunning = !wrong.isStopped();
        if (isRunning) {
            history.count(oracle.isVisiblyOld ? "wrong table ran, visibly old" : "wrong table ran");
            application.reuseIds(wrong, listed);
            for (int i = history.random.nextInt(40); i > 0; i--) {
                disturbDisks();
                runFor(500);
            }
        }
        wrong.kill();
        return isRunning;
    }

    /** Starts a standby on the right table while the old process still runs, or is frozen and resumes later. */
    private void takeOver() {
        final Manager old = manager;
        final boolean freezes = history.oneIn(2);
        if (!history.injects(freezes ? "frozen manager" : "two managers, right table")) {
            return;
        }
        awaitStart(old);
        old.isFrozen = freezes;
        // A shared table fences its previous writer.
        old.table.isFull = true;
        final int changes = old.dataPath.changes;
        final long sinceMs = history.nowMs;
        final List<Disk> steady = cluster.steadyDisks();
        startRight();
        awaitStart(manager);
        final long oldEpoch = old.keeper.fencingToken().epoch();
        oracle.require(
                !cluster.usesFencing || steady.stream().allMatch(disk -> disk.epoch > oldEpoch),
                () -> "a disk would still accept the replaced manager's writes");
        final long untilMs = history.nowMs + history.random.nextInt(3_000, freezes ? 25_000 : 4_000);
        while (history.nowMs < untilMs && history.violations.isEmpty()) {
            work();
        }
        if (freezes) {
            if (history.nowMs - sinceMs > Cluster.LEASE_MS && history.oneIn(2)) {
                old.isPartitioned = true;
                old.delayedUntilMs = Long.MAX_VALUE;
            }
            oracle.require(old.keeper.tryWrite(1, 0, 1) == null, () -> "a resumed manager admitted a write at once");
            old.isFrozen = false;
            runFor(7_000);
            oracle.require(old.dataPath.changes == changes, () -> "a resumed manager started a deletion or copy step");
        }
        old.kill();
    }

    /** Brings all disks back that still exist, and waits until every write can be read. */
    private void readBack() {
        bringDisksBack();
        manager.table.awayUntilMs = 0;
        awaitStart(manager);
        oracle.require(!manager.isStopped(), () -> "the right table was refused: " + manager.protocol.refusal());
        runFor(3_000);
        oracle.wrong = null;
        await(
                () -> oracle.unreadable(manager.keeper).isEmpty(),
                () -> "cannot read " + oracle.unreadable(manager.keeper).orElseThrow());
        oracle.countReads();
    }

    private MemoryTable emptyTable() {
        return hasIdentity ? application.newTable() : application.newTable().withoutIdentity();
    }

    private void restart() {
        manager.kill();
        startRight();
    }

    private void startRight() {
        oracle.right = oracle.right.asOnDisk();
        manager = start(oracle.right);
    }

    private Manager start(final MemoryTable table) {
        final Manager started =
                new Manager(history, cluster, (FaultyTable) table, new DataPath(history, cluster, oracle, table));
        cluster.managers.add(started);
        return started;
    }

    private void awaitStart(final Manager started) {
        await(() -> started.keeper.isReady() || started.isStopped(), () -> "a keeper neither starts nor stops");
    }

    private void await(final BooleanSupplier condition, final Supplier<String> violation) {
        final long deadlineMs = history.nowMs + PATIENCE_MS;
        while (history.violations.isEmpty() && !condition.getAsBoolean()) {
            oracle.require(history.nowMs < deadlineMs, violation);
            cluster.tick();
        }
    }

    private void runFor(final int durationMs) {
        for (int i = 0; i < durationMs / History.TICK_MS; i++) {
            cluster.tick();
        }
    }
}
