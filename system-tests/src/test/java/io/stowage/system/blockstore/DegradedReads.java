package io.stowage.system.blockstore;

import static io.stowage.system.blockstore.SegmentFile.BLOCK_BYTES;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Reads the extents of a store's first volume that wait for their rebuild. It measures each read by the copies that begin
 * meanwhile, so a slower machine gives the same result.
 */
final class DegradedReads implements AutoCloseable {
    private static final int EXTENT_BYTES = 4 << 20;

    private record Block(long offset, ByteBuffer content) {}

    private final BlockStore store;
    private final NbdClient volume;
    private final Map<String, Block> firstBlocks = new HashMap<>();
    private int mostDegradedCount;
    private int mostCopiesDuringARead;
    private int servedAmidCopiesCount;

    /** Remembers the first block of each extent. The volume must be thick, and must not change afterwards. */
    DegradedReads(final BlockStore store, final String name, final int extentCount) throws IOException {
        this.store = store;
        volume = new NbdClient(store.nbdPort(), name);
        for (final String extent : List.copyOf(store.replicas().keySet()).subList(0, extentCount)) {
            final long offset = (long) firstBlocks.size() * EXTENT_BYTES;
            firstBlocks.put(extent, new Block(offset, ByteBuffer.wrap(volume.read(offset, BLOCK_BYTES))));
        }
    }

    /** Reads one of the degraded extents, if any is left, and checks its data. */
    void readOne() throws IOException {
        final List<String> before = degradedExtents();
        mostDegradedCount = Math.max(mostDegradedCount, before.size());
        final List<String> readable =
                before.stream().filter(firstBlocks::containsKey).toList();
        if (readable.isEmpty()) {
            return;
        }
        final String extent = readable.get(readable.size() / 2);
        final Block block = Objects.requireNonNull(firstBlocks.get(extent));
        assertThat(ByteBuffer.wrap(volume.read(block.offset, BLOCK_BYTES))).isEqualTo(block.content);
        final List<String> after = degradedExtents();
        mostCopiesDuringARead = Math.max(mostCopiesDuringARead, before.size() - after.size());
        servedAmidCopiesCount += before.size() < mostDegradedCount && after.contains(extent) ? 1 : 0;
    }

    void requireNoReadWaitedForTheRebuild() {
        assertThat(servedAmidCopiesCount)
                .as("reads that ended after the rebuild had begun, and before their own extent's copy")
                .isPositive();
        assertThat(mostCopiesDuringARead)
                .as("the most copies that began during one read, of %d", mostDegradedCount)
                .isLessThan(mostDegradedCount / 2);
    }

    private List<String> degradedExtents() {
        return store.replicas().entrySet().stream()
                .filter(extent -> extent.getValue().size() < 3)
                .map(Map.Entry::getKey)
                .toList();
    }

    @Override
    public String toString() {
        return "%d reads of degraded extents amid the copies, and at most %d of %d copies during one"
                .formatted(servedAmidCopiesCount, mostCopiesDuringARead, mostDegradedCount);
    }

    @Override
    public void close() throws IOException {
        volume.close();
    }
}
