package io.stowage.server.session;

import io.aeron.Aeron;
import io.aeron.ExclusivePublication;
import io.aeron.Publication;
import io.aeron.exceptions.RegistrationException;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * The way back to one client: its publication, which is opened without waiting, and the frames that it has not taken yet. What precedes each frame on the wire, if
 * anything does, is the host's. Belongs to the thread that answers.
 */
public final class ReplyChannel {
    private static final DirectBuffer NO_PREFIX = new UnsafeBuffer(new byte[0]);

    private final DirectBuffer prefix;
    private final ReplyQueue queue;
    private @Nullable ExclusivePublication publication;
    private long registrationId = Aeron.NULL_VALUE;
    private boolean queueUsed;

    /**
     * A channel that is not connected yet: frames wait.
     *
     * @param memory for the frames that wait, with the bound for them.
     */
    public ReplyChannel(final ReplyMemory memory) {
        this(memory, NO_PREFIX);
    }

    /**
     * A channel that is not connected yet, whose frames are preceded by something.
     *
     * @param memory for the frames that wait, with the bound for them.
     * @param prefix sent before each frame, as it stands at that moment.
     */
    public ReplyChannel(final ReplyMemory memory, final DirectBuffer prefix) {
        this.queue = new ReplyQueue(memory);
        this.prefix = prefix;
    }

    /** Asks the media driver for the publication; {@link #pollOpening} takes it. */
    public void open(final Aeron aeron, final String channel, final int streamId) {
        registrationId = aeron.asyncAddExclusivePublication(channel, streamId);
    }

    /** Whether the publication was asked for, and the driver has not answered. */
    public boolean isOpening() {
        return registrationId != Aeron.NULL_VALUE && publication == null;
    }

    /** Takes the publication if the driver has it ready; false where the driver has refused it. Only while {@link #isOpening}. */
    public boolean pollOpening(final Aeron aeron) {
        try {
            publication = aeron.getExclusivePublication(registrationId);
            return true;
        } catch (final RegistrationException refusedByDriver) {
            registrationId = Aeron.NULL_VALUE;
            return false;
        }
    }

    /** Whether the client listens. */
    boolean isConnected() {
        return publication != null && publication.isConnected();
    }

    /** Whether frames wait: whether {@link #sendQueued} has something to do. */
    public boolean hasQueued() {
        return !queue.isEmpty();
    }

    /** What waits for the client: bytes of the frames, with their headers in the queue. */
    public int waitingBytes() {
        return queue.used();
    }

    /** The longest frame that the channel carries: bytes; 0 until there is a publication. */
    public int maxFrameLength() {
        return publication == null ? 0 : publication.maxMessageLength() - prefix.capacity();
    }

    /** Sends now, or keeps for later. */
    public SendOutcome send(final DirectBuffer buffer, final int offset, final int length) {
        if (!hasQueued()) {
            final SendOutcome outcome = offer(buffer, offset, length);
            if (outcome != SendOutcome.QUEUED) {
                return outcome;
            }
        } else if (publication != null && length > maxFrameLength()) {
            // It would never leave the queue, and nothing behind it either.
            return SendOutcome.TOO_LONG;
        }
        queueUsed = true;
        return queue.add(buffer, offset, length) ? SendOutcome.QUEUED : SendOutcome.QUEUE_FULL;
    }

    /** Sends what waits, as far as the client takes it: SENT when nothing waits any more; else why the oldest frame still does. */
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

    /** Gives the memory of an empty queue back, once it was not needed for a whole tick: bursts reuse it. */
    public void tick() {
        if (queue.isEmpty() && !queueUsed) {
            queue.release();
        }
        queueUsed = false;
    }

    /**
     * Drops what waits, and gives memory and publication back.
     *
     * @param isRevoked whether what was sent and is not read yet goes too.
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
        final ExclusivePublication target = publication;
        if (target == null) {
            return SendOutcome.QUEUED;
        }
        final int prefixLength = prefix.capacity();
        if (prefixLength + length > target.maxMessageLength()) {
            return SendOutcome.TOO_LONG;
        }
        final long position = prefixLength == 0
                ? target.offer(buffer, offset, length)
                : target.offer(prefix, 0, prefixLength, buffer, offset, length, null);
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
