package io.stowage.tools.demo;

import io.stowage.client.SessionContext;
import io.stowage.client.blocking.BlockingOperator;
import io.stowage.codecs.Role;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.agrona.CloseHelper;
import org.agrona.concurrent.BackoffIdleStrategy;
import org.agrona.concurrent.IdleStrategy;

/**
 * Runs the demo's simulated clients as the load of a fault test: chunks that send measurements, and extent managers
 * that allocate, write, free and report. The extent managers' tables are the reference for checking the server's
 * accounting. Not thread-safe.
 *
 * <p>This class is in the demo's package, because the demo's classes are not public.
 */
public final class FaultedFleet implements AutoCloseable {
    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(240);
    /**
     * The share of requests that are allocations. It is over half, so that chunks fill up; an extent manager that is
     * refused frees space.
     */
    private static final double ALLOCATION_SHARE = 0.7;

    /** So small that a few hundred extents fill all chunks, which exercises reservations at the capacity limit. */
    private static final long SMALLEST_CHUNK_BYTES = 4L << 30;

    private final Function<Role, SessionContext> sessions;
    private final ChunkFleet chunks;
    private final TruthByChunk truth;
    private final DemoFigures figures = new DemoFigures();
    private final List<SimulatedEm> ems = new ArrayList<>();
    private final IdleStrategy idle = new BackoffIdleStrategy(1, 10, 1_000, 1_000_000);
    private long checks;

    /**
     * Connects all clients, and waits until they are ready.
     *
     * @param sessions creates the context of a new session for a role.
     */
    public FaultedFleet(
            final int chunkCount, final int emCount, final long seed, final Function<Role, SessionContext> sessions) {
        this.sessions = sessions;
        chunks = new ChunkFleet(chunkCount, SMALLEST_CHUNK_BYTES, sessions);
        await("not every chunk came up", chunks::isAlive);
        truth = new TruthByChunk(chunks.chunks());
        for (int em = 1; em <= emCount; em++) {
            ems.add(new SimulatedEm(
                    sessions.apply(Role.EXTENT_MANAGER).senderId(em).incarnation(1),
                    truth,
                    figures,
                    seed * 1_000_003 + em));
        }
        await("not every extent manager came up", () -> ems.stream().allMatch(SimulatedEm::isReady));
    }

    /** Allocates and frees until {@code isOver} returns true. Fails with the given message after a timeout. */
    public void work(final String failureMessage, final BooleanSupplier isOver) {
        final long deadlineNs = System.nanoTime() + TIMEOUT_NS;
        while (!isOver.getAsBoolean()) {
            int workCount = 0;
            for (final SimulatedEm em : ems) {
                workCount += em.act(ALLOCATION_SHARE);
            }
            idle.idle(workCount + poll());
            requireInTime(deadlineNs, failureMessage);
        }
    }

    /** Returns the number of allocation requests that got a reply. */
    public long answers() {
        return figures.rttNs().getTotalCount();
    }

    /** Returns the number of allocation requests whose outcome was unknown. A later space report settles them. */
    public long unknown() {
        return figures.unknown();
    }

    /** Returns the number of requests or items that were refused for lack of space. */
    public long refused() {
        return figures.refused();
    }

    /** Returns the number of extents that were freed. */
    public long frees() {
        return figures.frees();
    }

    /** Returns the number of times that the accounting of all chunks was checked. */
    public long checks() {
        return checks;
    }

    public int allocationsInFlight() {
        return ems.stream().mapToInt(SimulatedEm::allocationsInFlight).sum();
    }

    /** Asserts that no tier of any chunk is overcommitted, or has less space accounted than it stores. */
    public void check() {
        try (BlockingOperator operator = operator()) {
            check(operator);
        }
    }

    /**
     * Waits for all replies, sends space reports, and then requires the server's accounting to match the extent
     * managers' tables exactly.
     */
    public void settle() {
        await("not every request was answered", () -> ems.stream().allMatch(SimulatedEm::isQuiet));
        ems.forEach(SimulatedEm::report);
        await("not every report took effect", () -> ems.stream().allMatch(SimulatedEm::isSettled));
        try (BlockingOperator operator = operator()) {
            final Oracle oracle = new Oracle(operator, truth);
            final long deadlineNs = System.nanoTime() + TIMEOUT_NS;
            String difference = oracle.firstDifference();
            while (!difference.isEmpty()) {
                requireInTime(deadlineNs, difference);
                idle.idle(poll());
                difference = oracle.firstDifference();
            }
            check(operator);
        }
    }

    @Override
    public void close() {
        CloseHelper.closeAll(ems);
        chunks.onClose();
    }

    private void check(final BlockingOperator operator) {
        final Oracle oracle = new Oracle(operator, truth);
        oracle.check();
        checks++;
        if (oracle.overcommitted() + oracle.underCounted() > 0) {
            throw new AssertionError(oracle.overcommitted() + " chunks and tiers have promised more than they have, "
                    + oracle.underCounted() + " count less than there is");
        }
    }

    private BlockingOperator operator() {
        return BlockingOperator.connect(sessions.apply(Role.OPERATOR), TIMEOUT_NS);
    }

    private void await(final String failureMessage, final BooleanSupplier condition) {
        final long deadlineNs = System.nanoTime() + TIMEOUT_NS;
        while (!condition.getAsBoolean()) {
            idle.idle(poll());
            requireInTime(deadlineNs, failureMessage);
        }
    }

    private int poll() {
        int workCount = chunks.doWork();
        for (final SimulatedEm em : ems) {
            workCount += em.poll();
        }
        return workCount;
    }

    private static void requireInTime(final long deadlineNs, final String failureMessage) {
        if (System.nanoTime() - deadlineNs > 0) {
            throw new AssertionError(failureMessage);
        }
    }
}
