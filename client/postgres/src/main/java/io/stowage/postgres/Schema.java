package io.stowage.postgres;

import io.stowage.client.sql.internal.SqlDatabase;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/** Creates, checks and migrates the SQL tables, within the caller's transaction. */
final class Schema {
    private static final int FORMAT = 1;

    /**
     * The tables that have neither a primary key nor a replica identity and that this role may alter, and whether each is
     * free of other transactions' locks.
     */
    private static final String WITHOUT_REPLICA_IDENTITY = """
            SELECT relname, NOT EXISTS (
                SELECT 1 FROM pg_locks JOIN pg_database ON pg_database.oid = database
                WHERE relation = pg_class.oid AND datname = current_database() AND pid <> pg_backend_pid())
            FROM pg_class
            WHERE oid IN (to_regclass('identity'), to_regclass('moved'))
                AND relreplident = 'd' AND pg_has_role(relowner, 'USAGE')
                AND NOT EXISTS (SELECT 1 FROM pg_index WHERE indrelid = pg_class.oid AND indisprimary)""";

    private static final String UNLOGGED = """
            SELECT relname FROM pg_class WHERE relpersistence = 'u' AND oid IN (
                SELECT to_regclass(name)
                FROM unnest(ARRAY['extents', 'deleted', 'identity', 'properties', 'moved', 'lease', 'writer']) AS name)""";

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
        requireUsage(session, name);
        for (final String statement : SqlDatabase.schema("BIGINT")) {
            session.execute(statement);
        }
        session.execute("""
                CREATE TABLE lease (token TEXT PRIMARY KEY, name TEXT NOT NULL, expires TIMESTAMPTZ);
                CREATE TABLE writer (token TEXT PRIMARY KEY, sequence BIGINT NOT NULL, format INTEGER NOT NULL, table_id UUID NOT NULL);
                INSERT INTO lease VALUES ('', '', NULL);
                INSERT INTO writer VALUES ('', 0, ?, ?)""", FORMAT, UUID.randomUUID());
        migrate(session);
        return true;
    }

    /**
     * Gives each table a replica identity, without which a published table refuses deletions. Primary keys would stop
     * subscribers whose copies lack them. Earlier versions work with the result, so the format stays the same.
     *
     * @return false if a table is in use, as during a dump. Waiting for its lock would block the service.
     */
    static boolean migrate(final Session session) throws SQLException {
        final List<Map.Entry<String, Boolean>> tables =
                session.query(WITHOUT_REPLICA_IDENTITY, row -> Map.entry(row.getString(1), row.getBoolean(2)));
        for (final Map.Entry<String, Boolean> table : tables) {
            if (table.getValue()) {
                session.execute("ALTER TABLE " + table.getKey() + " REPLICA IDENTITY FULL");
            }
        }
        return tables.stream().allMatch(Map.Entry::getValue);
    }

    static void check(final Session session, final String name) throws SQLException {
        if (!exists(session, name)) {
            throw new SQLException("it does not exist; check the database and the schema, or create it");
        }
        requireUsage(session, name);
        if (!session.exists("SELECT 1 FROM writer, lease WHERE format = ?", FORMAT)) {
            throw new SQLException("it is only partly restored, or needs a newer version of stowage-postgres");
        }
        if (session.exists("SELECT 1 WHERE current_setting('fsync') = 'off'")) {
            throw new SQLException("the server runs with fsync = off, so a power cut could destroy the table");
        }
        final List<String> unlogged = session.query(UNLOGGED, row -> row.getString(1));
        if (!unlogged.isEmpty()) {
            throw new SQLException("its table " + unlogged.getFirst()
                    + " is UNLOGGED, so a crash or failover empties it; if none has, run ALTER TABLE ... SET LOGGED");
        }
    }

    private static void requireUsage(final Session session, final String name) throws SQLException {
        if (!session.exists("SELECT 1 WHERE has_schema_privilege(?, 'USAGE')", name)) {
            throw new SQLException("this role lacks the USAGE privilege on the schema");
        }
    }

    private static boolean exists(final Session session, final String name) throws SQLException {
        return session.exists("SELECT 1 FROM pg_tables WHERE schemaname = ? AND tablename = 'writer'", name);
    }
}
