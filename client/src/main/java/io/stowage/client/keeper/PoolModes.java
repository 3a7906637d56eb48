package io.stowage.client.keeper;

import io.stowage.codecs.DrainMode;
import org.agrona.collections.Int2ObjectHashMap;

/** The tiering modes of each pool. Below feature level 4 the server has one mode for all pools. */
final class PoolModes {
    record Modes(DrainMode drain, boolean mayElevate) {}

    private static final Modes UNKNOWN = new Modes(DrainMode.OFF, false);

    private final Int2ObjectHashMap<Modes> byPool = new Int2ObjectHashMap<>();
    private Modes clusterModes = UNKNOWN;

    void onClusterModes(final Modes modes) {
        clusterModes = modes;
    }

    void onPoolModes(final int pool, final Modes modes) {
        byPool.put(pool, modes);
    }

    Modes of(final int pool) {
        return byPool.isEmpty() ? clusterModes : byPool.getOrDefault(pool, UNKNOWN);
    }
}
