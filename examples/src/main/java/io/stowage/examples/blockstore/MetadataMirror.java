package io.stowage.examples.blockstore;

import io.stowage.client.keeper.Chunk;
import io.stowage.client.keeper.ExtentKeeper;
import io.stowage.client.keeper.FencingToken;
import io.stowage.client.sql.SqlExtentTable;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * Sends each daemon what a {@link TableTool rebuild} needs besides its listing: the catalog, and the indexes of shards
 * that releases before 0.6 stored without one. Callers hold the lock of {@link Volumes}.
 */
final class MetadataMirror {
    private static final long RETRY_NS = TimeUnit.SECONDS.toNanos(1);

    private final SqlExtentTable table;
    private final Daemons daemons;
    private final Set<Integer> outdated = ConcurrentHashMap.newKeySet();
    private CompletableFuture<?> sending = CompletableFuture.allOf();
    private long sentAtNs = System.nanoTime();

    MetadataMirror(final SqlExtentTable table, final Daemons daemons) {
        this.table = table;
        this.daemons = daemons;
    }

    void markOutdated(final int chunk) {
        outdated.add(chunk);
    }

    void poll(final ExtentKeeper keeper) {
        if (sending.isDone() && System.nanoTime() - sentAtNs > RETRY_NS) {
            sentAtNs = System.nanoTime();
            sending = send(keeper, List.copyOf(outdated));
        }
    }

    /** Returns a future that completes when each live chunk has answered or failed. {@link #poll} retries failures. */
    CompletableFuture<?> send(final ExtentKeeper keeper, final Collection<Integer> chunks) {
        outdated.addAll(chunks);
        return CompletableFuture.allOf(chunks.stream()
                .map(keeper::chunk)
                .filter(Objects::nonNull)
                .filter(Chunk::isAlive)
                .map(chunk -> sendTo(chunk, keeper.fencingToken()))
                .toArray(CompletableFuture<?>[]::new));
    }

    private CompletableFuture<?> sendTo(final Chunk chunk, final FencingToken token) {
        outdated.remove(chunk.id());
        final String shards = table.extents().stream()
                .filter(extent ->
                        Shards.isCoded(extent) && extent.currentChunks().contains(chunk.id()))
                .map(extent -> extent.id() + " " + extent.indexOf(chunk.id()) + " " + extent.generation())
                .collect(Collectors.joining("\n"));
        return daemons.put(chunk, "catalog", new Catalog(table).export(), token)
                .thenCompose(_ -> daemons.put(chunk, "shards", shards, token))
                .handle((_, failure) -> failure != null && outdated.add(chunk.id()));
    }
}
