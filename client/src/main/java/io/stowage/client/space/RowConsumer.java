package io.stowage.client.space;

/** A callback for iterating over a ledger's segment and byte totals, one chunk and space class at a time. */
@FunctionalInterface
interface RowConsumer {
    /**
     * Receives the totals of one chunk and space class.
     *
     * @param chunk the chunk id.
     * @param spaceClass the {@link SpaceClass} number.
     * @param segments the number of stored segments.
     * @param bytes their total nominal size.
     * @param rxSegments the number of incoming copies (reserved reposition destinations).
     * @param rxBytes their total nominal size.
     */
    void accept(int chunk, int spaceClass, long segments, long bytes, long rxSegments, long rxBytes);
}
