package io.stowage.bench.load;

import io.stowage.bench.fleet.BenchFleet;
import io.stowage.bench.fleet.Frames;
import io.stowage.bench.fleet.Grants;
import io.stowage.bench.harness.BenchException;
import io.stowage.client.frame.FrameHandler;
import io.stowage.codecs.CommandReplyDecoder;
import io.stowage.codecs.MessageHeaderDecoder;
import io.stowage.codecs.ReserveForAllocationReplyDecoder;
import io.stowage.codecs.ResultCode;
import java.util.concurrent.TimeUnit;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Generates one extent manager's load. It alternates between reserving extents with three thick replicas and freeing
 * the oldest grant, so space never runs out. Replies are fully decoded, and any refusal ends the run. Correlation ids
 * are consecutive, and replies arrive in order. It does not allocate once warm.
 */
public final class Traffic {
    /** A listener for replies. */
    @FunctionalInterface
    interface Observer {
        /** Called for each successful reply. */
        void onReply(long correlationId, boolean isReservation);
    }

    /**
     * The number of unfreed reservations at which only free requests are sent. Reservations accumulate during a stall.
     */
    private static final int MANY_GRANTS = 1 << 10;

    private static final int MAX_GRANTS = 1 << 13;
    private static final int MAX_EXTENTS = 1 << 16;
    private static final long EXTENT_BYTES = 256L << 20;
    private static final int BUFFER_LENGTH = 4_096;
    private static final int POLLS_PER_CLOCK_READ = 1_024;
    private static final long DEADLINE_NS = TimeUnit.SECONDS.toNanos(60);

    private final Link link;
    private final Frames frames;
    private final int em;
    private final int extents;
    private final IdleStrategy idle;
    private final Runnable healthCheck;
    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[BUFFER_LENGTH]);
    private final Grants grants;
    private final FrameHandler handler = this::onFrame;
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final ReserveForAllocationReplyDecoder reserved = new ReserveForAllocationReplyDecoder();
    private final CommandReplyDecoder freed = new CommandReplyDecoder();
    private Observer observer = (correlationId, isReservation) -> {};
    private int waitingLength;
    private int reserveLength;
    private int freeLength;
    private int idlePolls;
    private long idleDeadlineNs;
    private boolean isReservation;
    private long sent;
    private long received;
    private long grantedExtents;
    private @Nullable UnsafeBuffer reservedFrame;
    private @Nullable UnsafeBuffer freedFrame;
    /**
     * The error message for a refused command, or null. It is thrown after the poll, because Aeron passes a handler's
     * exceptions only to its error handler.
     */
    private @Nullable String refusal;

    /**
     * Creates a load generator for {@link BenchFleet#MEASURED_EM}, with one extent per command.
     *
     * @param healthCheck called while replies are late; throws if the server has failed.
     */
    public Traffic(final Link link, final Frames frames, final IdleStrategy idle, final Runnable healthCheck) {
        this(link, frames, BenchFleet.MEASURED_EM, 1, idle, healthCheck);
    }

    /**
     * Creates a load generator for extent manager {@code em}, with {@code extents} extents per command.
     *
     * @param healthCheck called while replies are late; throws if the server has failed.
     */
    Traffic(
            final Link link,
            final Frames frames,
            final int em,
            final int extents,
            final IdleStrategy idle,
            final Runnable healthCheck) {
        this.em = em;
        this.extents = extents;
        this.grants = new Grants(Math.max(MAX_EXTENTS, MAX_GRANTS * extents));
        this.link = link;
        this.frames = frames;
        this.idle = idle;
        this.healthCheck = healthCheck;
    }

    /** Sets the listener for replies. */
    void observe(final Observer listener) {
        observer = listener;
    }

    /** Offers the next command, or retries a back-pressured one. Returns whether it was sent. */
    boolean trySend() {
        if (waitingLength == 0) {
            encodeNext();
        }
        if (link.offer(buffer, 0, waitingLength) <= 0) {
            return false;
        }
        waitingLength = 0;
        sent++;
        return true;
    }

    /** Processes received replies, and returns the work count. Throws if a command was refused. */
    int poll() {
        final int work = link.poll(handler);
        if (refusal != null) {
            throw new BenchException(refusal);
        }
        return work;
    }

    /** Sends the next command, polling for replies while back-pressured. */
    public void send() {
        while (!trySend()) {
            idle(poll());
        }
    }

    /** Sends any pending command, and waits for all replies. */
    public void drain() {
        if (waitingLength != 0) {
            send();
        }
        while (sent > received) {
            idle(poll());
        }
    }

    /**
     * Passes the work count to the idle strategy. While a command is outstanding, throws if the server has failed or
     * nothing has progressed for a minute.
     */
    void idle(final int work) {
        idle.idle(work);
        if (work > 0 || (sent == received && waitingLength == 0)) {
            idlePolls = 0;
            idleDeadlineNs = 0;
        } else if (++idlePolls == POLLS_PER_CLOCK_READ) {
            idlePolls = 0;
            requireInTime(System.nanoTime());
        }
    }

    /** Returns the next command's correlation id. No command may be waiting to be sent. */
    long nextCorrelationId() {
        if (waitingLength != 0) {
            throw new IllegalStateException("a command is still waiting to be sent");
        }
        return frames.correlationId() + 1;
    }

    /** Returns whether the last encoded command was a reservation. */
    boolean lastWasReservation() {
        return isReservation;
    }

    /** Returns the length of a reservation request in bytes, or 0 before the first. */
    public int reserveLength() {
        return reserveLength;
    }

    /** Returns the length of a free request in bytes, or 0 before the first. */
    public int freeLength() {
        return freeLength;
    }

    long sent() {
        return sent;
    }

    long received() {
        return received;
    }

    long grantedExtents() {
        return grantedExtents;
    }

    /**
     * Returns copies of the first replies to a reservation and to a free, for the baseline echo server to send. Throws
     * unless both have arrived.
     */
    public EchoReplies replies() {
        final UnsafeBuffer reservedReply = reservedFrame;
        final UnsafeBuffer freedReply = freedFrame;
        if (reservedReply == null || freedReply == null) {
            throw new IllegalStateException("both kinds of commands must have been answered once");
        }
        return new EchoReplies(reservedReply, freedReply);
    }

    /** Completes one reservation and one free, so that {@link #replies} is available. */
    public void reserveAndFree() {
        send();
        drain();
        send();
        drain();
    }

    private void encodeNext() {
        final boolean isOdd = (sent & 1) == 1;
        isReservation = grants.extents() == 0 || (!isOdd && grants.extents() < MANY_GRANTS * extents);
        if (isReservation) {
            reserveLength = frames.reserve(buffer, em, extents, EXTENT_BYTES);
            waitingLength = reserveLength;
        } else {
            freeLength = frames.free(buffer, em, EXTENT_BYTES, grants, extents);
            waitingLength = freeLength;
        }
    }

    private boolean onFrame(final DirectBuffer frame, final int offset, final int length) {
        header.wrap(frame, offset);
        if (header.templateId() == ReserveForAllocationReplyDecoder.TEMPLATE_ID) {
            reserved.wrapAndApplyHeader(frame, offset, header);
            final long correlationId = reserved.header().correlationId();
            final ResultCode result = reserved.header().result();
            if (result != ResultCode.OK || !grants.add(reserved)) {
                refusal = "a reservation was answered " + result + "; all must succeed";
                return true;
            }
            received++;
            grantedExtents += extents;
            observer.onReply(correlationId, true);
            if (reservedFrame == null) {
                reservedFrame = copy(frame, offset, length);
            }
        } else if (header.templateId() == CommandReplyDecoder.TEMPLATE_ID) {
            freed.wrapAndApplyHeader(frame, offset, header);
            final long correlationId = freed.header().correlationId();
            final ResultCode result = freed.header().result();
            if (result != ResultCode.OK) {
                refusal =
                        "a free was answered " + result + " / " + freed.header().reason() + "; all must succeed";
                return true;
            }
            received++;
            observer.onReply(correlationId, false);
            if (freedFrame == null) {
                freedFrame = copy(frame, offset, length);
            }
        }
        return true;
    }

    private void requireInTime(final long nowNs) {
        healthCheck.run();
        if (idleDeadlineNs == 0) {
            idleDeadlineNs = nowNs + DEADLINE_NS;
        } else if (nowNs - idleDeadlineNs >= 0) {
            throw new BenchException(
                    (sent - received) + " commands were not answered within a minute; see the server errors above");
        }
    }

    private static UnsafeBuffer copy(final DirectBuffer frame, final int offset, final int length) {
        final UnsafeBuffer copy = new UnsafeBuffer(new byte[length]);
        copy.putBytes(0, frame, offset, length);
        return copy;
    }
}
