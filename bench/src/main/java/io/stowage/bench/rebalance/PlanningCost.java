package io.stowage.bench.rebalance;

import com.sun.management.ThreadMXBean;
import io.stowage.bench.fleet.BenchFleet;
import io.stowage.bench.fleet.FleetShape;
import io.stowage.bench.fleet.Sessions;
import io.stowage.bench.harness.BenchException;
import io.stowage.bench.output.Numbers;
import io.stowage.bench.rebalance.RebalanceReport.Cost;
import io.stowage.bench.rebalance.RebalanceReport.HashCost;
import io.stowage.codecs.BooleanType;
import io.stowage.codecs.ConfigKey;
import io.stowage.codecs.EmHeartbeatEncoder;
import io.stowage.codecs.EndRepositionsEncoder;
import io.stowage.codecs.Reason;
import io.stowage.codecs.ReportSpaceEndEncoder;
import io.stowage.codecs.RepositionKind;
import io.stowage.codecs.ReserveForRepositionReplyDecoder;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.wire.ReserveForRepositionWriter;
import io.stowage.codecs.wire.SpaceRowsWriter;
import io.stowage.engine.local.LocalEngine;
import io.stowage.engine.local.Sender;
import io.stowage.engine.snapshot.SlicedStateHash;
import io.stowage.engine.state.Limits;
import java.lang.management.ManagementFactory;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Measures the CPU time and garbage of balance planning, in a cluster where every extent manager has segments on every
 * used chunk.
 */
final class PlanningCost implements AutoCloseable {
    private static final int MANAGERS = 64;
    private static final long PERIOD_MS = 1_000;
    private static final int MOVES = 1_000;

    /** The heartbeats per extent manager and period, as with default settings. */
    private static final int HEARTBEATS = 60;

    /** The segments per extent manager and TiB of capacity, which fills the chunks halfway. */
    private static final int SEGMENTS = 32;

    /** The number of longs per entry of the array that the baseline scans, so that each entry fills one cache line. */
    private static final int ROW_LONGS = 8;

    private final ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    private final FleetShape shape;
    private final LocalEngine local;
    private final List<Sender> managers =
            IntStream.rangeClosed(1, MANAGERS).mapToObj(Sessions::extentManager).toList();
    private final EmHeartbeatEncoder heartbeat = new EmHeartbeatEncoder();
    private final EndRepositionsEncoder end = new EndRepositionsEncoder();
    private final LocalEngine.Observer discard = new LocalEngine.Observer() {};
    private final long[] baselineRows;
    private final State state;
    private final int filled;
    private int nextSource;

    /** The balance activity during the measurement. */
    enum State {
        IDLE("idle"),
        WAITING("balancing, all slots in use"),
        FREE("balancing, nobody waits for a slot");

        private final String title;

        State(final String title) {
            this.title = title;
        }
    }

    private record Period(
            long planNs,
            long walksNs,
            long indexNs,
            long longestNs,
            long moveNs,
            long tickNs,
            long floorNs,
            long garbageBytes) {}

    /**
     * Builds a half-full cluster. Unless {@code state} is {@code IDLE}, the last 1% of the chunks are empty, so all
     * others have data to move.
     */
    private PlanningCost(final int chunks, final State state) {
        shape = new FleetShape(chunks);
        this.state = state;
        filled = state != State.IDLE ? chunks - chunks / 100 : chunks;
        baselineRows = new long[chunks * MANAGERS * ROW_LONGS];
        Arrays.fill(baselineRows, 1);
        local = BenchFleet.start(
                new Limits(chunks, chunks, 4, chunks, MANAGERS, chunks * MANAGERS, chunks, chunks * MANAGERS));
        final BenchFleet fleet = new BenchFleet(local);
        fleet.build(shape, 0);
        fleet.configure(ConfigKey.TOPOLOGY_STABLE_MS, 0);
        fleet.configure(ConfigKey.BALANCE_PERIOD_MS, PERIOD_MS);
        managers.forEach(this::report);
    }

    static Cost of(final int chunks, final State state, final int periods) {
        try (PlanningCost cost = new PlanningCost(chunks, state)) {
            // The first half warms up.
            final List<Period> all = IntStream.range(0, 2 * periods)
                    .mapToObj(cost::period)
                    .toList()
                    .subList(periods, 2 * periods);
            return new Cost(
                    state.title,
                    chunks,
                    MANAGERS,
                    Numbers.median(all, each -> (double) (each.planNs + each.walksNs + each.indexNs)) / 1e6,
                    Numbers.median(all, Period::planNs) / 1e6,
                    Numbers.median(all, Period::walksNs) / 1e6,
                    Numbers.median(all, Period::indexNs) / 1e6,
                    Numbers.median(all, Period::longestNs) / 1e6,
                    Numbers.median(all, Period::tickNs) / 1e6,
                    Numbers.median(all, Period::floorNs) / 1e6,
                    Numbers.median(all, Period::moveNs) / 1e3,
                    (long) Numbers.median(all, Period::garbageBytes));
        }
    }

    /** Times the state hash of the idle cluster, both in one step (as below feature level 4) and in slices. */
    static HashCost ofHash(final int chunks, final int rounds) {
        try (PlanningCost cost = new PlanningCost(chunks, State.IDLE)) {
            final List<HashCost> all = IntStream.range(0, 2 * rounds)
                    .mapToObj(round -> cost.hash())
                    .toList()
                    .subList(rounds, 2 * rounds);
            return new HashCost(
                    Numbers.median(all, HashCost::wholeMs),
                    all.getLast().slices(),
                    Numbers.median(all, HashCost::sliceMs));
        }
    }

    private HashCost hash() {
        long startNs = threads.getCurrentThreadCpuTime();
        baselineRows[2] = local.engine().stateHash();
        final long wholeNs = threads.getCurrentThreadCpuTime() - startNs;
        final SlicedStateHash sliced = local.engine().slicedStateHash(SlicedStateHash.SLICE_BYTES);
        long longestNs = 0;
        int slices = 0;
        for (boolean isComplete = false; !isComplete; slices++) {
            local.tick(SlicedStateHash.PAUSE_MS);
            startNs = threads.getCurrentThreadCpuTime();
            isComplete = slices == 0 ? sliced.begin() : sliced.advance();
            longestNs = Math.max(longestNs, threads.getCurrentThreadCpuTime() - startNs);
        }
        return new HashCost(wholeNs / 1e6, slices, longestNs / 1e6);
    }

    private void report(final Sender manager) {
        local.require(local.connectEm(manager));
        local.require(local.reportBegin(manager, 1));
        final SpaceRowsWriter rows = local.reportRows(manager, 1);
        long checksum = 0;
        for (int i = 0; i < filled; i++) {
            final long segments = SEGMENTS * shape.capacityBytes(i) / FleetShape.UNIT_BYTES;
            checksum += rows.row(i + 1, BenchFleet.THICK, segments, segments * Shape.EXTENT_BYTES, 0, 0);
        }
        local.require(local.submit(rows.encodedLength()));
        local.require(local.submit(local.begin(new ReportSpaceEndEncoder(), manager)
                .version(1)
                .checksum(checksum)
                .rowCount(filled)
                .widths(1L << Shape.REPLICAS)
                .encodedLength()));
    }

    private Period period(final int number) {
        final long garbageBefore = threads.getCurrentThreadAllocatedBytes();
        final long startNs = threads.getCurrentThreadCpuTime();
        local.tick(PERIOD_MS);
        final long planNs = threads.getCurrentThreadCpuTime() - startNs;
        long longestNs = planNs;
        long walksNs = 0;
        // The first heartbeats are the slowest. The rest are timed together, because reading the CPU clock costs more
        // than one heartbeat.
        for (int i = 0; i < MANAGERS; i++) {
            final long ns = beat(i, 1);
            longestNs = Math.max(longestNs, ns);
            walksNs += ns;
        }
        // In the first period, the engine only learns which extent managers accept moves.
        final boolean moves = filled < shape.chunks() && number > 0;
        final long indexNs = moves ? move(1) : 0;
        final long moveNs = moves ? move(Math.min(MOVES, filled / 10)) : 0;
        if (moves && state == State.WAITING) {
            takeAllSlots();
        }
        walksNs += beat(0, (HEARTBEATS - 1) * MANAGERS);
        endAll();
        final long garbageBytes = threads.getCurrentThreadAllocatedBytes() - garbageBefore;
        return new Period(
                planNs,
                walksNs,
                indexNs,
                Math.max(longestNs, indexNs),
                moveNs,
                tickWithoutPlan(),
                baseline(),
                garbageBytes);
    }

    private long tickWithoutPlan() {
        final long startNs = threads.getCurrentThreadCpuTime();
        local.tick(1);
        return threads.getCurrentThreadCpuTime() - startNs;
    }

    private long beat(final int first, final int count) {
        final long startNs = threads.getCurrentThreadCpuTime();
        for (int i = first; i < first + count; i++) {
            local.begin(heartbeat, managers.get(i % MANAGERS))
                    .takesMoves(BooleanType.TRUE)
                    .quotasCount(0);
            heartbeat.unusableCount(0);
            local.submit(heartbeat.encodedLength(), discard);
        }
        return threads.getCurrentThreadCpuTime() - startNs;
    }

    /** Requests and ends {@code count} moves, and returns their mean CPU time in nanoseconds. */
    private long move(final int count) {
        final Sender manager = managers.getFirst();
        final long startNs = threads.getCurrentThreadCpuTime();
        for (int i = 0; i < count; i++) {
            final ReserveForRepositionReplyDecoder.ItemsDecoder item = requestMove(manager);
            // In a small cluster, the few empty chunks may all be in the racks of siblings.
            local.require(item.reason() == Reason.SIBLINGS_IN_THE_WAY ? ResultCode.OK : item.result());
            final long number = item.reposition();
            local.begin(end, manager).endedCount(1).next().first(number).last(number);
            local.submit(end.encodedLength(), discard);
        }
        return (threads.getCurrentThreadCpuTime() - startNs) / count;
    }

    /** Requests moves for each extent manager until the limit on concurrent copies causes a refusal. */
    private void takeAllSlots() {
        for (int i = 0; i < MANAGERS; i++) {
            int asked = 0;
            while (requestMove(managers.get(i)).result() != ResultCode.NO_SLOT) {
                if (++asked > filled) {
                    throw new BenchException("moves never have to wait for a slot");
                }
            }
        }
    }

    private void endAll() {
        for (int i = 0; i < MANAGERS; i++) {
            local.begin(end, managers.get(i)).endedCount(1).next().first(0).last(Long.MAX_VALUE);
            local.submit(end.encodedLength(), discard);
        }
    }

    private ReserveForRepositionReplyDecoder.ItemsDecoder requestMove(final Sender manager) {
        nextSource = (nextSource + 1) % filled;
        final ReserveForRepositionWriter request = local.reposition(manager, 1, RepositionKind.MIGRATE);
        request.takeSlots();
        request.item(BenchFleet.THICK, nextSource + 1)
                .replicas((short) Shape.REPLICAS)
                .forBalance(BooleanType.TRUE);
        request.source((nextSource + 1) % filled + 1);
        request.source((nextSource + 2) % filled + 1);
        local.submit(request.encodedLength());
        return local.repositioned().items().next();
    }

    /**
     * Returns the baseline: the CPU nanoseconds to read sequentially one cache line per pair of chunk and extent
     * manager.
     */
    private long baseline() {
        final long startNs = threads.getCurrentThreadCpuTime();
        long sum = 0;
        for (int i = 0; i < baselineRows.length; i += ROW_LONGS) {
            sum += baselineRows[i];
        }
        baselineRows[1] = sum;
        return threads.getCurrentThreadCpuTime() - startNs;
    }

    @Override
    public void close() {
        local.close();
    }
}
