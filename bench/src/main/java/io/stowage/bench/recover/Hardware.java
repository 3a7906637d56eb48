package io.stowage.bench.recover;

/** The speed of every disk and network card of a simulated cluster. */
enum Hardware {
    HARD_DISKS(200e6, 10_000),
    NVME(2_000e6, 100_000),
    SLOW_LINKS(2_000e6, 1_000);

    private final double diskBytesPerSecond;
    private final int linkMegabits;

    Hardware(final double diskBytesPerSecond, final int linkMegabits) {
        this.diskBytesPerSecond = diskBytesPerSecond;
        this.linkMegabits = linkMegabits;
    }

    /** Returns a disk's bandwidth, which its reads and writes share. */
    double diskBytesPerSecond() {
        return diskBytesPerSecond;
    }

    /** Returns the speed of a network card, as a node's probe reports it. */
    int linkMegabits() {
        return linkMegabits;
    }

    /** Returns the bandwidth of a network card in each direction. */
    double linkBytesPerSecond() {
        return linkMegabits * 1e6 / Byte.SIZE;
    }
}
