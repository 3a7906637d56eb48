package io.stowage.bench.daemons;

import io.aeron.Aeron;
import io.aeron.CommonContext;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.stowage.client.ExtentManagerClient;
import io.stowage.client.SessionContext;
import io.stowage.client.space.ExtentLedger;
import io.stowage.client.space.ExtentListener;
import io.stowage.client.space.ReserveAction;
import io.stowage.client.space.SpaceClass;
import io.stowage.codecs.Priority;
import io.stowage.codecs.Provision;
import io.stowage.codecs.ReserveForAllocationReplyDecoder;
import io.stowage.codecs.Tier;
import io.stowage.server.config.IdleStrategyKind;
import io.stowage.server.driver.CrowdedDriver;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.agrona.CloseHelper;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.AgentRunner;
import org.agrona.concurrent.SleepingMillisIdleStrategy;

/**
 * Real extent manager clients, which share a media driver and a background thread. Only a few dozen
 * connect at a time, because they would otherwise queue at the shared driver, unlike separate processes.
 */
final class Managers implements Agent, AutoCloseable {
    private static final int CONNECTING_AT_ONCE = 32;
    private static final int TERM_LENGTH = 64 << 10;

    private static final int MIN_ROWS = 16;
    private static final long SEGMENT_BYTES = 128 << 20;

    private static final long PAUSE_MS = 10;
    private static final long DRIVER_TIMEOUT_NS = TimeUnit.MINUTES.toNanos(1);

    private final CrowdedDriver driver;
    private final Aeron aeron;
    private final List<ExtentManagerClient> clients = new ArrayList<>();
    private final AtomicIntegerArray served;
    private final AtomicLong lost = new AtomicLong();
    private final AgentRunner runner;
    volatile boolean isStarted;

    Managers(final FleetOptions options, final Supplier<SessionContext> sessions) {
        final int count = options.managers();
        isStarted = options.extents() == 0;
        served = new AtomicIntegerArray(count);
        driver = CrowdedDriver.launch(new MediaDriver.Context()
                .aeronDirectoryName(CommonContext.generateRandomDirName())
                .dirDeleteOnStart(true)
                .dirDeleteOnShutdown(true)
                .threadingMode(ThreadingMode.SHARED)
                .sharedIdleStrategy(IdleStrategyKind.BACKOFF.create())
                .publicationTermBufferLength(TERM_LENGTH)
                .termBufferSparseFile(true)
                .clientLivenessTimeoutNs(DRIVER_TIMEOUT_NS)
                .publicationUnblockTimeoutNs(2 * DRIVER_TIMEOUT_NS)
                .driverTimeoutMs(TimeUnit.NANOSECONDS.toMillis(DRIVER_TIMEOUT_NS)));
        aeron = Aeron.connect(new Aeron.Context()
                .aeronDirectoryName(driver.driver().aeronDirectoryName())
                .driverTimeoutMs(TimeUnit.NANOSECONDS.toMillis(DRIVER_TIMEOUT_NS))
                .errorHandler(countedByTheClients -> {}));
        for (int i = 0; i < count; i++) {
            final int number = i;
            clients.add(ExtentManagerClient.asyncConnect(new ExtentManagerClient.Context()
                    .withoutTableIdentity()
                    .ledger(ledger(3 * options.extents() / count, options.chunks()))
                    .session(sessions.get()
                            .aeron(aeron)
                            .senderId(number + 1)
                            .incarnation(1)
                            .errorHandler(error -> lost.incrementAndGet()))
                    .listener(new ExtentListener() {
                        private boolean owesReport = options.extents() > 0;

                        @Override
                        public ReserveAction onReserved(
                                final long correlationId,
                                final long version,
                                final ReserveForAllocationReplyDecoder reply) {
                            return ReserveAction.ABANDON;
                        }

                        @Override
                        public void onReady(final long version) {
                            served.set(number, owesReport ? 0 : 1);
                        }

                        @Override
                        public void onReported(final long version, final long rows, final long position) {
                            // A later report does not show that the client has reconnected.
                            if (owesReport) {
                                owesReport = false;
                                served.set(number, 1);
                            }
                        }
                    })));
        }
        runner = new AgentRunner(new SleepingMillisIdleStrategy(PAUSE_MS), Throwable::printStackTrace, null, this);
        AgentRunner.startOnThread(runner);
    }

    /** Spreads thick segments evenly over all chunks. */
    private static ExtentLedger ledger(final long segments, final int chunks) {
        final int spaceClass = SpaceClass.of(Tier.CAPACITY, Provision.THICK, Priority.NORMAL);
        final ExtentLedger ledger = new ExtentLedger((int) Math.max(MIN_ROWS, Math.min(segments, chunks)));
        for (int i = 0; i < Math.min(segments, chunks); i++) {
            final int held = (int) Math.ceilDiv(segments - i, chunks);
            ledger.preload(i + 1, spaceClass, held, held * SEGMENT_BYTES, 0, 0);
        }
        return ledger;
    }

    /**
     * Polls every connected client, and a limited number of connecting ones. Always returns 0, so that the thread
     * sleeps between polls.
     */
    @Override
    public int doWork() {
        int connecting = 0;
        for (final ExtentManagerClient client : clients) {
            if (isStarted && (client.isReady() || connecting++ < CONNECTING_AT_ONCE)) {
                client.poll();
            }
        }
        return 0;
    }

    @Override
    public String roleName() {
        return "bench-managers";
    }

    /** Returns whether every client has become ready since {@link #resetReady}. */
    boolean areAllReady() {
        return readyCount() == served.length();
    }

    int readyCount() {
        return IntStream.range(0, served.length()).map(served::get).sum();
    }

    void resetReady() {
        IntStream.range(0, served.length()).forEach(i -> served.set(i, 0));
    }

    /** Returns the number of lost sessions and failed connection attempts. */
    long lost() {
        return lost.get();
    }

    @Override
    public void close() {
        CloseHelper.closeAll(runner, aeron, driver);
    }
}
