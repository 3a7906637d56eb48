package io.stowage.tools.agent;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.OpenOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.concurrent.TimeUnit;

/**
 * How long a disk takes for a small read: the median of a few reads of a file that is there anyway, past the page cache. It writes nothing, and leaves nothing open that
 * would keep the disk from being unmounted. One thread measures, another may ask.
 */
final class ReadTimer {
    private static final int READS = 5;

    /** What every file system accepts for direct reads. */
    private static final int BLOCK_BYTES = 64 << 10;

    /** A read that is under way for so long counts before it ends. */
    private static final long HANGS_NS = TimeUnit.SECONDS.toNanos(2);

    private final ByteBuffer block = ByteBuffer.allocateDirect(2 * BLOCK_BYTES).alignedSlice(BLOCK_BYTES);
    private final long[] timesNs = new long[READS];

    private volatile long medianNs;
    private volatile long startedNs;
    private volatile boolean isReading;

    /** Takes as long as the disk does. */
    void measure(final Path file) {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ, direct())) {
            for (int i = 0; i < READS; i++) {
                startedNs = System.nanoTime();
                isReading = true;
                channel.read(block.clear().limit(BLOCK_BYTES), 0);
                timesNs[i] = System.nanoTime() - startedNs;
            }
            Arrays.sort(timesNs);
            medianNs = timesNs[READS / 2];
        } catch (final IOException | ReflectiveOperationException | UnsupportedOperationException notDirectly) {
            // A figure of the page cache would make all others look slow.
            medianNs = 0;
        } finally {
            isReading = false;
        }
    }

    /** The JDK's {@code O_DIRECT} is in its module {@code jdk.unsupported}, which a runtime may lack. */
    private static OpenOption direct() throws ReflectiveOperationException {
        return (OpenOption) Class.forName("com.sun.nio.file.ExtendedOpenOption")
                .getField("DIRECT")
                .get(null);
    }

    /** 0: not measured. */
    long micros() {
        final long waitedNs = isReading ? System.nanoTime() - startedNs : 0;
        return Math.ceilDiv(waitedNs > HANGS_NS ? Math.max(waitedNs, medianNs) : medianNs, 1_000);
    }
}
