package io.stowage.bench.production;

import io.stowage.bench.curve.OpenLoopClient;
import io.stowage.bench.curve.PolledClient;
import io.stowage.bench.fleet.BenchFleet;
import io.stowage.bench.fleet.Grants;
import io.stowage.bench.harness.BenchException;
import io.stowage.client.ExtentManagerClient;
import io.stowage.client.SessionContext;
import io.stowage.client.space.ExtentLedger;
import io.stowage.client.space.ExtentListener;
import io.stowage.client.space.ExtentSettings;
import io.stowage.client.space.ReserveAction;
import io.stowage.client.space.ReserveRequest;
import io.stowage.codecs.Purpose;
import io.stowage.codecs.Reason;
import io.stowage.codecs.ReserveForAllocationReplyDecoder;
import io.stowage.codecs.ResultCode;
import java.util.function.LongConsumer;
import org.agrona.collections.LongArrayQueue;
import org.agrona.concurrent.IdleStrategy;
import org.jspecify.annotations.Nullable;

/**
 * An extent manager on the SDK that reserves one extent of three replicas with each request. It keeps its newest extents,
 * and deletes the others. The SDK's space reports and deltas release their space. It does not allocate. Not thread-safe.
 */
final class ReservingManager implements PolledClient.Session, Contender.BlockingClient, ExtentListener {
    static final int KEPT_EXTENTS = 100;

    /** Small enough that the extents between two reports, a minute apart, fill less than a tenth of the chunks. */
    static final long SEGMENT_BYTES = 1 << 20;

    private static final int MAX_EXTENTS = KEPT_EXTENTS + OpenLoopClient.MAX_IN_FLIGHT;

    private final ReserveRequest request = new ReserveRequest();
    private final Grants segments = new Grants(MAX_EXTENTS);
    private final LongArrayQueue versions = new LongArrayQueue(MAX_EXTENTS + 1, -1);
    private final IdleStrategy idle;
    private final ExtentManagerClient client;
    private LongConsumer onReply = _ -> {};
    private long lastGranted;
    private long lastPosition;
    private @Nullable String failure;

    /** Connects, and waits until the client accepts requests. */
    ReservingManager(final SessionContext session) {
        request.clear()
                .item(BenchFleet.THICK, Purpose.NEW, 1)
                .replicas(Grants.REPLICAS)
                .segmentBytes(SEGMENT_BYTES);
        idle = session.idleStrategy();
        client = ExtentManagerClient.connect(new ExtentManagerClient.Context()
                .withoutTableIdentity()
                .session(session)
                // A late reply must be timed, not given up.
                .settings(new ExtentSettings().requestTimeoutNs(Wait.TIMEOUT_NS))
                .listener(this));
    }

    @Override
    public long request() {
        return client.reserveForAllocation(request);
    }

    @Override
    public int poll(final LongConsumer listener) {
        onReply = listener;
        final int work = client.poll();
        if (failure != null) {
            throw new BenchException(failure);
        }
        while (versions.size() > KEPT_EXTENTS) {
            final long version = versions.pollLong();
            for (int replica = 0; replica < Grants.REPLICAS; replica++) {
                client.removeSegments(version, segments.takeSegment(), BenchFleet.THICK, 1, SEGMENT_BYTES);
            }
        }
        return work;
    }

    @Override
    public IdleStrategy idleStrategy() {
        return idle;
    }

    /** Returns the totals that the next space report will carry. */
    ExtentLedger ledger() {
        return client.ledger();
    }

    @Override
    public long call() {
        final long begunNs = System.nanoTime();
        long correlationId = request();
        while (correlationId <= 0) {
            idle.idle(poll(_ -> {}));
            Wait.requireInTime("an extent manager's session", begunNs);
            correlationId = request();
        }
        while (lastGranted != correlationId) {
            idle.idle(poll(_ -> {}));
            Wait.requireInTime("a grant", begunNs);
        }
        return lastPosition;
    }

    @Override
    public ReserveAction onReserved(
            final long correlationId, final long version, final ReserveForAllocationReplyDecoder reply) {
        lastPosition = reply.header().position();
        if (!segments.add(reply)) {
            final ReserveForAllocationReplyDecoder.ItemsDecoder item =
                    reply.sbeRewind().items().next();
            failure = "a reservation was not granted: " + item.result() + " / " + item.reason();
            return ReserveAction.ABANDON;
        }
        versions.addLong(version);
        lastGranted = correlationId;
        onReply.accept(correlationId);
        return ReserveAction.ACCEPT;
    }

    @Override
    public void onRefused(
            final long correlationId,
            final ResultCode result,
            final Reason reason,
            final long expected,
            final long found) {
        failure = "a reservation was refused: " + result + " / " + reason;
    }

    @Override
    public void onUnknown(final long correlationId) {
        failure = "the reply to a reservation was lost";
    }

    @Override
    public void close() {
        client.close();
    }
}
