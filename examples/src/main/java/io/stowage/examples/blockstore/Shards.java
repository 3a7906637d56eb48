package io.stowage.examples.blockstore;

import static io.stowage.examples.blockstore.ErasureCode.SECTOR_BYTES;

import io.stowage.client.keeper.Chunk;
import io.stowage.client.keeper.Extent;
import io.stowage.client.keeper.ExtentKeeper;
import io.stowage.client.keeper.ShardWrite;
import io.stowage.client.sql.SqlExtentTable;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import org.jspecify.annotations.Nullable;

/**
 * Reads and writes extents that are encoded with the {@link ErasureCode}, without retrying. Both operations need two of
 * the three shards. The SDK does not handle shards, so this class is a data path of the store's own.
 *
 * <p>Callers do not hold the lock of {@link Volumes}. It is taken only around the calls to the keeper and the table.
 */
record Shards(SqlExtentTable table, Daemons daemons, ExtentKeeper keeper, Waiter waiter) {
    static boolean isCoded(final Extent extent) {
        return extent.kind().dataShards() > 0;
    }

    /** Reads and decodes a range of the extent. Returns null if too few shards respond. */
    byte @Nullable [] read(final long id, final int offset, final int length) throws IOException {
        // It takes a turn too, or a shard that has a write could be decoded together with one that lacks it.
        final ShardWrite turn = waiter.request(() -> keeper.replicas().beginShardWrite(id, 0, 0));
        try {
            return read(turn, offset, length);
        } finally {
            close(turn);
        }
    }

    /**
     * Encodes the data, and writes it to the current shards. A write that covers part of a sector reads the rest first.
     *
     * @return whether the write may be acknowledged. It must be repeated if fewer than two shards have stored it, one
     *     request was fenced, or the extent cannot spare the third shard.
     */
    boolean write(final long id, final int offset, final byte[] data) throws IOException {
        final int from = sectorStart(offset);
        final int length = sectorEnd(offset + data.length) - from;
        final ShardWrite turn = waiter.request(() -> keeper.replicas().beginShardWrite(id, from, length));
        try {
            final byte[] sectors = length == data.length ? new byte[length] : read(turn, from, length);
            if (sectors == null) {
                return false;
            }
            System.arraycopy(data, 0, sectors, offset - from, data.length);
            return write(turn, from / 2, ErasureCode.encode(sectors));
        } finally {
            close(turn);
        }
    }

    private byte @Nullable [] read(final ShardWrite turn, final int offset, final int length) {
        final Extent extent = turn.extent();
        final int from = sectorStart(offset);
        final int shardBytes = (sectorEnd(offset + length) - from) / 2;
        final Map<Integer, byte[]> shards = new HashMap<>();
        for (final Chunk chunk : chunks(extent)) {
            final var response = readShard(chunk, turn, from / 2, shardBytes);
            if (!succeeds(response, extent, chunk)) {
                continue;
            }
            // An unwritten extent needs a daemon's response too, which shows that no successor has written it.
            if (extent.generation() == 0) {
                return new byte[length];
            }
            shards.put(extent.indexOf(chunk.id()), Arrays.copyOf(response.join().body(), shardBytes));
            if (shards.size() == extent.kind().needed()) {
                return Arrays.copyOfRange(ErasureCode.decode(shards), offset - from, offset - from + length);
            }
        }
        return null;
    }

    /** If the shard is damaged, repairs the range and reads once more. */
    private CompletableFuture<HttpResponse<byte[]>> readShard(
            final Chunk chunk, final ShardWrite turn, final int offset, final int length) {
        final var response = daemons.read(chunk, turn.extent(), offset, length, turn.token());
        if (!response.handle((_, failure) -> failure != null && Daemons.needsRepair(failure))
                .join()) {
            return response;
        }
        new ShardRepair(daemons, turn, chunks(turn.extent())).run(offset, length);
        return daemons.read(chunk, turn.extent(), offset, length, turn.token());
    }

    private boolean write(final ShardWrite turn, final int offset, final byte[][] shards) throws IOException {
        final Extent extent = turn.extent();
        final Map<Chunk, CompletableFuture<?>> writes = new HashMap<>();
        for (final Chunk chunk : chunks(extent)) {
            writes.put(
                    chunk, daemons.write(chunk, turn, turn.generation(), offset, shards[extent.indexOf(chunk.id())]));
        }
        final List<Integer> missed = new ArrayList<>(extent.currentChunks());
        writes.forEach((chunk, write) -> {
            if (succeeds(write, extent, chunk)) {
                missed.remove(Integer.valueOf(chunk.id()));
            }
        });
        final boolean isFenced = writes.values().stream()
                .anyMatch(write -> write.isCompletedExceptionally()
                        && write.exceptionNow() instanceof Daemons.SupersededException);
        return !isFenced
                && extent.currentChunks().size() - missed.size()
                        >= extent.kind().needed()
                && waiter.request(() -> record(extent.id(), missed, turn.generation()));
    }

    /** Marks the shards that missed a write as stale, and then raises the extent's generation. Gives false if that fails. */
    private CompletableFuture<Boolean> record(final long id, final List<Integer> missed, final long generation) {
        CompletableFuture<Boolean> marks = CompletableFuture.completedFuture(true);
        for (final int chunk : missed) {
            marks = marks.thenCombine(keeper.markStaleAsync(id, chunk), Boolean::logicalAnd);
        }
        return marks.thenCompose(areMarked -> areMarked
                        ? table.raiseGenerationAsync(id, generation).thenApply(_ -> true)
                        : CompletableFuture.completedFuture(false))
                .exceptionally(_ -> false);
    }

    /** Returns the chunks of the current shards. Unresponsive ones come last, since they may still serve I/O. */
    private List<Chunk> chunks(final Extent extent) {
        synchronized (waiter.lock()) {
            return extent.currentChunks().stream()
                    .map(keeper::chunk)
                    .filter(Objects::nonNull)
                    .sorted((one, other) -> Boolean.compare(other.isAlive(), one.isAlive()))
                    .toList();
        }
    }

    private boolean succeeds(final CompletableFuture<?> response, final Extent extent, final Chunk chunk) {
        try {
            response.join();
            return true;
        } catch (final CompletionException failure) {
            if (failure.getCause() instanceof Daemons.StaleException) {
                synchronized (waiter.lock()) {
                    // A read need not wait for the mark, because the daemon goes on refusing the outdated shard.
                    final var _ = keeper.markStaleAsync(extent.id(), chunk.id());
                }
            }
            return false;
        }
    }

    private void close(final ShardWrite turn) {
        synchronized (waiter.lock()) {
            turn.close();
        }
        // The extent's next request can start.
        waiter.wake();
    }

    private static int sectorStart(final int offset) {
        return offset / SECTOR_BYTES * SECTOR_BYTES;
    }

    private static int sectorEnd(final int offset) {
        return Math.ceilDiv(offset, SECTOR_BYTES) * SECTOR_BYTES;
    }
}
