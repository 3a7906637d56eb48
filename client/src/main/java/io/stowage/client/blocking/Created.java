package io.stowage.client.blocking;

/**
 * The result of a command that creates a node, chunk or pool.
 *
 * @param outcome the outcome of the command.
 * @param id the id of the node, chunk or pool; 0 if the command was refused.
 */
public record Created(Outcome outcome, int id) {}
