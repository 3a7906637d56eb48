package io.stowage.server.host;

/**
 * A summary of a server's state when it stopped.
 *
 * @param position the log position, in bytes.
 * @param commands the total number of log entries.
 * @param stateHash the hash of the whole state, which a replay of the journal reproduces.
 */
public record ServerSummary(long position, long commands, long stateHash) {}
