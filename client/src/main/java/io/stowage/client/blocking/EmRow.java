package io.stowage.client.blocking;

/**
 * The server's record of an extent manager.
 *
 * @param em the extent manager's id.
 * @param incarnation its latest known incarnation.
 * @param lastVersion the space version of its last report.
 * @param lastSeenMs the time of its last command, in milliseconds of the log's clock.
 * @param pendingBytes the space that it has reserved but not reported yet.
 * @param reportedBytes the nominal size of the segments in its last report.
 * @param rows the number of rows in its last report.
 * @param versions the number of space versions with outstanding reservations.
 */
public record EmRow(
        int em,
        long incarnation,
        long lastVersion,
        long lastSeenMs,
        long pendingBytes,
        long reportedBytes,
        long rows,
        int versions) {}
