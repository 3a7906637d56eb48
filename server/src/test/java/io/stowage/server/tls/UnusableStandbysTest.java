package io.stowage.server.tls;

import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;
import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.client.ChunkClient;
import io.stowage.client.OperatorClient;
import io.stowage.client.OperatorListener;
import io.stowage.client.SessionContext;
import io.stowage.client.StowageClient;
import io.stowage.client.StowageException;
import io.stowage.client.TlsConnector;
import io.stowage.client.TlsFiles;
import io.stowage.client.chunk.ChunkRegistration;
import io.stowage.client.chunk.ChunkState;
import io.stowage.codecs.Role;
import io.stowage.faults.Authority;
import io.stowage.server.RawTlsClient;
import io.stowage.server.config.Key;
import io.stowage.server.relay.RelayedClient;
import io.stowage.server.session.ClientOrigin;
import io.stowage.server.tls.Firewall.Rule;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.agrona.CloseHelper;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Tests failovers whose standby connection is broken, or has outdated certificates. The clients' clock advances only by
 * the time that a failover may take, so no timeout can help them.
 */
@Tag("slow")
class UnusableStandbysTest {
    private static final int CHUNKS = 3;
    private static final int STEP_MS = 10;

    private static Authority authority;
    private static Authority otherAuthority;
    private static Authority.Issued serverCertificate;
    private static Authority.Issued original;
    private static Authority.Issued renewed;

    private final List<String> errors = new ArrayList<>();
    private final List<ChunkClient> chunks = new ArrayList<>();
    private @Nullable OperatorClient operator;
    private boolean isOperatorConnected;
    private Path caFile;
    private Path certificateFile;
    private Path keyFile;
    private ScriptedMember leader;
    private ScriptedMember successor;
    private Firewall firewall;
    private Role role = Role.OPERATOR;
    private long nowNs;

    enum Failure {
        STOPPED,
        DEPOSED,
        FROZEN
    }

    @BeforeAll
    static void issueCertificates(@TempDir final Path directory) {
        authority = new Authority(directory.resolve("first"));
        otherAuthority = new Authority(directory.resolve("other"));
        serverCertificate = authority.server();
        original = authority.issue("original", "/CN=original/OU=operator/OU=agent", "DNS:client", 30);
        renewed = authority.issue("renewed", "/CN=renewed/OU=operator/OU=agent", "DNS:client", 30);
    }

    @BeforeEach
    void startMembers(@TempDir final Path directory) throws IOException {
        caFile = Files.copy(authority.ca(), directory.resolve("ca.crt"));
        certificateFile = Files.copy(original.certificate(), directory.resolve("client.crt"));
        keyFile = Files.copy(original.key(), directory.resolve("client.key"));
        leader = member(0);
        successor = member(1);
        firewall = new Firewall(successor.listener.port());
    }

    @AfterEach
    void closeAll() {
        CloseHelper.closeAll(chunks);
        CloseHelper.closeAll(operator, firewall, leader, successor);
    }

    @ParameterizedTest
    @CsvSource({
        "OPERATOR, DROP, STOPPED",
        "OPERATOR, DROP, DEPOSED",
        "OPERATOR, DROP, FROZEN",
        "OPERATOR, DROP_REQUESTS, STOPPED",
        "OPERATOR, RESET, FROZEN",
        "OPERATOR, HALF_CLOSE, DEPOSED",
        "CHUNK, DROP, STOPPED",
        "CHUNK, DROP, FROZEN",
        "CHUNK, DROP_REQUESTS, DEPOSED",
        "CHUNK, DROP_REQUESTS, FROZEN",
        "CHUNK, RESET, STOPPED"
    })
    void shouldNotWaitForABrokenConnection(final Role client, final Rule rule, final Failure failure)
            throws IOException {
        connectWithStandby(client);
        firewall.connections.getFirst().rule = rule;

        failOver(failure);

        awaitSessionsWith(successor);
        assertThat(firewall.connections).as("the chunks share the new one").hasSize(2);
    }

    @ParameterizedTest
    @CsvSource({"OPERATOR, STOPPED", "CHUNK, FROZEN"})
    void shouldNotWaitForAConnectionThatIsStuckInItsHandshake(final Role client, final Failure failure) {
        firewall.ruleForNewConnections = Rule.DROP;
        connect(client);
        await(() -> firewall.connections.size() == 1);
        firewall.ruleForNewConnections = Rule.PASS;

        failOver(failure);

        awaitSessionsWith(successor);
    }

    @Test
    void shouldNoticeAConnectionThatBreaksDuringTheElection() throws IOException {
        connectWithStandby(Role.OPERATOR);
        leader.close();
        await(() -> !errors.isEmpty());
        awaitRepliesOfSuccessor();

        firewall.connections.getFirst().rule = Rule.DROP;
        successor.isLeading = true;
        runFor(200 + patienceMs());

        awaitSessionsWith(successor);
    }

    @Test
    void shouldReturnToALeaderThatIsElectedAgain() throws IOException {
        connectWithStandby(Role.CHUNK);
        firewall.connections.getFirst().rule = Rule.DROP;
        leader.isLeading = false;
        await(() -> errors.size() == CHUNKS);

        leader.sessions.set(0);
        leader.isLeading = true;
        runFor(patienceMs());

        awaitSessionsWith(leader);
    }

    @ParameterizedTest
    @EnumSource(names = {"OPERATOR", "CHUNK"})
    void shouldStillUseAConnectionWhoseEchoIsLate(final Role client) throws IOException {
        // given: the announcement comes before the keepalive arrives, and no new connection can be made
        connectWithStandby(client);
        firewall.connections.getFirst().rule = Rule.DROP;
        firewall.ruleForNewConnections = Rule.DROP;
        failOver(Failure.STOPPED);
        await(() -> firewall.connections.size() == 2);
        awaitRepliesOfSuccessor();

        firewall.connections.getFirst().rule = Rule.PASS;

        awaitSessionsWith(successor);
    }

    @ParameterizedTest
    @EnumSource
    void shouldUseACertificateThatWasRenewedJustBeforeTheFailover(final Failure failure) throws IOException {
        connectWithStandby(Role.OPERATOR);

        Files.copy(renewed.certificate(), certificateFile, REPLACE_EXISTING);
        Files.copy(renewed.key(), keyFile, REPLACE_EXISTING);
        failOver(failure);

        assertThatSuccessorKnowsTheOperatorAs("renewed");
    }

    @Test
    void shouldKeepTheShortcutWithARenewedCertificate() throws IOException {
        connectWithStandby(Role.OPERATOR);
        final int events = successor.sessionEvents.get();

        Files.copy(renewed.certificate(), certificateFile, REPLACE_EXISTING);
        Files.copy(renewed.key(), keyFile, REPLACE_EXISTING);
        advance(10_000);
        await(() -> successor.sessionEvents.get() > events);
        awaitRepliesOfSuccessor();
        firewall.ruleForNewConnections = Rule.DROP;
        leader.close();
        successor.isLeading = true;

        assertThatSuccessorKnowsTheOperatorAs("renewed");
    }

    @Test
    void shouldKeepTheShortcutWhileTheFilesAreHalfReplaced() throws IOException {
        connectWithStandby(Role.OPERATOR);
        firewall.ruleForNewConnections = Rule.DROP;

        Files.copy(renewed.certificate(), certificateFile, REPLACE_EXISTING);
        leader.close();
        successor.isLeading = true;

        assertThatSuccessorKnowsTheOperatorAs("original");
    }

    @Test
    void shouldOpenNoSessionWithAMemberWhoseCaWasWithdrawn() throws IOException {
        connectWithStandby(Role.CHUNK);

        Files.copy(otherAuthority.ca(), caFile, REPLACE_EXISTING);
        failOver(Failure.STOPPED);

        await(() -> successor.sessions.get() > 0 || errors.stream().anyMatch(error -> error.contains("not signed by")));
        assertThat(successor.sessions).hasValue(0);
    }

    private static ScriptedMember member(final int id) {
        return new ScriptedMember(
                id,
                serverCertificate,
                ctx -> ctx.config().set(Key.TLS_CLIENT_CA, authority.ca().toString()));
    }

    private void connectWithStandby(final Role client) throws IOException {
        connect(client);
        await(() -> successor.sessionEvents.get() > 0);
        awaitRepliesOfSuccessor();
    }

    /** Opens the sessions, and lets the delay of the standby connection pass. */
    private void connect(final Role client) {
        role = client;
        final TlsConnector connector = new TlsConnector(new TlsFiles(caFile, certificateFile, keyFile));
        if (role == Role.OPERATOR) {
            operator = OperatorClient.asyncConnect(session(connector), Long.MAX_VALUE / 2, new OperatorListener() {
                @Override
                public void onConnected(final StowageClient session) {
                    isOperatorConnected = true;
                }

                @Override
                public void onDisconnected(final StowageException cause, final boolean isFinal) {
                    isOperatorConnected = false;
                    errors.add(cause.toString());
                }
            });
        }
        while (role == Role.CHUNK && chunks.size() < CHUNKS) {
            chunks.add(ChunkClient.asyncConnect(new ChunkClient.Context()
                    .withoutStoredId()
                    .session(session(connector).incarnation(1))
                    .registration(ChunkRegistration.of("n1", "10.0.0.1", 10_201 + chunks.size()))));
        }
        awaitSessionsWith(leader);
        advance(4_000);
    }

    private SessionContext session(final TlsConnector connector) {
        return new SessionContext()
                .channel("tls:localhost:" + leader.listener.port() + ",localhost:" + firewall.port())
                .tls(connector)
                .nanoClock(() -> nowNs)
                .errorHandler(error -> errors.add(error.toString()));
    }

    /** Replaces the leader, and lets the time pass after which the client must contact the successor. */
    private void failOver(final Failure failure) {
        switch (failure) {
            case STOPPED -> leader.close();
            case DEPOSED -> leader.isLeading = false;
            case FROZEN -> {
                leader.freeze.lock();
                await(leader.freeze::hasQueuedThreads);
            }
        }
        successor.isLeading = true;
        if (failure == Failure.FROZEN) {
            // A client without standby connections begins its search after this long too.
            runFor(1_000 + (role == Role.CHUNK ? 750 : 400) + 2 * STEP_MS);
        } else {
            await(() -> errors.size() >= Math.max(1, chunks.size()));
            runFor(patienceMs());
        }
    }

    private int patienceMs() {
        return role == Role.CHUNK ? 250 : 50;
    }

    /** The listener has one thread, so it has answered what came before a request of another client. */
    private void awaitRepliesOfSuccessor() throws IOException {
        advance(0);
        final TlsFiles files = new TlsFiles(authority.ca(), original.certificate(), original.key());
        try (RawTlsClient other = new RawTlsClient(files.read(), successor.listener.port())) {
            other.standBy(new UUID(1, 2), Role.OPERATOR, new byte[32]);
        }
        advance(0);
    }

    private void awaitSessionsWith(final ScriptedMember member) {
        await(() -> role == Role.CHUNK
                ? member.sessions.get() >= CHUNKS
                        && chunks.stream().noneMatch(chunk -> chunk.state() == ChunkState.DISCONNECTED)
                : !member.service.opened.isEmpty() && isOperatorConnected);
    }

    private void assertThatSuccessorKnowsTheOperatorAs(final String name) {
        awaitSessionsWith(successor);
        assertThat(successor.service.opened)
                .extracting(RelayedClient::origin)
                .containsOnly(new ClientOrigin(name, "127.0.0.1"));
    }

    private void runFor(final int durationMs) {
        for (int elapsedMs = 0; elapsedMs < durationMs; elapsedMs += STEP_MS) {
            advance(STEP_MS);
        }
    }

    private void advance(final int durationMs) {
        // The client reads its standby connections at most twice in a millisecond of real time.
        LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(1));
        nowNs += TimeUnit.MILLISECONDS.toNanos(durationMs);
        firewall.poll();
        leader.service.poll();
        successor.service.poll();
        chunks.forEach(ChunkClient::poll);
        if (operator != null) {
            operator.poll();
        }
    }

    private void await(final BooleanSupplier condition) {
        final long begunNs = System.nanoTime();
        while (!condition.getAsBoolean()) {
            assertThat(System.nanoTime() - begunNs).as("errors: %s", errors).isLessThan(TimeUnit.SECONDS.toNanos(45));
            advance(0);
        }
    }
}
