package io.stowage.tools;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.stowage.client.ChunkClient;
import io.stowage.client.SessionContext;
import io.stowage.client.chunk.ChunkRegistration;
import io.stowage.codecs.Tier;
import io.stowage.codecs.wire.MountedFileSystem;
import io.stowage.faults.FreePorts;
import io.stowage.tools.cli.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.agrona.CloseHelper;
import org.agrona.IoUtil;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests that servers, agents and daemons use no tmpfs, and offer a file system once. */
@Timeout(300)
class RealSpaceTest {
    private static final Path SHARED_MEMORY = Path.of("/dev/shm");

    private final Path memory = SHARED_MEMORY.resolve(
            "stowage-real-space-" + ProcessHandle.current().pid());
    private final List<ChunkClient> daemons = new ArrayList<>();
    private final List<AutoCloseable> opened = new ArrayList<>();

    @TempDir
    private Path directory = Path.of("");

    @AfterEach
    void close() {
        CloseHelper.closeAll(daemons);
        CloseHelper.closeAll(opened.reversed());
        IoUtil.delete(memory.toFile(), true);
    }

    @Test
    void shouldCountAFileSystemOnceAndKeepItsDiskInPlace() throws IOException {
        final TestServer server = keep(TestServer.launch(directory.resolve("server")));
        final long sizeBytes = Files.getFileStore(directory).getTotalSpace();

        for (int i = 1; i <= 2; i++) {
            daemons.add(ChunkClient.connect(daemon(server, directory.resolve("disk" + i), i, sizeBytes)));
        }
        await(() -> server.run("status", "--json").json().get("healthy").intValue() == 2);

        assertThat(server.run("status", "--json").json().get("capacityBytes").longValue())
                .isBetween(sizeBytes - 2, sizeBytes);
        assertThat(server.run("chunk", "show", "1").text()).contains("other chunks offer the same file system");
        assertThat(server.run("chunk", "remove", "1", "--wait", "--yes").text())
                .contains("do not pull its disk, which holds chunk 2");
        assertThat(server.run("chunk", "remove", "2", "--wait", "--yes").out()).contains("may be pulled now");
    }

    @Test
    void shouldRefuseADaemonsNewChunkOnTmpfsAndReportOneThatExists() throws IOException {
        assumeMemory();
        final TestServer server = keep(TestServer.launch(directory));

        assertThatThrownBy(() -> ChunkClient.connect(daemon(server, memory, 1, 1L << 30)))
                .hasMessageContaining("is on tmpfs");

        daemons.add(ChunkClient.connect(daemon(server, memory, 1, 1L << 30).trial(true)));
        await(() -> server.run("chunk", "list").text().contains("HEALTHY"));
        assertThat(health(server)).doesNotContain("DATA_IN_MEMORY");

        daemons.removeLast().close();
        daemons.add(ChunkClient.connect(daemon(server, memory, 1, 1L << 30)));
        await(() -> health(server).contains("a reboot would erase 1 chunk"));
    }

    @Test
    void shouldRefuseAnAgentsNewChunkOnTmpfsAndReportOneThatExists() {
        assumeMemory();
        final TestServer server = keep(TestServer.launch(directory));
        final String agent = "agent --data-ip 127.0.0.1 --first-port " + FreePorts.inARow(1) + " --chunk-dir " + memory;

        try (BackgroundCommand _ = server.start(agent.split(" "))) {
            await(() -> health(server).contains("a reboot erases tmpfs")
                    || !server.run("chunk", "list", "--json").json().isEmpty());
            assertThat(server.run("chunk", "list", "--json").json()).isEmpty();
        }
        try (BackgroundCommand _ = server.start((agent + " --trial").split(" "))) {
            await(() -> server.run("status").text().contains("no SMART data from 1 chunk"));
            assertThat(health(server)).doesNotContain("DATA_IN_MEMORY");
        }
        try (BackgroundCommand _ = server.start(agent.split(" "))) {
            await(() -> health(server).contains("a reboot would erase 1 chunk"));
        }
    }

    @Test
    void shouldCreateNoChunksUntilTheAgentHasDirectories() {
        final TestServer server = keep(TestServer.launch(directory));

        assertThat(server.run("agent", "--seconds", "0.1").err()).contains("waiting for disks");

        assertThat(directory.resolve("agent.json")).doesNotExist();
    }

    @Test
    void shouldRefuseANewServerOnTmpfsAndReportOneThatExists() {
        assumeMemory();
        final String serve = "serve --port 0 --seconds 0.1 --dir " + memory;

        assertThat(Cli.run(serve.split(" ")).errorLine(ExitCode.FAILED)).contains("is on tmpfs", "--trial");
        assertThat(Cli.run((serve + " --trial").split(" ")).status()).isZero();
        assertThat(Cli.run(serve.split(" ")).status()).isZero();

        assertThat(health(keep(TestServer.launch(memory))))
                .contains("DATA_IN_MEMORY", "the server's directory " + memory);
    }

    private static void assumeMemory() {
        assumeTrue(MountedFileSystem.of(SHARED_MEMORY).isInMemory(), "needs a tmpfs");
    }

    private static ChunkClient.Context daemon(
            final TestServer server, final Path disk, final int node, final long capacityBytes) throws IOException {
        return new ChunkClient.Context()
                .session(new SessionContext()
                        .channel("aeron:udp?endpoint=" + server.endpoint())
                        .embeddedDriver(true)
                        .connectTimeoutNs(TimeUnit.MINUTES.toNanos(1))
                        .errorHandler(_ -> {})
                        .incarnation(System.currentTimeMillis()))
                .directory(Files.createDirectories(disk))
                .registration(ChunkRegistration.of("n" + node, "127.0.0." + node, 10_201))
                .probe(measurement -> measurement.capacity(Tier.CAPACITY, capacityBytes));
    }

    private static String health(final TestServer server) {
        return server.run("health", "--all", "--json").out();
    }

    private void await(final BooleanSupplier condition) {
        do {
            assertThat(Thread.interrupted()).as("timed out").isFalse();
            daemons.forEach(ChunkClient::poll);
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(50));
        } while (!condition.getAsBoolean());
    }

    private <T extends AutoCloseable> T keep(final T resource) {
        opened.add(resource);
        return resource;
    }
}
