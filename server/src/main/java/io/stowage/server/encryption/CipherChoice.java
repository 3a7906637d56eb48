package io.stowage.server.encryption;

import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.SystemNanoClock;

/**
 * Chooses the library for each message: the JDK at first, and the best one once the process has real traffic. Linking
 * OpenSSL takes memory, and about 0.1 s of CPU. That would otherwise delay every restart, and enlarge an idle process.
 * Thread-safe.
 */
final class CipherChoice implements Supplier<CipherLibrary> {
    /** More than a start and an election need. */
    static final int MESSAGES_BEFORE_LOADING = 10_000;

    /** A member with 100 requests a second has that many messages within this time. An idle one takes minutes. */
    static final long WINDOW_NS = TimeUnit.SECONDS.toNanos(30);

    static final CipherChoice OF_PROCESS = new CipherChoice(
            load -> Thread.ofPlatform().daemon().name("stowage-cipher-load").start(load), SystemNanoClock.INSTANCE);

    private final Executor background;
    private final NanoClock clock;
    private final AtomicLong messages = new AtomicLong();
    private volatile long countedSinceNs;
    private volatile CipherLibrary library = CipherLibrary.JDK;

    CipherChoice(final Executor background, final NanoClock clock) {
        this.background = background;
        this.clock = clock;
        countedSinceNs = clock.nanoTime();
    }

    /** Counts a message, and returns the library for it. Never waits for the loading. */
    @Override
    public CipherLibrary get() {
        if (messages.get() < MESSAGES_BEFORE_LOADING && messages.incrementAndGet() == MESSAGES_BEFORE_LOADING) {
            onCounted(clock.nanoTime());
        }
        return library;
    }

    private void onCounted(final long nowNs) {
        if (nowNs - countedSinceNs > WINDOW_NS) {
            countAgain(nowNs);
            return;
        }
        try {
            background.execute(() -> library = CipherLibrary.best());
        } catch (final OutOfMemoryError noThread) {
            // The message must not fail for that.
            countAgain(nowNs);
        }
    }

    private void countAgain(final long nowNs) {
        countedSinceNs = nowNs;
        messages.set(0);
    }
}
