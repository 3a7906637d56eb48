package io.stowage.client.keeper.internal;

import io.stowage.client.keeper.Extent;
import io.stowage.client.keeper.internal.allocation.Allocations;
import io.stowage.client.keeper.internal.basics.Extents;
import io.stowage.client.keeper.internal.cleanup.OrphanCollector;
import io.stowage.client.keeper.internal.guard.Action;
import io.stowage.client.keeper.internal.listing.DiskAccess;
import io.stowage.client.keeper.internal.reconcile.DiskComparisons;
import io.stowage.client.keeper.internal.reconcile.Salvage;
import io.stowage.client.keeper.internal.repair.Repairs;
import io.stowage.client.keeper.internal.replicas.ReplicaRequests;
import io.stowage.client.keeper.internal.safety.GuardedTable;
import io.stowage.client.keeper.internal.table.ExtentAccounting;
import io.stowage.client.keeper.internal.table.RequestedChanges;
import io.stowage.client.keeper.internal.table.RequestedChanges.Purpose;
import io.stowage.client.keeper.internal.table.TableChange;
import io.stowage.client.keeper.internal.writes.WriteGate;
import io.stowage.client.space.internal.ManagerProtocol;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** The changes of the table that the application asks for: deletions, stale marks and salvages. */
final class ApplicationChanges {
    private final ExtentAccounting accounting;
    private final RequestedChanges requests;
    private final DiskAccess disks;
    private final WriteGate writes;
    private final GuardedTable guardedTable;
    private final OrphanCollector orphans;
    private final Allocations allocations;
    private final Repairs repairs;
    private final DiskComparisons comparisons;
    private final Salvage salvage;
    private final BooleanSupplier isReady;
    private @Nullable ReplicaRequests replicas;

    ApplicationChanges(
            final ExtentAccounting accounting,
            final RequestedChanges requests,
            final DiskAccess disks,
            final WriteGate writes,
            final GuardedTable guardedTable,
            final OrphanCollector orphans,
            final Allocations allocations,
            final Repairs repairs,
            final DiskComparisons comparisons,
            final Salvage salvage,
            final BooleanSupplier isReady) {
        this.accounting = accounting;
        this.requests = requests;
        this.disks = disks;
        this.writes = writes;
        this.guardedTable = guardedTable;
        this.orphans = orphans;
        this.allocations = allocations;
        this.repairs = repairs;
        this.comparisons = comparisons;
        this.salvage = salvage;
        this.isReady = isReady;
    }

    /** Sets the keeper's own reads and writes, if it has any. They need this class first, for their stale marks. */
    void setDataPath(final ReplicaRequests dataPath) {
        replicas = dataPath;
    }

    void delete(final ManagerProtocol protocol, final long id, final long nowNs) throws IOException {
        if (replicas != null && replicas.mayPredecessorRead()) {
            throw new IOException(
                    "cannot delete extent " + id + " yet: an earlier extent manager may still read it from"
                            + " disks that this one cannot reach; try again in five seconds, or use deleteAsync");
        }
        allocations.saveGranted();
        requests.requireNonePending(id);
        allocations.cancel(id);
        requests.runNow(id, deletion(protocol, nowNs));
    }

    CompletableFuture<Void> deleteAsync(final ManagerProtocol protocol, final long id, final long nowNs) {
        allocations.cancel(id);
        final CompletableFuture<Void> deleted = new CompletableFuture<>();
        // A dependent stage would wrap the failure.
        final CompletableFuture<?> _ = requests.submit(id, Purpose.DELETION, deletion(protocol, nowNs), null)
                .whenComplete((_, failure) -> {
                    if (failure != null) {
                        deleted.completeExceptionally(failure);
                    } else if (replicas == null) {
                        deleted.complete(null);
                    } else {
                        // Like a write, because a deleted extent reads as zeros.
                        replicas.afterPredecessors(() -> deleted.complete(null));
                    }
                });
        return deleted;
    }

    private RequestedChanges.Request deletion(final ManagerProtocol protocol, final long nowNs) {
        return (extent, origin) -> {
            if (extent == null) {
                return TableChange.NEEDLESS;
            }
            if (replicas != null) {
                replicas.onDeleting(extent.id());
            }
            return accounting.remove(protocol, extent, origin).whenKnown(isStored -> {
                if (isStored) {
                    onDeleted(extent, nowNs);
                }
            });
        };
    }

    private void onDeleted(final Extent extent, final long nowNs) {
        repairs.review(extent.id(), nowNs);
        extent.segments()
                .forEach(each -> orphans.add(disks.segment(extent.id(), extent.kind(), each.chunk(), 0), nowNs));
    }

    boolean markStale(final long id, final int chunk, final long nowNs) throws IOException {
        return requests.runNow(id, marking(staleMark(id, chunk), nowNs));
    }

    CompletableFuture<Boolean> markStaleAsync(final long id, final int chunk, final long nowNs) {
        final Action.StaleMark mark = staleMark(id, chunk);
        return requests.submit(id, Purpose.STALE_MARK, marking(mark, nowNs), mark);
    }

    /** The cause is that of the call, although the mark may have to wait for its turn. */
    private Action.StaleMark staleMark(final long id, final int chunk) {
        return new Action.StaleMark(
                chunk, writes.isWriting(id) ? Action.StaleMark.Cause.MISSED_WRITE : Action.StaleMark.Cause.UNREADABLE);
    }

    private RequestedChanges.Request marking(final Action.StaleMark action, final long nowNs) {
        final int chunk = action.chunk();
        return (extent, origin) -> {
            if (extent == null || !Extents.isCurrentOn(extent, chunk)) {
                return TableChange.NEEDLESS;
            }
            comparisons.onSuspect(chunk, nowNs);
            final TableChange mark = guardedTable.markStale(extent, chunk, action.cause(), origin);
            if (mark != null && mark.isStored()) {
                repairs.review(extent.id(), nowNs);
            }
            return mark;
        };
    }

    boolean salvage(final long id, final long nowNs) throws IOException {
        return requests.runNow(id, salvaging(nowNs));
    }

    CompletableFuture<Boolean> salvageAsync(final long id, final long nowNs) {
        return requests.submit(id, Purpose.SALVAGE, salvaging(nowNs), null);
    }

    private RequestedChanges.Request salvaging(final long nowNs) {
        return (extent, origin) ->
                extent != null && isReady.getAsBoolean() ? salvage.salvage(extent, origin, nowNs) : null;
    }
}
