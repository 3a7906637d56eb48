package io.stowage.bench.production;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.stowage.bench.cluster.EtcdCluster;
import io.stowage.bench.cluster.Members;
import io.stowage.bench.curve.CurveOptions;
import io.stowage.bench.curve.CurveSubject;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongPredicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MeasurementTest {
    @Test
    void shouldFailIfWritesShareALogPosition() {
        assertThatThrownBy(() -> BlockingLoad.run(new DiscardingCluster(), 2, 0, 0))
                .hasMessageContaining("two writes were acknowledged");
    }

    @Test
    void shouldFailIfARestartLosesAWrite() {
        final ProductionOptions options = new ProductionOptions(
                Set.of(ProductionOptions.Part.RESTART), false, 0, 1, 1, List.of(), List.of(), null, CurveOptions.QUICK);

        assertThatThrownBy(
                        () -> new Measurement(new DiscardingCluster(), options, _ -> {}).run(options.rows(), Map::of))
                .hasMessageContaining("did not survive");
    }

    @Test
    void shouldSendKeepAlivesAgainAfterMeasuringAClusterWithoutClients() throws IOException {
        final ProductionOptions options = new ProductionOptions(
                Set.of(ProductionOptions.Part.IDLE, ProductionOptions.Part.KILL),
                false,
                0,
                1,
                1,
                List.of(),
                List.of(),
                null,
                CurveOptions.QUICK);
        final DiscardingCluster cluster = new DiscardingCluster();
        final Process member = new ProcessBuilder("cat").start();
        cluster.processes = Collections.nCopies(Contender.MEMBERS, member);

        try {
            new Measurement(cluster, options, _ -> {}).run(options.rows(), Map::of);
        } finally {
            member.destroy();
        }

        assertThat(cluster.events).containsExactly("keepalives start", "keepalives stop", "keepalives start", "kill");
    }

    @Test
    @Tag("long")
    void shouldMeasureEtcd(@TempDir final Path directory) {
        assumeTrue(EtcdCluster.installed().isPresent(), "etcd is not on the PATH");
        final ProductionOptions options = new ProductionOptions(
                EnumSet.allOf(ProductionOptions.Part.class),
                true,
                0,
                2,
                1,
                List.of(),
                List.of(),
                null,
                CurveOptions.QUICK);

        try (Contender etcd = new EtcdContender(EtcdCluster.installed().orElseThrow(), directory)) {
            assertThat(new Measurement(etcd, options, System.out::println).run(options.rows(), Map::of))
                    .extractingByKeys(
                            Figure.MEDIAN,
                            Figure.CLIENTS,
                            Figure.PIPELINED,
                            Figure.IDLE_MEMORY,
                            Figure.LOADED_RESTART,
                            Figure.IDLE_PSS,
                            Figure.CRASH_GRANT,
                            Figure.KILL_OUTAGE,
                            Figure.LOADED_KILL_OUTAGE,
                            Figure.CATCH_UP,
                            Figure.WIPED_CATCH_UP)
                    .allMatch(figure -> figure > 0);
            CurveSmokeTest.assertMeasures(etcd.curveSubject());
        }
    }

    private static final class DiscardingCluster
            implements Contender, Contender.Writer, Contender.BlockingClient, Members {
        final List<String> events = new ArrayList<>();
        List<Process> processes = List.of();

        @Override
        public long call() {
            return 1;
        }

        @Override
        public void write(final long value) {}

        @Override
        public long read() {
            return -1;
        }

        @Override
        public void start() {}

        @Override
        public void start(final int member) {}

        @Override
        public void wipe(final int member) {}

        @Override
        public Members members() {
            return this;
        }

        @Override
        public int leader() {
            return 0;
        }

        @Override
        public boolean isCaughtUp(final int member) {
            return true;
        }

        @Override
        public List<Process> processes() {
            return processes;
        }

        @Override
        public void startKeepAlives() {
            events.add("keepalives start");
        }

        @Override
        public void stopKeepAlives() {
            events.add("keepalives stop");
        }

        @Override
        public Contender.Writer connect() {
            return this;
        }

        @Override
        public Contender.BlockingClient connectBlocking(final int number) {
            return this;
        }

        @Override
        public CurveSubject curveSubject() {
            return CurveSubject.IDLE;
        }

        @Override
        public double pipeline(final int depth, final LongPredicate sendsAtNs, final Runnable onReply) {
            return 0;
        }

        @Override
        public long killLeader() {
            events.add("kill");
            return 0;
        }

        @Override
        public void close() {}
    }
}
