package io.stowage.sqlite;

import io.stowage.client.keeper.TableIdentity;
import io.stowage.codecs.wire.TableVersions;
import java.sql.SQLException;

/** The table's identity. Its SQL table is created by the first save, so that version 0.5 has the same format. */
final class IdentityRow {
    private IdentityRow() {}

    static TableIdentity read(final Database database) throws SQLException {
        if (database.query("SELECT 1 FROM sqlite_master WHERE name = 'identity'", row -> true)
                .isEmpty()) {
            return TableIdentity.UNASSIGNED;
        }
        return database
                .query(
                        "SELECT sender, id, version FROM identity",
                        row -> new TableIdentity(row.getInt(1), row.getLong(2), row.getLong(3)))
                .stream()
                .findAny()
                .orElse(TableIdentity.UNASSIGNED);
    }

    /** Stores the identity, and for operators the name under which the server reports it. */
    static void write(final Database database, final TableIdentity identity) throws SQLException {
        database.execute(
                "CREATE TABLE IF NOT EXISTS identity (sender INTEGER NOT NULL, id INTEGER NOT NULL, version INTEGER NOT NULL, name TEXT NOT NULL)");
        database.execute("DELETE FROM identity");
        database.execute(
                "INSERT INTO identity VALUES (?, ?, ?, ?)",
                identity.sender(),
                identity.id(),
                identity.version(),
                TableVersions.format(identity.version()));
    }
}
