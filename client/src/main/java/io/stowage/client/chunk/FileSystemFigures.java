package io.stowage.client.chunk;

import io.stowage.codecs.BooleanType;
import io.stowage.codecs.KeepAliveEncoder;
import io.stowage.codecs.wire.MountedFileSystem;

/** What a {@link ChunkMeasurement} states about the chunk's file system. */
final class FileSystemFigures {
    boolean isStated;
    long id;
    long availableBytes;
    long writtenBytes;
    int dividedBy;
    boolean isInMemory;

    /**
     * Writes the values into a keepalive whose fields are zeroed.
     *
     * @param found the file system of the chunk's directory, which applies unless the daemon has stated another.
     * @param offeredBytes the size of all tiers.
     */
    void writeTo(final KeepAliveEncoder keepAlive, final MountedFileSystem found, final long offeredBytes) {
        keepAlive.inMemory(isInMemory || found.isInMemory() ? BooleanType.TRUE : BooleanType.FALSE);
        if (isStated) {
            keepAlive
                    .fileSystem(id)
                    .availableBytes(Math.max(0, availableBytes))
                    .writtenBytes(Math.max(0, writtenBytes))
                    .dividedBy(dividedBy & Integer.MAX_VALUE);
        } else if (offeredBytes <= found.sizeBytes()) {
            // A larger chunk has its segments elsewhere, as on a raw device.
            keepAlive.fileSystem(found.id()).availableBytes(found.sizeBytes());
        }
    }
}
