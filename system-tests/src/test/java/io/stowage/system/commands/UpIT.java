package io.stowage.system.commands;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.system.fixture.ServerProcess;
import io.stowage.tools.Cli;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Tests {@code stowage up}, the first command that a new user runs, as a separate process. */
@Timeout(300)
@Tag("slow")
class UpIT {
    @TempDir
    private Path scratch;

    @Test
    void shouldRegisterLocalDisksAndKeepTheirChunksAcrossARestart() {
        final String directory = scratch.resolve("data").toString();
        final JsonNode before;
        try (ServerProcess server = up(directory)) {
            // when
            server.await("Node 127.0.0.1 with 3 chunks:");
            server.await("Allocate from another shell: stowage alloc");
            server.await("Console in a browser:        http://");

            // then: three replicas share the one node
            final JsonNode granted = Cli.run(
                            "alloc",
                            "--replicas",
                            "3",
                            "--thick",
                            "--count",
                            "100",
                            "--json",
                            "--dir",
                            directory,
                            "--timeout",
                            "60")
                    .json();
            assertThat(granted.get("extents")).hasSize(100);
            before = chunks(directory);
            final long bytes = 100 * granted.get("segmentBytes").longValue();
            assertThat(before).hasSize(3).allSatisfy(chunk -> {
                assertThat(chunk.get("capacityAllocated").longValue()).isEqualTo(bytes);
                assertThat(chunk.get("capacityBytes").longValue()).isGreaterThanOrEqualTo(bytes);
                assertThat(chunk.get("health").stringValue()).isEqualTo("HEALTHY");
            });
            server.kill();
        }

        // when: started again
        try (ServerProcess server = up(directory)) {
            server.await("Allocate from another shell: stowage alloc");

            // then: the same chunks with the same space
            final JsonNode after = chunks(directory);
            assertThat(after).hasSameSizeAs(before);
            for (int i = 0; i < before.size(); i++) {
                for (final String field : new String[] {"chunk", "ip", "port", "capacityAllocated"}) {
                    assertThat(after.get(i).get(field)).isEqualTo(before.get(i).get(field));
                }
            }
            server.terminate();
            server.await("Stopped cleanly at position ");
            server.awaitExit();
        }
    }

    @Test
    void shouldRunTheCommandsOfTheStartPage() throws IOException {
        final String page = Files.readString(Path.of("..", "docs", "start.md"));
        final List<List<String>> commands = page.lines()
                .filter(line -> line.startsWith("    ./stowage "))
                .map(line -> List.of(line.substring("    ./stowage ".length()).split(" ", -1)))
                .toList();
        // These start servers of their own, and are run by this class, DemoIT and ClusterUpIT.
        final Set<String> ownServer = Set.of("up", "demo", "cluster");
        final String directory = scratch.resolve("data").toString();

        assertThat(commands).extracting(List::getFirst).contains("up", "alloc", "status");
        try (ServerProcess server = up(directory)) {
            server.await("stowage alloc");
            for (final List<String> command : commands) {
                final boolean isRun = !ownServer.contains(command.getFirst());
                final List<String> more = isRun ? List.of("--dir", directory, "--timeout", "60") : List.of("--help");
                assertThat(Cli.run(Stream.concat(command.stream(), more.stream())
                                        .toArray(String[]::new))
                                .status())
                        .as("%s", command)
                        .isZero();
            }
        }
    }

    private static JsonNode chunks(final String directory) {
        return Cli.run("chunk", "list", "--json", "--dir", directory, "--timeout", "60")
                .json();
    }

    private ServerProcess up(final String directory) {
        return ServerProcess.start(
                "up",
                "--dir",
                directory,
                "--port",
                "0",
                "--no-view",
                "--data-ip",
                "127.0.0.1",
                "--chunk-dir",
                scratch.resolve("a").toString(),
                "--chunk-dir",
                scratch.resolve("b").toString(),
                "--chunk-dir",
                scratch.resolve("c").toString());
    }
}
