package io.stowage.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stowage.codecs.MessageHeaderDecoder;
import io.stowage.codecs.RegisterChunkReplyDecoder;
import io.stowage.codecs.RegisterNodeReplyDecoder;
import io.stowage.engine.state.Limits;
import io.stowage.server.config.SyncLevel;
import io.stowage.server.journal.JournalDamagedException;
import io.stowage.server.journal.JournalVerifier;
import io.stowage.server.replay.ReplayProgress;
import io.stowage.server.snapshot.SnapshotMaker;
import io.stowage.server.snapshot.SnapshotSettings;
import io.stowage.server.standalone.StandaloneServer;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests restarts with {@code journal.sync = process}. The fixture simulates a crash after chunks 1 to 3 have
 * registered, with a snapshot after the first.
 */
@Timeout(120)
class UnsyncedRestartTest {
    @TempDir
    private Path directory;

    @BeforeEach
    void crash() throws IOException {
        final Path marker = directory.resolve("journal/unsynced");
        final Path mark = directory.resolve("journal.mark");
        final byte[] markerBytes;
        final byte[] openMark;
        try (StandaloneServer server = launch()) {
            register(server, 1);
            new SnapshotMaker(directory, Limits.small()).make(ReplayProgress.NONE);
            register(server, 2);
            register(server, 3);
            markerBytes = Files.readAllBytes(marker);
            openMark = Files.readAllBytes(mark);
        }
        // Undo the clean shutdown, but keep the signature at the end of the mark file, so that the directory is not
        // treated as a copy.
        Files.write(marker, markerBytes);
        final byte[] closedMark = Files.readAllBytes(mark);
        System.arraycopy(openMark, 0, closedMark, 0, openMark.length - Long.BYTES);
        Files.write(mark, closedMark);
    }

    @Test
    void shouldStartWithAnOlderStateAndReuseNoLostChunkId() throws IOException {
        erase("node-2");

        try (StandaloneServer server = launch()) {
            assertThat(register(server, 1)).isEqualTo(1);
            assertThat(register(server, 4)).isGreaterThan(4);
        }
        assertThat(JournalVerifier.verify(directory).damage()).isNull();
    }

    @Test
    void shouldRaiseChunkIdsAfterARebootWithoutVisibleDamage() throws IOException {
        Files.writeString(directory.resolve("journal/unsynced"), "0 an-earlier-boot\n");

        try (StandaloneServer server = launch()) {
            assertThat(register(server, 4)).isGreaterThan(4);
        }
        assertThat(TestServers.restores(directory)).isOne();
    }

    @Test
    void shouldNotCountAProcessKillAsARestore() {
        launch().close();

        assertThat(TestServers.restores(directory)).isZero();
    }

    @Test
    void shouldRefuseDamageBeforeTheSnapshot() throws IOException {
        erase("node-1");

        assertThatThrownBy(this::launch).isInstanceOf(JournalDamagedException.class);
    }

    private StandaloneServer launch() {
        final StandaloneServer.Context ctx = TestServers.context(directory).snapshots(new SnapshotSettings(0, 1, 0, 0));
        ctx.journal().syncLevel(SyncLevel.PROCESS);
        return StandaloneServer.launch(ctx);
    }

    private static long register(final StandaloneServer server, final int node) {
        try (RawClient client = RawClient.ipc(server).open(server.clusterId())) {
            client.send(client.frames.registerNode("10.0.0." + node, "node-" + node));
            client.await(RegisterNodeReplyDecoder.TEMPLATE_ID);
            client.send(client.frames.registerChunk("10.0.0." + node, 10_201));
            return new RegisterChunkReplyDecoder()
                    .wrapAndApplyHeader(
                            client.await(RegisterChunkReplyDecoder.TEMPLATE_ID), 0, new MessageHeaderDecoder())
                    .chunk();
        }
    }

    private void erase(final String name) throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            final Path file = files.filter(each -> each.toString().endsWith(".cq4"))
                    .findFirst()
                    .orElseThrow();
            final byte[] bytes = Files.readAllBytes(file);
            final int at = new String(bytes, StandardCharsets.ISO_8859_1).indexOf(name);
            Arrays.fill(bytes, at, at + name.length(), (byte) 0);
            Files.write(file, bytes);
        }
    }
}
