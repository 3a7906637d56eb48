package io.stowage.system.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.client.TlsFiles;
import io.stowage.system.fixture.MemberFleet;
import io.stowage.system.fixture.Program;
import io.stowage.system.fixture.ServerProcess;
import io.stowage.system.load.FaultClients;
import io.stowage.system.load.FleetProcess;
import io.stowage.tools.Cli;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.List;
import java.util.stream.Stream;
import org.agrona.CloseHelper;

/**
 * The last release's clients of a cluster: an agent, the command line, and a program of daemons and extent managers
 * that allocate and free space.
 */
final class ReleasedClients implements AutoCloseable {
    private static final String SEED = "4711";
    private static final String AGENT_NODE = "127.0.9.9";
    private static final String PASSWORD = "public";

    private final MemberFleet members;
    private final Program released;
    private final String channel;
    private final Path scratch;
    private final FleetProcess fleet;
    private ServerProcess agent;

    /** Starts the agent and the program on a channel. The command line uses TLS if the cluster has it. */
    ReleasedClients(final MemberFleet members, final String channel, final Path scratch)
            throws IOException, GeneralSecurityException {
        this.members = members;
        this.channel = channel;
        this.scratch = scratch;
        released = FleetProcess.released(scratch.resolve("classes"));
        members.awaitCaughtUp();
        // The extent managers know only their own daemons, so the agent's chunk is in another pool.
        command("pool", "create", "spare");
        fleet = FleetProcess.start(
                hasTls() ? trustTheCluster(scratch.resolve("trusted.p12")) : List.of(),
                released,
                channel,
                SEED,
                members.directory(0).resolve("secrets").toString());
        agent = startAgent();
        try {
            agent.await("agent of node");
        } catch (final AssertionError failure) {
            close();
            throw failure;
        }
    }

    void restartAgent() throws IOException {
        agent.stop();
        agent = startAgent();
        agent.await("agent of node");
    }

    int featureLevel() {
        return Cli.parse(command("status", "--json")).get("level").intValue();
    }

    /** Waits until more allocations are answered, and the cluster has accepted another keepalive of the agent. */
    void awaitProgress() {
        fleet.awaitProgress();
        fleet.awaitProgress();
        final long deadlineNs = System.nanoTime() + FaultClients.TIMEOUT_NS;
        final long before = lastKeepAlive();
        while (lastKeepAlive() == before) {
            assertThat(System.nanoTime() - deadlineNs)
                    .as("the agent is silent: %s", agent.outputSoFar())
                    .isNegative();
        }
    }

    /** Has the extent managers compare the cluster's accounting with their tables, and returns their summary. */
    String finish() {
        // They would count the agent's chunk as a difference.
        command("node", "remove", AGENT_NODE, "--yes");
        return fleet.finish();
    }

    @Override
    public void close() {
        CloseHelper.closeAll(agent, fleet);
    }

    private ServerProcess startAgent() throws IOException {
        Path directory = members.root().resolve("clients/agent");
        if (!hasTls()) {
            directory = Files.createDirectories(scratch.resolve("agent"));
            Files.copy(
                    members.root().resolve("secrets.agent"),
                    directory.resolve("secrets"),
                    StandardCopyOption.REPLACE_EXISTING,
                    StandardCopyOption.COPY_ATTRIBUTES);
        }
        return ServerProcess.start(
                released,
                "agent",
                "--dir=" + directory,
                "--connect=" + channel,
                "--timeout=60",
                "--pool=spare",
                "--data-ip=" + AGENT_NODE,
                "--chunk-dir=" + scratch.resolve("disk"));
    }

    private boolean hasTls() {
        return Files.exists(members.root().resolve("ca"));
    }

    private long lastKeepAlive() {
        return Cli.parse(command("chunk", "list", "--pool=spare", "--json"))
                .required(0)
                .required("lastKeepAlive")
                .longValue();
    }

    private String command(final String... words) {
        final Path directory = hasTls() ? members.root().resolve("clients/operator") : members.root();
        final Stream<String> options = Stream.of("--timeout=60", "--dir=" + directory);
        return ServerProcess.run(
                released, Stream.concat(Stream.of(words), options).toArray(String[]::new));
    }

    /** Returns the options for a JVM that trusts the cluster's CA, since the program names no CA itself. */
    private List<String> trustTheCluster(final Path file) throws IOException, GeneralSecurityException {
        final KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        store.setCertificateEntry(
                "ca",
                new TlsFiles(null, members.root().resolve("ca/ca.crt"), null)
                        .chain()
                        .getFirst());
        try (OutputStream out = Files.newOutputStream(file)) {
            store.store(out, PASSWORD.toCharArray());
        }
        return List.of("-Djavax.net.ssl.trustStore=" + file, "-Djavax.net.ssl.trustStorePassword=" + PASSWORD);
    }
}
