package io.stowage.store;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * Flushes a file once for all the threads that have asked during the previous flush. After a failure, every call fails:
 * Linux reports lost writes only once, so a later flush would succeed without them. Thread-safe.
 */
final class SharedFlush {
    private final FileChannel file;
    private final Lock lock = new ReentrantLock();
    private final Condition ended = lock.newCondition();
    private long startedCount;
    private long endedCount;
    private @Nullable IOException failure;

    SharedFlush(final FileChannel file) {
        this.file = file;
    }

    /** Returns once everything that was written before the call is durable. */
    void await() throws IOException {
        lock.lock();
        try {
            // A flush that is already running may miss the caller's writes.
            final long needed = startedCount + 1;
            while (endedCount < needed && failure == null) {
                if (startedCount == endedCount) {
                    flush();
                } else {
                    ended.awaitUninterruptibly();
                }
            }
            if (failure != null) {
                throw new IOException("cannot flush the journal: " + failure, failure);
            }
        } finally {
            lock.unlock();
        }
    }

    private void flush() {
        startedCount++;
        lock.unlock();
        IOException outcome = new IOException("the flush has ended abruptly");
        try {
            file.force(false);
            outcome = null;
        } catch (final IOException failed) {
            outcome = failed;
        } finally {
            lock.lock();
            failure = outcome;
            endedCount++;
            ended.signalAll();
        }
    }
}
