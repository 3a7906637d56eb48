package io.stowage.server.cluster.join;

import io.stowage.server.lifecycle.ResourceStack;
import io.stowage.server.snapshot.StorageStatus;

/** The part of a member that votes and records the log, as {@link JoinGate} and {@link PeerObserver} see it. */
public interface Participant {
    /** Starts the archive, the consensus module and whatever needs them. Called at most once. */
    void start(ResourceStack opened);

    /** Stops the member. */
    void fail(Throwable cause);

    /** Prompts the member to take its next step, because something has changed. Does not block or allocate. */
    void onObservation();

    StorageStatus storage();

    int featureLevel();

    long commitPosition();

    /** Returns the log position that the service has reached. */
    long appliedPosition();
}
