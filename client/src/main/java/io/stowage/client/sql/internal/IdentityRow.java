package io.stowage.client.sql.internal;

import io.stowage.client.keeper.TableIdentity;
import io.stowage.codecs.wire.TableVersions;
import java.sql.SQLException;

/** The table's identity. */
@SuppressWarnings("doclint:missing")
public final class IdentityRow {
    static final String SCHEMA =
            "CREATE TABLE identity (sender INTEGER NOT NULL, id INTEGER NOT NULL, version INTEGER NOT NULL, name TEXT NOT NULL)";

    private IdentityRow() {}

    public static TableIdentity read(final SqlDatabase database) throws SQLException {
        return database
                .query(
                        "SELECT sender, id, version FROM identity",
                        row -> new TableIdentity(row.getInt(1), row.getLong(2), row.getLong(3)))
                .stream()
                .findAny()
                .orElse(TableIdentity.UNASSIGNED);
    }

    /** Stores the identity, and for operators the name under which the server reports it. */
    public static void write(final SqlDatabase database, final TableIdentity identity) throws SQLException {
        database.execute("DELETE FROM identity");
        database.execute(
                "INSERT INTO identity VALUES (?, ?, ?, ?)",
                identity.sender(),
                identity.id(),
                identity.version(),
                TableVersions.format(identity.version()));
    }
}
