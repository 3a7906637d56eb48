package io.stowage.examples.blockstore;

import io.stowage.client.keeper.Chunk;
import io.stowage.client.keeper.Conversion;
import io.stowage.client.keeper.Copy;
import io.stowage.client.keeper.Extent;
import io.stowage.client.keeper.ExtentKind;
import io.stowage.client.keeper.FencingToken;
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
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The HTTP client of the {@link StorageDaemon}s. It reads and writes segments for the volumes, and copies, lists and
 * deletes them for the keeper. A store without tiers needs to implement only {@code Disks}.
 */
final class Daemons implements TieredDisks {
    private static final long TIMEOUT_SECONDS = 5;

    /** The slowest preallocation to wait for. A retry starts over, so too short a timeout would fail every time. */
    private static final int PREALLOCATED_BYTES_PER_SECOND = 2 << 20;

    /** A higher generation comes from a damaged header, and must not use up those of all other extents. */
    private static final long MAX_GENERATION = 1L << 55;

    private final HttpClient http =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final int manager;
    private final AtomicLong highestListed = new AtomicLong();

    /** Thrown when the daemon's segment is older than the requested generation. */
    static final class StaleException extends RuntimeException {
        private static final long serialVersionUID = 1L;
    }

    /** Thrown when a newer manager or request has superseded this one. The segment is not at fault. */
    static final class SupersededException extends RuntimeException {
        private static final long serialVersionUID = 1L;
    }

    Daemons(final int manager) {
        this.manager = manager;
    }

    CompletableFuture<HttpResponse<byte[]>> read(
            final Chunk chunk, final Extent extent, final int offset, final int length, final FencingToken token) {
        return send(segment(chunk, extent.id(), extent.kind(), extent.indexOf(chunk.id()), token)
                .header("Offset", String.valueOf(offset))
                .header("Length", String.valueOf(length))
                .header("Generation", String.valueOf(extent.generation())));
    }

    /** Returns the generation (write version) of the segment that was read. */
    static long generation(final HttpResponse<byte[]> response) {
        return response.headers().firstValueAsLong("Generation").orElseThrow();
    }

    CompletableFuture<?> write(
            final Chunk chunk,
            final Extent extent,
            final int offset,
            final byte[] data,
            final long nextGeneration,
            final FencingToken token) {
        final int thickBytes = Layout.isThick(extent.kind()) ? Volume.EXTENT_BYTES : 0;
        final long preallocationSeconds = extent.generation() == 0 ? thickBytes / PREALLOCATED_BYTES_PER_SECOND : 0;
        return send(
                segment(chunk, extent.id(), extent.kind(), extent.indexOf(chunk.id()), token)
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
        final int index = copy.firstIndex() + copy.destinations().indexOf(chunk);
        return send(segment(chunk, copy.extent().id(), copy.target(), index, copy.token())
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
                new Copier(this, copy.token(), extent, copy.sources(), extent.kind(), to, copy.index()));
    }

    @Override
    public CompletableFuture<Long> convert(final Conversion conversion) {
        final Extent extent = conversion.extent();
        final List<Chunk> from = conversion.sources().subList(0, extent.kind().needed());
        return conversion.inBlocks(
                Copier.BLOCK_BYTES,
                new Copier(this, conversion.token(), extent, from, conversion.target(), conversion.destinations(), 0));
    }

    @Override
    public CompletableFuture<List<StoredSegment>> list(final Chunk chunk, final Tier tier) {
        return listing(chunk, tier).thenApply(rows -> {
            final List<StoredSegment> segments = rows.map(words -> new StoredSegment(
                            Long.parseLong(words[1]), Integer.parseInt(words[0]), Long.parseLong(words[2])))
                    .toList();
            segments.stream()
                    .filter(segment -> segment.generation() < MAX_GENERATION)
                    .forEach(segment -> highestListed.accumulateAndGet(segment.generation(), Math::max));
            return segments;
        });
    }

    /** Returns the highest generation in any listing so far. */
    long highestListed() {
        return highestListed.get();
    }

    @Override
    public CompletableFuture<Map<Long, Integer>> listShardIndexes(final Chunk chunk, final Tier tier) {
        return listing(chunk, tier)
                .thenApply(rows -> rows.filter(
                                words -> Integer.parseInt(words[0]) == chunk.id() && !words[3].equals("-1"))
                        .collect(
                                Collectors.toMap(words -> Long.valueOf(words[1]), words -> Integer.valueOf(words[3]))));
    }

    private CompletableFuture<Stream<String[]>> listing(final Chunk chunk, final Tier tier) {
        return send(request(chunk, tier, "", FencingToken.NONE))
                .thenApply(response -> text(response).lines().map(line -> line.split(" ", -1)));
    }

    @Override
    public boolean usesFencing() {
        return true;
    }

    @Override
    public CompletableFuture<Long> fence(final Chunk chunk, final long epoch) {
        return put(chunk, "fence", "", new FencingToken(epoch, 0)).thenApply(Long::valueOf);
    }

    @Override
    public CompletableFuture<?> delete(final Chunk chunk, final Tier tier, final long extent) {
        return deleteFenced(chunk, tier, extent, FencingToken.NONE);
    }

    @Override
    public CompletableFuture<?> deleteFenced(
            final Chunk chunk, final Tier tier, final long extent, final FencingToken token) {
        return send(request(chunk, tier, extent, token).DELETE());
    }

    CompletableFuture<String> catalog(final Chunk chunk) {
        return send(request(chunk, Tier.CAPACITY, "catalog", FencingToken.NONE)).thenApply(Daemons::text);
    }

    CompletableFuture<String> put(final Chunk chunk, final String path, final String body, final FencingToken token) {
        return send(request(chunk, Tier.CAPACITY, path, token).PUT(HttpRequest.BodyPublishers.ofString(body)))
                .thenApply(Daemons::text);
    }

    private HttpRequest.Builder segment(
            final Chunk chunk, final long extent, final ExtentKind kind, final int index, final FencingToken token) {
        return request(chunk, kind.tier(), extent, token)
                .header("Shard", String.valueOf(kind.dataShards() > 0 ? index : -1));
    }

    private HttpRequest.Builder request(
            final Chunk chunk, final Tier tier, final Object path, final FencingToken token) {
        return HttpRequest.newBuilder(URI.create(
                        "http://" + chunk.ip() + ":" + chunk.port() + "/" + chunk.id() + "/" + manager + "/" + path))
                .header("Epoch", String.valueOf(token.epoch()))
                .header("Sequence", String.valueOf(token.sequence()))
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
                    case HttpURLConnection.HTTP_PRECON_FAILED -> throw new SupersededException();
                    default -> throw new IllegalStateException(text(response).strip());
                });
    }

    private static String text(final HttpResponse<byte[]> response) {
        return new String(response.body(), StandardCharsets.UTF_8);
    }
}
