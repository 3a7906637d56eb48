package io.stowage.sim.tables;

import io.stowage.client.keeper.Extent;
import io.stowage.client.keeper.ExtentKind;
import io.stowage.client.keeper.ExtentPolicy;
import io.stowage.client.keeper.ExtentWrite;
import io.stowage.client.space.SpaceClass;
import io.stowage.codecs.Priority;
import io.stowage.codecs.Provision;
import io.stowage.codecs.Tier;
import io.stowage.memory.MemoryTable;
import io.stowage.sim.tables.Disk.Content;
import io.stowage.sim.tables.Disk.Name;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;

/** A block store's allocations, reads, writes and deletions, following the manual's rules. */
final class Application {
    static final int PATIENCE_TICKS = 600;

    private static final int THICK = SpaceClass.of(Tier.CAPACITY, Provision.THICK, Priority.NORMAL);
    private static final int EXTENTS = 10;
    private static final ExtentKind FAST =
            ExtentKind.replicas(SpaceClass.of(Tier.PERFORMANCE, Provision.THICK, Priority.NORMAL), Cluster.MIB, 2);
    private static final List<ExtentKind> KINDS = List.of(
            ExtentKind.replicas(THICK, Cluster.MIB, 2),
            ExtentKind.replicas(THICK, Cluster.MIB, 3),
            ExtentKind.erasureCode(THICK, Cluster.MIB, 2, 1),
            ExtentKind.erasureCode(THICK, Cluster.MIB, 2, 2));

    long allocations;
    final boolean hasUniqueGenerations;

    private final History history;
    private final Cluster cluster;
    private final DataOracle oracle;
    private final boolean savesGenerations;
    private final UnreliableTable.Mode tableMode;
    private long lastId;
    private long lastWrite;

    Application(final History history, final Cluster cluster, final DataOracle oracle) {
        this.history = history;
        this.cluster = cluster;
        this.oracle = oracle;
        savesGenerations = !(history.oneIn(2) && history.injects("generations in memory"));
        hasUniqueGenerations = !(history.oneIn(3) && history.injects("reused generations"));
        tableMode = UnreliableTable.Mode.draw(history);
    }

    MemoryTable newTable() {
        return new FaultyTable(history, oracle, tableMode, this::policyOf);
    }

    /** Lets a tick pass. Returns false if the process must crash, which is likely only while the table is busy. */
    boolean tick(final Manager manager) {
        cluster.tick();
        final boolean isBusy = manager.table.pendingCalls() > 0 || manager.keeper.pendingTableChanges() > 0;
        final int odds = history.nowMs < manager.table.awayUntilMs ? 200 : 60;
        return !(isBusy
                && manager.keeper.isReady()
                && history.tableRandom.nextInt(odds) == 0
                && history.injects("crash during a commit"));
    }

    /** Waits for a change of the table. Returns false if the process must crash first. */
    private boolean await(final Manager manager, final CompletableFuture<?> change) {
        for (int i = 0; !change.isDone(); i++) {
            oracle.require(i < PATIENCE_TICKS, () -> "a change of the table never ends");
            if (i >= PATIENCE_TICKS || !tick(manager)) {
                return false;
            }
        }
        return true;
    }

    /** Every fifth extent changes its tier every 30 steps. */
    private ExtentPolicy policyOf(final long id) {
        return ExtentPolicy.of(
                kindOf(id, id % 5 == 0 && history.step / 30 % 2 == 0 ? Tier.PERFORMANCE : Tier.CAPACITY));
    }

    /** Every fourth extent changes its replica count every 25 steps. */
    ExtentKind kindOf(final long id, final Tier tier) {
        return tier == Tier.PERFORMANCE
                ? FAST
                : KINDS.get(id % KINDS.size() == 0 ? history.step / 25 % 2 : (int) (id % KINDS.size()));
    }

    /** Makes one random request. Returns false if the process must crash, in the middle of a write. */
    boolean work(final Manager manager) {
        final List<Extent> extents = List.copyOf(manager.table.extents());
        if (extents.size() < EXTENTS && manager.keeper.isReady()) {
            lastId++;
            final var _ = manager.keeper
                    .allocate(lastId, policyOf(lastId), history.nowNs())
                    .thenAccept(allocated -> {
                        allocations++;
                        requireDurable(manager.table.onDisk(allocated.id()) != null, "allocation", allocated.id());
                    });
        }
        if (extents.isEmpty() || !manager.keeper.knowsChunks()) {
            return true;
        }
        final Extent extent = history.pick(extents);
        // A deletion is repeated until it succeeds.
        if (history.oneIn(20) || manager.table.wasDeleted(extent.id())) {
            history.count("extent deleted");
            final var _ = delete(manager, extent.id());
        } else if (history.oneIn(15) && history.injects("read errors")) {
            for (final int chunk : extent.currentChunks()) {
                if (history.oneIn(2)) {
                    onReadError(manager, extent.id(), chunk);
                }
            }
        } else {
            try (ExtentWrite permit = manager.keeper.tryWrite(extent.id(), 0, 1)) {
                return permit == null || write(manager, extent);
            }
        }
        return true;
    }

    private void requireDurable(final boolean isDurable, final String change, final long id) {
        oracle.require(isDurable, () -> "the " + change + " of extent " + id + " was acknowledged, but is not durable");
    }

    CompletableFuture<Void> delete(final Manager manager, final long id) {
        oracle.onDeleted(id);
        manager.table.deleted.add(id);
        return manager.keeper
                .deleteAsync(manager.protocol, id, history.nowNs())
                .thenRun(() -> requireDurable(manager.table.onDisk(id) == null, "deletion", id));
    }

    private CompletableFuture<Boolean> markStale(final Manager manager, final long id, final int chunk) {
        return manager.keeper.markStaleAsync(id, chunk, history.nowNs()).thenApply(isStale -> {
            final Extent durable = manager.table.onDisk(id);
            requireDurable(
                    !isStale || durable == null || !durable.currentChunks().contains(chunk), "stale mark", id);
            return isStale;
        });
    }

    private void onReadError(final Manager manager, final long id, final int chunk) {
        manager.table.readErrors.add(Map.entry(id, chunk));
        final var _ =
                markStale(manager, id, chunk).handle((_, _) -> manager.table.readErrors.remove(Map.entry(id, chunk)));
    }

    private boolean write(final Manager manager, final Extent extent) {
        final long id = extent.id();
        final Name name = Name.of(extent);
        final List<Disk> reached = new ArrayList<>(
                extent.currentChunks().stream().map(cluster::disk).toList());
        reached.removeIf(disk -> !disk.isUp(history.nowMs)
                || manager.table.readErrors.contains(Map.entry(id, disk.chunk))
                || disk.read(name).generation() < extent.generation()
                || (history.oneIn(25) && history.injects("missed write")));
        if (reached.size() < extent.kind().needed()) {
            return true;
        }
        Collections.shuffle(reached, history.random);
        final long generation = hasUniqueGenerations
                ? lastWrite + 1
                : 1
                        + reached.stream()
                                .mapToLong(disk -> disk.read(name).generation())
                                .max()
                                .orElseThrow();
        lastWrite++;
        oracle.onWrite(extent, generation);
        final Map<Disk, Content> overwritten = new LinkedHashMap<>();
        for (final Disk disk : reached) {
            overwritten.put(disk, disk.read(name));
            disk.files.put(name, Content.of(generation, lastWrite, extent.kind(), extent.indexOf(disk.chunk)));
            final boolean isTorn = oracle.forgetIfDestroyed(id);
            if (history.oneIn(100) && history.injects("interrupted write")) {
                if (isTorn) {
                    history.count("write destroyed by a torn stripe");
                }
                return false;
            }
            if (history.oneIn(2)) {
                cluster.tick();
            }
        }
        for (final int chunk : extent.currentChunks()) {
            if (!reached.contains(cluster.disk(chunk))) {
                final CompletableFuture<Boolean> mark = markStale(manager, id, chunk);
                if (!await(manager, mark)) {
                    return false;
                }
                if (mark.state() != Future.State.SUCCESS || !mark.resultNow()) {
                    return true;
                }
            }
        }
        final CompletableFuture<Void> recorded = recordWrite(manager.table, extent, generation);
        if (!await(manager, recorded)) {
            return false;
        }
        if (recorded.isCompletedExceptionally()) {
            history.count("write not recorded");
            return true;
        }
        oracle.onAcknowledged(id, lastWrite);
        overwritten.forEach((disk, content) -> mayDropWrite(disk, name, content));
        return true;
    }

    private CompletableFuture<Void> recordWrite(final FaultyTable table, final Extent before, final long generation) {
        final Extent written = Objects.requireNonNull(table.extent(before.id())).withGeneration(generation);
        if (!savesGenerations && before.generation() > 0) {
            table.raise(written);
            return CompletableFuture.completedFuture(null);
        }
        if (tableMode == UnreliableTable.Mode.ASYNCHRONOUS) {
            return table.raiseGenerationAsync(before.id(), generation);
        }
        try {
            table.save(written);
            return CompletableFuture.completedFuture(null);
        } catch (final IOException | IllegalStateException failure) {
            return CompletableFuture.failedFuture(failure);
        }
    }

    /** Undoes an acknowledged write on a disk whose daemon is dropping changes. */
    private void mayDropWrite(final Disk disk, final Name name, final Content before) {
        if (history.drops(disk, "write dropped")) {
            final Map<Name, Content> files = new LinkedHashMap<>(disk.files);
            files.compute(name, (_, _) -> before.equals(Content.NONE) ? null : before);
            oracle.damage(disk, files);
            oracle.onWriteDropped(name.extent());
        }
    }

    /** Asks a keeper on a wrong table for the IDs that it takes to be free, although these disks hold them. */
    void reuseIds(final Manager manager, final List<Disk> disks) {
        for (final long id : disks.stream()
                .flatMap(disk -> disk.files.keySet().stream())
                .map(Name::extent)
                .distinct()
                .toList()) {
            if (manager.table.extent(id) == null && !manager.table.wasDeleted(id) && history.injects("reused ID")) {
                final var _ = manager.keeper
                        .allocate(id, policyOf(id), history.nowNs())
                        .thenRun(() -> oracle.require(false, () -> "extent " + id + " was allocated again"));
            }
        }
    }
}
