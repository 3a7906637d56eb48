package io.stowage.system.blockstore;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.system.fixture.ServerProcess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

/**
 * Writes to old and new extents of a volume, and verifies each block before it overwrites it and at the end. Like a
 * virtual machine, it repeats an unanswered request on the next connection.
 */
final class FailoverWriter implements AutoCloseable {
    static final int BLOCK_BYTES = 4_096;

    private static final long EXTENT_BYTES = 4 << 20;
    private static final int MAX_EXTENTS = 256;
    /** Writes stay at the start of an extent, so that a thin one does not grow after its first write. */
    private static final int BLOCKS_AT_START = 4;

    private static final long PACE_NS = TimeUnit.MILLISECONDS.toNanos(50);

    private interface Request {
        void send(NbdClient client) throws IOException;
    }

    private final String volume;
    private final int maxExtents;
    private final long blocksPerExtent;
    private final Random random;
    private final Map<Long, byte[]> acknowledged = new HashMap<>();
    private final AtomicLong writes = new AtomicLong();
    private final AtomicBoolean needsExtent = new AtomicBoolean();
    private final CompletableFuture<?> running;
    private volatile NbdClient client;
    private volatile boolean isFinishing;

    FailoverWriter(final int port, final String volume, final long seed) throws IOException {
        this(port, volume, MAX_EXTENTS, BLOCKS_AT_START, seed);
    }

    private FailoverWriter(
            final int port, final String volume, final int maxExtents, final long blocksPerExtent, final long seed)
            throws IOException {
        this.maxExtents = maxExtents;
        this.blocksPerExtent = blocksPerExtent;
        this.volume = volume;
        random = new Random(seed);
        client = new NbdClient(port, volume);
        running = CompletableFuture.runAsync(this::run, Thread.ofPlatform().daemon()::start);
    }

    /** Writes to the first extents of a thin volume, and to further ones only after {@link #allocateNext}. */
    static FailoverWriter ofThinExtents(final int port, final String volume, final int extents, final long seed)
            throws IOException {
        return new FailoverWriter(port, volume, extents, BLOCKS_AT_START, seed);
    }

    /** Writes to all blocks of the first extents of a thick volume. */
    static FailoverWriter ofThickExtents(final int port, final String volume, final int extents, final long seed)
            throws IOException {
        return new FailoverWriter(port, volume, extents, EXTENT_BYTES / BLOCK_BYTES, seed);
    }

    void reconnect(final int port) throws IOException {
        final NbdClient old = client;
        client = new NbdClient(port, volume);
        old.close();
    }

    /** Makes the next write go to a new extent, so that it changes the table. */
    void allocateNext() {
        needsExtent.set(true);
    }

    void awaitWrites(final int count) throws InterruptedException {
        final long deadlineNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(ServerProcess.TIMEOUT_SECONDS);
        for (final long target = writes.get() + count; writes.get() < target; TimeUnit.NANOSECONDS.sleep(PACE_NS)) {
            if (running.isDone()) {
                running.join();
            }
            assertThat(System.nanoTime() - deadlineNs)
                    .as("%s takes no writes", volume)
                    .isNegative();
        }
    }

    /** Verifies all blocks, and returns the number of acknowledged writes. */
    long finish() {
        isFinishing = true;
        running.join();
        return writes.get();
    }

    private void run() {
        for (int extents = 1; !isFinishing; LockSupport.parkNanos(PACE_NS)) {
            final boolean isNew = needsExtent.getAndSet(false) || (extents < maxExtents && random.nextInt(20) == 0);
            final long offset = (isNew ? extents++ : random.nextInt(extents)) * EXTENT_BYTES
                    + random.nextLong(blocksPerExtent) * BLOCK_BYTES;
            final byte[] data = new byte[BLOCK_BYTES];
            random.nextBytes(data);
            verify(offset);
            repeat(connection -> connection.write(offset, data));
            acknowledged.put(offset, data);
            writes.incrementAndGet();
        }
        acknowledged.keySet().forEach(this::verify);
    }

    private void verify(final long offset) {
        repeat(connection -> assertThat(connection.read(offset, BLOCK_BYTES))
                .as("%s at byte %d", volume, offset)
                .isEqualTo(acknowledged.getOrDefault(offset, new byte[BLOCK_BYTES])));
    }

    private void repeat(final Request request) {
        while (true) {
            try {
                request.send(client);
                return;
            } catch (final IOException disconnected) {
                if (isFinishing) {
                    throw new UncheckedIOException(disconnected);
                }
                LockSupport.parkNanos(PACE_NS);
            }
        }
    }

    @Override
    public void close() throws IOException {
        isFinishing = true;
        client.close();
    }
}
