package io.stowage.examples.blockstore;

import io.stowage.client.keeper.Chunk;
import io.stowage.client.keeper.Conversion;
import io.stowage.client.keeper.Copy;
import io.stowage.client.keeper.Extent;
import io.stowage.client.keeper.StoredSegment;
import io.stowage.client.keeper.TieredDisks;
import io.stowage.codecs.Tier;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * The HTTP client of the {@link StorageDaemon}s. It reads and writes segments for the volumes, and copies, lists and
 * deletes them for the keeper. A store without tiers needs to implement only {@code Disks}.
 */
final class Daemons implements TieredDisks {
    private static final long TIMEOUT_SECONDS = 5;

    /** The slowest preallocation to wait for. A retry starts over, so too short a timeout would fail every time. */
    private static final int PREALLOCATED_BYTES_PER_SECOND = 2 << 20;

    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final int manager;

    /** Based on the clock, so that it keeps increasing after a restart. */
    private long copyNumber = System.currentTimeMillis() * 1_000;

    /** Thrown when the daemon's segment is older than the requested generation. */
    static final class StaleException extends RuntimeException {
        private static final long serialVersionUID = 1L;
    }

    Daemons(final int manager) {
        this.manager = manager;
    }

    CompletableFuture<HttpResponse<byte[]>> read(
            final Chunk chunk, final Extent extent, final int offset, final int length) {
        return send(request(chunk, extent.kind().tier(), extent.id())
                .header("Offset", String.valueOf(offset))
                .header("Length", String.valueOf(length))
                .header("Generation", String.valueOf(extent.generation())));
    }

    /** Returns the generation (write version) of the segment that was read. */
    static long generation(final HttpResponse<byte[]> response) {
        return response.headers().firstValueAsLong("Generation").orElseThrow();
    }

    CompletableFuture<?> write(
            final Chunk chunk, final Extent extent, final int offset, final byte[] data, final long nextGeneration) {
        final int thickBytes = Layout.isThick(extent.kind()) ? Volume.EXTENT_BYTES : 0;
        final long preallocationSeconds = extent.generation() == 0 ? thickBytes / PREALLOCATED_BYTES_PER_SECOND : 0;
        return send(
                request(chunk, extent.kind().tier(), extent.id())
                        .header("Offset", String.valueOf(offset))
                        .header("Thick", String.valueOf(thickBytes))
                        .header("Generation", String.valueOf(extent.generation()))
                        .header("Next-Generation", String.valueOf(nextGeneration))
                        .PUT(HttpRequest.BodyPublishers.ofByteArray(data)),
                TIMEOUT_SECONDS + preallocationSeconds);
    }

    /** Creates (PUT) or writes (POST) the destination of a copy. A thick one is allocated as its blocks arrive. */
    CompletableFuture<?> writeCopy(
            final String method,
            final Copier copy,
            final Chunk chunk,
            final long offset,
            final byte[] data,
            final long generation) {
        return send(request(chunk, copy.target().tier(), copy.extent().id())
                .header("Copy", String.valueOf(copy.number()))
                .header("Offset", String.valueOf(offset))
                .header("Thick", Layout.isThick(copy.target()) ? "1" : "0")
                .header("Next-Generation", String.valueOf(generation))
                .method(method, HttpRequest.BodyPublishers.ofByteArray(data)));
    }

    @Override
    public CompletableFuture<Long> copy(final Copy copy) {
        final Extent extent = copy.extent();
        final List<Chunk> to = List.of(copy.destination());
        return copy.inBlocks(
                Copier.BLOCK_BYTES,
                new Copier(this, ++copyNumber, extent, copy.sources(), extent.kind(), to, copy.index()));
    }

    @Override
    public CompletableFuture<Long> convert(final Conversion conversion) {
        final Extent extent = conversion.extent();
        final List<Chunk> from = conversion.sources().subList(0, extent.kind().needed());
        return conversion.inBlocks(
                Copier.BLOCK_BYTES,
                new Copier(this, ++copyNumber, extent, from, conversion.target(), conversion.destinations(), 0));
    }

    @Override
    public CompletableFuture<List<StoredSegment>> list(final Chunk chunk, final Tier tier) {
        return send(request(chunk, tier, ""))
                .thenApply(response -> text(response)
                        .lines()
                        .map(line -> line.split(" ", -1))
                        .map(words -> new StoredSegment(
                                Long.parseLong(words[1]), Integer.parseInt(words[0]), Long.parseLong(words[2])))
                        .toList());
    }

    @Override
    public CompletableFuture<?> delete(final Chunk chunk, final Tier tier, final long extent) {
        return send(request(chunk, tier, extent).DELETE());
    }

    private HttpRequest.Builder request(final Chunk chunk, final Tier tier, final Object extent) {
        return HttpRequest.newBuilder(URI.create(
                        "http://" + chunk.ip() + ":" + chunk.port() + "/" + chunk.id() + "/" + manager + "/" + extent))
                .header("Tier", tier.name());
    }

    private CompletableFuture<HttpResponse<byte[]>> send(final HttpRequest.Builder request) {
        return send(request, TIMEOUT_SECONDS);
    }

    private CompletableFuture<HttpResponse<byte[]>> send(final HttpRequest.Builder request, final long timeoutSeconds) {
        final var sent = http.sendAsync(request.build(), HttpResponse.BodyHandlers.ofByteArray());
        return sent.copy()
                .orTimeout(timeoutSeconds, TimeUnit.SECONDS)
                .whenComplete((_, failure) -> {
                    if (failure != null) {
                        Errors.haltIfOutOfMemory(failure);
                        // Otherwise a request to a hung daemon would keep its body in memory.
                        sent.cancel(true);
                    }
                })
                .thenApply(response -> switch (response.statusCode()) {
                    case HttpURLConnection.HTTP_OK -> response;
                    case HttpURLConnection.HTTP_CONFLICT -> throw new StaleException();
                    default -> throw new IllegalStateException(text(response).strip());
                });
    }

    private static String text(final HttpResponse<byte[]> response) {
        return new String(response.body(), StandardCharsets.UTF_8);
    }
}
