package io.stowage.client.space;

/**
 * The callbacks by which the {@link RepositionQueue} reports the progress of a move to the picker that chose it. The
 * last call is either {@link #onEnded} or {@link #onDropped}.
 */
interface Pick {
    /**
     * Returns whether the move was withdrawn while its request was in flight, so that it should not wait for a slot.
     */
    boolean isWithdrawn();

    void onGranted();

    void onEnded(boolean succeeded);

    /** Called if the move was refused or withdrawn, and never ran. */
    void onDropped();
}
