package io.stowage.testkit.replicas;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.client.keeper.SegmentReply;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Tests that a bug in the application's transport costs one replica, and never aborts the keeper's poll. */
class BrokenTransportTest extends ReplicaFixture {
    @Test
    void shouldTreatAnErrorAsAFailedReplica() {
        final long id = written("a");
        final int broken = chunks(id).getFirst();
        network.refuses = request -> {
            if (request.chunk() == broken) {
                throw new NoClassDefFoundError("Codec");
            }
            return false;
        };

        stowage.await(write(id, 0, "b"));

        assertThat(chunks(id)).doesNotContain(broken);
        network.heal();
        awaitRepair(id);
        assertReplicas(id, "b");
    }

    @Test
    @SuppressWarnings("NullAway") // A decoder may leave out an empty field.
    void shouldReadAnotherReplicaAfterAReplyWithoutData() {
        final long id = written("a");
        network.holds = request -> request.extent() == id;
        final CompletableFuture<String> read = startRead(id, 0, 1);
        stowage.await("the read is sent", () -> !network.held.isEmpty());
        network.heal();

        network.held
                .getFirst()
                .future()
                .complete(new SegmentReply(SegmentReply.Status.OK, 1, extent(id).generation(), null, List.of()));

        assertThat(stowage.await(read)).isEqualTo("a");
    }
}
