package io.stowage.client.keeper.internal.replicas;

import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The unfinished requests of one extent, in the order of the calls. Each starts when no earlier one conflicts with it. */
final class Lane {
    /** What a request counts for at least, which bounds their number. */
    private static final long MIN_BYTES = 16 << 10;

    final long id;
    final Recovery recovery;

    private final List<Request<?>> requests = new ArrayList<>(2);
    private long bytes;
    private long firstSent;
    private long lastSent;

    Lane(final ReplicaAccess access, final long id) {
        this.id = id;
        recovery = new Recovery(access, id, this::hasSent);
    }

    static long costOf(final Request<?> request) {
        return Math.max(MIN_BYTES, request.bytes());
    }

    long bytes() {
        return bytes;
    }

    boolean isEmpty() {
        return requests.isEmpty();
    }

    /** Returns the future of the oldest write, or null if there is none. */
    @Nullable
    CompletableFuture<?> firstWrite() {
        return requests.stream()
                .filter(Request::isWrite)
                .findFirst()
                .map(request -> request.future)
                .orElse(null);
    }

    boolean isStuck() {
        for (final Request<?> request : requests) {
            if (request.isWrite()) {
                return request.isStuck();
            }
        }
        return false;
    }

    boolean hasWriteBehind(final Request<?> first) {
        return requests.size() > 1
                && requests.stream().anyMatch(request -> request.isWrite() && !request.equals(first));
    }

    /** Offers the writes behind the running one in their order, until one is declined or must wait for a read. */
    void offerWritesBehind(final Request<?> first, final Predicate<ReplicaWrite> takes) {
        final List<Request<?>> reads = new ArrayList<>();
        for (final Request<?> request : requests) {
            if (request.hasEnded() || request.equals(first)) {
                continue;
            }
            if (!request.isWrite()) {
                reads.add(request);
            } else if (!(request instanceof ReplicaWrite write
                    && reads.stream().noneMatch(write::mustWaitFor)
                    && takes.test(write))) {
                return;
            }
        }
    }

    boolean hasUnansweredWrite() {
        return requests.stream().anyMatch(request -> request.isWrite() && !request.isAnswered());
    }

    void onDeleting() {
        requests.forEach(Request::onDeleting);
    }

    void add(final Request<?> request) {
        requests.add(request);
        bytes += costOf(request);
        startIfFree(requests.size() - 1);
    }

    private void startIfFree(final int index) {
        final Request<?> request = requests.get(index);
        if (!request.isQueued()) {
            return;
        }
        // Backwards, because a queued write usually conflicts with its neighbour.
        for (int i = index - 1; i >= 0; i--) {
            if (!requests.get(i).hasEnded() && request.mustWaitFor(requests.get(i))) {
                return;
            }
        }
        request.start();
    }

    void onSent(final long generation) {
        firstSent = firstSent == 0 ? generation : firstSent;
        lastSent = generation;
    }

    /** Returns whether a generation is that of a write in this lane. No such write overlaps a running read. */
    boolean hasSent(final long generation) {
        return firstSent != 0 && generation >= firstSent && generation <= lastSent;
    }

    /** Fails the requests that wait for a write which cannot finish. */
    void failQueued(final String reason) {
        for (final Request<?> request : requests) {
            if (request.isQueued()) {
                request.answerWith(request.failure(reason));
            }
        }
    }

    /** Advances the requests, and adds the completions of their futures to a queue. Returns the amount of work done. */
    int poll(final Queue<Runnable> completions) {
        int work = 0;
        boolean hasAnyEnded = false;
        // By index, because the transport may add a request.
        for (int i = 0; i < requests.size(); i++) {
            final Request<?> request = requests.get(i);
            final boolean wasQueued = request.isQueued();
            if (hasAnyEnded) {
                startIfFree(i);
            }
            // A write waits for the next poll, so that those which the completions cause can travel with it.
            work += wasQueued && !request.isQueued() && request.isWrite() ? 1 : request.poll(this);
            collect(request, completions);
            if (request.hasEnded()) {
                hasAnyEnded = true;
                bytes -= costOf(request);
            }
        }
        if (hasAnyEnded) {
            requests.removeIf(Request::hasEnded);
        }
        return work;
    }

    void failAll(final Exception cause, final Queue<Runnable> completions) {
        for (final Request<?> request : requests) {
            request.fail(cause);
            collect(request, completions);
        }
        requests.clear();
    }

    private static void collect(final Request<?> request, final Queue<Runnable> completions) {
        final Runnable completion = request.takeCompletion();
        if (completion != null) {
            completions.add(completion);
        }
    }
}
