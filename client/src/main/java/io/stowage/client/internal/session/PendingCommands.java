package io.stowage.client.internal.session;

import io.stowage.client.internal.frame.FrameReader;
import io.stowage.codecs.CheckStopDecoder;
import io.stowage.codecs.ConnectEmDecoder;
import io.stowage.codecs.CreatePoolDecoder;
import io.stowage.codecs.RegisterChunkDecoder;
import io.stowage.codecs.RegisterNodeDecoder;
import io.stowage.codecs.SetMemberListDecoder;
import io.stowage.codecs.wire.Templates;
import java.util.function.LongConsumer;
import org.agrona.DirectBuffer;
import org.agrona.collections.Long2LongHashMap;
import org.agrona.collections.Long2ObjectHashMap;
import org.agrona.collections.LongArrayList;
import org.agrona.collections.LongArrayQueue;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Tracks an operator's unanswered commands, and completes each exactly once: with its reply or with an unknown outcome.
 *
 * <p>With a cluster, it keeps a copy of each command that is safe to repeat, and resends it once after a leader change,
 * under the same correlation id. The other commands then end with an unknown outcome.
 */
@SuppressWarnings("doclint:missing")
public final class PendingCommands {
    private static final long MISSING = Long.MIN_VALUE;

    private final boolean mayRepeat;
    private final LongConsumer onUnknown;
    private final FrameReader reader = new FrameReader();
    private final Long2LongHashMap deadlinesNs = new Long2LongHashMap(MISSING);
    private final LongArrayQueue order = new LongArrayQueue(0);
    private final Long2ObjectHashMap<DirectBuffer> frames = new Long2ObjectHashMap<>();
    private final LongArrayQueue repeats = new LongArrayQueue(0);

    public PendingCommands(final boolean mayRepeat, final LongConsumer onUnknown) {
        this.mayRepeat = mayRepeat;
        this.onUnknown = onUnknown;
    }

    /**
     * Tracks a sent command until its reply or {@code deadlineNs}. With a cluster, also copies its frame if it is safe
     * to resend after a leader change.
     */
    public void add(
            final long correlationId,
            final long deadlineNs,
            final DirectBuffer frame,
            final int offset,
            final int length) {
        deadlinesNs.put(correlationId, deadlineNs);
        order.addLong(correlationId);
        if (mayRepeat && reader.wrap(frame, offset, length) && isRepeatable(reader.templateId())) {
            final UnsafeBuffer copy = new UnsafeBuffer(new byte[length]);
            copy.putBytes(0, frame, offset, length);
            frames.put(correlationId, copy);
        }
    }

    /** Stops tracking a command. Returns false if it had already ended. */
    public boolean end(final long correlationId) {
        frames.remove(correlationId);
        return deadlinesNs.remove(correlationId) != MISSING;
    }

    /** Ends the commands that have timed out with an unknown outcome, and returns their number. */
    public int endExpired(final long nowNs) {
        int ended = 0;
        while (!order.isEmpty()) {
            final long oldest = order.peekLong();
            final long deadlineNs = deadlinesNs.get(oldest);
            if (deadlineNs != MISSING && nowNs - deadlineNs < 0) {
                break;
            }
            order.pollLong();
            ended += endUnknown(oldest);
        }
        return ended;
    }

    /** Ends all commands with an unknown outcome, because the session is gone. */
    public void endAll() {
        repeats.clear();
        while (!order.isEmpty()) {
            endUnknown(order.pollLong());
        }
    }

    /**
     * Handles a leader change: queues the repeatable commands for resending, and returns the ids of the others, which
     * the caller must end.
     */
    public LongArrayList takeLost() {
        final LongArrayList lost = new LongArrayList();
        repeats.clear();
        order.forEachLong(correlationId -> {
            if (frames.containsKey(correlationId)) {
                repeats.addLong(correlationId);
            } else {
                lost.addLong(correlationId);
            }
        });
        return lost;
    }

    /**
     * Reports an unknown outcome for each correlation id in {@code lost} that is still pending, and
     * stops tracking it.
     */
    public void endUnknown(final LongArrayList lost) {
        lost.forEachLong(this::endUnknown);
    }

    /** Returns whether any command is waiting to be resent. */
    public boolean hasRepeats() {
        return !repeats.isEmpty();
    }

    /**
     * Resends the commands queued by a leader change, in order, and returns the number sent. Stops at the first one
     * that the link cannot send now, which stays queued.
     */
    public int repeat(final SessionLink link) {
        int sent = 0;
        while (!repeats.isEmpty()) {
            final long correlationId = repeats.peekLong();
            final DirectBuffer frame = frames.get(correlationId);
            if (frame != null) {
                if (link.offer(frame, 0, frame.capacity()) < 0) {
                    break;
                }
                frames.remove(correlationId);
                sent++;
            }
            repeats.pollLong();
        }
        return sent;
    }

    private int endUnknown(final long correlationId) {
        if (!end(correlationId)) {
            return 0;
        }
        onUnknown.accept(correlationId);
        return 1;
    }

    /**
     * Returns whether a message is safe to resend although it may have been applied already. That holds for
     * registrations under a natural key (although a repeat re-creates an entry that another operator has removed
     * meanwhile), a member list with its generation, a stop check, and queries. It does not hold for commands that set
     * a value: a repeat could overwrite another operator's later change.
     */
    private static boolean isRepeatable(final int templateId) {
        return switch (templateId) {
            case RegisterNodeDecoder.TEMPLATE_ID,
                    RegisterChunkDecoder.TEMPLATE_ID,
                    CreatePoolDecoder.TEMPLATE_ID,
                    ConnectEmDecoder.TEMPLATE_ID,
                    CheckStopDecoder.TEMPLATE_ID,
                    SetMemberListDecoder.TEMPLATE_ID -> true;
            default -> Templates.isQuery(templateId);
        };
    }
}
