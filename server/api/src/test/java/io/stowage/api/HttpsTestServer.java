package io.stowage.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.Channel;
import io.netty.channel.ChannelOption;
import io.stowage.codecs.Role;
import io.stowage.engine.state.Limits;
import io.stowage.faults.Authority;
import io.stowage.server.cluster.config.ClusterMemberContext;
import io.stowage.server.config.HostConfig;
import io.stowage.server.config.IdleStrategyKind;
import io.stowage.server.config.Key;
import io.stowage.server.session.Secrets;
import io.stowage.server.session.SecretsFile;
import io.stowage.server.standalone.StandaloneServer;
import io.stowage.server.tls.Caller;
import io.stowage.server.tls.HttpsSide;
import io.stowage.server.tls.ListenerHost;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.agrona.concurrent.IdleStrategy;
import org.jspecify.annotations.Nullable;

/**
 * A standalone test server whose HTTPS listener can be replaced while it runs, to change the listener's limits or
 * discard its sessions and cached responses.
 */
final class HttpsTestServer implements AutoCloseable {
    static final int PORTS_PER_MEMBER = 10;

    private static final int SEND_BUFFER_BYTES = 4_096;

    private final StandaloneServer server;

    private volatile @Nullable ListenerHost host;
    private volatile @Nullable HttpsSide listener;
    private volatile @Nullable Channel newestConnection;
    private boolean isDefault = true;

    HttpsTestServer(final Path directory, final Authority authority, final Authority.Issued serverCertificate) {
        final HostConfig config = config(serverCertificate, 0)
                .set(Key.TLS_CLIENT_CA, authority.ca().toString());
        final StandaloneServer.Context context = new StandaloneServer.Context(config)
                .directory(directory)
                .endpoint("localhost:0")
                .limits(Limits.small())
                .idleStrategy(IdleStrategyKind.BACKOFF);
        context.media().termBufferLength(1 << 20).livenessTimeoutNs(TimeUnit.SECONDS.toNanos(60));
        context.sessions().maxSessions(256).sessionTimeoutNs(TimeUnit.SECONDS.toNanos(60));
        final Path secrets = directory.resolve("secrets");
        if (Files.exists(secrets)) {
            context.sessions().secretsFile(secrets);
        } else {
            context.sessions().awaitSecretsFile(secrets);
        }
        server = StandaloneServer.launch(context.https(this::open));
    }

    private static HostConfig config(final Authority.Issued serverCertificate, final int port) {
        return new HostConfig()
                .set(Key.TLS_ENDPOINT, "localhost:" + port)
                .set(Key.TLS_CERTIFICATE, serverCertificate.certificate().toString())
                .set(Key.TLS_KEY, serverCertificate.key().toString());
    }

    private static HttpsSide defaultListener(final ListenerHost host) {
        return new HttpsListener(host, "");
    }

    /**
     * Creates the directory and secrets file of member {@code id} of an in-process cluster with the members
     * {@code ids}, and returns its context. The member uses ten ports, starting at {@code port + 10 * id}.
     */
    static ClusterMemberContext memberContext(
            final Path directory,
            final List<Integer> ids,
            final int id,
            final int port,
            final Secrets secrets,
            final Authority.Issued serverCertificate)
            throws IOException {
        final Path home = Files.createDirectory(directory.resolve("member-" + id));
        final ClusterMemberContext context = new ClusterMemberContext(
                        config(serverCertificate, port + PORTS_PER_MEMBER * id + 1))
                .directory(home)
                .clusterId(new UUID(1, 2))
                .members(ids.stream()
                        .map(each -> each + "=localhost:" + (port + PORTS_PER_MEMBER * each))
                        .collect(Collectors.joining(",")))
                .https(HttpsTestServer::defaultListener)
                .memberId(id)
                .limits(Limits.small())
                .idleStrategy(IdleStrategyKind.BACKOFF);
        context.elections()
                .electionTimeoutNs(TimeUnit.SECONDS.toNanos(3))
                .startupCanvassTimeoutNs(TimeUnit.SECONDS.toNanos(10));
        context.media().livenessTimeoutNs(TimeUnit.SECONDS.toNanos(30));
        context.sessions().maxSessions(64).secretsFile(write(home.resolve("secrets"), secrets));
        return context;
    }

    static HttpsLimits limits(
            final int requests,
            final int listingBytes,
            final int sessions,
            final Duration idle,
            final Duration timeout) {
        final HttpsLimits defaults = HttpsLimits.DEFAULT;
        return new HttpsLimits(
                defaults.bodyBytes(),
                requests,
                defaults.bufferedBytes(),
                listingBytes,
                sessions,
                idle,
                defaults.keys(),
                defaults.keptBytes(),
                defaults.keptFor(),
                timeout,
                Duration.ofMinutes(5));
    }

    static String bearer(final Secrets secrets, final Role role) {
        return "Authorization: Bearer " + HexFormat.of().formatHex(Objects.requireNonNull(secrets.of(role)));
    }

    static Path write(final Path file, final Secrets secrets) {
        SecretsFile.write(file, secrets);
        return file;
    }

    /**
     * Registers three nodes with one 1 TiB chunk each, and raises the timeouts so that they stay healthy for an hour
     * without keepalives. {@code operator} and {@code agent} are the Authorization headers of those roles.
     */
    static void registerThreeNodes(final RawHttpsClient client, final String operator, final String agent) {
        for (final String key : new String[] {"RECOVER_DELAY_MS", "CHUNK_SESSION_TIMEOUT_MS"}) {
            final String line = "{\"command\":\"setConfig\",\"key\":\"" + key + "\",\"value\":3600000}";
            assertThat(client.post(line, operator).statusAndMessage()).startsWith("200");
        }
        for (int n = 1; n <= 3; n++) {
            """
            {"command":"registerNode","name":"n@","dataIp":"10.0.0.@","zone":"z1","rack":"r@"}
            {"command":"registerChunk","ip":"10.0.0.@","port":10201,"storedId":"WAIVED"}
            {"command":"keepAlive","chunk":@,"fence":"none","tiers":{"CAPACITY":{"total":1099511627776}}}
            """.replace("@", Integer.toString(n)).lines().forEach(line ->
                    assertThat(client.post(line, agent).statusAndMessage()).startsWith("200"));
        }
    }

    static void await(final BooleanSupplier condition) {
        final long deadlineNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(120);
        final IdleStrategy idle = IdleStrategyKind.SLEEP.create();
        while (!condition.getAsBoolean()) {
            assertThat(System.nanoTime() - deadlineNs).as("time is up").isNegative();
            idle.idle();
        }
    }

    int port() {
        return server.tlsPort();
    }

    ListenerHost host() {
        return Objects.requireNonNull(host);
    }

    /** Returns the server's end of the most recently accepted connection. */
    Channel newestConnection() {
        return Objects.requireNonNull(newestConnection);
    }

    /**
     * Replaces the HTTPS listener for new connections, discarding the previous listener's sessions and cached
     * responses.
     */
    void replace(final Function<ListenerHost, HttpsSide> next) {
        Objects.requireNonNull(listener).close();
        listener = next.apply(host());
        isDefault = false;
    }

    void reset() {
        replace(HttpsTestServer::defaultListener);
        isDefault = true;
    }

    /** Reinstalls the default HTTPS listener if a test has replaced it. Otherwise does nothing. */
    void restore() {
        if (!isDefault) {
            reset();
        }
    }

    private HttpsSide open(final ListenerHost listenerContext) {
        host = listenerContext;
        listener = defaultListener(listenerContext);
        return new HttpsSide() {
            @Override
            public void accept(final Channel channel, final Caller caller) {
                // With a small send buffer, even a modest response blocks when the client does not read.
                channel.config().setOption(ChannelOption.SO_SNDBUF, SEND_BUFFER_BYTES);
                newestConnection = channel;
                Objects.requireNonNull(listener).accept(channel, caller);
            }

            @Override
            public void close() {
                Objects.requireNonNull(listener).close();
            }
        };
    }

    @Override
    public void close() {
        server.close();
    }
}
