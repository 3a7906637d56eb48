package io.stowage.bench.load;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stowage.bench.fleet.FleetShape;
import io.stowage.bench.harness.BenchException;
import io.stowage.bench.load.DurableReport.Figures;
import io.stowage.server.config.IdleStrategyKind;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs a real Stowage server against a fake peer program that prints canned results. Timings are not checked. */
@Tag("slow")
class DurableBenchmarkTest {
    private static final Demand ONE = new Demand(1, 1);
    private static final Demand MANY = new Demand(8, 64);

    @TempDir
    private Path directory = Path.of("");

    @Test
    void shouldCompareStowageWithPeersAndDisk() {
        final DurableReport report = run(ONE, MANY);

        assertThat(report.notes()).isEmpty();
        assertThat(report.floorSyncsPerSecond()).isPositive();
        assertThat(report.figures())
                .extracting(each -> each.system() + " " + each.demand().clients())
                .containsExactly(
                        "stowage 1",
                        "hdfs-namenode 1",
                        "ozone-scm 1",
                        "stowage-prefetching 1",
                        "stowage 8",
                        "hdfs-namenode 8",
                        "ozone-scm 8");
        final Figures alone = report.figures().getFirst();
        assertThat(alone.syncs()).as("one sync per reply").isGreaterThanOrEqualTo(alone.extents());
        final Figures keeper = report.figures().get(3);
        assertThat(keeper.extents()).isGreaterThanOrEqualTo(3 * KeeperAllocator.STOCK);
        assertThat(keeper.records()).as("refills in batches").isPositive().isLessThan(keeper.extents());
        assertThat(report.figures().get(1).prefetchingOverThis()).isEqualTo(keeper.extentsPerSecond() / 6_400);
        final Figures ours = report.figures().get(4);
        final Figures peer = report.figures().get(5);
        assertThat(ours.extents()).isGreaterThanOrEqualTo(3 * 8 * 64).isGreaterThan(ours.records());
        assertThat(peer.extentsPerSecond()).isEqualTo(6_400);
        assertThat(peer.extents()).as("three rounds, without the warm-up").isEqualTo(3 * 3_200);
        assertThat(report.figures().getLast().durable())
                .as("Ozone records no blocks")
                .isFalse();
        assertThat(report.wholeAllocations())
                .extracting(DurableReport.WholeAllocation::inFlight)
                .containsExactly(8, 256);
        final DurableReport.WholeAllocation whole = report.wholeAllocations().getLast();
        assertThat(whole.comparisons())
                .containsExactly(
                        new DurableReport.Comparison("hdfs-namenode", ONE, whole.extentsPerSecond() / 6_400),
                        new DurableReport.Comparison("hdfs-namenode", MANY, whole.extentsPerSecond() / 6_400));
        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void shouldNameAPeerThatEndsAndLeaveItOut() {
        final DurableReport report = run(ONE, new Demand(2, 1));

        assertThat(report.figures())
                .extracting(Figures::system)
                .containsExactly("stowage", "stowage-prefetching", "stowage", "stowage-prefetching");
        assertThat(report.notes())
                .containsExactly(
                        "hdfs-namenode is left out: it ended with status 1: no such luck",
                        "ozone-scm is left out: it ended with status 1: no such luck");
    }

    @Test
    void shouldFailIfStowageRefuses() {
        try (DurableServer server = new DurableServer(directory, new FleetShape(20), 1, IdleStrategyKind.BACKOFF);
                Allocator ours = new RoundTripAllocator(server, 1)) {
            assertThatThrownBy(() -> ours.measure(new Demand(1, 1_000_000), 0))
                    .isInstanceOf(BenchException.class)
                    .hasMessageContaining("of 1000000 extents 0 were granted");
        }
    }

    @Test
    void shouldRejectTurnsWithTooFewRecordsOrSyncs() {
        assertThat(new Turn(1_024, 1, 16, 2).isDurable(MANY)).isTrue();
        assertThat(new Turn(1_024, 1, 15, 2).isDurable(MANY)).isFalse();
        assertThat(new Turn(0, 1, 0, 0).isDurable(MANY)).isFalse();

        final MeasuredSystem hasty = new MeasuredSystem("hasty", true, new Allocator() {
            @Override
            public Turn measure(final Demand demand, final long sliceNs) {
                return new Turn(1_024, 1, 16, 1);
            }

            @Override
            public void close() {}
        });
        assertThatThrownBy(() -> hasty.takeTurn(MANY, 1))
                .isInstanceOf(BenchException.class)
                .hasMessageContaining("1 syncs of its log, which is not durable");
    }

    private DurableReport run(final Demand... demands) {
        return DurableBenchmark.run(
                new DurableBenchmark.Options(List.of(demands), 0, 20, IdleStrategyKind.BACKOFF, directory),
                () -> System.getProperty("java.class.path"),
                new PrintStream(OutputStream.nullOutputStream()));
    }
}
