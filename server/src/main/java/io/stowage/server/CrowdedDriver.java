package io.stowage.server;

import io.aeron.driver.Configuration;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.stowage.server.driver.CrowdedReceiveEndpoint;
import io.stowage.server.driver.CrowdedSendEndpoint;
import io.stowage.server.driver.DatagramFilter;
import io.stowage.server.driver.DriverClock;
import io.stowage.server.driver.DriverNews;
import io.stowage.server.driver.SystemLimits;
import io.stowage.server.files.OwnerOnly;
import java.nio.MappedByteBuffer;
import java.util.concurrent.TimeUnit;
import org.agrona.IoUtil;
import org.jspecify.annotations.Nullable;

/**
 * A media driver that carries hundreds of streams: that of a server, or of a process with many clients. Aeron's own settings are made for
 * few streams with much in them. What the system property of a setting says is left as it is.
 *
 * <pre>
 *   a datagram of each socket in a turn        all that wait: {@link CrowdedReceiveEndpoint}, {@link CrowdedSendEndpoint}
 *   a turn begins at once while anything came   heartbeats alone leave the processor a rest: {@link DriverNews}
 *   128 KiB wait at a socket                    4 MiB, as far as the system allows
 *   what is missing is asked for every 0.1 ms   every 10 ms, so that a loss at all streams does not cause the next one
 * </pre>
 */
public final class CrowdedDriver implements AutoCloseable {
    /** Heartbeats of a thousand streams for some tenths of a second, for which a driver may not run on a busy machine. */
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
     * Starts it.
     *
     * @param context of the driver, with the idle strategies that it shall have.
     * @return the driver, to be closed by the caller.
     */
    public static CrowdedDriver launch(final MediaDriver.Context context) {
        return launch(context, DatagramFilter.NONE);
    }

    public static CrowdedDriver launch(final MediaDriver.Context context, final DatagramFilter filter) {
        final DriverNews news = new DriverNews(context.sharedIdleStrategy());
        context.receiveChannelEndpointSupplier(CrowdedReceiveEndpoint.supplier(news, filter))
                .sendChannelEndpointSupplier(CrowdedSendEndpoint.supplier(news, filter));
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
        final MediaDriver driver = launchForOwner(context.sharedIdleStrategy(news));
        return new CrowdedDriver(driver, news.watch(context.cncFile()));
    }

    /** Clients of another user could not use it anyway: they have to write into its files. */
    private static MediaDriver launchForOwner(final MediaDriver.Context context) {
        final MediaDriver driver = MediaDriver.launch(context);
        OwnerOnly.close(context.aeronDirectory().toPath());
        return driver;
    }

    /** The driver itself: running until this is closed. */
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
