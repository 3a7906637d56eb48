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
 * The time of a media driver, for its clients. Aeron tells by the machine's clock whether a driver, or a client, is alive, so that a clock that
 * is set a minute forward ends every client at once. A client with this clock goes by what its driver last wrote, and by the time since then:
 *
 * <pre>{@code
 * new Aeron.Context().aeronDirectoryName(directory).epochClock(new DriverTime(directory))
 * }</pre>
 *
 * <p>Thread-safe. It belongs to one run of the driver.
 */
public final class DriverTime implements EpochClock {
    private final File file;
    private final EpochClock epochClock;
    private final NanoClock nanoClock;
    private @Nullable RingBuffer toDriver;
    private long writtenMs;
    private long seenNs;

    /** Time of a driver, which need not run yet. */
    public DriverTime(final String aeronDirectory) {
        this(new File(aeronDirectory, CncFileDescriptor.CNC_FILE), SystemEpochClock.INSTANCE, SystemNanoClock.INSTANCE);
    }

    DriverTime(final File file, final EpochClock epochClock, final NanoClock nanoClock) {
        this.file = file;
        this.epochClock = epochClock;
        this.nanoClock = nanoClock;
    }

    /** {@return the driver's time, in milliseconds since 1970; the machine's where no driver runs} */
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

    /** {@return whether a driver has begun to write its time, and has not said that it ends; one that was killed looks like one that runs} */
    public synchronized boolean isRunning() {
        final RingBuffer known = toDriver == null ? open() : toDriver;
        return known != null && known.consumerHeartbeatTime() > 0;
    }

    /** The mapping is left to the garbage collector: whoever asks for the time while a client closes must not read what is gone. */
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
