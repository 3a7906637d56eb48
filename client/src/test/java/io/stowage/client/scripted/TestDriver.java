package io.stowage.client.scripted;

import io.aeron.Aeron;
import io.aeron.CommonContext;
import io.aeron.driver.Configuration;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import java.util.concurrent.TimeUnit;
import org.agrona.CloseHelper;
import org.agrona.concurrent.BackoffIdleStrategy;
import org.agrona.concurrent.IdleStrategy;

/** An embedded media driver with an Aeron client. Small buffers and long timeouts suit a shared machine. */
public final class TestDriver implements AutoCloseable {
    private static final long TIMEOUT_MS = 60_000;

    private final MediaDriver driver;
    private final Aeron aeron;

    public TestDriver() {
        this(CommonContext.generateRandomDirName());
    }

    public TestDriver(final String directory) {
        driver = MediaDriver.launch(new MediaDriver.Context()
                .aeronDirectoryName(directory)
                .threadingMode(ThreadingMode.SHARED)
                .sharedIdleStrategy(idle())
                .counterValuesBufferLength(Configuration.COUNTERS_VALUES_BUFFER_LENGTH_MIN)
                .ipcTermBufferLength(1 << 20)
                .publicationTermBufferLength(1 << 20)
                .driverTimeoutMs(TIMEOUT_MS)
                .clientLivenessTimeoutNs(TimeUnit.MILLISECONDS.toNanos(TIMEOUT_MS))
                .publicationUnblockTimeoutNs(TimeUnit.MILLISECONDS.toNanos(2 * TIMEOUT_MS))
                .timerIntervalNs(TimeUnit.MILLISECONDS.toNanos(50))
                .publicationLingerTimeoutNs(TimeUnit.MILLISECONDS.toNanos(100))
                .dirDeleteOnStart(true)
                .dirDeleteOnShutdown(true));
        aeron = Aeron.connect(new Aeron.Context()
                .aeronDirectoryName(driver.aeronDirectoryName())
                .driverTimeoutMs(TIMEOUT_MS)
                .idleStrategy(idle()));
    }

    public Aeron aeron() {
        return aeron;
    }

    public String directory() {
        return driver.aeronDirectoryName();
    }

    @Override
    public void close() {
        CloseHelper.closeAll(aeron, driver);
    }

    private static IdleStrategy idle() {
        return new BackoffIdleStrategy(1, 1, TimeUnit.MICROSECONDS.toNanos(10), TimeUnit.MILLISECONDS.toNanos(1));
    }
}
