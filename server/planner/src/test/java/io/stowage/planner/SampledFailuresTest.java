package io.stowage.planner;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.stowage.client.blocking.internal.CapacityQueries;
import io.stowage.client.blocking.internal.HeadroomRow;
import io.stowage.client.space.SpaceClass;
import io.stowage.codecs.Priority;
import io.stowage.codecs.Provision;
import io.stowage.codecs.ReportSpaceEndEncoder;
import io.stowage.codecs.Role;
import io.stowage.codecs.Tier;
import io.stowage.codecs.wire.IpAddresses;
import io.stowage.codecs.wire.ReserveForAllocationWriter;
import io.stowage.engine.Engine;
import io.stowage.engine.local.LocalEngine;
import io.stowage.engine.local.Sender;
import io.stowage.engine.state.FeatureLevel;
import io.stowage.engine.state.Limits;
import io.stowage.planner.inventory.Redundancy;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.function.ToIntFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Compares the risk estimate with random failures of extents that the engine has placed. */
class SampledFailuresTest {
    private static final long SEED = 1;
    private static final long EXTENT_BYTES = 256 << 20;
    private static final int DISKS_PER_NODE = 2;
    private static final int BATCH = 100;
    private static final int SAMPLES = 100_000;
    /** Allows for sampling error, and for the variation between placements. */
    private static final double NOISE = 0.95;

    private final List<FleetBuilder.Chunk> chunks = new ArrayList<>();
    private final Map<Integer, BitSet> extentsByChunk = new HashMap<>();
    private int placed;

    /** Every other node is {@code sizeRatio} times as large. {@code slack} limits how far the estimate may be too high. */
    @ParameterizedTest
    @CsvSource({
        // redundancy, nodes, racks, pools, sizeRatio, extents in each pool, slack
        "3, 60, 1, 1, 1, 8000, 1.1",
        "3, 30, 3, 1, 1, 3000, 1.1",
        "3, 40, 1, 1, 4, 8000, 1.4",
        "3, 40, 5, 4, 1, 1000, 1.1",
        "3, 12, 1, 1, 1, 100, 1.4",
        "2, 100, 10, 1, 1, 5000, 1.2",
        "4+2, 80, 8, 1, 1, 3000, 1.1",
        "4+2, 30, 3, 1, 1, 2000, 1.1",
        "8+3, 80, 1, 1, 3, 2000, 1.4"
    })
    void shouldEstimateCloselyAndOnTheSafeSide(
            final String scheme,
            final int nodes,
            final int racks,
            final int pools,
            final int sizeRatio,
            final int extents,
            final double slack) {
        final Redundancy redundancy = Redundancy.parse(scheme);
        final Limits limits = new Limits(128, 512, 8, 256, 4, 4_096, 4_096, 4_096);
        try (Sandbox cluster =
                new Sandbox(new LocalEngine(new Engine(limits, FeatureLevel.NEWEST), 1).start(1, 1, SEED))) {
            final FleetBuilder fleet = new FleetBuilder(cluster);
            IntStream.range(0, pools).forEach(pool -> fleet.pool("p" + pool));
            for (int node = 0; node < nodes; node++) {
                final IpAddresses.Words ip = IpAddresses.parse("10.0.0." + (node + 1));
                fleet.node(ip, "n" + node, "z", "r" + node % racks, "");
                for (int port = 1; port <= DISKS_PER_NODE; port++) {
                    chunks.add(fleet.chunk(0, ip, port, "p" + node % pools));
                    fleet.keepAlive(
                            chunks.getLast(), Map.of(Tier.CAPACITY, (node % 2 == 0 ? 1L : sizeRatio) << 39), false);
                }
            }
            place(cluster, redundancy, extents);

            try (Sandbox copy = StateCopy.ofServer(cluster.queries())) {
                final FailureRisk risk = Objects.requireNonNull(
                        FailureRisk.ofCluster(PoolFigures.of(copy), InventorySummary.of("server", copy, redundancy)));
                final int failures = redundancy.segments() - redundancy.dataSegments() + 1;
                System.out.printf(
                        "seed %d: %s, %d nodes, %d racks, %d pools, sizes 1:%d%n",
                        SEED, scheme, nodes, racks, pools, sizeRatio);
                compare(Objects.requireNonNull(risk.nodes()), FleetBuilder.Chunk::node, failures, slack);
                compare(Objects.requireNonNull(risk.disks()), FleetBuilder.Chunk::id, failures, slack);
            }
        }
    }

    private void place(final Sandbox cluster, final Redundancy redundancy, final int extents) {
        final LocalEngine local = cluster.local();
        final Sender manager = new Sender(Role.EXTENT_MANAGER, 1, 1, 1);
        local.require(local.connectEm(manager));
        local.require(local.reportBegin(manager, 1));
        local.require(local.submit(
                local.begin(new ReportSpaceEndEncoder(), manager).version(1).encodedLength()));
        final int data = redundancy.dataSegments();
        for (final HeadroomRow pool : new CapacityQueries(cluster.queries()).headroom()) {
            for (int done = 0; done < extents; done += BATCH) {
                final ReserveForAllocationWriter request = local.allocation(manager, 1);
                request.item(SpaceClass.of(Tier.CAPACITY, Provision.THICK, Priority.NORMAL))
                        .pool(pool.pool())
                        .replicas((short) (data == 1 ? redundancy.segments() : 0))
                        .ecData((short) (data == 1 ? 0 : data))
                        .ecParity((short) (data == 1 ? 0 : redundancy.segments() - data))
                        .extents(BATCH);
                local.require(local.submit(request.encodedLength()));
                int segment = 0;
                for (final var granted : local.allocated().items().next().chunks()) {
                    extentsByChunk
                            .computeIfAbsent((int) granted.chunk(), _ -> new BitSet())
                            .set(placed + segment++ / redundancy.segments());
                }
                assertThat(segment).isEqualTo(BATCH * redundancy.segments());
                placed += BATCH;
            }
        }
    }

    private void compare(
            final LossEstimate estimate,
            final ToIntFunction<FleetBuilder.Chunk> domain,
            final int failures,
            final double slack) {
        final Map<Integer, BitSet> byDomain = new TreeMap<>();
        chunks.forEach(chunk -> byDomain.computeIfAbsent(domain.applyAsInt(chunk), _ -> new BitSet())
                .or(Objects.requireNonNull(extentsByChunk.get(chunk.id()))));
        final List<BitSet> domains = new ArrayList<>(byDomain.values());
        final SplittableRandom random = new SplittableRandom(SEED);
        final BitSet lost = new BitSet();
        long losses = 0;
        long lostExtents = 0;
        for (int sample = 0; sample < SAMPLES; sample++) {
            lost.set(0, placed);
            for (int i = 0; i < failures; i++) {
                Collections.swap(domains, i, random.nextInt(i, domains.size()));
                lost.and(domains.get(i));
            }
            losses += lost.isEmpty() ? 0 : 1;
            lostExtents += lost.cardinality();
        }
        final double sampled = (double) losses / SAMPLES;
        final double meanLost = (double) lostExtents / SAMPLES;
        System.out.printf(
                "  %d of %d fail: estimated %.4f (%.4f over racks), sampled %.4f; extents expected %.3f, sampled %.3f%n",
                failures,
                domains.size(),
                estimate.probability(),
                estimate.probabilityIfSpreadOverRacks(),
                sampled,
                estimate.expectedBytes() / EXTENT_BYTES,
                meanLost);

        assertThat(estimate.failures()).isEqualTo(failures);
        assertThat(estimate.probability()).isGreaterThanOrEqualTo(estimate.probabilityIfSpreadOverRacks());
        assertThat(estimate.probabilityIfSpreadOverRacks()).isBetween(NOISE * sampled, slack * sampled);
        assertThat(estimate.expectedBytes() / EXTENT_BYTES).isCloseTo(meanLost, withinPercentage(6));
    }
}
