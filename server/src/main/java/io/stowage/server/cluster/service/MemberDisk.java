package io.stowage.server.cluster.service;

import io.stowage.engine.Engine;
import io.stowage.server.cluster.config.ClusterMemberContext;
import io.stowage.server.host.FullDiskReporter;
import java.io.File;
import java.util.concurrent.TimeUnit;

/**
 * Monitors the free space on a member's disk, even while its journal is suspended for lack of space. Confined to the
 * service thread.
 */
final class MemberDisk {
    private static final long CHECK_INTERVAL_NS = TimeUnit.SECONDS.toNanos(1);

    private final File directory;
    private final long neededBytes;
    private final FullDiskReporter reporter;
    private long nextCheckNs = System.nanoTime();
    private boolean isFull;

    MemberDisk(final ClusterMemberContext ctx, final Engine engine) {
        directory = ctx.directory().toFile();
        neededBytes = ctx.journal().minFreeBytes();
        reporter = new FullDiskReporter(engine, ctx.memberId(), ctx.directory(), neededBytes);
    }

    /**
     * Checks the free space once a second. Returns 1 if it has just crossed the configured minimum in either direction,
     * otherwise 0.
     */
    int work(final long nowNs) {
        if (nowNs - nextCheckNs < 0) {
            return 0;
        }
        nextCheckNs = nowNs + CHECK_INTERVAL_NS;
        final long freeBytes = directory.getUsableSpace();
        final boolean wasFull = isFull;
        isFull = freeBytes < neededBytes;
        reporter.report(!isFull, freeBytes);
        return isFull == wasFull ? 0 : 1;
    }

    boolean isFull() {
        return isFull;
    }
}
