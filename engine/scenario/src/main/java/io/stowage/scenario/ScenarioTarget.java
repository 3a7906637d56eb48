package io.stowage.scenario;

/** What answers a scenario: an engine in this process, or a running server. Called from one thread. */
public interface ScenarioTarget extends FrameTarget, AutoCloseable {
    /**
     * Lets time pass.
     *
     * @param stepMs from one tick of the log to the next, milliseconds.
     */
    void tick(long millis, long stepMs);

    /** Where the log stands: position after the newest entry known, bytes. */
    long position();

    /** What time it is by the log's clock: milliseconds since 1970. */
    long timestampMs();

    @Override
    void close();
}
