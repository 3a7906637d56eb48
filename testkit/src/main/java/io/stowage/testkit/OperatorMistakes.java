package io.stowage.testkit;

import io.stowage.client.keeper.Extent;
import io.stowage.client.keeper.ExtentTable;
import io.stowage.client.keeper.TableIdentity;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The incidents of a {@link FaultRun} that start the store on a wrong table, start it twice, or freeze it. A table is
 * exchanged by replacing the files of {@link TestStowage#directory}.
 */
final class OperatorMistakes<S> {
    /** How long a manager that should not run has to do harm. */
    private static final Duration EXPOSURE = Duration.ofSeconds(30);

    /** Longer than a keeper waits for the server after a pause. */
    private static final long PARTITION_MS = 8_000;

    /** Shorter than that wait, so that the keeper learns of its successor in time. */
    private static final long CONFIRMATION_DELAY_MS = 1_000;

    private final FaultRun<S> run;
    private final StoreContract<S> contract;
    private final CheckedStore<S> store;
    private final SplittableRandom random;
    private final TestStowage stowage;
    private final Cluster cluster;
    private Map<Path, byte[]> backup = Map.of();
    private int backups;

    OperatorMistakes(
            final FaultRun<S> run,
            final StoreContract<S> contract,
            final CheckedStore<S> store,
            final SplittableRandom random) {
        this.run = run;
        this.contract = contract;
        this.store = store;
        this.random = random;
        stowage = contract.stowage();
        cluster = stowage.cluster();
    }

    /** Offers the table's present state as the backup. Each offer has the same chance to be the one that is used. */
    void backUp() {
        if (random.nextInt(++backups) == 0) {
            backup = tableFiles();
        }
    }

    void makeAll() {
        freeze(false);
        if (store.observed().table.loadTableIdentity() == null || !hasSegmentFiles()) {
            return;
        }
        final Instance empty = startOn("an empty table", Map::of);
        if (empty.hasCurrentTable) {
            // The table is not in the kit's directory.
            return;
        }
        // A backup with the same extents would rightly be accepted.
        final Map<Path, byte[]> recent = tableFiles();
        store.write(store.create());
        startOn("a table that lacks the last extent", () -> recent);
        startOn("an earlier table", () -> backup);
        startOn("a foreign table", this::makeTableForeign);
        startSecondManager();
        freeze(true);
        if (store.observed().usesFencing()) {
            readUnwrittenAfterReplacement();
        }
    }

    private Instance startOn(final String name, final Callable<Map<Path, byte[]>> table) {
        run.begin("a start on " + name);
        final Instance mistaken = new Instance(awaitAcknowledgedTable());
        final Map<Path, byte[]> right = tableFiles();
        final Map<Path, byte[]> wrong = Rule.PROGRESS.require("make " + name, table);
        store.cutPower();
        cluster.drive.replace(stowage.directory(), wrong);
        mistaken.start(EXPOSURE);
        final boolean isUnchanged = cluster.keepers.stream().noneMatch(ObservedDisks::hasChangedDisks);
        // The power cut must not undo a wrong deletion.
        cluster.drive.flushAll();
        cluster.cutPower(mistaken);
        cluster.drive.replace(stowage.directory(), right);
        reopen(Rule.RIGHT_TABLE, "The store was started on " + name);
        if (!mistaken.hasCurrentTable) {
            Rule.WRONG_TABLE.check(!mistaken.wasAccepted, () -> "The keeper accepted " + name);
            Rule.WRONG_TABLE.check(isUnchanged, () -> "The refused keeper copied or deleted a segment");
        }
        return mistaken;
    }

    /** Turns the open table into the most harmful one of another store: it is newer, and has deleted the same IDs. */
    private Map<Path, byte[]> makeTableForeign() throws IOException {
        final ExtentTable table = store.observed().table;
        final TableIdentity own = Objects.requireNonNull(table.loadTableIdentity());
        for (final Extent extent : run.allExtents().stream().skip(1).toList()) {
            table.remove(extent.id());
        }
        table.saveTableIdentity(new TableIdentity(own.sender() + random.nextInt(2), own.id() + 1, 2 * own.version()));
        return tableFiles();
    }

    private void startSecondManager() {
        run.begin("the start of a second extent manager on an earlier table");
        final String directory = cluster.managerDirectory;
        final ObservedDisks first = store.observed();
        final S running = store.store();
        try (Instance second = new Instance(awaitAcknowledgedTable())) {
            moveTo("second-extent-manager", backup);
            second.start(EXPOSURE);
            Rule.SINGLE_MANAGER.check(
                    !second.wasAccepted && !first.keeper.isStopped(), () -> "The second keeper displaced the first");
            cutPower(running, second);
        }
        cluster.managerDirectory = directory;
        reopen(Rule.SINGLE_MANAGER, "A second extent manager was refused");
    }

    /** Stops polling the store in the middle of a copy. Meanwhile, a standby may take over with a copy of its table. */
    private void freeze(final boolean isReplaced) {
        run.begin(isReplaced ? "the replacement of a frozen extent manager" : "a pause of the extent manager");
        final long id = run.any(store.ids());
        final ObservedDisks frozen = store.observed();
        final S first = store.store();
        store.write(id);
        store.markStale(id, run.any(store.extent(id).currentChunks()));
        stowage.await("a copy begins", () -> !frozen.copying().isEmpty() || run.isSettled());
        stowage.advance(Duration.ofMillis(random.nextInt(500)));
        final List<Runnable> pollers = suspend(Duration.ofSeconds(random.nextInt(3, isReplaced ? 20 : 90)));
        try (Instance standby = new Instance(Set.of())) {
            if (isReplaced && takeOver(standby)) {
                store.ids().forEach(store::write);
                run.verifyAll();
                Rule.SINGLE_MANAGER.explain("The frozen manager has resumed", () -> resumeDuringWrites(pollers, id));
            } else {
                cluster.keepers.add(frozen);
                cluster.pollers.addAll(pollers);
            }
            stowage.advance(EXPOSURE);
            cutPower(first, standby);
        } catch (final AssertionError | RuntimeException failure) {
            Drive.closeQuietly(first);
            throw failure;
        }
        reopen(Rule.SINGLE_MANAGER, "The frozen manager has resumed");
    }

    /** Stops polling the store, lets time pass, and returns the pollers that resume it. */
    private List<Runnable> suspend(final Duration time) {
        final List<Runnable> pollers = List.copyOf(cluster.pollers);
        store.observed().checkResults(CompletableFuture::completedFuture);
        cluster.pollers.clear();
        cluster.keepers.clear();
        stowage.await("the requests in flight have ended", cluster.executor::isIdle);
        stowage.advance(time);
        return pollers;
    }

    /** A read of an unwritten extent need not reach a daemon, so no fence protects it. */
    private void readUnwrittenAfterReplacement() {
        run.begin("a read by a replaced extent manager");
        final long id = store.create();
        awaitAcknowledgedTable();
        final S first = store.store();
        final Extent unwritten = store.extent(id);
        final List<Runnable> pollers = suspend(Duration.ofSeconds(3));
        try (Instance standby = new Instance(Set.of())) {
            if (takeOver(standby)) {
                store.write(id);
                resumeWithRead(pollers, first, unwritten);
            }
            cutPower(first, standby);
        } catch (final AssertionError | RuntimeException failure) {
            Drive.closeQuietly(first);
            throw failure;
        }
        reopen(Rule.SINGLE_MANAGER, "The frozen manager has resumed");
        store.write(id);
    }

    private void resumeWithRead(final List<Runnable> pollers, final S replaced, final Extent unwritten) {
        final long id = unwritten.id();
        final byte[] written = store.takeContent(id);
        pollers.forEach(poller -> stowage.onTick(tolerant(poller)));
        cluster.server.holdReplies(true);
        run.after(CONFIRMATION_DELAY_MS, () -> cluster.server.holdReplies(false));
        cluster.tick(false);
        store.attemptFor(EXPOSURE.toMillis(), () -> {
            final byte[] found = store.call(() -> contract.read(replaced, id));
            // In one process, the two instances may each have a fence of their own, which misses a move.
            if (CheckedStore.hasSameLayout(unwritten, store.extent(id))) {
                Rule.UNWRITTEN_READ.checkBytes(
                        written, found, () -> "The successor has written extent " + id + ", but the read");
            }
        });
        stowage.advance(Duration.ofMillis(CONFIRMATION_DELAY_MS));
    }

    /** Resumes a replaced manager, which at first cannot reach the server, while its successor writes to an extent. */
    private void resumeDuringWrites(final List<Runnable> pollers, final long id) {
        pollers.forEach(poller -> stowage.onTick(tolerant(poller)));
        cluster.server.holdReplies(true);
        run.after(PARTITION_MS, () -> cluster.server.holdReplies(false));
        for (final long endMs = cluster.nowMs() + PARTITION_MS; cluster.nowMs() <= endMs; ) {
            store.write(id);
            cluster.tick(false);
            store.verifySegments(id);
        }
    }

    /** Returns false if the store cannot be opened twice, for example because it locks its disks. */
    private boolean takeOver(final Instance standby) {
        final String directory = cluster.managerDirectory;
        moveTo("standby-of-" + directory, tableFiles());
        standby.start(Duration.ZERO);
        if (standby.observed == null) {
            cluster.managerDirectory = directory;
            return false;
        }
        Rule.RIGHT_TABLE.check(standby.wasAccepted, () -> "The standby did not start" + cluster.diagnosis());
        store.adopt(Objects.requireNonNull(standby.opened));
        stowage.onTick(run::onTick);
        return true;
    }

    private void moveTo(final String directory, final Map<Path, byte[]> table) {
        cluster.managerDirectory = directory;
        cluster.drive.replace(stowage.directory(), table);
    }

    private void cutPower(final S first, final Instance second) {
        cluster.drive.flushAll();
        stowage.cutPower(() -> {
            Drive.closeQuietly(first);
            second.close();
        });
    }

    private void reopen(final Rule rule, final String situation) {
        stowage.onTick(run::onTick);
        rule.explain(situation, () -> {
            store.open(rule);
            run.verifyAll();
        });
    }

    /** Waits until the server has had time to record every change, and returns the extents' layouts. */
    private Set<Extent> awaitAcknowledgedTable() {
        Set<Extent> before;
        do {
            run.settle();
            before = layouts(run.allExtents());
            stowage.advance(Duration.ofSeconds(2));
        } while (!before.equals(layouts(run.allExtents())));
        return before;
    }

    private static Set<Extent> layouts(final Collection<Extent> extents) {
        return extents.stream().map(extent -> extent.withGeneration(0)).collect(Collectors.toSet());
    }

    private Map<Path, byte[]> tableFiles() {
        return cluster.drive.backUp(stowage.directory());
    }

    private boolean hasSegmentFiles() {
        return cluster.disks.stream()
                .anyMatch(disk -> !cluster.drive.backUp(disk.directory()).isEmpty());
    }

    /** A store may throw from its poll once its keeper has stopped. */
    private Runnable tolerant(final Runnable poller) {
        return () -> {
            try {
                poller.run();
            } catch (final RuntimeException stopped) {
                cluster.errors.add(stopped);
            }
        };
    }

    /** A process of the store whose start may be refused. */
    private final class Instance implements AutoCloseable {
        private final Set<Extent> currentLayouts;
        private @Nullable S opened;
        private @Nullable ObservedDisks observed;
        private boolean wasAccepted;
        private boolean hasCurrentTable;

        Instance(final Set<Extent> currentLayouts) {
            this.currentLayouts = currentLayouts;
        }

        /** Opens the store and lets it run. Interrupts an {@code open} that keeps waiting for its keeper. */
        void start(final Duration time) {
            final int keepers = cluster.keepers.size();
            final long endMs = cluster.nowMs() + 2 * EXPOSURE.toMillis();
            final Runnable timeout = () -> {
                if (cluster.nowMs() > endMs) {
                    throw new CheckedStore.PowerCut();
                }
            };
            stowage.onTick(timeout);
            try {
                opened = contract.open();
                stowage.await("the keeper is ready", store.observed().keeper::isReady);
                wasAccepted = true;
                stowage.advance(time);
            } catch (final Exception | CheckedStore.PowerCut refused) {
                cluster.errors.add(refused);
            } finally {
                cluster.pollers.remove(timeout);
            }
            if (cluster.keepers.size() > keepers) {
                observed = store.observed();
                hasCurrentTable = layouts(observed.initialExtents).equals(currentLayouts);
            }
        }

        @Override
        public void close() {
            // A store whose open() has failed may have left its table open.
            Drive.closeQuietly(opened == null && observed != null ? observed.table : opened);
            opened = null;
            observed = null;
        }
    }
}
