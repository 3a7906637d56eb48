package io.stowage.examples.blockstore;

import com.sun.net.httpserver.HttpExchange;
import io.stowage.client.ChunkClient;
import io.stowage.client.keeper.FencingToken;
import io.stowage.client.keeper.SegmentReply;
import io.stowage.client.keeper.SegmentRequest;
import io.stowage.client.keeper.SegmentServer;
import io.stowage.codecs.Tier;
import io.stowage.codecs.wire.DurableFiles;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Serves the HTTP requests of a {@link StorageDaemon}. Paths begin with {@code /CHUNK/MANAGER}:
 *
 * <pre>
 *  POST /segment  a request of the SDK, which its {@link SegmentServer} checks and serves; the fields are headers
 *  PUT  /catalog  adds lines to this disk's copy of the catalog; GET returns it
 * </pre>
 *
 * Only erasure-coded extents need the rest:
 *
 * <pre>
 *  GET  /EXTENT   reads; headers Offset, Length, Generation, Shard
 *  PUT  /EXTENT   writes; headers Offset, Generation, Next-Generation, Shard
 *                 Generation 0 creates or replaces the segment, which is thick if Thick is 1
 *  POST /EXTENT   continues the copy that created the segment
 *  GET  /shards   lists the shard indexes, one per line: extent, index
 *  PUT  /shards   adds missing shard indexes, one per line: extent, index, minimum generation
 * </pre>
 *
 * Of those, a superseded request is refused with 412. A segment that is older than the requested Generation, or is another
 * Shard, is refused with 409. The headers Epoch and Sequence are the fencing token, and Tier selects the tier.
 */
final class SegmentRequests implements Http.Handler {
    private static final Pattern PATH = Pattern.compile("/(\\d+)/(\\d+)/(\\d+|segment|catalog|shards)");

    private final ChunkClient client;
    private final int chunk;
    private final Path directory;
    private final SegmentFiles capacityFiles;
    private final SegmentFiles fastFiles;
    private final Map<Integer, SegmentServer> servers = new HashMap<>();

    SegmentRequests(
            final ChunkClient client, final Path directory, final SegmentFiles capacity, final SegmentFiles fast) {
        this.client = client;
        chunk = client.chunk();
        this.directory = directory;
        capacityFiles = capacity;
        fastFiles = fast;
    }

    @Override
    public byte[] handle(final HttpExchange request) throws IOException {
        final Matcher path = PATH.matcher(request.getRequestURI().getPath());
        if (!path.matches() || !path.group(1).equals(String.valueOf(chunk))) {
            throw new IllegalArgumentException("this is chunk " + chunk + ": ask for /" + chunk + "/MANAGER/EXTENT");
        }
        // The body is read before the lock is taken, so that a frozen sender blocks no other.
        final byte[] body = request.getRequestBody().readAllBytes();
        final int manager = Integer.parseInt(path.group(2));
        synchronized (this) {
            if (path.group(3).equals("segment")) {
                return serveSdk(request, manager, body);
            }
            // The periodic disk check comes too late: a write would go to a bare mount point or another chunk's disk.
            return client.withOwnDisk(() -> serveOwn(request, manager, path.group(3), body));
        }
    }

    private byte[] serveSdk(final HttpExchange request, final int manager, final byte[] body) throws IOException {
        final String operation = request.getRequestHeaders().getFirst("Operation");
        final SegmentReply reply = server(manager)
                .serve(new SegmentRequest(
                        SegmentRequest.Operation.valueOf(String.valueOf(operation)),
                        manager,
                        chunk,
                        tier(request),
                        header(request, "Extent"),
                        token(request),
                        header(request, "Generation"),
                        header(request, "Next-Generation"),
                        header(request, "Offset"),
                        header(request, "Length"),
                        body));
        request.getResponseHeaders().set("Status", reply.status().name());
        request.getResponseHeaders().set("Epoch", String.valueOf(reply.epoch()));
        request.getResponseHeaders().set("Generation", String.valueOf(reply.generation()));
        return reply.segments().isEmpty()
                ? reply.data()
                : Http.text(reply.segments().stream()
                        .map(segment -> segment.extent() + " " + segment.chunk() + " " + segment.generation())
                        .collect(Collectors.joining("\n")));
    }

    private SegmentServer server(final int manager) throws IOException {
        if (!servers.containsKey(manager)) {
            final Map<Tier, ManagerSegments> tiers = Map.of(
                    Tier.CAPACITY, new ManagerSegments(capacityFiles, manager),
                    Tier.PERFORMANCE, new ManagerSegments(fastFiles, manager));
            // A server belongs to the disk that it finds, which may have been swapped since the daemon started.
            servers.put(manager, client.withOwnDisk(() -> SegmentServer.open(directory, manager, tiers)));
        }
        return servers.get(manager);
    }

    private byte[] serveOwn(final HttpExchange request, final int manager, final String resource, final byte[] body)
            throws IOException {
        final SegmentFiles files = tier(request) == Tier.PERFORMANCE ? fastFiles : capacityFiles;
        final ManagerSegments segments = new ManagerSegments(files, manager);
        final Path catalog = directory.resolve("catalog-" + manager);
        switch (request.getRequestMethod() + " /" + resource.replaceFirst("\\d+", "EXTENT")) {
            case "GET /catalog" -> {
                return contents(catalog);
            }
            // Lines are only added, so neither a late request nor an old table can remove a volume.
            case "PUT /catalog" ->
                DurableFiles.replace(
                        catalog,
                        Stream.concat(lines(contents(catalog)), lines(body))
                                .distinct()
                                .collect(Collectors.joining("\n")));
            case "GET /shards" -> {
                return Http.text(segments.shardIndexes(chunk));
            }
            case "PUT /shards" -> {
                server(manager).fence().checkEpoch(token(request));
                for (final String[] words :
                        lines(body).map(line -> line.split(" ", -1)).toList()) {
                    final String name = segments.name(chunk, Long.parseLong(words[0]));
                    files.addShardIndex(name, Integer.parseInt(words[1]), Long.parseLong(words[2]));
                }
            }
            case "GET /EXTENT" -> {
                server(manager).fence().checkEpoch(token(request));
                final String name = segments.name(chunk, Long.parseLong(resource));
                request.getResponseHeaders().set("Generation", String.valueOf(requireCurrent(request, files, name)));
                return files.read(name, (int) header(request, "Offset"), (int) header(request, "Length"));
            }
            case "PUT /EXTENT", "POST /EXTENT" -> {
                final long extent = Long.parseLong(resource);
                final String name = segments.name(chunk, extent);
                server(manager)
                        .fence()
                        .change(token(request), tier(request), extent, () -> change(request, files, name, body));
            }
            default -> throw new IllegalArgumentException("this path does not support " + request.getRequestMethod());
        }
        return new byte[0];
    }

    private static void change(
            final HttpExchange request, final SegmentFiles files, final String name, final byte[] data)
            throws IOException {
        final long generation = requireCurrent(request, files, name);
        final var next = new SegmentFiles.Header(header(request, "Next-Generation"), shard(request));
        final int offset = (int) header(request, "Offset");
        if (next.generation() != 0 && next.generation() < generation) {
            throw new IllegalArgumentException("segment " + name + " already has a newer write");
        } else if (request.getRequestMethod().equals("PUT") && header(request, "Generation") == 0) {
            files.create(name, (int) header(request, "Thick"), offset, data, next);
        } else {
            files.write(name, offset, data, next);
        }
    }

    /** Returns the segment's generation, or throws if it is stale. */
    private static long requireCurrent(final HttpExchange request, final SegmentFiles files, final String name)
            throws IOException {
        final SegmentFiles.Header stored = files.header(name);
        final long minGeneration = header(request, "Generation");
        if (stored.generation() < minGeneration
                || (minGeneration > 0 && stored.shard() >= 0 && stored.shard() != shard(request))) {
            throw new IllegalStateException("segment " + name + " is stale");
        }
        return stored.generation();
    }

    private static byte[] contents(final Path file) throws IOException {
        return Files.notExists(file) ? new byte[0] : Files.readAllBytes(file);
    }

    private static Stream<String> lines(final byte[] text) {
        return new String(text, StandardCharsets.UTF_8).lines();
    }

    private static Tier tier(final HttpExchange request) {
        final String name = request.getRequestHeaders().getFirst("Tier");
        return Tier.PERFORMANCE.name().equals(name) ? Tier.PERFORMANCE : Tier.CAPACITY;
    }

    private static FencingToken token(final HttpExchange request) {
        return new FencingToken(header(request, "Epoch"), header(request, "Sequence"));
    }

    private static int shard(final HttpExchange request) {
        return request.getRequestHeaders().containsKey("Shard") ? (int) header(request, "Shard") : -1;
    }

    private static long header(final HttpExchange request, final String name) {
        final String value = request.getRequestHeaders().getFirst(name);
        return value == null ? 0 : Long.parseLong(value);
    }
}
