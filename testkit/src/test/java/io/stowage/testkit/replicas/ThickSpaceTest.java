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
import io.stowage.testkit.TestStowage;
import io.stowage.testkit.Topology;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Tests that thick extents get their space before thin writes can take it. */
class ThickSpaceTest extends ReplicaFixture {
    private static final ExtentKind THICK =
            ExtentKind.replicas(SpaceClass.of(Tier.CAPACITY, Provision.THICK, Priority.NORMAL), SIZE, 3);

    private static final long DISK_BYTES = 4L << 30;

    @Override
    TestStowage newCluster() {
        return new TestStowage(Topology.racks(3, 1, 1).withTier(Tier.CAPACITY, DISK_BYTES));
    }

    private static boolean preallocates(final SegmentRequest request) {
        return request.operation() == Operation.CREATE && request.length() == SIZE;
    }

    private List<Integer> preallocatedChunks(final long id) {
        return network.sent.stream()
                .filter(request -> preallocates(request) && request.extent() == id)
                .map(SegmentRequest::chunk)
                .toList();
    }

    @Test
    void shouldCreateOnlyThickSegmentsWithoutAWrite() {
        final long thin = allocate(KIND);
        final long thick = allocate(THICK);

        advance(1);

        assertThat(preallocatedChunks(thick)).containsExactlyInAnyOrderElementsOf(chunks(thick));
        assertReplicas(thick, "");
        assertThat(network.sent).noneMatch(request -> request.extent() == thin);
    }

    @Test
    void shouldCreateTheSegmentsThatAPredecessorHasLeft() {
        network.holds = ThickSpaceTest::preallocates;
        final long thick = allocate(THICK);

        restart();
        advance(1);

        assertThat(preallocatedChunks(thick)).containsExactlyInAnyOrderElementsOf(chunks(thick));
    }

    @Test
    void shouldMakeAnExtentThinOnlyOnceItsDaemonsCountItsSpace() {
        final long id = allocate(THICK);
        stowage.await(write(id, 0, "a"));
        network.refuses = request -> request.operation() == Operation.MAKE_THIN;
        table.policy = ExtentPolicy.of(KIND);
        keeper.policyChanged(id);
        advance(10);
        assertThat(extent(id).kind()).isEqualTo(THICK);

        network.heal();
        network.sent.clear();
        stowage.await("it is thin", () -> extent(id).kind().equals(KIND));

        assertThat(network.sent)
                .filteredOn(request -> request.operation() == Operation.MAKE_THIN)
                .map(SegmentRequest::chunk)
                .containsExactlyInAnyOrderElementsOf(chunks(id));
    }

    @Test
    void shouldTryAgainAfterAFailure() {
        network.refuses = request -> request.operation() == Operation.READ;
        final long thick = allocate(THICK);
        advance(30);

        network.heal();
        advance(60);

        assertThat(extent(thick).generation()).isPositive();
    }

    @Test
    void shouldLetThinWritesUseOnlyASmallShareMeanwhile() {
        final long thin = allocate(ExtentKind.replicas(THIN, 8 << 20, 3));
        network.holds = ThickSpaceTest::preallocates;
        allocate(THICK);

        final List<CompletableFuture<Void>> writes = Stream.generate(() -> replicas.write(thin, 0, new byte[8 << 20]))
                .limit(3)
                .toList();
        advance(2);

        assertThat(writes)
                .map(CompletableFuture::isDone)
                .as("a two-hundredth of a disk")
                .containsExactly(true, true, false);
        network.heal();
        List.copyOf(network.held).forEach(held -> stowage.await(network.deliver(held)));
        stowage.await(writes.getLast());
    }
}
