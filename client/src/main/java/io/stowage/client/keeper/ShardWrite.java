package io.stowage.client.keeper;

/**
 * The application's turn to write an erasure-coded extent, from {@link Replicas#beginShardWrite}. It takes the place of
 * an {@link ExtentWrite}. Like the keeper, it is not thread-safe.
 */
public interface ShardWrite extends AutoCloseable {
    /** {@return the extent, as the table had it when the turn began} */
    Extent extent();

    /** {@return the generation to store with the shards, which no other write has} */
    long generation();

    /** {@return the fencing token for this write's requests} */
    FencingToken token();

    /** Ends the turn, under the rules of {@link ExtentWrite#close}. */
    @Override
    void close();
}
