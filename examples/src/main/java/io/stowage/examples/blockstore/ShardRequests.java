package io.stowage.examples.blockstore;

import static io.stowage.examples.blockstore.SegmentRequests.header;
import static io.stowage.examples.blockstore.SegmentRequests.tier;
import static io.stowage.examples.blockstore.SegmentRequests.token;
import static io.stowage.examples.blockstore.SegmentVersion.NO_SHARD;

import com.sun.net.httpserver.HttpExchange;
import io.stowage.client.keeper.DamagedRangeException;
import io.stowage.client.keeper.SegmentFence;
import io.stowage.client.keeper.SegmentRequest;
import io.stowage.client.keeper.SegmentStorage;
import io.stowage.client.keeper.StoredSegment;
import java.io.IOException;
import java.util.List;

/**
 * Serves one of the requests that only erasure-coded extents need. Paths begin with {@code /CHUNK/MANAGER}:
 *
 * <pre>
 *  GET  /EXTENT   reads; headers Offset, Length, Generation, Shard
 *  PUT  /EXTENT   writes; headers Offset, Generation, Next-Generation, Shard
 *                 Generation 0 creates or replaces the segment; Thick is its size, or 0 if it is thin
 *  POST /EXTENT   continues the copy that created the segment
 *  GET  /shards   lists the shard indexes, one per line: extent, index
 *  PUT  /shards   adds missing shard indexes, one per line: extent, index, minimum generation
 * </pre>
 *
 * A superseded request is refused with 412. A segment that is older than the requested Generation, or is another Shard, is
 * refused with 409. A range that needs a repair is refused with 422.
 */
final class ShardRequests {
    private final HttpExchange request;
    private final Disk disk;
    private final int chunk;
    private final int manager;
    private final SegmentFence fence;
    private final SegmentStorage storage;

    ShardRequests(final HttpExchange request, final Disk disk, final int chunk, final int manager) throws IOException {
        this.request = request;
        this.disk = disk;
        this.chunk = chunk;
        this.manager = manager;
        fence = disk.manager(manager).server().fence();
        storage = disk.manager(manager).storage(tier(request));
    }

    byte[] read(final long extent) throws IOException {
        synchronized (disk.lockOf(extent)) {
            fence.checkEpoch(token(request));
            final long generation = requireCurrent(extent);
            request.getResponseHeaders().set("Generation", String.valueOf(generation));
            if (generation == 0) {
                return new byte[0];
            }
            final SegmentRequest range = address(extent).read(header(request, "Offset"), header(request, "Length"));
            // Shards that are made from this replica would vouch for it. An old shard has no sibling to be compared
            // with.
            if (shard() == NO_SHARD && !storage.isVerified(range)) {
                throw new DamagedRangeException("the replicas of extent " + extent + " have not been compared yet");
            }
            return storage.read(range);
        }
    }

    void change(final long extent, final byte[] data) throws IOException {
        synchronized (disk.lockOf(extent)) {
            fence.change(token(request), tier(request), extent, () -> store(extent, data));
        }
    }

    private void store(final long extent, final byte[] data) throws IOException {
        final long generation = requireCurrent(extent);
        final SegmentVersion next = new SegmentVersion(header(request, "Next-Generation"), shard());
        final long offset = header(request, "Offset");
        if (next.generation() != 0 && next.generation() < generation) {
            throw new IllegalArgumentException("the segment of extent " + extent + " already has a newer write");
        } else if (request.getRequestMethod().equals("PUT") && header(request, "Generation") == 0) {
            storage.create(address(extent).create(next, header(request, "Thick"), offset, data));
        } else {
            storage.write(address(extent).write(next, offset, data));
        }
    }

    /** Returns a line with the extent and the index of each shard that was created under this chunk ID. */
    String listIndexes() throws IOException {
        final StringBuilder lines = new StringBuilder();
        for (final StoredSegment segment : storage.list()) {
            final int shard = SegmentVersion.unpack(segment.generation()).shard();
            if (segment.chunk() == chunk && shard != NO_SHARD) {
                lines.append(segment.extent() + " " + shard + "\n");
            }
        }
        return lines.toString();
    }

    /** Stores the index of each current shard that has none. Its data and generation stay as they are. */
    void addIndexes(final List<String> lines) throws IOException {
        fence.checkEpoch(token(request));
        for (final String line : lines) {
            final String[] words = line.split(" ", -1);
            final long extent = Long.parseLong(words[0]);
            synchronized (disk.lockOf(extent)) {
                final SegmentVersion stored = version(extent);
                if (stored.shard() == NO_SHARD && stored.generation() >= Math.max(1, Long.parseLong(words[2]))) {
                    final SegmentVersion indexed = new SegmentVersion(stored.generation(), Integer.parseInt(words[1]));
                    storage.write(address(extent).write(indexed, 0, new byte[0]));
                }
            }
        }
    }

    /** Returns the segment's generation, or throws if it is stale. */
    private long requireCurrent(final long extent) throws IOException {
        final SegmentVersion stored = version(extent);
        final long minGeneration = header(request, "Generation");
        if (stored.generation() < minGeneration
                || (minGeneration > 0 && stored.shard() != NO_SHARD && stored.shard() != shard())) {
            throw new IllegalStateException("the segment of extent " + extent + " is stale");
        }
        return stored.generation();
    }

    private SegmentVersion version(final long extent) throws IOException {
        return SegmentVersion.unpack(storage.generation(address(extent).request()));
    }

    private SegmentAddress address(final long extent) {
        return new SegmentAddress(manager, chunk, tier(request), extent);
    }

    private int shard() {
        return request.getRequestHeaders().containsKey("Shard") ? (int) header(request, "Shard") : NO_SHARD;
    }
}
