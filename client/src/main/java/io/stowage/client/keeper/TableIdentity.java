package io.stowage.client.keeper;

import io.stowage.codecs.wire.TableVersions;

/**
 * Distinguishes an {@link ExtentTable} from other tables and from its own backups. The keeper chooses the values, and
 * the table only stores them.
 *
 * @param sender the sender id of the extent manager that owns the table.
 * @param id the same for all versions of the table.
 * @param version grows with each start and after changes; {@link TableVersions#format} gives the name that operators see.
 */
public record TableIdentity(int sender, long id, long version) {
    /** The identity of a table in which no keeper has saved one yet. */
    public static final TableIdentity UNASSIGNED = new TableIdentity(0, 0, 0);
}
