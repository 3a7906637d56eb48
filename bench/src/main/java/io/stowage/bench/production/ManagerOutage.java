package io.stowage.bench.production;

import io.stowage.bench.cluster.Members;
import io.stowage.bench.fleet.BenchFleet;
import io.stowage.bench.fleet.Frames;
import io.stowage.bench.fleet.Grants;
import io.stowage.bench.harness.BenchException;
import io.stowage.bench.harness.Processes;
import io.stowage.client.ExtentManagerClient;
import io.stowage.client.SessionContext;
import io.stowage.client.StowageClient;
import io.stowage.client.space.ExtentListener;
import io.stowage.client.space.ReserveAction;
import io.stowage.client.space.ReserveRequest;
import io.stowage.codecs.Purpose;
import io.stowage.codecs.ReserveForAllocationReplyDecoder;
import io.stowage.codecs.ResultCode;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.agrona.concurrent.UnsafeBuffer;

/** Measures how long an extent manager on the SDK gets no grant. An unanswered request is repeated every 20 ms, as for etcd. */
final class ManagerOutage implements ExtentListener, AutoCloseable {
    private static final long RESEND_NS = TimeUnit.MILLISECONDS.toNanos(20);
    private static final long POLL_NS = TimeUnit.MILLISECONDS.toNanos(1);

    /** How long the manager has been working when its leader ends. */
    private static final long SETTLE_NS = TimeUnit.SECONDS.toNanos(5);

    private final ReserveRequest request = new ReserveRequest();
    private final ExtentManagerClient client;
    private long lastSent;
    private long lastGranted;
    private int readySessions;

    ManagerOutage(final SessionContext session) {
        client = ExtentManagerClient.asyncConnect(new ExtentManagerClient.Context()
                .withoutTableIdentity()
                .session(session.errorHandler(expectedLoss -> {}))
                .listener(this));
    }

    /** Kills the leader, and returns the nanoseconds until a request that was sent after that is granted. */
    long afterKill(final Members members) {
        final Process leader = members.processes().get(members.leader());
        settle();
        final long killedNs = System.nanoTime();
        Processes.kill(List.of(leader));
        awaitGrant();
        return System.nanoTime() - killedNs;
    }

    /** Requests a hand-over, and returns the longest wait for a grant until the manager has a new session. */
    long duringHandOver(final StowageClient operator) {
        settle();
        final UnsafeBuffer buffer = new UnsafeBuffer(new byte[1 << 10]);
        if (operator.offer(buffer, 0, new Frames(operator.identity()).handOver(buffer, operator.leaderMember())) <= 0) {
            throw new BenchException("the hand-over was not requested: " + operator.lossText());
        }
        final long begunNs = System.nanoTime();
        long longestNs = 0;
        for (final int before = readySessions; readySessions == before; ) {
            operator.poll((frame, offset, length) -> true);
            longestNs = Math.max(longestNs, awaitGrant());
            Wait.requireInTime("the hand-over", begunNs);
        }
        return longestNs;
    }

    private void settle() {
        awaitGrant();
        for (final long begunNs = System.nanoTime(); System.nanoTime() - begunNs < SETTLE_NS; ) {
            Wait.sleep(RESEND_NS);
            awaitGrant();
        }
    }

    /** Returns the wait in nanoseconds. Late replies to earlier requests do not end it. */
    private long awaitGrant() {
        final long before = lastSent;
        final long begunNs = System.nanoTime();
        long dueNs = begunNs;
        while (lastGranted <= before) {
            if (client.isReady() && System.nanoTime() - dueNs >= 0) {
                request.clear().item(BenchFleet.THICK, Purpose.NEW, 1).replicas(Grants.REPLICAS);
                lastSent = Math.max(lastSent, client.reserveForAllocation(request));
                dueNs = System.nanoTime() + RESEND_NS;
            }
            if (client.poll() == 0) {
                Wait.sleep(POLL_NS);
            }
            Wait.requireInTime("a grant", begunNs);
        }
        return System.nanoTime() - begunNs;
    }

    @Override
    public ReserveAction onReserved(
            final long correlationId, final long version, final ReserveForAllocationReplyDecoder reply) {
        if (reply.items().next().result() == ResultCode.OK) {
            lastGranted = Math.max(lastGranted, correlationId);
        }
        return ReserveAction.ABANDON;
    }

    @Override
    public void onReady(final long version) {
        readySessions++;
    }

    @Override
    public void close() {
        client.close();
    }
}
