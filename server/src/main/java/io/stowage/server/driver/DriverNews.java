package io.stowage.server.driver;

import io.aeron.CncFileDescriptor;
import java.io.File;
import java.nio.MappedByteBuffer;
import org.agrona.IoUtil;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.ringbuffer.ManyToOneRingBuffer;
import org.agrona.concurrent.ringbuffer.RingBuffer;
import org.jspecify.annotations.Nullable;

/**
 * An idle strategy that rests while a media driver sees no more than the heartbeats and status messages by which streams say that they are there. Hundreds of
 * quiet sessions bring some in each turn of its loop: taken for work, they would keep a processor busy. News are streams that begin, carry data or
 * miss some, and commands of the driver's clients. Belongs to the driver's one thread.
 */
public final class DriverNews implements IdleStrategy {
    private final IdleStrategy strategy;
    private volatile @Nullable RingBuffer commands;
    private long commandPosition;
    private boolean isNew;

    public DriverNews(final IdleStrategy strategy) {
        this.strategy = strategy;
    }

    /** A stream begins, carries data, or misses some. */
    void heard() {
        isNew = true;
    }

    /** Looks at the commands of the driver's clients from now on; until then every turn with work counts. */
    public MappedByteBuffer watch(final File cncFile) {
        final MappedByteBuffer mapped = IoUtil.mapExistingFile(cncFile, CncFileDescriptor.CNC_FILE);
        commands = new ManyToOneRingBuffer(
                CncFileDescriptor.createToDriverBuffer(mapped, CncFileDescriptor.createMetaDataBuffer(mapped)));
        return mapped;
    }

    @Override
    public void idle(final int workCount) {
        final RingBuffer watched = commands;
        if (watched == null) {
            strategy.idle(workCount);
            return;
        }
        final long position = watched.consumerPosition();
        final boolean hasNews = isNew || position != commandPosition;
        commandPosition = position;
        isNew = false;
        strategy.idle(hasNews ? 1 : 0);
    }

    @Override
    public void idle() {
        strategy.idle();
    }

    @Override
    public void reset() {
        strategy.reset();
    }

    @Override
    public String alias() {
        return strategy.alias();
    }
}
