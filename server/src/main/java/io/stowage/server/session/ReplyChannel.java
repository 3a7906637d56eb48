package io.stowage.server.session;

import io.aeron.Aeron;
import io.aeron.ExclusivePublication;
import io.aeron.Publication;
import io.aeron.exceptions.RegistrationException;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Sends replies to one client through an asynchronously opened publication, and queues frames under back pressure. The
 * host may supply a header that precedes each frame. Confined to the thread that sends replies.
 */
public final class ReplyChannel {
    /** A receiver in this process, which takes the place of the publication. */
    public interface LocalTarget {
        int maxFrameLength();

        /** Returns false under back pressure. */
        boolean offer(DirectBuffer buffer, int offset, int length);
    }

    private static final DirectBuffer NO_PREFIX = new UnsafeBuffer(new byte[0]);

    private final DirectBuffer prefix;
    private final ReplyQueue queue;
    private @Nullable ExclusivePublication publication;
    private @Nullable ReplyPageReclaimer pages;
    private @Nullable LocalTarget local;
    private long registrationId = Aeron.NULL_VALUE;
    private boolean queueUsed;

    /**
     * Creates an unconnected channel, which queues frames until it connects.
     *
     * @param memory provides the queue's buffers and size limit.
     */
    public ReplyChannel(final ReplyBufferPool memory) {
        this(memory, NO_PREFIX);
    }

    /**
     * Creates an unconnected channel that sends a header before each frame.
     *
     * @param memory provides the queue's buffers and size limit.
     * @param prefix the header, which is read when a frame is sent rather than when it is queued.
     */
    public ReplyChannel(final ReplyBufferPool memory, final DirectBuffer prefix) {
        this.queue = new ReplyQueue(memory);
        this.prefix = prefix;
    }

    /** Requests the publication from the media driver. Call {@link #pollOpening} to complete this. */
    public void open(final Aeron aeron, final String channel, final int streamId) {
        registrationId = aeron.asyncAddExclusivePublication(channel, streamId);
    }

    /** Sends to a receiver in this process, without the header. */
    public void open(final LocalTarget target) {
        local = target;
    }

    /** Returns whether the publication has been requested but is not available yet. */
    public boolean isOpening() {
        return registrationId != Aeron.NULL_VALUE && publication == null;
    }

    /**
     * Obtains the requested Aeron publication if it is ready. Returns false if the driver has refused it, and true if
     * it is ready or still pending. Call only while {@link #isOpening}.
     */
    public boolean pollOpening(final Aeron aeron) {
        try {
            publication = aeron.getExclusivePublication(registrationId);
            pages = publication == null ? null : new ReplyPageReclaimer(publication);
            return true;
        } catch (final RegistrationException refusedByDriver) {
            registrationId = Aeron.NULL_VALUE;
            return false;
        }
    }

    /** Returns whether the client has subscribed to the channel. */
    boolean isConnected() {
        return publication != null && publication.isConnected();
    }

    /** Returns whether frames are queued for {@link #sendQueued}. */
    public boolean hasQueued() {
        return !queue.isEmpty();
    }

    /** Returns the size of the queued frames, including their headers in the queue. */
    public int waitingBytes() {
        return queue.used();
    }

    /** Returns the maximum frame length in bytes, or 0 until the publication is available. */
    public int maxFrameLength() {
        if (local != null) {
            return local.maxFrameLength();
        }
        return publication == null ? 0 : publication.maxMessageLength() - prefix.capacity();
    }

    /**
     * Sends a frame, or queues it if it cannot be sent now or earlier frames are waiting. It is dropped if the queue is
     * full, the frame is too long, or the channel is closed; the result says which.
     */
    public SendOutcome send(final DirectBuffer buffer, final int offset, final int length) {
        if (!hasQueued()) {
            final SendOutcome outcome = offer(buffer, offset, length);
            if (outcome != SendOutcome.QUEUED) {
                return outcome;
            }
        } else if ((publication != null || local != null) && length > maxFrameLength()) {
            // It could never be sent, and would block the queue.
            return SendOutcome.TOO_LONG;
        }
        queueUsed = true;
        return queue.add(buffer, offset, length) ? SendOutcome.QUEUED : SendOutcome.QUEUE_FULL;
    }

    /**
     * Sends as many queued frames as possible. Returns SENT if the queue is now empty, and otherwise the outcome for
     * its oldest frame.
     */
    public SendOutcome sendQueued() {
        while (!queue.isEmpty()) {
            final SendOutcome outcome = offer(queue.buffer(), queue.peekOffset(), queue.peekLength());
            if (outcome != SendOutcome.SENT) {
                return outcome;
            }
            queue.remove();
        }
        return SendOutcome.SENT;
    }

    /**
     * Returns the reply queue's buffer to the pool if the queue is empty and nothing was queued since the previous
     * call. The delay lets bursts reuse it. Also frees the shared memory of old replies.
     */
    public void tick(final long nowMs) {
        if (queue.isEmpty() && !queueUsed) {
            queue.release();
        }
        queueUsed = false;
        if (pages != null) {
            pages.tick(nowMs);
        }
    }

    /**
     * Discards queued frames, and releases the buffer and the publication.
     *
     * @param isRevoked whether to also discard frames that were sent but not yet read.
     */
    public void close(final Aeron aeron, final boolean isRevoked) {
        queue.clear();
        queue.release();
        if (aeron.isClosed()) {
            return;
        }
        if (isOpening()) {
            aeron.asyncRemovePublication(registrationId);
        } else if (publication != null && isRevoked) {
            publication.revoke();
        } else if (publication != null) {
            publication.close();
        }
    }

    private SendOutcome offer(final DirectBuffer buffer, final int offset, final int length) {
        if (local != null) {
            if (length > local.maxFrameLength()) {
                return SendOutcome.TOO_LONG;
            }
            return local.offer(buffer, offset, length) ? SendOutcome.SENT : SendOutcome.QUEUED;
        }
        final ExclusivePublication target = publication;
        if (target == null) {
            return SendOutcome.QUEUED;
        }
        final int prefixLength = prefix.capacity();
        if (prefixLength + length > target.maxMessageLength()) {
            return SendOutcome.TOO_LONG;
        }
        final long position = prefixLength == 0
                ? target.offer(buffer, offset, length, pages)
                : target.offer(prefix, 0, prefixLength, buffer, offset, length, pages);
        if (position > 0) {
            return SendOutcome.SENT;
        }
        if (position == Publication.CLOSED || position == Publication.MAX_POSITION_EXCEEDED) {
            return SendOutcome.GONE;
        }
        // Back pressure, an administrative action, or not connected for the moment: the client may catch up.
        return SendOutcome.QUEUED;
    }
}
