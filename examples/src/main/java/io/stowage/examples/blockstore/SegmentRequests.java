package io.stowage.examples.blockstore;

import com.sun.net.httpserver.HttpExchange;
import io.stowage.client.ChunkClient;
import io.stowage.client.keeper.FencingToken;
import io.stowage.codecs.Tier;
import io.stowage.codecs.wire.DurableFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Serves the HTTP requests of a {@link StorageDaemon}. Paths begin with {@code /CHUNK/MANAGER}:
 *
 * <pre>
 *  PUT  /catalog  adds lines to this disk's copy of the catalog; GET returns it
 * </pre>
 *
 * The others are {@link ShardRequests}. The headers Epoch and Sequence are the fencing token, and Tier selects the tier.
 * Requests for different extents run concurrently, so their writes share flushes.
 */
final class SegmentRequests implements Http.Handler {
    private static final Pattern PATH = Pattern.compile("/(\\d+)/(\\d+)/(\\d+|catalog|shards)");

    private final ChunkClient client;
    private final int chunk;
    private final Disk disk;

    SegmentRequests(final ChunkClient client, final Disk disk) {
        this.client = client;
        chunk = client.chunk();
        this.disk = disk;
    }

    @Override
    public byte[] handle(final HttpExchange request) throws IOException {
        final Matcher path = PATH.matcher(request.getRequestURI().getPath());
        if (!path.matches() || !path.group(1).equals(String.valueOf(chunk))) {
            throw new IllegalArgumentException("this is chunk " + chunk + ": ask for /" + chunk + "/MANAGER/EXTENT");
        }
        // The body is read before a lock is taken, so that a frozen sender blocks no other.
        final byte[] body = request.getRequestBody().readAllBytes();
        final int manager = Integer.parseInt(path.group(2));
        // The periodic disk check comes too late: a write would go to a bare mount point or another chunk's disk.
        return client.withOwnDisk(() -> serve(request, manager, path.group(3), body));
    }

    private byte[] serve(final HttpExchange request, final int manager, final String resource, final byte[] body)
            throws IOException {
        final Path catalog = disk.directory().resolve("catalog-" + manager);
        switch (request.getRequestMethod() + " /" + resource.replaceFirst("\\d+", "EXTENT")) {
            case "GET /catalog" -> {
                return contents(catalog);
            }
            case "GET /shards" -> {
                return Http.text(shards(request, manager).listIndexes());
            }
            case "GET /EXTENT" -> {
                return shards(request, manager).read(Long.parseLong(resource));
            }
            case "PUT /catalog" -> addLines(catalog, body);
            case "PUT /shards" ->
                shards(request, manager).addIndexes(lines(body).toList());
            case "PUT /EXTENT", "POST /EXTENT" -> shards(request, manager).change(Long.parseLong(resource), body);
            default -> throw new IllegalArgumentException("this path does not support " + request.getRequestMethod());
        }
        return new byte[0];
    }

    private ShardRequests shards(final HttpExchange request, final int manager) throws IOException {
        return new ShardRequests(request, disk, chunk, manager);
    }

    /** Lines are only added, so neither a late request nor an old table can remove a volume. */
    private synchronized void addLines(final Path catalog, final byte[] added) throws IOException {
        DurableFiles.replace(
                catalog,
                Stream.concat(lines(contents(catalog)), lines(added)).distinct().collect(Collectors.joining("\n")));
    }

    private static byte[] contents(final Path file) throws IOException {
        return Files.notExists(file) ? new byte[0] : Files.readAllBytes(file);
    }

    private static Stream<String> lines(final byte[] text) {
        return new String(text, StandardCharsets.UTF_8).lines();
    }

    static Tier tier(final HttpExchange request) {
        final String name = request.getRequestHeaders().getFirst("Tier");
        return Tier.PERFORMANCE.name().equals(name) ? Tier.PERFORMANCE : Tier.CAPACITY;
    }

    static FencingToken token(final HttpExchange request) {
        return new FencingToken(header(request, "Epoch"), header(request, "Sequence"));
    }

    static long header(final HttpExchange request, final String name) {
        final String value = request.getRequestHeaders().getFirst(name);
        return value == null ? 0 : Long.parseLong(value);
    }
}
