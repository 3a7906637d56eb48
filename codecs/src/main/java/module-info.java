/** The messages of Stowage's protocol, and their enums. */
@SuppressWarnings({"module", "requires-automatic", "requires-transitive-automatic"})
module stowage.codecs {
    requires transitive org.agrona;
    requires static io.aeron.client;
    requires org.jspecify;

    exports io.stowage.codecs;
    exports io.stowage.codecs.segment to
            stowage.store;
    exports io.stowage.codecs.wire to
            stowage.client,
            stowage.sqlite,
            stowage.postgres,
            stowage.store,
            stowage.agent;
}
