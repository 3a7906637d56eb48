package io.stowage.engine;

import static io.stowage.engine.EngineFixture.GIB;
import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.codecs.ConfigKey;
import io.stowage.codecs.Provision;
import io.stowage.codecs.Reason;
import io.stowage.codecs.ReserveForAllocationReplyDecoder;
import io.stowage.codecs.ResultCode;
import io.stowage.engine.EngineFixture.Row;
import io.stowage.engine.SpaceCommandSender.Item;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests that a refused allocation gets a temporary reason only if waiting can help. There are four chunks of 100 GiB,
 * each with its own node and zone. Segments are 10 GiB.
 */
class RefusalReasonTest {
    private static final int EM = 1;
    private static final int OTHER = 2;
    private static final int THICK = 0;
    private static final int THIN = 2;
    private static final long CAPACITY = 100 * GIB;
    private static final long SEGMENT = 10 * GIB;

    private final EngineFixture fixture = new EngineFixture();
    private final SpaceCommandSender commands = new SpaceCommandSender(fixture);
    private long version = 1;

    @BeforeEach
    void fourChunks() {
        IntStream.rangeClosed(1, 4).forEach(i -> fixture.healthyChunk(i, CAPACITY));
        fixture.setConfig(ConfigKey.MASS_FAILURE_HOLD_MS, 0);
        fixture.connectEm(EM, 1);
        fixture.connectEm(OTHER, 1);
    }

    @AfterEach
    void verifyAndClose() {
        fixture.close();
    }

    @Test
    void shouldAdviseWaitingForUnresponsiveChunksUntilLost() {
        advanceSeconds(20);
        assertThat(reserve(item(THICK))).isEqualTo(Reason.CHUNKS_SILENT);
        assertThat(reply().header().reason()).isEqualTo(Reason.CHUNKS_SILENT);

        advanceSeconds(400, 1, 2);
        assertThat(reserve(item(THICK))).isEqualTo(Reason.CHUNKS_UNUSABLE);

        advanceSeconds(1, 1, 2, 3);
        assertThat(reserve(item(THICK))).isEqualTo(Reason.NONE);
    }

    @Test
    void shouldAdviseWaitingForAnInitializingChunkUntilItTimesOut() {
        final Item five = item(THICK);
        five.replicas = 5;
        assertThat(reserve(five)).isEqualTo(Reason.TOO_FEW_DOMAINS);

        fixture.registerNode("10.0.9.9", "n9", "z9", "r9");
        fixture.registerChunk("10.0.9.9", 10_000);
        assertThat(reserve(five)).isEqualTo(Reason.CHUNKS_SILENT);

        advanceSeconds(20, 1, 2, 3, 4);
        assertThat(reserve(five)).isEqualTo(Reason.TOO_FEW_DOMAINS);
    }

    @Test
    void shouldNotAdviseWaitingForAnIneligibleChunk() {
        advanceSeconds(20, 1, 2);
        fixture.maintenance(3, true);
        final Item excluding = item(THICK);
        excluding.exclude = new int[] {4};
        final Item withSibling = item(THICK);
        withSibling.existing = new int[] {4};

        commands.reserve(EM, 1, version, item(THICK), item(THICK), excluding, withSibling, item(THICK));

        assertThat(reasons())
                .containsExactly(
                        Reason.CHUNKS_SILENT,
                        Reason.CHUNKS_SILENT,
                        Reason.CHUNKS_UNUSABLE,
                        Reason.CHUNKS_UNUSABLE,
                        Reason.CHUNKS_SILENT);
    }

    @Test
    void shouldAdviseWaitingForAZoneThatStrictSpreadNeeds() {
        fixture.healthyChunk(5, CAPACITY);
        final Item strict = item(THICK);
        strict.replicas = 4;
        strict.strict = true;

        advanceSeconds(20, 1, 2, 3, 5);
        assertThat(reserve(strict)).isEqualTo(Reason.CHUNKS_SILENT);
        fixture.maintenance(4, true);
        assertThat(reserve(strict)).isEqualTo(Reason.CHUNKS_UNUSABLE);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 2})
    void shouldAdviseWaitingUntilThinExtentsAreMeasured(final int headroom) {
        fixture.setConfig(ConfigKey.REBUILD_HEADROOM, headroom);
        final List<Integer> granted = fill(THIN, Reason.SPACE_UNSETTLED);

        report(Provision.THIN, granted);
        assertThat(reserve(item(THIN))).isEqualTo(Reason.SPACE_UNSETTLED);
        assertThat(reserve(item(THICK))).isEqualTo(Reason.SPACE_UNSETTLED);

        measure(GIB);
        assertThat(reserve(item(THIN))).isEqualTo(Reason.NONE);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 2})
    void shouldReportFullDespiteAnUnresponsiveChunkAndPendingSpace(final int headroom) {
        fixture.setConfig(ConfigKey.REBUILD_HEADROOM, headroom);
        final Reason full = headroom == 0 ? Reason.CHUNKS_FULL : Reason.REBUILD_HEADROOM;
        final Item little = item(THIN);
        little.bytes = 1 << 20;
        assertThat(reserve(little)).isEqualTo(Reason.NONE);
        fill(THICK, full);

        advanceSeconds(20, 1, 2, 3);

        assertThat(reserve(item(THICK))).isEqualTo(full);
        assertThat(reserve(item(THIN))).isEqualTo(full);
    }

    @Test
    void shouldNotCountRolledBackSpaceAsUnsettled() {
        fixture.setConfig(ConfigKey.REBUILD_HEADROOM, 0);
        final Item many = item(THIN);
        many.extents = 13;
        assertThat(reserve(many)).isEqualTo(Reason.CHUNKS_FULL);

        many.partial = true;
        assertThat(reserve(many)).isEqualTo(Reason.SPACE_UNSETTLED);
        assertThat(fixture.grantedItem().result()).isEqualTo(ResultCode.PARTIAL);
    }

    @Test
    void shouldNotAdviseWaitingAtTheOversubscriptionLimit() {
        fixture.setConfig(ConfigKey.REBUILD_HEADROOM, 0);
        fixture.setConfig(ConfigKey.OVERSUBSCRIPTION_PPM, 1_000_000);
        report(Provision.THIN, fill(THIN, Reason.SPACE_UNSETTLED));
        measure(GIB);

        fill(THIN, Reason.OVERSUBSCRIBED);
    }

    @Test
    void shouldStopAdvisingToWaitForAnotherManagersOverdueReport() {
        fill(THIN, Reason.SPACE_UNSETTLED);
        commands.reserve(OTHER, 1, 1, item(THIN));
        assertThat(reasons()).containsExactly(Reason.SPACE_UNSETTLED);

        advanceSeconds(130, 1, 2, 3, 4);

        commands.reserve(OTHER, 1, 1, item(THIN));
        assertThat(reasons()).containsExactly(Reason.CHUNKS_FULL);
        assertThat(reserve(item(THIN))).as("it can report its own").isEqualTo(Reason.SPACE_UNSETTLED);
    }

    @Test
    void shouldAdviseWaitingForTheFirstReportAfterARestart() {
        fill(THICK, Reason.CHUNKS_FULL);

        fixture.connectEm(EM, 2);

        commands.reserve(EM, 2, 1, item(THICK));
        assertThat(reasons()).containsExactly(Reason.SPACE_UNSETTLED);
    }

    private static Item item(final int spaceClass) {
        final Item item = new Item(spaceClass);
        item.replicas = 3;
        item.bytes = SEGMENT;
        return item;
    }

    private Reason reserve(final Item item) {
        final ResultCode result = commands.reserve(EM, 1, version, item);
        final Reason reason = reasons().getFirst();
        assertThat(reason == Reason.NONE).as("%s, %s", result, reason).isEqualTo(result == ResultCode.OK);
        return reason;
    }

    private ReserveForAllocationReplyDecoder reply() {
        return new ReserveForAllocationReplyDecoder().wrapAndApplyHeader(fixture.reply, 0, fixture.headerDecoder);
    }

    private List<Reason> reasons() {
        final List<Reason> reasons = new ArrayList<>();
        for (final ReserveForAllocationReplyDecoder.ItemsDecoder item : reply().items()) {
            reasons.add(item.reason());
            item.sbeSkip();
        }
        return reasons;
    }

    /** Reserves until it is refused, and returns the chunk of each segment. */
    private List<Integer> fill(final int spaceClass, final Reason expected) {
        final List<Integer> granted = new ArrayList<>();
        Reason reason;
        while ((reason = reserve(item(spaceClass))) == Reason.NONE) {
            granted.addAll(fixture.grantedChunks());
        }
        assertThat(reason).isEqualTo(expected);
        return granted;
    }

    private void report(final Provision provision, final List<Integer> granted) {
        final Row[] rows = IntStream.rangeClosed(1, 4)
                .mapToObj(chunk -> {
                    final int count = Collections.frequency(granted, chunk);
                    return new Row(chunk, provision, count, count * SEGMENT);
                })
                .toArray(Row[]::new);
        assertThat(fixture.report(EM, ++version, rows)).isEqualTo(ResultCode.OK);
    }

    private void measure(final long usedBytes) {
        for (int chunk = 1; chunk <= 4; chunk++) {
            fixture.keepAlive(chunk, 1, -1, CAPACITY, usedBytes);
            fixture.keepAlive(chunk, 1, commands.fence(), CAPACITY, usedBytes);
        }
    }

    private void advanceSeconds(final int seconds, final int... alive) {
        for (int second = 0; second < seconds; second++) {
            fixture.local.tick(1_000);
            for (final int chunk : alive) {
                fixture.keepAlive(chunk, 1, -1, CAPACITY, 0);
            }
        }
    }
}
