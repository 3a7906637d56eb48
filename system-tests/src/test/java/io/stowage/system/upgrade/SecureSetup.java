package io.stowage.system.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.stowage.client.TlsFiles;
import io.stowage.client.keeper.SegmentReply;
import io.stowage.codecs.wire.DurableFiles;
import io.stowage.faults.FreePorts;
import io.stowage.store.tcp.TcpTransport;
import io.stowage.system.blockstore.BlockStore;
import io.stowage.system.fixture.MemberFleet;
import io.stowage.system.fixture.Program;
import io.stowage.system.fixture.ServerProcess;
import io.stowage.tools.Cli;
import java.io.File;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import javax.net.ssl.SSLSocket;
import org.agrona.CloseHelper;
import org.agrona.IoUtil;
import org.jspecify.annotations.Nullable;

/**
 * Carries out the manual's procedures for members, agents and certificates on a cluster created by
 * {@link MemberFleet#secure}.
 */
final class SecureSetup implements AutoCloseable {
    /** The CA file of the block store's programs, in the scratch directory. */
    static final String STORE_CA = "store-ca.crt";

    private static final String AGENT_IP = "127.0.9.9";

    private final MemberFleet fleet;
    private final Path scratch;
    private final Path agentDirectory;
    private final int agentPort = FreePorts.inARow(2);
    private final TcpTransport emptyDaemon = TcpTransport.insecure();
    private final HttpServer emptyCatalog;
    private @Nullable ServerProcess agent;

    SecureSetup(final MemberFleet fleet, final Path scratch) throws IOException {
        this.fleet = fleet;
        this.scratch = scratch;
        this.agentDirectory = scratch.resolve("agent");
        // The keeper fences and lists every chunk, and reports a daemon that does not respond.
        emptyDaemon.listen(
                AGENT_IP,
                agentPort,
                request ->
                        new SegmentReply(SegmentReply.Status.OK, request.token().epoch(), 0, new byte[0], List.of()));
        emptyCatalog = HttpServer.create(new InetSocketAddress(AGENT_IP, agentPort + 1), 0, "/", exchange -> {
            exchange.sendResponseHeaders(HttpURLConnection.HTTP_OK, 0);
            exchange.close();
        });
        emptyCatalog.start();
    }

    /** Upgrades the members to this build one at a time, followers first, and waits for the newest feature level. */
    void upgrade() {
        final int leader = fleet.awaitLeader();
        IntStream.rangeClosed(1, fleet.size())
                .forEach(i -> fleet.restart((leader + i) % fleet.size(), Program.current()));
        fleet.awaitFeatureLevel(true);
    }

    /** Starts an agent. Its chunk gets a separate pool, because its daemon stores nothing. */
    void startAgent() throws IOException {
        fleet.command(
                "pool",
                "create",
                "spare",
                "--timeout",
                "60",
                "--dir",
                fleet.root().toString());
        restartAgent();
    }

    void renewCertificates() throws IOException {
        final X509Certificate before = served(0);
        fleet.command("init", "--renew-certificates", "--dir", fleet.root().toString());
        awaitReload();
        assertThat(served(0)).isNotEqualTo(before);
        restartAgent();
    }

    void grow() throws IOException {
        final int leader = fleet.awaitLeader();
        fleet.stop();
        final Path old = Files.move(fleet.root(), scratch.resolve("three members"));
        try (ServerProcess adopt = fleet.run(
                "cluster", "adopt",
                "--from", old.resolve("member-" + leader).toString(),
                "--dir", fleet.root().toString(),
                "--members", fleet.memberList(MemberFleet.MAX_MEMBERS))) {
            adopt.awaitSuccess();
            assertThat(adopt.output()).noneMatch(line -> line.contains("still needed"));
        }
        IoUtil.delete(old.toFile(), false);
        fleet.startAll(MemberFleet.MAX_MEMBERS);
        restartAgent();
    }

    /**
     * Replaces the CA in the manual's three steps: trust both CAs, install the new certificates, and drop the old CA. A
     * leadership transfer then makes every client reconnect with the new files.
     */
    void rotateCa(final BlockStore store) throws IOException {
        final Path next = scratch.resolve("next");
        Cli.run("init", "--tls", "--members", fleet.memberList(fleet.size()), "--dir", next.toString())
                .text();
        final String newCa = Files.readString(next.resolve("ca/ca.crt"));
        final List<String> holders = new ArrayList<>(List.of("clients/operator", "clients/agent"));
        IntStream.range(0, fleet.size()).forEach(member -> holders.add("member-" + member));

        trust(holders, newCa + Files.readString(fleet.root().resolve("ca/ca.crt")));
        for (final String holder :
                Stream.concat(holders.stream(), Stream.of("ca")).toList()) {
            for (final String name : List.of("tls.key", "tls.crt", "client.key", "client.crt", "ca.key")) {
                if (Files.exists(next.resolve(holder).resolve(name))) {
                    Files.copy(
                            next.resolve(holder).resolve(name),
                            fleet.root().resolve(holder).resolve(name),
                            StandardCopyOption.REPLACE_EXISTING);
                }
            }
        }
        awaitReload();
        holders.add("ca");
        trust(holders, newCa);

        restartAgent();
        store.runCommand("cluster", "transfer-leader");
        fleet.awaitCaughtUp();
    }

    private void trust(final List<String> holders, final String authorities) throws IOException {
        for (final String holder : holders) {
            DurableFiles.replace(fleet.root().resolve(holder).resolve("ca.crt"), authorities);
        }
        DurableFiles.replace(scratch.resolve(STORE_CA), authorities);
    }

    private void restartAgent() throws IOException {
        CloseHelper.close(agent);
        Files.createDirectories(agentDirectory);
        for (final File file : Objects.requireNonNull(
                fleet.root().resolve("clients/agent").toFile().listFiles())) {
            Files.copy(file.toPath(), agentDirectory.resolve(file.getName()), StandardCopyOption.REPLACE_EXISTING);
        }
        final ServerProcess started = ServerProcess.start(
                "agent",
                "--dir",
                agentDirectory.toString(),
                "--timeout",
                "60",
                "--pool",
                "spare",
                "--data-ip",
                AGENT_IP,
                "--first-port",
                Integer.toString(agentPort),
                "--chunk-dir",
                agentDirectory.resolve("disk").toString());
        agent = started;
        started.await("agent of node");
    }

    private void awaitReload() throws IOException {
        for (int member = 0; member < fleet.size(); member++) {
            final X509Certificate wanted = new TlsFiles(
                            null, fleet.directory(member).resolve("tls.crt"), null)
                    .chain()
                    .getFirst();
            while (!served(member).equals(wanted)) {
                assertThat(Thread.interrupted()).as("timed out").isFalse();
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(200));
            }
        }
    }

    private X509Certificate served(final int member) throws IOException {
        try (SSLSocket socket = (SSLSocket) new TlsFiles(scratch.resolve(STORE_CA), null, null)
                .read()
                .getSocketFactory()
                .createSocket("localhost", fleet.tlsPort(member))) {
            socket.startHandshake();
            return (X509Certificate) socket.getSession().getPeerCertificates()[0];
        }
    }

    @Override
    public void close() {
        emptyDaemon.close();
        emptyCatalog.stop(0);
        CloseHelper.close(agent);
    }
}
