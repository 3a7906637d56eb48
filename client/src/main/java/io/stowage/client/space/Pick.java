package io.stowage.client.space;

/** A move that a picker has put in the {@link RepositionQueue}, which reports its fate. Exactly one of {@link #onEnded} and {@link #onDropped} comes last. */
interface Pick {
    /** Whether it should not wait for a slot: it was withdrawn while its request was in flight. */
    boolean isWithdrawn();

    void onGranted();

    void onEnded(boolean succeeded);

    /** It was refused or withdrawn, and never ran. */
    void onDropped();
}
