package io.stowage.bench.replay;

/** The mix of commands in a journal after the fleet's setup. */
public enum Mix {
    /** Keepalives from all chunks in rotation, as in an idle cluster. */
    KEEPALIVES(1, 0),

    /** Alternating reservations and frees of a three-replica extent. */
    RESERVATIONS(0, 1),

    /** Three keepalives per reservation or free. */
    MIXED(3, 1);

    final int keepalives;
    final int reservations;

    Mix(final int keepalives, final int reservations) {
        this.keepalives = keepalives;
        this.reservations = reservations;
    }
}
