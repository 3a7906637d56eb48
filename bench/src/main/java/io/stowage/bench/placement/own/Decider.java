package io.stowage.bench.placement.own;

/** Makes decisions for as long as they are timed. */
interface Decider extends AutoCloseable {
    /** Makes some decisions. */
    int decide(int count);

    /** Has none of them count any more, off the clock. */
    void forget();

    @Override
    void close();
}
