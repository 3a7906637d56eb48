package io.stowage.server.cluster.status;

import io.aeron.Aeron;
import io.aeron.Subscription;
import io.aeron.logbuffer.FragmentHandler;
import io.stowage.codecs.wire.DriverTime;
import io.stowage.codecs.wire.MemberStatus;
import io.stowage.server.config.IdleStrategyKind;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.agrona.ErrorHandler;
import org.agrona.concurrent.IdleStrategy;

/** Reads what a member on this machine knows about all members, through its media driver. That needs no session, and no leader. */
public final class LocalStatus {
    static final String CHANNEL = "aeron:ipc?term-length=64k|mtu=4k";
    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(2);
    private static final long CONNECT_TIMEOUT_NS = TimeUnit.MILLISECONDS.toNanos(200);
    private static final long DRIVER_TIMEOUT_MS = 3_000;
    private static final ErrorHandler SILENT = error -> {};
    private static final FragmentHandler DISCARD = (buffer, offset, length, header) -> {};

    private LocalStatus() {}

    /**
     * Returns the status of each member from which the local one has a recent report, including itself. The list is
     * empty if that member does not reply.
     */
    public static List<MemberStatus> read(final String aeronDirectory) {
        final List<MemberStatus> statuses = new ArrayList<>();
        final FragmentHandler handler =
                (buffer, offset, length, header) -> statuses.addAll(StatusFrame.rows(buffer, offset, length));
        try (Aeron aeron = Aeron.connect(new Aeron.Context()
                .aeronDirectoryName(aeronDirectory)
                .epochClock(new DriverTime(aeronDirectory))
                .driverTimeoutMs(DRIVER_TIMEOUT_MS)
                .useConductorAgentInvoker(true)
                .errorHandler(SILENT)
                .subscriberErrorHandler(SILENT))) {
            final Subscription subscription = aeron.addSubscription(CHANNEL, StatusChannel.STREAM_ID);
            final IdleStrategy idle = IdleStrategyKind.SLEEP.create();
            final long startNs = System.nanoTime();
            // A subscription begins with the frames that earlier readers left unread, which may be of any age.
            boolean isDrained = false;
            while (!aeron.isClosed()
                    && statuses.isEmpty()
                    && System.nanoTime() - startNs < (subscription.isConnected() ? TIMEOUT_NS : CONNECT_TIMEOUT_NS)) {
                final int frames = subscription.poll(isDrained ? handler : DISCARD, 1);
                // One empty poll may only have skipped the padding at the end of a term.
                isDrained |= frames == 0 && subscription.isConnected() && subscription.poll(DISCARD, 1) == 0;
                idle.idle(frames + aeron.conductorAgentInvoker().invoke());
            }
            return List.copyOf(statuses);
        } catch (final RuntimeException hasStopped) {
            return List.of();
        }
    }
}
