package io.stowage.bench.daemons;

import io.aeron.Aeron;
import io.aeron.CommonContext;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.stowage.client.ExtentManagerClient;
import io.stowage.client.SessionContext;
import io.stowage.client.space.ExtentListener;
import io.stowage.client.space.ReserveAction;
import io.stowage.codecs.ReserveForAllocationReplyDecoder;
import io.stowage.server.CrowdedDriver;
import io.stowage.server.IdleStrategyKind;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.concurrent.atomic.AtomicLong;
import org.agrona.CloseHelper;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.AgentRunner;
import org.agrona.concurrent.SleepingMillisIdleStrategy;

/**
 * Real extent manager clients with UDP sessions, which share a media driver and a background thread. Only a few dozen
 * connect at a time, because they would otherwise queue at the shared driver, unlike separate processes.
 */
final class Managers implements Agent, AutoCloseable {
    private static final int CONNECTING_AT_ONCE = 32;
    private static final int TERM_LENGTH = 64 << 10;

    /**
     * The expected number of entries in a client's space usage table. It is small, because these clients have no
     * extents.
     */
    private static final int ROWS = 16;

    private static final long PAUSE_MS = 10;
    private static final long DRIVER_TIMEOUT_NS = TimeUnit.MINUTES.toNanos(1);

    private final CrowdedDriver driver;
    private final Aeron aeron;
    private final List<ExtentManagerClient> clients = new ArrayList<>();
    private final AtomicIntegerArray served;
    private final AtomicLong lost = new AtomicLong();
    private final AgentRunner runner;

    Managers(final int count, final String channel, final Path secrets) {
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
                    .expectedRows(ROWS)
                    .session(new SessionContext()
                            .aeron(aeron)
                            .channel(channel)
                            .secretsFile(secrets)
                            .senderId(number + 1)
                            .incarnation(1)
                            .errorHandler(error -> lost.incrementAndGet()))
                    .listener(new ExtentListener() {
                        @Override
                        public ReserveAction onReserved(
                                final long correlationId,
                                final long version,
                                final ReserveForAllocationReplyDecoder reply) {
                            return ReserveAction.ABANDON;
                        }

                        @Override
                        public void onReady(final long version) {
                            served.set(number, 1);
                        }
                    })));
        }
        runner = new AgentRunner(new SleepingMillisIdleStrategy(PAUSE_MS), Throwable::printStackTrace, null, this);
        AgentRunner.startOnThread(runner);
    }

    /**
     * Polls every connected client, and a limited number of connecting ones. Always returns 0, so that the thread
     * sleeps between polls.
     */
    @Override
    public int doWork() {
        int connecting = 0;
        for (final ExtentManagerClient client : clients) {
            if (client.isReady() || connecting++ < CONNECTING_AT_ONCE) {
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
        int count = 0;
        for (int i = 0; i < served.length(); i++) {
            count += served.get(i);
        }
        return count;
    }

    void resetReady() {
        for (int i = 0; i < served.length(); i++) {
            served.set(i, 0);
        }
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
