package io.stowage.testkit.replicas;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;

import io.stowage.client.keeper.Copy;
import io.stowage.client.keeper.ExtentKind;
import io.stowage.client.keeper.KeeperCounter;
import io.stowage.client.keeper.SegmentRequest;
import io.stowage.client.keeper.SegmentRequest.Operation;
import io.stowage.client.keeper.TieredDisks;
import io.stowage.client.space.SpaceClass;
import io.stowage.codecs.Priority;
import io.stowage.codecs.Provision;
import io.stowage.codecs.Tier;
import io.stowage.testkit.TestDisk;
import io.stowage.testkit.TestStowage;
import io.stowage.testkit.Topology;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Checks what the keeper lets wait for slow or hung daemons, and what it lets pass them. */
class FlowControlTest extends ReplicaFixture {
    private static final int MIB = 1 << 20;
    private static final ExtentKind LARGE = ExtentKind.replicas(THIN, 256 * MIB, 3);

    @Override
    TestStowage newCluster() {
        return new TestStowage(Topology.racks(3, 8, 1).withTier(Tier.CAPACITY, 1L << 40));
    }

    private List<Long> largeExtents(final int count) {
        return LongStream.range(0, count)
                .mapToObj(_ -> {
                    final long id = allocate(LARGE);
                    stowage.await(write(id, 0, "a"));
                    return id;
                })
                .toList();
    }

    private static boolean isRelayedRead(final SegmentRequest request) {
        return request.operation() == Operation.READ && request.length() == MIB;
    }

    @Test
    void shouldBoundTheMemoryOfCopiesThatPassThroughTheKeeper() {
        final List<Long> ids = largeExtents(200);
        network.holds = FlowControlTest::isRelayedRead;

        stowage.rack(stowage.disks().getFirst().rack()).forEach(TestDisk::lose);
        stowage.await("copies run", () -> !network.held.isEmpty());
        advance(2);

        assertThat(ids.stream().filter(keeper::isCopying)).hasSizeGreaterThanOrEqualTo(16);
        assertThat(network.held).hasSize(32);
    }

    @Test
    void shouldPrefetchAndAdaptItsCopiesByDefault() {
        network.copiesDirectly = true;
        final List<Long> ids =
                LongStream.range(0, 400).mapToObj(_ -> written("a")).toList();
        assertThat(keeper.prefetchStatus().hits()).isPositive();

        stowage.rack(stowage.disks().getFirst().rack()).forEach(TestDisk::lose);

        stowage.await(
                "more than 16 copies run",
                () -> ids.stream().filter(keeper::isCopying).count() > 16);
    }

    @Test
    void shouldNotTakeAQueueOnItsOwnLinkForHungDisks() {
        settings = context -> context.timeoutNs(Duration.ofMinutes(1).toNanos());
        restart();
        final List<Long> ids = largeExtents(32);
        network.holds = FaultyNetwork::isWrite;

        final CompletableFuture<?> writes = CompletableFuture.allOf(
                ids.stream().map(id -> replicas.write(id, 0, new byte[MIB])).toArray(CompletableFuture<?>[]::new));
        // The link carries 5 MiB a second, so the last write waits for four reply timeouts.
        while (!writes.isDone()) {
            stowage.advance(Duration.ofMillis(200));
            if (!network.held.isEmpty()) {
                final var _ = network.deliver(network.held.removeFirst());
            }
        }

        assertThat(writes).isCompleted();
        assertThat(ids).allMatch(id -> chunks(id).size() == 3);
        assertThat(keeper.counters().get(KeeperCounter.TIMEOUTS)).isZero();
    }

    @Test
    void shouldBoundTheWritesInFlightToOneDisk() {
        final List<Long> ids = largeExtents(150);
        final int slow = chunks(ids.getFirst()).getFirst();
        final List<Long> onSlow =
                ids.stream().filter(id -> chunks(id).contains(slow)).toList();
        network.holds = request -> request.chunk() == slow && FaultyNetwork.isWrite(request);

        onSlow.forEach(id -> {
            final var _ = replicas.write(id, 0, new byte[2 * MIB]);
        });
        advance(2);

        assertThat(onSlow).hasSizeGreaterThan(8);
        assertThat(network.held).hasSize(4);
        assertThat(keeper.counters().get(KeeperCounter.QUEUED_BYTES)).isEqualTo(2L * MIB * onSlow.size());
    }

    @Test
    void shouldKeepStuckWritesFromShuttingOutOtherExtents() {
        settings = context -> context.maxQueuedBytes(MIB);
        restart();
        final List<Long> ids = largeExtents(200);
        final long healthy = ids.getFirst();
        final List<Integer> working = chunks(healthy);
        network.refuses = request -> !working.contains(request.chunk()) && request.operation() == Operation.WRITE;

        for (final long id : ids) {
            final var _ = write(id, 0, "b");
            stowage.advance(Duration.ofMillis(20));
        }

        assertThat(keeper.counters().get(KeeperCounter.QUEUED_BYTES)).isBetween(MIB / 2L, 3L * MIB / 4);
        assertThat(keeper.counters().get(KeeperCounter.RETRIES)).isPositive();
        stowage.await(write(healthy, 0, "c"));
        assertThat(read(healthy, 0, 1)).isEqualTo("c");
    }

    @Test
    void shouldDelayAFirstWriteByOneReplyTimeoutIfADiskHangs() {
        final List<Integer> hung = new ArrayList<>();
        network.holds = request -> request.operation() == Operation.CREATE
                && (hung.isEmpty() ? hung.add(request.chunk()) : hung.contains(request.chunk()));
        final long id = allocate(
                ExtentKind.replicas(SpaceClass.of(Tier.CAPACITY, Provision.THICK, Priority.NORMAL), 256 * MIB, 3));

        final CompletableFuture<Void> first = write(id, 0, "a");
        advance(7);

        assertThat(first).isCompleted();
        assertThat(chunks(id)).doesNotContainAnyElementsOf(hung);
    }

    @Test
    void shouldDeleteTheSegmentsOfFailedCopies() {
        final long id = largeExtents(1).getFirst();
        network.refuses = FlowControlTest::isRelayedRead;

        stowage.disk(chunks(id).getFirst()).lose();
        advance(120);

        assertThat(network.sent)
                .filteredOn(request -> request.operation() == Operation.CREATE && request.generation() == 0)
                .hasSizeGreaterThan(4);
        assertThat(stowage.disks())
                .filteredOn(disk -> extent(id).indexOf(disk.id()) < 0
                        && storage(disk.id(), Tier.CAPACITY).segments.containsKey(id))
                .hasSizeLessThanOrEqualTo(1);
    }

    @Test
    void shouldRepairOtherExtentsWhileTheApplicationsCopiesHang() {
        settings = context -> context.disks(sdk -> (TieredDisks) Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {TieredDisks.class},
                (_, method, arguments) -> arguments != null
                                && arguments[0] instanceof Copy copy
                                && copy.extent().id() % 10 == 0
                        ? new CompletableFuture<Long>()
                        : method.invoke(sdk, arguments)));
        restart();
        final List<Long> ids =
                LongStream.range(0, 300).mapToObj(_ -> written("a")).toList();
        final List<TestDisk> rack = stowage.rack(stowage.disks().getFirst().rack());

        rack.forEach(TestDisk::lose);
        advance(90);

        assertThat(ids)
                .filteredOn(id -> id % 10 != 0)
                .allMatch(id -> rack.stream().allMatch(disk -> extent(id).indexOf(disk.id()) < 0));
    }

    @Test
    void shouldCopyFromDaemonToDaemon() {
        network.copiesDirectly = true;
        final long id = written("-".repeat(SIZE));
        final int lost = chunks(id).getFirst();
        network.sent.clear();

        stowage.disk(lost).lose();
        stowage.await("it is rebuilt", () -> extent(id).indexOf(lost) < 0);

        assertThat(network.chunksRead()).isEmpty();
        assertThat(network.sent)
                .filteredOn(request -> request.operation() == Operation.WRITE)
                .allMatch(request -> request.data().length == 0);
        assertReplicas(id, "-".repeat(SIZE));
    }

    @Test
    void shouldRelayTheWaitingBlocksOnceDaemonsCannotReachEachOther() {
        network.copiesDirectly = true;
        final List<Long> ids = largeExtents(40);
        final int source = chunks(ids.getFirst()).getFirst();
        network.holds = request -> request.operation() == Operation.COPY && request.data().length > 0;

        stowage.disks().stream().filter(disk -> disk.id() != source).limit(12).forEach(TestDisk::lose);
        stowage.await("direct copies hang", () -> !network.held.isEmpty());
        advance(4);
        final Set<Integer> asked =
                network.held.stream().map(held -> held.chunk().id()).collect(Collectors.toSet());
        network.held.clear();
        advance(20);

        assertThat(network.held).noneMatch(held -> asked.contains(held.chunk().id()));
    }

    @Test
    void shouldCopyOnlyTheWrittenPartOfABlockAgain() {
        final long id = largeExtents(1).getFirst();
        final int lost = chunks(id).getFirst();
        network.holds = request -> isRelayedRead(request) && request.offset() == 100 * MIB;
        stowage.disk(lost).lose();
        stowage.await("the first blocks are copied", () -> !network.held.isEmpty());
        network.heal();
        network.sent.clear();

        final CompletableFuture<Void> write = write(id, 8_200, "b");
        stowage.await(network.deliver(network.held.getFirst()));
        stowage.await("it is rebuilt", () -> write.isDone() && extent(id).indexOf(lost) < 0);

        assertThat(network.sent.stream()
                        .filter(request ->
                                request.operation() == Operation.READ && request.offset() < MIB && request.length() > 0)
                        .collect(Collectors.toMap(SegmentRequest::offset, SegmentRequest::length)))
                .containsExactly(entry(8_192L, 4_096L));
        assertThat(chunks(id))
                .allMatch(chunk -> segment(id, chunk).data[0] == 'a' && segment(id, chunk).data[8_200] == 'b');
    }
}
