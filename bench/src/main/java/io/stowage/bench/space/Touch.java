package io.stowage.bench.space;

/** Selects the chunks that a benchmark's commands access. */
public enum Touch {
    /** The same 64 chunks in any cluster, so that the working set has a constant size. */
    SAME,
    /** All chunks in random order, which mostly misses the CPU caches in a large cluster. */
    ALL;

    /** The number of chunks that {@link #SAME} accesses. */
    static final int SAME_CHUNKS = 64;
}
