package io.stowage.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stowage.client.frame.FrameHandler;
import io.stowage.client.frame.OfferCode;
import io.stowage.client.internal.access.AsyncConnect;
import io.stowage.client.internal.transport.ConnectState;
import io.stowage.client.internal.transport.RestartProbe;
import io.stowage.client.scripted.PollingWaiter;
import io.stowage.client.scripted.ScriptedServer;
import io.stowage.client.scripted.TestDriver;
import io.stowage.client.space.ExtentSettings;
import io.stowage.client.space.ReserveAction;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.Role;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.EnumSet;
import java.util.HexFormat;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

@Timeout(120)
class StowageClientTest {
    private static final byte[] SECRET = "not told to anybody".getBytes(StandardCharsets.UTF_8);
    private static final FrameHandler IGNORE = (buffer, offset, length) -> true;
    private static final TestDriver DRIVER = new TestDriver();

    private final ScriptedServer server = new ScriptedServer(DRIVER.aeron(), "aeron:ipc");
    private final PollingWaiter waiter = new PollingWaiter(server::poll);

    @AfterAll
    static void stop() {
        DRIVER.close();
    }

    @AfterEach
    void closeServer() {
        server.close();
    }

    private SessionContext context() {
        return new SessionContext()
                .aeron(DRIVER.aeron())
                .idleStrategy(waiter)
                .connectTimeoutNs(TimeUnit.SECONDS.toNanos(60))
                .errorHandler(error -> {});
    }

    @Test
    void shouldAuthenticateAndReceiveTheClusterId() {
        // given
        server.secret(SECRET);

        // when
        try (StowageClient client = StowageClient.connect(
                context().role(Role.EXTENT_MANAGER).senderId(7).incarnation(3).secretSupplier(SECRET::clone))) {
            // then
            assertThat(client.clusterId()).isEqualTo(server.cluster());
            assertThat(client.state()).isEqualTo(StowageClient.State.OPEN);
            assertThat(client.sessionId()).isPositive();
            assertThat(server.opened()).hasSize(1);
            assertThat(server.opened().getFirst().role).isEqualTo(Role.EXTENT_MANAGER);
            assertThat(server.opened().getFirst().sender).isEqualTo(7);
            assertThat(server.opened().getFirst().incarnation).isEqualTo(3);
        }
        waiter.until("the server receives the close", () -> server.closes() == 1);
        assertThat(DRIVER.aeron().isClosed()).as("a shared Aeron stays open").isFalse();
    }

    @Test
    void shouldProbeOnlyWhileAwaitingAReplyAndTolerateASlowServer() {
        final AtomicLong clock = new AtomicLong();
        try (StowageClient client = StowageClient.connect(context().nanoClock(clock::get))) {
            pollThroughAMinute(client, clock);
            assertThat(server.probes()).as("of an idle client").isZero();

            // when: a request that is never answered
            waiter.until("the request is taken", () -> client.offer(new UnsafeBuffer(new byte[64]), 0, 64) > 0);
            pollThroughAMinute(client, clock);

            assertThat(server.probes()).isEqualTo(RestartProbe.MAX_PROBES);
            assertThat(client.state()).isEqualTo(StowageClient.State.OPEN);
            assertThat(server.opened()).hasSize(1);
        }
    }

    /** Polls through a minute on the fake clock, then waits until the server has read the keepalives. */
    private void pollThroughAMinute(final StowageClient client, final AtomicLong clock) {
        final int keepAlives = server.keepAlives() + 60;
        for (int i = 0; i < 600; i++) {
            clock.addAndGet(TimeUnit.MILLISECONDS.toNanos(100));
            client.poll(IGNORE);
        }
        waiter.until("the keepalives are read", () -> server.keepAlives() >= keepAlives - 1);
    }

    @Test
    void shouldNoticeARestartedServerByItsFirstProbe() {
        final AtomicLong clock = new AtomicLong();
        try (StowageClient client = StowageClient.connect(context().nanoClock(clock::get))) {
            server.simulateRestart();
            waiter.until("the request is taken", () -> client.offer(new UnsafeBuffer(new byte[64]), 0, 64) > 0);
            client.poll(IGNORE);

            clock.addAndGet(RestartProbe.INTERVAL_NS);
            waiter.until("the session is lost", () -> {
                client.poll(IGNORE);
                return client.state() == StowageClient.State.LOST;
            });

            assertThat(client.lossText()).contains("restarted");
            waiter.until("the probe's handshake is ended", () -> server.closes() == 1);
        }
    }

    @Test
    void shouldPassThroughTheDocumentedStates() {
        final Set<ConnectState> seen = EnumSet.noneOf(ConnectState.class);
        final AsyncConnect connect = new AsyncConnect(context());
        final AtomicReference<@Nullable StowageClient> client = new AtomicReference<>();
        waiter.until("connected", () -> {
            seen.add(connect.state());
            client.set(connect.poll());
            return client.get() != null;
        });
        assertThat(seen)
                .contains(
                        ConnectState.ADD_SUBSCRIPTION,
                        ConnectState.AWAIT_SUBSCRIPTION,
                        ConnectState.AWAIT_PUBLICATION,
                        ConnectState.AWAIT_CHALLENGE,
                        ConnectState.AWAIT_SESSION_EVENT);
        assertThat(connect.state()).isEqualTo(ConnectState.DONE);
        connect.close();
        try (StowageClient open = Objects.requireNonNull(client.get())) {
            assertThat(open.state())
                    .as("closing the attempt leaves the session")
                    .isEqualTo(StowageClient.State.OPEN);
        }
    }

    @Test
    void shouldReportAWrongSecret() {
        server.secret(SECRET);
        assertThatThrownBy(() -> StowageClient.connect(context().secretSupplier(() -> new byte[] {1, 2, 3})))
                .isInstanceOf(StowageException.class)
                .hasMessage(
                        "the server refused the session: the proof does not match the secret of the role; check the "
                                + "secrets file")
                .extracting(failure -> ((StowageException) failure).result())
                .isEqualTo(ResultCode.NOT_AUTHORISED);
    }

    @Test
    void shouldReadTheSecretAgainForEachSession(@TempDir final Path directory) throws IOException {
        // given
        final Path file = directory.resolve("secrets.extent-manager");
        Files.createFile(file, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        Files.writeString(file, "EXTENT_MANAGER=" + "00".repeat(16) + "\n");
        final SessionContext session =
                context().role(Role.EXTENT_MANAGER).senderId(7).incarnation(3).secretsFile(file);

        // when the secret changes
        server.secret(SECRET);
        Files.writeString(file, "EXTENT_MANAGER=" + HexFormat.of().formatHex(SECRET) + "\n");

        // then
        StowageClient.connect(session).close();
        assertThat(server.opened()).hasSize(1);
    }

    @Test
    void shouldExplainAnUnusableSecretsFile(@TempDir final Path directory) throws IOException {
        final Path file = directory.resolve("secrets");
        assertThatThrownBy(() -> context().secretsFile(file))
                .isInstanceOf(StowageException.class)
                .hasMessage("there is no secrets file " + file + "; create one with 'stowage init'");
        Files.createFile(file, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        Files.writeString(file, "CHUNK=" + "00".repeat(16) + "\n");
        assertThatThrownBy(() -> StowageClient.connect(context().secretsFile(file)))
                .isInstanceOf(StowageException.class)
                .hasMessage("the secrets file " + file
                        + " has no secret for OPERATOR; 'stowage init' writes a file for each kind of machine");

        // when a later explicit secret overrides the file
        StowageClient.connect(context().secretsFile(file).secretSupplier(SECRET::clone))
                .close();
        assertThat(server.opened()).hasSize(1);
    }

    @Test
    void shouldRunASmallPrivateMediaDriverOfItsOwn() throws IOException {
        try (ScriptedServer udp = new ScriptedServer(DRIVER.aeron(), "aeron:udp?endpoint=127.0.0.1:0")) {
            final SessionContext session = new SessionContext()
                    .embeddedDriver(true)
                    .channel(udp.resolvedChannel())
                    .connectTimeoutNs(TimeUnit.SECONDS.toNanos(60))
                    .idleStrategy(new PollingWaiter(udp::poll));
            final File directory;
            try (StowageClient client = StowageClient.connect(session)) {
                directory = session.aeron().context().aeronDirectory();
                assertThat(client.state()).isEqualTo(StowageClient.State.OPEN);
                assertThat(directory).exists().isNotEqualTo(new File(DRIVER.directory()));
                assertThat(Files.getPosixFilePermissions(
                                directory.getParentFile().toPath()))
                        .isEqualTo(PosixFilePermissions.fromString("rwx------"));
                // The driver's files must fit into a container's 64 MiB of shared memory even when all term buffers are
                // used.
                try (Stream<Path> files = Files.walk(directory.toPath())) {
                    assertThat(files.mapToLong(file -> file.toFile().length()).sum())
                            .isLessThan(50L << 20);
                }
            }
            assertThat(directory.getParentFile()).doesNotExist();
        }
    }

    @Test
    void shouldAllowLongerMessagesIfMaxItemsPerRequestIsRaised() {
        final SessionContext session = new SessionContext()
                .embeddedDriver(true)
                .channel("aeron:udp?endpoint=127.0.0.1:0")
                .senderId(1)
                .incarnation(1)
                .errorHandler(error -> {});
        try (ScriptedServer udp = new ScriptedServer(DRIVER.aeron(), session.channel());
                ExtentManagerClient _ = ExtentManagerClient.asyncConnect(new ExtentManagerClient.Context()
                        .session(session.channel(udp.resolvedChannel()))
                        .settings(new ExtentSettings().maxItemsPerRequest(4_096))
                        .listener((correlationId, version, reply) -> ReserveAction.ABANDON))) {
            assertThat(session.aeron()
                            .addExclusivePublication(udp.resolvedChannel(), 99)
                            .maxMessageLength())
                    .isEqualTo(2 << 20);
        }
    }

    @Test
    void shouldReportAWrongClusterId() {
        assertThatThrownBy(() -> StowageClient.connect(context().clusterId(new UUID(9, 9))))
                .isInstanceOf(StowageException.class)
                .hasMessage("the server refused the session: the command names another cluster and nothing was changed;"
                        + " check the cluster UUID");
    }

    @Test
    void shouldReportAnUnresponsiveServer() {
        server.mute(true);
        final SessionContext context = context().connectTimeoutNs(TimeUnit.MILLISECONDS.toNanos(700));
        assertThatThrownBy(() -> ForcedConnectTimeout.at(ConnectState.AWAIT_CHALLENGE, context, waiter))
                .isInstanceOf(StowageException.class)
                .hasMessage("no session on aeron:ipc within 700 ms (AWAIT_CHALLENGE): the server did not answer; check"
                        + " that it is running and can reach aeron:ipc");
    }

    @Test
    void shouldResendALostConnectRequest() {
        // given
        server.mute(true);
        final AsyncConnect connect = new AsyncConnect(context());
        waiter.until("the request is lost", () -> {
            assertThat(connect.poll()).isNull();
            return server.ignoredFrames() > 0;
        });

        // when
        server.mute(false);

        // then
        final AtomicReference<@Nullable StowageClient> client = new AtomicReference<>();
        waiter.until("connected", () -> {
            client.set(connect.poll());
            return client.get() != null;
        });
        Objects.requireNonNull(client.get()).close();
    }

    @Test
    void shouldReportThatNoServerIsListening() {
        server.close();
        final SessionContext context = context().streamId(4711).connectTimeoutNs(TimeUnit.MILLISECONDS.toNanos(300));
        assertThatThrownBy(() -> ForcedConnectTimeout.at(ConnectState.AWAIT_PUBLICATION, context, waiter))
                .isInstanceOf(StowageException.class)
                .hasMessage("no session on aeron:ipc within 300 ms (AWAIT_PUBLICATION): no server is listening there;"
                        + " start it or check the channel");
    }

    @Test
    void shouldConnectOverUdpWithAnEphemeralResponsePort() {
        try (ScriptedServer udp = new ScriptedServer(DRIVER.aeron(), "aeron:udp?endpoint=127.0.0.1:0")) {
            final PollingWaiter meanwhile = new PollingWaiter(udp::poll);
            try (StowageClient client = StowageClient.connect(
                    context().channel(udp.resolvedChannel()).idleStrategy(meanwhile))) {
                assertThat(client.clusterId()).isEqualTo(udp.cluster());
                assertThat(udp.opened()).hasSize(1);
            }
        }
    }

    @Test
    void shouldKeepAnIdleSessionOpen() {
        try (StowageClient client =
                StowageClient.connect(context().keepAliveIntervalNs(TimeUnit.MILLISECONDS.toNanos(20)))) {
            waiter.until("three keepalives", () -> {
                client.poll(IGNORE);
                return server.keepAlives() >= 3;
            });
            assertThat(client.state()).isEqualTo(StowageClient.State.OPEN);
        }
    }

    @Test
    void shouldSendKeepAlivesWhileOnlyReceiving() {
        // given
        final AtomicLong clock = new AtomicLong();
        final long second = TimeUnit.SECONDS.toNanos(1);
        try (StowageClient client =
                StowageClient.connect(context().nanoClock(clock::get).keepAliveIntervalNs(second))) {
            for (int i = 0; i < 200; i++) {
                server.push(server.opened().getFirst(), server.frames().topologyChanged(i));
            }
            server.poll();

            // when
            for (int i = 0; i < 5; i++) {
                clock.addAndGet(second);
                assertThat(client.poll(IGNORE)).as("queued frames").isPositive();
            }

            // then
            waiter.until("a keepalive", () -> server.keepAlives() > 0);
        }
    }

    @Test
    void shouldNoticeThatTheServerClosedTheSession() {
        try (StowageClient client = StowageClient.connect(context())) {
            server.closeSessions("the reply queue overflowed; read faster");
            waiter.until("the loss is seen", () -> {
                client.poll(IGNORE);
                return client.state() == StowageClient.State.LOST;
            });
            assertThat(client.lossText()).isEqualTo("the reply queue overflowed; read faster");
            assertThat(client.offer(new UnsafeBuffer(new byte[8]), 0, 8)).isEqualTo(OfferCode.NOT_CONNECTED);
        }
    }

    @Test
    void shouldNoticeThatTheServerVanished() {
        try (StowageClient client = StowageClient.connect(context())) {
            server.drop();
            waiter.until("the loss is seen", () -> {
                client.poll(IGNORE);
                return client.state() == StowageClient.State.LOST;
            });
            assertThat(client.lossText())
                    .isEqualTo("the server's end of the session is gone; check that it is running");
        }
    }

    @Test
    void shouldRedeliverAnUnconsumedFrame() {
        try (StowageClient client = StowageClient.connect(context())) {
            server.push(server.opened().getFirst(), server.frames().reportWanted(1));
            server.push(server.opened().getFirst(), server.frames().reportWanted(2));
            final int[] calls = new int[1];
            waiter.until("both frames are taken", () -> {
                client.poll((buffer, offset, length) -> ++calls[0] > 3);
                return calls[0] == 5;
            });
        }
        assertThat(OfferCode.text(OfferCode.BACK_PRESSURED)).isEqualTo("the channel is full; try again after a poll");
    }

    @Test
    void shouldRejectInvalidSettings() {
        assertThatThrownBy(() -> context().channel("carrier:pigeon").resources().conclude(null))
                .hasMessage(
                        "'carrier:pigeon' is not an Aeron channel; write aeron:ipc or aeron:udp?endpoint=host:5707, or "
                                + "cluster:0=host0:5710,1=host1:5710,2=host2:5710");
        assertThatThrownBy(() -> context().role(Role.EXTENT_MANAGER).resources().conclude(null))
                .hasMessage("an extent manager needs an id; set a positive senderId");
        assertThatThrownBy(() -> context().role(Role.CHUNK).resources().conclude(null))
                .hasMessage(
                        "an extent manager or chunk needs an incarnation; set a positive one and increase it at each restart");
        final SessionContext used = context();
        used.resources().conclude(null);
        assertThatThrownBy(() -> used.resources().conclude(null))
                .hasMessage("the context was already used; create a new one for each client");
        assertThat(used.secretSupplier(SECRET::clone).toString())
                .contains("hasSecret=true")
                .doesNotContain("not told");
    }

    @Test
    void shouldReportAMissingMediaDriver() {
        final SessionContext nowhere = new SessionContext()
                .aeronDirectoryName(DRIVER.directory() + "-none")
                .connectTimeoutNs(TimeUnit.MILLISECONDS.toNanos(50));
        assertThatThrownBy(() -> StowageClient.connect(nowhere))
                .isInstanceOf(StowageException.class)
                .hasMessage("no media driver in " + DRIVER.directory()
                        + "-none (it has no cnc.dat); start the server on this host, or specify its Aeron directory");
    }
}
