package io.stowage.store;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.util.Collection;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;

/** Flushes many files at once, so that the disk can overlap their writes and share its own flushes. Thread-safe. */
final class ParallelFlush {
    private static final int THREADS = 16;

    private final Executor threads;

    /** A simulated file system, such as the test kit's, needs all calls on one thread. */
    ParallelFlush(final boolean isOnRealDisk) {
        threads = isOnRealDisk ? newThreads() : Runnable::run;
    }

    /** Each disk has its own, because one that hangs keeps them. They end when they are idle. */
    private static Executor newThreads() {
        final ThreadPoolExecutor pool = new ThreadPoolExecutor(
                THREADS,
                THREADS,
                10,
                TimeUnit.SECONDS,
                new LinkedBlockingQueue<>(),
                Thread.ofPlatform().daemon().name("stowage-flush-", 1).factory());
        pool.allowCoreThreadTimeOut(true);
        return pool;
    }

    void flush(final Collection<FileChannel> files) throws IOException {
        try {
            CompletableFuture.allOf(files.stream()
                            .map(file -> CompletableFuture.runAsync(() -> flush(file), threads))
                            .toArray(CompletableFuture<?>[]::new))
                    .join();
        } catch (final CompletionException failure) {
            switch (failure.getCause()) {
                case UncheckedIOException failed -> throw failed.getCause();
                case Error error -> throw error;
                case null, default -> throw failure;
            }
        }
    }

    private static void flush(final FileChannel file) {
        try {
            file.force(false);
        } catch (final IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }
}
