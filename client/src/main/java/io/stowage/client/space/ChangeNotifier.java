package io.stowage.client.space;

import io.stowage.codecs.DrainMode;
import io.stowage.codecs.MigrateStrategy;

/**
 * Notifies the listener of data movement modes, tier usage, capabilities and topology versions, but only when they
 * differ from the values last passed to it.
 */
final class ChangeNotifier {
    private final ExtentListener listener;
    private long performanceLoadPpm = -1;
    private long topologyVersion = -1;
    private long nodeMapVersion = -1;
    private MigrateStrategy migrate = MigrateStrategy.NULL_VAL;
    private DrainMode drain = DrainMode.NULL_VAL;
    private boolean elevate;
    private long capabilities;
    private long chunkCapabilities;

    ChangeNotifier(final ExtentListener listener) {
        this.listener = listener;
    }

    void topology(final long newTopologyVersion, final long newNodeMapVersion) {
        if (newTopologyVersion != topologyVersion || newNodeMapVersion != nodeMapVersion) {
            topologyVersion = newTopologyVersion;
            nodeMapVersion = newNodeMapVersion;
            listener.onTopology(newTopologyVersion, newNodeMapVersion);
        }
    }

    void capabilities(final long enabled) {
        if (enabled != capabilities) {
            capabilities = enabled;
            listener.onCapabilities(enabled);
        }
    }

    void chunkCapabilities(final long enabled) {
        if (enabled != chunkCapabilities) {
            chunkCapabilities = enabled;
            listener.onChunkCapabilities(enabled);
        }
    }

    void performanceLoad(final long loadPpm) {
        if (loadPpm != performanceLoadPpm) {
            performanceLoadPpm = loadPpm;
            listener.onPerformanceLoad(loadPpm);
        }
    }

    void modes(final MigrateStrategy newMigrate, final DrainMode newDrain, final boolean newElevate) {
        if (newMigrate != migrate || newDrain != drain || newElevate != elevate) {
            migrate = newMigrate;
            drain = newDrain;
            elevate = newElevate;
            listener.onModes(newMigrate, newDrain, newElevate);
        }
    }
}
