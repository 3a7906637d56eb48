package io.stowage.client.keeper.internal;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.client.frame.CommandIdentity;
import io.stowage.client.keeper.BlockCopier;
import io.stowage.client.keeper.Chunk;
import io.stowage.client.keeper.Copy;
import io.stowage.client.keeper.Disks;
import io.stowage.client.keeper.Extent;
import io.stowage.client.keeper.ExtentKind;
import io.stowage.client.keeper.ExtentPolicy;
import io.stowage.client.keeper.ExtentTable;
import io.stowage.client.keeper.Segment;
import io.stowage.client.keeper.StoredSegment;
import io.stowage.client.keeper.internal.basics.KeeperSettings;
import io.stowage.client.space.ExtentSettings;
import io.stowage.client.space.internal.ManagerProtocol;
import io.stowage.codecs.Role;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Counts the work of each poll, against a server that grants every copy at once. */
class KeeperSlicesTest {
    private static final int EXTENTS = 1_000;

    private final ScriptedServer server = new ScriptedServer();
    private final Store store = new Store();
    private final List<CompletableFuture<Long>> calls = new ArrayList<>();
    private Function<Copy, CompletableFuture<Long>> copier = _ -> pendingCall();
    private final Keeper keeper;
    private final ManagerProtocol protocol;
    private long leftovers;
    private long reads;
    private long saves;
    private long pollIntervalMs = 1;
    private long nowNs;

    KeeperSlicesTest() {
        final ExtentKind kind = ExtentKind.replicas(0, ScriptedServer.SEGMENT_BYTES, 3);
        final List<Segment> segments = List.of(new Segment(1, false), new Segment(2, false), new Segment(3, false));
        LongStream.range(0, EXTENTS).forEach(id -> store.extents.put(id, new Extent(id, kind, 0, segments)));
        final KeeperSettings settings = new KeeperSettings();
        settings.maxCopies = EXTENTS;
        keeper = new Keeper(store, store, settings, _ -> {});
        protocol = ManagerProtocol.create(
                new ExtentSettings(), keeper.ledger(), new CommandIdentity(Role.EXTENT_MANAGER, 1, 1), keeper.events());
        keeper.attach(protocol);
        protocol.onConnected(server);
    }

    @Test
    void shouldPlanTheRebuildOfALostChunkInSlices() {
        start();
        server.lose(1);

        assertThat(mostInAPoll(() -> keeper.status().repairs())).isEqualTo(16);
        assertThat(keeper.status().repairs()).isEqualTo(EXTENTS);
    }

    @Test
    void shouldCopyAnExtentAtRiskFirstAlthoughALaterSliceFindsIt() {
        final long atRisk = 100;
        final ExtentKind twoReplicas = ExtentKind.replicas(0, ScriptedServer.SEGMENT_BYTES, 2);
        store.extents.keySet().removeIf(id -> id > 2 * atRisk);
        store.extents.put(
                atRisk, new Extent(atRisk, twoReplicas, 0, List.of(new Segment(1, false), new Segment(2, false))));
        final List<Long> copied = new ArrayList<>();
        copier = copy -> {
            copied.add(copy.extent().id());
            return pendingCall();
        };
        start();
        server.lose(1);

        mostInAPoll(calls::size);

        assertThat(copied).hasSameSizeAs(store.extents.keySet()).startsWith(atRisk);
    }

    @Test
    void shouldStartGrantedCopiesInSlices() {
        start();
        server.lose(1);

        assertThat(mostInAPoll(calls::size)).isEqualTo(4);
        assertThat(calls).hasSize(EXTENTS);
    }

    @Test
    void shouldLetNoGrantExpireIfTheApplicationPollsSeldom() {
        start();
        pollIntervalMs = 100;
        server.lose(1);

        for (int i = 0; i < 90; i++) {
            poll();
        }

        assertThat(calls).hasSize(EXTENTS);
    }

    @Test
    void shouldSaveFinishedCopiesInSlices() {
        startAllCopies();
        calls.forEach(call -> call.complete(0L));

        assertThat(mostInAPoll(() -> saves)).isEqualTo(16);
        assertThat(saves).isEqualTo(EXTENTS);
    }

    @Test
    void shouldVisitFewWaitingCopiesButContinueOneAtOnceWhenItsStepEnds() {
        copier = copy -> copy.inBlocks((int) ScriptedServer.SEGMENT_BYTES, new PendingSteps());
        startAllCopies();

        assertThat(mostInAPoll(() -> reads)).isEqualTo(64);

        for (int copy = 0; copy < EXTENTS; copy += 100) {
            final int before = calls.size();
            calls.get(copy).complete(0L);
            poll();
            assertThat(calls).hasSize(before + 1);
        }
    }

    @Test
    void shouldSearchForBalanceMovesInSlices() {
        // The plan asks for less than half a segment, so that every extent is examined and none is moved.
        final ExtentKind large = ExtentKind.replicas(0, 4 * ScriptedServer.SEGMENT_BYTES, 3);
        start();
        store.extents.replaceAll((id, extent) -> new Extent(id, large, 0, extent.segments()));
        final long before = reads;
        server.balance(2, 1);

        assertThat(mostInAPoll(() -> reads)).isEqualTo(32);
        assertThat(reads - before).isGreaterThanOrEqualTo(EXTENTS);
    }

    @Test
    void shouldJudgeOrphansInSlices() {
        leftovers = EXTENTS;
        start();
        assertThat(keeper.status().leftovers()).isEqualTo(EXTENTS);

        // The keeper now gives up each one, without a deletion to wait for.
        server.lose(4);
        poll();
        calls.forEach(call -> call.complete(0L));

        assertThat(mostInAPoll(() -> -keeper.status().leftovers())).isBetween(32L, 32L + calls.size());
        assertThat(keeper.status().leftovers()).isZero();
    }

    @Test
    void shouldSendTheAllocationsThatHaveWaitedInSlices() {
        start();
        final ExtentPolicy policy = ExtentPolicy.of(ExtentKind.replicas(0, ScriptedServer.SEGMENT_BYTES, 3));
        final List<CompletableFuture<Extent>> waiting = LongStream.range(EXTENTS, 2 * EXTENTS)
                .mapToObj(id -> keeper.allocate(id, policy, nowNs))
                .toList();

        poll();

        assertThat(waiting).noneMatch(CompletableFuture::isDone);
        assertThat(protocol.requestsInFlight()).isEqualTo(256);
    }

    private void start() {
        mostInAPoll(() -> 0);
        assertThat(keeper.isReady()).isTrue();
    }

    private void startAllCopies() {
        start();
        server.lose(1);
        mostInAPoll(() -> 0);
        assertThat(calls).hasSize(EXTENTS);
    }

    /** Polls 1,500 times, and returns the most by which one poll has raised a count. */
    private long mostInAPoll(final LongSupplier count) {
        long most = 0;
        for (int i = 0; i < 1_500; i++) {
            final long before = count.getAsLong();
            poll();
            most = Math.max(most, count.getAsLong() - before);
        }
        return most;
    }

    private void poll() {
        nowNs += TimeUnit.MILLISECONDS.toNanos(pollIntervalMs);
        server.deliver(protocol, nowNs);
        protocol.poll(nowNs);
        keeper.poll(protocol, nowNs);
    }

    private CompletableFuture<Long> pendingCall() {
        calls.add(new CompletableFuture<>());
        return calls.getLast();
    }

    private final class PendingSteps implements BlockCopier {
        @Override
        public CompletableFuture<?> create() {
            return pendingCall();
        }

        @Override
        public CompletableFuture<Long> copyBlock(final long offset, final int length) {
            return pendingCall();
        }

        @Override
        public CompletableFuture<?> seal(final long generation) {
            return pendingCall();
        }
    }

    /** No extent was ever written, so the disks hold only the leftovers. */
    private final class Store implements ExtentTable, Disks {
        private final Map<Long, Extent> extents = new HashMap<>();

        @Override
        public Collection<Extent> extents() {
            return extents.values();
        }

        @Override
        public @Nullable Extent extent(final long id) {
            reads++;
            return extents.get(id);
        }

        @Override
        public void save(final Extent extent) {
            saves++;
            extents.put(extent.id(), extent);
        }

        @Override
        public void remove(final long id) {
            throw new AssertionError("nothing is deleted");
        }

        @Override
        public boolean wasDeleted(final long id) {
            return false;
        }

        @Override
        public CompletableFuture<Long> copy(final Copy copy) {
            return copier.apply(copy);
        }

        @Override
        public CompletableFuture<List<StoredSegment>> list(final Chunk chunk) {
            return CompletableFuture.completedFuture(LongStream.range(0, chunk.id() == 4 ? leftovers : 0)
                    .mapToObj(id -> new StoredSegment(id, 4, 0))
                    .toList());
        }

        @Override
        public CompletableFuture<?> delete(final Chunk chunk, final long extent) {
            return pendingCall();
        }
    }
}
