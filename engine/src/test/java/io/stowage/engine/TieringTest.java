package io.stowage.engine;

import static io.stowage.engine.EngineFixture.EXTENT;
import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.codecs.BooleanType;
import io.stowage.codecs.CommandKind;
import io.stowage.codecs.ConfigKey;
import io.stowage.codecs.EmHeartbeatReplyDecoder;
import io.stowage.codecs.EmsQueryEncoder;
import io.stowage.codecs.EmsReplyDecoder;
import io.stowage.codecs.LeaseOwnerQueryEncoder;
import io.stowage.codecs.LeaseOwnerReplyDecoder;
import io.stowage.codecs.ModeChangedDecoder;
import io.stowage.codecs.PoolsQueryEncoder;
import io.stowage.codecs.PoolsReplyDecoder;
import io.stowage.codecs.Purpose;
import io.stowage.codecs.Reason;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.SlotsFreedDecoder;
import io.stowage.codecs.wire.ReserveForAllocationWriter;
import io.stowage.engine.state.FeatureLevel;
import io.stowage.engine.state.Limits;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests sinking, elevating and reclassifying data. Each pool's modes depend only on how full that pool is. */
class TieringTest {
    private static final int FAST = TierFixture.FAST;
    private static final int PINNED = TierFixture.PINNED;

    private final TierFixture fixture = new TierFixture(FeatureLevel.NEWEST);

    @AfterEach
    void verifyReplayAndClose() {
        try (fixture;
                Engine replayed = new Engine(Limits.small())) {
            LoggedEngine.replay(fixture.log, replayed);
            assertThat(replayed.stateHash()).isEqualTo(fixture.engine.stateHash());
        }
    }

    @Test
    void shouldSinkOnlyTheFullPoolAndGiveOlderClientsItsModes() {
        fixture.reportSegments(0, 0);
        final long version = fixture.heartbeat().modesVersion();
        fixture.events.clear();

        fixture.reportSegments(94, 0);

        assertThat(fixture.modes()).containsExactly("FAST FALSE", "OFF TRUE");
        assertThat(fixture.events).containsOnlyOnce(ModeChangedDecoder.TEMPLATE_ID);
        final EmHeartbeatReplyDecoder reply = fixture.heartbeat();
        assertThat(reply.drain() + " " + reply.elevate()).isEqualTo("FAST FALSE");
        assertThat(reply.modesVersion()).isGreaterThan(version);
    }

    @ParameterizedTest
    @CsvSource({
        "0, 45, OFF TRUE",
        "14, 50, OFF TRUE",
        "15, 50, SLOW TRUE",
        "29, 50, SLOW FALSE",
        "30, 50, FAST FALSE",
        "0, 85, OFF FALSE",
        "60, 0, NORMAL TRUE"
    })
    void shouldNotCountPinnedDataAsSinkable(final int normal, final int pinned, final String modes) {
        fixture.reportSegments(normal, pinned);

        assertThat(fixture.modes().getFirst()).isEqualTo(modes);
    }

    @Test
    void shouldFollowTheSettings() {
        fixture.setConfig(ConfigKey.SINK_SLOW_PPM, 100_000);
        fixture.setConfig(ConfigKey.SINK_NORMAL_PPM, 200_000);
        fixture.setConfig(ConfigKey.SINK_FAST_PPM, 400_000);
        fixture.setConfig(ConfigKey.ELEVATE_LOAD_PPM, 300_000);
        final List<String> modes = new ArrayList<>();
        for (final int percent : new int[] {9, 10, 20, 30, 40, 37, 36, 26}) {
            fixture.reportSegments(percent, 0);
            modes.add(fixture.modes().getFirst());
        }

        assertThat(modes)
                .containsExactly(
                        "OFF TRUE",
                        "SLOW TRUE",
                        "NORMAL TRUE",
                        "NORMAL FALSE",
                        "FAST FALSE",
                        "FAST FALSE",
                        "NORMAL FALSE",
                        "NORMAL TRUE");
    }

    @Test
    void shouldNotCountTheFreeSpaceOfAChunkThatIsBeingRemoved() {
        fixture.reportSegments(69, 0);
        for (int id = 7; id <= 8; id++) {
            fixture.registerNode("10.0.0." + id, "n" + id, "z", "r" + id);
            fixture.registerChunk("10.0.0." + id, 10_000);
            fixture.keepAlive(id, 0);
        }
        fixture.tick(1_000);
        assertThat(fixture.modes().getFirst()).isEqualTo("SLOW TRUE");

        fixture.local.require(fixture.local.removeChunk(fixture.operator(), 7));
        fixture.local.require(fixture.local.removeChunk(fixture.operator(), 8));
        fixture.tick(1_000);

        assertThat(fixture.modes().getFirst()).isEqualTo("NORMAL TRUE");
        assertThat(fixture.reserve(FAST, Purpose.ELEVATE, item -> item.extents(2))
                        .reason())
                .isEqualTo(Reason.ELEVATE_LOAD_EXCEEDED);
    }

    @Test
    void shouldElevateOnlyUpToItsLimitReservationsIncluded() {
        fixture.reportSegments(67, 0);
        final long allocated = allocated();

        assertThat(fixture.reserve(FAST, Purpose.ELEVATE, item -> item.extents(4))
                        .reason())
                .isEqualTo(Reason.ELEVATE_LOAD_EXCEEDED);
        assertThat(fixture.result()).isEqualTo(ResultCode.NO_SPACE);
        assertThat(allocated()).isEqualTo(allocated);

        assertThat(fixture.reserve(
                                FAST, Purpose.ELEVATE, item -> item.extents(4).partial(BooleanType.TRUE))
                        .extents())
                .isEqualTo(3);
        assertThat(fixture.reserve(FAST, Purpose.ELEVATE, _ -> {}).result()).isEqualTo(ResultCode.NO_SPACE);
        assertThat(fixture.reserve(FAST, Purpose.ELEVATE, item -> item.pool(2)).result())
                .isEqualTo(ResultCode.OK);
        assertThat(fixture.reserve(PINNED, Purpose.ELEVATE, _ -> {}).result()).isEqualTo(ResultCode.OK);
        assertThat(fixture.reserve(FAST, Purpose.NEW, _ -> {}).result()).isEqualTo(ResultCode.OK);
    }

    @Test
    void shouldAllowNoMoreElevatesThanFit() {
        fixture.reportSegments(65, 0);
        fixture.reserve(FAST, Purpose.NEW, item -> item.pool(2).extents(85));
        fixture.tick(1_000);
        assertThat(allowedElevates(fixture)).isEqualTo(5);
        fixture.events.clear();

        fixture.reserve(FAST, Purpose.NEW, item -> item.extents(20));
        fixture.tick(1_000);

        assertThat(fixture.events).as("the quota is revoked").contains(SlotsFreedDecoder.TEMPLATE_ID);
        assertThat(allowedElevates(fixture)).isZero();
    }

    @Test
    void shouldReclassifyOnTheExistingChunksInTheirOrder() {
        fixture.reportSegments(96, 0);

        assertThat(fixture.reserve(PINNED, Purpose.RECLASSIFY, _ -> {}, 3, 1, 2).result())
                .isEqualTo(ResultCode.OK);

        assertThat(fixture.grantedChunks()).containsExactly(3, 1, 2);
        assertThat(allocated()).isEqualTo(3 * 97 * EXTENT);
    }

    @Test
    void shouldNotLetSpeculationIgnoreAReclassification() {
        fixture.reportSegments(93, 0);
        fixture.reserve(FAST, Purpose.NEW, _ -> {});
        final ReserveForAllocationWriter request = fixture.local.allocation(fixture.em(TierFixture.EM, 1), 2);
        request.item(PINNED).purpose(Purpose.RECLASSIFY).extents(1).replicas((short) 1);
        request.existing(2);
        request.item(FAST).extents(1).replicas((short) 3);

        fixture.local.submit(request.encodedLength());

        assertThat(allocated()).as("chunk 2 is at the limit of new data").isEqualTo((3 * 94 + 1) * EXTENT);
    }

    @Test
    void shouldReclassifyAllSegmentsOrNone() {
        fixture.reportSegments(10, 49);
        fixture.reserve(PINNED, Purpose.RECLASSIFY, item -> item.replicas((short) 1), 3);
        final long allocated = allocated();

        assertThat(fixture.reserve(PINNED, Purpose.RECLASSIFY, _ -> {}, 1, 2, 3).reason())
                .isEqualTo(Reason.CHUNKS_FULL);
        assertThat(fixture.grantedItem().prioritizedShareReached()).isEqualTo(BooleanType.TRUE);
        assertThat(fixture.reserve(FAST, Purpose.RECLASSIFY, _ -> {}, 1, 2, 4).reason())
                .isEqualTo(Reason.CHUNKS_UNUSABLE);
        assertThat(fixture.reserve(FAST, Purpose.RECLASSIFY, _ -> {}, 1, 2).reason())
                .isEqualTo(Reason.BAD_RESILIENCY);
        assertThat(fixture.reserve(FAST, Purpose.RECLASSIFY, item -> item.extents(2), 1, 2, 3)
                        .reason())
                .isEqualTo(Reason.BAD_SIZE);
        assertThat(fixture.reserve(FAST, Purpose.RECLASSIFY, _ -> {}, 1, 2, 99).result())
                .isEqualTo(ResultCode.UNKNOWN_CHUNK);
        fixture.maintenance(3, true);
        assertThat(fixture.reserve(FAST, Purpose.RECLASSIFY, _ -> {}, 1, 2, 3).reason())
                .isEqualTo(Reason.CHUNKS_UNUSABLE);

        assertThat(allocated()).isEqualTo(allocated);
    }

    @Test
    void shouldRankLeaseOwnersByTheirSinks() {
        fixture.keepAlive(1, 8);
        fixture.heartbeat(CommandKind.SINK, 2, 2, 1);

        assertThat(owners(fixture)).containsExactly(3, 2, 1);
    }

    @Test
    void shouldRankAChunkThatIsBeingRemovedLast() {
        fixture.local.require(fixture.local.removeChunk(fixture.operator(), 1));
        fixture.maintenance(2, true);

        assertThat(owners(fixture)).containsExactly(3, 2, 1);
    }

    @Test
    void shouldCountSinksStartedBeforeAQuotaWasGranted() {
        assertThat(sinksAfterALoweredLimit(fixture)).isEqualTo(5);
    }

    @Test
    void shouldKeepTheDecisionsOfVersion03AtLevel3() {
        try (TierFixture old = new TierFixture(FeatureLevel.V0_3)) {
            old.reportSegments(94, 0);
            assertThat(old.modes()).containsExactly("SLOW TRUE", "SLOW TRUE");
            assertThat(old.heartbeat().modesVersion()).isZero();
            assertThat(allowedElevates(old)).isEqualTo(16);
            assertThat(old.reserve(FAST, Purpose.ELEVATE, _ -> {}).result()).isEqualTo(ResultCode.OK);
            assertThat(old.reserve(FAST, Purpose.RECLASSIFY, _ -> {}, 1, 2, 3).reason())
                    .isEqualTo(Reason.BAD_ENUM);
            assertThat(sinksAfterALoweredLimit(old)).isZero();
            old.keepAlive(1, 8);
            old.local.require(old.local.removeChunk(old.operator(), 1));
            assertThat(owners(old)).containsExactly(1, 2, 3);
        }
    }

    private long allocated() {
        fixture.local.submit(
                fixture.local.begin(new PoolsQueryEncoder(), fixture.operator()).encodedLength());
        return fixture.local.reply(new PoolsReplyDecoder()).rows().next().performanceAllocatedBytes();
    }

    private static int allowedElevates(final TierFixture cluster) {
        return cluster.heartbeat(CommandKind.ELEVATE, 0, 0, 20).quotas().next().allowed();
    }

    private static long sinksAfterALoweredLimit(final TierFixture cluster) {
        cluster.heartbeat(CommandKind.SINK, 1, 5, 1);
        cluster.setConfig(ConfigKey.SINK_LIMIT_PER_CHUNK, 0);
        cluster.local.submit(
                cluster.local.begin(new EmsQueryEncoder(), cluster.operator()).encodedLength());
        return cluster.local.reply(new EmsReplyDecoder()).rows().next().sinks();
    }

    private static List<Integer> owners(final TierFixture cluster) {
        final LeaseOwnerQueryEncoder query =
                cluster.local.begin(new LeaseOwnerQueryEncoder(), cluster.em(TierFixture.EM, 1));
        query.segmentsCount(3).next().chunk(1).next().chunk(2).next().chunk(3);
        cluster.local.submit(query.encodedLength());
        final List<Integer> ranked = new ArrayList<>();
        cluster.local.reply(new LeaseOwnerReplyDecoder()).ranked().forEach(each -> ranked.add((int) each.chunk()));
        return ranked;
    }
}
