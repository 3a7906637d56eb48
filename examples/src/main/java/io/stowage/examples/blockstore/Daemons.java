package io.stowage.examples.blockstore;

import io.stowage.client.keeper.Chunk;
import io.stowage.client.keeper.Extent;
import io.stowage.client.keeper.ExtentKind;
import io.stowage.client.keeper.FencingToken;
import io.stowage.client.keeper.Replicas;
import io.stowage.client.keeper.SegmentTransport;
import io.stowage.client.keeper.ShardWrite;
import io.stowage.codecs.Tier;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The HTTP client of the {@link StorageDaemon}s, for what the SDK's transport does not carry: shards and the catalog. */
final class Daemons {
    private static final long TIMEOUT_SECONDS = 5;

    /** A daemon writes all of a thick segment when it creates it. */
    private static final long MIN_BYTES_PER_SECOND = 2 << 20;

    private static final int WRITE_QUORUM = 2;

    /** None of the client's steps blocks here. By default, it would hand each of them to another thread. */
    private final HttpClient http = HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .executor(Runnable::run)
            .build();

    private final int manager;

    /** Thrown when the daemon's segment is older than the requested generation. */
    static final class StaleException extends RuntimeException {
        private static final long serialVersionUID = 1L;
    }

    /** Thrown when a newer manager or request has superseded this one. The segment is not at fault. */
    static final class SupersededException extends RuntimeException {
        private static final long serialVersionUID = 1L;
    }

    /** Thrown when a range is damaged, or belongs to an old replica that has not been compared with the others. */
    private static final class RepairNeededException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        RepairNeededException(final String message) {
            super(message);
        }
    }

    Daemons(final int manager) {
        this.manager = manager;
    }

    /** Returns the settings for the keeper, and for a rebuild of its table. {@link ShardDisks} calls the repairer. */
    Replicas.Context replicas(final SegmentTransport transport, final LongConsumer repairer) {
        return new Replicas.Context(transport)
                .writeQuorum(WRITE_QUORUM)
                .timeoutNs(Waiter.TIMEOUT_NS)
                .disks(replicas -> new ShardDisks(replicas, this, repairer));
    }

    /** Reads a shard, or the source of a conversion into shards. */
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

    /** Returns whether a {@link #read} has failed because its range needs a repair. */
    static boolean needsRepair(final Throwable failure) {
        return failure instanceof RepairNeededException
                || (failure.getCause() != null && needsRepair(failure.getCause()));
    }

    CompletableFuture<?> write(
            final Chunk chunk, final ShardWrite turn, final long generation, final int offset, final byte[] shard) {
        final Extent extent = turn.extent();
        return send(segment(chunk, extent.id(), extent.kind(), extent.indexOf(chunk.id()), turn.token())
                .header("Offset", String.valueOf(offset))
                .header("Generation", String.valueOf(extent.generation()))
                .header("Next-Generation", String.valueOf(generation))
                .PUT(HttpRequest.BodyPublishers.ofByteArray(shard)));
    }

    /** Creates (PUT) or writes (POST) the destination of a copy. */
    CompletableFuture<?> writeCopy(
            final String method,
            final Copier copy,
            final Chunk chunk,
            final long offset,
            final byte[] data,
            final long generation) {
        final int index = copy.firstIndex() + copy.destinations().indexOf(chunk);
        final long thickBytes = method.equals("PUT") && Layout.isThick(copy.target())
                ? copy.target().segmentBytes()
                : 0;
        final HttpRequest.Builder request = segment(chunk, copy.extent().id(), copy.target(), index, copy.token())
                .header("Offset", String.valueOf(offset))
                .header("Thick", String.valueOf(thickBytes))
                .header("Next-Generation", String.valueOf(generation))
                .method(method, HttpRequest.BodyPublishers.ofByteArray(data));
        return send(request, TIMEOUT_SECONDS + thickBytes / MIN_BYTES_PER_SECOND);
    }

    CompletableFuture<Map<Long, Integer>> shardIndexes(final Chunk chunk, final Tier tier) {
        return send(request(chunk, tier, "shards", FencingToken.NONE))
                .thenApply(response -> rows(response)
                        .collect(
                                Collectors.toMap(words -> Long.valueOf(words[0]), words -> Integer.valueOf(words[1]))));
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
        return HttpRequest.newBuilder(
                        URI.create("http://" + (chunk.ip().contains(":") ? "[" + chunk.ip() + "]" : chunk.ip()) + ":"
                                + StorageDaemon.httpPort(chunk.port()) + "/" + chunk.id() + "/" + manager + "/" + path))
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
                .thenApply(Daemons::requireOk);
    }

    private static HttpResponse<byte[]> requireOk(final HttpResponse<byte[]> response) {
        return switch (response.statusCode()) {
            case HttpURLConnection.HTTP_OK -> response;
            case HttpURLConnection.HTTP_CONFLICT -> throw new StaleException();
            case HttpURLConnection.HTTP_PRECON_FAILED -> throw new SupersededException();
            case Http.UNPROCESSABLE_CONTENT ->
                throw new RepairNeededException(text(response).strip());
            default -> throw new IllegalStateException(text(response).strip());
        };
    }

    private static Stream<String[]> rows(final HttpResponse<byte[]> response) {
        return text(response).lines().map(line -> line.split(" ", -1));
    }

    private static String text(final HttpResponse<byte[]> response) {
        return new String(response.body(), StandardCharsets.UTF_8);
    }
}
