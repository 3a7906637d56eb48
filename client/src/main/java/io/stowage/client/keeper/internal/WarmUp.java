package io.stowage.client.keeper.internal;

import io.stowage.client.frame.CommandIdentity;
import io.stowage.client.keeper.Chunk;
import io.stowage.client.keeper.Copy;
import io.stowage.client.keeper.Disks;
import io.stowage.client.keeper.Extent;
import io.stowage.client.keeper.ExtentKind;
import io.stowage.client.keeper.ExtentTable;
import io.stowage.client.keeper.Segment;
import io.stowage.client.keeper.StoredSegment;
import io.stowage.client.keeper.internal.basics.KeeperSettings;
import io.stowage.client.space.ExtentSettings;
import io.stowage.client.space.internal.ManagerProtocol;
import io.stowage.codecs.Role;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import org.agrona.ErrorHandler;
import org.jspecify.annotations.Nullable;

/**
 * Runs a small rebuild and a balance plan in memory, once in each process. The first copy loads classes and links
 * lambdas for tens of milliseconds, which no slicing can divide. That would otherwise happen in the application's poll,
 * when a chunk is lost.
 *
 * <p>It has a keeper, a table, disks and a {@link ScriptedServer} of its own, and shares no state with a real keeper.
 */
@SuppressWarnings("doclint:missing")
public final class WarmUp {
    /** Enough for the JIT to compile what each copy runs. */
    static final int EXTENTS = 1_024;

    private static final int LOST_CHUNK = 1;
    private static final int FULL_CHUNK = 2;
    private static final int MOVES = 256;
    private static final int MAX_POLLS = 2_000;
    private static final long POLL_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(50);
    private static final AtomicBoolean IS_STARTED = new AtomicBoolean();

    private final Map<Long, Extent> extents = new HashMap<>();
    private final Map<Integer, Set<Long>> extentsByDisk = new HashMap<>();
    private final ScriptedServer server = new ScriptedServer();
    private final Keeper keeper;
    private final ManagerProtocol protocol;
    private long nowNs;

    WarmUp(final ErrorHandler errors) {
        final ExtentKind kind = ExtentKind.replicas(0, ScriptedServer.SEGMENT_BYTES, 3);
        final List<Segment> segments =
                List.of(new Segment(LOST_CHUNK, false), new Segment(FULL_CHUNK, false), new Segment(3, false));
        for (long id = 0; id < EXTENTS; id++) {
            extents.put(id, new Extent(id, kind, 1, segments));
        }
        segments.forEach(segment -> disk(segment.chunk()).addAll(extents.keySet()));
        keeper = new Keeper(new Table(), new MemoryDisks(), new KeeperSettings(), errors);
        protocol = ManagerProtocol.create(
                new ExtentSettings(), keeper.ledger(), new CommandIdentity(Role.EXTENT_MANAGER, 1, 1), keeper.events());
        keeper.attach(protocol);
    }

    /** Starts the warm-up on a daemon thread, unless it was started before. Nothing waits for it or depends on it. */
    public static void startOnce() {
        if (!IS_STARTED.getAndSet(true)) {
            Thread.ofPlatform().daemon().name("stowage-keeper-warm-up").start(() -> new WarmUp(error -> {}).run());
        }
    }

    /** Returns whether the rebuild and the moves have all ended. */
    boolean run() {
        protocol.onConnected(server);
        if (!pollUntil(keeper::isReady)) {
            return false;
        }
        server.lose(LOST_CHUNK);
        if (!pollUntil(() -> extents.values().stream().allMatch(extent -> extent.indexOf(LOST_CHUNK) < 0))) {
            return false;
        }
        server.balance(FULL_CHUNK, MOVES);
        return pollUntil(() -> disk(FULL_CHUNK).size() <= EXTENTS - MOVES);
    }

    private boolean pollUntil(final BooleanSupplier isDone) {
        for (int polls = 0; polls < MAX_POLLS && !isDone.getAsBoolean(); polls++) {
            nowNs += POLL_INTERVAL_NS;
            server.deliver(protocol, nowNs);
            protocol.poll(nowNs);
            keeper.poll(protocol, nowNs);
        }
        return isDone.getAsBoolean();
    }

    private Set<Long> disk(final int chunk) {
        return extentsByDisk.computeIfAbsent(chunk, ignored -> new HashSet<>());
    }

    private final class Table implements ExtentTable {
        @Override
        public Collection<Extent> extents() {
            return extents.values();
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
    }

    private final class MemoryDisks implements Disks {
        @Override
        public CompletableFuture<Long> copy(final Copy copy) {
            disk(copy.destination().id()).add(copy.extent().id());
            return CompletableFuture.completedFuture(copy.extent().generation());
        }

        @Override
        public CompletableFuture<List<StoredSegment>> list(final Chunk chunk) {
            return CompletableFuture.completedFuture(disk(chunk.id()).stream()
                    .map(id -> new StoredSegment(id, chunk.id(), 1))
                    .toList());
        }

        @Override
        public CompletableFuture<?> delete(final Chunk chunk, final long extent) {
            return CompletableFuture.completedFuture(disk(chunk.id()).remove(extent));
        }
    }
}
