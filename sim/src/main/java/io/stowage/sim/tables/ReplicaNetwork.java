package io.stowage.sim.tables;

import io.stowage.client.keeper.DirectCopy;
import io.stowage.client.keeper.SegmentReply;
import io.stowage.client.keeper.SegmentRequest;
import io.stowage.client.keeper.SegmentRequest.Operation;
import java.io.IOException;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntFunction;

/**
 * Carries requests to the daemons and replies back. Any request may be lost, arrive late or twice, or reach a daemon that
 * has started since.
 */
final class ReplicaNetwork {
    /** Messages are delivered, and the managers polled, this often in each tick. */
    static final int ROUNDS_PER_TICK = 4;

    private static final int ROUND_MS = History.TICK_MS / ROUNDS_PER_TICK;
    private static final int LATEST_MS = 30_000;

    private record Message(long round, long number, Runnable arrival) {}

    private final History history;
    private final Queue<Message> messages =
            new PriorityQueue<>(Comparator.comparingLong(Message::round).thenComparingLong(Message::number));
    private final IntFunction<ReplicaDaemon> daemons;
    private final boolean copiesDirectly;
    private final int maxDelayRounds;

    /** One in this many messages has each kind of fault; 0 for none. */
    private int faultOdds;

    private long round;
    private long sent;

    ReplicaNetwork(final History history, final IntFunction<ReplicaDaemon> daemons) {
        this.history = history;
        this.daemons = daemons;
        copiesDirectly = history.oneIn(2);
        maxDelayRounds = history.pick(List.of(1, 3, 6));
        faultOdds = history.pick(List.of(1_000, 200, 80, 30));
    }

    void endFaults() {
        faultOdds = 0;
    }

    boolean isEmpty() {
        return messages.isEmpty();
    }

    CompletableFuture<SegmentReply> send(final ReplicaDaemon daemon, final SegmentRequest request) {
        final CompletableFuture<SegmentReply> reply = new CompletableFuture<>();
        final Runnable arrival = () -> arrive(daemon, request, reply);
        if (!daemon.disk.isUp(history.nowMs) || occurs("request lost")) {
            mayReset(reply);
        } else if (occurs("request late")) {
            after(lateMs(), arrival);
            mayReset(reply);
        } else {
            after(0, arrival);
            if (occurs("request duplicated")
                    || (isUnconditional(request)
                            && faultOdds > 0
                            && history.oneIn(8)
                            && history.injects("copy step or deletion duplicated"))) {
                after(lateMs(), arrival);
            }
        }
        return reply;
    }

    /** Returns the future of a request that cannot reach its daemon. */
    CompletableFuture<SegmentReply> lose() {
        final CompletableFuture<SegmentReply> reply = new CompletableFuture<>();
        mayReset(reply);
        return reply;
    }

    /** These requests are rare, and no generation protects against their repetition. */
    private static boolean isUnconditional(final SegmentRequest request) {
        return request.expectedGeneration() == 0
                && (request.operation() == Operation.CREATE
                        || request.operation() == Operation.WRITE
                        || request.operation() == Operation.COPY
                        || request.operation() == Operation.DELETE);
    }

    private int lateMs() {
        return history.random.nextInt(history.pick(List.of(100, 500, 4_000, LATEST_MS)));
    }

    private void arrive(
            final ReplicaDaemon daemon, final SegmentRequest request, final CompletableFuture<SegmentReply> reply) {
        if (!daemon.disk.isUp(history.nowMs)) {
            mayReset(reply);
            return;
        }
        if (history.nowMs < daemon.hangsUntilMs) {
            after(History.TICK_MS * 5, () -> arrive(daemon, request, reply));
            return;
        }
        if (reply.isDone()) {
            history.count("request served after its end");
        }
        if (copiesDirectly && request.operation() == Operation.COPY) {
            copy(daemon, request, reply);
            return;
        }
        try {
            final SegmentReply answer = daemon.serve(request);
            history.count("reply " + answer.status());
            if (occurs("reply lost")) {
                mayReset(reply);
            } else {
                after(occurs("reply late") ? lateMs() : 0, () -> reply.complete(answer));
            }
        } catch (final IOException failure) {
            after(0, () -> reply.completeExceptionally(failure));
        }
    }

    /** The read and the write are messages too, so each of them can be late or repeated. */
    private void copy(
            final ReplicaDaemon daemon, final SegmentRequest request, final CompletableFuture<SegmentReply> reply) {
        history.count("direct copy");
        final CompletableFuture<?> _ = DirectCopy.serve(
                        request, (source, read) -> send(daemons.apply(source.id()), read), write -> send(daemon, write))
                .handle((answer, failure) ->
                        failure == null ? reply.complete(answer) : reply.completeExceptionally(failure));
    }

    /** Either the sender learns that its connection has failed, or it has to time out. */
    private void mayReset(final CompletableFuture<SegmentReply> reply) {
        if (history.oneIn(2)) {
            after(0, () -> reply.completeExceptionally(new IOException("the connection was reset")));
        }
    }

    private boolean occurs(final String fault) {
        return faultOdds > 0 && history.oneIn(faultOdds) && history.injects(fault);
    }

    /** Each message has a random delay besides, so that it may overtake others. */
    private void after(final int delayMs, final Runnable arrival) {
        messages.add(new Message(round + delayMs / ROUND_MS + history.random.nextInt(maxDelayRounds), ++sent, arrival));
    }

    void runRound() {
        round++;
        while (!messages.isEmpty() && messages.element().round <= round) {
            messages.remove().arrival.run();
        }
    }
}
