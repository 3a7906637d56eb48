package io.stowage.system.commands;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import io.stowage.faults.FreePorts;
import io.stowage.system.fixture.Program;
import io.stowage.system.fixture.ServerProcess;
import io.stowage.tools.Cli;
import io.stowage.tools.cli.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests that an agent recovers by itself from a temporary refusal or disconnection, and logs it. */
@Timeout(600)
@Tag("slow")
class AgentIT {

    @TempDir
    private Path scratch;

    @Test
    @Tag("long")
    void shouldBeAcceptedOnceTheServerHasTheRightSecrets() throws IOException, InterruptedException {
        final Path serverDirectory = scratch.resolve("server");
        final Path agentDirectory = scratch.resolve("agent");
        Cli.run("init", "--insecure", "--dir", serverDirectory.toString()).text();
        Cli.run("init", "--insecure", "--dir", agentDirectory.toString()).text();
        final int port = FreePorts.inARow(2);
        final String server = "localhost:" + port;
        final String secrets = agentDirectory.resolve("secrets").toString();

        try (ServerProcess wrong = serve(serverDirectory, port);
                ServerProcess agent = ServerProcess.start(
                        "agent",
                        "--trial",
                        "--dir",
                        agentDirectory.toString(),
                        "--connect",
                        server,
                        "--secrets",
                        secrets,
                        "--data-ip",
                        "10.9.8.7")) {
            agent.await("trying again");
            wrong.kill();
            Files.copy(
                    agentDirectory.resolve("secrets"),
                    serverDirectory.resolve("secrets"),
                    StandardCopyOption.REPLACE_EXISTING);

            try (ServerProcess right = serve(serverDirectory, port)) {
                assertThat(right.isAlive()).isTrue();
                while (!Cli.run("chunk", "list", "--timeout", "60", "--connect", server, "--secrets", secrets)
                        .out()
                        .contains("HEALTHY")) {
                    TimeUnit.SECONDS.sleep(1);
                }
            }
        }
    }

    /** Rotating secrets must not require restarting the agents on thousands of nodes. */
    @Test
    void shouldReloadSecretsWithoutARestart() throws IOException {
        final Path serverDirectory = scratch.resolve("server");
        final Path agentDirectory = scratch.resolve("agent");
        Cli.run("init", "--insecure", "--dir", serverDirectory.toString()).text();
        Cli.run("init", "--insecure", "--dir", agentDirectory.toString()).text();
        final int port = FreePorts.inARow(2);

        try (ServerProcess server = serve(serverDirectory, port);
                ServerProcess agent = ServerProcess.start(
                        "agent", "--trial", "--dir", agentDirectory.toString(), "--connect", "localhost:" + port)) {
            agent.await("trying again");
            Files.copy(
                    serverDirectory.resolve("secrets.agent"),
                    agentDirectory.resolve("secrets"),
                    StandardCopyOption.REPLACE_EXISTING);

            agent.await("is HEALTHY");
            assertThat(server.isAlive()).isTrue();
        }
    }

    @Test
    void shouldLogDisconnectionAndReconnection() {
        final Path serverDirectory = scratch.resolve("server");
        final int port = FreePorts.inARow(2);
        try (ServerProcess first = serve(serverDirectory, port);
                ServerProcess agent = ServerProcess.start(
                        "agent",
                        "--trial",
                        "--dir",
                        scratch.resolve("agent").toString(),
                        "--connect",
                        "localhost:" + port)) {
            agent.await("is HEALTHY");
            first.kill();
            agent.await("is lost; reconnecting");

            try (ServerProcess second = serve(serverDirectory, port)) {
                assertThat(second.isAlive()).isTrue();
                agent.await("connected to localhost:" + port + " again");
            }
        }
    }

    @Test
    void shouldNotUseLoopbackAsItsIdentityWhileTheNetworkIsDown() {
        try (ServerProcess agent = ServerProcess.startThrough(
                List.of("unshare", "--map-root-user", "--net"),
                "agent",
                "--trial",
                "--dir",
                scratch.resolve("agent").toString(),
                "--connect",
                "192.0.2.9:5707")) {
            final int status = agent.awaitExit();
            final String output = String.join("\n", agent.output());
            assumeFalse(output.contains("unshare"), () -> "no network namespaces here: " + output);

            assertThat(status).isEqualTo(ExitCode.FAILED);
            assertThat(output).contains("it has no route to 192.0.2.9", "--data-ip");
            assertThat(scratch.resolve("agent").resolve("agent.json")).doesNotExist();
        }
    }

    private static ServerProcess serve(final Path directory, final int port) {
        return ServerProcess.serve(Program.current(), directory, port).awaitServing();
    }
}
