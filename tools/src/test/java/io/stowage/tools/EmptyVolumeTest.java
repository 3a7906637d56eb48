package io.stowage.tools;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.faults.FreePorts;
import io.stowage.tools.cli.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.stream.Stream;
import org.agrona.IoUtil;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A server loses its state but keeps its configuration, and nothing but a disk shows that it has served before. */
@Timeout(300)
@Tag("slow")
class EmptyVolumeTest {
    private final UUID cluster = UUID.randomUUID();
    private final int chunkPort = FreePorts.inARow(3);
    private final String adminEndpoint = "-Dadmin.endpoint=127.0.0.1:" + (chunkPort + 2);

    @TempDir
    private Path scratch;

    @Test
    void shouldRefuseCommandsUntilItIsStartedAfresh() throws IOException {
        Files.createDirectory(scratch.resolve("disk"));
        try (BackgroundCommand _ = serve();
                BackgroundCommand _ = agent()) {
            awaitChunk();
            KeeperFleet.await(() -> Files.exists(scratch.resolve("disk/stowage-chunk")));
        }

        loseState();
        try (BackgroundCommand _ = serve();
                BackgroundCommand _ = agent()) {
            KeeperFleet.await(() -> run("health").out().contains("ERROR STATE_LOST"));

            assertThat(run("pool", "create", "after").errorLine(ExitCode.FAILED))
                    .contains("has lost its state");
            assertThat(run("chunk", "list", "--json").json()).isEmpty();
        }
        try (BackgroundCommand _ = serve()) {
            assertThat(run("health").out()).as("after a restart").contains("ERROR STATE_LOST");
            KeeperFleet.await(() -> Cli.run("ready", "--dir=" + scratch.resolve("data"), adminEndpoint)
                    .err()
                    .contains("a restore or a start afresh"));
        }

        loseState();
        try (BackgroundCommand _ = serve("--afresh=1");
                BackgroundCommand _ = agent()) {
            awaitChunk();
            assertThat(run("chunk", "list", "--json").json().at("/0/chunk").intValue())
                    .isOne();
        }
    }

    private void loseState() {
        for (final String name : List.of("journal", "snapshots", "journal.mark", "journal.stamp")) {
            IoUtil.delete(scratch.resolve("data").resolve(name).toFile(), false);
        }
    }

    private void awaitChunk() {
        KeeperFleet.await(() -> run("chunk", "list").out().contains("HEALTHY"));
    }

    private BackgroundCommand serve(final String... options) {
        final BackgroundCommand server = new BackgroundCommand(inData(
                options,
                "serve",
                "--port=0",
                adminEndpoint,
                "-Dserver.cluster-id=" + cluster,
                "-Dsession.max-sessions=16"));
        server.await("serving cluster");
        return server;
    }

    private BackgroundCommand agent() {
        return new BackgroundCommand(
                "agent",
                "--dir=" + scratch.resolve("data"),
                "--timeout=60",
                "--data-ip=127.0.0.1",
                "--first-port=" + chunkPort,
                "--chunk-dir=" + scratch.resolve("disk"));
    }

    private Cli.Result run(final String... command) {
        return Cli.run(inData(new String[] {"--timeout=60"}, command));
    }

    private String[] inData(final String[] options, final String... command) {
        return Stream.of(Stream.of(command), Stream.of("--dir=" + scratch.resolve("data")), Stream.of(options))
                .flatMap(words -> words)
                .toArray(String[]::new);
    }
}
