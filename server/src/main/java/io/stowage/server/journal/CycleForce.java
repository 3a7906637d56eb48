package io.stowage.server.journal;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;

/** Flushes the journal's files to disk. It is an interface so that tests can count flushes and inject failures. */
interface CycleForce {
    /** The production implementation, which flushes through the operating system. */
    CycleForce SYSTEM = new CycleForce() {
        @Override
        public void file(final FileChannel channel) throws IOException {
            channel.force(false);
        }

        @Override
        public void directory(final Path path) throws IOException {
            JournalFiles.forceDirectory(path);
        }
    };

    /**
     * Flushes a file's data and the metadata needed to read it. On Linux, this includes writes through memory mappings.
     */
    void file(FileChannel channel) throws IOException;

    /** Flushes a directory's entries to disk. */
    void directory(Path path) throws IOException;
}
