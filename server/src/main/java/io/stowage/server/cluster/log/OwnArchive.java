package io.stowage.server.cluster.log;

import io.aeron.Aeron;
import io.aeron.archive.client.AeronArchive;
import io.stowage.codecs.wire.DriverTime;
import io.stowage.server.lifecycle.Wakeups;
import java.util.function.Supplier;
import org.agrona.CloseHelper;
import org.agrona.concurrent.IdleStrategy;
import org.jspecify.annotations.Nullable;

/**
 * Connects background tasks to the member's archive. They share one Aeron client, because a new one for each snapshot
 * would keep the media driver busy. Thread-safe.
 */
public final class OwnArchive implements AutoCloseable {
    private final Supplier<AeronArchive.Context> settings;
    private final Wakeups wakeups;
    private final IdleStrategy idle;
    private @Nullable Aeron aeron;

    /** {@code idle} waits for the archive or the media driver, and must have no state. */
    public OwnArchive(final Supplier<AeronArchive.Context> settings, final Wakeups wakeups, final IdleStrategy idle) {
        this.settings = settings;
        this.wakeups = wakeups;
        this.idle = idle;
    }

    public AeronArchive connect() {
        final AeronArchive.Context context = settings.get();
        return AeronArchive.connect(context.aeron(client(context.aeronDirectoryName())));
    }

    /** Waits briefly for the archive. */
    public void pause() {
        idle.idle();
    }

    private synchronized Aeron client(final String directory) {
        if (aeron == null || aeron.isClosed()) {
            aeron = wakeups.connect(new Aeron.Context()
                    .aeronDirectoryName(directory)
                    .epochClock(new DriverTime(directory))
                    .clientName("stowage-storage")
                    .awaitingIdleStrategy(idle)
                    .errorHandler(alsoThrown -> {}));
        }
        return aeron;
    }

    @Override
    public synchronized void close() {
        CloseHelper.quietClose(aeron);
    }
}
