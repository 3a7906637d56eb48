package io.stowage.client.internal.files;

import io.stowage.client.chunk.ChunkIdentity;
import io.stowage.client.chunk.WrongDiskException;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.NotDirectoryException;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/** The identity file in a chunk's directory, by which a {@code ChunkClient} recognises its disk. */
@SuppressWarnings("doclint:missing")
public final class IdentityFile {
    private final Path directory;
    private final IdentityCheck check;

    /** What the client has found or written; null for a new chunk. The daemon's request threads read it. */
    private volatile @Nullable ChunkIdentity stored;

    public IdentityFile(final Path directory, final @Nullable ChunkIdentity found) {
        this.directory = directory;
        stored = found;
        check = new IdentityCheck(directory, this::parseAndCheck);
    }

    public Path directory() {
        return directory;
    }

    /** Writes the identity if it has changed, unless another disk has taken the place of the chunk's own. */
    public void store(final ChunkIdentity identity) throws IOException {
        final ChunkIdentity before = stored;
        if (identity.equals(before)) {
            return;
        }
        final ChunkIdentity found = read();
        final boolean isStillNew = before == null && found == null;
        // A write that failed in its last flush has already replaced the file.
        if (!isStillNew && !identity.equals(found)) {
            requireSameChunk(before == null ? identity : before, found);
        }
        identity.write(directory);
        stored = identity;
    }

    /** Throws unless the file names the chunk and its cluster. Thread-safe. */
    public void check() throws IOException {
        check.run();
    }

    private void parseAndCheck() throws IOException {
        final ChunkIdentity own = stored;
        if (own == null) {
            throw new IOException("the chunk's identity has not been stored in " + directory + " yet");
        }
        requireSameChunk(own, read());
    }

    private @Nullable ChunkIdentity read() throws IOException {
        try {
            return ChunkIdentity.read(directory);
        } catch (final NoSuchFileException | NotDirectoryException gone) {
            throw new WrongDiskException("there is no directory " + directory);
        }
    }

    /** The address is not compared, because a disk keeps its identity when it moves. */
    private void requireSameChunk(final ChunkIdentity own, final @Nullable ChunkIdentity found)
            throws WrongDiskException {
        if (found == null) {
            throw new WrongDiskException("the disk of chunk " + own.chunk() + " is missing from " + directory);
        }
        if (!found.clusterId().equals(own.clusterId())) {
            throw new WrongDiskException(directory + " is on a disk of another cluster, " + found.clusterId());
        }
        if (found.chunk() != own.chunk()) {
            throw new WrongDiskException(
                    directory + " is on the disk of chunk " + found.chunk() + ", not of chunk " + own.chunk());
        }
    }
}
