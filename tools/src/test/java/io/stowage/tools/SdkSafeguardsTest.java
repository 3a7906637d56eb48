package io.stowage.tools;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stowage.client.ChunkClient;
import io.stowage.client.ExtentManagerClient;
import io.stowage.client.SessionContext;
import io.stowage.client.chunk.ChunkListener;
import io.stowage.client.chunk.ChunkRegistration;
import io.stowage.client.keeper.Chunk;
import io.stowage.client.keeper.Copy;
import io.stowage.client.keeper.Disks;
import io.stowage.client.keeper.ExtentKeeper;
import io.stowage.client.keeper.ExtentTable;
import io.stowage.client.keeper.StoredSegment;
import io.stowage.client.space.ReserveAction;
import io.stowage.codecs.Reason;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.Role;
import io.stowage.codecs.Tier;
import io.stowage.common.connect.ServerConnection;
import io.stowage.memory.MemoryTable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.SleepingMillisIdleStrategy;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Checks what the Java SDK's default contexts get from a real server, and what its operator then sees. */
@Timeout(300)
class SdkSafeguardsTest {
    @TempDir
    private Path directory;

    private TestServer server;
    private ServerConnection connection;
    private long incarnation;

    @BeforeEach
    void launch() {
        server = TestServer.launch(directory.resolve("server"));
        server.run("config", "set", "CHUNK_SESSION_TIMEOUT_MS", "4min").text();
        connection = server.connect();
    }

    @AfterEach
    void close() {
        connection.close();
        server.close();
    }

    @Test
    void shouldRefuseANewManagerUnlessItHasOrWaivesEachSafeguard() {
        assertThatThrownBy(() -> ExtentKeeper.connect(
                        keeper(new MemoryTable().withoutIdentity()).withoutFencing()))
                .hasMessageContaining("withoutTableIdentity");
        assertThatThrownBy(() -> ExtentKeeper.connect(keeper(new MemoryTable())))
                .hasMessageContaining("withoutFencing");
        assertThatThrownBy(() -> ExtentManagerClient.connect(lowLevel())).hasMessageContaining("withoutTableIdentity");
        assertThat(server.run("em", "list", "--json").json()).isEmpty();

        ExtentKeeper.connect(keeper(new MemoryTable()).withoutFencing()).close();
        server.operate(operator -> operator.command(() -> operator.client().removeEm(7)))
                .orThrow();
        ExtentManagerClient.connect(lowLevel().withoutTableIdentity()).close();
    }

    @Test
    void shouldLeadADaemonOnARawDeviceToAStoredIdWithoutLosingItsChunk() throws IOException {
        assertThatThrownBy(() -> ChunkClient.connect(daemon())).hasMessageContaining("withoutStoredId");
        try (ChunkClient waived = ChunkClient.connect(daemon().withoutStoredId())) {
            awaitKeepAlive(waived);
        }
        server.run("alloc", "--replicas", "1").text();
        assertThat(health()).doesNotContain("SAFEGUARD_MISSING");

        ChunkClient.connect(daemon()).close();
        assertThat(health()).contains("SAFEGUARD_MISSING", "1 chunk without a stored id");

        final Path besideTheDevice = Files.createDirectory(directory.resolve("id"));
        final List<Reason> refusals = new ArrayList<>();
        try (ChunkClient doubtful =
                ChunkClient.asyncConnect(daemon().directory(besideTheDevice).listener(new ChunkListener() {
                    @Override
                    public void onRefused(
                            final ResultCode result, final Reason reason, final long expected, final long found) {
                        refusals.add(reason);
                    }
                }))) {
            final IdleStrategy idle = new SleepingMillisIdleStrategy();
            while (refusals.isEmpty() && doubtful.chunk() == 0) {
                idle.idle(doubtful.poll());
            }
        }
        assertThat(refusals).containsExactly(Reason.DISK_MAYBE_EMPTY);
        assertThat(health()).contains("DISK_MAYBE_EMPTY", "set emptyDisk").doesNotContain("CHUNK_LOST");

        try (ChunkClient stated =
                ChunkClient.connect(daemon().directory(besideTheDevice).emptyDisk(false))) {
            assertThat(stated.chunk()).isOne();
        }
        assertThat(health()).doesNotContain("SAFEGUARD_MISSING", "DISK_MAYBE_EMPTY");
    }

    private void awaitKeepAlive(final ChunkClient client) {
        final IdleStrategy idle = new SleepingMillisIdleStrategy();
        do {
            idle.idle(client.poll());
        } while (server.run("status", "--json").json().get("healthy").asInt() == 0);
    }

    private String health() {
        return server.run("health", "--json").out();
    }

    private ChunkClient.Context daemon() {
        return new ChunkClient.Context()
                .session(connection.newSession(Role.CHUNK).incarnation(++incarnation))
                .registration(ChunkRegistration.of("n1", "10.0.0.1", 10_201).withLocation("z1", "r1"))
                .probe(measurement -> measurement.capacity(Tier.CAPACITY, 1L << 40));
    }

    private ExtentManagerClient.Context lowLevel() {
        return new ExtentManagerClient.Context().session(manager()).listener((_, _, _) -> ReserveAction.ABANDON);
    }

    private ExtentKeeper.Context keeper(final ExtentTable table) {
        return new ExtentKeeper.Context(manager(), table, new UnfencedDisks());
    }

    private SessionContext manager() {
        return connection.newSession(Role.EXTENT_MANAGER).senderId(7).incarnation(++incarnation);
    }

    private static final class UnfencedDisks implements Disks {
        @Override
        public CompletableFuture<Long> copy(final Copy copy) {
            return CompletableFuture.failedFuture(new IOException("there is no data"));
        }

        @Override
        public CompletableFuture<List<StoredSegment>> list(final Chunk chunk) {
            return CompletableFuture.completedFuture(List.of());
        }

        @Override
        public CompletableFuture<?> delete(final Chunk chunk, final long extent) {
            return CompletableFuture.completedFuture(extent);
        }
    }
}
