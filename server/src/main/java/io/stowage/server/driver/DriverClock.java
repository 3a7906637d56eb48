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
 * The clock of a media driver, which lets its clients live when the machine's clock is set: it moves along what they and the driver last
 * wrote of themselves, before anybody is judged by it. The driver's conductor alone brings it up to date, at most each millisecond. Clients should go by
 * {@link io.stowage.codecs.wire.DriverTime}; one that goes by the machine's clock may still notice the step before the driver does.
 */
public final class DriverClock extends CachedEpochClock {
    /** Less than any timeout; more than a conductor is delayed between its looks at the two clocks. */
    private static final long STEP_MS = 500;

    private final File file;
    private final NanoClock nanoClock;
    private long updatedNs;

    /** Of a driver that is to be started. */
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
            follow(nowMs);
        }
        super.update(nowMs);
    }

    /** First the driver's own sign of life, by which its clients go; then theirs, that they may not have written since. */
    private void follow(final long nowMs) {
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
