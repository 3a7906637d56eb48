package io.stowage.testkit.replicas;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.client.keeper.ExtentKind;
import io.stowage.client.keeper.ExtentPolicy;
import io.stowage.client.keeper.SegmentRequest;
import io.stowage.client.keeper.SegmentRequest.Operation;
import io.stowage.client.space.SpaceClass;
import io.stowage.codecs.Priority;
import io.stowage.codecs.Provision;
import io.stowage.codecs.Tier;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** Tests the disks that the SDK makes of the requests. */
class ReplicaCopyTest extends ReplicaFixture {
    private static final int BLOCK = SIZE / 16;

    @Test
    void shouldCopyInBlocksWhileWritesContinue() {
        final long id = written("-".repeat(SIZE));
        final StringBuilder expected = new StringBuilder("-".repeat(SIZE));
        stowage.disk(chunks(id).getFirst()).drain();
        stowage.await("the copy begins", () -> keeper.isCopying(id));

        int writes = 0;
        for (; keeper.isCopying(id); writes++) {
            expected.setCharAt(writes % 16 * BLOCK, 'w');
            stowage.await(write(id, writes % 16 * BLOCK, "w"));
        }

        assertThat(writes).isGreaterThan(1);
        assertThat(chunks(id))
                .noneMatch(chunk -> Objects.requireNonNull(keeper.chunk(chunk)).isLeaving());
        assertReplicas(id, expected.toString());
    }

    @Test
    void shouldKeepTheCopyOfAThinSegmentThin() {
        final long id = written("a");
        final int lost = chunks(id).getFirst();

        stowage.disk(lost).lose();
        stowage.await("it is rebuilt", () -> extent(id).indexOf(lost) < 0);

        assertThat(chunks(id)).allMatch(chunk -> segment(id, chunk).data.length == 1);
    }

    @Test
    void shouldNotSealACopyWithTheGenerationOfAWriteThatItLacks() {
        final long id = written("old");
        final long generation = extent(id).generation();
        final List<Integer> before = chunks(id);
        final int lastBlock = SIZE - BLOCK;
        network.refuses = request -> before.contains(request.chunk()) && FaultyNetwork.isWrite(request);
        failureOf(write(id, 0, "new"));
        // While the last block is held, the first is copied for the last time, and the write's attempts wait.
        network.holds = request -> request.offset() == lastBlock;
        stowage.disk(before.getFirst()).drain();
        stowage.await("the last block is read", () -> !network.held.isEmpty());
        advance(3);
        final FaultyNetwork.Held block = network.held.getFirst();
        final SegmentRequest late = network.sent.reversed().stream()
                .filter(request -> request.chunk() == block.chunk().id() && FaultyNetwork.isWrite(request))
                .findFirst()
                .orElseThrow();

        stowage.await(newNetwork().send(block.chunk(), late));
        network.holds = _ -> false;
        stowage.await(network.deliver(block));
        stowage.await("the copy is saved", () -> !before.containsAll(chunks(id)));

        final MemoryStorage.Stored copy = segment(id, destination(id, before));
        assertThat(text(copy.data)).isEqualTo(copy.generation > generation ? "new" : "old");
    }

    @Test
    void shouldIgnoreEachStepOfACopyThatArrivesAgain() {
        final long id = written("-".repeat(SIZE));
        final List<Integer> before = chunks(id);
        network.sent.clear();
        network.holds = request -> request.operation() == Operation.READ && request.offset() == SIZE - 3 * BLOCK;
        stowage.disk(before.getFirst()).drain();
        stowage.await("the copy is nearly done", () -> !network.held.isEmpty());
        advance(1);
        network.heal();

        repeatCopySteps(id);
        network.held.forEach(held -> stowage.await(network.deliver(held)));
        stowage.await("the copy is saved", () -> !before.containsAll(chunks(id)));
        assertReplicas(id, "-".repeat(SIZE));

        repeatCopySteps(id);
        assertReplicas(id, "-".repeat(SIZE));
    }

    private void repeatCopySteps(final long id) {
        List.copyOf(network.sent).reversed().stream()
                .filter(request -> request.extent() == id && request.expectedGeneration() == 0)
                .forEach(request -> stowage.await(
                        newNetwork().send(Objects.requireNonNull(keeper.chunk(request.chunk())), request)));
    }

    private int destination(final long id, final List<Integer> before) {
        return chunks(id).stream()
                .filter(chunk -> !before.contains(chunk))
                .findAny()
                .orElseThrow();
    }

    @Test
    void shouldConvertAnExtentWhileItIsReadAndWritten() {
        final long id = written("-".repeat(SIZE));
        final StringBuilder expected = new StringBuilder("-".repeat(SIZE));
        table.policy = ExtentPolicy.of(
                ExtentKind.replicas(SpaceClass.of(Tier.PERFORMANCE, Provision.THICK, Priority.PRIORITIZED), SIZE, 3));
        keeper.policyChanged(id);

        for (int i = 0; i < SIZE && extent(id).kind().tier() == Tier.CAPACITY; i++) {
            expected.setCharAt(i, 'w');
            final var write = write(id, i, "w");
            assertThat(read(id, 0, SIZE)).isEqualTo(expected.toString());
            assertThat(write).isCompleted();
        }

        assertThat(extent(id).kind().tier()).isEqualTo(Tier.PERFORMANCE);
        assertReplicas(id, expected.toString());
    }

    @Test
    void shouldRefuseToCopyShards() {
        final long id = allocate(ExtentKind.erasureCode(THIN, SIZE, 2, 1));

        stowage.disk(chunks(id).getFirst()).lose();

        stowage.await(
                "the refusal is reported",
                () -> stowage.errors().stream()
                        .anyMatch(error -> error.toString().contains("supply its copies with Replicas.Context.disks")));
    }
}
