package io.stowage.server.driver;

import io.aeron.driver.Configuration;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.exceptions.ActiveDriverException;
import io.stowage.server.CrowdedDriver;
import io.stowage.server.MediaContext;
import io.stowage.server.ServerException;
import io.stowage.server.lifecycle.VitalThreads;
import io.stowage.server.session.SessionContext;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.UnaryOperator;
import org.agrona.BitUtil;
import org.agrona.ErrorHandler;
import org.agrona.concurrent.AgentInvoker;
import org.agrona.concurrent.BackoffIdleStrategy;
import org.agrona.concurrent.status.CountersReader;
import org.jspecify.annotations.Nullable;

/**
 * The media driver inside the server's process.
 *
 * <p>A driver that was killed leaves its directory behind, and looks alive for as long as its heartbeat is young, so that a
 * server started again at once would be refused. The directory is therefore deleted without asking the heartbeat where its
 * owner is certainly gone: where its name was derived from the server's directory, whose lock this process holds, or where the
 * process that it names does not exist.
 */
public final class EmbeddedDriver implements AutoCloseable {
    /**
     * How often the driver's thread for names and network channels looks for work: seldom while there is none, for each time it takes a
     * processor from a loop that spins. The first channel after a while waits for it.
     */
    private static final long EXECUTOR_PARK_MIN_NS = TimeUnit.MILLISECONDS.toNanos(1);

    private static final long EXECUTOR_PARK_MAX_NS = TimeUnit.MILLISECONDS.toNanos(16);

    /** Counters of Aeron that a session takes: of itself, two publications, their channel, and an image; about 19, and room. */
    private static final int COUNTERS_OF_A_SESSION = 24;

    /** The driver has one file for the counters' values, four times as much for their names, and some MiB more: of 2 GiB at most. */
    private static final int MAX_COUNTER_BYTES = 400 << 20;

    /** Whose counters fit. */
    private static final int MAX_SESSIONS = 1 << 17;

    private final CrowdedDriver driver;
    private final MediaFilesWatch watch;
    private final AtomicBoolean isClosing;

    private EmbeddedDriver(final CrowdedDriver driver, final ErrorHandler errorHandler, final AtomicBoolean isClosing) {
        this.isClosing = isClosing;
        this.driver = driver;
        this.watch = MediaFilesWatch.start(driver.driver().aeronDirectoryName(), errorHandler);
    }

    /**
     * Starts a driver for as many sessions as may be open, which it lets live through a silence of the network as long as they may be silent themselves.
     *
     * @return the driver, to be closed by the caller.
     * @throws ServerException if it cannot be started.
     */
    public static EmbeddedDriver launch(
            final MediaContext media,
            final SessionContext sessions,
            final ErrorHandler errorHandler,
            final DatagramFilter filter,
            final UnaryOperator<MediaDriver.Context> adjust) {
        return launch(
                media,
                errorHandler,
                filter,
                settings -> adjust.apply(settings.counterValuesBufferLength(counterBytes(sessions.maxSessions()))
                        .imageLivenessTimeoutNs(
                                Math.max(settings.imageLivenessTimeoutNs(), sessions.sessionTimeoutNs()))
                        .publicationConnectionTimeoutNs(
                                Math.max(settings.publicationConnectionTimeoutNs(), sessions.sessionTimeoutNs()))));
    }

    /**
     * Starts a driver.
     *
     * @return the driver, to be closed by the caller.
     * @throws ServerException if it cannot be started.
     */
    public static EmbeddedDriver launch(
            final MediaContext media,
            final ErrorHandler errorHandler,
            final UnaryOperator<MediaDriver.Context> adjust) {
        return launch(media, errorHandler, DatagramFilter.NONE, adjust);
    }

    private static EmbeddedDriver launch(
            final MediaContext media,
            final ErrorHandler errorHandler,
            final DatagramFilter filter,
            final UnaryOperator<MediaDriver.Context> adjust) {
        final String directory = media.aeronDirectoryName();
        final boolean ownerIsGone = media.isDirectoryDerived() || MediaDriverProcess.isGone(directory);
        final AtomicBoolean isClosing = new AtomicBoolean();
        final ThreadFactory threads = new VitalThreads(errorHandler, isClosing::get);
        try {
            return new EmbeddedDriver(
                    CrowdedDriver.launch(
                            adjust.apply(driverContext(media, errorHandler)
                                    .dirDeleteOnStart(ownerIsGone)
                                    .sharedThreadFactory(threads)
                                    .sharedNetworkThreadFactory(threads)
                                    .conductorThreadFactory(threads)
                                    .senderThreadFactory(threads)
                                    .receiverThreadFactory(threads)
                                    .asyncExecutorThreadFactory(threads)),
                            filter),
                    errorHandler,
                    isClosing);
        } catch (final ActiveDriverException e) {
            throw new ServerException(
                    "a media driver is already running in " + directory
                            + "; choose another aeron directory, or use that driver instead of an embedded one",
                    e);
        } catch (final RuntimeException e) {
            throw new ServerException(
                    "the media driver cannot be started in " + directory + " (" + e.getMessage()
                            + "); choose another aeron directory",
                    e);
        } catch (final InternalError full) {
            // What the virtual machine says where a mapped file has no room on its disk.
            throw new ServerException(
                    "the file system of " + directory
                            + " has too little free space for the media driver; enlarge it (in a container: --shm-size"
                            + " 2g), or choose another aeron directory",
                    full);
        }
    }

    /** {@return the driver's duty cycle where nobody else runs it, else null} */
    public @Nullable AgentInvoker invoker() {
        return driver.driver().sharedAgentInvoker();
    }

    @Override
    public void close() {
        isClosing.set(true);
        watch.close();
        driver.close();
    }

    /** Where counters run out, everything else fails with the sessions: elections too. */
    public static int counterBytes(final int sessions) {
        if (sessions > MAX_SESSIONS) {
            throw new ServerException("session.max-sessions can be at most " + MAX_SESSIONS
                    + " (the media driver's counter limit), not " + sessions);
        }
        final long wanted = (long) sessions * COUNTERS_OF_A_SESSION * CountersReader.COUNTER_LENGTH;
        return Math.clamp(
                BitUtil.findNextPositivePowerOfTwo(wanted),
                Configuration.counterValuesBufferLength(),
                MAX_COUNTER_BYTES);
    }

    private static MediaDriver.Context driverContext(final MediaContext media, final ErrorHandler errorHandler) {
        return new MediaDriver.Context()
                .aeronDirectoryName(media.aeronDirectoryName())
                .dirDeleteOnShutdown(true)
                .warnIfDirectoryExists(false)
                .threadingMode(media.threadingMode())
                .sharedIdleStrategy(media.idleStrategySupplier().get())
                .conductorIdleStrategy(media.idleStrategySupplier().get())
                .sharedNetworkIdleStrategy(media.idleStrategySupplier().get())
                .senderIdleStrategy(media.idleStrategySupplier().get())
                .receiverIdleStrategy(media.idleStrategySupplier().get())
                .asyncExecutorIdleStrategy(new BackoffIdleStrategy(0, 0, EXECUTOR_PARK_MIN_NS, EXECUTOR_PARK_MAX_NS))
                .ipcTermBufferLength(media.termBufferLength())
                .publicationTermBufferLength(media.termBufferLength())
                .termBufferSparseFile(true)
                .clientLivenessTimeoutNs(media.livenessTimeoutNs())
                // Aeron wants a dead client to be found before its half-written frame is skipped.
                .publicationUnblockTimeoutNs(media.livenessTimeoutNs() * 3 / 2)
                .driverTimeoutMs(TimeUnit.NANOSECONDS.toMillis(media.livenessTimeoutNs()))
                .errorHandler(errorHandler);
    }
}
