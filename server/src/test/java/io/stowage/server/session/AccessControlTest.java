package io.stowage.server.session;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stowage.codecs.BooleanType;
import io.stowage.codecs.ClientsReplyDecoder;
import io.stowage.codecs.ClientsReplyEncoder;
import io.stowage.codecs.MessageHeaderDecoder;
import io.stowage.codecs.MessageHeaderEncoder;
import io.stowage.codecs.RevocationKind;
import io.stowage.codecs.RevokeEncoder;
import io.stowage.codecs.Role;
import io.stowage.engine.Engine;
import io.stowage.engine.command.LogPosition;
import io.stowage.engine.command.ReplySink;
import io.stowage.engine.state.FeatureLevel;
import io.stowage.engine.state.Limits;
import io.stowage.server.host.HostEntryFrames;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.concurrent.CachedEpochClock;
import org.agrona.concurrent.CachedNanoClock;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the rotation of secrets under open sessions, the list of connected clients, and the session quota of read-only clients. */
class AccessControlTest {
    private static final byte[] OLD = {1};
    private static final byte[] NEW = {2};

    private final CachedNanoClock clock = new CachedNanoClock();
    private Secrets secrets = ofOperator(OLD);
    private final AccessControl access =
            new AccessControl(() -> secrets, new SecureRandom(), new CachedEpochClock(), clock, () -> 1);

    @Test
    void shouldKeepSessionsUntilTheirOwnSecretIsRemoved() {
        final byte[] derived = Objects.requireNonNull(secrets.of(Role.READ_ONLY));
        assertThat(access.identify(Role.OPERATOR, 0, secret -> Arrays.equals(secret, derived)))
                .isNull();
        final List<AuthenticatedClient> old =
                List.of(connect(Role.OPERATOR, OLD, ""), connect(Role.READ_ONLY, derived, ""));

        secrets = ofOperator(NEW, OLD);
        final AuthenticatedClient current = connect(Role.OPERATOR, NEW, "");
        assertThat(old).allMatch(client -> access.check(client) == null);

        secrets = ofOperator(NEW);
        assertThat(old).noneMatch(client -> access.check(client) == null);
        assertThat(access.check(current)).isNull();
    }

    @Test
    void shouldListConnectedClientsInPagesAndForgetDepartedOnes() {
        final AuthenticatedClient first = connect(Role.OPERATOR, OLD, "a");
        List.of("a", "b", "c").forEach(address -> connect(Role.OPERATOR, OLD, address));
        connect(Role.OPERATOR, access.relaySecret(), "relay");
        assertThat(addresses()).containsExactly("a", "b", "c");

        // when: the server was paused, and only one session is still open
        clock.advance(TimeUnit.MINUTES.toNanos(3));
        assertThat(access.clients().prune()).isEmpty();
        assertThat(access.check(first)).isNull();
        assertThat(addresses()).containsExactly("a");
    }

    @Test
    void shouldGiveReadOnlyClientsAQuarterOfTheSessionsAndNoReserve() {
        assertThat(SessionQuotas.hasCapacity(Role.READ_ONLY, 64, 15, role -> role == Role.READ_ONLY ? 15 : 0))
                .isTrue();
        assertThat(SessionQuotas.hasCapacity(Role.READ_ONLY, 64, 16, role -> role == Role.READ_ONLY ? 16 : 0))
                .isFalse();
        assertThat(SessionQuotas.hasCapacity(Role.READ_ONLY, 64, 64, role -> role == Role.CHUNK ? 64 : 0))
                .isFalse();
    }

    @Test
    void shouldEnforceSavedRevocationsUntilTheEngineHasCaughtUp(@TempDir final Path directory) {
        final Path file = directory.resolve("revocations");
        final AccessControl before =
                new AccessControl(() -> secrets, new SecureRandom(), new CachedEpochClock(), clock, () -> 1);
        before.persistIn(file);
        try (Engine first = startedEngine();
                Engine second = startedEngine()) {
            before.attach(first);
            revokeShared(first, BooleanType.FALSE);
            before.work(first);

            // when: a leadership transfer replaces the engine
            before.attach(second);
            assertThat(before.areSharedRevoked()).isTrue();

            // when: the member restarts
            access.persistIn(file);
            assertThat(access.peerSecrets().of(Role.OPERATOR)).isNull();
            access.attach(second);
            final AuthenticatedClient client = connect(Role.OPERATOR, OLD, "");
            assertThat(access.check(client)).isEqualTo(AccessControl.SHARED_REVOKED);

            revokeShared(second, BooleanType.FALSE);
            revokeShared(second, BooleanType.TRUE);
            access.work(second);
            assertThat(access.check(client)).isNull();
            assertThat(file).doesNotExist();
        }
    }

    @Test
    void shouldPreferALeadersStateToSavedRevocationsAndRefuseADamagedFile(@TempDir final Path directory)
            throws IOException {
        final Path file = Files.writeString(directory.resolve("revocations"), "1000000\nSHARED=\n");
        access.persistIn(file);
        try (Engine engine = startedEngine()) {
            access.attach(engine);
            assertThat(access.areSharedRevoked()).isTrue();
            access.onLeader(engine);
            assertThat(access.areSharedRevoked()).isFalse();
        }
        for (final String damaged : List.of("", "x", "1\nSHARED", "1\nX=")) {
            Files.writeString(file, damaged);
            assertThatThrownBy(() -> access.persistIn(file)).hasMessageContaining("delete it");
        }
    }

    private static Engine startedEngine() {
        final Engine engine = new Engine(Limits.small());
        final HostEntryFrames frames = new HostEntryFrames();
        apply(engine, frames.buffer(), frames.clusterStart(1, 2, 3));
        apply(engine, frames.buffer(), frames.raiseLevel(FeatureLevel.V0_5, 0));
        return engine;
    }

    private static void revokeShared(final Engine engine, final BooleanType reinstate) {
        final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer(256);
        final RevokeEncoder revoke = new RevokeEncoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder());
        revoke.kind(RevocationKind.SHARED)
                .reinstate(reinstate)
                .header()
                .role(Role.OPERATOR)
                .clusterHigh(1)
                .clusterLow(2);
        apply(engine, buffer, revoke.limit());
    }

    private static void apply(final Engine engine, final DirectBuffer buffer, final int length) {
        engine.onEntry(LogPosition.after(engine.position(), length), 1, 0, buffer, 0, length, ReplySink.NONE);
    }

    private List<String> addresses() {
        final List<String> addresses = new ArrayList<>();
        final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer();
        long after = 0;
        do {
            access.clients()
                    .write(
                            after,
                            2,
                            new ClientsReplyEncoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderEncoder()));
            final ClientsReplyDecoder reply =
                    new ClientsReplyDecoder().wrapAndApplyHeader(buffer, 0, new MessageHeaderDecoder());
            after = reply.next();
            reply.rows().forEach(row -> addresses.add(row.address()));
        } while (after != 0);
        return addresses;
    }

    private AuthenticatedClient connect(final Role role, final byte[] secret, final String address) {
        return access.clients()
                .add(
                        Objects.requireNonNull(access.identify(role, 0, each -> Arrays.equals(each, secret))),
                        role,
                        address);
    }

    private static Secrets ofOperator(final byte[]... all) {
        return Secrets.byOwner(Map.of(Role.OPERATOR.name(), List.of(all)));
    }
}
