/** A storage for segments in files, with atomic writes and checksums, and a transport for them over TCP. */
module stowage.store {
    requires transitive stowage.client;
    requires io.netty.buffer;
    requires io.netty.codec;
    requires io.netty.common;
    requires io.netty.handler;
    requires io.netty.transport;
    requires java.naming;

    exports io.stowage.store;
    exports io.stowage.store.tcp;
}
