package io.stowage.testkit.replicas;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.client.keeper.SegmentRequest;
import java.io.IOException;
import org.junit.jupiter.api.Test;

/** Tests extents whose generation is far above those that the SDK issues. */
class ReplicaGenerationTest extends ReplicaFixture {
    @Test
    void shouldNotRepeatAGenerationOfAPredecessorAfterANanosecondClock() {
        final long id = writtenWithGeneration(1_800_000_000_000_000_000L);
        network.holds = FaultyNetwork::isWrite;
        final var _ = write(id, 1, "b");
        stowage.await("the write is sent", () -> !network.held.isEmpty());
        final SegmentRequest interrupted = network.held.getFirst().request();
        restart();

        stowage.await(write(id, 1, "c"));

        assertThat(extent(id).generation()).isGreaterThan(interrupted.generation());
        assertReplicas(id, "ac");
    }

    @Test
    void shouldRefuseAWriteAfterTheHighestGenerationAndServeTheOthers() {
        final long id = writtenWithGeneration(Long.MAX_VALUE);

        assertThat(failureOf(write(id, 1, "b"))).isInstanceOf(IOException.class).hasMessageContaining("too high");

        assertThat(read(id, 0, 2)).isEqualTo("a.");
        assertReplicas(written("c"), "c");
    }

    private long writtenWithGeneration(final long generation) {
        final long id = written("a");
        chunks(id).forEach(chunk -> segment(id, chunk).generation = generation);
        restart();
        return id;
    }
}
