package io.stowage.probe;

/** What {@link DiskSpeedProbe} asks of a disk, in this order. */
public enum Workload {
    /** Fills the file with blocks of 1 MiB, one at a time. */
    SEQUENTIAL_WRITE(true, true, 1 << 20, 1),
    /** Reads blocks of 1 MiB, eight at a time: bandwidth. */
    SEQUENTIAL_READ(false, true, 1 << 20, 8),
    /** Reads 4 KiB, one at a time: latency. */
    RANDOM_READ(false, false, 4096, 1),
    /** Reads 4 KiB, 32 at a time: operations a second. */
    RANDOM_READ_QUEUED(false, false, 4096, 32),
    /** Overwrites 4 KiB, one at a time. */
    RANDOM_WRITE(true, false, 4096, 1),
    /** Overwrites 4 KiB, 32 at a time. */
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

    /** Whether it writes; else it reads. */
    public boolean writes() {
        return writes;
    }

    /** Whether it goes through the file in order; else at random. */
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
