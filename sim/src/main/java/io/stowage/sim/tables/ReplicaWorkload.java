package io.stowage.sim.tables;

import io.stowage.client.StowageException;
import io.stowage.client.keeper.Extent;
import io.stowage.client.keeper.ExtentKind;
import io.stowage.client.keeper.ExtentPolicy;
import io.stowage.client.space.SpaceClass;
import io.stowage.codecs.Priority;
import io.stowage.codecs.Provision;
import io.stowage.codecs.Tier;
import io.stowage.sim.tables.ReplicaManager.Life;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** The calls of a store that uses {@code Replicas}. It never waits for one before it makes the next. */
final class ReplicaWorkload {
    static final int EXTENTS = 6;

    /** What {@code Replicas.Context.maxQueuedBytes} counts for a request at least. */
    private static final int MIN_QUEUED_BYTES = 16 << 10;

    private static final List<Integer> REPLICA_COUNTS = List.of(2, 3, 2, 3, 1, 3, 4);

    private record Call(ReplicaManager manager, long calledAtMs, long bytes, CompletableFuture<?> future) {}

    long allocations;

    private final History history;
    private final ReplicaOracle oracle;
    private final List<Call> pending = new ArrayList<>();
    private long lastId;

    /** The extent that gets the most calls for now. */
    private long busyId;

    /** Until this time, that extent stays the same, and is only read. */
    private long readsUntilMs;

    ReplicaWorkload(final History history, final ReplicaOracle oracle) {
        this.history = history;
        this.oracle = oracle;
    }

    /** Every third extent changes its tier every 15 steps, and every fourth its replica count every 20. */
    ExtentPolicy policyOf(final long id) {
        final Tier tier = id % 3 == 0 && (history.step + id) / 15 % 2 == 0 ? Tier.PERFORMANCE : Tier.CAPACITY;
        final Provision provision = id % 2 == 0 ? Provision.THICK : Provision.THIN;
        final int replicas =
                id % 4 == 0 ? 2 + history.step / 20 % 2 : REPLICA_COUNTS.get((int) (id % REPLICA_COUNTS.size()));
        return ExtentPolicy.of(
                ExtentKind.replicas(SpaceClass.of(tier, provision, Priority.NORMAL), Cells.EXTENT_BYTES, replicas));
    }

    CompletableFuture<?> allocate(final ReplicaManager manager) {
        lastId++;
        return manager.keeper
                .allocate(lastId, policyOf(lastId), manager.clock.nanoTime())
                .thenRun(() -> allocations++);
    }

    /** Allocates or deletes an extent now and then. A deletion is repeated until it succeeds. */
    void changeExtents(final ReplicaManager manager) {
        final List<Extent> extents = List.copyOf(manager.table.extents());
        if (extents.size() < EXTENTS) {
            final var _ = allocate(manager);
        }
        for (final Extent extent : extents) {
            if (!oracle.exists(extent.id()) || history.oneIn(60)) {
                delete(manager, extent.id());
            }
        }
    }

    void delete(final ReplicaManager manager, final long id) {
        oracle.onDeleting(id);
        final var _ = manager.keeper
                .deleteAsync(manager.protocol, id, manager.clock.nanoTime())
                .thenRun(() -> {
                    if (manager.life != Life.DEAD) {
                        history.count("extent deleted");
                        oracle.onDeleted(id);
                    }
                });
    }

    /** Directs the next calls to an extent. Half of the time they are only reads, because a write would settle it. */
    void focusOn(final long id) {
        busyId = id;
        readsUntilMs = history.oneIn(2) ? history.nowMs + 6_000 : 0;
    }

    /** Makes a few calls, many of them to one extent. Some go to an extent that the table does not have. */
    void readAndWrite(final ReplicaManager manager) {
        final List<Extent> extents = List.copyOf(manager.table.extents());
        if (extents.isEmpty()) {
            return;
        }
        final boolean isOnlyRead = history.nowMs < readsUntilMs;
        if (busyId == 0 || (!isOnlyRead && history.oneIn(15))) {
            busyId = history.pick(extents).id();
        }
        for (int i = history.oneIn(20) ? 6 : history.random.nextInt(2); i > 0; i--) {
            final long id = switch (history.random.nextInt(10)) {
                case 0 -> history.random.nextLong(1, lastId + 2);
                case 1, 2, 3, 4 -> busyId;
                default -> history.pick(extents).id();
            };
            final int from = history.random.nextInt(Cells.COUNT);
            final int to = Math.min(Cells.COUNT, from + history.random.nextInt(history.oneIn(4) ? Cells.COUNT : 5));
            final CompletableFuture<?> call;
            if (isOnlyRead && id == busyId) {
                call = read(manager, id, 0, Cells.COUNT);
            } else {
                call = history.oneIn(2) ? write(manager, id, from, to) : read(manager, id, from, to);
            }
            if (history.oneIn(40)) {
                history.pick(pending).future.cancel(false);
            }
            oracle.require(call.isCompletedExceptionally() || !call.isDone(), () -> "a call ended outside a poll");
        }
    }

    CompletableFuture<?> write(final ReplicaManager manager, final long id, final int from, final int to) {
        final ReplicaOracle.Write write = oracle.onWrite(manager.number, id, from, to);
        final byte[] data = Cells.filled(write.stamp, to - from);
        final CompletableFuture<Void> future = manager.keeper.write(id, (long) from * Cells.BYTES, data);
        // The caller may reuse its buffer at once.
        Arrays.fill(data, (byte) -1);
        track(manager, data.length, future, () -> {
            if (!future.isCompletedExceptionally()) {
                oracle.onAcknowledged(manager, write);
            }
        });
        return future;
    }

    CompletableFuture<?> read(final ReplicaManager manager, final long id, final int from, final int to) {
        final ReplicaOracle.Read read = oracle.onRead(manager, id, from, to);
        final int length = (to - from) * Cells.BYTES;
        final CompletableFuture<byte[]> future = manager.keeper.read(id, (long) from * Cells.BYTES, length);
        track(
                manager,
                length,
                future,
                () -> oracle.onReadEnded(read, future.isCompletedExceptionally() ? null : future.join()));
        return future;
    }

    private void track(
            final ReplicaManager manager, final int bytes, final CompletableFuture<?> future, final Runnable judge) {
        pending.add(new Call(manager, manager.runningMs, Math.max(bytes, MIN_QUEUED_BYTES), future));
        final var _ = future.whenComplete((_, failure) -> {
                    if (manager.life != Life.DEAD) {
                        checkFailure(future.isCancelled() ? null : failure);
                        judge.run();
                    }
                })
                .exceptionally(failure -> {
                    // The future would swallow an exception of the oracle.
                    oracle.require(future.isCompletedExceptionally(), () -> "the check has thrown " + failure);
                    return null;
                });
    }

    private void checkFailure(final @Nullable Throwable failure) {
        if (failure != null) {
            history.count("call failed");
            oracle.require(
                    failure instanceof IOException || failure instanceof StowageException,
                    () -> "a call has failed with " + failure);
        }
    }

    /** Checks that no call outlasts its timeout, and that the waiting calls fit the queue. */
    void checkPending(final ReplicaManager manager) {
        pending.removeIf(call -> call.future.isDone() || call.manager.life == Life.DEAD);
        final long limitMs = TimeUnit.NANOSECONDS.toMillis(manager.settings.timeoutNs) + 2 * History.TICK_MS;
        long bytes = 0;
        for (final Call call : pending) {
            if (call.manager.equals(manager)) {
                bytes += call.bytes;
                oracle.require(manager.runningMs - call.calledAtMs <= limitMs, () -> "a call outlasts its timeout");
            }
        }
        oracle.require(bytes <= manager.settings.maxQueuedBytes, () -> "the waiting calls exceed the queue's limit");
    }

    boolean isIdle() {
        return pending.isEmpty();
    }
}
