package io.stowage.testkit.replicas;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.client.keeper.KeeperCounter;
import io.stowage.client.keeper.SegmentRequest.Operation;
import io.stowage.testkit.TestDisk;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests that a write which cannot reach its quorum has a replica rebuilt, and that nothing else is copied. */
class QuorumRebuildTest extends TwoRacksFixture {
    @ParameterizedTest
    @ValueSource(ints = {0, 20})
    void shouldCopyOnlyTheWrittenExtentWhileItsMainRackIsOff(final int secondsBeforeWrite) {
        final List<Long> ids = writtenIn("rack-1", 5);
        final long id = ids.getFirst();
        stowage.rack("rack-1").forEach(TestDisk::stop);
        advance(secondsBeforeWrite);

        assertThat(timeOf(write(id, 0, "new"))).isLessThan(Duration.ofSeconds(25 - secondsBeforeWrite));
        advance(120);

        assertThat(replicasIn(id, "rack-2")).hasSize(2);
        assertReplicas(id, "new");
        assertThat(copies()).isOne();

        stowage.rack("rack-1").forEach(TestDisk::start);
        awaitRepair(id);
        assertReplicas(id, "new");
        assertThat(replicasIn(id, "rack-1")).hasSize(1);
    }

    @Test
    void shouldMakeTheFirstWriteOfAnExtentWhoseMainRackIsOff() {
        final long id = allocate(KIND);
        stowage.rack(mainRack(id)).forEach(TestDisk::stop);
        advance(20);

        stowage.await(write(id, 0, "new"));

        assertThat(chunks(id)).hasSize(2);
        assertReplicas(id, "new");
    }

    @Test
    void shouldKeepTheAbsentReplicasCurrentUntilTheCopyIsSaved() {
        final long id = written("old");
        final List<Integer> before = chunks(id);
        final int lone = lone(id);
        final List<TestDisk> rack = stowage.rack(mainRack(id));
        rack.forEach(TestDisk::stop);
        advance(20);
        network.refuses = request -> request.operation() == Operation.CREATE;

        failureOf(write(id, 0, "new"));
        assertThat(keeper.counters().get(KeeperCounter.COPIES_FAILED)).isPositive();
        network.heal();
        advance(60);

        // No write waits any more.
        assertThat(copies()).isZero();
        assertThat(chunks(id)).isEqualTo(before);
        stowage.disk(lone).lose();
        rack.forEach(TestDisk::start);
        assertThat(read(id, 0, 3)).isEqualTo("old");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldReplaceADiskThatSendsKeepalivesButFailsWrites(final boolean hangs) {
        settings = context -> context.timeoutNs(Duration.ofMinutes(1).toNanos()).writeQuorum(3);
        restart();
        final long id = written("old");
        final int bad = chunks(id).getFirst();
        network.holds = request -> hangs && request.chunk() == bad;
        network.refuses = request -> !hangs && request.chunk() == bad;

        assertThat(timeOf(write(id, 0, "new"))).isGreaterThan(Duration.ofSeconds(30));

        assertThat(chunks(id)).hasSize(3).doesNotContain(bad);
        assertReplicas(id, "new");
    }

    @Test
    void shouldFinishAWriteWhoseMainRackOnlyTheServerReaches() {
        final long id = writtenIn("rack-1", 1).getFirst();
        network.refuses = request -> rackOf(request.chunk()).equals("rack-1");

        final var write = write(id, 0, "new");
        stowage.await("the write is answered", write::isDone);

        assertThat(read(id, 0, 3)).isEqualTo("new");
        assertThat(timeOf(write(id, 3, "er"))).isLessThan(Duration.ofSeconds(1));
    }

    private long copies() {
        return keeper.counters().get(KeeperCounter.COPIES_FINISHED);
    }
}
