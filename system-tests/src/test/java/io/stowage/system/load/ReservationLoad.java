package io.stowage.system.load;

import io.stowage.client.OperatorClient;
import io.stowage.client.OperatorListener;
import io.stowage.client.SessionContext;
import io.stowage.client.StowageClient;
import io.stowage.client.space.ReserveRequest;
import io.stowage.client.space.SpaceClass;
import io.stowage.codecs.Priority;
import io.stowage.codecs.Provision;
import io.stowage.codecs.Purpose;
import io.stowage.codecs.Reason;
import io.stowage.codecs.ReserveForAllocationReplyDecoder;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.Tier;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.agrona.concurrent.BackoffIdleStrategy;
import org.agrona.concurrent.IdleStrategy;

/**
 * Reserves and frees space at random on behalf of several extent managers, over one session with many requests in
 * flight. It records each request and reply in an {@link AcknowledgedSpace}.
 */
public final class ReservationLoad implements AutoCloseable {
    private static final int THICK = SpaceClass.of(Tier.CAPACITY, Provision.THICK, Priority.NORMAL);
    private static final int WINDOW = 32;
    /**
     * From this number of held reservations on, frees are as frequent as reservations, so that a long run does not fill
     * the server's tables.
     */
    private static final int STEADY_STATE_GRANTS = 2_000;

    private static final int QUIET_POLLS = 200;
    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(60);

    private final Random random;
    private final AcknowledgedSpace space;
    private final int ems;
    private final long version;
    private final OperatorClient client;
    private final ReserveRequest request = new ReserveRequest();
    private final IdleStrategy idle = new BackoffIdleStrategy();
    private int replies;
    private int unknown;
    private int leaderChanges;
    private long lastPosition;
    private long lastReplyNs;
    private long longestGapNs;

    /**
     * Starts to connect. Requests will be sent for extent managers 1 to {@code ems} and tracked in {@code space}. All
     * new reservations use the space version {@code version}.
     */
    public ReservationLoad(
            final SessionContext session,
            final Random random,
            final AcknowledgedSpace space,
            final int ems,
            final long version) {
        this.random = random;
        this.space = space;
        this.ems = ems;
        this.version = version;
        client = OperatorClient.asyncConnect(session, TIMEOUT_NS, new ReplyListener());
    }

    /**
     * Sends random reserve and free requests until the total number of replies, including earlier ones, reaches
     * {@code wanted}. Fails after a minute.
     */
    public void run(final int wanted) {
        run(wanted, () -> false);
    }

    /**
     * Sends random reserve and free requests until the total number of replies, including earlier ones, reaches
     * {@code wanted}, or {@code isOver} returns true. Fails after a minute.
     */
    public void run(final int wanted, final BooleanSupplier isOver) {
        final long deadlineNs = System.nanoTime() + TIMEOUT_NS;
        while (replies < wanted && !isOver.getAsBoolean()) {
            int workCount = client.poll();
            while (client.isConnected() && space.inFlight() - unknown < WINDOW && sendRequest()) {
                workCount++;
            }
            idle.idle(workCount);
            if (System.nanoTime() - deadlineNs > 0) {
                throw new AssertionError("only " + replies + " of " + wanted + " requests were answered");
            }
        }
    }

    /** Polls the session, without sending requests, until the leader changes. */
    public void awaitLeaderChange() {
        final int before = leaderChanges;
        final long deadlineNs = System.nanoTime() + TIMEOUT_NS;
        while (leaderChanges == before) {
            idle.idle(client.poll());
            if (System.nanoTime() - deadlineNs > 0) {
                throw new AssertionError("no other member leads");
            }
        }
    }

    /** Waits until each request is answered, or its outcome is reported as unknown. */
    public void awaitReplies() {
        final long deadlineNs = System.nanoTime() + TIMEOUT_NS;
        while (space.inFlight() > unknown) {
            idle.idle(client.poll());
            if (System.nanoTime() - deadlineNs > 0) {
                throw new AssertionError((space.inFlight() - unknown) + " requests were not answered");
            }
        }
    }

    /**
     * Receives the replies that the server sent before it died, by polling until {@code QUIET_POLLS} polls in a row
     * bring none.
     */
    public void drain() {
        int quiet = 0;
        while (quiet < QUIET_POLLS) {
            final int before = replies;
            idle.idle(client.poll());
            quiet = replies == before ? quiet + 1 : 0;
        }
    }

    public int replies() {
        return replies;
    }

    /** Returns the longest time between two consecutive replies. */
    public long longestGapNs() {
        return longestGapNs;
    }

    /** Returns the log position of the latest reply. */
    public long lastPosition() {
        return lastPosition;
    }

    @Override
    public void close() {
        client.close();
    }

    private boolean sendRequest() {
        final List<AcknowledgedSpace.HeldGrant> held = space.held();
        if (!held.isEmpty() && random.nextInt(held.size() < STEADY_STATE_GRANTS ? 4 : 2) == 0) {
            final AcknowledgedSpace.HeldGrant grant = held.get(random.nextInt(held.size()));
            final int[] chunks =
                    grant.chunks().stream().mapToInt(Integer::intValue).toArray();
            final long correlationId = client.freeForAllocation(
                    grant.version().em(), 1, grant.version().number(), THICK, grant.segmentBytes(), chunks);
            if (correlationId > 0) {
                space.onFreeSent(correlationId, grant);
            }
            return correlationId > 0;
        }
        final int em = 1 + random.nextInt(ems);
        final int extents = 1 + random.nextInt(4);
        final int replicas = 1 + random.nextInt(3);
        final long segmentBytes = 4096L * (1 + random.nextInt(4));
        request.clear().item(THICK, Purpose.NEW, extents).replicas(replicas).segmentBytes(segmentBytes);
        final long correlationId = client.reserveForAllocation(request, em, 1, version);
        if (correlationId > 0) {
            space.onReserveSent(
                    correlationId, new AcknowledgedSpace.Version(em, version), segmentBytes, extents * replicas);
        }
        return correlationId > 0;
    }

    private final class ReplyListener implements OperatorListener {
        @Override
        public void onReserved(final long correlationId, final ReserveForAllocationReplyDecoder reply) {
            requireOk(reply.header().result(), reply.header().reason());
            lastPosition = reply.header().position();
            final List<Integer> chunks = new ArrayList<>();
            for (final var items = reply.items(); items.hasNext(); ) {
                items.next();
                if (items.result() != ResultCode.OK) {
                    throw new AssertionError(
                            "refused: " + items.result() + ' ' + items.reason() + ", chunks left: " + items.funnel());
                }
                for (final var chunk = items.chunks(); chunk.hasNext(); ) {
                    chunks.add((int) chunk.next().chunk());
                }
            }
            space.reserved(correlationId, chunks);
            countReply();
        }

        @Override
        public void onReply(
                final long correlationId,
                final ResultCode result,
                final Reason reason,
                final long expected,
                final long found,
                final long position,
                final int id) {
            requireOk(result, reason);
            lastPosition = position;
            space.freed(correlationId);
            countReply();
        }

        private void countReply() {
            final long nowNs = System.nanoTime();
            longestGapNs = replies == 0 ? 0 : Math.max(longestGapNs, nowNs - lastReplyNs);
            lastReplyNs = nowNs;
            replies++;
        }

        @Override
        public void onUnknown(final long correlationId) {
            unknown++;
        }

        /** Over TLS, a new leader means a new session. */
        @Override
        public void onConnected(final StowageClient session) {
            space.onFailover();
        }

        @Override
        public void onLeaderChange(final int memberId) {
            leaderChanges++;
            space.onFailover();
        }

        private static void requireOk(final ResultCode result, final Reason reason) {
            if (result != ResultCode.OK) {
                throw new AssertionError("refused: " + result + ' ' + reason);
            }
        }
    }
}
