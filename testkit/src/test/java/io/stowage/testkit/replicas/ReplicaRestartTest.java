package io.stowage.testkit.replicas;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import io.stowage.client.StowageException;
import io.stowage.client.keeper.ExtentKeeper;
import io.stowage.client.keeper.SegmentReply;
import io.stowage.client.keeper.SegmentRequest.Operation;
import io.stowage.codecs.Tier;
import io.stowage.testkit.replicas.StoreTable.Commits;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests crashes, takeovers and the generations across them. */
class ReplicaRestartTest extends ReplicaFixture {
    /** Crashes during a write that has reached only the first replica, and returns that chunk. */
    private int interruptWrite(final long id, final int offset, final String text) {
        final int reached = chunks(id).getFirst();
        network.holds = request -> FaultyNetwork.isWrite(request) && request.chunk() != reached;
        final long before = segment(id, reached).generation;
        final var _ = write(id, offset, text);
        stowage.await("one replica has the write", () -> segment(id, reached).generation > before);
        return reached;
    }

    /** Restarts without the listings from which the keeper would settle the difference by itself. */
    private void restartUnlisted(final List<Integer> unreachable) {
        final FaultyNetwork next = newNetwork();
        next.refuses = request -> request.operation() == Operation.LIST || unreachable.contains(request.chunk());
        restart(next);
    }

    @Test
    void shouldReadAndWriteWhileTheTableIsBehindTheDisks() {
        final long id = written("a");
        stowage.await(write(id, 1, "b"));

        restartUnlisted(List.of());

        assertThat(read(id, 0, 2)).isEqualTo("ab");
        stowage.await(write(id, 2, "c"));
        assertThat(chunks(id)).hasSize(3);
        assertReplicas(id, "abc");
    }

    @Test
    void shouldNotHideAnInterruptedWriteBehindTheNext() {
        final long id = written("old");
        interruptWrite(id, 0, "new");
        restartUnlisted(List.of());

        final var write = write(id, 3, "er");
        advance(2);
        network.heal();
        stowage.await(write);

        assertReplicas(id, "older");
    }

    @Test
    void shouldNotGoBackOnceAnInterruptedWriteHasBeenRead() {
        final long id = written("old");
        final int reached = interruptWrite(id, 0, "new");
        final List<Integer> others = chunks(id).subList(1, 3);
        restartUnlisted(others);
        assertThat(read(id, 0, 3)).isEqualTo("new");

        restartUnlisted(List.of(reached));

        assertThat(failureOf(replicas.read(id, 0, 3))).isInstanceOf(IOException.class);
        network.heal();
        assertThat(read(id, 0, 3)).isEqualTo("new");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldReturnOneVersionWhileTheReplicasDiffer(final boolean isListed) {
        final long id = written("o");
        stowage.await(write(id, 1, "ld"));
        interruptWrite(id, 0, "new");

        if (isListed) {
            restart();
        } else {
            restartUnlisted(List.of());
        }

        for (int i = 0; i < 6; i++) {
            assertThat(read(id, 0, 3)).isEqualTo("old");
            advance(1);
        }
    }

    @Test
    void shouldDecideBeforeTheFirstReadIfAMajorityHasTheInterruptedWrite() {
        final long id = written("old");
        final int missed = chunks(id).getFirst();
        network.holds = request -> FaultyNetwork.isWrite(request) && request.chunk() == missed;
        final var _ = write(id, 0, "new");
        advance(1);

        restartUnlisted(List.of());

        assertThat(IntStream.range(0, 3).mapToObj(_ -> read(id, 0, 3))).containsOnly("new");
        network.heal();
        awaitRepair(id);
        assertReplicas(id, "new");
    }

    @Test
    void shouldProbeOnceAndNotWaitForAHungReplica() {
        final long id = written("old");
        final int hung = chunks(id).getFirst();
        restartUnlisted(List.of());
        advance(6);
        network.holds = request -> request.chunk() == hung && request.length() == 0;

        final List<CompletableFuture<String>> reads = List.of(startRead(id, 0, 3), startRead(id, 0, 3));
        advance(1);

        assertThat(reads).allSatisfy(read -> assertThat(read).isCompletedWithValue("old"));
        assertThat(read(id, 0, 3)).isEqualTo("old");
        assertThat(network.sent)
                .filteredOn(request -> request.operation() == Operation.READ && request.length() == 0)
                .hasSize(3);
    }

    @Test
    void shouldKeepTheMajorityIfTheOnlyReplicaOfAnInterruptedWriteIsLost() {
        final long id = written("o");
        stowage.await(write(id, 1, "ld"));
        final List<Integer> majority = chunks(id).subList(1, 3);
        final int reached = interruptWrite(id, 0, "new");
        final FaultyNetwork next = newNetwork();
        next.refuses = request -> request.operation() == Operation.CREATE;
        restart(next);
        advance(3);
        assertThat(chunks(id)).isEqualTo(majority);

        stowage.disk(reached).lose();
        network.heal();

        assertThat(read(id, 0, 3)).isEqualTo("old");
        awaitRepair(id);
        assertReplicas(id, "old");
    }

    @Test
    void shouldGiveUpAnUnreachableReplicaBeforeWritingPastIt() {
        final long id = written("old");
        final int reached = interruptWrite(id, 0, "one");
        restartUnlisted(List.of(reached));
        table.commits = Commits.HELD;

        final var write = write(id, 0, "two");
        advance(3);

        assertThat(network.sent).noneMatch(FaultyNetwork::isWrite);
        table.commits = Commits.STORED;
        stowage.await(write);
        assertReplicas(id, "two");
    }

    /** The keeper forgets what a listing has shown if that disk stops answering. */
    @Test
    void shouldFindAnInterruptedFirstWriteThatTheListingsDoNotShow() {
        final long id = allocate(KIND);
        final int reached = chunks(id).getFirst();
        network.holds = request -> FaultyNetwork.isWrite(request) && request.chunk() != reached;
        final var _ = write(id, 0, "one");
        final Map<Long, MemoryStorage.Stored> disk = storage(reached, Tier.CAPACITY).segments;
        stowage.await("one replica has the write", () -> disk.containsKey(id));
        final MemoryStorage.Stored unfinished = Objects.requireNonNull(disk.remove(id));
        restart();
        advance(2);
        disk.put(id, unfinished);

        stowage.await(write(id, 3, "two"));

        assertReplicas(id, "...two");
    }

    @Test
    void shouldRejectTheLateWritesOfAPredecessor() {
        final long id = written("old");
        final FaultyNetwork old = network;
        old.holds = FaultyNetwork::isWrite;
        final var _ = write(id, 0, "new");
        stowage.await("the write is sent", () -> old.held.size() == 3);

        restart();

        assertThat(old.held).allMatch(late -> stowage.await(old.deliver(late)).status() == SegmentReply.Status.FENCED);
        assertThat(read(id, 0, 3)).isEqualTo("old");
    }

    @Test
    void shouldServeNothingAfterATakeoverThatTheServerCannotReport() {
        final long id = written("old");
        final long unwritten = allocate(KIND);
        final long unallocated = unwritten + 1;
        advance(2);
        final ExtentKeeper replaced = keeper;
        final StoreTable oldTable = table;
        restart();
        assertThat(allocate(KIND)).isEqualTo(unallocated);
        List.of(id, unwritten, unallocated).forEach(each -> stowage.await(write(each, 0, "new")));
        stowage.stopServer();
        stowage.onTick(replaced::poll);
        advance(10);

        // One poll starts them all, so each is refused by a daemon.
        final List<CompletableFuture<?>> requests = List.of(
                replaced.replicas().read(id, 0, 1),
                replaced.replicas().read(unwritten, 0, 1),
                replaced.replicas().read(unallocated, 0, 1),
                replaced.replicas().write(id, 1, new byte[1]));
        advance(5);
        assertThat(requests).noneMatch(CompletableFuture::isDone);
        stowage.startServer();

        assertThat(requests).allMatch(request -> failureOf(request) instanceof StowageException);
        assertThat(Objects.requireNonNull(oldTable.extent(id)).currentChunks()).hasSize(3);
        assertReplicas(id, "new");
    }

    /** The old keeper still reaches one disk, which its successor cannot fence. */
    @Test
    void shouldReadNothingOldOnAMachineThatIsCutOff() {
        final long id = written("old");
        final long unallocated = id + 1;
        final int own = chunks(id).getFirst();
        advance(2);
        final ExtentKeeper replaced = keeper;
        network.refuses = request -> request.chunk() != own;
        final FaultyNetwork next = newNetwork();
        next.refuses = request -> request.chunk() == own;
        restart(next);
        assertThat(allocate(KIND)).isEqualTo(unallocated);
        stowage.stopServer();
        stowage.onTick(replaced::poll);

        List.of(id, unallocated).forEach(each -> stowage.await(write(each, 0, "new")));

        for (final long each : List.of(id, unallocated)) {
            assertThat(failureOf(replaced.replicas().read(each, 0, 3))).hasMessageContaining("has not been replaced");
        }
    }

    @Test
    void shouldServeAnInterruptedWriteOnlyWhenThePredecessorCannotMissIt() {
        final long id = written("old");
        final int own = chunks(id).getFirst();
        network.holds = request -> FaultyNetwork.isWrite(request) && request.chunk() == own;
        final var _ = write(id, 0, "new");
        advance(1);
        final FaultyNetwork cutOff = newNetwork();
        cutOff.refuses = request -> request.operation() == Operation.LIST
                || (request.chunk() != own && request.operation() != Operation.FENCE);
        restart(cutOff);
        advance(6);
        assertThat(read(id, 0, 3)).isEqualTo("old");
        cutOff.refuses = request -> request.chunk() != own;
        final ExtentKeeper replaced = keeper;
        restartUnlisted(List.of(own));
        stowage.stopServer();
        stowage.onTick(replaced::poll);

        assertThat(read(id, 0, 3)).isEqualTo("new");

        assertThat(failureOf(replaced.replicas().read(id, 0, 3))).hasMessageContaining("has not been replaced");
    }

    @Test
    void shouldKeepTheMajorityIfOneOfItIsListedLate() {
        final long id = written("o");
        stowage.await(write(id, 1, "ld"));
        final int late = chunks(id).getLast();
        interruptWrite(id, 0, "new");
        final FaultyNetwork next = newNetwork();
        next.refuses = request -> request.chunk() == late;
        restart(next);
        advance(20);

        network.heal();
        advance(90);

        assertReplicas(id, "old");
        assertThat(chunks(id)).hasSize(3);
    }

    @Test
    void shouldUseAnExtentWhoseInterruptedFirstWriteReturnsOnAReplacedDisk() {
        final long id = allocate(KIND);
        final int reached = chunks(id).getFirst();
        network.holds = request -> FaultyNetwork.isWrite(request) && request.chunk() != reached;
        final var _ = write(id, 0, "new");
        advance(1);
        stowage.disk(reached).stop();
        restart();
        stowage.await("the replica is replaced", () -> extent(id).indexOf(reached) < 0);

        stowage.disk(reached).start();
        stowage.await("it is listed", () -> keeper.unknownExtents().contains(id));

        assertThat(read(id, 0, 3)).isEqualTo("...");
        stowage.await(write(id, 0, "next"));
        assertReplicas(id, "next");
    }

    @Test
    void shouldNotReadZerosIfAWholeSetOfReplicasHasDataThatTheTableLacks() {
        final long id = allocate(KIND);
        final long source = written("data");
        chunks(id).forEach(chunk -> {
            final MemoryStorage.Stored stray = new MemoryStorage.Stored(chunk);
            stray.generation = extent(source).generation();
            storage(chunk, Tier.PERFORMANCE).segments.put(id, stray);
        });

        restart();
        advance(90);

        assertThat(failureOf(replicas.read(id, 0, 1))).hasMessageContaining("it is unknown");
    }

    @Test
    void shouldConfirmADeletionOnlyWhenThePredecessorCannotReadTheExtent() {
        final long id = written("old");
        final int own = chunks(id).getFirst();
        advance(2);
        final ExtentKeeper replaced = keeper;
        network.refuses = request -> request.chunk() != own;
        final FaultyNetwork next = newNetwork();
        next.refuses = request -> request.chunk() == own;
        restart(next);
        stowage.stopServer();
        stowage.onTick(replaced::poll);

        assertThatIOException().isThrownBy(() -> keeper.delete(id)).withMessageContaining("may still read it");
        stowage.await(keeper.deleteAsync(id));

        assertThat(failureOf(replaced.replicas().read(id, 0, 3))).hasMessageContaining("has not been replaced");
    }

    @Test
    void shouldKeepReadingWithoutTheServerAndOneDisk() {
        final long id = written("old");
        final int down = chunks(id).getFirst();
        network.holds = request -> request.chunk() == down;
        stowage.stopServer();

        for (int i = 0; i < 20; i++) {
            advance(3);
            assertThat(read(id, 0, 3)).isEqualTo("old");
            assertThat(read(id + 1, 0, 3)).isEqualTo("...");
        }
    }

    @Test
    void shouldExceedTheClockAndEveryEarlierKeeperWithoutSeeingItsWrites() {
        final long microsIn2100 = 4_102_444_800_000_000L;
        final List<Long> generations = new ArrayList<>(List.of(microsIn2100));
        for (int start = 0; start < 3; start++) {
            final long id = written("a");
            generations.add(extent(id).generation());
            stowage.await(keeper.deleteAsync(id));
            advance(30);
            restart();
        }

        assertThat(generations).isSorted().doesNotHaveDuplicates();
    }

    @Test
    void shouldExceedAListedGenerationAndPassThatOnToASuccessor() {
        final long listed = 1L << 54;
        final long stray = written("a");
        chunks(stray).forEach(chunk -> segment(stray, chunk).generation = listed);
        restart();
        final long id = written("b");
        final long generation = extent(id).generation();
        List.of(stray, id).forEach(each -> stowage.await(keeper.deleteAsync(each)));
        advance(30);

        restart();

        assertThat(generation).isGreaterThan(listed);
        assertThat(extent(written("c")).generation()).isGreaterThan(generation);
    }

    @Test
    void shouldKeepGenerationsFromANanosecondClockToTheirExtent() {
        final long nanos = 1_800_000_000_000_000_000L;
        final long id = written("a");
        chunks(id).forEach(chunk -> segment(id, chunk).generation = nanos);
        restart();

        stowage.await(write(id, 1, "b"));

        assertThat(extent(id).generation()).isGreaterThan(nanos);
        assertThat(extent(written("c")).generation()).isLessThan(1L << 55);
        assertReplicas(id, "ab");
    }

    @Test
    void shouldNotReadAnExtentAsZerosWhoseDataTheTableLacks() {
        final long id = written("a");
        storage(chunks(id).getFirst(), Tier.CAPACITY)
                .segments
                .put(99L, segment(id, chunks(id).getFirst()));

        restart();

        assertThat(failureOf(replicas.read(99, 0, 1))).hasMessageContaining("it is unknown");
    }
}
