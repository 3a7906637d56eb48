package io.stowage.testkit.replicas;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.client.keeper.SegmentReply;
import io.stowage.client.keeper.SegmentRequest.Operation;
import io.stowage.codecs.Tier;
import io.stowage.testkit.replicas.StoreTable.Commits;
import java.io.IOException;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests reads and writes while disks, the network or the table fail. */
class ReplicaFailureTest extends ReplicaFixture {
    @Test
    void shouldLetAHungDiskDelayOnlyItsOwnExtentsOnce() {
        final long id = written("a");
        final int hung = chunks(id).getFirst();
        long other;
        do {
            other = written("b");
        } while (chunks(other).contains(hung));
        network.holds = request -> request.chunk() == hung;

        final var delayed = write(id, 0, "c");
        stowage.await(write(other, 0, "d"));
        assertThat(delayed).isNotDone();
        stowage.await(delayed);
        final var next = write(id, 0, "e");
        advance(1);

        assertThat(next).isCompleted();
        assertThat(chunks(id)).doesNotContain(hung);
        assertThat(network.held.getFirst().future()).isCancelled();
    }

    @Test
    void shouldReadAnotherReplicaAndThenAvoidAHungDisk() {
        final long id = written("a");
        final int hung = chunks(id).getFirst();
        network.holds = request -> request.chunk() == hung;

        IntStream.range(0, 12).forEach(_ -> assertThat(read(id, 0, 1)).isEqualTo("a"));

        assertThat(network.chunksRead()).containsOnlyOnce(hung);
        assertThat(chunks(id)).contains(hung);
    }

    @Test
    void shouldRepairAReplicaThatAReadFindsMissing() {
        final long id = written("a");
        storage(chunks(id).getFirst(), Tier.CAPACITY).segments.clear();

        IntStream.range(0, 3).forEach(_ -> assertThat(read(id, 0, 1)).isEqualTo("a"));
        advance(20);

        assertThat(chunks(id)).hasSize(3);
        assertReplicas(id, "a");
    }

    @Test
    void shouldNotLetALateWriteOrItsReusedBufferChangeAnything() {
        final long id = written("a");
        final int slow = chunks(id).getFirst();
        network.holds = request -> request.chunk() == slow && FaultyNetwork.isWrite(request);
        final byte[] buffer = {'b'};
        final var write = replicas.write(id, 0, buffer);
        buffer[0] = 'X';
        stowage.await(write);
        network.heal();
        assertReplicas(id, "b");
        awaitRepair(id);
        stowage.await(write(id, 0, "c"));

        final SegmentReply late = stowage.await(network.deliver(network.held.getFirst()));

        assertThat(late.status()).isEqualTo(SegmentReply.Status.FENCED);
        assertReplicas(id, "c");
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 3})
    void shouldFinishAFailedWriteBeforeItsRangeIsRead(final int unreachable) {
        final long id = written("old-kept");
        final List<Integer> down = chunks(id).subList(0, unreachable);
        network.refuses = request -> down.contains(request.chunk()) && FaultyNetwork.isWrite(request);

        assertThat(failureOf(write(id, 0, "new")))
                .isInstanceOf(IOException.class)
                .hasMessageContainingAll("timed out", "needs 2 replicas", "connection refused");
        assertThat(chunks(id)).containsAll(down);
        assertThat(read(id, 4, 4)).isEqualTo("kept");
        final var read = startRead(id, 0, 3);
        advance(3);
        assertThat(read).isNotDone();
        network.heal();

        assertThat(stowage.await(read)).isEqualTo("new");
        assertThat(chunks(id)).hasSize(3);
        assertReplicas(id, "new-kept");
    }

    @Test
    void shouldRepairWritesThatWereTornOnEveryReplica() {
        final long id = written("old");
        chunks(id).forEach(chunk -> storage(chunk, Tier.CAPACITY).tearsWrites = true);
        network.refuses = request -> request.chunk() == chunks(id).getFirst();
        failureOf(write(id, 0, "new"));
        chunks(id).forEach(chunk -> storage(chunk, Tier.CAPACITY).tearsWrites = false);
        network.heal();

        stowage.await(write(id, 3, "er"));

        assertReplicas(id, "newer");
    }

    @Test
    void shouldFinishAWriteOnceLostReplicasAreRebuilt() {
        final long id = written("old");
        final List<Integer> lost = chunks(id).subList(0, 2);
        network.holds = request -> lost.contains(request.chunk());
        failureOf(write(id, 0, "new"));

        lost.forEach(chunk -> stowage.disk(chunk).lose());
        stowage.await("both are replaced", () -> Collections.disjoint(chunks(id), lost));
        awaitRepair(id);

        assertThat(read(id, 0, 3)).isEqualTo("new");
        assertReplicas(id, "new");
    }

    @Test
    void shouldSendNoWriteThatCannotReachAQuorum() {
        final long id = written("old");
        chunks(id).subList(0, 2).forEach(chunk -> stowage.disk(chunk).stop());
        advance(30);
        // Keeps the keeper from rebuilding one of them.
        network.refuses = request -> request.operation() == Operation.CREATE;

        failureOf(write(id, 0, "new"));

        assertThat(read(id, 0, 3)).isEqualTo("old");
    }

    @Test
    void shouldWriteToOneReplicaWithAQuorumOfOne() {
        settings = context -> context.writeQuorum(1);
        restart();
        final long id = written("old");
        final List<Integer> down = chunks(id).subList(0, 2);
        network.refuses = request -> down.contains(request.chunk());

        stowage.await(write(id, 0, "new"));

        assertThat(chunks(id)).doesNotContainAnyElementsOf(down);
    }

    @ParameterizedTest
    @EnumSource(names = {"HELD", "NOT_STORED", "UNCERTAIN"})
    void shouldAcknowledgeOnlyOnceTheStaleMarkIsDurable(final Commits outage) {
        final long id = written("old-kept");
        final long other = written("a");
        final int down = chunks(id).getFirst();
        network.refuses = request -> request.extent() == id && request.chunk() == down;
        table.commits = outage;

        final var write = write(id, 0, "new");
        advance(5);
        stowage.await(write(other, 0, "b"));
        assertThat(read(id, 4, 4)).isEqualTo("kept");
        assertThat(write).isNotDone();
        table.commits = Commits.STORED;
        stowage.await(write);

        assertThat(Objects.requireNonNull(table.onDisk(id)).currentChunks()).doesNotContain(down);
    }

    @ParameterizedTest
    @EnumSource(names = {"HELD", "NOT_STORED", "UNCERTAIN"})
    void shouldAcknowledgeAFirstWriteOnlyOnceItsGenerationIsDurable(final Commits outage) {
        final long id = allocate(KIND);
        table.commits = outage;

        final var first = write(id, 0, "a");
        final var second = write(id, 1, "b");
        advance(5);
        assertThat(read(id, 2, 1)).isEqualTo(".");
        assertThat(first).isNotDone();
        table.commits = Commits.STORED;
        stowage.await(second);

        assertThat(Objects.requireNonNull(table.onDisk(id)).generation()).isPositive();
        assertReplicas(id, "ab");
    }

    @Test
    void shouldNotCountAPauseOfTheProcessAgainstTheDisks() {
        final long id = written("a");
        network.holds = FaultyNetwork::isWrite;
        final var write = write(id, 0, "b");
        stowage.await("the write is sent", () -> network.held.size() == 3);
        network.heal();
        network.held.subList(1, 3).forEach(held -> stowage.await(network.deliver(held)));

        pause(7);
        advance(1);
        stowage.await(network.deliver(network.held.getFirst()));
        stowage.await(write);

        assertThat(stowage.errors()).noneMatch(error -> error.toString().contains("has not replied"));
    }

    @Test
    void shouldFailAtOnceForALostExtentAndContinueAfterItsSalvage() {
        final long id = written("old");
        final int outdated = chunks(id).getFirst();
        network.refuses = request -> request.chunk() == outdated && FaultyNetwork.isWrite(request);
        // Keeps the keeper from repairing it.
        network.holds = request -> request.operation() == Operation.CREATE;
        stowage.await(write(id, 0, "new"));
        chunks(id).forEach(chunk -> stowage.disk(chunk).lose());
        stowage.await("it is lost", () -> keeper.lostExtents().contains(id));
        network.heal();

        assertThat(failureOf(write(id, 0, "any"))).hasMessageContaining("it is lost");
        assertThat(failureOf(replicas.read(id, 0, 1))).hasMessageContaining("it is lost");
        advance(40);
        assertThat(stowage.await(keeper.salvageAsync(id))).isTrue();

        assertThat(read(id, 0, 3)).isEqualTo("old");
        stowage.await(write(id, 3, "er"));
        assertReplicas(id, "older");
    }

    @Test
    void shouldEndTheRequestsOfADeletedExtentAndLeaveNoSegment() {
        final long id = allocate(KIND);
        final List<Integer> chunks = chunks(id);
        network.holds = request -> FaultyNetwork.isWrite(request) && request.chunk() != chunks.getFirst();
        final var sent = write(id, 0, "a");
        final var queued = write(id, 0, "b");
        advance(1);

        stowage.await(keeper.deleteAsync(id));

        assertThat(List.of(failureOf(sent), failureOf(queued)))
                .allMatch(failure -> String.valueOf(failure.getMessage()).contains("deleted"));
        advance(30);
        network.held.forEach(late -> stowage.await(network.deliver(late)));
        assertThat(chunks)
                .allMatch(chunk -> storage(chunk, Tier.CAPACITY).segments.isEmpty());
    }
}
