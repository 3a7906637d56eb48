package io.stowage.client.blocking;

/**
 * The result of connecting an extent manager.
 *
 * @param outcome the outcome of the command.
 * @param lastVersion the space version of the extent manager's last report; 0 if there was none.
 * @param extentBytes the cluster's extent size.
 */
public record EmConnection(Outcome outcome, long lastVersion, long extentBytes) {}
