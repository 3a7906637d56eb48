package io.stowage.system.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.system.fixture.Program;
import io.stowage.system.fixture.ServerProcess;
import io.stowage.system.load.FaultClients;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Checks that the command line of one build works against a server of another build: an agent, allocations and
 * listings.
 */
final class Commands {
    private static final JsonMapper JSON = new JsonMapper();
    private static final int CHUNKS = 3;
    private static final int EXTENTS = 10;
    private static final String TIMEOUT_SECONDS = "60";
    private static final long POLL_INTERVAL_MS = 200;
    private static final List<List<String>> LISTS = List.of(
            List.of("status"),
            List.of("node", "list"),
            List.of("chunk", "list"),
            List.of("chunk", "space"),
            List.of("topology", "show"),
            List.of("pool", "list"),
            List.of("em", "list"),
            List.of("em", "show", "1000"),
            List.of("config", "show"));

    private final Program program;
    private final Program server;
    private final List<String> connectOptions;
    private final Path scratch;

    /**
     * Prepares a check of the command line of the build {@code program} against a running server of the build
     * {@code server}. {@code connectOptions} are added to every command.
     */
    Commands(final Program program, final Program server, final List<String> connectOptions, final Path scratch) {
        this.program = program;
        this.server = server;
        this.connectOptions = connectOptions;
        this.scratch = scratch;
    }

    /** Starts an agent, allocates extents, compares the listings of both builds, and frees the extents. */
    void runAll() {
        final List<String> agent = new ArrayList<>(List.of("agent", "--data-ip", "127.0.0.1"));
        for (int chunk = 1; chunk <= CHUNKS; chunk++) {
            agent.addAll(
                    List.of("--chunk-dir", scratch.resolve("chunk-" + chunk).toString()));
        }
        agent.addAll(List.of("--dir", scratch.resolve("agent").toString()));
        try (ServerProcess agentProcess = ServerProcess.start(program, withConnectOptions(agent))) {
            agentProcess.await("agent of node 127.0.0.1 with " + CHUNKS + " chunks");
            awaitHealthyChunks();
            run("config", "set", "MIN_SPREAD", "CHUNK");
            final Path granted = scratch.resolve("granted.json");
            write(granted, run("alloc", "--replicas", "3", "--thick", "--count", "" + EXTENTS, "--json"));
            assertThat(JSON.readTree(read(granted)).get("extents")).hasSize(EXTENTS);
            LISTS.forEach(this::compare);
            run("free", "--from", granted.toString());
            assertThat(rows(program, List.of("chunk", "list")))
                    .hasSize(CHUNKS)
                    .allSatisfy(chunk ->
                            assertThat(chunk.get("capacityAllocated").asLong()).isZero());
            run("em", "remove", "1000", "--yes");
            assertThat(rows(program, List.of("em", "list"))).isEmpty();
        }
    }

    private void awaitHealthyChunks() {
        final long deadlineNs = System.nanoTime() + FaultClients.TIMEOUT_NS;
        List<JsonNode> chunks = List.of();
        while (chunks.stream()
                        .filter(chunk -> chunk.get("health").asString().equals("HEALTHY"))
                        .count()
                < CHUNKS) {
            if (System.nanoTime() - deadlineNs > 0) {
                throw new AssertionError("the chunks did not come up: " + chunks);
            }
            pause();
            chunks = rows(program, List.of("chunk", "list"));
        }
    }

    /**
     * Runs the listing command {@code list} with both builds. Asserts that they print the same non-zero number of rows,
     * and that the current build prints every field of the released one, with the same JSON type.
     */
    private void compare(final List<String> list) {
        final List<JsonNode> clientRows = rows(program, list);
        final List<JsonNode> serverRows = rows(server, list);
        assertThat(clientRows).as("%s", list).isNotEmpty().hasSameSizeAs(serverRows);
        final boolean isReleased = !program.equals(Program.current());
        final List<JsonNode> released = isReleased ? clientRows : serverRows;
        final List<JsonNode> current = isReleased ? serverRows : clientRows;
        for (int i = 0; i < released.size(); i++) {
            final JsonNode row = current.get(i);
            for (final Map.Entry<String, JsonNode> field : released.get(i).properties()) {
                final JsonNode value = row.get(field.getKey());
                assertThat(value).as("%s of %s", field.getKey(), list).isNotNull();
                assertThat(value.getNodeType()).isEqualTo(field.getValue().getNodeType());
            }
        }
    }

    private List<JsonNode> rows(final Program build, final List<String> list) {
        final List<String> args = new ArrayList<>(list);
        args.add("--json");
        final JsonNode printed = JSON.readTree(ServerProcess.run(build, withConnectOptions(args)));
        return printed.isArray() ? List.copyOf(printed.values()) : List.of(printed);
    }

    private String run(final String... args) {
        return ServerProcess.run(program, withConnectOptions(List.of(args)));
    }

    private String[] withConnectOptions(final List<String> args) {
        return Stream.of(args, connectOptions, List.of("--timeout", TIMEOUT_SECONDS))
                .flatMap(List::stream)
                .toArray(String[]::new);
    }

    private static void pause() {
        try {
            TimeUnit.MILLISECONDS.sleep(POLL_INTERVAL_MS);
        } catch (final InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new AssertionError(e);
        }
    }

    private static void write(final Path file, final String text) {
        try {
            Files.writeString(file, text);
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String read(final Path file) {
        try {
            return Files.readString(file);
        } catch (final IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
