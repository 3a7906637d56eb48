package io.stowage.probe.linux;

import static java.lang.foreign.ValueLayout.JAVA_BYTE;
import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.VarHandle;

/**
 * Asynchronous file reads and writes through {@code io_uring(7)}. The kernel uses a request's buffer until the request
 * completes, even after the ring is closed, so free buffers only while the ring {@link #isIdle}. Confined to one
 * thread.
 */
public final class IoUring implements AutoCloseable {
    private static final VarHandle SHARED_INT = JAVA_INT.varHandle();

    private final Arena arena;
    private final IoUringCalls calls;
    private final OpenFile ring;
    private final MemorySegment rings;
    private final MemorySegment requests;
    private final int requestCount;
    private final int completionCount;
    private final long requestTailOffset;
    private final long completionHeadOffset;
    private final long completionTailOffset;
    private final long completionsOffset;

    private int requestTail;
    private int completionHead;
    private int unsubmittedCount;
    private int result;

    private IoUring(final Arena arena, final IoUringCalls calls, final OpenFile ring, final MemorySegment parameters)
            throws IOException {
        if ((parameters.get(JAVA_INT, IoUringLayout.FEATURES_OFFSET) & IoUringLayout.IORING_FEAT_RW_CUR_POS) == 0) {
            throw new IOException("io_uring is too old; it needs Linux 5.6");
        }
        this.arena = arena;
        this.calls = calls;
        this.ring = ring;
        requestCount = parameters.get(JAVA_INT, IoUringLayout.SQ_ENTRIES_OFFSET);
        completionCount = parameters.get(JAVA_INT, IoUringLayout.CQ_ENTRIES_OFFSET);
        requestTailOffset = parameters.get(JAVA_INT, IoUringLayout.SQ_TAIL_OFFSET);
        completionHeadOffset = parameters.get(JAVA_INT, IoUringLayout.CQ_HEAD_OFFSET);
        completionTailOffset = parameters.get(JAVA_INT, IoUringLayout.CQ_TAIL_OFFSET);
        completionsOffset = parameters.get(JAVA_INT, IoUringLayout.CQ_CQES_OFFSET);
        final long arrayOffset = parameters.get(JAVA_INT, IoUringLayout.SQ_ARRAY_OFFSET);
        rings = calls.map(
                ring,
                IoUringLayout.IORING_OFF_SQ_RING,
                Math.max(
                        arrayOffset + (long) requestCount * Integer.BYTES,
                        completionsOffset + (long) completionCount * IoUringLayout.CQE_BYTES));
        requests = calls.map(ring, IoUringLayout.IORING_OFF_SQES, (long) requestCount * IoUringLayout.SQE_BYTES);
        // The submission ring holds indexes into the request array. Map each slot to the request with the same index.
        for (int i = 0; i < requestCount; i++) {
            rings.set(JAVA_INT, arrayOffset + (long) i * Integer.BYTES, i);
        }
    }

    /**
     * Creates a ring and tests it with a no-op request, because a sandbox may allow setup but forbid submission.
     *
     * @param depth the maximum number of requests in flight
     * @throws IOException if the kernel lacks or forbids io_uring
     */
    @SuppressWarnings("MustBeClosedChecker") // The arena is closed with the ring.
    public static IoUring open(final int depth) throws IOException {
        final Arena arena = Arena.ofConfined();
        try {
            final IoUringCalls calls = new IoUringCalls(arena);
            final MemorySegment parameters = arena.allocate(IoUringLayout.PARAMS_BYTES, Long.BYTES);
            final OpenFile ring = calls.setUp(depth, parameters);
            try {
                final IoUring opened = new IoUring(arena, calls, ring, parameters);
                opened.add(IoUringLayout.IORING_OP_NOP, ring, MemorySegment.NULL, 0, 0);
                opened.awaitCompletion();
                return opened;
            } catch (final IOException e) {
                ring.close();
                throw e;
            }
        } catch (final IOException e) {
            arena.close();
            throw e;
        }
    }

    /** Queues a read. {@link #awaitCompletion} submits it, and returns {@code tag} when it completes. */
    public void addRead(final OpenFile file, final MemorySegment buffer, final long offsetBytes, final int tag) {
        add(IoUringLayout.IORING_OP_READ, file, buffer, offsetBytes, tag);
    }

    /** Queues a write. {@link #awaitCompletion} submits it, and returns {@code tag} when it completes. */
    public void addWrite(final OpenFile file, final MemorySegment buffer, final long offsetBytes, final int tag) {
        add(IoUringLayout.IORING_OP_WRITE, file, buffer, offsetBytes, tag);
    }

    private void add(
            final int opcode, final OpenFile file, final MemorySegment buffer, final long offsetBytes, final int tag) {
        if (requestTail - completionHead == requestCount) {
            throw new IllegalStateException("all " + requestCount + " requests of the ring are under way");
        }
        final long at = (long) (requestTail & (requestCount - 1)) * IoUringLayout.SQE_BYTES;
        requests.set(JAVA_BYTE, at + IoUringLayout.SQE_OPCODE_OFFSET, (byte) opcode);
        requests.set(JAVA_INT, at + IoUringLayout.SQE_FD_OFFSET, file.descriptor());
        requests.set(JAVA_LONG, at + IoUringLayout.SQE_OFF_OFFSET, offsetBytes);
        requests.set(JAVA_LONG, at + IoUringLayout.SQE_ADDR_OFFSET, buffer.address());
        requests.set(JAVA_INT, at + IoUringLayout.SQE_LEN_OFFSET, (int) buffer.byteSize());
        requests.set(JAVA_LONG, at + IoUringLayout.SQE_USER_DATA_OFFSET, tag);
        requestTail++;
        unsubmittedCount++;
        SHARED_INT.setRelease(rings, requestTailOffset, requestTail);
    }

    /**
     * Takes the next completion. Only if none is ready does it submit the queued requests and wait, without a timeout;
     * this batches submissions.
     *
     * @return the tag of the completed request, whose result {@link #transferredBytes} returns
     * @throws IOException if the ring itself fails; requests may then still be in flight
     */
    public int awaitCompletion() throws IOException {
        if (isIdle()) {
            throw new IllegalStateException("no request is under way");
        }
        while ((int) SHARED_INT.getAcquire(rings, completionTailOffset) == completionHead) {
            unsubmittedCount -= calls.enter(ring, unsubmittedCount);
        }
        final long at = completionsOffset + (long) (completionHead & (completionCount - 1)) * IoUringLayout.CQE_BYTES;
        final int tag = (int) rings.get(JAVA_LONG, at + IoUringLayout.CQE_USER_DATA_OFFSET);
        result = rings.get(JAVA_INT, at + IoUringLayout.CQE_RES_OFFSET);
        completionHead++;
        SHARED_INT.setRelease(rings, completionHeadOffset, completionHead);
        return tag;
    }

    /**
     * Returns the byte count of the most recently completed request.
     *
     * @param what describes the request, for the error message
     * @throws SystemCallException if the request failed
     */
    public int transferredBytes(final String what) throws SystemCallException {
        if (result < 0) {
            throw new SystemCallException(what, -result);
        }
        return result;
    }

    /**
     * Returns whether {@link #awaitCompletion} has returned every queued request, so that the kernel uses no buffer.
     */
    public boolean isIdle() {
        return requestTail == completionHead;
    }

    @Override
    public void close() throws IOException {
        try (arena) {
            ring.close();
        }
    }
}
