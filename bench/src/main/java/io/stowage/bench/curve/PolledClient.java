package io.stowage.bench.curve;

import io.stowage.bench.harness.BenchException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntConsumer;
import java.util.function.LongConsumer;
import org.agrona.collections.Long2LongHashMap;
import org.agrona.concurrent.IdleStrategy;
import org.jspecify.annotations.Nullable;

/**
 * Shares a polled session between the sending thread and a receiving thread, under one lock. One thread could not wait for
 * both the socket and the next due time without spinning. It does not allocate.
 */
public final class PolledClient implements OpenLoopClient {
    /** The park between two polls for a reply that cannot be awaited on a socket. */
    public static final long POLL_NS = TimeUnit.MICROSECONDS.toNanos(50);

    /** Often enough for the session's heartbeats and reports. */
    private static final long IDLE_POLL_NS = TimeUnit.MILLISECONDS.toNanos(50);

    private static final long MISSING = -1;

    /** A connection that makes progress only when it is polled. Not thread-safe. */
    public interface Session extends AutoCloseable {
        /** Sends a request, and returns its positive correlation id. Any other result means that nothing was sent. */
        long request();

        /** Passes on the correlation id of each successful reply, and returns the work count. Throws if a request failed. */
        int poll(LongConsumer onReply);

        /** Returns how to wait for the first reply after a request. */
        IdleStrategy idleStrategy();

        @Override
        void close();
    }

    private enum State {
        NOTHING_IN_FLIGHT,
        /** Nothing has arrived since the last request, so the SDK's idle strategy waits on the socket. */
        JUST_SENT,
        /** More replies will come, but the SDK's idle strategy would spin and yield for them. */
        PARTLY_ANSWERED,
        CLOSED
    }

    private final Session session;
    private final Long2LongHashMap numbers = new Long2LongHashMap(4 * MAX_IN_FLIGHT, 0.5f, MISSING);
    private final LongConsumer onReply;
    private final Thread receiver =
            Thread.ofPlatform().name("bench-replies").daemon().unstarted(this::receive);
    private volatile State state = State.NOTHING_IN_FLIGHT;
    private volatile @Nullable RuntimeException failure;

    private PolledClient(final Session session, final IntConsumer listener) {
        this.session = session;
        onReply = correlationId -> {
            final long number = numbers.remove(correlationId);
            if (number != MISSING) {
                listener.accept((int) number);
            }
        };
    }

    /** Starts the receiving thread. The session is closed with the client. */
    public static PolledClient start(final Session session, final IntConsumer listener) {
        final PolledClient client = new PolledClient(session, listener);
        client.receiver.start();
        return client;
    }

    @Override
    public synchronized boolean send(final int number) {
        final long correlationId = numbers.size() < MAX_IN_FLIGHT ? session.request() : 0;
        if (correlationId <= 0) {
            return false;
        }
        numbers.put(correlationId, number);
        state = State.JUST_SENT;
        return true;
    }

    @Override
    public void flush() {
        final RuntimeException cause = failure;
        if (cause != null) {
            throw new BenchException("a client failed: " + cause.getMessage(), cause);
        }
        // The SDK holds back all but the first request until the next poll.
        poll();
        LockSupport.unpark(receiver);
    }

    @Override
    public synchronized void close() {
        state = State.CLOSED;
        session.close();
    }

    private synchronized int poll() {
        final int work = state == State.CLOSED ? 0 : session.poll(onReply);
        if (work > 0) {
            state = numbers.isEmpty() ? State.NOTHING_IN_FLIGHT : State.PARTLY_ANSWERED;
        }
        return work;
    }

    private void receive() {
        final IdleStrategy idle = session.idleStrategy();
        try {
            while (state != State.CLOSED) {
                if (state == State.NOTHING_IN_FLIGHT) {
                    LockSupport.parkNanos(IDLE_POLL_NS);
                } else if (state == State.PARTLY_ANSWERED) {
                    LockSupport.parkNanos(POLL_NS);
                }
                if (state == State.JUST_SENT) {
                    idle.idle();
                }
                while (poll() > 0) {
                    idle.reset();
                }
            }
        } catch (final RuntimeException e) {
            failure = e;
        }
    }
}
