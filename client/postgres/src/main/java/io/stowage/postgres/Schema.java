package io.stowage.postgres;

import io.stowage.client.sql.SqlDatabase;
import java.sql.SQLException;
import java.util.UUID;

/** Creates and checks the SQL tables, within the caller's transaction. */
final class Schema {
    private static final int FORMAT = 1;

    private Schema() {}

    /** Returns false if they already exist. */
    static boolean create(final Session session, final String name) throws SQLException {
        session.execute("SELECT pg_advisory_xact_lock(?)", ("stowage " + name).hashCode());
        if (exists(session, name)) {
            return false;
        }
        // IF NOT EXISTS would need the privilege to create schemas.
        if (!session.exists("SELECT 1 FROM pg_namespace WHERE nspname = ?", name)) {
            session.execute("CREATE SCHEMA \"" + name.replace("\"", "\"\"") + '"');
        }
        for (final String statement : SqlDatabase.schema("BIGINT")) {
            session.execute(statement);
        }
        session.execute("""
                CREATE TABLE lease (token TEXT PRIMARY KEY, name TEXT NOT NULL, expires TIMESTAMPTZ);
                CREATE TABLE writer (token TEXT PRIMARY KEY, sequence BIGINT NOT NULL, format INTEGER NOT NULL, table_id UUID NOT NULL);
                INSERT INTO lease VALUES ('', '', NULL);
                INSERT INTO writer VALUES ('', 0, ?, ?)""", FORMAT, UUID.randomUUID());
        return true;
    }

    static void check(final Session session, final String name) throws SQLException {
        if (!exists(session, name)) {
            throw new SQLException("it does not exist; check the database and the schema, or create it");
        }
        if (!session.exists("SELECT 1 WHERE has_schema_privilege(?, 'USAGE')", name)) {
            throw new SQLException("this role lacks the USAGE privilege on the schema");
        }
        if (!session.exists("SELECT 1 FROM writer, lease WHERE format = ?", FORMAT)) {
            throw new SQLException("it is only partly restored, or needs a newer version of stowage-postgres");
        }
        if (session.exists("SELECT 1 WHERE current_setting('fsync') = 'off'")) {
            throw new SQLException("the server runs with fsync = off, so a power cut could destroy the table");
        }
    }

    private static boolean exists(final Session session, final String name) throws SQLException {
        return session.exists("SELECT 1 FROM pg_tables WHERE schemaname = ? AND tablename = 'writer'", name);
    }
}
