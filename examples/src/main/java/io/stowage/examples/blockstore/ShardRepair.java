package io.stowage.examples.blockstore;

import static io.stowage.client.keeper.SegmentStorage.BLOCK_BYTES;

import io.stowage.client.keeper.Chunk;
import io.stowage.client.keeper.Extent;
import io.stowage.client.keeper.ShardWrite;
import java.net.http.HttpResponse;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionException;

/**
 * Computes the damaged blocks of a shard from the other two, and writes them back at the same generation. A stale mark
 * would give up the whole shard, and with it every block that another shard has damaged.
 *
 * @param turn keeps the extent's writes out meanwhile.
 * @param chunks those of the current shards.
 */
record ShardRepair(Daemons daemons, ShardWrite turn, List<Chunk> chunks) {
    /** Repairs what it can in a range of the shards. The next read of the range finds what is left. */
    void run(final int offset, final int length) {
        try {
            for (int at = offset - offset % BLOCK_BYTES; at < offset + length; at += BLOCK_BYTES) {
                repairBlock(at);
            }
        } catch (final CompletionException failure) {
            Errors.report(failure);
        }
    }

    private void repairBlock(final int offset) {
        final Extent extent = turn.extent();
        final Map<Integer, byte[]> intact = new HashMap<>();
        Chunk damaged = null;
        for (final Chunk chunk : chunks) {
            try {
                final HttpResponse<byte[]> response = daemons.read(chunk, extent, offset, BLOCK_BYTES, turn.token())
                        .join();
                // A shard with a newer generation has an unfinished write, which the others may lack.
                if (Daemons.generation(response) == extent.generation()) {
                    intact.put(extent.indexOf(chunk.id()), Arrays.copyOf(response.body(), BLOCK_BYTES));
                }
            } catch (final CompletionException failure) {
                if (!Daemons.needsRepair(failure)) {
                    throw failure;
                }
                damaged = chunk;
            }
        }
        if (damaged != null && intact.size() == extent.kind().needed()) {
            final byte[] block = ErasureCode.shard(intact, extent.indexOf(damaged.id()));
            daemons.write(damaged, turn, extent.generation(), offset, block).join();
            System.err.println("repaired a block of extent " + extent.id() + " on chunk " + damaged.id());
        }
    }
}
