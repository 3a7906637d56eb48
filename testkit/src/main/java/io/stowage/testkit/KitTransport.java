package io.stowage.testkit;

import io.stowage.client.keeper.SegmentReply;
import io.stowage.client.keeper.SegmentRequest;
import java.io.IOException;
import java.util.Comparator;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Carries the requests of {@link TestStowage#transport}, and adds the faults that only such a store must survive. */
final class KitTransport {
    private static final int REQUESTS_PER_REPETITION = 8;

    /** The longest delays of a repetition: within a copy, after a few more requests, and after a restart. */
    private static final int[] MAX_DELAYS_MS = {300, 3_000, 30_000};

    private final Drive drive;
    private final VirtualExecutor executor;
    private final LongSupplier clockMs;

    /** Not tasks of the executor, because nobody waits for them. */
    private final Queue<Repetition> repetitions = new PriorityQueue<>(Comparator.comparingLong(Repetition::dueMs));

    private volatile DaemonProcess.@Nullable Program program;

    /** Null until the faults begin. */
    private @Nullable SplittableRandom random;

    private record Repetition(long dueMs, TestDisk disk, SegmentRequest request, TestStowage.Daemon opener) {}

    KitTransport(final Drive drive, final VirtualExecutor executor, final LongSupplier clockMs) {
        this.clockMs = clockMs;
        this.drive = drive;
        this.executor = executor;
    }

    /** Returns null if the store has not used this transport. */
    DaemonProcess.@Nullable Program program() {
        return program;
    }

    synchronized void beginFaults(final SplittableRandom source) {
        random = source;
    }

    synchronized CompletableFuture<SegmentReply> send(
            final TestDisk disk, final SegmentRequest request, final TestStowage.Daemon opener) {
        program = new DaemonProcess.Program(opener, request.manager());
        final CompletableFuture<SegmentReply> reply = disk.send(request, opener, executor);
        final SplittableRandom faults = random;
        if (faults != null) {
            final SplittableRandom tears = faults.split();
            drive.tearWrites(
                    disk.directory(), (flushed, written) -> Tear.any(tears).apply(flushed, written, tears));
            if (faults.nextInt(REQUESTS_PER_REPETITION) == 0) {
                final int delayMs = 1 + faults.nextInt(MAX_DELAYS_MS[faults.nextInt(MAX_DELAYS_MS.length)]);
                repetitions.add(new Repetition(clockMs.getAsLong() + delayMs, disk, request, opener));
            }
        }
        return reply;
    }

    synchronized void repeatDueRequests() {
        while (!repetitions.isEmpty() && repetitions.element().dueMs <= clockMs.getAsLong()) {
            final Repetition due = repetitions.remove();
            try {
                if (due.disk.isUp()) {
                    due.disk.process().serve(due.opener, due.request);
                }
            } catch (final IOException | RuntimeException _) {
                // The sender has the first reply.
            }
        }
    }

    synchronized void onPowerCut() {
        repetitions.clear();
    }
}
