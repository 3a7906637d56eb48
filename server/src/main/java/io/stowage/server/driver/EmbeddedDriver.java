package io.stowage.server.driver;

import static io.aeron.driver.status.SystemCounterDescriptor.INVALID_PACKETS;

import io.aeron.driver.Configuration;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.exceptions.ActiveDriverException;
import io.stowage.codecs.wire.FileErrors;
import io.stowage.codecs.wire.Protocol;
import io.stowage.server.lifecycle.ServerException;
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
 * <p>A killed driver leaves its directory behind and appears alive until its heartbeat times out, which would prevent
 * an immediate restart. The directory is therefore deleted regardless of the heartbeat if its owner is certainly gone:
 * see {@link DriverOwner}.
 */
public final class EmbeddedDriver implements AutoCloseable {
    /**
     * The shortest park time of the driver's thread for name resolution and channel setup. The thread polls rarely when
     * idle, because each wake-up takes a CPU from a spinning loop. This delays the first channel after a pause.
     */
    private static final long EXECUTOR_PARK_MIN_NS = TimeUnit.MILLISECONDS.toNanos(1);

    private static final long EXECUTOR_PARK_MAX_NS = TimeUnit.MILLISECONDS.toNanos(16);

    /**
     * Aeron counters per session: about 19 for the session, two publications, their channel and an image, plus a
     * margin.
     */
    private static final int COUNTERS_PER_SESSION = 24;

    /**
     * The limit for counter values. The driver's CnC file, at most 2 GiB, also holds four times as much metadata and a
     * few MiB of other buffers.
     */
    private static final int MAX_COUNTER_BYTES = 400 << 20;

    /** The most sessions whose counters fit into the CnC file. */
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
     * Starts a driver that is sized for the maximum number of sessions, and whose stream timeouts are at least the
     * session timeout.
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
     * Starts an Aeron media driver in this process, with its settings modified by {@code adjust}.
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
        final boolean ownerIsGone = DriverOwner.isGone(media);
        final AtomicBoolean isClosing = new AtomicBoolean();
        final ThreadFactory threads = new VitalThreads(errorHandler, isClosing::get);
        try {
            final EmbeddedDriver launched = new EmbeddedDriver(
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
            DriverOwner.record(media);
            return launched;
        } catch (final ActiveDriverException e) {
            throw new ServerException(
                    "a media driver is already running in " + directory
                            + "; choose another aeron directory, or use that driver instead of an embedded one",
                    e);
        } catch (final RuntimeException e) {
            throw new ServerException(
                    "the media driver cannot be started in " + directory + " (" + FileErrors.describe(e)
                            + "); choose another aeron directory",
                    e);
        } catch (final InternalError full) {
            // The JVM throws this when the file system of a mapped file is full.
            throw new ServerException(
                    "the file system of " + directory
                            + " has too little free space for the media driver; enlarge it (in a container: --shm-size"
                            + " 2g), or choose another aeron directory",
                    full);
        }
    }

    /** {@return the invoker of the driver's duty cycle, or null if the driver has its own threads} */
    public @Nullable AgentInvoker invoker() {
        return driver.driver().sharedAgentInvoker();
    }

    /** {@return the number of datagrams that were dropped as malformed} */
    public synchronized long invalidCount() {
        return isClosing.get()
                ? 0
                : driver.driver()
                        .context()
                        .systemCounters()
                        .get(INVALID_PACKETS)
                        .get();
    }

    @Override
    public synchronized void close() {
        isClosing.set(true);
        watch.close();
        driver.close();
    }

    /**
     * Returns the size in bytes of the media driver's counter buffer for a number of sessions, or throws if the driver
     * cannot support that many. Running out of counters would break elections as well as sessions.
     */
    public static int counterBytes(final int sessions) {
        if (sessions > MAX_SESSIONS) {
            throw new ServerException("session.max-sessions can be at most " + MAX_SESSIONS
                    + " (the media driver's counter limit), not " + sessions);
        }
        final long wanted = (long) sessions * COUNTERS_PER_SESSION * CountersReader.COUNTER_LENGTH;
        return Math.clamp(
                BitUtil.findNextPositivePowerOfTwo(wanted),
                Configuration.counterValuesBufferLength(),
                MAX_COUNTER_BYTES);
    }

    private static MediaDriver.Context driverContext(final MediaContext media, final ErrorHandler errorHandler) {
        return new MediaDriver.Context()
                .aeronDirectoryName(media.aeronDirectoryName())
                .dirDeleteOnShutdown(true)
                .mtuLength(Protocol.MTU_LENGTH)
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
                // Aeron requires a dead client to be detected before its partly written frame is skipped.
                .publicationUnblockTimeoutNs(media.livenessTimeoutNs() * 3 / 2)
                .driverTimeoutMs(TimeUnit.NANOSECONDS.toMillis(media.livenessTimeoutNs()))
                .errorHandler(errorHandler);
    }
}
