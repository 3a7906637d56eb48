package io.stowage.testkit.replicas;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stowage.client.StowageException;
import io.stowage.client.keeper.ExtentKind;
import io.stowage.client.keeper.ExtentPolicy;
import io.stowage.client.keeper.SegmentReply;
import io.stowage.client.keeper.SegmentRequest.Operation;
import io.stowage.client.keeper.ShardWrite;
import java.io.IOException;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the order and the limits of requests, and how their futures complete. */
class ReplicaOrderTest extends ReplicaFixture {
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldApplyOverlappingRequestsInTheOrderOfTheCalls(final boolean isTableAsync) {
        isAsync = isTableAsync;
        restart();
        final long id = allocate(KIND);

        final var before = startRead(id, 0, 4);
        final var _ = write(id, 0, "aaa");
        final var between = startRead(id, 0, 4);
        final var _ = write(id, 1, "b");
        final var after = startRead(id, 0, 4);

        assertThat(stowage.await(after)).isEqualTo("aba.");
        assertThat(before).isCompletedWithValue("....");
        assertThat(between).isCompletedWithValue("aaa.");
        assertReplicas(id, "aba");
    }

    @Test
    void shouldSendToAllReplicasOfAllExtentsAtOnceButOneWriteForEach() {
        final long one = written("1");
        final long other = written("2");
        network.holds = FaultyNetwork::isWrite;

        final var _ = CompletableFuture.allOf(write(one, 0, "a"), write(one, 9, "b"), write(other, 0, "c"));
        advance(1);

        assertThat(network.held).map(held -> text(held.request().data())).containsExactly("a", "a", "a", "c", "c", "c");
    }

    @Test
    void shouldReadBesideAWriteToAnotherRange() {
        final long id = written("old");
        final int slow = chunks(id).getFirst();
        network.holds = request -> request.chunk() == slow && FaultyNetwork.isWrite(request);
        final var write = write(id, 10, "new");
        final var overlapping = startRead(id, 12, 1);

        for (int i = 0; i < 6; i++) {
            assertThat(read(id, 0, 3)).isEqualTo("old");
        }

        assertThat(network.chunksRead()).hasSize(6);
        assertThat(write).isNotDone();
        assertThat(stowage.await(overlapping)).isEqualTo("w");
    }

    @Test
    void shouldSpreadReadsAndPreferTheAttachedNode() {
        final long id = written("a");
        IntStream.range(0, 9).forEach(_ -> read(id, 0, 1));
        assertThat(chunks(id)).allMatch(chunk -> Collections.frequency(network.chunksRead(), chunk) == 3);

        final int local = chunks(id).getLast();
        table.policy = ExtentPolicy.of(KIND)
                .attachedTo(Objects.requireNonNull(keeper.location(local)).node());
        network.sent.clear();
        IntStream.range(0, 3).forEach(_ -> read(id, 0, 1));

        assertThat(network.chunksRead()).containsExactly(local, local, local);
    }

    @Test
    void shouldLimitEachExtentToAQuarterOfTheQueueAndKeepTheLastForFirstRequests() {
        settings = context -> context.maxQueuedBytes(16 * (16 << 10));
        restart();
        final List<Long> hung = List.of(written("a"), written("b"), written("c"), written("d"));
        final long healthy = written("e");
        network.holds = request -> hung.contains(request.extent());

        final List<Long> admitted = hung.stream()
                .map(id -> IntStream.range(0, 100)
                        .filter(_ -> !write(id, 0, "x").isDone())
                        .count())
                .toList();

        assertThat(admitted).containsExactly(4L, 4L, 4L, 1L);
        assertThat(failureOf(write(hung.getFirst(), 0, "x")))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("maxQueuedBytes");
        stowage.await(write(healthy, 0, "f"));
        network.heal();
        advance(15);
        stowage.await(write(hung.getFirst(), 0, "y"));
    }

    @Test
    void shouldRefuseBadRanges() {
        final long id = written("a");

        assertThatThrownBy(() -> replicas.read(id, -1, 1)).isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> replicas.write(id, Long.MAX_VALUE, new byte[1]))
                .isInstanceOf(IllegalArgumentException.class);
        assertThat(failureOf(write(id, SIZE - 1, "ab"))).isInstanceOf(IllegalArgumentException.class);
        assertThat(failureOf(replicas.read(id, SIZE, 1))).isInstanceOf(IllegalArgumentException.class);
        assertThat(failureOf(write(id + 1, 0, "a"))).hasMessageContaining("not allocated");
        assertThat(read(id + 1, 0, 2)).isEqualTo("..");
    }

    @Test
    void shouldLeaveShardsToTheApplicationInTurn() {
        final long replicated = written("a");
        final long id = allocate(ExtentKind.erasureCode(THIN, SIZE, 2, 1));
        assertThat(List.of(failureOf(write(id, 0, "a")), failureOf(replicas.read(id, 0, 1))))
                .allMatch(failure -> failure instanceof UnsupportedOperationException)
                .allMatch(failure -> String.valueOf(failure.getMessage()).contains("erasure-coded"));
        assertThat(failureOf(replicas.beginShardWrite(replicated, 0, 1)))
                .isInstanceOf(UnsupportedOperationException.class);

        final ShardWrite first = stowage.await(replicas.beginShardWrite(id, 0, 2 * SIZE));
        replicas.beginShardWrite(id, 0, 1).cancel(false);
        final var second = replicas.beginShardWrite(id, 9, 1);
        advance(5);
        assertThat(second).isNotDone();
        first.close();

        assertThat(first.generation()).isGreaterThan(extent(replicated).generation());
        assertThat(stowage.await(second).generation()).isGreaterThan(first.generation());
        assertThat(second.join().token().sequence()).isGreaterThan(first.token().sequence());
    }

    @Test
    void shouldCloseATurnThatIsCancelledWhileItIsBeingGranted() {
        final ExtentKind kind = ExtentKind.erasureCode(THIN, SIZE, 2, 1);
        final long one = allocate(kind);
        final long other = allocate(kind);
        final var first = replicas.beginShardWrite(one, 0, 1);
        final var cancelled = replicas.beginShardWrite(other, 0, 1);

        stowage.await(first.thenRun(() -> cancelled.cancel(false)));
        assertThat(cancelled).isCancelled();

        stowage.await(replicas.beginShardWrite(other, 0, 1)).close();
    }

    @Test
    void shouldDropACancelledWriteThatHasNotBeenSent() {
        final long id = written("a");
        final var first = write(id, 0, "b");
        write(id, 1, "c").cancel(false);

        assertThat(read(id, 0, 2)).isEqualTo("b.");
        assertThat(first).isCompleted();
    }

    @Test
    void shouldCompleteFuturesInThePollWhateverThreadReplies() throws InterruptedException {
        final long id = written("a");
        network.holds = request -> request.operation() == Operation.READ;
        final var completer = replicas.read(id, 0, 1).thenApply(_ -> Thread.currentThread());
        stowage.await("the read is sent", () -> !network.held.isEmpty());
        final FaultyNetwork.Held held = network.held.getFirst();
        final SegmentReply reply = stowage.await(newNetwork().send(held.chunk(), held.request()));

        Thread.ofPlatform().start(() -> held.future().complete(reply)).join();

        assertThat(completer).isNotDone();
        assertThat(stowage.await(completer)).isSameAs(Thread.currentThread());
    }

    @Test
    void shouldLetCallbacksCallBackIn() {
        final long id = written("a");
        final var chain = write(id, 1, "b")
                .thenCompose(_ -> write(id, 2, "c"))
                .thenCompose(_ -> startRead(id, 0, 3))
                .thenCompose(text -> keeper.deleteAsync(id).thenApply(_ -> text));

        assertThat(stowage.await(chain)).isEqualTo("abc");
    }

    @Test
    void shouldFailEveryRequestWhenACallbackClosesTheKeeper() {
        final long id = written("a");
        final long hung = written("b");
        network.holds = request -> request.extent() == hung;
        final var sent = write(hung, 0, "c");
        final var queued = replicas.read(hung, 0, 1);

        stowage.await(write(id, 0, "d").thenRun(keeper::close));

        assertThat(List.of(sent, queued, write(id, 0, "e")))
                .allMatch(future -> future.isDone() && future.exceptionNow() instanceof StowageException);
        assertThat(network.held).hasSize(3).allMatch(held -> held.future().isCancelled());
    }

    @Test
    void shouldTreatAThrowingTransportAsAFailedReplica() {
        final long id = written("a");
        final int broken = chunks(id).getFirst();
        network.refuses = request -> {
            if (request.chunk() == broken) {
                throw new IllegalStateException("no route");
            }
            return false;
        };

        stowage.await(write(id, 0, "b"));

        assertThat(chunks(id)).doesNotContain(broken);
        assertThat(stowage.errors()).anyMatch(error -> error.toString().contains("no route"));
    }
}
