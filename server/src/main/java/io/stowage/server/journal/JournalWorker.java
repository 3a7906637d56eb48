package io.stowage.server.journal;

import java.io.IOException;
import java.util.concurrent.locks.LockSupport;
import org.agrona.LangUtil;
import org.jspecify.annotations.Nullable;

/**
 * A background thread for journal work that allocates on the heap or waits for the file system: mapping, preallocation
 * and creating files. This keeps the writer, which runs on the engine thread, free of allocation. It runs one job at a
 * time. Only the writer thread may call its methods, which do not allocate.
 */
final class JournalWorker implements AutoCloseable {
    /** A task for the worker. Create each one once and reuse it, to avoid allocation. */
    interface Job {
        void run() throws IOException;
    }

    private final Thread thread;
    private volatile @Nullable Job job;
    private volatile @Nullable Thread waiting;
    private volatile boolean isClosed;
    /** The last job's exception, made visible by the volatile write to {@link #job}. */
    private @Nullable Throwable failure;

    JournalWorker(final String threadName) {
        thread = Thread.ofPlatform().daemon().name(threadName).start(this::run);
    }

    /** Returns whether a job is running. */
    boolean isBusy() {
        return job != null;
    }

    /** Starts a job without waiting; {@link #finish} throws any failure. No other job may be running. */
    void begin(final Job wanted) {
        job = wanted;
        LockSupport.unpark(thread);
    }

    /** Waits for the job that is under way, if any, and throws what it threw. */
    void finish() throws IOException {
        awaitIdle();
        final Throwable failed = failure;
        if (failed != null) {
            failure = null;
            if (failed instanceof IOException notWritten) {
                throw notWritten;
            }
            LangUtil.rethrowUnchecked(failed);
        }
    }

    /**
     * Runs a job on the worker thread after any earlier one has finished, waits for it, and rethrows a failure of
     * either.
     */
    void await(final Job wanted) throws IOException {
        finish();
        begin(wanted);
        finish();
    }

    private void awaitIdle() {
        if (job != null) {
            // A thread that is interrupted does not park.
            boolean isInterrupted = false;
            waiting = Thread.currentThread();
            while (job != null) {
                LockSupport.park(this);
                isInterrupted |= Thread.interrupted();
            }
            waiting = null;
            if (isInterrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    private void run() {
        while (!isClosed) {
            final Job wanted = job;
            if (wanted == null) {
                LockSupport.park(this);
            } else {
                try {
                    wanted.run();
                } catch (final Throwable failed) {
                    failure = failed;
                }
                job = null;
                LockSupport.unpark(waiting);
            }
        }
    }

    /** Waits for any running job, ignoring its failure, and stops the thread. */
    @Override
    public void close() {
        awaitIdle();
        isClosed = true;
        LockSupport.unpark(thread);
    }
}
