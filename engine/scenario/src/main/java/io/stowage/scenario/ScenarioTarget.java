package io.stowage.scenario;

/** The system against which a scenario runs: an in-process engine or a running server. Called from one thread. */
public interface ScenarioTarget extends FrameTarget, AutoCloseable {
    /**
     * Advances time by {@code millis}; with a real server, waits that long.
     *
     * @param stepMs the interval between tick entries in the log.
     */
    void tick(long millis, long stepMs);

    /** Returns the log position after the latest known entry, in bytes. */
    long position();

    /** Returns the time of the log's clock, in epoch milliseconds. */
    long timestampMs();

    @Override
    void close();
}
