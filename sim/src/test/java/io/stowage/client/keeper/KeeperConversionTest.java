package io.stowage.client.keeper;

import static io.stowage.client.keeper.PolicyCluster.CODED;
import static io.stowage.client.keeper.PolicyCluster.FAST;
import static io.stowage.client.keeper.PolicyCluster.PINNED;
import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.codecs.ConfigKey;
import io.stowage.codecs.Priority;
import io.stowage.codecs.Provision;
import io.stowage.memory.MemoryTable;
import io.stowage.sim.store.MemoryDisks;
import io.stowage.sim.store.MemoryDisks.Disk;
import io.stowage.sim.store.Store;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests each kind of conversion that a policy change causes, also with a fault after each of its steps. */
class KeeperConversionTest {
    private static final ExtentKind FAST_THIN = PolicyCluster.fast(Provision.THIN, Priority.NORMAL);

    @SuppressWarnings("ImmutableEnumChecker") // ExtentKind is a record of numbers.
    enum Kind {
        SINK_TO_REPLICAS(FAST, Store.REPLICAS),
        SINK_TO_ERASURE_CODE(FAST, CODED),
        SINK_THIN(FAST_THIN, ExtentKind.erasureCode(Store.THIN, Store.MIB / 2, 2, 1)),
        ELEVATE(CODED, FAST),
        PIN_FROM_CAPACITY(CODED, PINNED),
        PIN_IN_PLACE(FAST, PINNED),
        UNPIN(PINNED, FAST),
        UNPIN_TO_THIN(PINNED, FAST_THIN),
        THICK_TO_THIN(CODED, ExtentKind.erasureCode(Store.THIN, Store.MIB / 2, 2, 1));

        private final ExtentKind from;
        private final ExtentKind to;

        Kind(final ExtentKind from, final ExtentKind to) {
            this.from = from;
            this.to = to;
        }
    }

    enum Fault {
        KEEPER_KILLED,
        SERVER_KILLED,
        SESSION_CUT,
        DAEMONS_KILLED,
        DISK_REPLACED,
        TABLE_FULL,
        WRITE,
        POLICY_REVERTED,
        EXTENT_DELETED
    }

    /** Creates a cluster of four nodes, so that at least two hold segments of both the old and the new layout. */
    private static PolicyCluster cluster() {
        final PolicyCluster cluster = new PolicyCluster(1);
        cluster.addNodes(4, 200, 50);
        return cluster;
    }

    @ParameterizedTest
    @EnumSource
    void shouldApplyAChangedPolicy(final Kind kind) {
        try (PolicyCluster cluster = cluster()) {
            final List<Long> ids = cluster.fill(20, ExtentPolicy.of(kind.from));

            cluster.setPolicy(ids, ExtentPolicy.of(kind.to));
            cluster.awaitKind(ids, kind.to);
            cluster.awaitConsistent();

            assertThat(cluster.disks.conversions)
                    .hasSize(20)
                    .allMatch(each -> each.isInPlace() == (kind.from.tier() == kind.to.tier()));
            assertThat(cluster.store.errors).isEmpty();
        }
    }

    static Stream<Arguments> faults() {
        final List<Kind> kinds = Boolean.getBoolean("tests.long")
                ? List.of(Kind.values())
                : List.of(Kind.SINK_TO_ERASURE_CODE, Kind.ELEVATE, Kind.PIN_IN_PLACE, Kind.THICK_TO_THIN);
        return kinds.stream().flatMap(kind -> Arrays.stream(Fault.values()).map(fault -> Arguments.of(kind, fault)));
    }

    /**
     * Injects the fault one tick later in each round. This covers every step from the slot request to the deletion of
     * the last old segment, because no two steps share a tick.
     */
    @ParameterizedTest
    @MethodSource("faults")
    @Tag("sized")
    @Tag("slow")
    void shouldLoseAndLeakNothingAfterAFaultAtAnyStep(final Kind kind, final Fault fault) throws IOException {
        try (PolicyCluster cluster = cluster()) {
            final Store store = cluster.store;
            cluster.disks.maxDelayMs = 1;
            boolean wasFinished = false;
            int ticks = 0;
            for (; !wasFinished; ticks++) {
                final long id = cluster.fill(1, ExtentPolicy.of(kind.from)).getFirst();
                store.protocol.reportSpace();
                cluster.awaitConsistent();
                setPolicy(cluster, id, kind.to);
                for (int i = 0; i < ticks; i++) {
                    store.runFor(100);
                    cluster.assertSafe();
                }
                wasFinished = store.extent(id).kind().equals(kind.to)
                        && store.keeper.status().equals(KeeperStatus.SETTLED)
                        && store.isQuiet();

                injectFault(cluster, fault, id, kind);

                final ExtentKind wanted = fault == Fault.POLICY_REVERTED ? kind.from : kind.to;
                store.await(fault + " after " + ticks + " ticks", () -> {
                    cluster.assertSafe();
                    return fault == Fault.EXTENT_DELETED
                            || hasReached(store.extent(id).kind(), wanted, kind);
                });
                cluster.awaitConsistent();
                store.delete(id);
            }
            assertThat(ticks).isGreaterThan(kind.from.tier() == kind.to.tier() ? 3 : 15);
        }
    }

    /**
     * Returns whether an extent has the wanted kind, or its thin equivalent after a reverted policy: thin segments do
     * not become thick in place.
     */
    private static boolean hasReached(final ExtentKind found, final ExtentKind wanted, final Kind kind) {
        return found.equals(wanted)
                || (kind == Kind.THICK_TO_THIN && found.equals(kind.to))
                || (kind == Kind.UNPIN_TO_THIN
                        && found.equals(PolicyCluster.fast(Provision.THIN, Priority.PRIORITIZED)));
    }

    private static void setPolicy(final PolicyCluster cluster, final long id, final ExtentKind kind) {
        cluster.setPolicy(List.of(id), ExtentPolicy.of(kind));
        cluster.store.keeper.policyChanged(id);
    }

    private static void injectFault(final PolicyCluster cluster, final Fault fault, final long id, final Kind kind)
            throws IOException {
        final Store store = cluster.store;
        switch (fault) {
            case KEEPER_KILLED -> store.restart(store.table.asOnDisk());
            case SERVER_KILLED -> store.restartServer(1_000);
            case SESSION_CUT -> {
                store.disconnect();
                store.runFor(500);
                store.connect();
            }
            case DAEMONS_KILLED -> {
                cluster.disks.all.values().forEach(disk -> disk.isUp = false);
                store.runFor(500);
                for (final Disk disk : cluster.disks.all.values()) {
                    disk.isUp = true;
                    disk.incarnation++;
                }
            }
            case DISK_REPLACED -> {
                // The keeper learns of the replacement only after the next keepalive, so it may save a layout that
                // lacks one segment.
                cluster.missingAtSave = 1;
                final Disk disk = cluster.disks.of(
                        cluster.disks.running.isEmpty()
                                ? store.extent(id).segments().getFirst().chunk()
                                : cluster.disks
                                        .running
                                        .getFirst()
                                        .destinations()
                                        .getFirst()
                                        .id());
                disk.files.clear();
                disk.fastFiles.clear();
                disk.incarnation++;
            }
            case TABLE_FULL -> {
                store.table.isFull = true;
                store.runFor(2_000);
                store.table.isFull = false;
            }
            case WRITE -> assertThat(store.write(id)).isTrue();
            case POLICY_REVERTED -> setPolicy(cluster, id, kind.from);
            case EXTENT_DELETED -> store.delete(id);
        }
    }

    @Test
    void shouldNotSaveASinkOfAnExtentThatWasPinnedMeanwhile() {
        try (PolicyCluster cluster = cluster()) {
            final long id = cluster.fill(1, ExtentPolicy.of(FAST)).getFirst();
            setPolicy(cluster, id, CODED);
            cluster.store.await("it sinks", () -> cluster.store.keeper.isCopying(id));

            setPolicy(cluster, id, PINNED);
            cluster.awaitKind(List.of(id), PINNED);

            assertThat(cluster.disks.conversions.getFirst().isCancelled()).isTrue();
            assertThat(cluster.converted()).hasSize(1);
            cluster.awaitConsistent();
        }
    }

    @Test
    void shouldPinNoMoreThanThePrioritizedShare() {
        try (PolicyCluster cluster = cluster()) {
            final Store store = cluster.store;
            store.configure(ConfigKey.PRIORITIZED_SHARE_PPM, 200_000);
            final List<Long> ids = cluster.fill(20, ExtentPolicy.of(FAST));

            cluster.setPolicy(ids, ExtentPolicy.of(PINNED));
            store.runFor(120_000);

            assertThat(store.queries().space()).allMatch(row -> row.thickPrioritized() <= 10 * Store.MIB);
            assertThat(store.keeper.policyStatus().refusedPins())
                    .isEqualTo(cluster.ofKind(ids, FAST).size())
                    .isBetween(7L, 10L);
            store.configure(ConfigKey.PRIORITIZED_SHARE_PPM, 500_000);
            cluster.awaitKind(ids, PINNED);
            assertThat(store.keeper.policyStatus().refusedPins()).isZero();
            cluster.awaitConsistent();
        }
    }

    @Test
    void shouldRepairAnExtentBeforeConvertingIt() throws IOException {
        try (PolicyCluster cluster = cluster()) {
            final Store store = cluster.store;
            final long id = cluster.fill(1, ExtentPolicy.of(FAST)).getFirst();

            store.keeper.markStale(id, store.extent(id).currentChunks().getFirst(), store.nowNs());
            setPolicy(cluster, id, CODED);
            cluster.awaitKind(List.of(id), CODED);

            assertThat(cluster.disks.copies).hasSize(1);
            assertThat(cluster.disks.conversions)
                    .singleElement()
                    .matches(each -> each.extent().currentChunks().size() == 3);
            cluster.awaitConsistent();
        }
    }

    @Test
    void shouldWorkAroundASourceAndADestinationThatFail() {
        try (PolicyCluster cluster = cluster()) {
            final List<Long> ids = cluster.fill(10, ExtentPolicy.of(FAST));
            cluster.disks.of(1).refusesReads = true;
            cluster.disks.of(2).refusesWrites = true;

            cluster.setPolicy(ids, ExtentPolicy.of(CODED));
            cluster.awaitKind(ids, CODED);

            assertThat(cluster.store.errors).isNotEmpty().allMatch(error -> error.contains("I/O error"));
            cluster.awaitConsistent();
        }
    }

    @Test
    void shouldConvertAnExtentThatWasNeverWritten() {
        try (PolicyCluster cluster = cluster()) {
            final var allocated = cluster.allocate(ExtentPolicy.of(FAST));
            cluster.store.await("it is allocated", allocated::isDone);

            setPolicy(cluster, allocated.join().id(), CODED);
            cluster.awaitKind(List.of(allocated.join().id()), CODED);

            cluster.awaitConsistent();
        }
    }

    @Test
    void shouldLeaveAnApplicationWithoutPoliciesAlone() {
        try (Store store = new Store(0, new Random(1))) {
            store.fastBytes = 20 * Store.MIB;
            for (int i = 0; i < 3; i++) {
                store.addDisk();
            }
            final List<Extent> extents = store.fill(17, FAST);
            // Plain disks keep the segments of both tiers in one directory.
            store.disks.all.values().forEach(disk -> disk.files.putAll(disk.fastFiles));

            store.runFor(600_000);

            assertThat(store.table.extents()).isEqualTo(extents);
            assertThat(store.keeper.status()).isEqualTo(KeeperStatus.SETTLED);
            assertThat(store.keeper.policyStatus()).isEqualTo(new PolicyStatus(0, 0, 0, 0, 0, 0, 0, 0));
            assertThat(store.disks.deletions).isZero();
            assertThat(store.errors).isEmpty();
        }
    }

    @Test
    void shouldWarnOnceThatAPolicyNeedsTieredDisks() {
        final MemoryTable table = new MemoryTable() {
            @Override
            public ExtentPolicy policy(final Extent extent) {
                return ExtentPolicy.of(PINNED);
            }
        };
        try (Store store = new Store(3, new MemoryDisks(new Random(1)), table, _ -> {})) {
            final List<Extent> extents = store.fill(5, Store.REPLICAS);

            store.runFor(180_000);

            assertThat(store.errors).singleElement().asString().contains("implement TieredDisks");
            assertThat(store.table.extents()).isEqualTo(extents);
        }
    }
}
