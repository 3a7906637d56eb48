package io.stowage.bench.cluster;

import io.stowage.bench.curve.CurvePoint;
import io.stowage.bench.curve.CurveSubject;
import io.stowage.bench.curve.PolledClient;
import io.stowage.bench.fleet.BenchFleet;
import io.stowage.bench.fleet.FleetShape;
import io.stowage.bench.fleet.Frames;
import io.stowage.bench.fleet.Grants;
import io.stowage.client.frame.FrameHandler;
import io.stowage.codecs.MessageHeaderDecoder;
import io.stowage.codecs.MessageHeaderEncoder;
import io.stowage.codecs.ReplyHeaderDecoder;
import io.stowage.codecs.ReserveForAllocationReplyEncoder;
import io.stowage.codecs.Role;
import java.nio.file.Path;
import java.util.List;
import java.util.function.LongConsumer;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.SleepingIdleStrategy;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * The floor of the latency curve: three members of the echo cluster, with Stowage's default flushes, idle strategy and
 * timeouts. Requests and replies are as long as those of a reservation.
 */
public final class EchoFloor implements AutoCloseable {
    private static final int MEMBERS = 3;
    private static final int BUFFER_LENGTH = 1 << 10;

    /** The echo has no tables, but its settings need a size for them. */
    private static final FleetShape SHAPE = new FleetShape(100);

    private static final ClusterOptions OPTIONS = new ClusterOptions(MEMBERS, List.of());

    private final BenchClients clients = new BenchClients(MemberSettings.IDLE, MemberTimeouts.DEFAULT.livenessNs());
    private final BenchedCluster cluster;

    /** Starts the members, without waiting for them. */
    public EchoFloor(final Path directory) {
        cluster = new BenchedCluster(
                MemberKind.ECHO, directory, OPTIONS, SHAPE.limits(), MemberTimeouts.DEFAULT, reply());
    }

    /** Waits until the members have started. */
    public CurveSubject subject() {
        cluster.awaitStarted();
        return new CurveSubject(
                CurvePoint.ECHO,
                onReply -> PolledClient.start(new Session(clients.echo(cluster)), onReply),
                cluster.processes(),
                null);
    }

    @Override
    public void close() {
        CloseHelper.closeAll(cluster::abandon, clients);
    }

    private static DirectBuffer reply() {
        final UnsafeBuffer buffer = new UnsafeBuffer(new byte[BUFFER_LENGTH]);
        final ReserveForAllocationReplyEncoder reply =
                new ReserveForAllocationReplyEncoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder());
        final ReserveForAllocationReplyEncoder.ItemsEncoder.ChunksEncoder chunks =
                reply.itemsCount(1).next().chunksCount(Grants.REPLICAS);
        for (int chunk = 1; chunk <= Grants.REPLICAS; chunk++) {
            chunks.next().chunk(chunk);
        }
        return new UnsafeBuffer(buffer, 0, MessageHeaderEncoder.ENCODED_LENGTH + reply.encodedLength());
    }

    private static final class Session implements PolledClient.Session, FrameHandler {
        private final ClusterLink link;
        private final Frames frames = BenchClients.frames(Role.EXTENT_MANAGER, BenchFleet.MEASURED_EM);
        private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[BUFFER_LENGTH]);
        private final ReplyHeaderDecoder header = new ReplyHeaderDecoder();
        private LongConsumer onReply = _ -> {};

        Session(final ClusterLink link) {
            this.link = link;
        }

        @Override
        public long request() {
            final int length = frames.reserve(buffer, BenchFleet.MEASURED_EM, 1, 0);
            return link.offer(buffer, 0, length) > 0 ? frames.correlationId() : 0;
        }

        @Override
        public int poll(final LongConsumer listener) {
            onReply = listener;
            return link.poll(this);
        }

        @Override
        public boolean onFrame(final DirectBuffer frame, final int offset, final int length) {
            onReply.accept(header.wrap(frame, offset + MessageHeaderDecoder.ENCODED_LENGTH)
                    .correlationId());
            return true;
        }

        @Override
        public IdleStrategy idleStrategy() {
            return new SleepingIdleStrategy(PolledClient.POLL_NS);
        }

        @Override
        public void close() {
            link.close();
        }
    }
}
