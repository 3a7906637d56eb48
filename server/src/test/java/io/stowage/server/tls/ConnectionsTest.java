package io.stowage.server.tls;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.embedded.EmbeddedChannel;
import io.stowage.codecs.CredentialKind;
import io.stowage.codecs.Role;
import io.stowage.server.session.AccessControl;
import io.stowage.server.session.AuthenticatedClient;
import io.stowage.server.session.ClientIdentity;
import io.stowage.server.session.SessionContext;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** All clients have the same address. */
class ConnectionsTest {
    private static final int LIMIT = 20;
    private static final long MINUTE_NS = TimeUnit.MINUTES.toNanos(1);

    private final Connections connections = new Connections(LIMIT);
    private final AccessControl access = new SessionContext().access();

    @Test
    void shouldGiveALoneClientAllAndASecondOneHalf() {
        final List<Caller> first = leak(client(Role.READ_ONLY), 0, true);
        assertThat(openOf(first)).isEqualTo(LIMIT);
        final List<Caller> second = leak(client(Role.EXTENT_MANAGER), 1, false);
        leak(client(Role.READ_ONLY), 0, true);
        assertThat(openOf(second)).isEqualTo(LIMIT / 2);
        assertThat(connections.size()).isEqualTo(LIMIT);
    }

    @Test
    void shouldProtectAFleetWithOneSecretFromALeak() {
        leak(client(Role.CHUNK), 99, false);
        final List<Caller> fleet = IntStream.range(2, LIMIT)
                .mapToObj(id -> open(client(Role.CHUNK), id, false))
                .toList();
        leak(client(Role.CHUNK), 99, false);
        leak(client(Role.READ_ONLY), 0, true);
        assertThat(openOf(fleet)).isEqualTo(fleet.size());
    }

    @Test
    void shouldAdmitOthersIfOneClientUsesManyIds() {
        IntStream.range(0, LIMIT).forEach(id -> open(client(Role.CHUNK), id, false));
        final List<Caller> others = List.of(
                open(client(Role.EXTENT_MANAGER), 1, false),
                open(client(Role.OPERATOR), 0, false),
                open(client(Role.OPERATOR), 0, true));
        IntStream.range(LIMIT, 3 * LIMIT).forEach(id -> open(client(Role.CHUNK), id, false));
        assertThat(openOf(others)).isEqualTo(3);
    }

    @Test
    void shouldAdmitAnOperatorWhoseOwnScriptLeaks() {
        assertThat(leak(client(Role.OPERATOR), 0, false).getLast().channel().isOpen())
                .isTrue();
    }

    @Test
    void shouldCloseIdleConnectionsWithInvalidCredentials() {
        final ClientIdentity removed = ClientIdentity.ofSecret(CredentialKind.ROLE_SECRET, Role.READ_ONLY, 1);
        final List<Caller> leaked = leak(access.clients().add(removed, Role.READ_ONLY, ""), 0, true);
        connections.closeRevoked(access, System.nanoTime() + MINUTE_NS);
        leaked.getLast().admit(client(Role.READ_ONLY), 0, true);
        connections.closeRevoked(access, System.nanoTime() + 2 * MINUTE_NS);
        assertThat(leaked).filteredOn(each -> each.channel().isOpen()).containsExactly(leaked.getLast());
    }

    @Test
    void shouldEvictSilentConnectionsBeforeAnOlderHandshake() {
        final Caller slow = accept();
        connections.onHandshakeStep(slow, false, 0);
        IntStream.range(0, Connections.MAX_UNAUTHENTICATED).forEach(_ -> accept());
        assertThat(connections.makeSpace(0)).isTrue();
        assertThat(slow.channel().isOpen()).isTrue();
    }

    @Test
    void shouldWaitForHandshakesThatHaveBegun() {
        IntStream.range(0, Connections.MAX_UNAUTHENTICATED)
                .forEach(_ -> connections.onHandshakeStep(accept(), false, 0));

        assertThat(connections.makeSpace(0)).isFalse();
        assertThat(connections.makeSpace(MINUTE_NS)).isTrue();
    }

    @Test
    void shouldGiveStandbyConnectionsOnlyUnusedCapacity() {
        final Caller working = open(client(Role.CHUNK), 1, false);
        final List<Caller> standbys =
                IntStream.range(1, LIMIT).mapToObj(_ -> accept()).toList();
        assertThat(standbys).allMatch(Caller::admitStandby);
        assertThat(accept().admitStandby()).isFalse();

        // A session on a standby connection needs no second place.
        assertThat(standbys.getLast().admit(client(Role.CHUNK), 2, false)).isTrue();
        assertThat(openOf(standbys)).isEqualTo(LIMIT - 1);

        assertThat(openOf(leak(client(Role.EXTENT_MANAGER), 1, false))).isEqualTo(LIMIT - 2);
        assertThat(openOf(standbys)).isEqualTo(1);
        assertThat(openOf(List.of(working, standbys.getLast()))).isEqualTo(2);
    }

    private AuthenticatedClient client(final Role role) {
        return access.clients().add(ClientIdentity.NONE, role, "");
    }

    private static long openOf(final List<Caller> callers) {
        return callers.stream().filter(each -> each.channel().isOpen()).count();
    }

    private List<Caller> leak(final AuthenticatedClient client, final int sender, final boolean isHttps) {
        return IntStream.range(0, 2 * LIMIT)
                .mapToObj(_ -> open(client, sender, isHttps))
                .toList();
    }

    private Caller open(final AuthenticatedClient client, final int sender, final boolean isHttps) {
        final Caller caller = accept();
        if (!caller.admit(client, sender, isHttps)) {
            final var _ = caller.channel().close();
        }
        return caller;
    }

    private Caller accept() {
        return connections.register(
                new EmbeddedChannel() {
                    @Override
                    protected SocketAddress remoteAddress0() {
                        return new InetSocketAddress(InetAddress.getLoopbackAddress(), 1);
                    }
                },
                0);
    }
}
