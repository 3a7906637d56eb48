package io.stowage.engine.table;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.LockSupport;
import org.agrona.UnsafeApi;

/**
 * The memory for the pages that the engine overwrites before a snapshot has read them. Only the pages that are used
 * become resident. The engine's thread fills it, and never waits for the thread that closes it.
 */
public final class PageCopies implements AutoCloseable {
    private enum State {
        OPEN,
        COPYING,
        CLOSED
    }

    private final AtomicReference<State> state = new AtomicReference<>(State.OPEN);
    private final Arena arena = Arena.ofShared();
    private final MemorySegment memory;
    private long usedBytes;

    public PageCopies(final long length) {
        memory = AnonymousPages.allocate(arena, length);
    }

    MemorySegment allocate(final long length) {
        usedBytes += length;
        return memory.asSlice(usedBytes - length, length);
    }

    /** Copies bytes into this memory, unless it is closed. */
    boolean tryCopy(final long fromAddress, final long toAddress, final int length) {
        if (!state.compareAndSet(State.OPEN, State.COPYING)) {
            return false;
        }
        UnsafeApi.copyMemory(fromAddress, toAddress, length);
        state.setRelease(State.OPEN);
        return true;
    }

    boolean isClosed() {
        return state.getAcquire() == State.CLOSED;
    }

    @Override
    public void close() {
        State found;
        while ((found = state.compareAndExchange(State.OPEN, State.CLOSED)) == State.COPYING) {
            LockSupport.parkNanos(1);
        }
        if (found == State.OPEN) {
            arena.close();
        }
    }
}
