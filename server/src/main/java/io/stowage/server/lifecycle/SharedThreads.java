package io.stowage.server.lifecycle;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.SynchronousQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;

/**
 * Runs the periodic checks of a process on two threads, and on more while checks block. Thread-safe.
 *
 * <p>At each tick, a timer gives the checks that are due to one free worker, which runs them in turn. A check that is
 * still waiting at the next tick gets a worker of its own. So any check may block, even while it reports an error, and
 * delays the others by at most one tick. The timer itself runs no check, and never touches a disk.
 */
final class SharedThreads {
    static final long TICK_MS = 100;
    private static final long WORKER_IDLE_TIMEOUT_MS = 2_000;

    static final SharedThreads OF_PROCESS = new SharedThreads(
            timer -> Thread.ofPlatform().daemon().name("stowage-timer").start(timer),
            new ThreadPoolExecutor(
                    0,
                    Integer.MAX_VALUE,
                    WORKER_IDLE_TIMEOUT_MS,
                    TimeUnit.MILLISECONDS,
                    new SynchronousQueue<>(),
                    Thread.ofPlatform().daemon().name("stowage-checks").factory()));

    private final Executor timer;
    private final Executor workers;
    private final List<Check> checks = new ArrayList<>();
    private boolean isTimerRunning;
    private long ticks;

    private enum State {
        IDLE,
        WAITING,
        RUNNING
    }

    /** Creates the scheduler. Both executors must start their work at once, on another thread. */
    SharedThreads(final Executor timer, final Executor workers) {
        this.timer = timer;
        this.workers = workers;
    }

    /** Runs a task periodically until it has ended. */
    synchronized void add(final PeriodicTask task, final long intervalMs) {
        if (!isTimerRunning) {
            timer.execute(this::runTimer);
            isTimerRunning = true;
        }
        checks.add(new Check(task, Math.max(1, Math.ceilDiv(intervalMs, TICK_MS))));
        // The most frequent checks are the most urgent, so they never wait for the others.
        checks.sort(Comparator.comparingLong(check -> check.periodTicks));
    }

    private void runTimer() {
        while (keepsTimer()) {
            LockSupport.parkNanos(Wakeups.aligned(TimeUnit.MILLISECONDS.toNanos(TICK_MS)));
            try {
                tick();
            } catch (final OutOfMemoryError noWorker) {
                // The checks keep waiting, and the next tick tries again to start a thread.
            }
        }
    }

    private synchronized boolean keepsTimer() {
        isTimerRunning = !checks.isEmpty();
        return isTimerRunning;
    }

    synchronized void tick() {
        ticks++;
        checks.removeIf(check -> check.task.isEnded());
        final List<Check> due = new ArrayList<>();
        for (final Check check : checks) {
            switch (check.state.get()) {
                case IDLE -> {
                    if (check.onIdleTick(ticks)) {
                        due.add(check);
                    }
                }
                case WAITING -> workers.execute(check::run);
                case RUNNING -> {}
            }
        }
        if (!due.isEmpty()) {
            workers.execute(() -> due.forEach(Check::run));
        }
    }

    private static final class Check {
        private final PeriodicTask task;
        private final long periodTicks;
        private final AtomicReference<State> state = new AtomicReference<>(State.IDLE);
        private long idleTicks;

        Check(final PeriodicTask task, final long periodTicks) {
            this.task = task;
            this.periodTicks = periodTicks;
        }

        /**
         * Returns whether the check has become due. Checks with the same period run in the same tick, in the order in
         * which they were started, unless that would shorten a pause by more than half.
         */
        boolean onIdleTick(final long tick) {
            idleTicks++;
            if (tick % periodTicks != 0 || idleTicks <= periodTicks / 2) {
                return false;
            }
            idleTicks = 0;
            state.set(State.WAITING);
            return true;
        }

        /** Runs the check, unless another worker has taken it. */
        void run() {
            if (state.compareAndSet(State.WAITING, State.RUNNING)) {
                try {
                    task.runOnce();
                } finally {
                    // An interrupt that this check left behind would close the files of the next one.
                    Thread.interrupted();
                    state.set(State.IDLE);
                }
            }
        }
    }
}
