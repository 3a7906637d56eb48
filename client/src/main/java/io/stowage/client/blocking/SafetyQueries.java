package io.stowage.client.blocking;

import static io.stowage.client.blocking.internal.QuerySender.decode;
import static io.stowage.client.blocking.internal.QuerySender.isNotOffered;
import static io.stowage.client.blocking.internal.QuerySender.outcome;

import io.stowage.client.blocking.internal.QuerySender;
import io.stowage.codecs.BooleanType;
import io.stowage.codecs.CheckStopEncoder;
import io.stowage.codecs.CheckStopReplyDecoder;
import io.stowage.codecs.StopAnswer;
import io.stowage.codecs.StopLockQueryEncoder;
import io.stowage.codecs.StopLockReplyDecoder;
import io.stowage.codecs.StopMode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.agrona.DirectBuffer;

/**
 * Queries about whether nodes may be stopped, obtained from
 * {@link BlockingQueries#safety}.
 */
public final class SafetyQueries {
    private final QuerySender sender;

    SafetyQueries(final QuerySender sender) {
        this.sender = sender;
    }

    /**
     * Returns the holder of the stop lock, which lets only one operator at a time take nodes down.
     *
     * @return the lock; empty if it is free.
     */
    public Optional<StopLock> stopLock() {
        final DirectBuffer frame = sender.send(sender.begin(new StopLockQueryEncoder()));
        if (isNotOffered(frame)) {
            return Optional.empty();
        }
        final StopLockReplyDecoder reply = decode(frame, new StopLockReplyDecoder());
        return reply.owner() == 0
                ? Optional.empty()
                : Optional.of(new StopLock(reply.owner(), reply.holder(), reply.leftMs(), (int) reply.nodes()));
    }

    /**
     * Starts a check of whether all data stays readable and writable if a set of nodes stops, or polls the result of that check.
     * This is a command, so it needs a {@link BlockingOperator}. It is idempotent: if the outcome is unknown, send it
     * again.
     *
     * @param request the nodes, the mode and the owner of the check.
     * @return the current answer, or the refusal.
     */
    public StopResult checkStop(final StopRequest request) {
        return checkStop(request, false);
    }

    /**
     * Like {@link #checkStop(StopRequest)}, but can disregard segments that no extent table accounts for.
     *
     * @param request the nodes, the mode and the owner of the check.
     * @param ignoreUnexplained whether to answer from the extent tables alone. Only operators may, and it is audited.
     * @return the current answer, or the refusal.
     */
    public StopResult checkStop(final StopRequest request, final boolean ignoreUnexplained) {
        final CheckStopEncoder command = sender.begin(new CheckStopEncoder())
                .owner(request.owner())
                .durationMs(request.durationMs())
                .domain(Integer.toUnsignedLong(request.domain()))
                .mode(request.mode())
                .ignoreUnexplained(ignoreUnexplained ? BooleanType.TRUE : BooleanType.FALSE)
                .allowBlockedWrites(request.allowBlockedWrites() ? BooleanType.TRUE : BooleanType.FALSE)
                .holder(request.holder());
        final CheckStopEncoder.NodesEncoder set =
                command.nodesCount(request.nodes().size());
        request.nodes().forEach(node -> set.next().node(Integer.toUnsignedLong(node)));
        final DirectBuffer frame = sender.send(command);
        final Outcome outcome = outcome(frame);
        if (!outcome.isOk() || request.mode() == StopMode.RELEASE) {
            return new StopResult(outcome, StopAnswer.NOT_KNOWN, false, List.of());
        }
        final CheckStopReplyDecoder reply = decode(frame, new CheckStopReplyDecoder());
        final List<StopResult.Em> ems = new ArrayList<>();
        reply.ems()
                .forEach(em -> ems.add(new StopResult.Em(
                        (int) em.em(),
                        em.basis(),
                        em.unreadable(),
                        em.example(),
                        em.unverified(),
                        em.lastCopy(),
                        em.unwritable() == CheckStopReplyDecoder.EmsDecoder.unwritableNullValue()
                                ? 0
                                : em.unwritable())));
        return new StopResult(outcome, reply.answer(), reply.held() == BooleanType.TRUE, List.copyOf(ems));
    }
}
