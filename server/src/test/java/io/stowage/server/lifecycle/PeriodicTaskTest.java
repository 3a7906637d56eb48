package io.stowage.server.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class PeriodicTaskTest {
    private static final long NEVER_MS = TimeUnit.DAYS.toMillis(1);

    private final LinkedBlockingQueue<Thread> runs = new LinkedBlockingQueue<>();
    private final LinkedBlockingQueue<Throwable> errors = new LinkedBlockingQueue<>();

    @Test
    void shouldRunRepeatedlyOnItsOwnThreadUntilClosed() throws InterruptedException {
        final PeriodicTask task = new PeriodicTask("some-task", 1, () -> runs.add(Thread.currentThread()), errors::add);
        task.start();

        final Thread first = runs.take();
        assertThat(runs.take()).isSameAs(first);
        assertThat(first.getName()).isEqualTo("some-task");
        assertThat(first.isDaemon()).isTrue();

        task.close(NEVER_MS);
        assertThat(first.isAlive()).isFalse();
        assertThat(errors).isEmpty();
    }

    @Test
    void shouldReportErrorsAndContinue() throws InterruptedException {
        final IllegalStateException failure = new IllegalStateException("not now");
        final PeriodicTask task = new PeriodicTask(
                "some-task",
                1,
                () -> {
                    throw failure;
                },
                errors::add);
        task.start();

        assertThat(errors.take()).isSameAs(failure);
        assertThat(errors.take()).isSameAs(failure);
        task.close(NEVER_MS);
    }

    @Test
    void shouldRunEarlyWhenWoken() throws InterruptedException {
        final PeriodicTask task =
                new PeriodicTask("some-task", NEVER_MS, () -> runs.add(Thread.currentThread()), errors::add);
        task.start();

        task.wake();
        runs.take();
        task.wake();
        runs.take();
        task.close(NEVER_MS);
    }

    @Test
    void shouldEndAPauseOfTheTaskWhenClosed() throws InterruptedException {
        final CountDownLatch isRunning = new CountDownLatch(1);
        final LinkedBlockingQueue<Boolean> pauseResults = new LinkedBlockingQueue<>();
        final PeriodicTask[] task = new PeriodicTask[1];
        task[0] = new PeriodicTask(
                "some-task",
                1,
                () -> {
                    isRunning.countDown();
                    pauseResults.add(task[0].pause(NEVER_MS));
                    pauseResults.add(task[0].pause(NEVER_MS));
                },
                errors::add);
        task[0].start();
        isRunning.await();

        task[0].close(NEVER_MS);
        assertThat(pauseResults).containsExactly(false, false);
    }

    @Test
    void shouldLetTaskStopItself() throws InterruptedException {
        final PeriodicTask[] task = new PeriodicTask[1];
        task[0] = new PeriodicTask(
                "some-task",
                1,
                () -> {
                    runs.add(Thread.currentThread());
                    task[0].end();
                },
                errors::add);
        task[0].start();

        runs.take().join();
        assertThat(runs).isEmpty();
        assertThat(task[0].isEnded()).isTrue();
    }

    @Test
    void shouldAllowCloseWithoutStart() {
        new PeriodicTask("some-task", 1, () -> runs.add(Thread.currentThread()), errors::add).close(NEVER_MS);
        assertThat(runs).isEmpty();
    }
}
