package io.stowage.scenario;

/** The system against which a scenario runs: an in-process engine or a running server. Called from one thread. */
public interface ScenarioTarget extends FrameTarget, AutoCloseable {
    /**
     * Advances time by {@code millis}; with a real server, waits that long.
     *
     * @param stepMs the interval between tick entries in the log; ignored with a real server.
     */
    void tick(long millis, long stepMs);

    /** Returns the position after the last entry of the target's log, in bytes. A running server is queried for it. */
    long position();

    /**
     * Returns the target's current time in epoch milliseconds: simulated for an in-process engine, queried from a
     * running server.
     */
    long timestampMs();

    @Override
    void close();
}
