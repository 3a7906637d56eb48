package io.stowage.server.driver;

import io.aeron.CncFileDescriptor;
import io.aeron.status.HeartbeatTimestamp;
import java.io.File;
import java.nio.MappedByteBuffer;
import java.util.concurrent.TimeUnit;
import org.agrona.IoUtil;
import org.agrona.concurrent.CachedEpochClock;
import org.agrona.concurrent.NanoClock;
import org.agrona.concurrent.SystemNanoClock;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.ringbuffer.ManyToOneRingBuffer;
import org.agrona.concurrent.status.CountersReader;

/**
 * A media driver clock that keeps clients from timing out when the system clock is stepped. On a step, it resets the
 * heartbeat timestamps of the driver and its clients before any timeout is checked. Only the driver's conductor updates
 * it, at most once per millisecond. Clients should use {@link io.stowage.codecs.wire.DriverTime}; a client that uses
 * the system clock may still see the step before the driver does.
 */
public final class DriverClock extends CachedEpochClock {
    /**
     * The threshold for a clock step: shorter than any timeout, but longer than the conductor is delayed between
     * reading the two clocks.
     */
    private static final long STEP_MS = 500;

    private final File file;
    private final NanoClock nanoClock;
    private long updatedNs;

    /** Creates the clock for a driver that will be started in the given directory. */
    public DriverClock(final String aeronDirectory) {
        this(new File(aeronDirectory, CncFileDescriptor.CNC_FILE), SystemNanoClock.INSTANCE);
    }

    DriverClock(final File file, final NanoClock nanoClock) {
        this.file = file;
        this.nanoClock = nanoClock;
    }

    @Override
    public void update(final long nowMs) {
        final long nowNs = nanoClock.nanoTime();
        final long steppedMs = nowMs - time() - TimeUnit.NANOSECONDS.toMillis(nowNs - updatedNs);
        updatedNs = nowNs;
        if (time() != 0 && Math.abs(steppedMs) > STEP_MS) {
            resetHeartbeats(nowMs);
        }
        super.update(nowMs);
    }

    /**
     * Sets all heartbeat timestamps to the new time: first the driver's, which clients use as their clock, then those
     * of the clients, which may not have updated them yet.
     */
    private void resetHeartbeats(final long nowMs) {
        final MappedByteBuffer mapped = IoUtil.mapExistingFile(file, "CnC file");
        try {
            final UnsafeBuffer metaData = CncFileDescriptor.createMetaDataBuffer(mapped);
            new ManyToOneRingBuffer(CncFileDescriptor.createToDriverBuffer(mapped, metaData))
                    .consumerHeartbeatTime(nowMs);
            final UnsafeBuffer values = CncFileDescriptor.createCountersValuesBuffer(mapped, metaData);
            new CountersReader(CncFileDescriptor.createCountersMetaDataBuffer(mapped, metaData), values)
                    .forEach((counterId, typeId, key, label) -> {
                        if (typeId == HeartbeatTimestamp.HEARTBEAT_TYPE_ID) {
                            values.putLongRelease(CountersReader.counterOffset(counterId), nowMs);
                        }
                    });
        } finally {
            IoUtil.unmap(mapped);
        }
    }
}
