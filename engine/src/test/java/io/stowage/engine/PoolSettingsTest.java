package io.stowage.engine;

import static io.stowage.codecs.ConfigKey.HIGH_WATER_PPM;
import static io.stowage.codecs.ConfigKey.MOVE_SLOTS_PER_CHUNK;
import static io.stowage.codecs.ConfigKey.OVERSUBSCRIPTION_PPM;
import static io.stowage.codecs.ConfigKey.REBUILD_HEADROOM;
import static io.stowage.codecs.ConfigKey.REBUILD_HEADROOM_MAX_PPM;
import static io.stowage.codecs.ConfigKey.REPOSITION_LIMIT_PER_CHUNK;
import static io.stowage.codecs.ConfigKey.SURVIVE_LOSS_OF;
import static io.stowage.codecs.ConfigKey.THIN_WATERMARK_PPM;
import static io.stowage.engine.MoveFixture.EM;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.entry;

import io.stowage.codecs.BalanceState;
import io.stowage.codecs.CommandReplyDecoder;
import io.stowage.codecs.ConfigKey;
import io.stowage.codecs.CreatePoolEncoder;
import io.stowage.codecs.FailureDomain;
import io.stowage.codecs.HeadroomQueryEncoder;
import io.stowage.codecs.HeadroomReplyDecoder;
import io.stowage.codecs.MoveChunkEncoder;
import io.stowage.codecs.PoolConfigQueryEncoder;
import io.stowage.codecs.PoolConfigReplyDecoder;
import io.stowage.codecs.PoolReplyDecoder;
import io.stowage.codecs.Priority;
import io.stowage.codecs.Provision;
import io.stowage.codecs.Reason;
import io.stowage.codecs.RemovePoolEncoder;
import io.stowage.codecs.RepositionKind;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.SafetyChangedDecoder;
import io.stowage.codecs.SurvivalRule;
import io.stowage.codecs.Tier;
import io.stowage.codecs.wire.ReserveForAllocationWriter;
import io.stowage.codecs.wire.SpaceClasses;
import io.stowage.engine.state.FeatureLevel;
import io.stowage.engine.state.Limits;
import io.stowage.engine.state.Setting;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests that a pool's override of a setting decides in that pool, and nowhere else. Chunks hold 100 segments. */
class PoolSettingsTest {
    private static final int DEFAULT_POOL = 1;

    private final MoveFixture fixture = new MoveFixture();
    private final int other = createPool("other");

    @AfterEach
    void verifyAndClose() {
        fixture.close();
    }

    @Test
    void shouldLimitThinDataByThePoolsWatermark() {
        addChunks(1, DEFAULT_POOL);
        addChunks(1, other);

        fixture.setConfig(other, THIN_WATERMARK_PPM, 400_000);

        assertThat(fill(other, Provision.THIN)).isEqualTo(40);
        assertThat(fill(DEFAULT_POOL, Provision.THIN)).isEqualTo(90);
        fixture.resetOverride(other, THIN_WATERMARK_PPM);
        assertThat(fill(other, Provision.THIN)).isEqualTo(50);
    }

    @Test
    void shouldGiveAChunkTheLimitsOfThePoolThatItMovesTo() {
        fixture.setConfig(other, THIN_WATERMARK_PPM, 400_000);
        fixture.setConfig(other, OVERSUBSCRIPTION_PPM, 1_000_000);

        addChunks(1, other);

        assertThat(fill(other, Provision.THIN)).isEqualTo(40);
    }

    @Test
    void shouldKeepThePoolsRebuildHeadroom() {
        final int capped = createPool("capped");
        addChunks(4, DEFAULT_POOL);
        addChunks(4, other);
        addChunks(4, capped);

        fixture.setConfig(other, REBUILD_HEADROOM, FailureDomain.NONE.value());
        fixture.setConfig(capped, REBUILD_HEADROOM_MAX_PPM, 200_000);

        assertThat(fill(DEFAULT_POOL, Provision.THICK)).isEqualTo(360);
        assertThat(fill(other, Provision.THICK)).isEqualTo(380);
        assertThat(fill(capped, Provision.THICK)).isEqualTo(320);
        fixture.local.submit(fixture.local
                .begin(new HeadroomQueryEncoder(), fixture.operator())
                .encodedLength());
        final HeadroomReplyDecoder reply = fixture.local.reply(new HeadroomReplyDecoder());
        assertThat(reply.configured()).isEqualTo(FailureDomain.CHUNK);
        final Map<Integer, FailureDomain> byPool = new HashMap<>();
        reply.rows().forEach(row -> byPool.put((int) row.pool(), row.poolConfigured()));
        assertThat(byPool).contains(entry(DEFAULT_POOL, FailureDomain.CHUNK), entry(other, FailureDomain.NONE));
    }

    @Test
    void shouldLimitCopiesByThePoolsSlots() {
        fixture.addChunks(50, "a", "b", "c");
        fixture.addChunks(0, "d");
        fixture.report();
        fixture.setConfig(other, REPOSITION_LIMIT_PER_CHUNK, 0);
        fixture.setConfig(DEFAULT_POOL, MOVE_SLOTS_PER_CHUNK, 1);
        fixture.setConfig(DEFAULT_POOL, REPOSITION_LIMIT_PER_CHUNK, 2);

        assertThat(fixture.move(1, 2, 3).result()).isEqualTo(ResultCode.OK);
        assertThat(fixture.move(1, 2, 3).result()).isEqualTo(ResultCode.NO_SLOT);
        assertThat(rebuild()).isEqualTo(ResultCode.OK);
        assertThat(rebuild()).isEqualTo(ResultCode.NO_SLOT);
        fixture.resetOverride(DEFAULT_POOL, REPOSITION_LIMIT_PER_CHUNK);
        assertThat(rebuild()).isEqualTo(ResultCode.OK);
    }

    @Test
    void shouldBalanceOnlyPoolsThatHaveSlotsForMoves() {
        fixture.addChunks(60, "a", "b", "c");
        fixture.addChunks(0, "d");
        fixture.report();

        fixture.setConfig(DEFAULT_POOL, MOVE_SLOTS_PER_CHUNK, 0);
        assertThat(fixture.nextPlan()).isEmpty();
        assertThat(fixture.balanceStatus().state()).isEqualTo(BalanceState.NO_SLOTS);

        fixture.setConfig(MOVE_SLOTS_PER_CHUNK, 0);
        fixture.setConfig(DEFAULT_POOL, MOVE_SLOTS_PER_CHUNK, 4);
        assertThat(fixture.nextPlan()).isNotEmpty();
    }

    @Test
    void shouldKeepAnOverrideThatEqualsTheClustersValue() {
        addChunks(1, other);
        fixture.setConfig(other, THIN_WATERMARK_PPM, Setting.THIN_WATERMARK_PPM.defaultValue());

        fixture.setConfig(THIN_WATERMARK_PPM, 100_000);

        assertThat(overrides(fixture)).containsExactly("other THIN_WATERMARK_PPM 900000");
        assertThat(fill(other, Provision.THIN)).isEqualTo(90);
    }

    @Test
    void shouldListEveryOverrideAcrossPages() {
        fixture.setConfig(other, MOVE_SLOTS_PER_CHUNK, 0);
        fixture.setConfig(other, HIGH_WATER_PPM, 7);
        fixture.setConfig(DEFAULT_POOL, THIN_WATERMARK_PPM, 5);

        assertThat(overrides(fixture))
                .containsExactly(
                        "default THIN_WATERMARK_PPM 5", "other HIGH_WATER_PPM 7", "other MOVE_SLOTS_PER_CHUNK 0");
    }

    @Test
    void shouldNotPassTheOverridesOfARemovedPoolToTheNextOne() {
        fixture.setConfig(other, THIN_WATERMARK_PPM, 400_000);
        fixture.local.require(fixture.local.submit(fixture.local
                .begin(new RemovePoolEncoder(), fixture.operator())
                .pool(other)
                .encodedLength()));

        final int next = createPool("next");
        addChunks(1, next);

        assertThat(overrides(fixture)).isEmpty();
        assertThat(fill(next, Provision.THIN)).isEqualTo(90);
    }

    @Test
    void shouldRestoreOverridesAndTheirLimitsFromASnapshot() {
        addChunks(1, other);
        fixture.setConfig(other, OVERSUBSCRIPTION_PPM, 1_200_000);
        final byte[] snapshot = SnapshotFormatTest.takeSnapshot(fixture.engine);

        // Closing the copy verifies its cached limits.
        try (EngineFixture copy = new EngineFixture()) {
            copy.local.load(new UnsafeBuffer(snapshot));

            assertThat(overrides(copy)).containsExactly("other OVERSUBSCRIPTION_PPM 1200000");
        }
    }

    @Test
    void shouldRefuseEverySettingThatOnlyTheClusterHas() {
        final List<Setting> accepted = Stream.of(Setting.values())
                .filter(each -> fixture.setConfig(other, each.key(), each.defaultValue()) == ResultCode.OK)
                .toList();

        assertThat(accepted).containsExactlyInAnyOrderElementsOf(Setting.PER_POOL);
        assertThat(reasonOf(fixture.setConfig(other, ConfigKey.MIN_SPREAD, 0))).isEqualTo(Reason.CLUSTER_WIDE_SETTING);
        assertThat(reasonOf(fixture.resetOverride(other, ConfigKey.MIN_SPREAD))).isEqualTo(Reason.CLUSTER_WIDE_SETTING);
    }

    @Test
    void shouldRefuseAnUnknownPoolOrKeyAndAValueOutOfRange() {
        assertThat(reasonOf(fixture.setConfig(0, HIGH_WATER_PPM, 1))).isEqualTo(Reason.UNKNOWN_POOL);
        assertThat(reasonOf(fixture.setConfig(99, HIGH_WATER_PPM, 1))).isEqualTo(Reason.UNKNOWN_POOL);
        assertThat(reasonOf(fixture.setConfig(other, ConfigKey.NULL_VAL, 1))).isEqualTo(Reason.UNKNOWN_KEY);
        assertThat(reasonOf(fixture.setConfig(other, HIGH_WATER_PPM, -1))).isEqualTo(Reason.BAD_VALUE);
        assertThat(reasonOf(fixture.setConfig(other, SURVIVE_LOSS_OF, 5))).isEqualTo(Reason.BAD_VALUE);
        assertThat(overrides(fixture)).isEmpty();
    }

    @Test
    void shouldRefuseOverridesBelowFeatureLevel8() {
        try (EngineFixture old = new EngineFixture(Limits.small(), FeatureLevel.V0_7)) {
            assertThat(old.setConfig(DEFAULT_POOL, HIGH_WATER_PPM, 1)).isEqualTo(ResultCode.CONFLICT);
            assertThat(overrides(old)).isEmpty();
        }
    }

    @Test
    void shouldAnnounceEachChangeOfTheSurvivalRule() {
        final long rack = SurvivalRule.RACK.value();

        assertThat(isAnnounced(() -> fixture.setConfig(other, SURVIVE_LOSS_OF, rack)))
                .isTrue();
        assertThat(isAnnounced(() -> fixture.setConfig(other, SURVIVE_LOSS_OF, rack)))
                .isFalse();
        assertThat(isAnnounced(() -> fixture.resetOverride(other, SURVIVE_LOSS_OF)))
                .isTrue();
        assertThat(isAnnounced(() -> fixture.setConfig(SURVIVE_LOSS_OF, rack))).isTrue();
        assertThat(isAnnounced(() -> fixture.setConfig(other, HIGH_WATER_PPM, 1)))
                .isFalse();
    }

    private boolean isAnnounced(final Runnable change) {
        fixture.events.clear();
        change.run();
        return fixture.events.contains(SafetyChangedDecoder.TEMPLATE_ID);
    }

    private int createPool(final String name) {
        fixture.local.submit(fixture.local
                .begin(new CreatePoolEncoder(), fixture.operator())
                .name(name)
                .encodedLength());
        return (int) fixture.local.reply(new PoolReplyDecoder()).pool();
    }

    private void addChunks(final int count, final int pool) {
        for (int i = 0; i < count; i++) {
            final int chunk = fixture.chunk("z", "r" + i, 100, 0);
            fixture.local.require(fixture.local.submit(fixture.local
                    .begin(new MoveChunkEncoder(), fixture.operator())
                    .chunk(chunk)
                    .pool(pool)
                    .encodedLength()));
        }
    }

    /** Reserves single segments until the pool refuses one, and returns their number. */
    private int fill(final int pool, final Provision provision) {
        for (int granted = 0; ; granted++) {
            final ReserveForAllocationWriter allocation = fixture.local.allocation(fixture.em(EM, 1), 1);
            allocation
                    .item(SpaceClasses.of(Tier.CAPACITY, provision, Priority.NORMAL))
                    .pool(pool)
                    .extents(1)
                    .replicas((short) 1);
            if (fixture.local.submit(allocation.encodedLength()) != ResultCode.OK) {
                return granted;
            }
        }
    }

    private ResultCode rebuild() {
        return fixture.requestReposition(EM, RepositionKind.RECOVER, item -> {}, 1, 2, 3)
                .result();
    }

    private Reason reasonOf(final ResultCode result) {
        assertThat(result).isNotEqualTo(ResultCode.OK);
        return fixture.local.reply(new CommandReplyDecoder()).header().reason();
    }

    /** Lists the overrides, one for each page. */
    private static List<String> overrides(final EngineFixture engine) {
        final List<String> rows = new ArrayList<>();
        long after = 0;
        do {
            engine.local.submit(engine.local
                    .begin(new PoolConfigQueryEncoder(), engine.operator())
                    .after(after)
                    .pageSize(1)
                    .encodedLength());
            final PoolConfigReplyDecoder reply = engine.local.reply(new PoolConfigReplyDecoder());
            after = reply.next();
            reply.rows().forEach(row -> rows.add(row.name() + " " + row.key() + " " + row.value()));
        } while (after != 0);
        return rows;
    }
}
