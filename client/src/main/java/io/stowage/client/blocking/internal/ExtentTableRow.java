package io.stowage.client.blocking.internal;

/**
 * The server's record of an extent manager's table. {@link io.stowage.codecs.wire.TableVersions} formats the versions.
 *
 * @param em the extent manager's id.
 * @param tableId the lineage id, which all versions of the table share; 0 if no table is recorded.
 * @param version the recorded version; 0 for none.
 * @param acceptedVersion the version that an operator has accepted for the next start; 0 for none.
 * @param listingDisks whether the extent manager has just started, and is still listing the disks.
 */
public record ExtentTableRow(int em, long tableId, long version, long acceptedVersion, boolean listingDisks) {}
