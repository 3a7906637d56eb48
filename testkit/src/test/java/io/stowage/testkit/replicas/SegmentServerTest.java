package io.stowage.testkit.replicas;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.management.ThreadMXBean;
import io.stowage.client.chunk.ChunkIdentity;
import io.stowage.client.chunk.WrongDiskException;
import io.stowage.client.keeper.FencingToken;
import io.stowage.client.keeper.SegmentReply;
import io.stowage.client.keeper.SegmentReply.Status;
import io.stowage.client.keeper.SegmentRequest;
import io.stowage.client.keeper.SegmentRequest.Operation;
import io.stowage.client.keeper.SegmentServer;
import io.stowage.codecs.Tier;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class SegmentServerTest {
    private static final int MANAGER = 2;
    private static final int CHUNK = 7;
    private static final UUID CLUSTER = new UUID(1, 1);
    private static final FencingToken TOKEN = new FencingToken(5, 5);

    private final MemoryStorage storage = new MemoryStorage();

    @TempDir
    private Path directory;

    private SegmentServer server;

    @BeforeEach
    void open() throws IOException {
        new ChunkIdentity(CLUSTER, CHUNK, "127.0.0.1", 1).write(directory);
        server = SegmentServer.open(directory, MANAGER, Map.of(Tier.CAPACITY, storage));
        assertThat(serve(Operation.CREATE, TOKEN, 0, 10).status()).isEqualTo(Status.OK);
    }

    @Test
    void shouldWriteOnlyOnTheExpectedGenerationOrRepeatTheWrite() throws IOException {
        for (final SegmentReply refused : List.of(
                serve(Operation.WRITE, TOKEN, 9, 20),
                serve(Operation.WRITE, TOKEN, 11, 20),
                serve(Operation.CREATE, TOKEN, 0, 20),
                serve(Operation.READ, TOKEN, 11, 0))) {
            assertThat(refused.status()).isEqualTo(Status.OTHER_GENERATION);
            assertThat(refused.generation()).isEqualTo(10);
        }

        assertThat(serve(Operation.WRITE, TOKEN, 10, 20).status()).isEqualTo(Status.OK);
        assertThat(serve(Operation.WRITE, TOKEN, 10, 20).status()).isEqualTo(Status.OK);
        assertThat(serve(Operation.READ, TOKEN, 10, 0).generation()).isEqualTo(20);
    }

    @Test
    void shouldNotParseTheIdentityForEachRequest() throws IOException {
        final ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        final int reads = 1_000;
        final long before = threads.getCurrentThreadAllocatedBytes();

        for (int i = 0; i < reads; i++) {
            serve(Operation.READ, TOKEN, 10, 0);
        }

        assertThat((threads.getCurrentThreadAllocatedBytes() - before) / reads).isLessThan(4_096);
    }

    @Test
    void shouldKeepTheFirstWriteIfItsRepetitionIsInterrupted() throws IOException {
        storage.tearsWrites = true;

        assertThatThrownBy(() -> serve(Operation.CREATE, TOKEN, 0, 10)).isInstanceOf(IOException.class);

        assertThat(serve(Operation.READ, TOKEN, 10, 0).data()).containsExactly(1);
    }

    @Test
    void shouldLetACopyReplaceASegmentAndReturnNoDataOfItUntilItIsSealed() throws IOException {
        assertThat(serve(Operation.CREATE, TOKEN, 0, 0).status()).isEqualTo(Status.OK);
        assertThat(serve(Operation.READ, TOKEN, 0, 0).data()).isEmpty();

        assertThat(serve(Operation.WRITE, TOKEN, 0, 30).status()).isEqualTo(Status.OK);
        assertThat(serve(Operation.READ, TOKEN, 30, 0).data()).containsExactly(1);
    }

    @ParameterizedTest
    @EnumSource
    void shouldRejectAnEpochThatAReadHasSupersededAlsoAfterARestart(final Operation operation) throws IOException {
        serve(Operation.READ, new FencingToken(6, 0), 10, 0);
        server = SegmentServer.open(directory, MANAGER, Map.of(Tier.CAPACITY, storage));

        final SegmentReply reply = serve(operation, new FencingToken(5, 9), 10, 10);

        assertThat(reply.status()).isEqualTo(Status.FENCED);
        assertThat(reply.epoch()).isEqualTo(6);
        assertThat(storage.segments).hasSize(1);
    }

    @ParameterizedTest
    @EnumSource(names = {"CREATE", "DELETE"})
    void shouldRejectARepeatedStepOfACopyOrDeletionAlsoAfterARestart(final Operation operation) throws IOException {
        final FencingToken first = new FencingToken(5, 6);
        serve(operation, first, 0, 0);
        serve(Operation.CREATE, new FencingToken(5, 7), 0, 0);
        serve(Operation.WRITE, new FencingToken(5, 8), 0, 30);
        server = SegmentServer.open(directory, MANAGER, Map.of(Tier.CAPACITY, storage));

        assertThat(serve(operation, first, 0, 0).status()).isEqualTo(Status.FENCED);
        assertThat(serve(Operation.WRITE, new FencingToken(5, 9), 30, 40).status())
                .isEqualTo(Status.OK);
        assertThat(serve(Operation.WRITE, new FencingToken(6, 1), 40, 50).status())
                .isEqualTo(Status.OK);
    }

    @ParameterizedTest
    @EnumSource
    void shouldRefuseAnotherDisk(final Operation operation) throws IOException {
        for (final ChunkIdentity other : List.of(
                new ChunkIdentity(CLUSTER, CHUNK + 1, "127.0.0.1", 1),
                new ChunkIdentity(new UUID(2, 2), CHUNK, "127.0.0.1", 1))) {
            other.write(directory);
            assertThatThrownBy(() -> serve(operation, TOKEN, 10, 20)).isInstanceOf(WrongDiskException.class);
        }
        Files.delete(directory.resolve(ChunkIdentity.FILE));

        assertThatThrownBy(() -> serve(operation, TOKEN, 10, 20)).isInstanceOf(WrongDiskException.class);
        assertThat(storage.list()).singleElement().matches(segment -> segment.generation() == 10);
    }

    @Test
    void shouldKeepChunksManagersAndTiersApart() throws IOException {
        assertThatThrownBy(() -> server.serve(request(Operation.DELETE, MANAGER, CHUNK + 1, Tier.CAPACITY)))
                .isInstanceOf(WrongDiskException.class);
        assertThatThrownBy(() -> server.serve(request(Operation.DELETE, MANAGER + 1, CHUNK, Tier.CAPACITY)))
                .hasMessageContaining("extent manager 3");
        assertThatThrownBy(() -> server.serve(request(Operation.DELETE, MANAGER, CHUNK, Tier.PERFORMANCE)))
                .hasMessageContaining("no storage for the tier");
        assertThatThrownBy(() -> SegmentServer.open(
                        directory, MANAGER, Map.of(Tier.CAPACITY, storage, Tier.PERFORMANCE, storage)))
                .isInstanceOf(IllegalArgumentException.class);

        assertThat(server.serve(request(Operation.LIST, MANAGER, CHUNK, Tier.PERFORMANCE))
                        .segments())
                .isEmpty();
        assertThat(server.serve(request(Operation.LIST, MANAGER, CHUNK, Tier.CAPACITY))
                        .segments())
                .hasSize(1);
    }

    private static SegmentRequest request(
            final Operation operation, final int manager, final int chunk, final Tier tier) {
        return new SegmentRequest(operation, manager, chunk, tier, 1, TOKEN, 0, 0, 0, 0, new byte[0]);
    }

    private SegmentReply serve(
            final Operation operation, final FencingToken token, final long expected, final long generation)
            throws IOException {
        return server.serve(new SegmentRequest(
                operation, MANAGER, CHUNK, Tier.CAPACITY, 1, token, expected, generation, 0, 1, new byte[] {1}));
    }
}
