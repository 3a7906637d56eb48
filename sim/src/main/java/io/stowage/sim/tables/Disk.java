package io.stowage.sim.tables;

import io.stowage.client.keeper.Extent;
import io.stowage.client.keeper.ExtentKind;
import io.stowage.codecs.Tier;
import java.util.LinkedHashMap;
import java.util.Map;

/** A disk and its daemon. Content is modelled apart from generations, so a segment can look current and be wrong. */
final class Disk {
    /** The content of an empty segment, or of one that was decoded from shards that do not belong together. */
    static final long GARBAGE = -1;

    record Name(long extent, Tier tier) {
        static Name of(final Extent extent) {
            return new Name(extent.id(), extent.kind().tier());
        }
    }

    /**
     * A segment file.
     *
     * @param write the serial number of the write whose data it has. Each write replaces the whole extent.
     * @param shard its index in an erasure code; 0 for a replica.
     * @param needed how many different shards a read needs.
     */
    record Content(long generation, long write, int shard, int needed) {
        static final Content NONE = new Content(0, GARBAGE, 0, 1);

        static Content of(final long generation, final long write, final ExtentKind kind, final int index) {
            return new Content(generation, write, kind.dataShards() == 0 ? 0 : index, Math.max(1, kind.dataShards()));
        }

        boolean fits(final Extent extent, final int chunk) {
            return needed == 1 || shard == extent.indexOf(chunk);
        }
    }

    final int chunk;
    final int node;
    Map<Name, Content> files = new LinkedHashMap<>();
    Map<Name, Content> snapshot = new LinkedHashMap<>();
    long incarnation = 1;
    long fence = -1;
    /** The highest fencing epoch of a keeper. */
    long epoch;

    long upFromMs;
    boolean isDraining;

    /** Until this time, the daemon acknowledges changes that it does not keep. */
    long dropsUntilMs;

    Disk(final int chunk, final int node, final long nowMs) {
        this.chunk = chunk;
        this.node = node;
        upFromMs = nowMs;
    }

    Content read(final Name name) {
        return files.getOrDefault(name, Content.NONE);
    }

    boolean isUp(final long sinceMs) {
        return upFromMs <= sinceMs;
    }

    boolean isGone() {
        return upFromMs == Long.MAX_VALUE;
    }

    void stopUntil(final long timeMs) {
        upFromMs = Math.max(upFromMs, timeMs);
        incarnation++;
        fence = -1;
    }
}
