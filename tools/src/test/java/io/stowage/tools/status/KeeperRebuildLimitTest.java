package io.stowage.tools.status;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.client.blocking.BlockingOperator;
import io.stowage.client.blocking.RebuildLimitRow;
import io.stowage.client.keeper.Chunk;
import io.stowage.client.keeper.Copy;
import io.stowage.client.keeper.Disks;
import io.stowage.client.keeper.Extent;
import io.stowage.client.keeper.ExtentKeeper;
import io.stowage.client.keeper.ExtentKind;
import io.stowage.client.keeper.StoredSegment;
import io.stowage.client.space.SpaceClass;
import io.stowage.codecs.ConfigKey;
import io.stowage.codecs.Priority;
import io.stowage.codecs.Provision;
import io.stowage.codecs.RebuildLimit;
import io.stowage.codecs.Tier;
import io.stowage.common.status.Recovery;
import io.stowage.common.status.StatusSnapshot;
import io.stowage.common.text.Json;
import io.stowage.common.text.OutputStyle;
import io.stowage.common.text.Page;
import io.stowage.memory.MemoryTable;
import io.stowage.server.health.Diagnosis;
import io.stowage.server.health.Finding;
import io.stowage.server.health.HealthCode;
import io.stowage.server.health.Observation;
import io.stowage.testkit.TestStowage;
import io.stowage.testkit.Topology;
import io.stowage.tools.Cli;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

/**
 * Tests what Stowage says about the rebuild of a real keeper, in virtual time. The cluster has six nodes with one disk
 * each, and loses the first. By default, each copy takes 10 s.
 */
@Tag("slow")
class KeeperRebuildLimitTest {
    private static final int EM = 7;
    private static final long SEGMENT_BYTES = 64L << 20;
    private static final Duration LONGER_THAN_THE_WARNING_TAKES = Duration.ofSeconds(150);

    private TestStowage stowage = new TestStowage(Topology.racks(6, 1, 1));
    private final MemoryTable table = new MemoryTable();
    private final TimedDisks disks = new TimedDisks();
    private int extentCount = 600;

    @SuppressWarnings("NullAway.Init")
    private ExtentKeeper keeper;

    @AfterEach
    void close() {
        keeper.close();
        stowage.close();
    }

    @Test
    void shouldNameTheLimitOfAKeeperAndWarnAfterTwoMinutes() {
        loseADisk(3, context -> context.maxCopies(4));

        stowage.advance(Duration.ofSeconds(60));
        assertThat(limit().limit()).isEqualTo(RebuildLimit.COPY_LIMIT);
        assertThat(status().text(OutputStyle.PLAIN))
                .contains(
                        "limit     the own limit of extent manager 7: 4 copies at once",
                        "remedy    raise the extent manager's maxCopies; in a keeper, set adaptiveCopies(true)");
        assertThat(statusJson().at("/limits/0/limit").stringValue()).isEqualTo("COPY_LIMIT");
        assertThat(consoleJson().at("/0/limits")).isEqualTo(statusJson().get("limits"));
        assertThat(warning()).isEmpty();

        stowage.advance(Duration.ofSeconds(90));
        assertThat(warning().orElseThrow().concerns().getFirst().detail())
                .startsWith("at its limit of 4 copies for 2 min");
        assertThat(warning().orElseThrow().hint()).contains("adaptiveCopies(true)");

        assertEstimateHolds();
        stowage.advance(Duration.ofSeconds(5));
        assertThat(warning()).isEmpty();
        assertThat(statusJson().get("limits")).isEmpty();
    }

    @Test
    void shouldNotWarnIfTheLimitOfAKeeperUsesMostSlots() {
        configure(ConfigKey.REPOSITION_LIMIT_PER_CHUNK, 4);
        loseADisk(3, context -> context.maxCopies(6));

        stowage.advance(LONGER_THAN_THE_WARNING_TAKES);

        assertThat(limit().limit()).isEqualTo(RebuildLimit.COPY_LIMIT);
        assertThat(warning()).isEmpty();
    }

    @Test
    void shouldNameTheAdaptivePaceUntilItReachesItsMaximum() {
        loseADisk(3, context -> context.adaptiveCopies(true).maxCopies(24));

        stowage.advance(Duration.ofSeconds(8));
        assertThat(limit().limit()).isEqualTo(RebuildLimit.COPY_PACE);

        stowage.advance(Duration.ofSeconds(40));
        assertThat(limit().limit()).isEqualTo(RebuildLimit.COPY_LIMIT);
        assertThat(limit().copyLimit()).isEqualTo(24);
    }

    @Test
    void shouldNameTheCap() {
        configure(ConfigKey.COPY_BYTES_PER_SECOND_PER_NODE, 10 << 20);
        loseADisk(3, context -> context.adaptiveCopies(true));

        stowage.advance(LONGER_THAN_THE_WARNING_TAKES);

        assertThat(limit().limit()).isEqualTo(RebuildLimit.RATE_CAP);
        assertThat(warning()).isEmpty();
        assertEstimateHolds();
    }

    /** The nodes then wait much longer for the cap than a copy takes, and their copies start in waves. */
    @ParameterizedTest
    @CsvSource({"30, 2", "60, 2", "60, 8", "200, 8"})
    void shouldNotUnderestimateASmallRebuildUnderALowCap(final int extents, final int mebibytesPerSecond) {
        extentCount = extents;
        disks.copyNs = TimeUnit.MILLISECONDS.toNanos(200);
        configure(ConfigKey.COPY_BYTES_PER_SECOND_PER_NODE, mebibytesPerSecond << 20);
        loseADisk(3, context -> context.adaptiveCopies(true));
        // Until then, the measured rate may rest on a single wave.
        stowage.advance(Duration.ofSeconds(10));

        assertNoEstimateEndsTooEarly();
    }

    private void assertNoEstimateEndsTooEarly() {
        final long beganNs = nowNs();
        final List<Long> latestEndsMs = new ArrayList<>();
        while (isRebuilding()) {
            assertThat(nowNs() - beganNs).as("the rebuild ends").isLessThan(TimeUnit.HOURS.toNanos(1));
            final long mostMs = statusJson().get("mostMs").longValue();
            if (mostMs > 0) {
                latestEndsMs.add(TimeUnit.NANOSECONDS.toMillis(nowNs() - beganNs) + mostMs);
            }
            stowage.advance(Duration.ofSeconds(2));
        }

        final long endMs = TimeUnit.NANOSECONDS.toMillis(nowNs() - beganNs) - 2_000;
        assertThat(latestEndsMs).isNotEmpty().allMatch(latestMs -> latestMs >= endMs, "at least " + endMs);
    }

    /** Only one node can take the third replicas without lowering their spread. */
    @Test
    void shouldNameTheCapAndNotUnderestimateARebuildIntoOneRack() {
        stowage.close();
        stowage = new TestStowage(Topology.racks(3, 2, 1));
        extentCount = 100;
        disks.copyNs = TimeUnit.MILLISECONDS.toNanos(500);
        configure(ConfigKey.COPY_BYTES_PER_SECOND_PER_NODE, 16 << 20);
        fill(3, context -> context.adaptiveCopies(true));
        // These are rebuilt first, and faster, because three nodes can take each.
        final ExtentKind two =
                ExtentKind.replicas(SpaceClass.of(Tier.CAPACITY, Provision.THICK, Priority.NORMAL), SEGMENT_BYTES, 2);
        LongStream.range(1_000, 1_000 + 150).forEach(id -> stowage.await(keeper.allocate(id, two)));
        // The estimate takes the segments' size from a space report.
        stowage.advance(Duration.ofSeconds(40));
        stowage.disk(1).lose();
        stowage.advance(Duration.ofSeconds(6));

        assertThat(status().text(OutputStyle.PLAIN))
                .contains(" for the cap, ", "cap of 16 MiB/s", "'stowage config reset COPY_BYTES_PER_SECOND_PER_NODE'");
        assertNoEstimateEndsTooEarly();
    }

    @Test
    void shouldGiveNoTimeWhileCopiesHang() {
        disks.copyNs = TimeUnit.MILLISECONDS.toNanos(200);
        loseADisk(3, context -> context.maxCopies(4));
        stowage.advance(Duration.ofSeconds(5));
        disks.copyNs = TimeUnit.HOURS.toNanos(1);

        stowage.advance(Duration.ofSeconds(40));

        assertThat(status().text(OutputStyle.PLAIN))
                .contains("copies of extent manager 7 that do not finish", "time left not known");
    }

    @Test
    void shouldNameTheSlotsOfTheDisks() {
        configure(ConfigKey.REPOSITION_LIMIT_PER_CHUNK, 2);
        loseADisk(3, context -> context);

        stowage.advance(LONGER_THAN_THE_WARNING_TAKES);

        assertThat(limit().limit()).isEqualTo(RebuildLimit.DISK_SLOTS);
        assertThat(status().text(OutputStyle.PLAIN)).contains("the disks' slots", "raise REPOSITION_LIMIT_PER_CHUNK");
        assertThat(warning()).isEmpty();
        assertEstimateHolds();
    }

    /** The keeper still counts the segments that were refused earlier as waiting for a slot. */
    @Test
    void shouldNameTheKeeperOnceTheSlotsAreRaised() {
        configure(ConfigKey.REPOSITION_LIMIT_PER_CHUNK, 1);
        loseADisk(3, context -> context.maxCopies(4));
        stowage.advance(Duration.ofSeconds(30));
        assertThat(limit().limit()).isEqualTo(RebuildLimit.DISK_SLOTS);

        configure(ConfigKey.REPOSITION_LIMIT_PER_CHUNK, 32);
        stowage.advance(Duration.ofSeconds(30));

        assertThat(limit().limit()).isEqualTo(RebuildLimit.COPY_LIMIT);
    }

    @Test
    void shouldNameSpace() {
        loseADisk(6, context -> context);

        stowage.advance(LONGER_THAN_THE_WARNING_TAKES);

        assertThat(limit().limit()).isEqualTo(RebuildLimit.SPACE);
        assertThat(status().text(OutputStyle.PLAIN)).contains("remedy    add chunks", "time left blocked");
        assertThat(warning()).isEmpty();
    }

    @Test
    void shouldNotWarnWhileFailedCopiesArePostponed() {
        disks.failsCopies = true;
        loseADisk(3, context -> context);

        stowage.advance(LONGER_THAN_THE_WARNING_TAKES);

        stowage.await("all rebuilds are postponed", () -> limit().limit() == RebuildLimit.POSTPONED);
        assertThat(warning()).isEmpty();
    }

    @Test
    void shouldNameNoLimitWhileRebuildsAreSwitchedOff() {
        configure(ConfigKey.REPOSITION_LIMIT_PER_CHUNK, 0);
        loseADisk(3, context -> context);

        stowage.advance(LONGER_THAN_THE_WARNING_TAKES);

        assertThat(status().text(OutputStyle.PLAIN))
                .contains("time left blocked")
                .doesNotContain("remedy  ");
        assertThat(warning()).isEmpty();
    }

    @Test
    void shouldNameNoLimitBeforeAnUnresponsiveChunkIsLost() {
        fill(3, context -> context.maxCopies(4));
        stowage.disk(1).stop();

        stowage.advance(LONGER_THAN_THE_WARNING_TAKES);

        assertThat(statusJson().get("limits")).isEmpty();
        assertThat(warning()).isEmpty();
    }

    /** Lets the rebuild finish, and compares its duration with the estimate. */
    private void assertEstimateHolds() {
        final JsonNode status = statusJson();
        final long beganNs = nowNs();
        while (isRebuilding()) {
            assertThat(nowNs() - beganNs).as("the rebuild ends").isLessThan(TimeUnit.HOURS.toNanos(1));
            stowage.advance(Duration.ofSeconds(1));
        }
        final long leastMs = status.get("leastMs").longValue();
        final long mostMs = status.get("mostMs").longValue();
        assertThat(TimeUnit.NANOSECONDS.toMillis(nowNs() - beganNs)).isBetween(leastMs, mostMs);
        assertThat(mostMs).as("the estimate is narrow").isLessThan(2 * leastMs);
    }

    private boolean isRebuilding() {
        return table.extents().stream().anyMatch(extent -> extent.indexOf(1) >= 0);
    }

    private void loseADisk(final int replicas, final UnaryOperator<ExtentKeeper.Context> settings) {
        fill(replicas, settings);
        stowage.disk(1).lose();
    }

    private void fill(final int replicas, final UnaryOperator<ExtentKeeper.Context> settings) {
        keeper = ExtentKeeper.connect(
                settings.apply(new ExtentKeeper.Context(stowage.session().senderId(EM), table, disks)));
        stowage.onTick(() -> {
            disks.endCopies();
            while (keeper.poll() > 0) {
                Thread.onSpinWait();
            }
        });
        final ExtentKind kind = ExtentKind.replicas(
                SpaceClass.of(Tier.CAPACITY, Provision.THICK, Priority.NORMAL), SEGMENT_BYTES, replicas);
        final List<CompletableFuture<Extent>> extents = LongStream.rangeClosed(1, extentCount)
                .mapToObj(id -> keeper.allocate(id, kind))
                .toList();
        extents.forEach(stowage::await);
        stowage.advance(Duration.ofSeconds(5));
    }

    private void configure(final ConfigKey key, final long value) {
        ask(operator -> operator.configure(key, value));
    }

    private RebuildLimitRow limit() {
        return ask(BlockingOperator::rebuildLimits).getFirst();
    }

    private Optional<Finding> warning() {
        return ask(operator -> Diagnosis.of(Observation.ofPast(operator))).findings().stream()
                .filter(finding -> finding.code() == HealthCode.RECOVERY_SLOTS_IDLE)
                .findAny();
    }

    private Page status() {
        return ask(operator -> Recovery.of(operator, Observation.ofPast(operator)))
                .page(new Diagnosis(List.of()));
    }

    private JsonNode statusJson() {
        return Cli.parse(Json.page(status().json()));
    }

    private JsonNode consoleJson() {
        return Cli.parse(
                Json.page(ask(operator -> StatusSnapshot.ofPast(operator).moves())));
    }

    private <T> T ask(final Function<BlockingOperator, T> question) {
        try (BlockingOperator operator =
                BlockingOperator.connect(stowage.session().senderId(0), TimeUnit.SECONDS.toNanos(30))) {
            return question.apply(operator);
        }
    }

    private long nowNs() {
        return stowage.session().nanoClock().nanoTime();
    }

    /** Disks whose extents were never written, so that they store nothing. */
    private final class TimedDisks implements Disks {
        private record Running(long endNs, CompletableFuture<Long> result) {}

        private final Deque<Running> running = new ArrayDeque<>();
        private long copyNs = TimeUnit.SECONDS.toNanos(10);
        private boolean failsCopies;

        @Override
        public CompletableFuture<Long> copy(final Copy copy) {
            if (failsCopies) {
                return CompletableFuture.failedFuture(new IOException("the daemon refuses"));
            }
            running.add(new Running(nowNs() + copyNs, new CompletableFuture<>()));
            return running.getLast().result;
        }

        void endCopies() {
            while (!running.isEmpty() && running.getFirst().endNs <= nowNs()) {
                running.removeFirst().result.complete(0L);
            }
            // With an idle executor, the test kit assumes that copies run on real threads, and sleeps in every tick.
            stowage.executor().execute(() -> {});
        }

        @Override
        public CompletableFuture<List<StoredSegment>> list(final Chunk chunk) {
            return CompletableFuture.completedFuture(List.of());
        }

        @Override
        public CompletableFuture<?> delete(final Chunk chunk, final long extent) {
            return CompletableFuture.completedFuture(extent);
        }
    }
}
