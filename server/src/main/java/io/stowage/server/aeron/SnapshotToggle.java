package io.stowage.server.aeron;

import io.aeron.cluster.ClusterControl.ToggleState;
import io.stowage.engine.state.FeatureLevel;
import org.agrona.concurrent.status.AtomicCounter;

/** Requests a snapshot through the leader's control toggle, which is neutral again when the leader has finished it. */
public final class SnapshotToggle {
    /** Asks for a snapshot in the background. A consensus module that is not suspended ignores this value. */
    public static final long IN_BACKGROUND = ToggleState.RESUME.code();

    private SnapshotToggle() {}

    /** Returns false if the member does not lead, or if another snapshot is in progress. */
    public static boolean request(final AtomicCounter toggle, final int featureLevel) {
        // Members of earlier releases know only Aeron's own snapshot, which pauses all clients.
        return toggle.compareAndSet(
                ToggleState.NEUTRAL.code(),
                featureLevel >= FeatureLevel.V0_9 ? IN_BACKGROUND : ToggleState.SNAPSHOT.code());
    }

    public static boolean isInProgress(final AtomicCounter toggle) {
        final long state = toggle.get();
        return state == IN_BACKGROUND || state == ToggleState.SNAPSHOT.code();
    }
}
