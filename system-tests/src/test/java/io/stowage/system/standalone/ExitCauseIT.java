package io.stowage.system.standalone;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;

import io.stowage.faults.FreePorts;
import io.stowage.faults.LoopFileSystem;
import io.stowage.faults.Subprocess;
import io.stowage.system.fixture.Program;
import io.stowage.system.fixture.ServerProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;
import org.agrona.IoUtil;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests that an idle server or member exits when its disk or shared memory fails, and that its last line names the
 * cause. The disk tests are skipped without permission to mount.
 */
@Timeout(300)
@Tag("slow")
@ParameterizedClass
@ValueSource(booleans = {false, true})
class ExitCauseIT {
    private final boolean isMember;
    private final int port = FreePorts.inARow(10);

    @TempDir
    private Path scratch;

    ExitCauseIT(final boolean isMember) {
        this.isMember = isMember;
    }

    @Test
    void shouldNameAReadOnlyDiskAndStartOnceItIsWritable() throws Exception {
        try (LoopFileSystem disk = mount();
                ServerProcess server = awaitStart(start(disk.root()))) {
            final String root = disk.root().toString();
            run("mount", "--bind", "-o", "ro", root, root);
            try {
                assertExits(server, "is read-only");
                try (ServerProcess again = start(disk.root())) {
                    assertExits(again, "is read-only");
                }
            } finally {
                run("umount", "--lazy", root);
            }
            awaitStart(start(disk.root())).close();
        }
    }

    @Test
    void shouldNameAnIoError() throws Throwable {
        try (LoopFileSystem disk = mount();
                ServerProcess server = awaitStart(start(disk.root()))) {
            disk.cutPower();
            // The wording depends on whether a write or the periodic flush fails first.
            assertExits(server, disk.root().resolve("data").toString(), "Input/output error", "check the disk");
        }
    }

    @Test
    void shouldNameDeletedSharedMemory() {
        try (ServerProcess server = awaitStart(start(scratch))) {
            IoUtil.delete(scratch.resolve("shm").toFile(), true);
            assertExits(server, "shared memory files");
        }
    }

    @Test
    @Tag("long")
    void shouldExitAlthoughTheShutdownHangs() throws Exception {
        try (ServerProcess server = awaitStart(start(scratch))) {
            // The shutdown writes this file, and opening a pipe without a reader blocks.
            final Path mark = scratch.resolve("data/journal.mark");
            Files.delete(mark);
            run("mkfifo", mark.toString());

            IoUtil.delete(scratch.resolve("shm").toFile(), true);

            assertExits(server, "shared memory files");
            assertThat(server.output()).anyMatch(line -> line.contains("shutdown did not finish"));
        }
    }

    private static void assertExits(final ServerProcess server, final String... cause) {
        assertThat(server.awaitExit()).as("%s", server.output()).isEqualTo(1);
        assertThat(server.output().getLast())
                .as("%s", server.output())
                .startsWith("stowage: ")
                .contains(cause);
    }

    private ServerProcess start(final Path disk) {
        final Path data = disk.resolve("data");
        final Program program = Program.current()
                .small(
                        "media.aeron-directory=" + scratch.resolve("shm"),
                        "server.idle=sleep",
                        "session.max-sessions=64");
        if (!isMember) {
            return ServerProcess.serve(program, data, 0);
        }
        final Program member = program.with(
                "cluster.members=0=localhost:" + port,
                "cluster.member=0",
                "server.cluster-id=" + new UUID(1, 2),
                "cluster.log-term-bytes=1MiB");
        return ServerProcess.start(member, member.arguments("serve", "--insecure", "--dir", data.toString()));
    }

    private ServerProcess awaitStart(final ServerProcess server) {
        server.await(isMember ? "member 0 leads" : "on shared memory");
        return server;
    }

    private LoopFileSystem mount() throws Exception {
        try {
            return LoopFileSystem.create(scratch, "ext4", 256 << 20);
        } catch (final IOException unsupported) {
            return abort(String.valueOf(unsupported.getMessage()));
        }
    }

    private static void run(final String... command) throws IOException {
        Subprocess.of(command).runChecked();
    }
}
