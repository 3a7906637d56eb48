package io.stowage.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.client.ChunkClient;
import io.stowage.client.chunk.ChunkState;
import io.stowage.codecs.MessageHeaderDecoder;
import io.stowage.codecs.MessageHeaderEncoder;
import io.stowage.codecs.Role;
import io.stowage.codecs.StatusReplyDecoder;
import io.stowage.server.admin.ServerCounter;
import io.stowage.server.session.Secrets;
import io.stowage.server.standalone.StandaloneServer;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import org.agrona.concurrent.UnsafeBuffer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests chunks that connect to a standalone server by datagrams, using the ordinary chunk client. */
@Timeout(300)
class DatagramTest {
    private static final int CHUNKS = 50;

    @TempDir
    private Path directory;

    private final Secrets secrets = Secrets.generate(new SecureRandom());
    private final DatagramChunks chunks = new DatagramChunks();
    private int port;

    @AfterEach
    void close() {
        chunks.close();
    }

    @Test
    void shouldRegisterChunksAndReconnectThemAfterRestart() {
        // given
        try (StandaloneServer server = launch()) {
            port = server.datagramPort();
            for (int i = 0; i < CHUNKS; i++) {
                chunk(secrets);
            }

            // when, then
            chunks.awaitAcks();
            assertThat(chunks.ids()).doesNotHaveDuplicates().doesNotContain(0);
            assertThat(healthy(server)).isEqualTo(CHUNKS);
            try (RawClient reader = RawClient.ipc(server)) {
                chunks.await(() -> reader.counter(ServerCounter.SESSIONS_OPEN) == CHUNKS);
            }
        }

        // when: the server restarts
        try (StandaloneServer server = launch()) {
            // then: each chunk reconnects with its old ID
            final List<Integer> ids = chunks.ids();
            chunks.awaitAcks();
            assertThat(chunks.ids()).isEqualTo(ids);
            assertThat(healthy(server)).isEqualTo(CHUNKS);
        }
    }

    @Test
    void shouldRefuseChunkWithWrongSecret() {
        try (StandaloneServer server = launch()) {
            port = server.datagramPort();
            final ChunkClient unauthenticated = chunk(Secrets.generate(new SecureRandom()));

            chunks.await(() -> unauthenticated.state() == ChunkState.STOPPED);

            assertThat(healthy(server)).isZero();
            try (RawClient reader = RawClient.ipc(server)) {
                chunks.await(() -> reader.counter(ServerCounter.SECRETS_REFUSED) > 0);
            }
            assertThat(server.context().sessions().refusals().lockouts())
                    .singleElement()
                    .matches(lockout ->
                            lockout.role() == Role.CHUNK && !lockout.address().isEmpty());
        }
    }

    @Test
    void shouldKeepServingDespiteInvalidDatagrams() throws IOException {
        try (StandaloneServer server = launch();
                DatagramSocket unauthenticated = new DatagramSocket()) {
            port = server.datagramPort();
            chunk(secrets);
            chunks.awaitAcks();
            final SplittableRandom random = new SplittableRandom(7);

            // when: random bytes, mostly after a plausible message header
            for (int i = 0; i < 5_000; i++) {
                final byte[] bytes = new byte[random.nextInt(1, 200)];
                random.nextBytes(bytes);
                if (bytes.length >= MessageHeaderEncoder.ENCODED_LENGTH && random.nextInt(4) > 0) {
                    new MessageHeaderEncoder()
                            .wrap(new UnsafeBuffer(bytes), 0)
                            .blockLength(random.nextInt(64))
                            .templateId(random.nextInt(9))
                            .schemaId(MessageHeaderEncoder.SCHEMA_ID)
                            .version(random.nextInt(3));
                }
                unauthenticated.send(new DatagramPacket(bytes, bytes.length, InetAddress.getLoopbackAddress(), port));
            }

            // then
            chunks.awaitAcks();
            assertThat(healthy(server)).isEqualTo(1);
            assertThat(server.failure()).isNull();
        }
    }

    private long healthy(final StandaloneServer server) {
        try (RawClient client = RawClient.ipc(server)
                .open(server.clusterId(), Role.OPERATOR, 0, Objects.requireNonNull(secrets.of(Role.OPERATOR)))) {
            client.send(client.frames.statusQuery());
            return new StatusReplyDecoder()
                    .wrapAndApplyHeader(client.await(StatusReplyDecoder.TEMPLATE_ID), 0, new MessageHeaderDecoder())
                    .healthy();
        }
    }

    private StandaloneServer launch() {
        return StandaloneServer.launch(
                TestServers.context(directory).secrets(secrets).datagramPort(port));
    }

    private ChunkClient chunk(final Secrets known) {
        return chunks.add("datagram:localhost:" + port, Objects.requireNonNull(known.of(Role.CHUNK)));
    }
}
