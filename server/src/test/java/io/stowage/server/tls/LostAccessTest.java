package io.stowage.server.tls;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.stowage.codecs.CredentialKind;
import io.stowage.codecs.MessageHeaderDecoder;
import io.stowage.codecs.Role;
import io.stowage.codecs.StatusQueryDecoder;
import io.stowage.codecs.wire.Protocol;
import io.stowage.server.FrameBuilder;
import io.stowage.server.RawTlsClient;
import io.stowage.server.ingress.RequestWindow;
import io.stowage.server.session.AccessControl;
import io.stowage.server.session.ClientIdentity;
import io.stowage.server.session.ClientScope;
import io.stowage.server.session.ConnectFrame;
import io.stowage.server.session.Secrets;
import io.stowage.server.standalone.StandaloneServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import org.agrona.DirectBuffer;
import org.agrona.LangUtil;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests what becomes of the requests that wait in the listener when their client loses its access. */
class LostAccessTest {
    private static final UUID CLUSTER = new UUID(1, 2);
    private static final int REQUESTS = RequestWindow.QUERIES + 100;
    private static final String KEY = "ab".repeat(32);

    private final StandaloneServer.Context ctx = new StandaloneServer.Context();
    private final AccessControl access = ctx.sessions().access();
    private final ScriptedService service = new ScriptedService();
    private final FrameServer server = new FrameServer(
            new ListenerHost(ctx, CLUSTER, Protocol.IPC_CHANNEL, new Leader(), null, LangUtil::rethrowUnchecked),
            service.link);
    private final FrameBuilder frames = new FrameBuilder().as(CLUSTER, Role.OPERATOR, 0);
    private final EmbeddedChannel channel = new EmbeddedChannel() {
        @Override
        protected SocketAddress remoteAddress0() {
            return new InetSocketAddress(InetAddress.getLoopbackAddress(), 1);
        }
    };

    @TempDir
    Path directory;

    enum Loss {
        NAME_REVOKED,
        KEY_REVOKED,
        /** The client has proved a secret, and has shown a certificate too. */
        UNUSED_CERTIFICATE_REVOKED,
        SECRET_REVOKED,
        SECRET_REMOVED,
        EXPIRED
    }

    @ParameterizedTest
    @EnumSource
    void shouldDiscardTheQueueOfAConnectedClient(final Loss loss) throws IOException {
        queueRequests(loss);

        loseAccess(loss);

        assertThat(requestsThatRun()).isEqualTo(RequestWindow.QUERIES);
    }

    @ParameterizedTest
    @EnumSource
    void shouldDiscardTheQueueOfAClientThatHasLeft(final Loss loss) throws IOException {
        queueRequests(loss);
        channel.close().syncUninterruptibly();

        loseAccess(loss);

        assertThat(requestsThatRun()).isEqualTo(RequestWindow.QUERIES);
    }

    @Test
    void shouldKeepTheQueueOfAClientThatHasLeftWhenAnotherIsRevoked() throws IOException {
        queueRequests(Loss.NAME_REVOKED);
        channel.close().syncUninterruptibly();

        revoke("NAME=other");
        server.tick();

        assertThat(requestsThatRun()).isEqualTo(REQUESTS);
    }

    @ParameterizedTest
    @EnumSource
    void shouldDiscardTheRequestsThatBackPressureHoldsWithoutBatches(final Loss loss) throws IOException {
        final AtomicInteger offers = new AtomicInteger();
        final TlsClientSession session = authenticate(loss);
        session.upstream = new TlsClientSession.Upstream() {
            @Override
            public boolean offer(final DirectBuffer buffer, final int offset, final int length) {
                return offers.incrementAndGet() > 1;
            }

            @Override
            public void close() {}
        };
        session.connection.open(session, 1 << 10);
        sendQuery();
        assertThat(offers).hasValue(1);

        loseAccess(loss);
        run();

        assertThat(offers).hasValue(1);
        assertThat(channel.isOpen()).isFalse();
    }

    /** Opens a session, and sends more requests than the window admits. */
    private void queueRequests(final Loss loss) {
        server.connect(authenticate(loss));
        run();
        for (int i = 0; i < REQUESTS; i++) {
            sendQuery();
        }
        server.poll(0);
        service.poll();
        assertThat(service.requests).isEqualTo(RequestWindow.QUERIES);
    }

    private void sendQuery() {
        final DirectBuffer query =
                frames.headerOnly(StatusQueryDecoder.TEMPLATE_ID, MessageHeaderDecoder.SCHEMA_ID, 48, 56);
        channel.pipeline().fireChannelRead(Unpooled.copiedBuffer(RawTlsClient.framed(query)));
    }

    /** Begins a session with the credentials that the loss concerns. */
    private TlsClientSession authenticate(final Loss loss) {
        ctx.sessions().secrets(Secrets.generate(new SecureRandom()));
        final ClientIdentity certificate = new ClientIdentity(
                CredentialKind.NAMED_CERTIFICATE,
                "ada",
                Set.of(Role.OPERATOR),
                ClientScope.ANY,
                KEY,
                loss == Loss.EXPIRED ? 1 : Long.MAX_VALUE,
                0);
        final ClientIdentity proved = switch (loss) {
            case NAME_REVOKED, KEY_REVOKED, EXPIRED -> certificate;
            default -> Objects.requireNonNull(access.identify(Role.OPERATOR, 0, _ -> true));
        };
        final Caller caller = new Connections(1).register(channel, 0);
        caller.certificate(certificate);
        final FrameConnection connection = server.accept(caller);
        channel.pipeline().addLast(connection);

        final DirectBuffer request = frames.connect(Protocol.VERSION, 0, "");
        final ConnectFrame connect = new ConnectFrame();
        assertThat(connect.wrap(request, 0, request.capacity())).isTrue();
        final TlsClientSession session = new TlsClientSession(connection, 0, 1, connect.claim(), 0);
        session.client = access.clients().add(proved, Role.OPERATOR, "");
        connection.begin(session);
        connection.markAuthenticated();
        return session;
    }

    /** A revocation takes effect without the listener's regular tick. */
    private void loseAccess(final Loss loss) throws IOException {
        switch (loss) {
            case NAME_REVOKED, UNUSED_CERTIFICATE_REVOKED -> revoke("NAME=ada");
            case KEY_REVOKED -> revoke("KEY=" + KEY);
            case SECRET_REVOKED -> revoke("SHARED=");
            case SECRET_REMOVED -> {
                ctx.sessions().secrets(Secrets.generate(new SecureRandom()));
                server.tick();
            }
            case EXPIRED -> server.tick();
        }
    }

    private void revoke(final String revocation) throws IOException {
        access.persistIn(Files.writeString(directory.resolve("revocations"), "1\n" + revocation));
    }

    private int requestsThatRun() {
        run();
        assertThat(service.closed).as("closed sessions").isOne();
        return service.requests;
    }

    private void run() {
        do {
            server.poll(0);
        } while (service.poll());
    }

    private static final class Leader implements ListenerHost.Leadership {
        @Override
        public boolean isLeading() {
            return true;
        }

        @Override
        public int leaderMember() {
            return 0;
        }

        @Override
        public String tlsEndpointOf(final int member, final int ownPort) {
            return "";
        }
    }
}
