package io.stowage.bench.endurance;

import io.stowage.bench.fleet.Coding;
import io.stowage.bench.fleet.Sessions;
import io.stowage.codecs.Role;
import io.stowage.codecs.Tier;
import io.stowage.codecs.wire.KeepAliveWriter;
import io.stowage.engine.local.LocalEngine;
import io.stowage.engine.local.Sender;
import java.util.SplittableRandom;

/**
 * A simulated chunk that sends keepalives with random usage. It sometimes restarts, reports part of its capacity as
 * failed, or sends an outdated fence (the log position that dates its measurement).
 */
final class BusyChunk {
    static final long CAPACITY_BYTES = 512L << 30;
    static final long PERFORMANCE_BYTES = 256L << 30;

    private static final int NO_FENCE = -1;
    private static final int MAX_BLOCKS = 1 << 15;
    private static final int ODDS = 10_000;
    private static final int RESTARTS = 5;
    private static final int FAILURES = 20;
    private static final int LATE_FENCES = 2_000;

    private final LocalEngine local;
    private final SplittableRandom random;
    private final Sender sender;
    private final long[] used = new long[4];
    private long fence = NO_FENCE;
    private long olderFence = NO_FENCE;
    private long failedBytes;

    BusyChunk(final LocalEngine local, final SplittableRandom random, final int id) {
        this.local = local;
        this.random = random;
        sender = new Sender(Role.CHUNK, id, 0, Sessions.ofChunk(id, 0));
        restart();
    }

    private void restart() {
        sender.restart(Sessions.ofChunk(sender.id(), sender.incarnation() + 1));
        fence = NO_FENCE;
        olderFence = NO_FENCE;
    }

    void step() {
        final int roll = random.nextInt(ODDS);
        if (roll < RESTARTS) {
            restart();
        } else if (roll < RESTARTS + FAILURES) {
            failedBytes = failedBytes == 0 ? CAPACITY_BYTES / 4 : 0;
        }
        for (int i = 0; i < used.length; i++) {
            used[i] = random.nextInt(MAX_BLOCKS) * Coding.THIN_BLOCK_BYTES;
        }
        keepAlive(random.nextInt(ODDS) < LATE_FENCES ? olderFence : fence);
    }

    /**
     * Resets the simulated failed capacity to 0, and sends three keepalives, after which the engine treats the chunk's
     * reported usage as including all its segments.
     */
    void settle() {
        failedBytes = 0;
        for (int i = 0; i < 3; i++) {
            keepAlive(fence);
        }
    }

    private void keepAlive(final long returned) {
        final KeepAliveWriter alive = local.keepAlive(sender, returned);
        alive.tier(Tier.CAPACITY, CAPACITY_BYTES)
                .failed(failedBytes)
                .thinUsedNormal(used[0])
                .thinUsedPrioritized(used[1]);
        alive.tier(Tier.PERFORMANCE, PERFORMANCE_BYTES).thinUsedNormal(used[2]).thinUsedPrioritized(used[3]);
        local.require(local.submit(alive.encodedLength()));
        olderFence = fence;
        fence = local.fence();
    }

    /** Returns the thin bytes last reported for a tier. */
    long used(final Tier tier) {
        final int first = tier == Tier.CAPACITY ? 0 : 2;
        return used[first] + used[first + 1];
    }
}
