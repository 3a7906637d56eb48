package io.stowage.client.space;

/**
 * The callbacks by which the {@link RepositionQueue} reports the progress of a move to the picker that chose it. The
 * last call is either {@link #onEnded} or {@link #onDropped}.
 */
interface Pick {
    /**
     * Returns whether the picker has cancelled this move. If its request is in flight and is then refused, it is
     * dropped instead of waiting for a concurrency permit.
     */
    boolean isWithdrawn();

    void onGranted();

    void onEnded(boolean succeeded);

    /** Called if the move was refused or withdrawn, and never ran. */
    void onDropped();
}
