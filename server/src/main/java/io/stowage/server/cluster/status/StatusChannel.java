package io.stowage.server.cluster.status;

import io.aeron.Aeron;
import io.aeron.Publication;
import io.aeron.Subscription;
import io.aeron.exceptions.RegistrationException;
import io.aeron.logbuffer.FragmentHandler;
import io.stowage.codecs.wire.DriverTime;
import io.stowage.server.cluster.config.ClusterMemberContext;
import io.stowage.server.config.MemberEndpoints;
import io.stowage.server.encryption.MemberStreams;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.ErrorHandler;

/** The Aeron stream on which members exchange reports. It shares the consensus port. Best effort: nothing waits for a peer. Single-threaded. */
public final class StatusChannel implements AutoCloseable {
    public static final int STREAM_ID = MemberStreams.STATUS;
    private static final long RETRY_NS = TimeUnit.SECONDS.toNanos(5);
    private static final ErrorHandler SILENT = error -> {};

    private final Aeron aeron;
    private final Subscription subscription;
    private final Publication local;
    private final List<Peer> peers = new ArrayList<>();

    StatusChannel(final ClusterMemberContext ctx) {
        // Without a conductor thread, no buffer is unmapped while it is being read.
        aeron = ctx.media()
                .wakeups()
                .connect(new Aeron.Context()
                        .aeronDirectoryName(ctx.media().aeronDirectoryName())
                        .epochClock(new DriverTime(ctx.media().aeronDirectoryName()))
                        .clientName("stowage-member-status")
                        .useConductorAgentInvoker(true)
                        .errorHandler(SILENT)
                        .subscriberErrorHandler(SILENT));
        try {
            subscription = aeron.addSubscription(channel(ctx.members().member(ctx.memberId())), STREAM_ID);
            local = aeron.addExclusivePublication(LocalStatus.CHANNEL, STREAM_ID);
        } catch (final RuntimeException e) {
            aeron.close();
            throw e;
        }
        for (final MemberEndpoints.Member other : ctx.members().members()) {
            if (other.id() != ctx.memberId()) {
                peers.add(new Peer(channel(other)));
            }
        }
    }

    private static String channel(final MemberEndpoints.Member member) {
        return "aeron:udp?term-length=64k|endpoint=" + member.consensus();
    }

    /** Passes received reports to the handler. Returns false once the media driver has dropped this client. */
    boolean poll(final FragmentHandler handler) {
        while (!aeron.isClosed() && aeron.conductorAgentInvoker().invoke() > 0) {
            // Each call reads one of the driver's broadcasts, which are for all of its clients.
        }
        if (aeron.isClosed()) {
            return false;
        }
        subscription.poll(handler, Integer.MAX_VALUE);
        return true;
    }

    void send(final DirectBuffer frame, final long nowNs) {
        peers.forEach(peer -> peer.send(frame, nowNs));
    }

    /** Sends a frame to {@link LocalStatus} readers, if any is connected. */
    void sendLocally(final Supplier<DirectBuffer> frame) {
        if (local.isConnected()) {
            local.offer(frame.get());
        }
    }

    @Override
    public void close() {
        CloseHelper.quietClose(aeron);
    }

    private final class Peer {
        private final String channel;
        private long registration = Aeron.NULL_VALUE;
        private long retryAtNs = System.nanoTime();

        Peer(final String channel) {
            this.channel = channel;
        }

        void send(final DirectBuffer frame, final long nowNs) {
            if (registration == Aeron.NULL_VALUE) {
                if (nowNs - retryAtNs >= 0) {
                    registration = aeron.asyncAddExclusivePublication(channel, STREAM_ID);
                }
                return;
            }
            try {
                final Publication publication = aeron.getExclusivePublication(registration);
                if (publication != null) {
                    publication.offer(frame);
                }
            } catch (final RegistrationException unknownHost) {
                registration = Aeron.NULL_VALUE;
                retryAtNs = nowNs + RETRY_NS;
            }
        }
    }
}
