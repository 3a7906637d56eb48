package io.stowage.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.Channel;
import io.netty.channel.ChannelOption;
import io.stowage.codecs.Role;
import io.stowage.engine.Limits;
import io.stowage.faults.Authority;
import io.stowage.server.IdleStrategyKind;
import io.stowage.server.StandaloneServer;
import io.stowage.server.cluster.ClusterMemberContext;
import io.stowage.server.config.HostConfig;
import io.stowage.server.config.Key;
import io.stowage.server.door.Caller;
import io.stowage.server.door.DoorHost;
import io.stowage.server.door.HttpsSide;
import io.stowage.server.session.Secrets;
import io.stowage.server.session.SecretsFile;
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
final class DoorServer implements AutoCloseable {
    static final int PORTS_APART = 10;

    private static final int SEND_BUFFER_BYTES = 4_096;

    private final StandaloneServer server;

    private volatile @Nullable DoorHost host;
    private volatile @Nullable HttpsSide side;
    private volatile @Nullable Channel newest;
    private boolean isUsual = true;

    DoorServer(final Path directory, final Authority authority, final Authority.Issued own) {
        final HostConfig config =
                config(own, 0).set(Key.TLS_CLIENT_CA, authority.ca().toString());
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

    private static HostConfig config(final Authority.Issued own, final int port) {
        return new HostConfig()
                .set(Key.TLS_ENDPOINT, "localhost:" + port)
                .set(Key.TLS_CERTIFICATE, own.certificate().toString())
                .set(Key.TLS_KEY, own.key().toString());
    }

    private static HttpsSide usual(final DoorHost host) {
        return new HttpsDoor(host, "");
    }

    /**
     * Returns the context for an in-process cluster member. Each member uses ten ports, starting at
     * {@code port + 10 * id}.
     */
    static ClusterMemberContext member(
            final Path directory,
            final List<Integer> ids,
            final int id,
            final int port,
            final Secrets secrets,
            final Authority.Issued own)
            throws IOException {
        final Path home = Files.createDirectory(directory.resolve("member-" + id));
        final ClusterMemberContext context = new ClusterMemberContext(config(own, port + PORTS_APART * id + 1))
                .directory(home)
                .clusterId(new UUID(1, 2))
                .members(ids.stream()
                        .map(each -> each + "=localhost:" + (port + PORTS_APART * each))
                        .collect(Collectors.joining(",")))
                .https(DoorServer::usual)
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
            final Duration patience) {
        final HttpsLimits usual = HttpsLimits.USUAL;
        return new HttpsLimits(
                usual.bodyBytes(),
                requests,
                usual.bufferedBytes(),
                listingBytes,
                sessions,
                idle,
                usual.keys(),
                usual.keptBytes(),
                usual.keptFor(),
                patience,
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
     * Registers three nodes with one 1 TiB chunk each, and raises the timeouts so that they stay healthy without
     * keepalives.
     */
    static void fill(final RawHttps door, final String operator, final String agent) {
        for (final String key : new String[] {"RECOVER_DELAY_MS", "CHUNK_SESSION_TIMEOUT_MS"}) {
            final String line = "{\"command\":\"setConfig\",\"key\":\"" + key + "\",\"value\":3600000}";
            assertThat(door.post(line, operator).complaint()).startsWith("200");
        }
        for (int n = 1; n <= 3; n++) {
            """
            {"command":"registerNode","name":"n@","dataIp":"10.0.0.@","zone":"z1","rack":"r@"}
            {"command":"registerChunk","ip":"10.0.0.@","port":10201}
            {"command":"keepAlive","chunk":@,"fence":"none","tiers":{"CAPACITY":{"total":1099511627776}}}
            """.replace("@", Integer.toString(n)).lines().forEach(
                    line -> assertThat(door.post(line, agent).complaint()).startsWith("200"));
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

    DoorHost host() {
        return Objects.requireNonNull(host);
    }

    /** Returns the server's end of the most recently accepted connection. */
    Channel newest() {
        return Objects.requireNonNull(newest);
    }

    /**
     * Replaces the HTTPS listener for new connections, discarding the previous listener's sessions and cached
     * responses.
     */
    void replace(final Function<DoorHost, HttpsSide> next) {
        Objects.requireNonNull(side).close();
        side = next.apply(host());
        isUsual = false;
    }

    void reset() {
        replace(DoorServer::usual);
        isUsual = true;
    }

    /** Reinstalls the default listener. If it is already installed, it keeps its sessions. */
    void restore() {
        if (!isUsual) {
            reset();
        }
    }

    private HttpsSide open(final DoorHost behind) {
        host = behind;
        side = usual(behind);
        return new HttpsSide() {
            @Override
            public void accept(final Channel channel, final Caller caller) {
                // With a small send buffer, even a modest response blocks when the client does not read.
                channel.config().setOption(ChannelOption.SO_SNDBUF, SEND_BUFFER_BYTES);
                newest = channel;
                Objects.requireNonNull(side).accept(channel, caller);
            }

            @Override
            public void close() {
                Objects.requireNonNull(side).close();
            }
        };
    }

    @Override
    public void close() {
        server.close();
    }
}
