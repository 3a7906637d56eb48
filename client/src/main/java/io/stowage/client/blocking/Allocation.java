package io.stowage.client.blocking;

import java.util.List;

/**
 * The result of a reservation request.
 *
 * @param outcome the outcome of the request as a whole.
 * @param items the result of each item, in the order of the request.
 */
public record Allocation(Outcome outcome, List<AllocatedItem> items) {}
