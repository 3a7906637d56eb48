package io.stowage.server.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import org.agrona.ErrorHandler;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The tests act as the timer and start the workers, so they count ticks instead of measuring time. */
@Timeout(60)
class SharedThreadsTest {
    private static final long NEVER_MS = 3_600_000;

    private final Queue<Runnable> timers = new ArrayDeque<>();
    private final Queue<Runnable> work = new ArrayDeque<>();
    private final SharedThreads threads = new SharedThreads(timers::add, work::add);
    private final List<String> events = new CopyOnWriteArrayList<>();
    private final Semaphore blocked = new Semaphore(0);
    private final CompletableFuture<Boolean> disk = new CompletableFuture<>();

    @AfterEach
    void unblock() {
        disk.complete(true);
    }

    @Test
    void shouldRunDueChecksOnOneWorkerWithMostFrequentFirst() {
        start(2, () -> events.add("rare"));
        start(1, () -> events.add("frequent"));

        for (int tick = 0; tick < 4; tick++) {
            threads.tick();
            assertThat(work).hasSize(1);
            work.remove().run();
        }

        assertThat(events).containsExactly("frequent", "frequent", "rare", "frequent", "frequent", "rare");
    }

    @Test
    void shouldLoseOnlyOneTickHoweverManyChecksAndErrorReportsBlock() throws InterruptedException {
        start(1, this::block);
        start(1, SharedThreadsTest::fail, error -> block());
        start(1, this::block);
        start(1, () -> events.add("ran"));
        threads.tick();
        startBlockingWorker();

        threads.tick();
        startBlockingWorker();
        startBlockingWorker();
        work.remove().run();
        assertThat(events).containsExactly("ran");

        threads.tick();
        assertThat(work).as("blocked checks take no further workers").hasSize(1);
        work.remove().run();
        assertThat(events).containsExactly("ran", "ran");
    }

    @Test
    void shouldRunWatchdogAndOtherHostsWhileErrorLogBlocks() throws InterruptedException {
        final ErrorRelay errors = new ErrorRelay(error -> block());
        final Semaphore stops = new Semaphore(0);
        final Semaphore otherRuns = new Semaphore(0);
        final PeriodicTask failing = PeriodicTask.shared(1, SharedThreadsTest::fail, errors);
        final PeriodicTask other = PeriodicTask.shared(1, otherRuns::release, errors);
        final PeriodicTask watchdog =
                new PeriodicTask("watchdog", 1, new StallWatch(() -> 0, stops::release)::check, errors);
        try {
            failing.start();
            blocked.acquire();
            watchdog.start();
            other.start();

            stops.acquire();
            otherRuns.acquire(2);
        } finally {
            List.of(failing, other, watchdog).forEach(PeriodicTask::end);
        }
    }

    @Test
    void shouldRunCheckOnceIfTwoWorkersWereGivenIt() {
        start(1, () -> events.add("ran"));
        threads.tick();
        threads.tick();

        work.remove().run();
        work.remove().run();

        assertThat(events).containsExactly("ran");
    }

    @Test
    void shouldCloseWaitingCheckAtOnceAndNeverRunIt() throws InterruptedException {
        start(1, this::block);
        final PeriodicTask waiting = start(1, () -> events.add("ran"));
        threads.tick();
        final Thread worker = startBlockingWorker();

        waiting.close(NEVER_MS);
        unblock();
        worker.join();

        assertThat(events).isEmpty();
    }

    @Test
    void shouldWaitAtCloseForRunningCheckUntilTimeout() throws InterruptedException {
        final PeriodicTask task = start(1, this::block);
        threads.tick();
        startBlockingWorker();
        task.close(1);

        final Thread closer = Thread.ofPlatform().start(() -> task.close(NEVER_MS));
        while (closer.isAlive() && closer.getState() != Thread.State.TIMED_WAITING) {
            Thread.onSpinWait();
        }

        assertThat(closer.isAlive()).isTrue();
        unblock();
        closer.join();
    }

    @Test
    void shouldNotPassInterruptToNextCheck() {
        start(1, () -> Thread.currentThread().interrupt());
        start(1, () -> events.add("interrupted: " + Thread.interrupted()));

        threads.tick();
        work.remove().run();

        assertThat(events).containsExactly("interrupted: false");
    }

    @Test
    void shouldEndTimerAfterLastCheckAndRestartItForNext() {
        start(1, () -> {}).close(NEVER_MS);
        timers.remove().run();

        start(1, () -> {});
        start(1, () -> {});

        assertThat(timers).hasSize(1);
    }

    private PeriodicTask start(final int ticks, final Runnable check) {
        return start(ticks, check, error -> events.add(error.toString()));
    }

    private PeriodicTask start(final int ticks, final Runnable check, final ErrorHandler errors) {
        final PeriodicTask task = new PeriodicTask(threads, ticks * SharedThreads.TICK_MS, check, errors);
        task.start();
        return task;
    }

    private Thread startBlockingWorker() throws InterruptedException {
        final Thread worker = Thread.ofPlatform().start(work.remove());
        blocked.acquire();
        return worker;
    }

    private void block() {
        blocked.release();
        disk.join();
    }

    private static void fail() {
        throw new IllegalStateException("the check failed");
    }
}
