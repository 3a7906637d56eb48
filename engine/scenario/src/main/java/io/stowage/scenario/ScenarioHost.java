package io.stowage.scenario;

import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;

/**
 * A scenario target that also gives control over the engine's log, clock and restarts. Only an in-process engine can
 * provide this. Called from one thread.
 */
public interface ScenarioHost extends ScenarioTarget {
    /**
     * Starts the log with the given cluster ID and seed instead of the defaults. Returns false if the log has already
     * started.
     */
    boolean start(long clusterHigh, long clusterLow, long seed);

    /**
     * Sends a command or query on the given session, like {@link #exchange(MutableDirectBuffer, int)}.
     *
     * @param sessionId the sender's session; 0 for the host itself.
     * @param frame the frame, from offset 0.
     * @return the reply frame; valid until the next call.
     */
    DirectBuffer exchange(long sessionId, MutableDirectBuffer frame, int length);

    /**
     * Appends a log entry on behalf of the server itself, without returning a reply.
     *
     * @param frame the frame, from offset 0.
     */
    void append(MutableDirectBuffer frame, int length);

    /** Advances the clock without appending a tick to the log. */
    void advanceClock(long millis);

    /**
     * Simulates a process restart by closing the engine and rebuilding its state.
     *
     * @param fromSnapshot whether to load a snapshot and replay the later entries, instead of replaying the whole log.
     * @return an empty string on success, or a short description of the failure.
     */
    String restart(boolean fromSnapshot);

    /** Recomputes every incrementally maintained sum. The engine throws an exception that names any mismatch. */
    void verify();
}
