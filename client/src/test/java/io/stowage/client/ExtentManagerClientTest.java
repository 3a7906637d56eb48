package io.stowage.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.aeron.exceptions.ConductorServiceTimeoutException;
import io.stowage.client.frame.OfferCode;
import io.stowage.client.scripted.PollingWaiter;
import io.stowage.client.scripted.ScriptedServer;
import io.stowage.client.scripted.SentFrames;
import io.stowage.client.scripted.ServerFrames;
import io.stowage.client.scripted.TestDriver;
import io.stowage.client.space.ExtentState;
import io.stowage.client.space.ReserveAction;
import io.stowage.client.space.SpaceClass;
import io.stowage.client.space.internal.ManagerListener;
import io.stowage.client.space.internal.ManagerProtocol;
import io.stowage.client.space.internal.RepositionRequest;
import io.stowage.codecs.ConnectEmDecoder;
import io.stowage.codecs.DrainMode;
import io.stowage.codecs.EmHeartbeatDecoder;
import io.stowage.codecs.EndRepositionsDecoder;
import io.stowage.codecs.MigrateStrategy;
import io.stowage.codecs.Priority;
import io.stowage.codecs.Provision;
import io.stowage.codecs.Purpose;
import io.stowage.codecs.Reason;
import io.stowage.codecs.RemoveExtentsDecoder;
import io.stowage.codecs.ReportSpaceBeginDecoder;
import io.stowage.codecs.ReportSpaceEndDecoder;
import io.stowage.codecs.ReportSpaceRowsDecoder;
import io.stowage.codecs.ReservationsQueryDecoder;
import io.stowage.codecs.ReserveForAllocationDecoder;
import io.stowage.codecs.ReserveForAllocationReplyDecoder;
import io.stowage.codecs.ReserveForRepositionDecoder;
import io.stowage.codecs.ReserveForRepositionReplyDecoder;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.Tier;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
class ExtentManagerClientTest {
    private static final int THICK = SpaceClass.of(Tier.CAPACITY, Provision.THICK, Priority.NORMAL);
    private static final TestDriver DRIVER = new TestDriver();

    private final ScriptedServer server = new ScriptedServer(DRIVER.aeron(), "aeron:ipc").script(this::answer);
    private final PollingWaiter waiter = new PollingWaiter(server::poll);
    private final List<String> events = new CopyOnWriteArrayList<>();
    private boolean dropsReplies;
    private long lastVersion;

    private final class Listener implements ManagerListener {
        @Override
        public ReserveAction onReserved(
                final long correlationId, final long version, final ReserveForAllocationReplyDecoder reply) {
            events.add("reserved v" + version);
            return ReserveAction.ACCEPT;
        }

        @Override
        public ReserveAction onRepositionReserved(
                final long correlationId, final long version, final ReserveForRepositionReplyDecoder reply) {
            events.add("reposition v" + version);
            return ReserveAction.ACCEPT;
        }

        @Override
        public void onModes(final MigrateStrategy migrate, final DrainMode drain, final boolean elevate) {
            events.add("modes " + migrate);
        }

        @Override
        public void onUnknown(final long correlationId) {
            events.add("unknown");
        }

        @Override
        public void onReported(final long version, final long rows, final long position) {
            events.add("reported v" + version + " rows " + rows);
        }
    }

    @AfterAll
    static void stop() {
        DRIVER.close();
    }

    @AfterEach
    void closeServer() {
        server.close();
    }

    private int answer(final SentFrames.Frame command, final ServerFrames frames) {
        final long id = command.correlationId();
        return switch (command.templateId()) {
            case ConnectEmDecoder.TEMPLATE_ID -> frames.connectEm(id, lastVersion, false);
            case EmHeartbeatDecoder.TEMPLATE_ID -> frames.heartbeat(id, 7, MigrateStrategy.LOW, false);
            case RemoveExtentsDecoder.TEMPLATE_ID -> {
                events.add("server: extents removed");
                yield frames.command(id, ResultCode.OK, Reason.NONE, 0, 0);
            }
            case EndRepositionsDecoder.TEMPLATE_ID -> frames.command(id, ResultCode.OK, Reason.NONE, 0, 0);
            case ReserveForRepositionDecoder.TEMPLATE_ID -> frames.repositionReserved(id, 256L << 20, 4);
            case ReservationsQueryDecoder.TEMPLATE_ID -> frames.reservations(id);
            case ReserveForAllocationDecoder.TEMPLATE_ID ->
                dropsReplies ? 0 : frames.reserved(id, 256L << 20, new int[] {1, 2, 3});
            case ReportSpaceBeginDecoder.TEMPLATE_ID, ReportSpaceRowsDecoder.TEMPLATE_ID ->
                frames.report(id, 0, ResultCode.OK, Reason.NONE, 0);
            case ReportSpaceEndDecoder.TEMPLATE_ID -> {
                lastVersion = new ReportSpaceEndDecoder()
                        .wrapAndApplyHeader(command.buffer(), 0, command.header())
                        .version();
                yield frames.report(id, lastVersion, ResultCode.OK, Reason.NONE, 0);
            }
            default -> throw new AssertionError("message " + command.templateId());
        };
    }

    private ExtentManagerClient.Context context() {
        return new ExtentManagerClient.Context()
                .session(new SessionContext()
                        .aeron(DRIVER.aeron())
                        .senderId(5)
                        .incarnation(1)
                        .idleStrategy(waiter)
                        .reconnectDelayNs(TimeUnit.MILLISECONDS.toNanos(1))
                        .connectTimeoutNs(TimeUnit.SECONDS.toNanos(60))
                        .errorHandler(error -> events.add(String.valueOf(error.getMessage()))))
                .listener(new Listener());
    }

    private void pollUntil(final ExtentManagerClient client, final String line) {
        waiter.until("it receives '" + line + "', not only " + events, () -> {
            client.poll();
            return events.contains(line);
        });
    }

    @Test
    void shouldReserveAndReport() {
        try (ExtentManagerClient client = ExtentManagerClient.connect(context())) {
            // given
            pollUntil(client, "reported v2 rows 0");

            // when
            assertThat(client.reserveForAllocation(THICK, Purpose.NEW, 3, 1, 0)).isPositive();
            pollUntil(client, "reserved v2");
            client.reportSpace();

            // then
            pollUntil(client, "reported v3 rows 3");
            assertThat(client.ledger().bytes(2, THICK)).isEqualTo(256L << 20);
            assertThat(client.roleName()).isEqualTo("stowage-em-5");
        }
    }

    @Test
    void shouldRepositionSendDeltasAndReceiveModes() {
        try (ExtentManagerClient client = ExtentManagerClient.connect(context())) {
            // given
            pollUntil(client, "modes LOW");
            pollUntil(client, "reported v2 rows 0");
            assertThat(client.reserveForAllocation(THICK, Purpose.NEW, 3, 1, 0)).isPositive();
            pollUntil(client, "reserved v2");

            // when
            final RepositionRequest request =
                    new RepositionRequest().item(THICK, 3).source(1).source(2);
            final ManagerProtocol protocol = ManagerProtocol.of(client.protocol());
            assertThat(protocol.reserveReposition(request, System.nanoTime())).isPositive();
            pollUntil(client, "reposition v2");
            protocol.endReposition(2, 4, THICK, 256L << 20, true);
            client.reportSpace();
            pollUntil(client, "reported v3 rows 4");
            client.removeSegments(2, 3, THICK, 1, 256L << 20);

            // then
            pollUntil(client, "server: extents removed");
            assertThat(client.ledger().segments(4, THICK)).isEqualTo(1);
            assertThat(client.ledger().segments(3, THICK)).isZero();
        }
    }

    @Test
    void shouldReconnectAndRaiseTheVersionAfterALostSession() {
        try (ExtentManagerClient client = ExtentManagerClient.connect(context())) {
            // given: a request that is never answered
            pollUntil(client, "reported v2 rows 0");
            dropsReplies = true;
            assertThat(client.reserveForAllocation(THICK, Purpose.NEW, 3, 1, 0)).isPositive();
            client.poll();
            server.poll();

            // when
            server.closeSessions("restarting; connect again");
            pollUntil(client, "session lost: restarting; connect again");

            // then
            assertThat(events).contains("unknown");
            waiter.until("it is ready again", () -> {
                client.poll();
                return client.isReady();
            });
            assertThat(server.opened()).hasSize(2);
            dropsReplies = false;
            pollUntil(client, "reported v4 rows 0");
            assertThat(client.reserveForAllocation(THICK, Purpose.NEW, 3, 1, 0)).isPositive();
            pollUntil(client, "reserved v4");
        }
    }

    @Test
    void shouldFailOnAWrongClusterId() {
        final ExtentManagerClient.Context wrong = context();
        wrong.session(new SessionContext()
                .aeron(DRIVER.aeron())
                .senderId(5)
                .incarnation(1)
                .idleStrategy(waiter)
                .clusterId(new UUID(1, 1))
                .errorHandler(error -> {}));
        assertThatThrownBy(() -> ExtentManagerClient.connect(wrong))
                .isInstanceOf(StowageException.class)
                .hasMessageContaining("names another cluster");
    }

    @Test
    void shouldEndAndRejectRequestsWhenClosed() {
        final ExtentManagerClient client = ExtentManagerClient.connect(context());
        dropsReplies = true;
        pollUntil(client, "reported v2 rows 0");
        client.reserveForAllocation(THICK, Purpose.NEW, 3, 1, 0);
        client.close();
        client.close();
        assertThat(events).contains("unknown");
        assertThat(client.isClosed()).isTrue();
        assertThat(client.state()).isEqualTo(ExtentState.DISCONNECTED);
        assertThat(client.reserveForAllocation(THICK, Purpose.NEW, 3, 1, 0)).isEqualTo(OfferCode.CLOSED);
        assertThat(client.poll()).isZero();
        assertThat(DRIVER.aeron().isClosed()).isFalse();
    }

    @Test
    void shouldReconnectAfterAMediaDriverRestart() {
        // given a client that creates its own Aeron client and uses the server's media driver
        final TestDriver first = new TestDriver();
        final ScriptedServer before = new ScriptedServer(first.aeron(), "aeron:ipc").script(this::answer);
        final ExtentManagerClient.Context context = new ExtentManagerClient.Context()
                .session(new SessionContext()
                        .aeronDirectoryName(first.directory())
                        .senderId(5)
                        .incarnation(1)
                        .idleStrategy(new PollingWaiter(before::poll))
                        .connectTimeoutNs(TimeUnit.SECONDS.toNanos(60))
                        .maxReconnectDelayNs(TimeUnit.MILLISECONDS.toNanos(50))
                        .errorHandler(error -> events.add(String.valueOf(error.getMessage()))))
                .listener(new Listener());
        try (ExtentManagerClient client = ExtentManagerClient.connect(context)) {
            // when the server and its media driver stop
            before.close();
            first.close();
            waiter.until("the client finds no driver, not only " + events, () -> {
                client.poll();
                return events.stream().anyMatch(line -> line.startsWith("no media driver in " + first.directory()));
            });

            // then
            assertThat(client.isReady()).isFalse();
            try (TestDriver second = new TestDriver(first.directory());
                    ScriptedServer after = new ScriptedServer(second.aeron(), "aeron:ipc").script(this::answer)) {
                waiter.until("the client is back", () -> {
                    after.poll();
                    client.poll();
                    return client.isReady();
                });
                assertThat(client.reserveForAllocation(THICK, Purpose.NEW, 3, 1, 0))
                        .isPositive();
            }
        }
    }

    private ExtentManagerClient.Context withOwnAeron(final SessionContext session, final ScriptedServer peer) {
        return new ExtentManagerClient.Context()
                .session(session.senderId(5)
                        .incarnation(1)
                        .idleStrategy(new PollingWaiter(peer::poll))
                        .connectTimeoutNs(TimeUnit.SECONDS.toNanos(60))
                        .errorHandler(error -> events.add(String.valueOf(error.getMessage()))))
                .listener(new Listener());
    }

    @Test
    void shouldSwitchToAReplacementMediaDriver() throws IOException {
        try (TestDriver first = new TestDriver();
                ScriptedServer before = new ScriptedServer(first.aeron(), "aeron:ipc").script(this::answer);
                ExtentManagerClient client = ExtentManagerClient.connect(
                        withOwnAeron(new SessionContext().aeronDirectoryName(first.directory()), before))) {
            // when a second driver takes over the directory, while the first keeps running and so never times out
            final Path aside = Files.move(Path.of(first.directory()), Path.of(first.directory() + "-aside"));
            try (TestDriver second = new TestDriver(first.directory());
                    ScriptedServer after = new ScriptedServer(second.aeron(), "aeron:ipc").script(this::answer)) {
                waiter.until("the client is at the second server", () -> {
                    after.poll();
                    client.poll();
                    return !after.opened().isEmpty() && client.isReady();
                });
                assertThat(events).anyMatch(line -> line.contains(first.directory() + " was restarted"));
            } finally {
                Files.move(aside, Path.of(first.directory()));
            }
        }
    }

    @Test
    void shouldRecreateItsAeronClientAfterAStall() {
        final SessionContext session = new SessionContext().aeronDirectoryName(DRIVER.directory());
        try (ExtentManagerClient client = ExtentManagerClient.connect(withOwnAeron(session, server))) {
            // when Aeron fails as it does after a process stall
            session.aeron().context().errorHandler().onError(new ConductorServiceTimeoutException("interval exceeded"));
            session.aeron().close();

            // then
            assertThat(client.reserveForAllocation(THICK, Purpose.NEW, 3, 1, 0)).isEqualTo(OfferCode.NOT_CONNECTED);
            waiter.until("the client is back", () -> {
                client.poll();
                return server.opened().size() == 2 && client.isReady();
            });
            assertThat(events)
                    .anyMatch(line -> line.contains("this process stalled"))
                    .noneMatch(line -> line.contains("create a new one") || line.contains("FATAL"));
        }
    }

    @Test
    void shouldReportAClosedSharedAeronClient() {
        final TestDriver driver = new TestDriver();
        final ExtentManagerClient.Context context = context();
        context.session(new SessionContext()
                .aeron(driver.aeron())
                .senderId(5)
                .incarnation(1)
                .errorHandler(error -> events.add(String.valueOf(error.getMessage()))));
        driver.close();
        try (ExtentManagerClient client = ExtentManagerClient.asyncConnect(context)) {
            pollUntil(
                    client,
                    "the Aeron client supplied by the application (SessionContext.aeron) is closed, and the SDK"
                            + " replaces only clients that it created; close this client, and reconnect with an open Aeron");
        }
    }
}
