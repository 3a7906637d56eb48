package io.stowage.examples.blockstore;

import com.sun.net.httpserver.HttpExchange;
import io.stowage.client.ChunkClient;
import io.stowage.client.keeper.FencingToken;
import io.stowage.client.keeper.SegmentFence;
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
 *  GET    /         lists that extent manager's segments, one per line: chunk, extent, generation, shard index or -1
 *  GET    /EXTENT   reads; headers Offset, Length, Generation, Shard
 *  PUT    /EXTENT   writes; headers Offset, Generation, Next-Generation, Shard
 *                   Generation 0 creates or replaces the segment, and preallocates Thick bytes
 *  POST   /EXTENT   continues the copy that created the segment
 *  DELETE /EXTENT
 *  PUT    /fence    rejects all lower epochs from now on, and returns the highest
 *  PUT    /catalog  adds lines to this disk's copy of the catalog; GET returns it
 *  PUT    /shards   adds missing shard indexes, one per line: extent, index, minimum generation
 * </pre>
 *
 * The headers Epoch and Sequence are the fencing token, and a superseded request is refused with 412. A segment that is
 * older than the requested Generation, or is another Shard, is refused with 409. The header Tier selects the tier.
 */
final class SegmentRequests implements Http.Handler {
    private static final Pattern PATH = Pattern.compile("/(\\d+)/(\\d+)/(\\d*|fence|catalog|shards)");

    private final ChunkClient client;
    private final int chunk;
    private final Path directory;
    private final SegmentFiles capacityFiles;
    private final SegmentFiles fastFiles;
    private final Map<String, SegmentFence> fences = new HashMap<>();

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
        synchronized (this) {
            // The periodic disk check comes too late: a write would go to a bare mount point or another chunk's disk.
            return client.withOwnDisk(() -> serve(request, path.group(2), path.group(3), body));
        }
    }

    private byte[] serve(final HttpExchange request, final String manager, final String resource, final byte[] body)
            throws IOException {
        final boolean isFast =
                Tier.PERFORMANCE.name().equals(request.getRequestHeaders().getFirst("Tier"));
        final SegmentFiles files = isFast ? fastFiles : capacityFiles;
        final FencingToken token = new FencingToken(header(request, "Epoch"), header(request, "Sequence"));
        final Path catalog = directory.resolve("catalog-" + manager);
        // Names include the chunk ID, so that a disk that registers again under a new ID keeps its old files.
        final String prefix = manager + "-" + chunk + "-";
        switch (request.getRequestMethod() + " /" + resource.replaceFirst("\\d+", "EXTENT")) {
            case "GET /" -> {
                return list(files, manager + "-");
            }
            case "GET /catalog" -> {
                return contents(catalog);
            }
            case "GET /EXTENT" -> {
                fence(manager).checkEpoch(token);
                final long generation = requireCurrent(request, files, prefix + resource);
                request.getResponseHeaders().set("Generation", String.valueOf(generation));
                return files.read(prefix + resource, (int) header(request, "Offset"), (int) header(request, "Length"));
            }
            case "PUT /fence" -> {
                return Http.text(String.valueOf(fence(manager).raise(token.epoch())));
            }
            // Lines are only added, so neither a late request nor an old table can remove a volume.
            case "PUT /catalog" ->
                DurableFiles.replace(
                        catalog,
                        Stream.concat(lines(contents(catalog)), lines(body))
                                .distinct()
                                .collect(Collectors.joining("\n")));
            case "PUT /shards" -> {
                fence(manager).checkEpoch(token);
                for (final String[] words :
                        lines(body).map(line -> line.split(" ", -1)).toList()) {
                    files.addShardIndex(
                            prefix + Long.parseLong(words[0]), Integer.parseInt(words[1]), Long.parseLong(words[2]));
                }
            }
            case "PUT /EXTENT", "POST /EXTENT", "DELETE /EXTENT" ->
                fence(manager)
                        .change(
                                token,
                                isFast ? Tier.PERFORMANCE : Tier.CAPACITY,
                                Long.parseLong(resource),
                                () -> change(request, files, prefix + resource, body));
            default -> throw new IllegalArgumentException("this path does not support " + request.getRequestMethod());
        }
        return new byte[0];
    }

    private SegmentFence fence(final String manager) throws IOException {
        if (!fences.containsKey(manager)) {
            fences.put(manager, SegmentFence.open(directory.resolve("fence-" + manager)));
        }
        return fences.get(manager);
    }

    private static void change(
            final HttpExchange request, final SegmentFiles files, final String name, final byte[] data)
            throws IOException {
        final long generation = requireCurrent(request, files, name);
        final var next = new SegmentFiles.Header(header(request, "Next-Generation"), shard(request));
        final int offset = (int) header(request, "Offset");
        if (request.getRequestMethod().equals("DELETE")) {
            files.delete(name);
        } else if (next.generation() != 0 && next.generation() < generation) {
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

    private static byte[] list(final SegmentFiles files, final String managerPrefix) throws IOException {
        final StringBuilder lines = new StringBuilder();
        for (final String name : files.names()) {
            if (name.matches(managerPrefix + "\\d+-\\d+")) {
                final SegmentFiles.Header stored = files.header(name);
                lines.append(name.substring(managerPrefix.length()).replace('-', ' '))
                        .append(" " + stored.generation() + " " + stored.shard() + "\n");
            }
        }
        return Http.text(lines.toString());
    }

    private static byte[] contents(final Path file) throws IOException {
        return Files.notExists(file) ? new byte[0] : Files.readAllBytes(file);
    }

    private static Stream<String> lines(final byte[] text) {
        return new String(text, StandardCharsets.UTF_8).lines();
    }

    private static int shard(final HttpExchange request) {
        return request.getRequestHeaders().containsKey("Shard") ? (int) header(request, "Shard") : -1;
    }

    private static long header(final HttpExchange request, final String name) {
        final String value = request.getRequestHeaders().getFirst(name);
        return value == null ? 0 : Long.parseLong(value);
    }
}
