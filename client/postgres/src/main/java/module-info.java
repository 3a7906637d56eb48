/** A durable extent table in PostgreSQL. */
@SuppressWarnings("requires-automatic") // The driver is an automatic module.
module stowage.postgres {
    requires transitive stowage.client;
    requires java.management;
    requires org.postgresql.jdbc;

    exports io.stowage.postgres;
}
