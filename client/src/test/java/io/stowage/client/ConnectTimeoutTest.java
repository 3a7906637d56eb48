package io.stowage.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import io.aeron.CncFileDescriptor;
import io.stowage.client.blocking.BlockingOperator;
import io.stowage.client.chunk.ChunkRegistration;
import io.stowage.client.internal.access.AsyncConnect;
import io.stowage.client.internal.address.ServerChannel;
import io.stowage.client.scripted.PollingWaiter;
import io.stowage.client.scripted.ScriptedNames;
import io.stowage.client.scripted.ScriptedServer;
import io.stowage.client.scripted.TestDriver;
import io.stowage.client.space.ReserveAction;
import io.stowage.codecs.Reason;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.Role;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests that blocking connect calls time out and report the cause. They use a fake clock that advances only while a
 * call waits at the stage under test, so results do not depend on the machine's speed.
 */
@Timeout(120)
class ConnectTimeoutTest {
    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(8);
    private static final long STEP_NS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final TestDriver DRIVER = new TestDriver();

    private final AtomicLong clock = new AtomicLong();

    /** The blocking connect methods of the SDK. */
    enum ConnectMethod {
        SESSION,
        OPERATOR,
        EXTENT_MANAGER,
        CHUNK;

        void call(final SessionContext context) {
            switch (this) {
                case SESSION -> StowageClient.connect(context).close();
                case OPERATOR -> BlockingOperator.connect(context, TIMEOUT_NS).close();
                case EXTENT_MANAGER ->
                    ExtentManagerClient.connect(new ExtentManagerClient.Context()
                                    .session(context)
                                    .listener((correlationId, version, reply) -> ReserveAction.ACCEPT))
                            .close();
                case CHUNK ->
                    ChunkClient.connect(new ChunkClient.Context()
                                    .session(context)
                                    .registration(
                                            new ChunkRegistration("n", "10.0.0.2", "z", "r", "", 9_000, "", 0, 0)))
                            .close();
            }
        }
    }

    @AfterAll
    static void stop() {
        DRIVER.close();
    }

    /**
     * Returns a context whose idle strategy runs {@code onIdle}, and advances the fake clock whenever
     * {@code isClockRunning} is true.
     */
    private SessionContext context(final Runnable onIdle, final BooleanSupplier isClockRunning) {
        return new SessionContext()
                .aeronDirectoryName(DRIVER.directory())
                .senderId(5)
                .incarnation(1)
                .connectTimeoutNs(TIMEOUT_NS)
                .nanoClock(clock::get)
                .idleStrategy(new PollingWaiter(() -> {
                    onIdle.run();
                    if (isClockRunning.getAsBoolean()) {
                        clock.addAndGet(STEP_NS);
                    }
                }))
                .errorHandler(error -> {});
    }

    /** Returns whether the stream has a publication, judging by the labels of the media driver's counters. */
    private static boolean isPublishedOn(final int streamId) {
        final AtomicBoolean isFound = new AtomicBoolean();
        DRIVER.aeron().countersReader().forEach((id, label) -> {
            if (label.startsWith("pub-") && label.contains(" " + streamId + " ")) {
                isFound.set(true);
            }
        });
        return isFound.get();
    }

    private void assertEndedAtTimeout() {
        assertThat(clock.get()).isBetween(TIMEOUT_NS, TIMEOUT_NS + 2 * STEP_NS);
    }

    @ParameterizedTest
    @EnumSource
    void shouldReportThatNoServerIsListening(final ConnectMethod method) {
        // given
        final int streamId = 4_711 + method.ordinal();
        final SessionContext context =
                context(() -> {}, () -> isPublishedOn(streamId)).streamId(streamId);

        // when
        assertThatThrownBy(() -> method.call(context))
                .isInstanceOf(StowageException.class)
                .hasMessage("no session on aeron:ipc within 8000 ms (AWAIT_PUBLICATION): no server is listening there;"
                        + " start it or check the channel");

        // then
        assertEndedAtTimeout();
    }

    @ParameterizedTest
    @EnumSource
    void shouldTimeOutIfTheServerLookupHangs(final ConnectMethod method) {
        final SessionContext context =
                context(() -> {}, () -> true).channel("aeron:udp?endpoint=" + ScriptedNames.HANGING + ":5707");

        assertThatThrownBy(() -> method.call(context))
                .isInstanceOf(StowageException.class)
                .hasMessage("no session on aeron:udp?endpoint=unanswered.test:5707 within 8000 ms (ADD_SUBSCRIPTION):"
                        + " DNS lookup timed out; check the host name, or use an IP address");

        assertEndedAtTimeout();
        assertThat(context.aeron().isClosed()).as("no thread is left").isTrue();
    }

    @ParameterizedTest
    @EnumSource
    void shouldTimeOutIfAMemberLookupHangs(final ConnectMethod method) {
        final SessionContext context =
                context(() -> {}, () -> true).channel("cluster:0=" + ScriptedNames.HANGING + ":5710");

        assertThatThrownBy(() -> method.call(context))
                .isInstanceOf(StowageException.class)
                .hasMessage("no session with cluster:0=unanswered.test:5710 within 8000 ms: DNS lookup timed out; check"
                        + " the host names, or use IP addresses");

        assertEndedAtTimeout();
        assertThat(context.aeron().isClosed()).as("no thread is left").isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"aeron:ipc", "aeron:udp?endpoint=localhost:%d", "cluster:0=localhost:%d", "datagram:localhost:%d"
            })
    void shouldReportALocalStallAsTheCause(final String channel) throws IOException {
        try (DatagramSocket unresponsive = new DatagramSocket(0, InetAddress.getLoopbackAddress())) {
            // given
            final SessionContext context = context(() -> {}, () -> false)
                    .role(Role.CHUNK)
                    .channel(channel.formatted(unresponsive.getLocalPort()));
            try (AsyncConnect connect = new AsyncConnect(context)) {
                if (!ServerChannel.isDatagram(channel)) {
                    final Future<String> lookup = context.settings().findResponseChannel();
                    new PollingWaiter(() -> {}).until("the name is known", lookup::isDone);
                }

                // when
                clock.set(2 * TIMEOUT_NS);

                // then
                assertThatThrownBy(connect::poll)
                        .isInstanceOf(StowageException.class)
                        .hasMessageContaining("this machine is")
                        .hasMessageEndingWith("allow more time");
            }
        }
    }

    @Test
    void shouldCloseAeronIfNoMemberNameResolves() {
        final SessionContext context =
                context(() -> {}, () -> false).channel("cluster:0=" + ScriptedNames.UNKNOWN + ":5710");

        assertThatThrownBy(() -> ConnectMethod.SESSION.call(context))
                .isInstanceOf(StowageException.class)
                .hasMessage(
                        "no host name of 'cluster:0=unknown.test:5710' can be resolved; check them, or use addresses");

        assertThat(context.aeron().isClosed()).isTrue();
    }

    @ParameterizedTest
    @EnumSource(names = {"EXTENT_MANAGER", "CHUNK"})
    void shouldThrowWithoutCallingTheErrorHandler(final ConnectMethod method) {
        final List<Throwable> errors = new CopyOnWriteArrayList<>();
        final SessionContext context =
                context(() -> {}, () -> true).streamId(4_700).errorHandler(errors::add);

        assertThatThrownBy(() -> method.call(context)).isInstanceOf(StowageException.class);

        assertThat(errors).isEmpty();
    }

    @Test
    void shouldTimeOutIfTheDatagramEndpointLookupHangs() {
        final SessionContext context =
                context(() -> {}, () -> true).channel("datagram:" + ScriptedNames.HANGING + ":5708");

        assertThatThrownBy(() -> ConnectMethod.CHUNK.call(context))
                .isInstanceOf(StowageException.class)
                .hasMessage("no session on datagram:unanswered.test:5708 within 8000 ms (SEND_CONNECT_REQUEST): DNS"
                        + " lookup timed out; check the host name, or use an IP address");

        assertEndedAtTimeout();
    }

    @ParameterizedTest
    @EnumSource
    void shouldTimeOutIfTheCncFileStaysIncomplete(final ConnectMethod method, @TempDir final Path directory)
            throws IOException {
        Files.createFile(directory.resolve(CncFileDescriptor.CNC_FILE));
        final SessionContext context = context(() -> {}, () -> true).aeronDirectoryName(directory.toString());

        assertThatThrownBy(() -> method.call(context))
                .isInstanceOf(StowageException.class)
                .hasMessage("no media driver in " + directory
                        + " (the driver that created its cnc.dat has stopped, or is still starting); start the server"
                        + " on this host, or specify its Aeron directory");

        assertEndedAtTimeout();
    }

    @Test
    void shouldReportAMediaDriverOwnedByAnotherUser(@TempDir final Path parent) throws IOException {
        final Path directory = Files.createDirectory(
                parent.resolve("aeron"),
                PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("r--------")));
        assumeFalse(Files.isExecutable(directory), "root may use them all");
        final SessionContext context = context(() -> {}, () -> true).aeronDirectoryName(directory.toString());

        assertThatThrownBy(() -> ConnectMethod.SESSION.call(context))
                .isInstanceOf(StowageException.class)
                .hasMessage("no media driver in " + directory
                        + " (the directory is accessible only to another user); start the server on this host, or"
                        + " specify its Aeron directory");
    }

    @ParameterizedTest
    @EnumSource(names = {"EXTENT_MANAGER", "CHUNK"})
    void shouldReportARefusalAfterTheSessionOpened(final ConnectMethod method) {
        try (ScriptedServer server = new ScriptedServer(DRIVER.aeron(), "aeron:ipc")) {
            // given
            final AtomicBoolean isRefused = new AtomicBoolean();
            server.script((command, frames) -> {
                isRefused.set(true);
                return frames.command(command.correlationId(), ResultCode.BUSY, Reason.TOO_MANY_SESSIONS, 0, 0);
            });
            final SessionContext context =
                    context(server::poll, isRefused::get).senderId(method == ConnectMethod.CHUNK ? 0 : 5);

            // when
            assertThatThrownBy(() -> method.call(context))
                    .isInstanceOf(StowageException.class)
                    .hasMessage("the server refused this " + method + ": "
                            + ResultText.of(ResultCode.BUSY, Reason.TOO_MANY_SESSIONS, 0, 0))
                    .extracting(failure -> ((StowageException) failure).result())
                    .isEqualTo(ResultCode.BUSY);
        }

        // then
        assertEndedAtTimeout();
    }

    @ParameterizedTest
    @EnumSource(names = {"EXTENT_MANAGER", "CHUNK"})
    void shouldReportAnUnresponsiveServer(final ConnectMethod method) {
        try (ScriptedServer server = new ScriptedServer(DRIVER.aeron(), "aeron:ipc")) {
            final AtomicBoolean hasRequest = new AtomicBoolean();
            server.script((command, frames) -> {
                hasRequest.set(true);
                return 0;
            });
            final SessionContext context =
                    context(server::poll, hasRequest::get).senderId(method == ConnectMethod.CHUNK ? 0 : 5);

            assertThatThrownBy(() -> method.call(context))
                    .isInstanceOf(StowageException.class)
                    .hasMessage(
                            "the server on aeron:ipc opened a session, but did not answer in it within 8000 ms; check"
                                    + " that it is running");
        }

        assertEndedAtTimeout();
    }

    @ParameterizedTest
    @EnumSource(names = {"EXTENT_MANAGER", "CHUNK"})
    void shouldReportAServerThatStopsDuringConnect(final ConnectMethod method) {
        // given
        final ScriptedServer server = new ScriptedServer(DRIVER.aeron(), "aeron:ipc");
        final AtomicBoolean isDead = new AtomicBoolean();
        final AtomicBoolean isLost = new AtomicBoolean();
        server.script((command, frames) -> {
            isDead.set(true);
            return 0;
        });
        final Runnable serverTurn = () -> {
            if (isDead.get()) {
                server.close();
            } else {
                server.poll();
            }
        };
        final SessionContext context = context(serverTurn, isLost::get)
                .senderId(method == ConnectMethod.CHUNK ? 0 : 5)
                .reconnectDelayNs(4 * TIMEOUT_NS)
                .errorHandler(error -> isLost.set(true));

        // when
        assertThatThrownBy(() -> method.call(context))
                .isInstanceOf(StowageException.class)
                .hasMessage("session lost: the server's end of the session is gone; check that it is running");

        // then
        assertEndedAtTimeout();
        assertThat(context.aeron().isClosed()).as("no thread is left").isTrue();
    }
}
