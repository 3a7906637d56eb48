package io.stowage.server.cluster.service;

import io.stowage.engine.Engine;
import io.stowage.server.cluster.ClusterMemberContext;
import io.stowage.server.host.DiskNotice;
import java.io.File;
import java.util.concurrent.TimeUnit;

/** Watches the free space of a member's disk, also after its journal has ended for the lack of it. Belongs to the service's thread. */
final class MemberDisk {
    private static final long LOOK_INTERVAL_NS = TimeUnit.SECONDS.toNanos(1);

    private final File directory;
    private final long neededBytes;
    private final DiskNotice notice;
    private long nextLookNs = System.nanoTime();
    private boolean isFull;

    MemberDisk(final ClusterMemberContext ctx, final Engine engine) {
        directory = ctx.directory().toFile();
        neededBytes = ctx.journal().minFreeBytes();
        notice = new DiskNotice(engine, ctx.memberId(), ctx.directory(), neededBytes);
    }

    /** Gives 1 where the disk has become full, or has room again. */
    int work(final long nowNs) {
        if (nowNs - nextLookNs < 0) {
            return 0;
        }
        nextLookNs = nowNs + LOOK_INTERVAL_NS;
        final long freeBytes = directory.getUsableSpace();
        final boolean wasFull = isFull;
        isFull = freeBytes < neededBytes;
        notice.tell(!isFull, freeBytes);
        return isFull == wasFull ? 0 : 1;
    }

    boolean isFull() {
        return isFull;
    }
}
