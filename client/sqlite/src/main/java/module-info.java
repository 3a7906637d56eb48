/** A durable extent table in SQLite. */
module stowage.sqlite {
    requires transitive stowage.client;
    requires org.xerial.sqlitejdbc;

    exports io.stowage.sqlite;
}
