package io.stowage.testkit.replicas;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.client.keeper.KeeperCounter;
import io.stowage.client.keeper.SegmentRequest;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The storage of this fixture takes one range at a time, so only adjacent writes are joined. */
class WriteBatchTest extends ReplicaFixture {
    @Test
    void shouldSendAdjacentWritesUnderOneGeneration() {
        final long id = written("-");
        network.sent.clear();

        stowage.await(CompletableFuture.allOf(write(id, 0, "a"), write(id, 1, "b"), write(id, 2, "c")));

        assertThat(writes(id)).map(request -> text(request.data())).containsExactly("abc");
        assertReplicas(id, "abc");
        assertThat(keeper.counters().get(KeeperCounter.WRITES)).isEqualTo(4);
    }

    @Test
    void shouldNotCarryAWritePastAReadOrAWriteThatItOverlaps() {
        final long id = written("---");

        final var first = write(id, 0, "a");
        final var read = startRead(id, 0, 3);
        final var others = CompletableFuture.allOf(write(id, 1, "bb"), write(id, 2, "c"));
        stowage.await(CompletableFuture.allOf(first, others));

        assertThat(stowage.await(read)).isEqualTo("a--");
        assertReplicas(id, "abc");
        assertThat(keeper.counters().get(KeeperCounter.READS)).isEqualTo(1);
    }

    @Test
    void shouldLetTheWritesOfCallbacksJoinOneThatWaits() {
        final long id = written("-");
        network.holds = FaultyNetwork::isWrite;
        final var first = write(id, 0, "a").thenCompose(_ -> write(id, 2, "c"));
        stowage.await("it is sent", () -> network.held.size() == 3);
        final var second = write(id, 1, "b");
        network.heal();
        network.sent.clear();

        for (final FaultyNetwork.Held held : network.held) {
            final var _ = network.deliver(held);
        }
        stowage.await(CompletableFuture.allOf(first, second));

        assertThat(writes(id)).map(request -> text(request.data())).containsExactly("bc");
    }

    @Test
    void shouldFinishAllJoinedWritesAfterAFailedAttempt() {
        final long id = written("-");
        network.refuses = FaultyNetwork::isWrite;
        final var all = CompletableFuture.allOf(
                IntStream.range(0, 4).mapToObj(at -> write(id, at, "w")).toArray(CompletableFuture<?>[]::new));
        advance(1);
        assertThat(all).isNotDone();

        network.heal();

        stowage.await(all);
        assertReplicas(id, "wwww");
    }

    private List<SegmentRequest> writes(final long id) {
        return network.sent.stream()
                .filter(request -> FaultyNetwork.isWrite(request)
                        && request.chunk() == chunks(id).getFirst())
                .toList();
    }
}
