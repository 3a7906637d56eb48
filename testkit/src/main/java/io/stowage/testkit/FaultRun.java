package io.stowage.testkit;

import io.stowage.client.keeper.Chunk;
import io.stowage.client.keeper.Extent;
import io.stowage.client.keeper.ExtentKeeper;
import io.stowage.client.keeper.KeeperStatus;
import io.stowage.client.keeper.TieredDisks;
import io.stowage.codecs.Tier;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.BooleanSupplier;
import java.util.stream.Stream;

/**
 * Runs a workload through a series of incidents. Each begins in a fully redundant store, so that no data is lost by
 * chance, and ends when the store has repaired itself under the workload.
 */
final class FaultRun<S> {
    private static final int EXTENTS = 10;

    private enum Fault {
        STOP_DISK,
        STOP_RACK,
        LOSE_DISK,
        LOSE_RACK,
        DRAIN_DISK,
        FILL_PERFORMANCE_TIER
    }

    /** Strikes during the first copies of an incident. */
    private enum Complication {
        NONE,
        SERVER_OUTAGE,
        POWER_CUT
    }

    private record Incident(Fault fault, Complication complication) {}

    private record Timer(long dueMs, Runnable action) {}

    private final StoreContract<S> contract;
    private final TestStowage stowage;
    private final Cluster cluster;
    private final SplittableRandom random;
    private final CheckedStore<S> store;
    private final Queue<Timer> timers = new PriorityQueue<>(Comparator.comparingLong(Timer::dueMs));
    private final Set<Integer> drained = new HashSet<>();

    /** The extents to read before their stale segments are repaired. */
    private final Queue<Long> dueReads = new ArrayDeque<>();

    private String phase = "the first writes";
    private long deadlineMs = Cluster.TIMEOUT_MS;

    FaultRun(final StoreContract<S> contract, final SplittableRandom random) {
        this.random = random;
        stowage = contract.stowage();
        cluster = stowage.cluster();
        store = new CheckedStore<>(contract, random);
        this.contract = contract;
    }

    void run() {
        try {
            stowage.onTick(this::onTick);
            store.open(Rule.PROGRESS);
            final OperatorMistakes<S> operator = new OperatorMistakes<>(this, contract, store, random);
            for (int i = 0; i < EXTENTS; i++) {
                store.write(store.create());
            }
            final DaemonFaults daemons = new DaemonFaults(this, stowage, store, random);
            daemons.begin();
            restartAfterDeletion();
            daemons.damageReplica();
            final DataPathFaults dataPath = new DataPathFaults(this, stowage, store, random);
            dataPath.writeAfterRebuild();
            dataPath.refreshWithZeros();
            dataPath.failWrite();
            final GenerationFaults generations = new GenerationFaults(this, stowage, store, random);
            generations.recordWrite();
            generations.failWriteOnAllButOne();
            final LateRequests late = new LateRequests(this, stowage, store, random);
            late.deleteLate();
            late.writeLate();
            late.rejectRequests();
            new OverlappingCalls<>(this, contract, store, random).run();
            final List<Incident> incidents = new ArrayList<>();
            for (final Fault fault : Fault.values()) {
                Stream.of(Complication.values())
                        .forEach(complication -> incidents.add(new Incident(fault, complication)));
            }
            Collections.shuffle(incidents, random);
            for (final Incident incident : incidents) {
                after(random.nextInt(3_000), operator::backUp);
                run(incident);
            }
            operator.makeAll();
            dataPath.rollBackDisks();
            restartAfterDeletion();
        } catch (final Rule.Violation violation) {
            throw violation.during(phase);
        } finally {
            cluster.pollers.clear();
            store.close();
        }
    }

    /** Exposes a store that derives new IDs from the extents that still exist. */
    private void restartAfterDeletion() {
        begin("a power cut after a deletion");
        store.delete(store.create());
        powerCycle();
        stowage.await("the keeper is ready", store.observed().keeper::isReady);
        store.create();
    }

    private void run(final Incident incident) {
        begin(incident.fault + (incident.complication == Complication.NONE ? "" : " with " + incident.complication));
        inject(incident.fault);
        workUntil(() -> !store.observed().copying().isEmpty() || isSettled());
        final long complicationMs = cluster.nowMs() + random.nextInt(1_000);
        workUntil(() -> cluster.nowMs() >= complicationMs);
        inject(incident.complication);
        workUntil(this::isSettled);
        cluster.drive.cancelFault();
        verifyAll();
    }

    void begin(final String name) {
        phase = name;
        deadlineMs = cluster.nowMs() + Cluster.TIMEOUT_MS;
    }

    void settle() {
        stowage.await("the store has settled", this::isSettled);
    }

    /** Waits for the repairs, and checks every byte. */
    void verifyAll() {
        settle();
        store.repeatFailedWrites();
        settle();
        store.ids().forEach(store::verifySegments);
        store.ids().forEach(store::read);
    }

    private void inject(final Fault fault) {
        final TestDisk disk = stowage.disk(any(any(allExtents()).currentChunks()));
        final List<TestDisk> rack =
                stowage.rack(disk.rack()).stream().filter(this::isInUse).toList();
        switch (fault) {
            case STOP_DISK -> stop(List.of(disk));
            case STOP_RACK -> stop(rack);
            case LOSE_DISK -> lose(List.of(disk));
            case LOSE_RACK -> lose(rack);
            case DRAIN_DISK -> {
                cluster.add(disk.layout());
                drained.add(disk.id());
                disk.drain();
            }
            case FILL_PERFORMANCE_TIER -> {
                stowage.disks().forEach(each -> each.fill(Tier.PERFORMANCE, 0.96));
                // Longer than the keeper's default interval between scans of the policies.
                after(
                        store.observed() instanceof TieredDisks ? 70_000 : 2_000,
                        () -> stowage.disks().forEach(each -> each.fill(Tier.PERFORMANCE, 0)));
            }
        }
    }

    /** The server notices only about half of these outages. */
    private void stop(final List<TestDisk> disks) {
        disks.forEach(TestDisk::stop);
        after(random.nextInt(3_000, 30_000), () -> {
            disks.forEach(TestDisk::start);
            dueReads.addAll(store.ids());
        });
    }

    /** Replaces disks with empty ones, or only stops them if an extent would not survive that. */
    void lose(final List<TestDisk> disks) {
        if (allExtents().stream()
                .allMatch(extent -> extent.currentChunks().stream()
                                .filter(chunk -> !disks.contains(stowage.disk(chunk)))
                                .count()
                        >= extent.kind().needed())) {
            disks.forEach(disk -> cluster.add(disk.layout()));
            disks.forEach(TestDisk::lose);
        } else {
            stop(disks);
        }
    }

    private void inject(final Complication complication) {
        if (complication == Complication.SERVER_OUTAGE) {
            stowage.stopServer();
            after(random.nextInt(10_000), stowage::startServer);
        } else if (complication == Complication.POWER_CUT && random.nextInt(3) == 0) {
            powerCycle();
        } else if (complication == Complication.POWER_CUT) {
            cluster.drive.cutPowerAfter(random.nextInt(60));
        }
    }

    void powerCycle() {
        store.powerCycle(() -> stowage.onTick(this::onTick));
    }

    private void workUntil(final BooleanSupplier condition) {
        do {
            try {
                cluster.tick(false);
                store.checkBackground();
                store.verifyChangedExtents();
                work();
                store.checkBackground();
            } catch (final CheckedStore.CallFailed allowed) {
                cluster.errors.add(allowed);
            } catch (final CheckedStore.PowerCut _) {
                powerCycle();
            } catch (final RuntimeException failure) {
                if (cluster.drive.hasPower()) {
                    throw failure;
                }
                powerCycle();
            }
        } while (!condition.getAsBoolean());
    }

    private void work() {
        final List<Long> ids = store.ids();
        dueReads.retainAll(ids);
        while (!dueReads.isEmpty()) {
            store.read(dueReads.remove());
        }
        final List<Long> copying =
                store.observed().copying().stream().filter(ids::contains).toList();
        final int choice = random.nextInt(200);
        if (choice < 8) {
            store.write(any(ids));
        } else if (choice < 12) {
            store.read(any(ids));
        } else if (choice == 12 && ids.size() > EXTENTS) {
            store.delete(any(ids));
        } else if (choice == 12) {
            store.create();
        } else if (choice < 80 && !copying.isEmpty()) {
            store.write(any(copying));
        } else if (choice < 100 && !copying.isEmpty()) {
            store.read(any(copying));
        }
    }

    /** Also runs while the store blocks in a call, so that the fault for which it waits ends. */
    void onTick() {
        store.checkBackground();
        while (!timers.isEmpty() && timers.element().dueMs <= cluster.nowMs()) {
            timers.remove().action.run();
        }
        Rule.PROGRESS.check(
                cluster.nowMs() < deadlineMs,
                () -> "A call or repair has not ended after 30 virtual minutes" + cluster.diagnosis());
    }

    boolean isSettled() {
        final ExtentKeeper keeper = store.observed().keeper;
        if (!timers.isEmpty() || !keeper.isReady() || store.observed().isBusy()) {
            return false;
        }
        final KeeperStatus status = keeper.status();
        return status.repairs() + status.leftovers() == 0
                && allExtents().stream()
                        .flatMap(extent -> extent.segments().stream())
                        .allMatch(segment -> {
                            final Chunk chunk = keeper.chunk(segment.chunk());
                            return !segment.isStale()
                                    && chunk != null
                                    && chunk.isAlive()
                                    && isInUse(stowage.disk(chunk.id()));
                        });
    }

    private boolean isInUse(final TestDisk disk) {
        return disk.isUp() && !drained.contains(disk.id());
    }

    /** Returns an extent that has data and all its segments. */
    Extent writtenExtent() {
        final long id = any(store.ids());
        store.write(id);
        settle();
        return store.extent(id);
    }

    List<Extent> allExtents() {
        return store.observed().table.extents().stream()
                .sorted(Comparator.comparingLong(Extent::id))
                .toList();
    }

    void after(final long delayMs, final Runnable action) {
        timers.add(new Timer(cluster.nowMs() + delayMs, action));
    }

    <T> T any(final List<T> items) {
        return items.get(random.nextInt(items.size()));
    }
}
