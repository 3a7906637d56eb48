package io.stowage.bench.load;

/**
 * Who asks for how much.
 *
 * @param clients each of which waits for its answer before it asks again.
 * @param extents of a request.
 */
public record Demand(int clients, int extents) {
    /** Whether a request is for one extent, as a call of the keeper is. */
    public boolean isSingle() {
        return extents == 1;
    }

    /** For people. */
    public String text() {
        return clients + (clients == 1 ? " client x " : " clients x ") + extents;
    }
}
