package io.stowage.client.keeper.internal.replicas;

import io.stowage.client.keeper.Extent;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Gets one {@link ReplicaWrite} the replicas that it needs: enough of them, and under a survival rule in two failure
 * domains.
 *
 * <p>If the second domain misses the write, the write is repeated. Then that replica becomes stale, and the write waits
 * for its rebuild. The number of replicas is never waived, but the second domain is: at once in an outage that the
 * server knows of, and otherwise when the domain has held up writes for too long.
 */
final class WriteQuorum {
    static final String SECOND_DOMAIN = "the survival rule needs a replica in a second failure domain";

    /** Longer than the server needs to notice a dead chunk, and short enough for a write's default timeout. */
    private static final long REPLACED_AFTER_NS = TimeUnit.SECONDS.toNanos(30);

    private static final long MAX_DOMAIN_WAIT_NS = TimeUnit.SECONDS.toNanos(20);

    private final Quorums quorums;
    private final long id;

    /** The current replicas when this write last saw them span two domains. Without any, it has no second one to keep. */
    private List<Integer> spread = List.of();

    /** The chunks that have carried out the last attempt. */
    private List<Integer> matched = List.of();

    /** The chunks without which the last attempt had too few replicas, and which have been failing for long. */
    private List<Integer> failing = List.of();

    private @Nullable Long failingSinceNs;
    private @Nullable Long waitingSinceNs;
    private int awaitedChunk;

    WriteQuorum(final Quorums quorums, final long id) {
        this.quorums = quorums;
        this.id = id;
    }

    /** Asks for the rebuild that the next attempt needs, if any. Returns whether that attempt must wait for it. */
    boolean awaitsSecondDomain(final Extent extent) {
        final List<Integer> lacking = lacking(observe(extent));
        final boolean waits = !lacking.isEmpty() && mayWaitFor(lacking.getFirst());
        await(waits ? lacking.getFirst() : quorums.toReplace(extent, failing));
        return waits;
    }

    /** Notes an attempt that has reached too few replicas. */
    void onTooFew(final Extent asked, final List<Integer> missed) {
        onAnswers(asked, missed);
        final List<Integer> found = new ArrayList<>();
        for (final int chunk : missed) {
            if (countFailure(chunk) >= REPLACED_AFTER_NS) {
                found.add(chunk);
            }
        }
        failing = found;
    }

    /** Notes an attempt that has reached enough replicas. Returns whether to repeat it, instead of marking the others. */
    boolean repeatsForSecondDomain(final Extent asked, final List<Integer> missed) {
        onAnswers(asked, missed);
        failing = List.of();
        boolean repeats = false;
        for (final int chunk : lacking(matched)) {
            repeats |= missed.contains(chunk) && countFailure(chunk) < quorums.link.settings.replyTimeoutNs;
        }
        return repeats;
    }

    /** Returns whether the replicas that have stored the last attempt suffice for the survival rule, or must do. */
    boolean mayAcknowledge() {
        final List<Integer> lacking = lacking(matched);
        if (lacking.isEmpty()) {
            return true;
        }
        if (mayWaitFor(lacking.getFirst())) {
            await(lacking.getFirst());
            return false;
        }
        quorums.reportOneDomain(id, lacking.getFirst());
        return true;
    }

    void onEnded() {
        await(0);
    }

    private void onAnswers(final Extent asked, final List<Integer> missed) {
        matched =
                observe(asked).stream().filter(chunk -> !missed.contains(chunk)).toList();
        if (failingSinceNs != null) {
            matched.forEach(quorums.delays::onAnswered);
        }
    }

    /** Returns an entry's current replicas. */
    private List<Integer> observe(final Extent extent) {
        final List<Integer> current = extent.currentChunks();
        if (quorums.spansDomains(current)) {
            spread = current;
        }
        return current;
    }

    private List<Integer> lacking(final List<Integer> kept) {
        return quorums.inSecondDomain(spread, kept);
    }

    /** Returns for how long the chunk has been failing. */
    private long countFailure(final int chunk) {
        final long nowNs = quorums.link.calls.runningNs();
        failingSinceNs = Objects.requireNonNullElse(failingSinceNs, nowNs);
        return quorums.delays.onFailed(chunk, failingSinceNs, nowNs);
    }

    private boolean mayWaitFor(final int chunk) {
        final long nowNs = quorums.link.calls.runningNs();
        waitingSinceNs = Objects.requireNonNullElse(waitingSinceNs, nowNs);
        // The repetitions before the wait, and the attempt after it, must fit into the timeout too.
        final long limitNs = Math.min(MAX_DOMAIN_WAIT_NS, quorums.link.settings.timeoutNs / 3);
        return quorums.delays.onWaiting(quorums.domainOf(chunk), waitingSinceNs, nowNs) < limitNs;
    }

    private void await(final int chunk) {
        if (chunk != awaitedChunk) {
            awaitedChunk = chunk;
            quorums.rebuilds.set(id, chunk);
        }
    }
}
