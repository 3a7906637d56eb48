package io.stowage.bench.load;

/**
 * The shape of a closed-loop workload.
 *
 * @param clients the number of clients, each with one request in flight.
 * @param extents the extents per request.
 */
public record Demand(int clients, int extents) {
    /** Returns whether each request is for one extent. */
    public boolean isSingle() {
        return extents == 1;
    }

    /** Returns a label such as "8 clients x 64". */
    public String text() {
        return clients + (clients == 1 ? " client x " : " clients x ") + extents;
    }
}
