package io.stowage.system.client;

/** One client's transport. It finds the leader and reconnects by itself. */
interface Connection extends AutoCloseable {
    /**
     * Sends a command or query in its JSON form, and returns the outcome. It gives up after the connection's timeout,
     * and never resends a command.
     */
    Reply send(String json);

    /** Waits, and keeps the connection alive. */
    void idle(long durationMs);

    @Override
    void close();
}
