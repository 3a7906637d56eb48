package io.stowage.engine;

import static io.stowage.engine.EngineFixture.GIB;
import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.codecs.ConfigKey;
import io.stowage.codecs.Purpose;
import io.stowage.codecs.RepositionKind;
import io.stowage.codecs.ResultCode;
import io.stowage.engine.SpaceCommandSender.Item;
import io.stowage.engine.SpaceCommandSender.SpaceKey;
import io.stowage.model.space.Amount;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests that each space limit is exact: the last byte within it is granted, and one more is refused. */
class SpaceLimitsTest {
    private static final int EM = 1;
    private static final int THICK = 0;
    private static final int THIN = 2;
    private static final int PERFORMANCE_THICK = 4;
    private static final int PERFORMANCE_PRIORITIZED = 5;
    private static final long CAPACITY = 100 * GIB;

    private final EngineFixture fixture = new EngineFixture();
    private final SpaceCommandSender commands = new SpaceCommandSender(fixture);

    @BeforeEach
    void addALargeChunkAndOneWithoutSpace() {
        fixture.healthyChunk(1, CAPACITY);
        fixture.healthyChunk(2, 1);
        commands.keepAlive(1, -1, 0, Map.of(0, tier(CAPACITY, 0), 1, tier(CAPACITY, 0)));
        fixture.connectEm(EM, 1);
        fixture.setConfig(ConfigKey.REBUILD_HEADROOM, 0);
        fixture.setConfig(ConfigKey.HEADROOM_NEW_PPM, 100_000);
        fixture.setConfig(ConfigKey.HEADROOM_PROTECT_PPM, 50_000);
        fixture.setConfig(ConfigKey.THIN_WATERMARK_PPM, 800_000);
        fixture.setConfig(ConfigKey.OVERSUBSCRIPTION_PPM, 1_500_000);
        fixture.setConfig(ConfigKey.PRIORITIZED_SHARE_PPM, 300_000);
    }

    @AfterEach
    void verifyAndClose() {
        fixture.close();
    }

    private static long[] tier(final long total, final long used) {
        return new long[] {total, 0, used, 0};
    }

    private static Item item(final int spaceClass, final long bytes, final Purpose purpose) {
        final Item item = new Item(spaceClass);
        item.bytes = bytes;
        item.purpose = purpose;
        item.replace = 2;
        item.existing = new int[] {2};
        return item;
    }

    /** Asserts that a segment of {@code bytes} is granted and that one byte more is refused. */
    private void assertLimit(final int spaceClass, final long bytes, final Purpose purpose) {
        assertThat(commands.reserve(EM, 1, 9, item(spaceClass, bytes + 1, purpose)))
                .isEqualTo(ResultCode.NO_SPACE);
        assertThat(commands.reserve(EM, 1, 9, item(spaceClass, bytes, purpose))).isEqualTo(ResultCode.OK);
        assertThat(commands.free(EM, 1, 9, spaceClass, bytes, List.of(1))).isEqualTo(ResultCode.OK);
    }

    private void assertRxLimit(final int spaceClass, final long bytes, final RepositionKind kind) {
        final Item fitting = item(spaceClass, bytes, Purpose.NEW);
        final Item tooLarge = item(spaceClass, bytes + 1, Purpose.NEW);
        if (kind == RepositionKind.RECOVER) {
            fitting.replace = 0;
            tooLarge.replace = 0;
        }
        assertThat(commands.reposition(EM, 1, 9, kind, tooLarge)).isEqualTo(ResultCode.NO_SPACE);
        assertThat(commands.reposition(EM, 1, 9, kind, fitting)).isEqualTo(ResultCode.OK);
        assertThat(commands.freeRx(EM, 1, 9, spaceClass, bytes, List.of(1))).isEqualTo(ResultCode.OK);
    }

    @Test
    void shouldRequireLessHeadroomForRebuildsAndTemporaryReplicas() {
        assertLimit(THICK, 90 * GIB, Purpose.NEW);
        assertLimit(THICK, 90 * GIB, Purpose.SINK);
        assertLimit(THICK, 95 * GIB, Purpose.TEMPORARY);
        assertRxLimit(THICK, 90 * GIB, RepositionKind.MIGRATE);
        assertRxLimit(THICK, 95 * GIB, RepositionKind.RECOVER);
    }

    @Test
    void shouldApplyTheThinWatermarkOnlyToNewData() {
        assertLimit(THIN, 80 * GIB, Purpose.NEW);
        assertLimit(THIN, 95 * GIB, Purpose.TEMPORARY);
        assertRxLimit(THIN, 95 * GIB, RepositionKind.RECOVER);
        assertRxLimit(THIN, 90 * GIB, RepositionKind.MIGRATE);
        commands.keepAlive(1, -1, 0, Map.of(0, tier(CAPACITY, 30 * GIB), 1, tier(CAPACITY, 0)));
        assertLimit(THIN, 50 * GIB, Purpose.NEW);
        assertLimit(THICK, 60 * GIB, Purpose.NEW);
    }

    @Test
    void shouldCountAllNominalBytesAgainstOversubscription() {
        fixture.setConfig(ConfigKey.BALANCE_START_PPM, 1_000_000); // Allows moves to a fuller chunk.
        fixture.setConfig(ConfigKey.THIN_WATERMARK_PPM, 1_000_000);
        fixture.setConfig(ConfigKey.HEADROOM_NEW_PPM, 0);
        fixture.setConfig(ConfigKey.OVERSUBSCRIPTION_PPM, 1_000_000);
        final List<Map.Entry<SpaceKey, Amount>> rows = List.of(
                Map.entry(new SpaceKey(1, THICK), new Amount(1, 10 * GIB, 1, 5 * GIB)),
                Map.entry(new SpaceKey(1, THIN), new Amount(1, 20 * GIB, 1, 3 * GIB)));
        commands.begin(EM, 1, 2);
        commands.rows(EM, 1, 2, rows, -1);
        assertThat(commands.end(EM, 1, 2, 2, SpaceCommandSender.checksum(rows))).isEqualTo(ResultCode.OK);
        commands.keepAlive(1, -1, 0, Map.of(0, tier(CAPACITY, 0), 1, tier(CAPACITY, 0)));
        commands.keepAlive(1, commands.fence(), 0, Map.of(0, tier(CAPACITY, 0), 1, tier(CAPACITY, 0)));
        assertThat(commands.reserve(EM, 1, 2, item(THICK, 7 * GIB, Purpose.NEW)))
                .isEqualTo(ResultCode.OK);
        assertThat(commands.reserve(EM, 1, 2, item(THIN, 11 * GIB, Purpose.NEW)))
                .isEqualTo(ResultCode.OK);
        assertThat(commands.reposition(EM, 1, 2, RepositionKind.MIGRATE, item(THICK, 2 * GIB, Purpose.NEW)))
                .isEqualTo(ResultCode.OK);
        assertThat(commands.reposition(EM, 1, 2, RepositionKind.MIGRATE, item(THIN, 4 * GIB, Purpose.NEW)))
                .isEqualTo(ResultCode.OK);

        assertLimit(THIN, (100 - 10 - 5 - 20 - 3 - 7 - 11 - 2 - 4) * GIB, Purpose.NEW);
    }

    @Test
    void shouldLimitPrioritizedSegmentsToTheirShareOfThePerformanceTier() {
        assertLimit(PERFORMANCE_PRIORITIZED, 30 * GIB, Purpose.NEW);
        assertThat(commands.reserve(EM, 1, 1, item(PERFORMANCE_PRIORITIZED, 10 * GIB, Purpose.NEW)))
                .isEqualTo(ResultCode.OK);
        assertThat(commands.reserve(EM, 1, 1, item(PERFORMANCE_THICK, 40 * GIB, Purpose.NEW)))
                .isEqualTo(ResultCode.OK);
        assertLimit(PERFORMANCE_PRIORITIZED, 20 * GIB, Purpose.NEW);
        assertLimit(PERFORMANCE_THICK, 40 * GIB, Purpose.NEW);
        assertLimit(1, 90 * GIB, Purpose.NEW);
    }

    @Test
    void shouldGrantNothingOnATierThatIsNotOfferedAnyMore() {
        assertThat(commands.reserve(EM, 1, 1, item(PERFORMANCE_THICK, GIB, Purpose.NEW)))
                .isEqualTo(ResultCode.OK);
        commands.keepAlive(1, -1, 0, Map.of(0, tier(CAPACITY, 0)));
        assertThat(fixture.status().performanceBytes()).isZero();
        assertThat(fixture.status().performanceAllocated()).isEqualTo(GIB);
        assertThat(commands.reserve(EM, 1, 1, item(PERFORMANCE_THICK, 1, Purpose.NEW)))
                .isEqualTo(ResultCode.NO_SPACE);
        commands.keepAlive(1, -1, 0, Map.of(0, tier(CAPACITY, 0), 1, tier(CAPACITY, 0)));
        assertThat(fixture.status().performanceBytes()).isEqualTo(CAPACITY);
        assertLimit(PERFORMANCE_THICK, 89 * GIB, Purpose.NEW);
    }

    @Test
    void shouldSizeShardsByTheirExtentRoundedUpToTheThinBlock() {
        for (final int[] shape : new int[][] {{2, 1}, {4, 2}, {3, 2}, {1, 1}}) {
            final Item item = new Item(THICK);
            item.replicas = 0;
            item.data = shape[0];
            item.parity = shape[1];
            fixture.setConfig(ConfigKey.MIN_SPREAD, 0);
            commands.reserve(EM, 1, 1, item);
            final long shard = (256 * EngineFixture.MIB + shape[0] - 1) / shape[0];
            assertThat(commands.granted().getFirst().bytes())
                    .isEqualTo((shard + 256 * 1024 - 1) / (256 * 1024) * (256 * 1024));
        }
        assertThat(commands.reserve(EM, 1, 1, new Item(THICK))).isEqualTo(ResultCode.OK);
        assertThat(commands.granted().getFirst().bytes()).isEqualTo(256 * EngineFixture.MIB);
    }
}
