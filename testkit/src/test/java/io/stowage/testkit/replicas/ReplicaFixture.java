package io.stowage.testkit.replicas;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.client.SessionContext;
import io.stowage.client.chunk.ChunkIdentity;
import io.stowage.client.keeper.Extent;
import io.stowage.client.keeper.ExtentKeeper;
import io.stowage.client.keeper.ExtentKind;
import io.stowage.client.keeper.Replicas;
import io.stowage.client.keeper.SegmentServer;
import io.stowage.client.space.SpaceClass;
import io.stowage.codecs.Priority;
import io.stowage.codecs.Provision;
import io.stowage.codecs.Tier;
import io.stowage.testkit.TestStowage;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A keeper with {@link Replicas}, on disks in memory behind real servers. */
abstract class ReplicaFixture {
    static final int SIZE = 64 << 10;
    static final int THIN = SpaceClass.of(Tier.CAPACITY, Provision.THIN, Priority.NORMAL);
    static final ExtentKind KIND = ExtentKind.replicas(THIN, SIZE, 3);
    static final Duration TIMEOUT = Duration.ofSeconds(20);

    @RegisterExtension
    final TestStowage stowage = newCluster();

    private final Map<List<Object>, MemoryStorage> storages = new HashMap<>();
    private long lastId;

    StoreTable table = newTable();
    FaultyNetwork network;
    ExtentKeeper keeper;
    Replicas replicas;
    UnaryOperator<Replicas.Context> settings = UnaryOperator.identity();
    boolean isAsync = true;

    private boolean isPaused;

    @BeforeEach
    void start() {
        network = newNetwork();
        connect();
        stowage.onTick(() -> {
            if (!isPaused) {
                keeper.poll();
            }
        });
    }

    TestStowage newCluster() {
        return new TestStowage();
    }

    StoreTable newTable() {
        return new StoreTable.Recording();
    }

    final FaultyNetwork newNetwork() {
        return new FaultyNetwork(stowage.transport(directory -> {
            final int chunk =
                    Objects.requireNonNull(ChunkIdentity.read(directory)).chunk();
            return SegmentServer.open(
                    directory,
                    1,
                    Map.of(
                            Tier.CAPACITY, storage(chunk, Tier.CAPACITY),
                            Tier.PERFORMANCE, storage(chunk, Tier.PERFORMANCE)));
        }));
    }

    private void connect() {
        final SessionContext session = stowage.session();
        final Replicas.Context context = settings.apply(new Replicas.Context(network).timeoutNs(TIMEOUT.toNanos()));
        final ExtentKeeper.Context defaults = new ExtentKeeper.Context(session, table, context);
        keeper = ExtentKeeper.asyncConnect(isAsync ? defaults : defaults.asyncTableChanges(false));
        replicas = keeper.replicas();
        while (!keeper.isReady()) {
            session.idleStrategy().idle(keeper.poll());
        }
    }

    /** Starts a successor on what the table has stored. The old keeper is not polled any more. */
    final void restart() {
        restart(newNetwork());
    }

    final void restart(final FaultyNetwork next) {
        table = table.asOnDisk();
        network = next;
        connect();
    }

    final MemoryStorage storage(final int chunk, final Tier tier) {
        return storages.computeIfAbsent(List.of(chunk, tier), _ -> new MemoryStorage());
    }

    final MemoryStorage.Stored segment(final long id, final int chunk) {
        return Objects.requireNonNull(
                storage(chunk, extent(id).kind().tier()).segments.get(id));
    }

    final Extent extent(final long id) {
        return Objects.requireNonNull(table.extent(id));
    }

    final List<Integer> chunks(final long id) {
        return extent(id).currentChunks();
    }

    final long allocate(final ExtentKind kind) {
        return stowage.await(keeper.allocate(++lastId, kind)).id();
    }

    /** Returns a new extent that begins with this text. */
    final long written(final String text) {
        final long id = allocate(KIND);
        stowage.await(write(id, 0, text));
        return id;
    }

    final CompletableFuture<Void> write(final long id, final int offset, final String text) {
        return replicas.write(id, offset, text.getBytes(StandardCharsets.US_ASCII));
    }

    final CompletableFuture<String> startRead(final long id, final int offset, final int length) {
        return replicas.read(id, offset, length).thenApply(ReplicaFixture::text);
    }

    final String read(final long id, final int offset, final int length) {
        return stowage.await(startRead(id, offset, length));
    }

    /** Shows a zero as a dot. */
    static String text(final byte[] bytes) {
        return new String(bytes, StandardCharsets.US_ASCII).replace('\0', '.');
    }

    final void advance(final int seconds) {
        stowage.advance(Duration.ofSeconds(seconds));
    }

    /** Lets time pass without a poll. */
    final void pause(final int seconds) {
        isPaused = true;
        advance(seconds);
        isPaused = false;
    }

    final Throwable failureOf(final CompletableFuture<?> future) {
        stowage.await("a request ends", future::isDone);
        assertThat(future).isCompletedExceptionally();
        return Objects.requireNonNull(future.exceptionNow());
    }

    final void awaitRepair(final long id) {
        stowage.await("the extent is repaired", () -> chunks(id).size() == 3 && !keeper.isCopying(id));
    }

    /** Checks that the current replicas have the table's generation, and only this text. */
    final void assertReplicas(final long id, final String text) {
        for (final int chunk : chunks(id)) {
            final MemoryStorage.Stored stored = segment(id, chunk);
            assertThat(text(Arrays.copyOf(stored.data, SIZE)))
                    .as("chunk %d", chunk)
                    .isEqualTo(text + ".".repeat(SIZE - text.length()));
            assertThat(stored.generation).isEqualTo(extent(id).generation());
        }
    }
}
