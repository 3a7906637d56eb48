package io.stowage.testkit;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The overlapping calls on one extent, and the content that they allow. A read may return a write unless it began after
 * the read, or an acknowledged write came entirely between the two. Bytes are judged one by one, because no store
 * promises that a write is atomic.
 */
final class CallHistory {
    private static final long PENDING = Long.MAX_VALUE;

    final long id;
    final int size;

    /** Orders the starts and ends of calls, several of which fall into one tick of the virtual time. */
    private final AtomicLong events = new AtomicLong();

    private final List<Call> writes = new ArrayList<>();
    private final List<Call> reads = new ArrayList<>();

    /** A read or a write, which any thread may end. */
    final class Call {
        private final long start = events.incrementAndGet();
        private final int offset;
        private volatile byte[] data;
        private volatile @Nullable Throwable failure;
        private volatile long end = PENDING;

        private Call(final int offset, final byte[] data) {
            this.offset = offset;
            this.data = data;
        }

        /** Ends the call unless it has ended. A successful read passes its result. */
        synchronized void end(final byte @Nullable [] result, final @Nullable Throwable error) {
            if (isPending()) {
                data = result == null ? data : result;
                failure = error;
                end = events.incrementAndGet();
            }
        }

        boolean isPending() {
            return end == PENDING;
        }

        boolean hasSucceeded() {
            return !isPending() && failure == null;
        }

        private boolean covers(final int position) {
            return position >= offset && position < offset + data.length;
        }
    }

    CallHistory(final long id, final byte[] content) {
        this.id = id;
        size = content.length;
        beginWrite(0, content).end(null, null);
    }

    Call beginWrite(final int offset, final byte[] data) {
        writes.add(new Call(offset, data));
        return writes.getLast();
    }

    Call beginRead() {
        reads.add(new Call(0, new byte[0]));
        return reads.getLast();
    }

    boolean hasFailedWrite() {
        return !writes.stream().allMatch(Call::hasSucceeded);
    }

    /** Checks that every call has succeeded. */
    void checkSuccess() {
        for (final Call write : writes) {
            Rule.WRITE_ORDER.check(
                    write.hasSucceeded(),
                    () -> "Without any fault, a write to extent " + id + " failed: " + write.failure);
        }
        for (final Call read : reads) {
            Rule.PROGRESS.check(
                    read.hasSucceeded(), () -> "A read of extent " + id + " failed among writes: " + read.failure);
        }
    }

    void checkReads() {
        reads.stream()
                .filter(Call::hasSucceeded)
                .forEach(read -> check(Rule.READ_LATEST, read, () -> "A read of extent " + id));
    }

    /** Checks what a segment holds after all calls have ended. */
    void checkContent(final Rule rule, final byte[] found, final Supplier<String> source) {
        final Call read = new Call(0, found);
        read.end(null, null);
        check(rule, read, source);
    }

    /** Returns the content with zeros in the blocks where a failed write may have left the segments different. */
    byte[] withoutFailedWrites(final byte[] content) {
        final Call now = new Call(0, content);
        final byte[] certain = new byte[size];
        for (int from = 0; from < size; from += CheckedStore.BLOCK_BYTES) {
            if (visibleWrites(now, from).stream().allMatch(Call::hasSucceeded)) {
                System.arraycopy(content, from, certain, from, Math.min(CheckedStore.BLOCK_BYTES, size - from));
            }
        }
        return certain;
    }

    private void check(final Rule rule, final Call read, final Supplier<String> source) {
        final byte[] found = read.data;
        rule.check(found.length == size, () -> source.get() + " has " + found.length + " bytes instead of " + size);
        for (int from = 0; from < size; from += CheckedStore.BLOCK_BYTES) {
            final List<Call> visible = visibleWrites(read, from);
            for (int at = from; at < Math.min(size, from + CheckedStore.BLOCK_BYTES); at++) {
                if (!isWritten(visible, at, found[at])) {
                    throw rule.broken(
                            "%s has 0x%02x at byte %d, which is from none of the %d writes that can be the latest"
                                    .formatted(source.get(), found[at], at, visible.size()));
                }
            }
        }
    }

    private static boolean isWritten(final List<Call> visible, final int position, final byte value) {
        for (final Call write : visible) {
            if (write.data[position - write.offset] == value) {
                return true;
            }
        }
        return false;
    }

    /** Returns the writes that a read may return for the block at a position. Writes cover whole blocks. */
    private List<Call> visibleWrites(final Call read, final int position) {
        final long latestStart = writes.stream()
                .filter(write -> write.covers(position) && write.hasSucceeded() && write.end < read.start)
                .mapToLong(write -> write.start)
                .max()
                .orElseThrow();
        return writes.stream()
                .filter(write -> write.covers(position) && write.start < read.end && write.end > latestStart)
                .toList();
    }
}
