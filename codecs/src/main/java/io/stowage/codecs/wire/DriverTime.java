package io.stowage.codecs.wire;

import io.aeron.Aeron;
import io.aeron.CncFileDescriptor;
import java.io.File;
import java.nio.MappedByteBuffer;
import java.util.concurrent.TimeUnit;
import org.agrona.IoUtil;
import org.agrona.concurrent.EpochClock;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.SystemEpochClock;
import org.agrona.concurrent.SystemNanoClock;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.ringbuffer.ManyToOneRingBuffer;
import org.agrona.concurrent.ringbuffer.RingBuffer;
import org.jspecify.annotations.Nullable;

/**
 * A clock for Aeron clients that follows the media driver's time. Aeron checks liveness by the wall clock, so setting
 * that forward by a minute would time out every client at once. This clock instead returns the driver's last heartbeat
 * time plus the monotonic time since, or the system time if no driver is running:
 *
 * <pre>{@code
 * new Aeron.Context().aeronDirectoryName(directory).epochClock(new DriverTime(directory))
 * }</pre>
 *
 * <p>Thread-safe. An instance is valid for one run of the driver.
 */
public final class DriverTime implements EpochClock {
    private final File file;
    private final EpochClock epochClock;
    private final NanoClock nanoClock;
    private @Nullable RingBuffer toDriver;
    private long writtenMs;
    private long seenNs;

    /** Creates a clock for the media driver in a directory. The driver need not be running yet. */
    public DriverTime(final String aeronDirectory) {
        this(new File(aeronDirectory, CncFileDescriptor.CNC_FILE), SystemEpochClock.INSTANCE, SystemNanoClock.INSTANCE);
    }

    DriverTime(final File file, final EpochClock epochClock, final NanoClock nanoClock) {
        this.file = file;
        this.epochClock = epochClock;
        this.nanoClock = nanoClock;
    }

    /** {@return the driver's time in milliseconds since 1970, or the system time if no driver is running} */
    @Override
    public synchronized long time() {
        final RingBuffer known = toDriver == null ? open() : toDriver;
        final long nowMs = known == null ? 0 : known.consumerHeartbeatTime();
        if (nowMs == 0 || nowMs == Aeron.NULL_VALUE) {
            return epochClock.time();
        }
        final long nowNs = nanoClock.nanoTime();
        if (nowMs != writtenMs) {
            writtenMs = nowMs;
            seenNs = nowNs;
        }
        return writtenMs + TimeUnit.NANOSECONDS.toMillis(nowNs - seenNs);
    }

    /**
     * {@return whether a driver has started its heartbeat and has not shut down cleanly; also true for a driver that
     * was killed}
     */
    public synchronized boolean isRunning() {
        final RingBuffer known = toDriver == null ? open() : toDriver;
        return known != null && known.consumerHeartbeatTime() > 0;
    }

    /**
     * Maps the driver's CnC file, or returns null if it is not ready. Unmapping is left to the garbage collector,
     * because another thread may read the time while a client closes.
     */
    private @Nullable RingBuffer open() {
        if (file.length() < CncFileDescriptor.META_DATA_LENGTH) {
            return null;
        }
        final MappedByteBuffer mapped = IoUtil.mapExistingFile(file, "CnC file");
        final UnsafeBuffer metaData = CncFileDescriptor.createMetaDataBuffer(mapped);
        if (metaData.getIntVolatile(CncFileDescriptor.cncVersionOffset(0)) == 0
                || !CncFileDescriptor.isCncFileLengthSufficient(metaData, mapped.capacity())) {
            return null;
        }
        toDriver = new ManyToOneRingBuffer(CncFileDescriptor.createToDriverBuffer(mapped, metaData));
        return toDriver;
    }
}
