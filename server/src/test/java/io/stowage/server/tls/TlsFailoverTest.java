package io.stowage.server.tls;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.client.ChunkClient;
import io.stowage.client.SessionContext;
import io.stowage.client.TlsConnector;
import io.stowage.client.TlsFiles;
import io.stowage.client.chunk.ChunkRegistration;
import io.stowage.client.chunk.ChunkState;
import io.stowage.client.internal.access.AsyncConnect;
import io.stowage.client.internal.transport.ConnectState;
import io.stowage.codecs.Role;
import io.stowage.faults.Authority;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.agrona.CloseHelper;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests the chunks of one node against two real listeners, whose leadership the test decides. The clients' time is simulated. */
@Tag("slow")
class TlsFailoverTest {
    private static final int CHUNKS = 4;

    private final List<String> errors = new ArrayList<>();
    private final List<ChunkClient> chunks = new ArrayList<>();
    private long nowNs;

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldLeaveAFrozenLeaderOnlyAfterAnElection(final boolean isReplaced, @TempDir final Path directory)
            throws IOException {
        final Authority authority = new Authority(directory);
        final Authority.Issued certificate = authority.server();
        try (ScriptedMember leader = new ScriptedMember(0, certificate);
                ScriptedMember follower = new ScriptedMember(1, certificate)) {
            // given: each chunk awaits the reply to its registration
            final TlsConnector node = new TlsConnector(new TlsFiles(authority.ca(), null, null));
            for (int i = 0; i < CHUNKS; i++) {
                chunks.add(ChunkClient.asyncConnect(new ChunkClient.Context()
                        .withoutStoredId()
                        .session(new SessionContext()
                                .channel("tls:localhost:" + leader.listener.port() + ",localhost:"
                                        + follower.listener.port())
                                .tls(node)
                                .incarnation(1)
                                .nanoClock(() -> nowNs)
                                .errorHandler(error -> errors.add(error.toString())))
                        .registration(ChunkRegistration.of("n1", "10.0.0.1", 10_201))));
            }
            await(this::areAllConnected);
            leader.freeze.lock();
            await(leader.freeze::hasQueuedThreads);
            advance(1_000);
            advance(750);
            await(() -> follower.listener.connectionCount() == 1 && follower.refusals.get() >= CHUNKS);
            assertThat(errors).isEmpty();

            // when
            if (isReplaced) {
                follower.isLeading = true;
                // A chunk's pause begins when it reads the refusal. Stay below the timeout of 5 s.
                await(() -> {
                    advance(nowNs < TimeUnit.SECONDS.toNanos(4) ? 1 : 0);
                    return errors.size() == CHUNKS && areAllConnected();
                });
            } else {
                leader.freeze.unlock();
                await(() -> follower.listener.connectionCount() == 0);
            }

            // then
            assertThat(errors).hasSize(isReplaced ? CHUNKS : 0).allMatch(error -> error.contains("has taken over"));
            assertThat(leader.sessions).hasValue(CHUNKS);
            assertThat(follower.sessions).hasValue(isReplaced ? CHUNKS : 0);
        } finally {
            CloseHelper.closeAll(chunks);
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldDeferOnlyChunksWhileStarting(final boolean isElected, @TempDir final Path directory) throws IOException {
        final Authority authority = new Authority(directory);
        try (ScriptedMember member = new ScriptedMember(1, authority.server())) {
            // given
            member.isStarting = true;
            final TlsConnector node = new TlsConnector(new TlsFiles(authority.ca(), null, null));
            final Supplier<SessionContext> sessions = () -> new SessionContext()
                    .channel("tls:localhost:" + member.listener.port())
                    .tls(node)
                    .incarnation(1)
                    .nanoClock(() -> nowNs)
                    .errorHandler(error -> errors.add(error.toString()));
            chunks.add(ChunkClient.asyncConnect(new ChunkClient.Context()
                    .withoutStoredId()
                    .session(sessions.get())
                    .registration(ChunkRegistration.of("n1", "10.0.0.1", 10_201))));
            await(() -> member.listener.connectionCount() == 1);

            // when operators connect later, then only they get a reply
            for (int i = 1; i <= 3; i++) {
                assertThat(member.refusals).hasValue(i - 1);
                try (AsyncConnect operator = new AsyncConnect(sessions.get().role(Role.OPERATOR))) {
                    final int replies = i;
                    await(() -> operator.poll() == null && member.refusals.get() >= replies);
                }
            }

            // when
            member.isLeading = isElected;
            member.isStarting = false;

            // then the chunk's first attempt continues
            await(() -> isElected ? areAllConnected() : member.refusals.get() == 4);
            assertThat(errors).isEmpty();
        } finally {
            CloseHelper.closeAll(chunks);
        }
    }

    @Test
    void shouldNotConnectToOtherMembersOnceTheLeaderHasReplied(@TempDir final Path directory) throws IOException {
        final Authority authority = new Authority(directory);
        try (ScriptedMember leader = new ScriptedMember(0, authority.server());
                ServerSocketChannel other = ServerSocketChannel.open()) {
            other.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                    .configureBlocking(false);
            try (AsyncConnect chunk = new AsyncConnect(new SessionContext()
                    .channel("tls:localhost:" + leader.listener.port() + ",localhost:"
                            + other.socket().getLocalPort())
                    .tls(new TlsConnector(new TlsFiles(authority.ca(), null, null)))
                    .role(Role.CHUNK)
                    .incarnation(1)
                    .nanoClock(() -> nowNs))) {
                await(() -> chunk.poll() == null && chunk.state() != ConnectState.AWAIT_PUBLICATION);

                // when the leader is busy
                leader.freeze.lock();
                try {
                    await(leader.freeze::hasQueuedThreads);
                    advance(1_000);
                    CloseHelper.close(chunk.poll());
                } finally {
                    leader.freeze.unlock();
                }

                // then
                assertThat(other.accept()).isNull();
            }
        }
    }

    @Test
    void shouldKeepReadingFromANodeWhileTheEngineIsPaused(@TempDir final Path directory) throws IOException {
        final Authority authority = new Authority(directory);
        try (ScriptedMember leader = new ScriptedMember(0, authority.server())) {
            // given: a keepalive waits in a queue that is full
            final TlsConnector node = new TlsConnector(new TlsFiles(authority.ca(), null, null));
            final Runnable addChunk = () -> chunks.add(ChunkClient.asyncConnect(new ChunkClient.Context()
                    .withoutStoredId()
                    .session(new SessionContext()
                            .channel("tls:localhost:" + leader.listener.port())
                            .tls(node)
                            .senderId(chunks.size() + 1)
                            .incarnation(1)
                            .nanoClock(() -> nowNs)
                            .errorHandler(error -> errors.add(error.toString())))
                    .probe(measurement -> {})
                    .registration(ChunkRegistration.of("n1", "10.0.0.1", 10_201 + chunks.size()))));
            addChunk.run();
            await(leader.link::hasRequests);
            final UnsafeBuffer filler = new UnsafeBuffer(new byte[Long.BYTES]);
            while (leader.link.request(0, 0, filler, 0, filler.capacity())) {
                Thread.onSpinWait();
            }

            // when the chunk retries
            advance(5_000);
            addChunk.run();

            // then the frames behind that are still read
            await(this::areAllConnected);
            assertThat(errors).isEmpty();
        } finally {
            CloseHelper.closeAll(chunks);
        }
    }

    private boolean areAllConnected() {
        return chunks.stream().noneMatch(chunk -> chunk.state() == ChunkState.DISCONNECTED);
    }

    private void advance(final int durationMs) {
        chunks.forEach(ChunkClient::poll);
        nowNs += TimeUnit.MILLISECONDS.toNanos(durationMs);
        chunks.forEach(ChunkClient::poll);
    }

    private void await(final BooleanSupplier condition) {
        final long begunNs = System.nanoTime();
        while (!condition.getAsBoolean()) {
            assertThat(System.nanoTime() - begunNs).as("errors: %s", errors).isLessThan(TimeUnit.SECONDS.toNanos(45));
            advance(0);
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(1));
        }
    }
}
