package io.stowage.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.stowage.codecs.CommandReplyDecoder;
import io.stowage.codecs.MessageHeaderDecoder;
import io.stowage.codecs.Reason;
import io.stowage.codecs.RegisterNodeDecoder;
import io.stowage.codecs.RegisterNodeReplyDecoder;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.StatusReplyDecoder;
import io.stowage.faults.Subprocess;
import io.stowage.server.admin.ServerCounter;
import io.stowage.server.snapshot.SnapshotSettings;
import io.stowage.server.standalone.StandaloneServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests a server whose disk fills up, using a small tmpfs. Skipped without permission to mount. */
@Timeout(300)
class DiskFullTest {
    private static final int SIZE_BYTES = 24 << 20;
    private static final int MIN_FREE_BYTES = 4 << 20;

    @TempDir
    private Path directory;

    private Path disk;

    @BeforeEach
    void mount() throws IOException {
        disk = Files.createDirectory(directory.resolve("disk"));
        assumeTrue(
                Subprocess.succeeds("mount", "-t", "tmpfs", "-o", "size=" + SIZE_BYTES, "tmpfs", disk.toString()),
                "no right to mount a small file system");
    }

    @AfterEach
    void unmount() throws IOException {
        Subprocess.succeeds("umount", disk.toString());
    }

    @Test
    void shouldRefuseCommandsWhileTheDiskIsFullAndRecoverByItself() throws IOException {
        // given
        final StandaloneServer.Context ctx = TestServers.context(disk);
        ctx.journal().minFreeBytes(MIN_FREE_BYTES);
        try (StandaloneServer server = StandaloneServer.launch(ctx);
                RawClient client = RawClient.ipc(server).open(server.clusterId())) {
            client.send(client.frames.registerNode("10.0.0.1", "n1"));
            client.await(RegisterNodeReplyDecoder.TEMPLATE_ID);

            // when
            final Path filler = disk.resolve("ballast");
            final long free = Files.getFileStore(disk).getUsableSpace();
            Files.write(filler, new byte[(int) (free - MIN_FREE_BYTES / 2)]);
            client.awaitUntil(() -> client.counter(ServerCounter.DISK_FULL) == 1, "the full disk was not noticed");

            // then: commands are refused, queries work, nothing stops
            client.send(client.frames.registerNode("10.0.0.2", "n2"));
            final CommandReplyDecoder reply = new CommandReplyDecoder()
                    .wrapAndApplyHeader(client.await(CommandReplyDecoder.TEMPLATE_ID), 0, new MessageHeaderDecoder());
            assertThat(reply.header().correlationId()).isEqualTo(client.frames.lastCorrelationId());
            assertThat(reply.header().result()).isEqualTo(ResultCode.BUSY);
            assertThat(reply.header().reason()).isEqualTo(Reason.DISK_FULL);
            assertThat(reply.expected()).isEqualTo(MIN_FREE_BYTES);
            assertThat(reply.found()).isLessThan(MIN_FREE_BYTES);
            assertThat(nodes(client)).isEqualTo(1);

            // when
            Files.delete(filler);
            client.awaitUntil(() -> client.counter(ServerCounter.DISK_FULL) == 0, "the free disk was not noticed");

            // then
            client.send(client.frames.registerNode("10.0.0.2", "n2"));
            client.await(RegisterNodeReplyDecoder.TEMPLATE_ID);
            assertThat(nodes(client)).isEqualTo(2);
            assertThat(server.failure()).isNull();
        }
    }

    @Test
    @Tag("slow")
    void shouldWriteSeveralTimesTheSizeOfTheDisk() {
        final StandaloneServer.Context ctx = TestServers.context(disk);
        ctx.journal().minFreeBytes(MIN_FREE_BYTES);
        fillJournal(ctx, 3L * SIZE_BYTES);

        assertStartsWithItsNode();
    }

    @Test
    @Tag("slow")
    void shouldTakeASnapshotToStartOnAFullDisk() throws IOException {
        fillJournal(TestServers.context(disk).snapshots(new SnapshotSettings(0, 1, 0, 0)), 6 << 20);
        Files.write(disk.resolve("ballast"), new byte[(int) disk.toFile().getUsableSpace() - (512 << 10)]);

        assertStartsWithItsNode();
    }

    private void fillJournal(final StandaloneServer.Context ctx, final long bytes) {
        try (StandaloneServer server = StandaloneServer.launch(ctx);
                RawClient client = RawClient.ipc(server).open(server.clusterId())) {
            client.send(client.frames.registerNode("10.0.0.1", "n1"));
            client.await(RegisterNodeReplyDecoder.TEMPLATE_ID);
            while (server.journalPosition() < bytes) {
                // A fast machine would fill this tiny disk between two checks.
                client.awaitUntil(() -> disk.toFile().getUsableSpace() > MIN_FREE_BYTES, "no space was reclaimed");
                client.send(client.frames.headerOnly(
                        RegisterNodeDecoder.TEMPLATE_ID, MessageHeaderDecoder.SCHEMA_ID, 60_000, 60_064));
                client.await(CommandReplyDecoder.TEMPLATE_ID);
            }
        }
    }

    private void assertStartsWithItsNode() {
        try (StandaloneServer server = TestServers.launch(disk);
                RawClient client = RawClient.ipc(server).open(server.clusterId())) {
            assertThat(nodes(client)).isEqualTo(1);
        }
    }

    private static long nodes(final RawClient client) {
        client.send(client.frames.statusQuery());
        return new StatusReplyDecoder()
                .wrapAndApplyHeader(client.await(StatusReplyDecoder.TEMPLATE_ID), 0, new MessageHeaderDecoder())
                .nodes();
    }
}
