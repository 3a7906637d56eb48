package io.stowage.server.relay;

import io.aeron.cluster.client.AeronCluster;
import io.stowage.server.ingress.CatchUpThrottle;
import io.stowage.server.session.EndReason;
import io.stowage.server.session.ReplyChannel;
import java.nio.ByteBuffer;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.ControlledMessageHandler;
import org.agrona.concurrent.OneToOneConcurrentArrayQueue;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.ringbuffer.OneToOneRingBuffer;
import org.agrona.concurrent.ringbuffer.RingBufferDescriptor;
import org.jspecify.annotations.Nullable;

/**
 * The queues between a member's threads that carry its TLS clients. No call blocks.
 *
 * <pre>
 *  listener --batches--&gt; consensus module --replicated log--&gt; service --replies--&gt; listener
 * </pre>
 *
 * <p>It outlives the service and the consensus module, which a hand-over replaces.
 */
public final class RelayLink {
    static final long NO_TERM = -1;

    /** If the consensus module is this many batches behind, requests wait in their clients' queues. */
    private static final int BATCHES = 32;

    /** The service's request to end a client's session. */
    record Eviction(int client, EndReason reason) {}

    private final CatchUpThrottle throttle = new CatchUpThrottle();
    private final Queue<Batch> submitted = new OneToOneConcurrentArrayQueue<>(BATCHES);
    private final Queue<Batch> unused = new OneToOneConcurrentArrayQueue<>(BATCHES);
    private final Queue<Eviction> evictions = new ConcurrentLinkedQueue<>();
    private final AtomicLong appliedRecords = new AtomicLong();
    private volatile @Nullable OneToOneRingBuffer replies;
    private volatile long term = NO_TERM;
    private volatile int maxFrameLength;
    private int removedBatches;

    /** Returns whether the feature level allows batches. */
    public boolean isEnabled() {
        return maxFrameLength > 0;
    }

    /** Returns the limit on reservations, which batched clients share with all others. */
    public CatchUpThrottle throttle() {
        return throttle;
    }

    // For the listener

    /** Allocates the buffers, which a member needs only once it has led TLS clients. */
    void allocate(final int replyBytes) {
        replies = new OneToOneRingBuffer(
                new UnsafeBuffer(ByteBuffer.allocateDirect(replyBytes + RingBufferDescriptor.TRAILER_LENGTH)));
        for (int i = 0; i < BATCHES; i++) {
            unused.add(new Batch());
        }
    }

    /** Returns the term that this member leads, or {@link #NO_TERM}. */
    long term() {
        return term;
    }

    int maxFrameLength() {
        return maxFrameLength;
    }

    /** Returns how many records of this term the service has applied. */
    long appliedRecords() {
        return appliedRecords.get();
    }

    @Nullable
    Batch takeUnused() {
        return unused.poll();
    }

    void submit(final Batch batch) {
        submitted.add(batch);
    }

    /** Passes replies and events to the handler, with their client's number as the message type. */
    int pollReplies(final ControlledMessageHandler handler) {
        final OneToOneRingBuffer ring = Objects.requireNonNull(replies);
        final int count = ring.controlledRead(handler);
        // A read ends at the end of the ring, where it may find only padding.
        return count > 0 ? count : ring.controlledRead(handler);
    }

    @Nullable
    Eviction pollEviction() {
        return evictions.poll();
    }

    // For the consensus module

    public @Nullable Batch oldestBatch() {
        return submitted.peek();
    }

    public void removeOldestBatch() {
        unused.add(submitted.remove());
        removedBatches++;
    }

    /** Returns the batches removed since the last call, which Aeron's own work count lacks. */
    public int takeWorkCount() {
        final int count = removedBatches;
        removedBatches = 0;
        return count;
    }

    // For the service

    /** Allows batches, with frames of up to this length for the sessions that open from now on. */
    public void enable(final int frameLength) {
        maxFrameLength = frameLength;
    }

    /** Accepts batches for a term that this member leads, once the sessions of earlier terms are closed. */
    public void beginTerm(final long leadershipTerm) {
        appliedRecords.set(0);
        term = leadershipTerm;
    }

    public void endTerm() {
        term = NO_TERM;
    }

    public void onApplied(final int records) {
        appliedRecords.setRelease(appliedRecords.getPlain() + records);
    }

    /** Asks the listener to close a client's session through the log. */
    public void evict(final int client, final EndReason reason) {
        evictions.add(new Eviction(client, reason));
    }

    /** Returns the path of a client's replies. Its first frame is empty, and reports that the session is open. */
    public ReplyChannel.LocalTarget repliesTo(final int client) {
        final OneToOneRingBuffer ring = Objects.requireNonNull(replies);
        return new ReplyChannel.LocalTarget() {
            @Override
            public int maxFrameLength() {
                // Clients size their buffers for what an Aeron Cluster session can deliver.
                return ring.maxMsgLength() - AeronCluster.SESSION_HEADER_LENGTH;
            }

            @Override
            public boolean offer(final DirectBuffer buffer, final int offset, final int length) {
                return ring.write(client, buffer, offset, length);
            }
        };
    }
}
