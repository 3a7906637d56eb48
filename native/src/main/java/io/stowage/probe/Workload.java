package io.stowage.probe;

/** The I/O patterns that {@link DiskSpeedProbe} runs, in this order. */
public enum Workload {
    /** Fills the file with blocks of 1 MiB, one at a time. */
    SEQUENTIAL_WRITE(true, true, 1 << 20, 1),
    /** Measures bandwidth with 1 MiB reads at queue depth 8. */
    SEQUENTIAL_READ(false, true, 1 << 20, 8),
    /** Measures latency with 4 KiB reads at queue depth 1. */
    RANDOM_READ(false, false, 4096, 1),
    /** Measures IOPS with 4 KiB reads at queue depth 32. */
    RANDOM_READ_QUEUED(false, false, 4096, 32),
    /** Overwrites 4 KiB blocks at queue depth 1. */
    RANDOM_WRITE(true, false, 4096, 1),
    /** Overwrites 4 KiB blocks at queue depth 32. */
    RANDOM_WRITE_QUEUED(true, false, 4096, 32);

    /** The longest block of any workload. */
    static final int BLOCK_BYTES_MAX = 1 << 20;
    /** The deepest queue of any workload. */
    static final int QUEUE_DEPTH_MAX = 32;

    private final boolean writes;
    private final boolean sequential;
    private final int blockBytes;
    private final int queueDepth;

    Workload(final boolean writes, final boolean sequential, final int blockBytes, final int queueDepth) {
        this.writes = writes;
        this.sequential = sequential;
        this.blockBytes = blockBytes;
        this.queueDepth = queueDepth;
    }

    /** Returns true for a write workload and false for a read workload. */
    public boolean writes() {
        return writes;
    }

    /** Returns true for sequential access and false for random access. */
    public boolean isSequential() {
        return sequential;
    }

    int blockBytes() {
        return blockBytes;
    }

    int queueDepth() {
        return queueDepth;
    }
}
