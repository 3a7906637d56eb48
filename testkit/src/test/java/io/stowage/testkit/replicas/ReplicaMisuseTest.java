package io.stowage.testkit.replicas;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.client.StowageException;
import io.stowage.client.keeper.ExtentKind;
import io.stowage.client.keeper.ExtentPolicy;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** Tests calls that race with a deletion, a close or a poll, and an id that is used twice. */
class ReplicaMisuseTest extends ReplicaFixture {
    @Test
    void shouldFinishTheWritesInFlightWhenClosed() {
        final long id = written("old");

        final List<CompletableFuture<Void>> writes = List.of(write(id, 0, "new"), write(id, 3, "er"));
        keeper.close();

        assertThat(writes).allSatisfy(write -> assertThat(write).isCompleted());
        assertReplicas(id, "newer");
    }

    @Test
    void shouldCloseAlthoughAWriteCannotFinish() {
        final long id = written("old");
        network.holds = FaultyNetwork::isWrite;

        final CompletableFuture<Void> write = write(id, 0, "new");
        keeper.close();

        assertThat(write.exceptionNow()).isInstanceOf(StowageException.class);
    }

    @Test
    void shouldNotReadZerosBecauseOfALaterDeletion() {
        final long id = written("old");
        network.holds = FaultyNetwork::isWrite;
        final var _ = write(id, 0, "new");

        final CompletableFuture<String> read = startRead(id, 0, 3);
        stowage.await(keeper.deleteAsync(id));

        assertThat(failureOf(read)).hasMessageContaining("it was deleted");
    }

    @Test
    void shouldRefuseAnExistingIdWithAnotherKind() {
        final ExtentKind larger = ExtentKind.replicas(THIN, 2L * SIZE, 3);
        final var first = keeper.allocate(1, KIND);

        assertThat(failureOf(keeper.allocate(1, larger))).hasMessageContaining("another kind");
        stowage.await(first);
        assertThat(failureOf(keeper.allocate(1, larger))).hasMessageContaining("another kind");
        assertThat(stowage.await(keeper.allocate(1, KIND))).isEqualTo(extent(1));
    }

    @Test
    void shouldAcceptTheKindThatAnExtentIsStillToBeConvertedTo() {
        final long id = written("a");
        final ExtentKind wider = ExtentKind.replicas(THIN, SIZE, 4);
        table.policy = ExtentPolicy.of(wider);

        assertThat(stowage.await(keeper.allocate(id, wider)).id()).isEqualTo(id);
    }

    @Test
    void shouldRefuseACallDuringThePollOfAnotherThread() {
        final long id = written("a");

        final CompletableFuture<?> duringPoll = write(id, 0, "b")
                .thenRun(() -> CompletableFuture.supplyAsync(() -> List.of(replicas.read(id, 0, 1)))
                        .join());

        assertThat(failureOf(duringPoll)).hasMessageContaining("the keeper is not thread-safe");
        assertThat(stowage.await(CompletableFuture.supplyAsync(() -> List.of(startRead(id, 0, 1)))
                        .join()
                        .getFirst()))
                .as("threads may take turns")
                .isEqualTo("b");
    }
}
