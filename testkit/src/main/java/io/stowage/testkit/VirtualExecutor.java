package io.stowage.testkit;

import java.util.Comparator;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Runs each task on the test's thread after a random virtual delay. Tasks may be submitted from any thread. */
final class VirtualExecutor implements Executor {
    private static final int MAX_DELAY_MS = 150;

    private final Queue<Task> tasks = new PriorityQueue<>(Comparator.comparingLong(Task::dueMs));
    private final Random random;
    private final LongSupplier clockMs;
    private long nextDelayMs;
    private @Nullable Task late;

    private record Task(long dueMs, Runnable action) {}

    VirtualExecutor(final long seed, final LongSupplier clockMs) {
        this.clockMs = clockMs;
        random = new Random(seed);
    }

    @Override
    public synchronized void execute(final Runnable action) {
        if (nextDelayMs > 0) {
            late = new Task(clockMs.getAsLong() + nextDelayMs, action);
            nextDelayMs = 0;
            tasks.add(late);
        } else {
            tasks.add(new Task(clockMs.getAsLong() + 1 + random.nextInt(MAX_DELAY_MS), action));
        }
    }

    /** Gives the next task this delay instead of a random one; 0 withdraws that. */
    synchronized void delayNext(final long delayMs) {
        nextDelayMs = delayMs;
    }

    /** Returns whether the task that {@link #delayNext} has delayed is still waiting. */
    synchronized boolean hasLateTask() {
        return tasks.contains(late);
    }

    /** Ends the delay of that task. */
    synchronized void releaseLateTask() {
        if (late != null && tasks.remove(late)) {
            tasks.add(new Task(clockMs.getAsLong(), late.action));
        }
    }

    void runDue() {
        for (Task task; (task = nextDue()) != null; ) {
            task.action.run();
        }
    }

    private synchronized @Nullable Task nextDue() {
        return !tasks.isEmpty() && tasks.element().dueMs <= clockMs.getAsLong() ? tasks.remove() : null;
    }

    synchronized boolean isIdle() {
        return tasks.isEmpty();
    }

    synchronized void clear() {
        tasks.clear();
    }
}
