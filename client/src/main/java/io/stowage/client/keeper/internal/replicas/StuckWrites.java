package io.stowage.client.keeper.internal.replicas;

/**
 * Counts the queue's bytes in lanes whose writes lack working disks. A write that was sent cannot be given up, so these
 * may take only half of the queue. Each poll counts the oldest lanes first, which therefore keep their places.
 */
final class StuckWrites {
    static final String FULL = "its disks fail writes, and half of the queue already waits for such disks";

    private final ReplicaSettings settings;
    private long bytes;

    StuckWrites(final ReplicaSettings settings) {
        this.settings = settings;
    }

    void beginCount() {
        bytes = 0;
    }

    void count(final Lane lane) {
        bytes += lane.isStuck() ? lane.bytes() : 0;
    }

    boolean isFull() {
        return bytes >= settings.maxQueuedBytes / 2;
    }
}
