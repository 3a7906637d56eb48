package io.stowage.store.tcp;

import io.stowage.client.keeper.DirectCopy;
import io.stowage.client.keeper.SegmentReply;
import io.stowage.client.keeper.SegmentRequest;
import io.stowage.client.keeper.SegmentTransport;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;

/** Runs the requests of all connections to one disk, on threads that may block. Thread-safe. */
final class DiskWork implements AutoCloseable {
    /** Concurrent writes share their flushes, so more threads than the disk's queue depth still help. */
    private static final int THREADS = 64;

    /** A hung disk would otherwise collect the requests of every new connection. */
    private static final long MAX_OPEN_BYTES = 128 << 20;

    /** By then, the keeper has given up the block. */
    private static final long PEER_TIMEOUT_SECONDS = 30;

    private static final long CLOSE_TIMEOUT_SECONDS = 10;

    private final TcpTransport.Daemon daemon;
    private final SegmentTransport peers;
    private final AtomicLong openBytes = new AtomicLong();
    private final ThreadPoolExecutor threads = new ThreadPoolExecutor(
            THREADS,
            THREADS,
            1,
            TimeUnit.MINUTES,
            new LinkedBlockingQueue<>(),
            Thread.ofPlatform().daemon().name("stowage-disk-", 1).factory());

    DiskWork(final TcpTransport.Daemon daemon, final SegmentTransport transport) {
        this.daemon = daemon;
        peers = (chunk, read) -> transport.send(chunk, read).orTimeout(PEER_TIMEOUT_SECONDS, TimeUnit.SECONDS);
        threads.allowCoreThreadTimeOut(true);
    }

    CompletableFuture<SegmentReply> serve(
            final SegmentRequest request, final long bytes, final BooleanSupplier isAwaited) {
        if (openBytes.get() >= MAX_OPEN_BYTES) {
            return CompletableFuture.failedFuture(
                    new IOException("the disk has " + (MAX_OPEN_BYTES >> 20) + " MiB of unfinished requests"));
        }
        openBytes.addAndGet(bytes);
        final CompletableFuture<SegmentReply> reply = request.operation() == SegmentRequest.Operation.COPY
                ? DirectCopy.serve(request, peers, write -> run(write, isAwaited))
                : run(request, isAwaited);
        return reply.whenComplete((_, _) -> openBytes.addAndGet(-bytes));
    }

    private CompletableFuture<SegmentReply> run(final SegmentRequest request, final BooleanSupplier isAwaited) {
        return CompletableFuture.completedFuture(request)
                .thenApplyAsync(
                        _ -> {
                            try {
                                if (!isAwaited.getAsBoolean()) {
                                    throw new IOException("the connection was closed");
                                }
                                return daemon.serve(request);
                            } catch (final IOException failure) {
                                throw new CompletionException(failure);
                            }
                        },
                        threads);
    }

    /** Interrupts no thread, because that would close the storage's files. */
    @Override
    public void close() {
        threads.shutdown();
        try {
            final boolean _ = threads.awaitTermination(CLOSE_TIMEOUT_SECONDS, TimeUnit.SECONDS);
        } catch (final InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }
}
