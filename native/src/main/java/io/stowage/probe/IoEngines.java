package io.stowage.probe;

import io.stowage.probe.linux.FileIo;
import io.stowage.probe.linux.IoUring;
import io.stowage.probe.linux.OpenFile;
import io.stowage.probe.linux.SystemCallException;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Runs a disk workload at its full queue depth, with either io_uring or threads. Both return only when every request
 * has completed, however long that takes, because until then the kernel may write to the buffers.
 */
final class IoEngines {
    private IoEngines() {}

    /**
     * Runs a workload with io_uring.
     *
     * @throws IOException if the ring itself fails; failed requests are recorded in {@code run}
     */
    @SuppressWarnings("MustBeClosedChecker") // The arena is closed only if that is safe.
    static void runWithRing(final IoUring ring, final DirectFile file, final WorkloadRun run) throws IOException {
        final Arena arena = Arena.ofConfined();
        try {
            final MemorySegment[] buffers = run.buffersIn(arena.allocate(run.bufferBytes(), file.alignmentBytes()));
            final long[] startsNs = new long[buffers.length];
            final String what = (run.workload().writes() ? "write to " : "read from ") + file.openFile();
            for (int slot = 0; slot < buffers.length; slot++) {
                startsNs[slot] = addNext(ring, file.openFile(), run, buffers[slot], slot);
            }
            while (!ring.isIdle()) {
                final int slot = ring.awaitCompletion();
                try {
                    run.completed(ring.transferredBytes(what), System.nanoTime() - startsNs[slot]);
                } catch (final SystemCallException e) {
                    run.failed(e);
                }
                startsNs[slot] = addNext(ring, file.openFile(), run, buffers[slot], slot);
            }
        } finally {
            // After a ring failure the kernel may still be using the buffers, so they are leaked and not freed.
            if (ring.isIdle()) {
                arena.close();
            }
        }
    }

    private static long addNext(
            final IoUring ring, final OpenFile file, final WorkloadRun run, final MemorySegment buffer, final int tag) {
        final long offsetBytes = run.next(buffer);
        if (offsetBytes != WorkloadRun.DONE) {
            if (run.workload().writes()) {
                ring.addWrite(file, buffer, offsetBytes, tag);
            } else {
                ring.addRead(file, buffer, offsetBytes, tag);
            }
        }
        return System.nanoTime();
    }

    /**
     * Runs a workload to completion with {@code pread} and {@code pwrite}, on as many threads as its queue depth.
     * Results and failures are recorded in {@code run}.
     */
    static void runWithThreads(final DirectFile file, final WorkloadRun run) {
        try (Arena arena = Arena.ofShared()) {
            final List<CompletableFuture<Void>> threads = new ArrayList<>();
            try {
                for (final MemorySegment buffer :
                        run.buffersIn(arena.allocate(run.bufferBytes(), file.alignmentBytes()))) {
                    final FileIo io = new FileIo(file.openFile(), arena);
                    threads.add(CompletableFuture.runAsync(
                            () -> work(io, run, buffer),
                            task -> Thread.ofPlatform()
                                    .daemon()
                                    .name("probe queue")
                                    .start(task)));
                }
            } catch (final OutOfMemoryError e) {
                // Thread.start throws this when the system's thread limit is reached.
                run.failed(new IOException("no threads for a queue of "
                        + run.workload().queueDepth() + "; raise the limit of processes (ulimit -u)"));
            }
            CompletableFuture.allOf(threads.toArray(CompletableFuture<?>[]::new))
                    .join();
        }
    }

    private static void work(final FileIo io, final WorkloadRun run, final MemorySegment buffer) {
        try {
            for (long offset = run.next(buffer); offset != WorkloadRun.DONE; offset = run.next(buffer)) {
                final long startNs = System.nanoTime();
                final long bytes = run.workload().writes() ? io.write(buffer, offset) : io.read(buffer, offset);
                run.completed(bytes, System.nanoTime() - startNs);
            }
        } catch (final IOException e) {
            run.failed(e);
        }
    }
}
