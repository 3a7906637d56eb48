package io.stowage.server.driver;

import io.aeron.driver.Configuration;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.stowage.server.aeron.UnusedCounters;
import io.stowage.server.files.OwnerOnly;
import java.nio.MappedByteBuffer;
import java.util.concurrent.TimeUnit;
import org.agrona.IoUtil;
import org.jspecify.annotations.Nullable;

/**
 * An Aeron media driver tuned for hundreds of streams, as in a server or a process with many clients. Aeron's defaults
 * suit a few busy streams. Settings given as system properties are not overridden. This driver differs as follows:
 *
 * <ul>
 *   <li>Each duty cycle reads the queued datagrams of a socket in bulk, rather than one: see
 *       {@link DrainingReceiveEndpoint} and {@link DrainingSendEndpoint}.
 *   <li>Heartbeats alone do not keep the driver from idling: see {@link DriverActivityIdleStrategy}.
 *   <li>Socket receive buffers are 4 MiB rather than 128 KiB, if the system allows it.
 *   <li>NAKs are repeated every 10 ms rather than every 0.1 ms, so that packet loss on all streams does not cause
 *       further loss.
 * </ul>
 */
public final class CrowdedDriver implements AutoCloseable {
    /**
     * The desired socket receive buffer size. It holds the heartbeats of a thousand streams for the few hundred
     * milliseconds that a busy machine may not schedule the driver.
     */
    public static final int RECEIVE_BUFFER_BYTES = 4 << 20;

    private static final long NAK_DELAY_NS = TimeUnit.MICROSECONDS.toNanos(100);

    private static final long STATUS_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(500);

    private final MediaDriver driver;
    private final @Nullable MappedByteBuffer watched;

    private CrowdedDriver(final MediaDriver driver, final @Nullable MappedByteBuffer watched) {
        this.driver = driver;
        this.watched = watched;
    }

    /**
     * Starts a driver.
     *
     * @param context the driver's settings, with its idle strategies already set.
     * @return the driver, to be closed by the caller.
     */
    public static CrowdedDriver launch(final MediaDriver.Context context) {
        return launch(context, DatagramFilter.NONE);
    }

    public static CrowdedDriver launch(final MediaDriver.Context context, final DatagramFilter filter) {
        final DriverIdleStrategy activity = context.sharedIdleStrategy() instanceof DriverIdleStrategy given
                ? given
                : new DriverActivityIdleStrategy(context.sharedIdleStrategy());
        context.receiveChannelEndpointSupplier(DrainingReceiveEndpoint.supplier(activity, filter))
                .sendChannelEndpointSupplier(DrainingSendEndpoint.supplier(activity, filter));
        context.cachedEpochClock(new DriverClock(context.aeronDirectoryName()));
        if (isDefault(Configuration.SOCKET_RCVBUF_LENGTH_PROP_NAME)) {
            final long allowed = SystemLimits.read().receiveBufferBytes();
            context.socketRcvbufLength(Math.clamp(allowed, context.socketRcvbufLength(), RECEIVE_BUFFER_BYTES));
        }
        if (isDefault(Configuration.NAK_UNICAST_DELAY_PROP_NAME)) {
            context.nakUnicastDelayNs(NAK_DELAY_NS);
        }
        if (isDefault(Configuration.STATUS_MESSAGE_TIMEOUT_PROP_NAME)) {
            context.statusMessageTimeoutNs(STATUS_INTERVAL_NS);
        }
        if (context.threadingMode() != ThreadingMode.SHARED) {
            return new CrowdedDriver(launchForOwner(context), null);
        }
        final MediaDriver driver = launchForOwner(context.sharedIdleStrategy(activity));
        return new CrowdedDriver(driver, activity.watch(driver));
    }

    /**
     * Starts an Aeron media driver, and makes its directory accessible only to the owning user. Other users' clients
     * could not use it anyway, because they need write access.
     */
    private static MediaDriver launchForOwner(final MediaDriver.Context context) {
        final MediaDriver driver = MediaDriver.launch(context);
        OwnerOnly.restrict(context.aeronDirectory().toPath());
        UnusedCounters.free(context);
        return driver;
    }

    /** Returns the underlying media driver, which runs until this object is closed. */
    public MediaDriver driver() {
        return driver;
    }

    @Override
    public void close() {
        driver.close();
        IoUtil.unmap(watched);
    }

    private static boolean isDefault(final String property) {
        return System.getProperty(property) == null;
    }
}
