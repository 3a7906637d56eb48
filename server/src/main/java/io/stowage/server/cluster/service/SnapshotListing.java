package io.stowage.server.cluster.service;

import io.aeron.cluster.ClusterControl;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.RecordingLog;
import io.stowage.server.aeron.AeronSnapshot;
import io.stowage.server.aeron.LeaderPacing;
import io.stowage.server.aeron.SnapshotToggle;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The steps of a snapshot that only the consensus module's thread may take. A leader appends the entry that starts it.
 * Each member lists its finished recordings in {@code recording.log}; until then, nothing takes them for a snapshot.
 */
public final class SnapshotListing {
    private static final long NONE = -1;

    private record Recorded(
            AeronSnapshot state, long servicePart, long modulePart, CompletableFuture<Boolean> isListed) {}

    private final LeaderPacing pacing;
    private long requestedPosition = NONE;
    private volatile long endedPosition = NONE;
    private volatile @Nullable Recorded recorded;

    public SnapshotListing(final LeaderPacing pacing) {
        this.pacing = pacing;
    }

    /** Hands over the recordings, from any thread. The result is false if one of Aeron's snapshots has overtaken them. */
    CompletableFuture<Boolean> list(final AeronSnapshot state, final long servicePart, final long modulePart) {
        final CompletableFuture<Boolean> isListed = new CompletableFuture<>();
        recorded = new Recorded(state, servicePart, modulePart, isListed);
        return isListed;
    }

    /** Reports from any thread that the snapshot at a position has succeeded or failed. */
    void onEnded(final long position) {
        endedPosition = position;
    }

    /** Call after each duty cycle of the module. */
    public void onCycle(final ConsensusModule.Context module) {
        if (module.moduleStateCounter().getPlain() != ConsensusModule.State.ACTIVE.code()) {
            return;
        }
        final Recorded finished = recorded;
        if (finished != null) {
            recorded = null;
            finished.isListed.completeAsync(() -> append(module, finished), Runnable::run);
        }
        if (module.controlToggleCounter().get() != SnapshotToggle.IN_BACKGROUND) {
            // An election clears the request.
            requestedPosition = NONE;
        } else if (requestedPosition < 0) {
            requestedPosition = pacing.appendSnapshotEntry(module);
        } else if (endedPosition >= requestedPosition) {
            requestedPosition = NONE;
            ClusterControl.ToggleState.reset(module.controlToggleCounter());
        }
    }

    private static boolean append(final ConsensusModule.Context module, final Recorded parts) {
        final RecordingLog index = module.recordingLog();
        final AeronSnapshot state = parts.state;
        final RecordingLog.Entry newest = index.getLatestSnapshot(ConsensusModule.Configuration.SERVICE_ID);
        // Retention deletes unlisted recordings that precede a listed one.
        if (newest != null && (newest.logPosition >= state.position() || newest.recordingId > parts.servicePart)) {
            return false;
        }
        final long termBase = index.getTermEntry(state.term()).termBaseLogPosition;
        index.appendSnapshot(parts.servicePart, state.term(), termBase, state.position(), state.timeMs(), 0);
        index.appendSnapshot(
                parts.modulePart,
                state.term(),
                termBase,
                state.position(),
                state.timeMs(),
                ConsensusModule.Configuration.SERVICE_ID);
        module.snapshotCounter().incrementRelease();
        return true;
    }
}
