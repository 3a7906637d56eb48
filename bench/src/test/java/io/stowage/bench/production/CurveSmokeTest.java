package io.stowage.bench.production;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.bench.cluster.BenchClients;
import io.stowage.bench.cluster.BenchedCluster;
import io.stowage.bench.cluster.ClusterOptions;
import io.stowage.bench.cluster.EchoFloor;
import io.stowage.bench.cluster.MemberKind;
import io.stowage.bench.cluster.MemberSettings;
import io.stowage.bench.cluster.MemberTimeouts;
import io.stowage.bench.curve.CurveOptions;
import io.stowage.bench.curve.CurvePoint;
import io.stowage.bench.curve.CurveRun;
import io.stowage.bench.curve.CurveSubject;
import io.stowage.bench.curve.Percentile;
import io.stowage.bench.curve.PolledClient;
import io.stowage.bench.fleet.BenchFleet;
import io.stowage.bench.fleet.FleetShape;
import io.stowage.bench.fleet.Grants;
import io.stowage.codecs.Role;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Measures the latency curve against real members. Timings are not checked. */
@Tag("long")
@Timeout(600)
class CurveSmokeTest {
    private static final int RATE = 200;

    /** Long enough that a busy machine causes no election. */
    private static final MemberTimeouts TIMEOUTS =
            new MemberTimeouts(TimeUnit.SECONDS.toNanos(60), TimeUnit.SECONDS.toNanos(1), Wait.TIMEOUT_NS);

    @Test
    void shouldTimeReservationsAndKeepOnlyTheNewestExtents(@TempDir final Path directory) {
        final FleetShape shape = new FleetShape(100);
        final ClusterOptions options = new ClusterOptions(Contender.MEMBERS, List.of());
        try (BenchClients clients = new BenchClients(MemberSettings.IDLE, TIMEOUTS.livenessNs());
                BenchedCluster cluster =
                        new BenchedCluster(MemberKind.STOWAGE, directory, options, shape.limits(), TIMEOUTS, null)) {
            final int[] chunks = clients.build(cluster, shape);
            final ReservingManager manager =
                    new ReservingManager(clients.session(cluster, Role.EXTENT_MANAGER, BenchFleet.MEASURED_EM)
                            .incarnation(2));

            assertThat(LongStream.generate(manager::call).limit(ReservingManager.KEPT_EXTENTS + 1))
                    .isSorted()
                    .doesNotHaveDuplicates();
            // It does not matter here which member leads.
            final CurvePoint point = assertMeasures(new CurveSubject(
                    CurvePoint.STOWAGE, onReply -> PolledClient.start(manager, onReply), cluster.processes(), () -> 0));

            assertThat(point.cost().leaderGarbageBytes()).isNotNegative();
            assertThat(point.cost().followerGarbageBytes()).isNotNegative();
            assertThat(IntStream.of(chunks)
                            .mapToLong(chunk -> manager.ledger().segments(chunk, BenchFleet.THICK))
                            .sum())
                    .isEqualTo(ReservingManager.KEPT_EXTENTS * Grants.REPLICAS);
        }
    }

    @Test
    void shouldMeasureTheEcho(@TempDir final Path directory) {
        try (EchoFloor echo = new EchoFloor(directory)) {
            assertMeasures(echo.subject());
        }
    }

    /** A busy machine may saturate any rate, but the requests that were sent must be answered. */
    static CurvePoint assertMeasures(final CurveSubject subject) {
        final CurvePoint point = CurveRun.measure(subject, new CurveOptions(List.of(RATE), 1), 0, System.out)
                .getFirst();

        assertThat(point.repliesPerSecond()).isPositive();
        assertThat(point.cost().membersCpuUs()).isPositive();
        if (!point.saturated()) {
            assertThat(point.samples()).isEqualTo(RATE);
            assertThat(point.latencyMs()).containsOnlyKeys(Percentile.P50, Percentile.P90, Percentile.MAX);
        }
        return point;
    }
}
