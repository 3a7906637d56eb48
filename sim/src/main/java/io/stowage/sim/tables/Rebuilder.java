package io.stowage.sim.tables;

import io.stowage.client.keeper.Extent;
import io.stowage.client.keeper.RebuildPlan;
import io.stowage.client.keeper.RebuildPlan.Entry;
import io.stowage.client.keeper.RebuildPlan.Outcome;
import io.stowage.client.keeper.TableRebuild;
import io.stowage.codecs.Tier;
import io.stowage.memory.MemoryTable;
import io.stowage.sim.store.VirtualSession;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.stream.Stream;

/** An operator who rebuilds a table from the disks, by the manual's steps. */
record Rebuilder(History history, Cluster cluster, DataOracle oracle, Application application) {
    /** Rebuilds the table, sometimes twice with a crash in between, and returns the extents that are unreadable or were deleted. */
    List<Entry> rebuild(final MemoryTable table) throws IOException {
        RebuildPlan plan = plan(table);
        if (history.oneIn(4) && history.injects("crash during a rebuild")) {
            for (final Entry entry : entries(plan, Outcome.values())) {
                if (history.oneIn(2)) {
                    table.save(Objects.requireNonNull(entry.extent()));
                }
            }
            plan = plan(table);
        }
        if (!plan.contradictions().isEmpty()) {
            return List.of();
        }
        plan.applyWithout(plan.unlistedChunks());
        for (final Entry entry : entries(plan, Outcome.values())) {
            if (oracle.isTracked(entry.id())) {
                history.count("rebuild: " + entry.outcome() + (entry.reason().isEmpty() ? "" : ", " + entry.reason()));
            }
        }
        oracle.onRebuilt(table);
        return entries(plan, Outcome.values()).stream()
                .filter(entry -> !entry.reason().isEmpty() || oracle.deleted.contains(entry.id()))
                .toList();
    }

    /** Salvages an extent whose last write the disks still hold, and deletes any other. Returns false to be called again. */
    boolean resolve(final Manager manager, final Entry entry) {
        if (oracle.isTracked(entry.id())) {
            oracle.require(
                    entry.reason().matches(".*(did not answer|are gone).*")
                            || history.faults.containsKey("disk destroyed")
                            || history.faults.containsKey("disk rolled back")
                            || history.faults.containsKey("write dropped")
                            || (history.faults.containsKey("interrupted write")
                                    && application
                                                    .kindOf(entry.id(), Tier.CAPACITY)
                                                    .dataShards()
                                            > 0),
                    () -> "without a cause, the rebuild did not recover " + entry);
            return await(manager.keeper.salvageAsync(entry.id(), history.nowNs())) || isSalvaged(manager, entry);
        }
        return await(application.delete(manager, entry.id()).thenApply(_ -> true));
    }

    /** A salvage that has failed with an uncertain outcome may have been stored. */
    private static boolean isSalvaged(final Manager manager, final Entry entry) {
        final Extent durable = Objects.requireNonNull(manager.table.onDisk(entry.id()));
        return Objects.requireNonNull(entry.extent()).currentChunks().isEmpty()
                && !durable.currentChunks().isEmpty()
                && durable.equals(manager.table.extent(entry.id()));
    }

    private boolean await(final CompletableFuture<Boolean> change) {
        for (int i = 0; !change.isDone() && i < Application.PATIENCE_TICKS; i++) {
            cluster.tick();
        }
        return change.state() == Future.State.SUCCESS && change.resultNow();
    }

    /**
     * The kinds are right, but a replica count may just have been lowered. The operator confirms a surplus that would
     * stop the rebuild or a read, and leaves any other.
     */
    private RebuildPlan plan(final MemoryTable table) {
        RebuildPlan plan = plan(table, 0);
        if (plan.keptSurplus() > 0) {
            final boolean mustConfirm = plan.entries(Outcome.AMBIGUOUS).stream()
                    .anyMatch(entry -> entry.reason().contains("more segments than the kind"));
            history.count(mustConfirm ? "rebuild: surplus confirmed" : "rebuild: surplus kept");
            if (mustConfirm) {
                plan = plan(table, Long.MAX_VALUE);
            }
        }
        final List<String> contradictions = plan.contradictions();
        oracle.require(contradictions.isEmpty(), () -> "the rebuild refused the right kinds: " + contradictions);
        return plan;
    }

    private RebuildPlan plan(final MemoryTable table, final long confirmedSurplus) {
        final DataPath disks = new DataPath(history, cluster, oracle, table);
        return new TableRebuild(table, disks, application::kindOf)
                .uniqueGenerations(true)
                .confirmSurplus(confirmedSurplus)
                .plan(
                        VirtualSession.of(Cluster.EM, history::nowNs, () -> {
                            cluster.tick();
                            disks.poll();
                        }),
                        cluster.queries());
    }

    private static List<Entry> entries(final RebuildPlan plan, final Outcome... outcomes) {
        return Stream.of(outcomes)
                .flatMap(outcome -> plan.entries(outcome).stream())
                .toList();
    }
}
