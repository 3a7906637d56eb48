package io.stowage.client.blocking.internal;

/**
 * The outstanding reservations of an extent manager under one space version, the counter that determines which space
 * report will cover them.
 *
 * @param version the space version.
 * @param sinceMs the time of the first reservation, in milliseconds of the log's clock.
 * @param bytes the space reserved for allocations.
 * @param rxBytes the space reserved for the destinations of copies.
 * @param segments the number of reserved segments.
 */
public record ReservationRow(long version, long sinceMs, long bytes, long rxBytes, long segments) {}
