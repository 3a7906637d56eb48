package io.stowage.server.lifecycle;

import java.io.OutputStream;
import java.io.PrintStream;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.Deque;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Log output that never blocks its writers once it is started. A thread copies a bounded queue to the target. A full
 * queue drops its oldest lines, because the last ones say why a process exits. Thread-safe.
 */
public final class QueuedOutput extends OutputStream {
    static final int CAPACITY_BYTES = 1 << 20;

    private static final int LAST_BYTES = 4 << 10;
    private static final long DRAIN_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(2);
    private static final AtomicLong DROPPED_LINES = new AtomicLong();

    private final PrintStream target;
    private final Deque<byte[]> queue = new ArrayDeque<>();
    private int queuedBytes;
    private long unreportedLines;
    private boolean isWriting;
    private volatile boolean isStarted;

    public QueuedOutput(final PrintStream target) {
        this.target = target;
    }

    /** Returns the number of lines that this process has dropped. */
    public static long droppedLines() {
        return DROPPED_LINES.get();
    }

    /** Returns the blocking stream behind the queue. */
    public PrintStream target() {
        return target;
    }

    /** Starts to queue. Until then, writes go straight to the target. */
    public void start() {
        Thread.ofPlatform().daemon().name("stowage-log").start(this::run);
        isStarted = true;
    }

    @Override
    public void write(final int value) {
        write(new byte[] {(byte) value}, 0, 1);
    }

    @Override
    public void write(final byte[] bytes, final int offset, final int length) {
        if (!isStarted) {
            target.write(bytes, offset, length);
            target.flush();
        } else if (length > 0) {
            synchronized (this) {
                queue.add(Arrays.copyOfRange(bytes, offset, offset + length));
                queuedBytes += length;
                trimTo(CAPACITY_BYTES);
                notifyAll();
            }
        }
    }

    /** Waits up to four seconds for the queue to be written. After two, it skips to the last lines. */
    public synchronized void drain() throws InterruptedException {
        awaitWritten();
        trimTo(LAST_BYTES);
        awaitWritten();
    }

    private synchronized void awaitWritten() throws InterruptedException {
        final long deadlineNs = System.nanoTime() + DRAIN_TIMEOUT_NS;
        while ((isWriting || !queue.isEmpty()) && deadlineNs - System.nanoTime() > 0) {
            TimeUnit.NANOSECONDS.timedWait(this, deadlineNs - System.nanoTime());
        }
    }

    private void trimTo(final int bytes) {
        while (queuedBytes > bytes && queue.size() > 1) {
            queuedBytes -= queue.element().length;
            for (final byte each : queue.remove()) {
                if (each == '\n') {
                    unreportedLines++;
                    DROPPED_LINES.incrementAndGet();
                }
            }
        }
    }

    private void run() {
        while (true) {
            try {
                target.writeBytes(take());
                target.flush();
            } catch (final InterruptedException | OutOfMemoryError ignored) {
                // This thread must live to write the reason for the exit.
            }
        }
    }

    private synchronized byte[] take() throws InterruptedException {
        isWriting = false;
        notifyAll();
        while (queue.isEmpty()) {
            wait();
        }
        isWriting = true;
        final long dropped = unreportedLines;
        unreportedLines = 0;
        if (dropped > 0) {
            return ("stowage: " + dropped + " log lines were dropped, because the output was blocked\n")
                    .getBytes(target.charset());
        }
        queuedBytes -= queue.element().length;
        return queue.remove();
    }
}
