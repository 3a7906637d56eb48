package io.stowage.client.keeper;

import static io.stowage.client.keeper.PolicyCluster.CODED;
import static io.stowage.client.keeper.PolicyCluster.FAST;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import io.stowage.client.blocking.internal.ClusterQueries;
import io.stowage.client.blocking.internal.TroubleRow;
import io.stowage.codecs.ApplicationCall;
import io.stowage.codecs.StopAnswer;
import io.stowage.codecs.StopMode;
import io.stowage.codecs.TroubleKind;
import io.stowage.memory.MemoryTable;
import io.stowage.sim.store.Store;
import io.stowage.sim.store.TieredMemoryDisks;
import java.io.IOException;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that a call to the application that throws is reported and retried, and leaves no extent stuck. */
class KeeperExceptionTest {
    /** The effect that a save has had on the table when it throws. */
    enum Effect {
        NOTHING,
        STORED,
        ONLY_IN_MEMORY,
        ONLY_ON_DISK
    }

    private final class Table extends MemoryTable {
        @Override
        public @Nullable Extent extent(final long id) {
            call(ApplicationCall.LOOKUP);
            return super.extent(id);
        }

        @Override
        public ExtentPolicy policy(final Extent extent) {
            call(ApplicationCall.POLICY);
            return policy;
        }

        @Override
        public boolean wasDeleted(final long id) {
            call(ApplicationCall.WAS_DELETED);
            return super.wasDeleted(id);
        }

        @Override
        public void save(final Extent extent) throws IOException {
            if (!fails.test(ApplicationCall.SAVE)) {
                super.save(extent);
                return;
            }
            final Extent before = super.extent(extent.id());
            if (effect == Effect.ONLY_IN_MEMORY) {
                raise(extent);
            } else if (effect != Effect.NOTHING) {
                super.save(extent);
            }
            if (effect == Effect.ONLY_ON_DISK && before != null) {
                raise(before);
            }
            throw new IllegalStateException("database timeout");
        }

        @Override
        public void remove(final long id) {
            if (effect == Effect.ONLY_IN_MEMORY) {
                removeFromMemory(id);
            } else {
                super.remove(id);
            }
            call(ApplicationCall.REMOVE);
            super.remove(id);
        }
    }

    private Predicate<ApplicationCall> fails = _ -> false;
    private Effect effect = Effect.NOTHING;
    private ExtentPolicy policy = ExtentPolicy.of(FAST);
    private int countdown;
    private final Map<Integer, Chunk> chunks = new HashMap<>();
    private final Map<Integer, Boolean> leaseHints = new HashMap<>();
    private final TieredMemoryDisks disks = new TieredMemoryDisks(new Random(1));
    private final Store store = new Store(0, disks, new Table(), settings -> {
        settings.chunkListener = chunk -> {
            call(ApplicationCall.CHUNK_LISTENER);
            chunks.put(chunk.id(), chunk);
        };
        settings.leaseHintListener = (chunk, mayOwn) -> {
            call(ApplicationCall.LEASE_LISTENER);
            leaseHints.put(chunk, mayOwn);
        };
    });

    KeeperExceptionTest() {
        store.fastBytes = 50 * Store.MIB;
        for (int i = 0; i < 5; i++) {
            store.addDisk();
        }
    }

    @AfterEach
    void close() {
        store.close();
    }

    private void call(final ApplicationCall call) {
        if (fails.test(call)) {
            throw new IllegalStateException("database timeout");
        }
    }

    private void recover() {
        fails = _ -> false;
        store.runFor(15_000);
        store.awaitConsistent();
        assertThat(store.table.extents()).noneMatch(extent -> store.keeper.isCopying(extent.id()));
        assertThat(store.table.asOnDisk().extents()).isEqualTo(store.table.extents());
    }

    @ParameterizedTest
    @EnumSource
    void shouldKeepBothLayoutsAndHoldWritesWhileASaveIsInDoubt(final Effect saveEffect) {
        final long id = store.fill(1, FAST).getFirst().id();
        policy = ExtentPolicy.of(CODED);
        store.keeper.policyChanged(id);
        store.await("it sinks", () -> store.keeper.isCopying(id));
        effect = saveEffect;
        fails = ApplicationCall.SAVE::equals;
        store.runFor(2 * Store.COMPARE_MS);

        assertThat(store.keeper.isCopying(id)).isTrue();
        assertThat(disks.deletions).isZero();
        store.assertNothingIsUnderCounted();
        assertThat(new ClusterQueries(store.queries()).troubles())
                .extracting(TroubleRow::kind, TroubleRow::expected, TroubleRow::found)
                .containsExactly(tuple(TroubleKind.CALLS_FAILING, (long) ApplicationCall.SAVE.value(), id));

        recover();
        assertThat(store.extent(id).kind()).isEqualTo(CODED);
        assertThat(new ClusterQueries(store.queries()).troubles()).isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    @Tag("slow")
    void shouldRefreshAndConvertWhicheverCallThrows(final Effect saveEffect) throws IOException {
        effect = saveEffect;
        disks.maxDelayMs = 1;
        int calls = 0;
        for (; countdown <= 0; calls++) {
            policy = ExtentPolicy.of(FAST);
            final Extent extent = store.fill(1, FAST).getFirst();
            store.keeper.markStale(extent.id(), extent.currentChunks().getFirst(), store.nowNs());
            policy = ExtentPolicy.of(CODED);
            store.errors.clear();
            countdown = calls + 1;
            fails = _ -> --countdown == 0;
            store.runFor(8_000);
            fails = _ -> false;
            store.runFor(5_000);

            assertThat(store.extent(extent.id()).kind())
                    .as("call %d threw", calls)
                    .isEqualTo(CODED);
            assertThat(store.errors).hasSize(countdown <= 0 ? 1 : 0);
            assertThat(store.table.asOnDisk().extents()).isEqualTo(store.table.extents());
            store.delete(extent.id());
        }
        assertThat(calls).isGreaterThan(20);
        recover();
    }

    @ParameterizedTest
    @EnumSource
    @Tag("slow")
    void shouldDrainAndDeleteWhileCallsThrowAtRandom(final Effect saveEffect) throws IOException {
        final List<Extent> extents = store.fill(30, FAST);
        store.delete(extents.getFirst().id());
        store.addDisk();
        store.server.require(store.server.removeChunk(store.operator, 1));
        final Random random = new Random(saveEffect.ordinal());
        effect = saveEffect;
        fails = _ -> random.nextInt(5) == 0;

        store.await("it is empty", () -> store.table.extentsOn(1).isEmpty());
        store.runFor(600_000);
        recover();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldCompleteAnAllocationOnlyOnceItsSaveIsConfirmed(final boolean prefetches) {
        if (prefetches) {
            store.enablePrefetching();
        }
        store.fill(1, FAST);
        store.runFor(5_000);
        fails = ApplicationCall.SAVE::equals;
        final CompletableFuture<Extent> notStored = store.allocate(FAST);
        store.runFor(2_000);
        effect = Effect.ONLY_IN_MEMORY;
        final CompletableFuture<Extent> inDoubt = store.allocate(FAST);
        store.runFor(5_000);

        assertThat(notStored.exceptionNow()).hasMessageContaining("database timeout");
        assertThat(inDoubt).isNotDone();
        store.assertNothingIsUnderCounted();
        recover();
        assertThat(store.table.extents()).hasSize(2).contains(inDoubt.resultNow());
    }

    @Test
    void shouldAllocateAgainIfASaveInDoubtWasNotStored() {
        fails = call -> (countdown += call == ApplicationCall.SAVE ? 1 : 0) > 0;
        final CompletableFuture<Extent> inDoubt = store.allocate(FAST);
        store.runFor(5_000);

        recover();
        assertThat(store.table.extents()).containsExactly(inDoubt.resultNow());
    }

    @Test
    void shouldApplyAStaleMarkAndARemovalThatThrewButWereStored() {
        final List<Extent> extents = store.fill(2, FAST);
        final Extent marked = extents.getFirst();
        effect = Effect.STORED;
        fails = EnumSet.of(ApplicationCall.SAVE, ApplicationCall.REMOVE)::contains;

        assertThatThrownBy(() -> store.keeper.markStale(
                        marked.id(), marked.currentChunks().getFirst(), store.nowNs()))
                .isInstanceOf(IOException.class);
        assertThatThrownBy(() -> store.delete(extents.getLast().id())).isInstanceOf(IOException.class);

        recover();
        assertThat(store.table.extents()).containsExactly(marked);
    }

    @Test
    void shouldRebuildAnExtentWhosePolicyCannotBeRead() {
        final int lost = store.fill(1, FAST).getFirst().currentChunks().getFirst();
        fails = ApplicationCall.POLICY::equals;
        disks.of(lost).isUp = false;

        store.await("it is rebuilt", store::isFullyRedundant);
        store.runFor(30_000);
        assertThat(new ClusterQueries(store.queries()).troubles())
                .extracting(TroubleRow::kind, TroubleRow::expected)
                .containsExactly(tuple(TroubleKind.CALLS_FAILING, (long) ApplicationCall.POLICY.value()));
    }

    @Test
    void shouldCallAListenerAgainWithTheLatestState() {
        store.runFor(3_000);
        fails = _ -> true;
        store.server.require(store.server.maintenance(store.operator, 1, true));
        store.server.require(store.server.maintenance(store.operator, 2, true));
        store.runFor(3_000);
        store.server.require(store.server.maintenance(store.operator, 2, false));
        store.runFor(3_000);

        recover();
        assertThat(leaseHints).containsEntry(1, false).containsEntry(2, true);
        assertThat(chunks).containsEntry(1, store.keeper.chunk(1)).containsEntry(2, store.keeper.chunk(2));
    }

    @Test
    void shouldKeepTheSegmentsUntilARemovalInDoubtIsDurable() {
        final long id = store.fill(1, FAST).getFirst().id();
        effect = Effect.ONLY_IN_MEMORY;
        fails = ApplicationCall.REMOVE::equals;

        assertThatThrownBy(() -> store.delete(id)).isInstanceOf(IOException.class);
        store.runFor(10_000);

        assertThat(disks.deletions).isZero();
        assertThatThrownBy(() -> store.delete(id)).isInstanceOf(IOException.class);
        recover();
        assertThat(store.table.asOnDisk().extents()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldAnswerStopChecksForBothLayoutsWhileASaveIsInDoubt(final boolean converts) {
        policy = ExtentPolicy.NONE;
        final CompletableFuture<Extent> allocation =
                store.allocate(ExtentKind.replicas(FAST.spaceClass(), Store.MIB, 1));
        store.await("it is allocated", allocation::isDone);
        final long id = allocation.resultNow().id();
        final List<Integer> before = store.extent(id).currentChunks();
        if (converts) {
            policy = ExtentPolicy.of(CODED);
            store.keeper.policyChanged(id);
        } else {
            store.server.require(store.server.removeChunk(store.operator, before.getFirst()));
        }
        store.await("it runs", () -> store.keeper.isCopying(id));
        effect = Effect.STORED;
        fails = ApplicationCall.SAVE::equals;
        store.runFor(10_000);
        final List<Integer> added = store.extent(id).currentChunks().stream()
                .filter(chunk -> !before.contains(chunk))
                .toList();

        assertThat(mayStop(added)).isEqualTo(StopAnswer.NO);
        assertThat(mayStop(before)).isEqualTo(StopAnswer.NO);
        recover();
        assertThat(mayStop(before)).isEqualTo(StopAnswer.YES);
    }

    private StopAnswer mayStop(final List<Integer> nodes) {
        store.checkStop(1, StopMode.CHECK, nodes);
        store.runFor(5_000);
        return store.checkStop(1, StopMode.CHECK, nodes).answer();
    }

    @ParameterizedTest
    @EnumSource(names = {"SAVE", "LOOKUP", "POLICY"})
    void shouldRethrowAnErrorWithoutStrandingTheExtent(final ApplicationCall broken) {
        final long id = store.fill(1, FAST).getFirst().id();
        policy = ExtentPolicy.of(CODED);
        store.keeper.policyChanged(id);
        store.await("it sinks", () -> store.keeper.isCopying(id));
        fails = call -> {
            if (call == broken && disks.running.isEmpty()) {
                throw new NoClassDefFoundError("driver");
            }
            return false;
        };

        assertThatThrownBy(() -> store.runFor(10_000)).isInstanceOf(NoClassDefFoundError.class);

        recover();
        assertThat(store.extent(id).kind()).isEqualTo(CODED);
    }
}
