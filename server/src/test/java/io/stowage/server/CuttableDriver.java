package io.stowage.server;

import io.aeron.CommonContext;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.aeron.driver.ext.DebugReceiveChannelEndpoint;
import io.aeron.driver.ext.DebugSendChannelEndpoint;
import io.aeron.driver.ext.LossGenerator;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * A client-side media driver that can drop all of its UDP traffic, to simulate a network outage. Its image liveness
 * timeout is long, so that only the server's timeouts are tested.
 */
public final class CuttableDriver implements AutoCloseable {
    private static final long PATIENCE_NS = TimeUnit.MINUTES.toNanos(5);

    private final MediaDriver driver;
    private volatile boolean isCut;

    /** Launches the driver. */
    public CuttableDriver() {
        final LossGenerator loss = (address, buffer, length) -> isCut;
        driver = MediaDriver.launch(new MediaDriver.Context()
                .aeronDirectoryName(CommonContext.generateRandomDirName())
                .dirDeleteOnShutdown(true)
                .threadingMode(ThreadingMode.SHARED)
                .sharedIdleStrategy(IdleStrategyKind.BACKOFF.create())
                .publicationTermBufferLength(1 << 20)
                .termBufferSparseFile(true)
                .imageLivenessTimeoutNs(PATIENCE_NS)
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
    public void cut(final long silenceNs) {
        isCut = true;
        final long endNs = System.nanoTime() + silenceNs;
        while (System.nanoTime() - endNs < 0) {
            LockSupport.parkNanos(endNs - System.nanoTime());
        }
        isCut = false;
    }

    @Override
    public void close() {
        driver.close();
    }
}
