package io.stowage.examples.blockstore;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.stowage.agent.ChunkDirectory;
import io.stowage.client.ChunkClient;
import io.stowage.client.StowageException;
import io.stowage.client.chunk.ChunkRegistration;
import io.stowage.client.chunk.ChunkState;
import io.stowage.codecs.Tier;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The storage daemon of one disk. It registers with Stowage as a chunk, and serves segments to the volume service over
 * HTTP. It is unaware of replication.
 *
 * <pre>
 *  GET    /CHUNK/MANAGER/         lists that extent manager's segments, one per line: chunk, extent, generation
 *  GET    /CHUNK/MANAGER/EXTENT   reads; headers Offset, Length, Generation
 *  PUT    /CHUNK/MANAGER/EXTENT   writes; headers Offset, Generation, Next-Generation
 *                                 Generation 0 creates or replaces the segment, and preallocates Thick bytes
 *  POST   /CHUNK/MANAGER/EXTENT   continues the copy that created the segment; header Copy, as in its PUT
 *  DELETE /CHUNK/MANAGER/EXTENT
 * </pre>
 *
 * A segment that is older than the requested Generation has missed a write, and the request is refused with 409.
 *
 * <p>{@code -DfastTier=SIZE} adds a PERFORMANCE tier in the subdirectory {@code fast}. The header
 * {@code Tier: PERFORMANCE} selects it.
 */
public final class StorageDaemon implements AutoCloseable {
    private static final Pattern PATH = Pattern.compile("/(\\d+)/(\\d+)/(\\d*)");

    private final Path directory;
    private final SegmentFiles capacityFiles;
    private final SegmentFiles fastFiles;
    private final ChunkDirectory disk;
    private final int chunk;
    private final ChunkClient client;
    private final HttpServer http;

    /** The number of the copy that created each segment, by tier and name. */
    private final Map<String, Long> copies = new HashMap<>();

    StorageDaemon(final String fastSize, final String... args) throws IOException {
        directory = Path.of(args[2]);
        capacityFiles = new SegmentFiles(directory);
        fastFiles = new SegmentFiles(directory.resolve("fast"));
        disk = new ChunkDirectory(directory).offer(Tier.CAPACITY, Volume.parseSize(args[3]), capacityFiles::thinBytes);
        if (!fastSize.isEmpty()) {
            disk.offer(Tier.PERFORMANCE, Volume.parseSize(fastSize), fastFiles::thinBytes);
        }
        disk.awaitDisk();
        final int port = Integer.parseInt(args[6]);
        final String rack = args.length > 7 ? args[7] : "rack-1";
        client = ChunkClient.connect(new ChunkClient.Context()
                .session(Sessions.to(args[0], args[1]))
                .registration(ChunkRegistration.of(args[4], args[5], port).withLocation("zone-1", rack))
                .directory(directory));
        chunk = client.chunk();
        http = Http.serve(args[5], port, this::handle);
        System.out.println("chunk " + chunk + " serves " + directory);
    }

    /**
     * Runs until the process is killed, the server refuses the chunk permanently, or the loss of the disk has been
     * reported.
     */
    public static void main(final String... args) throws InterruptedException {
        if (args.length != 7 && args.length != 8) {
            System.err.println("usage: StorageDaemon CHANNEL SECRETS DIRECTORY SIZE NODE IP PORT [RACK]");
            System.exit(2);
        }
        Errors.installUncaughtHandler();
        try {
            new StorageDaemon(System.getProperty("fastTier", ""), args).keepAlive();
        } catch (final StowageException | IOException | IllegalArgumentException failure) {
            System.err.println(failure.getMessage());
        }
        System.exit(1);
    }

    void keepAlive() throws InterruptedException {
        while (client.state() != ChunkState.STOPPED && !client.isDiskGoneTold()) {
            disk.poll(client);
            client.poll();
            Thread.sleep(50);
        }
        System.err.println("chunk " + chunk + " is lost or removed");
    }

    @Override
    public void close() {
        http.stop(0);
        client.close();
        disk.close();
    }

    private synchronized byte[] handle(final HttpExchange request) throws IOException {
        final Matcher path = PATH.matcher(request.getRequestURI().getPath());
        if (!path.matches() || !path.group(1).equals(String.valueOf(chunk))) {
            throw new IllegalArgumentException("this is chunk " + chunk + ": ask for /" + chunk + "/MANAGER/EXTENT");
        }
        final boolean isFast =
                Tier.PERFORMANCE.name().equals(request.getRequestHeaders().getFirst("Tier"));
        final SegmentFiles files = isFast ? fastFiles : capacityFiles;
        final String managerPrefix = path.group(2) + "-";
        if (path.group(3).isEmpty()) {
            return list(files, managerPrefix);
        }
        // The name includes the chunk ID, so that a disk that registers again under a new ID keeps its old files.
        final String name = managerPrefix + chunk + "-" + path.group(3);
        final long generation = files.generation(name);
        final long minGeneration = header(request, "Generation");
        if (generation < minGeneration) {
            throw new IllegalStateException("segment " + name + " is stale");
        }
        final int offset = (int) header(request, "Offset");
        final String segment = (isFast ? "fast/" : "") + name;
        final long copy = header(request, "Copy");
        final long lastCopy = copies.getOrDefault(segment, -1L);
        final boolean continuesCopy = request.getRequestMethod().equals("POST");
        if (continuesCopy ? copy != lastCopy : copy != 0 && copy <= lastCopy) {
            throw new IllegalArgumentException("this copy of segment " + name + " was interrupted or superseded");
        }
        switch (request.getRequestMethod()) {
            case "GET" -> {
                request.getResponseHeaders().set("Generation", String.valueOf(generation));
                return files.read(name, offset, (int) header(request, "Length"));
            }
            case "PUT", "POST" -> {
                final byte[] data = request.getRequestBody().readAllBytes();
                final long next = header(request, "Next-Generation");
                if (copy == 0 && next < generation) {
                    // A write that timed out may still be waiting when its retry and later writes are done.
                    throw new IllegalArgumentException("segment " + name + " already has a newer write");
                }
                if (minGeneration == 0 && !continuesCopy) {
                    copies.put(segment, copy);
                    files.create(name, (int) header(request, "Thick"), offset, data, next);
                } else {
                    files.write(name, offset, data, next);
                }
            }
            case "DELETE" -> {
                copies.remove(segment);
                files.delete(name);
            }
            default -> throw new IllegalArgumentException("use GET, PUT, POST or DELETE");
        }
        return new byte[0];
    }

    private static byte[] list(final SegmentFiles files, final String managerPrefix) throws IOException {
        final StringBuilder lines = new StringBuilder();
        for (final String name : files.names()) {
            if (name.matches(managerPrefix + "\\d+-\\d+")) {
                lines.append(
                        name.substring(managerPrefix.length()).replace('-', ' ') + " " + files.generation(name) + "\n");
            }
        }
        return Http.text(lines.toString());
    }

    private static long header(final HttpExchange request, final String name) {
        final String value = request.getRequestHeaders().getFirst(name);
        return value == null ? 0 : Long.parseLong(value);
    }
}
