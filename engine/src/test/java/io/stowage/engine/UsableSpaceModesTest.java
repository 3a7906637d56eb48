package io.stowage.engine;

import static io.stowage.engine.EngineFixture.EXTENT;
import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.codecs.BooleanType;
import io.stowage.codecs.ConfigKey;
import io.stowage.codecs.FailureDomain;
import io.stowage.codecs.PoolsQueryEncoder;
import io.stowage.codecs.PoolsReplyDecoder;
import io.stowage.codecs.Purpose;
import io.stowage.codecs.Role;
import io.stowage.codecs.Tier;
import io.stowage.codecs.wire.KeepAliveWriter;
import io.stowage.codecs.wire.ReserveForAllocationWriter;
import io.stowage.engine.state.FeatureLevel;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests that a pool's balance, sink and elevate modes follow the space that extents can use, not the raw size of a
 * tier.
 */
class UsableSpaceModesTest {
    private static final int EM = 21;
    private static final int COLD = 0;

    @ParameterizedTest
    @CsvSource({
        "5, 23, LOW OFF TRUE",
        "5, 24, LOW SLOW TRUE",
        "5, 48, MEDIUM NORMAL TRUE",
        "5, 76, VERY_HIGH FAST FALSE",
        "4, 76, LOW OFF TRUE"
    })
    void shouldFollowTheSmallestOfThreeNodes(final int level, final int extents, final String modes) {
        try (EngineFixture pool = pool(level, 400, 400, 80)) {
            reserve(pool, COLD, Purpose.NEW, extents);
            reserve(pool, TierFixture.FAST, Purpose.NEW, extents);

            assertThat(modes(pool)).isEqualTo(modes);
        }
    }

    @Test
    void shouldSinkWhenTheRebuildHeadroomRefusesNewData() {
        try (EngineFixture pool = pool(FeatureLevel.NEWEST, 100, 100, 100, 100)) {
            pool.setConfig(ConfigKey.REBUILD_HEADROOM, FailureDomain.NODE.value());

            assertThat(reserve(pool, TierFixture.FAST, Purpose.NEW, 120)).isEqualTo(99);
            assertThat(modes(pool)).isEqualTo("LOW FAST FALSE");
        }
    }

    @Test
    void shouldNotElevateUntilActiveDataSinks() {
        try (EngineFixture pool = pool(FeatureLevel.NEWEST, 400, 400, 80)) {
            reserve(pool, TierFixture.FAST, Purpose.NEW, 50);
            pool.tick(1_000);

            assertThat(reserve(pool, TierFixture.FAST, Purpose.ELEVATE, 20)).isEqualTo(6);
        }
    }

    @Test
    void shouldNotSinkBecauseANodeIsInMaintenanceOrTooFewRemain() {
        try (EngineFixture pool = pool(FeatureLevel.NEWEST, 400, 400, 400, 20)) {
            reserve(pool, TierFixture.FAST, Purpose.NEW, 80);
            pool.local.require(pool.maintenance(1, true));
            assertThat(modes(pool)).isEqualTo("LOW OFF TRUE");

            pool.local.require(pool.local.removeChunk(pool.operator(), 3));
            pool.local.require(pool.local.removeChunk(pool.operator(), 4));
            assertThat(modes(pool)).isEqualTo("LOW OFF TRUE");
        }
    }

    /** Creates a pool with one node for each size. A size is a number of segments, and applies to both tiers. */
    private static EngineFixture pool(final int level, final int... sizes) {
        final EngineFixture pool = new EngineFixture(level);
        for (int id = 1; id <= sizes.length; id++) {
            pool.registerNode("10.0.0." + id, "n" + id, "z", "r");
            pool.registerChunk("10.0.0." + id, 10_000);
            final KeepAliveWriter alive = pool.local.keepAlive(pool.sender(Role.CHUNK, id, 1), -1);
            alive.tier(Tier.CAPACITY, sizes[id - 1] * EXTENT);
            alive.tier(Tier.PERFORMANCE, sizes[id - 1] * EXTENT);
            pool.local.require(pool.local.submit(alive.encodedLength()));
        }
        pool.connectEm(EM, 1);
        return pool;
    }

    /** Returns how many extents of three replicas were granted. */
    private static long reserve(
            final EngineFixture pool, final int spaceClass, final Purpose purpose, final int extents) {
        final ReserveForAllocationWriter request = pool.local.allocation(pool.em(EM, 1), 1);
        request.item(spaceClass)
                .purpose(purpose)
                .extents(extents)
                .replicas((short) 3)
                .partial(BooleanType.TRUE);
        pool.local.submit(request.encodedLength());
        return pool.grantedItem().extents();
    }

    private static String modes(final EngineFixture pool) {
        pool.tick(1_000);
        pool.local.submit(
                pool.local.begin(new PoolsQueryEncoder(), pool.operator()).encodedLength());
        final PoolsReplyDecoder.RowsDecoder row =
                pool.local.reply(new PoolsReplyDecoder()).rows().next();
        return row.migrate() + " " + row.drain() + " " + row.elevate();
    }
}
