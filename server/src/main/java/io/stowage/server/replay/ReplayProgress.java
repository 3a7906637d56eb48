package io.stowage.server.replay;

/** Receives progress reports of a replay, on the replaying thread. */
@FunctionalInterface
public interface ReplayProgress {
    /** Ignores all reports. */
    ReplayProgress NONE = (entries, position, timestampMs) -> {};

    /**
     * Reports the number of entries applied so far.
     *
     * @param position the log position of the last one.
     * @param timestampMs its time, in epoch milliseconds.
     */
    void onProgress(long entries, long position, long timestampMs);
}
