package io.stowage.bench.load;

import io.aeron.Aeron;
import io.stowage.bench.fleet.BenchFleet;
import io.stowage.bench.fleet.FleetShape;
import io.stowage.bench.harness.BenchException;
import io.stowage.bench.harness.RunDirectory;
import io.stowage.bench.output.Machine;
import io.stowage.bench.output.Numbers;
import io.stowage.client.blocking.BlockingOperator;
import io.stowage.client.blocking.NodeRow;
import io.stowage.client.blocking.StopRequest;
import io.stowage.client.blocking.StopResult;
import io.stowage.client.keeper.ExtentKeeper;
import io.stowage.codecs.Role;
import io.stowage.codecs.StopAnswer;
import io.stowage.codecs.StopMode;
import io.stowage.server.config.IdleStrategyKind;
import java.io.PrintStream;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.agrona.collections.IntHashSet;

/**
 * Times stop checks, which ask whether nodes can stop without making data unreadable. A server, an {@code ExtentKeeper}
 * and an operator communicate over Aeron IPC. Checks alternate between one zone, which may stop, and three zones. One
 * thread polls the keeper and repeats the operator's request.
 */
public final class MayStopBenchmark {
    private static final int KEEPER = 3;
    private static final int WARM_UP_CHECKS = 4;
    private static final long ASK_NS = TimeUnit.MILLISECONDS.toNanos(10);
    private static final long IDLE_NS = TimeUnit.MILLISECONDS.toNanos(1);
    private static final long TIMEOUT_NS = TimeUnit.MINUTES.toNanos(5);
    private static final double NS_PER_MS = 1e6;

    private final ThreadMXBean threads = ManagementFactory.getThreadMXBean();
    private final ExtentKeeper keeper;
    private final BlockingOperator operator;
    private long longestPollNs;

    private MayStopBenchmark(final ExtentKeeper keeper, final BlockingOperator operator) {
        this.keeper = keeper;
        this.operator = operator;
    }

    /**
     * Times {@code checks} queries of whether nodes can stop safely, for each number of extents in {@code sizes}. Each
     * size gets a new server.
     */
    public static MayStopReport run(
            final int chunks, final List<Integer> sizes, final int checks, final PrintStream progress) {
        final FleetShape shape = new FleetShape(chunks);
        progress.println("warming up");
        measureTable(shape, Collections.min(sizes), 1);
        final List<MayStopReport.Row> rows = new ArrayList<>();
        for (final int extents : sizes) {
            progress.println(Numbers.format("%,d extents", extents));
            rows.add(measureTable(shape, extents, checks));
        }
        return new MayStopReport(rows, chunks, checks, Machine.now());
    }

    private static MayStopReport.Row measureTable(final FleetShape shape, final int extents, final int checks) {
        try (RunDirectory directory = new RunDirectory(null);
                LoadedServer server =
                        LoadedServer.threaded(directory.path(), shape.limits(), IdleStrategyKind.BACKOFF);
                Aeron aeron = server.connectAeron()) {
            final GeneratedTable table = new GeneratedTable(server.build(aeron, shape), extents);
            try (ExtentKeeper keeper = ExtentKeeper.asyncConnect(
                            new ExtentKeeper.Context(server.session(aeron, Role.EXTENT_MANAGER, KEEPER), table, table)
                                    .withoutTableIdentity()
                                    .balance(false));
                    BlockingOperator operator =
                            BlockingOperator.connect(server.session(aeron, Role.OPERATOR, 0), TIMEOUT_NS)) {
                // Remove the extent manager that filled the fleet, because it would never answer a check.
                operator.command(() -> operator.client().removeEm(BenchFleet.FILLING_EM))
                        .orThrow();
                return new MayStopBenchmark(keeper, operator).measure(table, checks);
            }
        }
    }

    private MayStopReport.Row measure(final GeneratedTable table, final int checks) {
        awaitIdle();
        final long longestStartPollNs = longestPollNs;
        final double[] answersMs = new double[checks];
        final double[] walksMs = new double[checks];
        int wrong = 0;
        for (int check = -WARM_UP_CHECKS; check < checks; check++) {
            final Set<String> zones = check % 2 == 0 ? Set.of("z0") : Set.of("z1", "z2", "z3");
            final List<Integer> nodes = operator.nodes().stream()
                    .filter(node -> zones.contains(node.zone()))
                    .map(NodeRow::node)
                    .toList();
            final IntHashSet stopping = new IntHashSet();
            operator.chunks().stream()
                    .filter(chunk -> nodes.contains(chunk.node()))
                    .forEach(chunk -> stopping.add(chunk.chunk()));
            longestPollNs = check <= 0 ? 0 : longestPollNs;

            final long askedNs = System.nanoTime();
            final StopResult result = ask(nodes);
            final long answerNs = System.nanoTime() - askedNs;
            final long walkFromNs = threads.getCurrentThreadCpuTime();
            final long unreadable = table.countWithin(stopping);
            if (check >= 0) {
                walksMs[check] = (threads.getCurrentThreadCpuTime() - walkFromNs) / NS_PER_MS;
                answersMs[check] = answerNs / NS_PER_MS;
                final boolean isRight = result.answer() == (unreadable == 0 ? StopAnswer.YES : StopAnswer.NO)
                        && result.ems().stream()
                                        .mapToLong(StopResult.Em::unreadable)
                                        .sum()
                                == unreadable;
                wrong += isRight ? 0 : 1;
            }
        }
        Arrays.sort(answersMs);
        Arrays.sort(walksMs);
        final int extents = table.extents().size();
        return new MayStopReport.Row(
                extents,
                answersMs[checks / 2],
                answersMs[checks - 1],
                longestPollNs / NS_PER_MS,
                walksMs[checks / 2],
                (double) table.indexBytes() / extents,
                wrong,
                longestStartPollNs / NS_PER_MS);
    }

    /**
     * Polls until the {@code ExtentKeeper} has finished its startup scans of extents and disks, and the server has its
     * space report. Throws after five minutes.
     */
    private void awaitIdle() {
        final long endNs = System.nanoTime() + TIMEOUT_NS;
        for (int idle = 0;
                idle < 100 || operator.ems().stream().noneMatch(em -> em.em() == KEEPER && em.rows() > 0);
                operator.poll()) {
            idle = poll() > 0 ? 0 : idle + 1;
            if (System.nanoTime() - endNs >= 0) {
                throw new BenchException(
                        "the keeper has not finished its start within five minutes; use a smaller table or a larger heap");
            }
        }
    }

    private StopResult ask(final List<Integer> nodes) {
        final StopRequest request = new StopRequest(1, StopMode.CHECK, 60_000, "", 0, nodes);
        StopResult result = operator.safety().checkStop(request);
        while (result.answer() == StopAnswer.PENDING) {
            for (final long endNs = System.nanoTime() + ASK_NS; System.nanoTime() - endNs < 0; ) {
                poll();
            }
            result = operator.safety().checkStop(request);
        }
        result.outcome().orThrow();
        return result;
    }

    private int poll() {
        final long fromNs = threads.getCurrentThreadCpuTime();
        final int work = keeper.poll();
        longestPollNs = Math.max(longestPollNs, threads.getCurrentThreadCpuTime() - fromNs);
        if (work == 0) {
            LockSupport.parkNanos(IDLE_NS);
        }
        return work;
    }
}
