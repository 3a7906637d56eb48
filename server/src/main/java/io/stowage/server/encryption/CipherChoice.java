package io.stowage.server.encryption;

import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;

/**
 * Chooses the library for each message: the JDK at first, and the best one once the process has real traffic. Linking
 * OpenSSL takes about 0.1 s of CPU, which would otherwise delay every restart. Thread-safe.
 */
final class CipherChoice implements Supplier<CipherLibrary> {
    /** More than a start and an election need. A busy member has this many within seconds, and an idle one in minutes. */
    static final int MESSAGES_BEFORE_LOADING = 10_000;

    static final CipherChoice OF_PROCESS = new CipherChoice(
            load -> Thread.ofPlatform().daemon().name("stowage-cipher-load").start(load));

    private final Executor background;
    private final AtomicLong messages = new AtomicLong();
    private volatile CipherLibrary library = CipherLibrary.JDK;

    CipherChoice(final Executor background) {
        this.background = background;
    }

    /** Counts a message, and returns the library for it. Never waits for the loading. */
    @Override
    public CipherLibrary get() {
        if (messages.get() < MESSAGES_BEFORE_LOADING && messages.incrementAndGet() == MESSAGES_BEFORE_LOADING) {
            try {
                background.execute(() -> library = CipherLibrary.best());
            } catch (final OutOfMemoryError noThread) {
                // The message must not fail for that. Counting again gives another attempt.
                messages.set(0);
            }
        }
        return library;
    }
}
