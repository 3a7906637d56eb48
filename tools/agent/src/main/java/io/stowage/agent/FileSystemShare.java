package io.stowage.agent;

import io.stowage.client.chunk.ChunkMeasurement;
import io.stowage.codecs.wire.MountedFileSystem;
import io.stowage.probe.FileSystemReport;
import io.stowage.probe.SpaceLimit;
import io.stowage.probe.SpaceLimit.Kind;
import io.stowage.probe.SpaceProbe;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;

/**
 * What the server needs to count a file system once, although several processes offer it.
 *
 * @param key identifies the file system or pool on this machine; empty if the chunk shares no space.
 * @param availableBytes how much all its chunks may still write.
 * @param writtenBytes how much of the chunk's capacity does not come from that.
 */
record FileSystemShare(String key, long availableBytes, long writtenBytes) {
    /** Tells the server that the chunks of this process have divided their space already. */
    private static final int THIS_PROCESS = ThreadLocalRandom.current().nextInt(1, Integer.MAX_VALUE);

    static FileSystemShare of(final SpaceView view, final boolean hasThin) {
        if (view.isSeparate()) {
            return new FileSystemShare("", 0, 0);
        }
        final long correctionBytes = view.correctionBytes(hasThin);
        // Until the first scan has ended, all used space may be the chunk's own.
        return of(
                view.disk().mount(),
                view.limits(correctionBytes, correctionBytes),
                view.usage() == null ? view.disk().usedBytes() : view.ownBytes(hasThin));
    }

    /** Takes a file system that has a block device. For another, such as a ZFS dataset, takes what that draws on. */
    static FileSystemShare of(final FileSystemReport mount, final List<SpaceLimit> limits, final long ownBytes) {
        final boolean hasDevice = !mount.deviceNumber().startsWith("0:");
        SpaceLimit shared = limits.getFirst();
        long writtenBytes = ownBytes;
        for (final SpaceLimit below : limits.subList(1, limits.size())) {
            if (below.kind() == Kind.SIZE || (hasDevice && shared.key().equals(SpaceProbe.keyOf(mount)))) {
                break;
            }
            writtenBytes = SpaceView.sum(writtenBytes, shared.reservedBytes());
            shared = below;
        }
        return new FileSystemShare(shared.key(), SharedSpace.withoutReserve(shared.bytes()), writtenBytes);
    }

    void addTo(final ChunkMeasurement measurement) {
        measurement.fileSystem(
                key.isEmpty() ? 0 : MountedFileSystem.idOf(key), availableBytes, writtenBytes, THIS_PROCESS);
    }
}
