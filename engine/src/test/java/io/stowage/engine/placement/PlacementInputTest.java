package io.stowage.engine.placement;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.codecs.Purpose;
import io.stowage.codecs.Reason;
import io.stowage.codecs.ResultCode;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests infeasible and invalid allocation requests. Each gets the right result code and per-filter chunk counts (the
 * funnel), and reserves nothing.
 */
class PlacementInputTest {
    private static final long EXTENT = 256L << 20;
    private static final int UNKNOWN = 99;

    /** Raw codes of the reasons defined by design decision 0006. */
    private static final int PREFERS_EXCLUDED = 55;

    private static final int UNKNOWN_ZONE = 57;

    private final PlacementFixture fixture = new PlacementFixture(PlacementFixture.SMALL_LIMITS, 1);
    private int first;
    private int second;
    private int third;

    @BeforeEach
    void threeChunksInTwoZones() {
        fixture.set(SettingCodes.REBUILD_HEADROOM, 0);
        first = fixture.chunk(1, "z1", "r1", 10 * EXTENT);
        second = fixture.chunk(2, "z1", "r2", 10 * EXTENT);
        third = fixture.chunk(3, "z2", "r3", 10 * EXTENT);
    }

    @AfterEach
    void verifyAndClose() {
        try (fixture) {
            fixture.engine.verify();
        }
    }

    /** Asserts that the request is refused with the given result and reason, and leaves the state unchanged. */
    private AllocationOutcome assertRefused(final AllocationSpec request, final ResultCode result, final int reason) {
        final long hash = fixture.engine.stateHash();
        final AllocationOutcome outcome = fixture.reserve(request);
        assertThat(outcome.result()).isEqualTo(result);
        assertThat(outcome.itemResult()).isEqualTo(result);
        assertThat(outcome.reason()).isEqualTo(reason);
        assertThat(outcome.extents()).isZero();
        assertThat(outcome.chunks()).isEmpty();
        assertThat(fixture.engine.stateHash()).isEqualTo(hash);
        return outcome;
    }

    private void assertMalformed(
            final AllocationSpec request, final Reason reason, final long expected, final long found) {
        final AllocationOutcome outcome = assertRefused(request, ResultCode.MALFORMED, reason.value());
        assertThat(outcome.funnel()).isEqualTo(FunnelCounts.NONE);
        assertThat(outcome.expected()).isEqualTo(expected);
        assertThat(outcome.found()).isEqualTo(found);
    }

    @Test
    void shouldRefuseMoreReplicasThanThereAreNodes() {
        final AllocationOutcome outcome = assertRefused(AllocationSpec.replicas(4, 1), ResultCode.NO_DOMAIN, 0);

        assertThat(outcome.funnel()).isEqualTo(new FunnelCounts(3, 3, 3, 3, 3, 3, 3, 0));
    }

    @Test
    void shouldRefuseShardsForWhichThereAreTooFewNodes() {
        assertRefused(AllocationSpec.replicas(1, 1).coded(2, 2), ResultCode.NO_DOMAIN, 0);
        assertThat(fixture.reserve(AllocationSpec.replicas(1, 1).coded(2, 1)).result())
                .isEqualTo(ResultCode.OK);
    }

    @Test
    void shouldRefuseAReplicaIfEveryNodeHasASibling() {
        final AllocationSpec request =
                AllocationSpec.replicas(1, 1).withExcludedAndExisting(List.of(), List.of(first, second, third));

        assertThat(assertRefused(request, ResultCode.NO_DOMAIN, 0).funnel())
                .isEqualTo(new FunnelCounts(3, 3, 3, 3, 3, 3, 3, 0));
    }

    @Test
    void shouldRefuseIfAllChunksAreExcluded() {
        final AllocationSpec request =
                AllocationSpec.replicas(1, 1).withExcludedAndExisting(List.of(first, second, third), List.of());

        assertThat(assertRefused(request, ResultCode.NO_DOMAIN, 0).funnel())
                .isEqualTo(new FunnelCounts(3, 3, 3, 3, 3, 3, 3, 0));
    }

    @Test
    void shouldRefuseASegmentThatFitsOnNoChunk() {
        final AllocationSpec request = AllocationSpec.replicas(1, 1).sized(10 * EXTENT);

        assertThat(assertRefused(request, ResultCode.NO_SPACE, 0).funnel())
                .isEqualTo(new FunnelCounts(3, 3, 3, 3, 3, 3, 0, 0));
    }

    @Test
    void shouldRefuseATierThatNoChunkOffers() {
        final AllocationSpec request = AllocationSpec.replicas(1, 1).of(Purpose.NEW, 4);

        assertThat(assertRefused(request, ResultCode.NO_SPACE, 0).funnel())
                .isEqualTo(new FunnelCounts(3, 3, 3, 3, 3, 0, 0, 0));
    }

    @Test
    void shouldCountTheChunksLeftAfterEachFilter() {
        fixture.registerChunk(3, 2, "");
        fixture.isolate(first);
        fixture.remove(second);
        fixture.isolate(third);

        assertThat(assertRefused(AllocationSpec.replicas(1, 1), ResultCode.NO_SPACE, 0)
                        .funnel())
                .isEqualTo(new FunnelCounts(4, 4, 3, 2, 0, 0, 0, 0));
    }

    @Test
    void shouldRefuseAnEmptyPool() {
        final int empty = fixture.createPool("empty");

        assertThat(assertRefused(AllocationSpec.replicas(1, 1).in(empty), ResultCode.NO_SPACE, 0)
                        .funnel())
                .isEqualTo(new FunnelCounts(3, 0, 0, 0, 0, 0, 0, 0));
    }

    @Test
    void shouldRefuseAnUnknownPool() {
        assertRefused(AllocationSpec.replicas(1, 1).in(UNKNOWN), ResultCode.CONFLICT, Reason.UNKNOWN_POOL.value());
    }

    @Test
    void shouldRefuseExistingSegmentsOnAnUnknownChunk() {
        final AllocationOutcome outcome = assertRefused(
                AllocationSpec.replicas(1, 1).withExcludedAndExisting(List.of(), List.of(first, UNKNOWN)),
                ResultCode.UNKNOWN_CHUNK,
                Reason.UNKNOWN_CHUNK_IN_ROW.value());

        assertThat(outcome.found()).isEqualTo(UNKNOWN);
    }

    @Test
    void shouldRefuseExistingSegmentsOnAChunkThatWasRemoved() {
        final AllocationSpec request = AllocationSpec.replicas(1, 1).withExcludedAndExisting(List.of(), List.of(first));
        fixture.remove(first);
        assertThat(fixture.reserve(request).result()).isEqualTo(ResultCode.OK);

        fixture.completeRemoval(first);

        assertRefused(request, ResultCode.UNKNOWN_CHUNK, Reason.UNKNOWN_CHUNK_IN_ROW.value());
    }

    @Test
    void shouldRefuseZeroExtentsAndMoreThanFitInAReply() {
        assertMalformed(AllocationSpec.replicas(3, 0), Reason.BAD_SIZE, 65_534 / 3, 0);
        assertMalformed(AllocationSpec.replicas(3, 65_534 / 3 + 1), Reason.TOO_MANY_ITEMS, 65_534, 65_535);
        assertMalformed(AllocationSpec.replicas(1, 0xFFFF_FFFEL), Reason.TOO_MANY_ITEMS, 65_534, 0xFFFF_FFFEL);
    }

    @Test
    void shouldRefuseInvalidResiliency() {
        assertMalformed(AllocationSpec.replicas(0, 1), Reason.BAD_RESILIENCY, 32, 0);
        assertMalformed(AllocationSpec.replicas(33, 1), Reason.BAD_RESILIENCY, 32, 33);
        assertMalformed(AllocationSpec.replicas(1, 1).coded(0, 2), Reason.BAD_RESILIENCY, 32, 2);
        assertMalformed(AllocationSpec.replicas(1, 1).coded(2, 0), Reason.BAD_RESILIENCY, 32, 2);
        assertMalformed(AllocationSpec.replicas(1, 1).coded(30, 3), Reason.BAD_RESILIENCY, 32, 33);
    }

    @Test
    void shouldRefuseASizeBeyondAllLimits() {
        assertMalformed(AllocationSpec.replicas(1, 1).sized((1L << 48) + 1), Reason.BAD_SIZE, 1L << 48, (1L << 48) + 1);
        assertMalformed(AllocationSpec.replicas(1, 1).sized(-1), Reason.BAD_SIZE, 1L << 48, -1);
    }

    @Test
    void shouldRefuseListsBeyondTheirLimits() {
        final List<Integer> many = IntStream.range(1_000, 1_257).boxed().toList();
        final List<Integer> existing =
                IntStream.range(0, 33).mapToObj(i -> first).toList();

        assertMalformed(
                AllocationSpec.replicas(1, 1).withExcludedAndExisting(many, List.of()),
                Reason.TOO_MANY_ITEMS,
                256,
                257);
        assertMalformed(
                AllocationSpec.replicas(1, 1).withExcludedAndExisting(List.of(), existing),
                Reason.TOO_MANY_ITEMS,
                32,
                33);
        assertThat(fixture.reserve(
                                AllocationSpec.replicas(1, 1).withExcludedAndExisting(many.subList(0, 256), List.of()))
                        .result())
                .isEqualTo(ResultCode.OK);
    }

    @Test
    void shouldRollBackAnIncompleteItemUnlessPartialIsAllowed() {
        assertRefused(AllocationSpec.replicas(3, 10), ResultCode.NO_SPACE, 0);

        final AllocationOutcome outcome =
                fixture.reserve(AllocationSpec.replicas(3, 10).withPartialAndStrict(true, false));

        assertThat(outcome.result()).isEqualTo(ResultCode.PARTIAL);
        assertThat(outcome.extents()).isEqualTo(9);
        assertThat(outcome.funnel()).isEqualTo(new FunnelCounts(3, 3, 3, 3, 3, 3, 0, 0));
    }

    @Test
    void shouldRefuseToShareAZoneWithStrictSpread() {
        fixture.report(List.of(new PlacementFixture.Row(third, 0, 10 * EXTENT)));

        final AllocationOutcome outcome =
                assertRefused(AllocationSpec.replicas(2, 1).withPartialAndStrict(false, true), ResultCode.NO_DOMAIN, 0);

        assertThat(outcome.funnel()).isEqualTo(new FunnelCounts(3, 3, 3, 3, 3, 3, 2, 0));
        assertThat(fixture.reserve(AllocationSpec.replicas(2, 1)).result()).isEqualTo(ResultCode.OK);
    }

    @Test
    void shouldReportNoSpaceIfStrictSpreadIsNotTheCause() {
        fixture.report(List.of(new PlacementFixture.Row(third, 0, 10 * EXTENT)));

        assertRefused(
                AllocationSpec.replicas(3, 1)
                        .withPartialAndStrict(false, true)
                        .withExcludedAndExisting(List.of(first), List.of()),
                ResultCode.NO_SPACE,
                0);
    }

    /** Requesting more replicas must not bypass a refusal by strict spread. */
    @Test
    void shouldNotBeLessStrictWithMoreReplicas() {
        fixture.chunk(4, "z2", "r3", 10 * EXTENT);
        fixture.chunk(5, "z2", "r3", 10 * EXTENT);
        for (int replicas = 2; replicas <= 5; replicas++) {
            final AllocationSpec oneZone = AllocationSpec.replicas(replicas, 1)
                    .withPartialAndStrict(false, true)
                    .withExcludedAndExisting(List.of(first, second), List.of());
            assertRefused(oneZone, ResultCode.NO_DOMAIN, 0);
        }
        assertThat(fixture.reserve(AllocationSpec.replicas(5, 1).withPartialAndStrict(false, true))
                        .result())
                .isEqualTo(ResultCode.OK);
    }

    /** The pool has chunks in only one zone, so strict spread must ignore the other zones. */
    @Test
    void shouldEvaluateStrictSpreadPerPool() {
        final int pool = fixture.createPool("p");
        for (int number = 4; number <= 6; number++) {
            fixture.registerNode(number, "z3", "r" + number, "");
            final int chunk = fixture.registerChunk(number, 1, "p");
            fixture.keepAlive(chunk, -1, java.util.Map.of(0, new long[] {10 * EXTENT, 0}), false);
        }
        final AllocationSpec request = AllocationSpec.replicas(1, 1).in(pool);

        for (int replicas = 1; replicas <= 3; replicas++) {
            final AllocationSpec strict =
                    AllocationSpec.replicas(replicas, 1).in(request.pool()).withPartialAndStrict(false, true);
            assertThat(fixture.reserve(strict).result()).isEqualTo(ResultCode.OK);
        }
    }

    @Test
    void shouldRefuseToPreferAnExcludedChunk() {
        final AllocationSpec request =
                AllocationSpec.replicas(1, 1).withExcludedAndExisting(List.of(first, second), List.of());

        assertThat(assertRefused(request.preferring(second, 0), ResultCode.MALFORMED, PREFERS_EXCLUDED)
                        .funnel())
                .isEqualTo(FunnelCounts.NONE);
    }

    @Test
    void shouldRefuseAnUnknownZone() {
        final int rack = new ClusterReader(fixture).read().chunk(first).place().rack();

        assertRefused(AllocationSpec.replicas(1, 1).preferring(0, UNKNOWN), ResultCode.CONFLICT, UNKNOWN_ZONE);
        assertRefused(AllocationSpec.replicas(1, 1).preferring(0, rack), ResultCode.CONFLICT, UNKNOWN_ZONE);
    }

    @Test
    void shouldRefuseNewDataThatWouldUseTheRebuildHeadroom() {
        fixture.set(SettingCodes.HEADROOM_NEW_PPM, 0);
        fixture.set(SettingCodes.HEADROOM_PROTECT_PPM, 0);
        fixture.set(SettingCodes.REBUILD_HEADROOM, 1);
        assertThat(fixture.reserve(AllocationSpec.replicas(1, 20)).result()).isEqualTo(ResultCode.OK);

        final AllocationOutcome outcome =
                assertRefused(AllocationSpec.replicas(1, 1), ResultCode.NO_SPACE, Reason.REBUILD_HEADROOM.value());

        assertThat(outcome.funnel().tier()).isEqualTo(3);
        assertThat(fixture.reserve(AllocationSpec.replicas(1, 1).of(Purpose.TEMPORARY, 0))
                        .result())
                .isEqualTo(ResultCode.OK);
    }
}
