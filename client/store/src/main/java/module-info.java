/** A storage for segments in files, with atomic writes and checksums. */
module stowage.store {
    requires transitive stowage.client;

    exports io.stowage.store;
}
