package io.stowage.server;

import io.aeron.CommonContext;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.aeron.driver.ext.DebugReceiveChannelEndpoint;
import io.aeron.driver.ext.DebugSendChannelEndpoint;
import io.aeron.driver.ext.LossGenerator;
import io.stowage.server.config.IdleStrategyKind;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * A client-side media driver that can drop all of its UDP traffic, to simulate a network outage. Its image liveness
 * timeout is long, so that only the server's timeouts are tested.
 */
public final class PartitionableDriver implements AutoCloseable {
    private static final long IMAGE_LIVENESS_TIMEOUT_NS = TimeUnit.MINUTES.toNanos(5);

    private final MediaDriver driver;
    private volatile boolean isPartitioned;

    /** Launches the driver. */
    public PartitionableDriver() {
        final LossGenerator loss = (address, buffer, length) -> isPartitioned;
        driver = MediaDriver.launch(new MediaDriver.Context()
                .aeronDirectoryName(CommonContext.generateRandomDirName())
                .dirDeleteOnShutdown(true)
                .threadingMode(ThreadingMode.SHARED)
                .sharedIdleStrategy(IdleStrategyKind.BACKOFF.create())
                .publicationTermBufferLength(1 << 20)
                .termBufferSparseFile(true)
                .imageLivenessTimeoutNs(IMAGE_LIVENESS_TIMEOUT_NS)
                .sendChannelEndpointSupplier((channel, status, context) ->
                        new DebugSendChannelEndpoint(channel, status, context, loss, loss))
                .receiveChannelEndpointSupplier((channel, dispatcher, status, context) ->
                        new DebugReceiveChannelEndpoint(channel, dispatcher, status, context, loss, loss)));
    }

    /** {@return the driver's Aeron directory} */
    public String aeronDirectoryName() {
        return driver.aeronDirectoryName();
    }

    /** Drops all packets in both directions for the given time, and blocks until it has passed. */
    public void partitionFor(final long durationNs) {
        isPartitioned = true;
        final long endNs = System.nanoTime() + durationNs;
        while (System.nanoTime() - endNs < 0) {
            LockSupport.parkNanos(endNs - System.nanoTime());
        }
        isPartitioned = false;
    }

    @Override
    public void close() {
        driver.close();
    }
}
