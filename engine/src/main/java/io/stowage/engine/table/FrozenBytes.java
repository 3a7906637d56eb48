package io.stowage.engine.table;

import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import org.jspecify.annotations.Nullable;

/**
 * A table's bytes at one moment, which another thread reads once, from front to back, while the engine goes on.
 *
 * <p>The engine copies an unread page and marks it before it first writes to it. The reader reads the live page, and then
 * the mark. If it has seen any of the new bytes, it therefore sees the mark, and takes the copy instead.
 */
final class FrozenBytes {
    private static final int PAGE_BITS = 12;
    private static final int PAGE_LENGTH = 1 << PAGE_BITS;
    private static final VarHandle MARK = MethodHandles.arrayElementVarHandle(boolean[].class);

    private final MemorySegment live;
    private final MemorySegment saved;
    private final PageCopies copies;
    private final boolean[] isSaved;
    private final int length;

    /** That of an earlier snapshot which may still be running. */
    private @Nullable FrozenBytes older;

    private volatile int readLength;

    FrozenBytes(final MemorySegment live, final PageCopies copies, final @Nullable FrozenBytes older) {
        this.live = live;
        this.copies = copies;
        // A table that is never written would otherwise keep those of all snapshots.
        this.older = older == null ? null : older.preserve(0, 0);
        length = (int) live.byteSize();
        saved = copies.allocate(length);
        isSaved = new boolean[Math.ceilDiv(length, PAGE_LENGTH)];
    }

    /** Call on the engine's thread before a write. Returns what to call before the next one, if anything. */
    @Nullable
    FrozenBytes preserve(final int index, final int count) {
        if (older != null) {
            older = older.preserve(index, count);
        }
        final int from = readLength;
        if (from == length || copies.isClosed()) {
            return older;
        }
        final int end = Math.min(index + count, length);
        for (int at = Math.max(index, from); at < end; at = nextPage(at)) {
            if (!isSaved[at >> PAGE_BITS]) {
                save(at >> PAGE_BITS);
            }
        }
        return this;
    }

    private void save(final int page) {
        final int start = page << PAGE_BITS;
        if (copies.tryCopy(live.address() + start, saved.address() + start, Math.min(PAGE_LENGTH, length - start))) {
            MARK.setRelease(isSaved, page, true);
            VarHandle.storeStoreFence();
        }
    }

    /** Reads bytes that follow those read before. Throws {@link IllegalStateException} if the engine has been closed. */
    void read(final int index, final byte[] target, final int count) {
        final int end = index + count;
        MemorySegment.copy(live, ValueLayout.JAVA_BYTE, index, target, 0, count);
        VarHandle.loadLoadFence();
        for (int at = index; at < end; at = nextPage(at)) {
            if ((boolean) MARK.getAcquire(isSaved, at >> PAGE_BITS)) {
                MemorySegment.copy(
                        saved, ValueLayout.JAVA_BYTE, at, target, at - index, Math.min(end, nextPage(at)) - at);
            }
        }
        readLength = end;
    }

    private static int nextPage(final int index) {
        return (int) Math.min(Integer.MAX_VALUE, (index | (PAGE_LENGTH - 1)) + 1L);
    }
}
