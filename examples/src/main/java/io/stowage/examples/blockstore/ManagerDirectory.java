package io.stowage.examples.blockstore;

import io.stowage.client.chunk.ChunkIdentity;
import io.stowage.client.chunk.WrongDiskException;
import io.stowage.client.keeper.SegmentServer;
import io.stowage.codecs.Tier;
import io.stowage.codecs.wire.DurableFiles;
import io.stowage.store.FileStorage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Map;
import org.agrona.CloseHelper;
import org.jspecify.annotations.Nullable;

/**
 * What a disk stores for extent manager N. Thread-safe.
 *
 * <pre>
 *  manager-N/capacity/, manager-N/fast/   a {@link FileStorage} for each tier
 *  manager-N/fence-N                      the fence of the {@link SegmentServer}
 *  manager-N/stowage-chunk                a copy of the disk's identity, which that server checks
 *  fence-N/                               an empty directory, which stops the daemons of 0.6 to 0.8
 * </pre>
 */
final class ManagerDirectory implements AutoCloseable {
    static final String PREFIX = "manager-";

    private final Path disk;
    private final Path directory;
    private final int manager;
    private final MigratingStorage capacity;
    private final MigratingStorage fast;
    private @Nullable SegmentServer server;

    ManagerDirectory(final Path disk, final int manager) throws IOException {
        this.disk = disk;
        this.manager = manager;
        directory = createDirectory(disk, PREFIX + manager);
        capacity = open("capacity", Tier.CAPACITY);
        try {
            fast = open("fast", Tier.PERFORMANCE);
        } catch (final IOException failure) {
            CloseHelper.quietClose(capacity.files());
            throw failure;
        }
    }

    private MigratingStorage open(final String name, final Tier tier) throws IOException {
        return new MigratingStorage(
                FileStorage.open(createDirectory(directory, name)), new OldSegments(disk, tier), manager);
    }

    /** Returns a tier's segments. Each generation that it takes or returns is a packed {@link SegmentVersion}. */
    MigratingStorage storage(final Tier tier) {
        return tier == Tier.PERFORMANCE ? fast : capacity;
    }

    /** Call it on the daemon's own disk, after the client has connected, and before any change of a segment. */
    synchronized SegmentServer server() throws IOException {
        if (server == null) {
            final ChunkIdentity identity = ChunkIdentity.read(disk);
            if (identity == null) {
                throw new WrongDiskException(disk + " has no identity; is its disk mounted?");
            }
            if (!identity.equals(ChunkIdentity.read(directory))) {
                identity.write(directory);
            }
            lockOutOldDaemons();
            server = SegmentServer.open(
                    directory,
                    manager,
                    Map.of(
                            Tier.CAPACITY, new WithoutShardIndexes(capacity),
                            Tier.PERFORMANCE, new WithoutShardIndexes(fast)));
        }
        return server;
    }

    /**
     * An old daemon would miss every migrated segment, and report an empty disk. If it cannot read its fence, it fails
     * each request instead.
     */
    private void lockOutOldDaemons() throws IOException {
        final String fence = "fence-" + manager;
        if (Files.isRegularFile(disk.resolve(fence))) {
            Files.move(disk.resolve(fence), directory.resolve(fence), StandardCopyOption.ATOMIC_MOVE);
            DurableFiles.forceDirectory(directory);
        }
        createDirectory(disk, fence);
    }

    private static Path createDirectory(final Path parent, final String name) throws IOException {
        final Path created = parent.resolve(name);
        if (!Files.isDirectory(created)) {
            Files.createDirectory(created);
        }
        DurableFiles.forceDirectory(parent);
        return created;
    }

    @Override
    public void close() {
        CloseHelper.closeAll(capacity.files(), fast.files());
    }
}
