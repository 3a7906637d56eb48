/**
 * The Java SDK of Stowage. Most programs need {@link io.stowage.client.keeper.ExtentKeeper},
 * {@link io.stowage.client.ChunkClient} or {@link io.stowage.client.blocking.BlockingOperator}.
 */
// Aeron and Agrona are automatic modules, and the tables are compiled after this module.
@SuppressWarnings({"module", "requires-automatic", "requires-transitive-automatic"})
module stowage.client {
    requires transitive io.aeron.client;
    requires transitive io.aeron.driver;
    requires transitive java.sql;
    requires transitive org.jspecify;
    requires transitive stowage.codecs;
    requires io.aeron.cluster;

    exports io.stowage.client;
    exports io.stowage.client.blocking;
    exports io.stowage.client.chunk;
    exports io.stowage.client.frame;
    exports io.stowage.client.keeper;
    exports io.stowage.client.space;
    exports io.stowage.client.sql;
    exports io.stowage.client.sql.internal to
            stowage.sqlite,
            stowage.postgres;
}
