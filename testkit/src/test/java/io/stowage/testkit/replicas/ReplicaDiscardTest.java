package io.stowage.testkit.replicas;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.client.keeper.ExtentKind;
import io.stowage.client.keeper.SegmentRequest;
import io.stowage.client.keeper.SegmentRequest.Operation;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Tests the discard of ranges. */
class ReplicaDiscardTest extends ReplicaFixture {
    private static final int MIB = 1 << 20;

    @Test
    void shouldTakeEffectInTheOrderOfTheCalls() {
        final long id = written("abcdef");

        final CompletableFuture<String> before = startRead(id, 0, 6);
        final CompletableFuture<Void> discard = replicas.discard(id, 1, 4);
        final var _ = write(id, 2, "x");

        assertThat(read(id, 0, 6)).isEqualTo("a.x..f");
        assertThat(before).isCompletedWithValue("abcdef");
        assertThat(discard).isCompleted();
        assertReplicas(id, "a.x..f");
    }

    @Test
    void shouldDivideALongRangeAndSendNoZeros() {
        final long id = allocate(ExtentKind.replicas(THIN, 10 * MIB, 3));
        stowage.await(write(id, 0, "ab"));
        stowage.await(write(id, 9 * MIB - 1, "yz"));

        stowage.await(replicas.discard(id, 1, 9 * MIB - 1));

        assertThat(read(id, 0, 2) + read(id, 9 * MIB - 1, 2)).isEqualTo("a..z");
        assertThat(network.sent)
                .filteredOn(sent -> sent.operation() == Operation.DISCARD
                        && sent.chunk() == chunks(id).getFirst())
                .allMatch(sent -> sent.data().length == 0)
                .map(SegmentRequest::length)
                .containsExactly(4L * MIB - 1, 4L * MIB, (long) MIB);
    }

    @Test
    void shouldDiscardNothingIfTheRangeExceedsTheExtent() {
        final long id = allocate(ExtentKind.replicas(THIN, 10 * MIB, 3));
        stowage.await(write(id, 0, "kept"));

        assertThat(failureOf(replicas.discard(id, 0, 11 * MIB))).hasMessageContaining("the range ends at byte");

        assertThat(read(id, 0, 4)).isEqualTo("kept");
    }

    @Test
    void shouldReachTheDestinationOfARunningCopy() {
        final long id = written("abcdef");
        final int lost = chunks(id).getFirst();
        network.holds = request -> request.operation() == Operation.READ && request.offset() == SIZE - SIZE / 16;
        stowage.disk(lost).lose();
        stowage.await("the copy reads its last block", () -> !network.held.isEmpty());

        final CompletableFuture<Void> discard = replicas.discard(id, 0, 4);
        stowage.await(discard);
        network.heal();
        stowage.await(network.deliver(network.held.getFirst()));

        awaitRepair(id);
        assertReplicas(id, "....ef");
    }
}
