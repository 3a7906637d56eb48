package io.stowage.sim.protocol;

import io.stowage.sim.simulation.Segment;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The outstanding reservation requests of one extent manager, with the segments that the engine has granted for them.
 */
final class OpenRequests {
    /** One outstanding request, with its items and its grants. */
    static final class Request {
        private final List<RequestedItem> items;
        private final List<Segment> moved;
        private final List<Segment> granted = new ArrayList<>();
        private boolean isForgotten;

        private Request(final List<RequestedItem> items, final List<Segment> moved) {
            this.items = items;
            this.moved = moved;
        }

        static Request allocation(final List<RequestedItem> items) {
            return new Request(items, List.of());
        }

        static Request reposition(final List<Segment> moved) {
            return new Request(
                    moved.stream()
                            .map(segment -> new RequestedItem(segment.spaceClass(), segment.width()))
                            .toList(),
                    moved);
        }

        List<RequestedItem> items() {
            return items;
        }

        /** Returns the segments to be moved or rebuilt; empty for an allocation. */
        List<Segment> moved() {
            return moved;
        }

        /**
         * Returns whether the engine lost its state or removed the extent manager while this request was open, so that
         * it need not count the request's grants.
         */
        boolean isForgotten() {
            return isForgotten;
        }
    }

    private final InFlightGrants grants;
    private final Map<Long, Request> inFlight = new TreeMap<>();
    private final Map<Long, List<Segment>> deferred = new TreeMap<>();

    OpenRequests(final InFlightGrants grants) {
        this.grants = grants;
    }

    boolean isEmpty() {
        return inFlight.isEmpty();
    }

    void sent(final long correlationId, final Request request) {
        inFlight.put(correlationId, request);
    }

    /** Returns the request, or null if it has ended. */
    @Nullable
    Request find(final long correlationId) {
        return inFlight.get(correlationId);
    }

    void forEachGranted(final Consumer<Segment> consumer) {
        inFlight.values().forEach(each -> each.granted.forEach(consumer));
    }

    /**
     * Records the segments granted to an open request, as space that the engine must count although it is not yet in
     * the extent table. Does nothing if the request has ended.
     */
    void granted(final long correlationId, final List<Segment> segments) {
        final Request open = inFlight.get(correlationId);
        if (open != null) {
            open.granted.addAll(segments);
            segments.forEach(grants::add);
        }
    }

    /**
     * Marks the grants of all open requests as discarded by the engine, so that the checks no longer expect it to count
     * them.
     */
    void markForgotten() {
        deferred.values().forEach(segments -> segments.forEach(segment -> segment.forgotten(true)));
        for (final Request open : inFlight.values()) {
            open.granted.forEach(grants::ended);
            open.granted.clear();
            open.isForgotten = true;
        }
    }

    void defer(final long correlationId, final List<Segment> segments) {
        deferred.put(correlationId, segments);
    }

    /**
     * Returns the correlation ID of the oldest request whose grant the application has yet to accept or reject, or 0 if
     * there is none.
     */
    long oldestDeferred() {
        return deferred.isEmpty() ? 0 : deferred.keySet().iterator().next();
    }

    List<Segment> takeDeferred(final long correlationId) {
        final List<Segment> segments = deferred.remove(correlationId);
        return segments == null ? List.of() : segments;
    }

    /**
     * Removes an open request, and subtracts its segments from the space that is granted but not yet in an extent
     * table.
     */
    void end(final long correlationId) {
        final Request ended = inFlight.remove(correlationId);
        if (ended != null) {
            ended.granted.forEach(grants::ended);
        }
    }

    /** Ends all requests, when the client no longer waits for their replies. */
    void endAll() {
        List.copyOf(inFlight.keySet()).forEach(this::end);
        deferred.clear();
    }
}
