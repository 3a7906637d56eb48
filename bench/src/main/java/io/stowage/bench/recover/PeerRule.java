package io.stowage.bench.recover;

/**
 * Simplified models of how other systems schedule repairs. They use the scenario's limit on concurrent copies per
 * chunk.
 */
enum PeerRule {
    /** Scans the queue periodically, and picks a random source below its limit and a random destination. */
    HDFS,

    /** Like HDFS, but picks the least busy source, and assigns it up to twice as many copies as it can run. */
    OZONE,

    /** Reserves a slot on the first source, and holds it while waiting for the destination. */
    CEPH
}
