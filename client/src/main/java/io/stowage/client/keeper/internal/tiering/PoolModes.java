package io.stowage.client.keeper.internal.tiering;

import io.stowage.codecs.DrainMode;
import org.agrona.collections.Int2ObjectHashMap;

/**
 * Stores each pool's modes from the server: how aggressively data moves down to the CAPACITY tier, and whether it may
 * move up. Below feature level 4, all pools have the same modes.
 */
@SuppressWarnings("doclint:missing")
public final class PoolModes {
    public record Modes(DrainMode drain, boolean mayElevate) {}

    private static final Modes UNKNOWN = new Modes(DrainMode.OFF, false);

    private final Int2ObjectHashMap<Modes> byPool = new Int2ObjectHashMap<>();
    private Modes clusterModes = UNKNOWN;

    public void onClusterModes(final Modes modes) {
        clusterModes = modes;
    }

    public void onPoolModes(final int pool, final Modes modes) {
        byPool.put(pool, modes);
    }

    Modes of(final int pool) {
        return byPool.isEmpty() ? clusterModes : byPool.getOrDefault(pool, UNKNOWN);
    }
}
