package io.stowage.tools;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.client.ChunkClient;
import io.stowage.client.chunk.ChunkRegistration;
import io.stowage.client.chunk.ChunkSettings;
import io.stowage.client.keeper.Chunk;
import io.stowage.client.keeper.Copy;
import io.stowage.client.keeper.Disks;
import io.stowage.client.keeper.Extent;
import io.stowage.client.keeper.ExtentKeeper;
import io.stowage.client.keeper.ExtentKind;
import io.stowage.client.keeper.ExtentTable;
import io.stowage.client.keeper.StoredSegment;
import io.stowage.client.space.ExtentSettings;
import io.stowage.client.space.SpaceClass;
import io.stowage.codecs.Priority;
import io.stowage.codecs.Provision;
import io.stowage.codecs.Role;
import io.stowage.codecs.Tier;
import io.stowage.common.connect.ServerConnection;
import io.stowage.tools.cli.Progress;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.agrona.CloseHelper;
import org.jspecify.annotations.Nullable;

/**
 * A test fixture that runs storage daemons and an extent manager with the real SDK on one background thread. Node 1 is
 * named {@code n1} and has chunk 1, and so on. The extent table is in memory, and copies move no data.
 */
final class KeeperFleet implements AutoCloseable {
    static final int EM = 7;

    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(Long.getLong("tests.patience", 120));
    private static final long INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(200);
    private static final int THICK = SpaceClass.of(Tier.CAPACITY, Provision.THICK, Priority.NORMAL);

    private final ServerConnection connection;
    private final ScheduledExecutorService thread = Executors.newSingleThreadScheduledExecutor();
    private final Map<Integer, ChunkClient> daemons = new TreeMap<>();
    private final Map<Long, Extent> extents = new TreeMap<>();
    private final Map<Integer, Long> bootIds = new TreeMap<>();
    private final String[] racks;
    private final ExtentKeeper keeper;
    private final Future<?> polling;
    private volatile CompletableFuture<Long> copies = CompletableFuture.completedFuture(0L);
    private long incarnation;
    private long lastExtent;

    /**
     * Starts one node for each rack name given, and waits until all chunks are healthy.
     *
     * @param racks the rack of each node; all are in zone z1.
     */
    KeeperFleet(final TestServer server, final String... racks) {
        this(server, UnaryOperator.identity(), racks);
    }

    KeeperFleet(final TestServer server, final UnaryOperator<ExtentKeeper.Context> settings, final String... racks) {
        this.racks = racks.clone();
        server.run("config", "set", "CHUNK_SESSION_TIMEOUT_MS", "5min");
        server.run("config", "set", "TOPOLOGY_STABLE_MS", "0");
        connection = server.connect();
        for (int node = 1; node <= racks.length; node++) {
            reboot(node);
        }
        final Store store = new Store();
        keeper = ExtentKeeper.connect(settings.apply(new ExtentKeeper.Context(
                        connection.newSession(Role.EXTENT_MANAGER).senderId(EM).incarnation(1), store, store)
                .withoutTableIdentity()
                .settings(new ExtentSettings().reportIntervalNs(INTERVAL_NS))));
        polling = thread.scheduleWithFixedDelay(this::poll, 0, 3, TimeUnit.MILLISECONDS);
        await(() -> server.run("status", "--json").json().get("healthy").asInt() == racks.length);
    }

    private void poll() {
        daemons.values().forEach(ChunkClient::poll);
        keeper.poll();
    }

    /** Closes the node's simulated storage daemon if it runs, and starts a new one with a higher incarnation number. */
    void restart(final int node) {
        call(() -> {
            CloseHelper.close(daemons.remove(node));
            return daemons.put(
                    node,
                    ChunkClient.connect(new ChunkClient.Context()
                            .withoutStoredId()
                            .session(connection.newSession(Role.CHUNK).incarnation(++incarnation))
                            .bootId(bootIds.getOrDefault(node, 0L))
                            .settings(new ChunkSettings(INTERVAL_NS, TIMEOUT_NS, INTERVAL_NS))
                            .registration(new ChunkRegistration(
                                    "n" + node, "10.0.0." + node, "z1", racks[node - 1], "", 10_201, "", 0, 0))
                            .probe(measurement -> measurement.tier(Tier.CAPACITY, 1L << 40, 0, 0, 0))));
        });
    }

    void reboot(final int node) {
        call(() -> bootIds.merge(node, 1L, Long::sum));
        restart(node);
    }

    /** Replaces the node's daemon by one that reports no boot ID, like those of 0.8. */
    void downgrade(final int node) {
        call(() -> bootIds.remove(node));
        restart(node);
    }

    void kill(final int node) {
        call(() -> {
            CloseHelper.close(daemons.remove(node));
            return node;
        });
    }

    void allocate(final int count, final int replicas) {
        for (int i = 0; i < count; i++) {
            call(() -> keeper.allocate(++lastExtent, ExtentKind.replicas(THICK, 1 << 20, replicas)))
                    .join();
        }
    }

    /** Returns the nodes that hold each extent's up-to-date segments, keyed by extent ID. */
    Map<Long, List<Integer>> placement() {
        return call(() -> extents.values().stream().collect(Collectors.toMap(Extent::id, Extent::currentChunks)));
    }

    void markStale(final long extent, final int node) {
        assertThat(call(() -> keeper.markStale(extent, node))).isTrue();
    }

    /** Makes new copies hang until the returned action is run. */
    Runnable blockCopies() {
        final CompletableFuture<Long> blocked = new CompletableFuture<>();
        copies = blocked;
        return () -> blocked.complete(0L);
    }

    /** Stops polling the clients, so that the extent manager and the storage daemons become unresponsive. */
    void freeze() {
        polling.cancel(false);
        call(() -> 0);
    }

    static void await(final BooleanSupplier condition) {
        final long startNs = System.nanoTime();
        while (!condition.getAsBoolean()) {
            assertThat(System.nanoTime() - startNs).as("time is up").isLessThan(TIMEOUT_NS);
            Progress.pause();
        }
    }

    private <T> T call(final Callable<T> action) {
        try {
            return thread.submit(action).get();
        } catch (final InterruptedException | ExecutionException e) {
            throw new AssertionError(e);
        }
    }

    @Override
    public void close() {
        thread.close();
        CloseHelper.closeAll(daemons.values());
        CloseHelper.closeAll(keeper, connection);
    }

    private final class Store implements ExtentTable, Disks {
        @Override
        public Collection<Extent> extents() {
            return List.copyOf(extents.values());
        }

        @Override
        public @Nullable Extent extent(final long id) {
            return extents.get(id);
        }

        @Override
        public void save(final Extent extent) {
            extents.put(extent.id(), extent);
        }

        @Override
        public void remove(final long id) {
            extents.remove(id);
        }

        @Override
        public boolean wasDeleted(final long id) {
            return false;
        }

        @Override
        public CompletableFuture<Long> copy(final Copy copy) {
            return copies.copy();
        }

        @Override
        public CompletableFuture<List<StoredSegment>> list(final Chunk chunk) {
            return CompletableFuture.completedFuture(List.of());
        }

        @Override
        public CompletableFuture<?> delete(final Chunk chunk, final long extent) {
            return CompletableFuture.completedFuture(true);
        }
    }
}
