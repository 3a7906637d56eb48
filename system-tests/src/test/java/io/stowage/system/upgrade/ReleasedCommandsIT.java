package io.stowage.system.upgrade;

import io.stowage.system.fixture.MemberFleet;
import io.stowage.system.fixture.Program;
import io.stowage.system.fixture.ReleasedProgram;
import io.stowage.system.fixture.ServerProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests the command line and agent of this build against the last release's servers, and the reverse. */
@Tag("long")
@Timeout(900)
class ReleasedCommandsIT {
    @TempDir
    private Path scratch;

    @Test
    void shouldUseAReleasedServer() {
        useServer(Program.current(), ReleasedProgram.build());
    }

    @Test
    void shouldServeReleasedCommands() {
        useServer(ReleasedProgram.build(), Program.current());
    }

    @Test
    void shouldUseAReleasedCluster() throws IOException {
        useCluster(Program.current(), ReleasedProgram.build());
    }

    @Test
    void shouldServeReleasedCommandsInACluster() throws IOException {
        useCluster(ReleasedProgram.build(), Program.current());
    }

    private void useServer(final Program commands, final Program server) {
        try (ServerProcess process = ServerProcess.serveWithoutSecrets(server.small(), scratch.resolve("server"), 0)) {
            final String channel = process.awaitChannel();
            final String endpoint = channel.substring(channel.indexOf('=') + 1);
            new Commands(commands, server, List.of("--connect", endpoint), scratch).runAll();
        }
    }

    private void useCluster(final Program commands, final Program server) throws IOException {
        try (MemberFleet members = new MemberFleet(server, Files.createDirectory(scratch.resolve("members")))) {
            members.awaitLeader();
            final String secrets = members.directory(0).resolve("secrets").toString();
            final List<String> connectOptions = List.of("--connect", members.channel(), "--secrets", secrets);
            new Commands(commands, server, connectOptions, scratch).runAll();
        }
    }
}
