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
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests the command line and agent of this build against released servers, and the reverse. */
@Tag("long")
@Timeout(900)
class ReleasedCommandsIT {
    @TempDir
    private Path scratch;

    @ParameterizedTest
    @EnumSource
    void shouldUseAReleasedServer(final ReleasedProgram release) {
        useServer(Program.current(), release.build());
    }

    @ParameterizedTest
    @EnumSource
    void shouldServeReleasedCommands(final ReleasedProgram release) {
        useServer(release.build(), Program.current());
    }

    @ParameterizedTest
    @EnumSource
    void shouldUseAReleasedCluster(final ReleasedProgram release) throws IOException {
        useCluster(Program.current(), release.build());
    }

    @ParameterizedTest
    @EnumSource
    void shouldServeReleasedCommandsInACluster(final ReleasedProgram release) throws IOException {
        useCluster(release.build(), Program.current());
    }

    private void useServer(final Program commands, final Program server) {
        try (ServerProcess process = ServerProcess.serve(server.small(), scratch.resolve("server"), 0)) {
            final String channel = process.awaitChannel();
            final String endpoint = channel.substring(channel.indexOf('=') + 1);
            new Commands(commands, server, List.of("--connect", endpoint), scratch).runAll();
        }
    }

    private void useCluster(final Program commands, final Program server) throws IOException {
        try (MemberFleet members = new MemberFleet(server, Files.createDirectory(scratch.resolve("members")))) {
            members.awaitLeader();
            // Remove the per-member secrets, which clients do not need and version 0.1 does not recognise.
            final Path clientSecrets = Files.copy(members.directory(0).resolve("secrets"), scratch.resolve("secrets"));
            Files.write(
                    clientSecrets,
                    Files.readAllLines(clientSecrets).stream()
                            .filter(line -> !line.startsWith("MEMBER-"))
                            .toList());
            final String secrets = clientSecrets.toString();
            final List<String> connectOptions = List.of("--connect", members.channel(), "--secrets", secrets);
            new Commands(commands, server, connectOptions, scratch).runAll();
        }
    }
}
