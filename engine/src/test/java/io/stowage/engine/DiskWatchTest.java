package io.stowage.engine;

import static io.stowage.engine.EngineFixture.EXTENT;
import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.codecs.Ailment;
import io.stowage.codecs.BalanceState;
import io.stowage.codecs.BooleanType;
import io.stowage.codecs.ChunksQueryEncoder;
import io.stowage.codecs.ChunksReplyDecoder;
import io.stowage.codecs.ConfigKey;
import io.stowage.codecs.DisksQueryEncoder;
import io.stowage.codecs.DisksReplyDecoder;
import io.stowage.codecs.KeepAliveEncoder;
import io.stowage.codecs.MessageHeaderEncoder;
import io.stowage.codecs.Provision;
import io.stowage.codecs.ReportSpreadEncoder;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.Role;
import io.stowage.codecs.Tier;
import io.stowage.codecs.wire.KeepAliveWriter;
import io.stowage.engine.local.LocalEngine;
import io.stowage.engine.local.Sender;
import io.stowage.engine.state.FeatureLevel;
import io.stowage.engine.table.RowTable;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests which disks get a lower health score, how that affects placement and balance, and when the score recovers. A
 * chunk holds at most 100 segments and, by default, has its own node.
 */
class DiskWatchTest {
    private static final int FAST_MICROS = 500;
    private static final short SPARE_LOW = 1;
    private static final short IO_ERRORS = 128;

    private MoveFixture fixture = new MoveFixture();

    @AfterEach
    void verifyAndClose() {
        fixture.close();
    }

    @Test
    void shouldGiveASlowDiskLittleNewDataUntilItRecovers() {
        addChunks(10, 0);
        reportLatency(4, 10 * FAST_MICROS);
        advancePeriods(2);
        assertThat(scores()).isEmpty();

        advancePeriods(1);
        assertThat(scores()).isEqualTo(Map.of(4, 10));
        assertThat(ailmentOf(4)).isEqualTo(Ailment.SLOW);
        assertThat(Collections.frequency(place(100), 4)).as("of 300, a fair 30").isLessThan(6);

        reportLatency(4, FAST_MICROS);
        advancePeriods(5);
        assertThat(scores()).containsOnlyKeys(4);
        advancePeriods(1);
        assertThat(scores()).isEmpty();
        assertThat(Collections.frequency(place(100), 4)).isGreaterThan(30);
    }

    @Test
    void shouldCompareLatencyOnlyAtSimilarLoadAndModel() {
        addChunks(10, 0);
        reportDisk(1, disk -> disk.diskLatencyMicros(40 * FAST_MICROS).writeIops(5_000));
        reportDisk(2, disk -> disk.diskLatencyMicros(40 * FAST_MICROS).writeBytesPerSecond(500 << 20));
        reportDisk(3, disk -> disk.diskLatencyMicros(40 * FAST_MICROS).diskModel(2));
        advancePeriods(10);
        assertThat(scores()).isEmpty();

        IntStream.of(4, 5, 6, 7)
                .forEach(chunk -> reportDisk(
                        chunk, disk -> disk.diskLatencyMicros(FAST_MICROS).readIops(6_000)));
        advancePeriods(3);
        assertThat(scores()).as("other disks are fast under the same load").containsOnlyKeys(1, 2);
    }

    @Test
    void shouldFlagNoDiskIfPeersAreTooFewOrAllSlow() {
        addChunks(3, 0);
        reportLatency(1, 100 * FAST_MICROS);
        advancePeriods(10);
        assertThat(scores()).isEmpty();

        fixture.addChunks(0, "r", "r", "r");
        IntStream.rangeClosed(1, 6).forEach(chunk -> reportLatency(chunk, 100 * FAST_MICROS));
        advancePeriods(10);
        assertThat(scores()).isEmpty();
    }

    @Test
    void shouldIgnoreSpikesAndDelayRecoveryAfterEachRelapse() {
        addChunks(10, 0);
        for (int i = 0; i < 10; i++) {
            reportLatency(1, 20 * FAST_MICROS);
            advancePeriods(2);
            reportLatency(1, FAST_MICROS);
            advancePeriods(1);
            assertThat(scores()).isEmpty();
        }

        for (final int goodPeriods : new int[] {6, 12, 24}) {
            reportLatency(1, 20 * FAST_MICROS);
            advancePeriods(3);
            reportLatency(1, 3 * FAST_MICROS);
            advancePeriods(30);
            reportLatency(1, FAST_MICROS);
            advancePeriods(goodPeriods - 1);
            assertThat(scores()).containsOnlyKeys(1);
            advancePeriods(1);
            assertThat(scores()).isEmpty();
        }
    }

    @Test
    void shouldRecoverDespiteNoisyLatency() {
        addChunks(10, 0);
        reportLatency(1, 20 * FAST_MICROS);
        advancePeriods(3);
        for (int i = 0; i < 6; i++) {
            reportLatency(1, 2 * FAST_MICROS);
            advancePeriods(1);
            reportLatency(1, FAST_MICROS);
            advancePeriods(1);
        }

        assertThat(scores()).isEmpty();
    }

    @Test
    void shouldScoreSmartDataAndLinkSpeed() {
        addChunks(30, 0);
        reportDisk(1, disk -> disk.linkMegabits(1_000).linkBestMegabits(25_000));
        reportDisk(2, disk -> disk.linkMegabits(25_000).linkBestMegabits(50_000));
        reportDisk(3, disk -> disk.diskWarnings((short) 2));
        reportDisk(4, disk -> disk.diskWearPercent((short) 100));
        reportDisk(5, disk -> disk.diskKelvin(300).diskMediaErrors(7));
        advancePeriods(3);
        assertThat(scores()).isEqualTo(Map.of(1, 4, 3, 50, 4, 50));

        reportDisk(5, disk -> disk.diskKelvin(300).diskMediaErrors(8));
        advancePeriods(3);
        assertThat(IntStream.of(1, 3, 4, 5).mapToObj(this::ailmentOf))
                .containsExactly(Ailment.LINK, Ailment.TEMPERATURE, Ailment.WORN, Ailment.MEDIA_ERRORS);
    }

    @Test
    void shouldLowerOnlyTheWorstScoresAndNoneWhenDisabled() {
        addChunks(10, 0);
        IntStream.rangeClosed(5, 9).forEach(chunk -> reportDisk(chunk, disk -> disk.diskWearPercent((short) 120)));
        advancePeriods(3);
        assertThat(scores()).isEqualTo(Map.of(5, 50, 6, 50, 7, 100, 8, 100, 9, 100));

        reportDisk(1, disk -> disk.diskWearPercent((short) 120));
        reportFailing(10);
        advancePeriods(3);
        assertThat(scores()).containsAllEntriesOf(Map.of(10, 0, 5, 50, 6, 100, 1, 100));

        fixture.setConfig(ConfigKey.DISK_HEALTH_SHARE_PPM, 0);
        advancePeriods(1);
        assertThat(scores().values()).hasSize(7).containsOnly(100);
    }

    @Test
    void shouldEmptyAFailingDiskToItsLastSegmentAndMoveNothingToASlowOne() {
        addChunks(10, 20);
        fixture.held.put(2, 0);
        fixture.report();
        reportFailing(1);
        reportLatency(2, 10 * FAST_MICROS);
        advancePeriods(3);

        for (int plan = 0; plan < 5; plan++) {
            for (long left = fixture.nextPlan().getOrDefault(1, 0L); left > 0; left--) {
                final MoveFixture.MoveReply answer = fixture.balance(1);
                if (answer.result() == ResultCode.OK) {
                    fixture.completeMove(1, answer.destination());
                }
            }
            fixture.report();
        }

        assertThat(fixture.held).containsEntry(1, 0).containsEntry(2, 0);
        assertThat(fixture.balanceStatus().state()).isEqualTo(BalanceState.EVEN);
    }

    @ParameterizedTest
    @CsvSource({"3, 2, 3, 5", "4, 2, 3, 5", "4, 1, 2, 3", "3, 4, 5, 9"})
    void shouldEmptyAFailingDiskInASmallCluster(
            final int addNodes, final int disksEach, final int one, final int other) {
        addNodes(addNodes, disksEach, 12);
        reportFailing(1);
        advancePeriods(3);

        assertThat(fixture.targets().getFirst()).isZero();
        assertThat(moveOff(1, one, other)).hasSize(12).doesNotContain(one, other);
    }

    @Test
    void shouldPlanNoMoveWhereEveryOtherNodeHasASibling() {
        addChunks(3, 12);
        reportFailing(1);
        advancePeriods(3);

        assertThat(fixture.nextPlan()).isEmpty();
        assertThat(fixture.balanceStatus().state()).isEqualTo(BalanceState.EVEN);
    }

    @Test
    void shouldEmptyAFailingDiskUntilItsNeighbourReachesHighWater() {
        addNodes(3, 2, 60);
        fixture.setConfig(ConfigKey.HIGH_WATER_PPM, 800_000);
        reportFailing(1);
        advancePeriods(3);

        assertThat(moveOff(1, 3, 5)).hasSize(20).containsOnly(2);
        assertThat(moveOff(1, 3, 5)).isEmpty();
    }

    @Test
    void shouldEmptyAFailingDiskOntoAWornOneIfNoOtherWillDo() {
        addNodes(3, 2, 12);
        fixture.setConfig(ConfigKey.DISK_HEALTH_SHARE_PPM, 1_000_000);
        reportFailing(1);
        reportDisk(2, disk -> disk.diskWearPercent((short) 100));
        advancePeriods(3);

        assertThat(moveOff(1, 3, 5)).hasSize(12).containsOnly(2);
    }

    @Test
    void shouldEmptyAFailingDiskWhileADeadNodeCannotBeRebuilt() {
        addNodes(3, 2, 40);
        failFirstDiskAndLoseThirdNode();

        assertThat(fixture.targets()).startsWith(0.0).endsWith(0.0, 0.0);
    }

    /**
     * With two widths, the totals suggest that the lost segments could use all the free space.
     *
     * @param rebuilds the running or queued rebuilds in the extent manager's spread report, or null if it sends none.
     */
    @ParameterizedTest
    @CsvSource({"7, 0, true", "7, 5, false", "7, , false", "6, 0, false"})
    void shouldKeepSpaceFromAFailingDiskOnlyForRebuildsThatMayProceed(
            final int level, final Integer rebuilds, final boolean isEmptied) {
        atLevel(level);
        fixture.widths = 1 << 2 | 1 << 3;
        addNodes(3, 2, 70);
        failFirstDiskAndLoseThirdNode();

        fixture.heartbeat(MoveFixture.EM, true);
        if (rebuilds != null) {
            reportRebuilds(rebuilds);
        }

        assertThat(fixture.targets().getFirst()).isEqualTo(isEmptied ? 50 : 70);
    }

    /** An even spread would put 30 segments in each rack. A log of level 6 must replay with that level's rule. */
    @ParameterizedTest
    @CsvSource({"7, 0", "6, 10"})
    void shouldEmptyAFailingDiskInAnUnderfilledRackFromLevelSeven(final int level, final double target) {
        atLevel(level);
        fixture.addChunks(10, "a", "b");
        fixture.addChunks(35, "c", "c");
        fixture.report();
        reportFailing(1);
        advancePeriods(3);

        assertThat(fixture.targets().getFirst()).isEqualTo(target);
    }

    @Test
    void shouldEmptyFailingDisksInTurnAndFillNoDegradedOne() {
        addChunks(9, 10);
        reportLatency(1, 100 * FAST_MICROS);
        advancePeriods(60);
        reportFailing(2);
        reportDisk(3, disk -> disk.diskKelvin(300).diskWarnings(SPARE_LOW));
        reportDisk(3, disk -> disk.diskKelvin(300).diskWarnings(SPARE_LOW).diskMediaErrors(9));
        reportDisk(4, disk -> disk.diskKelvin(300));
        reportDisk(4, disk -> disk.diskKelvin(300).diskMediaErrors(9));
        advancePeriods(3);
        assertThat(scores()).isEqualTo(Map.of(1, 0, 2, 0, 3, 0, 4, 50));

        for (final int worst : new int[] {3, 2, 1}) {
            assertThat(IntStream.of(1, 2, 3)
                            .filter(chunk -> fixture.targets().get(chunk - 1) < fixture.held.getOrDefault(chunk, 0)))
                    .containsExactly(worst);
            assertThat(moveOff(worst)).hasSize(10).doesNotContain(1, 2, 3, 4);
        }
    }

    @Test
    void shouldNotLetADiskWhoseSegmentsCannotMoveHoldUpTheNext() {
        addChunks(5, 4);
        reportFailing(1);
        reportFailing(2);
        advancePeriods(3);
        assertThat(fixture.targets().get(1)).isEqualTo(4);

        assertThat(moveOff(1, 3, 4, 5)).isEmpty();

        assertThat(moveOff(2, 1, 3)).hasSize(4);
    }

    @Test
    void shouldLowerOnlyOneScoreInASmallPoolAtLevelThree() {
        atLevel(FeatureLevel.V0_3);
        addNodes(4, 2, 12);
        reportFailing(1);
        reportFailing(3);
        advancePeriods(3);

        assertThat(scores()).isEqualTo(Map.of(1, 0, 3, 100));
        assertThat(fixture.targets()).containsOnly(12.0);
    }

    @Test
    void shouldTreatAnIoErrorAsFailureUntilReadsSucceedAgain() {
        addChunks(5, 0);
        reportDisk(1, disk -> disk.diskWarnings(IO_ERRORS));
        reportDisk(1, disk -> disk.diskName("sda"));
        advancePeriods(1);
        assertThat(scores()).isEqualTo(Map.of(1, 0));
        advancePeriods(100);
        assertThat(scores()).isEqualTo(Map.of(1, 0));

        reportLatency(1, FAST_MICROS);
        advancePeriods(7);
        assertThat(scores()).isEqualTo(Map.of(1, 50));
        assertThat(ailmentOf(1)).isEqualTo(Ailment.MEDIA_ERRORS);
    }

    @ParameterizedTest
    @ValueSource(strings = {"unmeasured", "silent on its disk", "busiest", "busiest and worn", "peers unmeasured"})
    void shouldKeepTheScoreOfASlowDiskWithoutAComparison(final String how) {
        addChunks(6, 0);
        reportLatency(1, 100 * FAST_MICROS);
        advancePeriods(60);

        switch (how) {
            case "unmeasured" -> reportDisk(1, disk -> disk.diskName("sda"));
            case "silent on its disk" -> reportLatency(1, 0);
            case "busiest" ->
                reportDisk(1, disk -> disk.diskLatencyMicros(100 * FAST_MICROS).readIops(900));
            case "busiest and worn" ->
                reportDisk(
                        1,
                        disk -> disk.diskLatencyMicros(100 * FAST_MICROS)
                                .readIops(900)
                                .diskWearPercent((short) 100));
            default -> IntStream.of(2, 3, 4).forEach(chunk -> reportLatency(chunk, 0));
        }
        advancePeriods(100);
        assertThat(scores()).isEqualTo(Map.of(1, 0));

        reportDisk(1, disk -> disk.diskLatencyMicros(FAST_MICROS).readIops(900));
        advancePeriods(6);
        assertThat(scores()).as("as fast as its peers were").isEmpty();
    }

    @Test
    void shouldKeepTheVerdictOfADiskWhoseSmartCannotBeReadAnyMore() {
        addChunks(5, 0);
        reportDisk(1, disk -> disk.diskKelvin(300).diskWarnings(SPARE_LOW));
        advancePeriods(3);
        reportLatency(1, FAST_MICROS);
        advancePeriods(100);
        assertThat(scores()).isEqualTo(Map.of(1, 0));

        reportDisk(1, disk -> disk.diskKelvin(300));
        advancePeriods(6);
        assertThat(scores()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "4, 100, 0, 0, WORN",
        "4, 180, 1, 0, WORN",
        "6, 100, 0, 0, TEMPERATURE",
        "4, 99, 0, 0, FAILING",
        "4, 100, 40, 0, FAILING",
        "4, 100, 0, 1, FAILING",
        "12, 100, 0, 0, FAILING",
        "68, 100, 0, 0, FAILING"
    })
    void shouldDistinguishAWornDiskFromAFailingOne(
            final short warnings, final short wear, final short spareUsed, final int errors, final Ailment expected) {
        addChunks(5, 0);
        reportDisk(
                1,
                disk -> disk.diskWarnings(warnings)
                        .diskWearPercent(wear)
                        .diskSpareUsedPercent(spareUsed)
                        .diskMediaErrors(errors));
        advancePeriods(3);

        assertThat(ailmentOf(1)).isEqualTo(expected);
        assertThat(scores()).isEqualTo(Map.of(1, expected == Ailment.FAILING ? 0 : 50));
    }

    @ParameterizedTest
    @CsvSource({"5, 0x40, true", "5, 0x80, true", "5, 0x3F, false", "4, 0x40, false"})
    void shouldCountExtendedWarningsFromLevelFive(final int level, final short bits, final boolean isFailing) {
        atLevel(level);
        addChunks(5, 0);
        final Consumer<KeepAliveEncoder> warning =
                disk -> disk.diskLatencyMicros(FAST_MICROS).diskExtendedWarnings(bits);
        assertThat(isUnlogged(warning)).isEqualTo(!isFailing);

        reportDisk(1, warning);
        advancePeriods(1);
        assertThat(scores()).as("only I/O errors count at once").isEmpty();
        advancePeriods(2);
        assertThat(scores()).isEqualTo(isFailing ? Map.of(1, 0) : Map.of());
    }

    @Test
    void shouldEmptyTheDyingDiskOfAWornFleet() {
        addChunks(8, 10);
        IntStream.rangeClosed(1, 8)
                .forEach(chunk ->
                        reportDisk(chunk, disk -> disk.diskWarnings((short) 4).diskWearPercent((short) 100)));
        advancePeriods(3);
        reportDisk(8, disk -> disk.diskWarnings((short) 5).diskWearPercent((short) 100));
        advancePeriods(3);

        assertThat(moveOff(8)).hasSize(10);
    }

    @ParameterizedTest
    @CsvSource({"0 1 0 1 0 1 0, false", "5 6 5, false", "0 1, true", "0 1 2 1, true", "0 3 4 3, true", "0 2 1, true"})
    void shouldForgetOnePendingSectorThatGoesAway(final String counts, final boolean isDegraded) {
        addChunks(5, 0);
        for (final String count : counts.split(" ", -1)) {
            advancePeriods(5);
            reportDisk(1, disk -> disk.diskKelvin(300).diskMediaErrors(Integer.parseInt(count)));
        }
        advancePeriods(3);

        assertThat(scores()).isEqualTo(isDegraded ? Map.of(1, 50) : Map.of());
    }

    @Test
    void shouldEmptyASlowDiskOnlyAfterTenVerySlowMinutes() {
        addChunks(10, 20);
        reportLatency(1, 20 * FAST_MICROS);
        advancePeriods(59);
        assertThat(fixture.targets()).containsOnly(20.0);

        advancePeriods(1);
        assertThat(fixture.targets().getFirst()).isZero();
    }

    @ParameterizedTest
    @CsvSource({"4, 30", "5, 30", "5, 70", "10, 60", "10, 85"})
    void shouldGrantAsMuchAsWithHealthyDisksAtLevelThree(final int chunks, final int segments) {
        atLevel(FeatureLevel.V0_3);
        final int withHealthyDisks;
        try (MoveFixture healthy = new MoveFixture(FeatureLevel.V0_3)) {
            IntStream.range(0, chunks).forEach(i -> healthy.addChunks(segments, "r"));
            healthy.setConfig(ConfigKey.REBUILD_HEADROOM, 0);
            healthy.report();
            withHealthyDisks = fill(healthy);
        }
        addChunks(chunks, segments);
        fixture.setConfig(ConfigKey.REBUILD_HEADROOM, 0);
        fixture.setConfig(ConfigKey.DISK_HEALTH_SHARE_PPM, 1_000_000);
        reportFailing(1);
        reportLatency(2, 100 * FAST_MICROS);
        advancePeriods(3);
        for (int plan = 0; plan < 3; plan++) {
            fixture.nextPlan();
            for (MoveFixture.MoveReply answer = fixture.balance(1);
                    answer.result() == ResultCode.OK;
                    answer = fixture.balance(1)) {
                fixture.completeMove(1, answer.destination());
            }
            fixture.report();
        }

        assertThat(scores()).containsEntry(1, 0);
        assertThat(fill(fixture)).isEqualTo(withHealthyDisks);
    }

    @Test
    void shouldNotLogLatencyJitter() {
        addChunks(1, 0);
        assertThat(isUnlogged(disk -> disk.diskLatencyMicros(9 * FAST_MICROS)))
                .as("once a period")
                .isTrue();
        advancePeriods(1);

        assertThat(isUnlogged(disk -> disk.diskLatencyMicros(FAST_MICROS + 200)))
                .isTrue();
        assertThat(isUnlogged(disk -> disk.diskLatencyMicros(FAST_MICROS - 150)))
                .isTrue();
        assertThat(isUnlogged(disk -> disk.diskLatencyMicros(3 * FAST_MICROS))).isFalse();
        assertThat(isUnlogged(disk -> disk.diskLatencyMicros(FAST_MICROS).bootId(7)))
                .as("the first boot ID after the level has risen")
                .isFalse();
        assertThat(isUnlogged(disk -> disk.diskLatencyMicros(FAST_MICROS).diskWarnings(SPARE_LOW)))
                .isFalse();
    }

    @Test
    void shouldKeepScoresInASnapshotAndForgetThoseOfALostChunk() {
        addChunks(5, 0);
        reportFailing(3);
        advancePeriods(3);
        final ExpandableArrayBuffer saved = new ExpandableArrayBuffer();
        final int[] length = {0};
        fixture.engine.snapshot((bytes, offset, count) -> {
            saved.putBytes(length[0], bytes, offset, count);
            length[0] += count;
        });

        try (MoveFixture loaded = new MoveFixture()) {
            loaded.local.load(new UnsafeBuffer(saved, 0, length[0]));
            assertThat(loaded.engine.stateHash()).isEqualTo(fixture.engine.stateHash());
            loaded.reserve(MoveFixture.EM, 100, Provision.THICK, 3, 50);
            assertThat(loaded.grantedChunks()).isEqualTo(place(50)).doesNotContain(3);
        }

        fixture.setConfig(ConfigKey.CHUNK_SESSION_TIMEOUT_MS, 1_000);
        fixture.setConfig(ConfigKey.RECOVER_DELAY_MS, 1_000);
        fixture.setConfig(ConfigKey.MASS_FAILURE_HOLD_MS, 0);
        advancePeriods(2);
        assertThat(scores()).isEmpty();
    }

    @Test
    void shouldIgnoreDiskWarningsAtLevelTwo() {
        assertThat(hashAtLevelTwo(SPARE_LOW)).isEqualTo(hashAtLevelTwo((short) 0));
    }

    private static long hashAtLevelTwo(final short warnings) {
        try (EngineFixture old = new EngineFixture(FeatureLevel.V0_2)) {
            old.healthyChunk(1, 100 * EXTENT);
            old.local.submit(keepAlive(old, 1, disk -> disk.diskWarnings(warnings)));
            old.local.raiseLevel(FeatureLevel.V0_3);
            return old.engine.stateHash();
        }
    }

    private void atLevel(final int level) {
        fixture.close();
        fixture = new MoveFixture(level);
    }

    /** For three nodes with two disks each. The third node is lost because its chunks send no keepalives. */
    private void failFirstDiskAndLoseThirdNode() {
        fixture.setConfig(ConfigKey.CHUNK_SESSION_TIMEOUT_MS, 15_000);
        fixture.setConfig(ConfigKey.RECOVER_DELAY_MS, 1_000);
        fixture.setConfig(ConfigKey.MASS_FAILURE_HOLD_MS, 0);
        for (int period = 0; period < 5; period++) {
            reportFailing(1);
            IntStream.of(2, 3, 4).forEach(chunk -> reportLatency(chunk, FAST_MICROS));
            advancePeriods(1);
        }
    }

    /** Adds nodes with several disks each. Chunks are numbered node by node. */
    private void addNodes(final int count, final int disksEach, final int segments) {
        for (int node = 1, chunk = 1; node <= count; node++) {
            fixture.registerNode("10.0.0." + node, "n" + node, "z", "r");
            for (int disk = 0; disk < disksEach; disk++, chunk++) {
                fixture.registerChunk("10.0.0." + node, 10_000 + disk);
                reportLatency(chunk, FAST_MICROS);
                fixture.held.put(chunk, segments);
            }
        }
        fixture.report();
        advancePeriods(1);
    }

    /**
     * Carries out the next plan's moves off a chunk, for segments with the given siblings, and returns their
     * destinations.
     */
    private List<Integer> moveOff(final int chunk, final int... siblings) {
        final List<Integer> destinations = new ArrayList<>();
        for (long left = fixture.nextPlan().getOrDefault(chunk, 0L); left > 0; left--) {
            final MoveFixture.MoveReply answer = fixture.balance(chunk, siblings);
            if (answer.result() == ResultCode.OK) {
                fixture.completeMove(chunk, answer.destination());
                destinations.add(answer.destination());
            }
        }
        fixture.report();
        return destinations;
    }

    private void addChunks(final int chunks, final int segments) {
        for (int chunk = 1; chunk <= chunks; chunk++) {
            fixture.addChunks(segments, "r");
            reportLatency(chunk, FAST_MICROS);
        }
        fixture.report();
        if (chunks > 1) {
            advancePeriods(1);
        }
    }

    private void reportLatency(final int chunk, final int micros) {
        reportDisk(chunk, disk -> disk.diskLatencyMicros(micros));
    }

    private void reportFailing(final int chunk) {
        reportDisk(chunk, disk -> disk.diskWarnings(SPARE_LOW));
    }

    private void reportRebuilds(final int segments) {
        final LocalEngine local = fixture.local;
        local.submit(local.begin(new ChunksQueryEncoder(), fixture.operator()).encodedLength());
        final long safetyVersion = local.reply(new ChunksReplyDecoder()).safetyVersion();
        local.buffer().setMemory(0, 1_024, (byte) 0);
        final ReportSpreadEncoder report = local.begin(new ReportSpreadEncoder(), fixture.em(MoveFixture.EM, 1))
                .safetyVersion(safetyVersion);
        report.rowsCount(1).next().rebuilds(segments);
        report.checksCount(0);
        local.require(local.submit(report.encodedLength()));
    }

    private void reportDisk(final int chunk, final Consumer<KeepAliveEncoder> disk) {
        fixture.local.require(fixture.local.submit(keepAlive(fixture, chunk, disk)));
    }

    private static int keepAlive(final EngineFixture to, final int chunk, final Consumer<KeepAliveEncoder> disk) {
        final KeepAliveWriter alive = to.local.keepAlive(new Sender(Role.CHUNK, chunk, 1, to.sessionId), -1);
        disk.accept(alive.fields());
        alive.tier(Tier.CAPACITY, 100 * EXTENT);
        return alive.encodedLength();
    }

    private boolean isUnlogged(final Consumer<KeepAliveEncoder> disk) {
        final int length = MessageHeaderEncoder.ENCODED_LENGTH + keepAlive(fixture, 1, disk);
        final DirectBuffer frame = fixture.local.buffer();
        return fixture.engine.answerQuietly(fixture.sessionId, frame, 0, length, fixture.local) != RowTable.NONE;
    }

    private void advancePeriods(final int count) {
        for (int i = 0; i < 2 * count; i++) {
            fixture.tick(5_000);
        }
    }

    private List<Integer> place(final int extents) {
        fixture.local.require(fixture.reserve(MoveFixture.EM, 100, Provision.THICK, 3, extents));
        return fixture.grantedChunks();
    }

    /** Allocates extents one at a time until the first refusal, and returns how many were granted. */
    private static int fill(final MoveFixture cluster) {
        int granted = 0;
        while (cluster.reserve(MoveFixture.EM, 100, Provision.THICK, 3, 1) == ResultCode.OK) {
            granted++;
        }
        return granted;
    }

    /** Returns the effective score of each degraded or failing disk, by chunk ID. */
    private Map<Integer, Integer> scores() {
        final Map<Integer, Integer> scores = new TreeMap<>();
        degradedDisks().forEach(row -> scores.put((int) row.chunk(), (int) row.score()));
        return scores;
    }

    private Ailment ailmentOf(final int chunk) {
        for (final DisksReplyDecoder.RowsDecoder row : degradedDisks()) {
            if (row.chunk() == chunk) {
                return row.ailment();
            }
        }
        return Ailment.NONE;
    }

    private DisksReplyDecoder.RowsDecoder degradedDisks() {
        fixture.local.submit(fixture.local
                .begin(new DisksQueryEncoder(), fixture.operator())
                .onlyAiling(BooleanType.TRUE)
                .encodedLength());
        return fixture.local.reply(new DisksReplyDecoder()).rows();
    }
}
