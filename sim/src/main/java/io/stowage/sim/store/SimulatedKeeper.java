package io.stowage.sim.store;

import io.stowage.client.frame.CommandIdentity;
import io.stowage.client.keeper.Chunk;
import io.stowage.client.keeper.Disks;
import io.stowage.client.keeper.Extent;
import io.stowage.client.keeper.ExtentPolicy;
import io.stowage.client.keeper.ExtentTable;
import io.stowage.client.keeper.KeeperCounter;
import io.stowage.client.keeper.PolicyStatus;
import io.stowage.client.keeper.TieredDisks;
import io.stowage.client.keeper.internal.Keeper;
import io.stowage.client.keeper.internal.basics.KeeperSettings;
import io.stowage.client.space.ExtentSettings;
import io.stowage.client.space.internal.ManagerProtocol;
import io.stowage.client.space.internal.SpaceAccess;
import io.stowage.memory.MemoryTable;
import io.stowage.sim.store.MemoryDisks.Disk;
import io.stowage.sim.store.MemoryDisks.Name;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.IntPredicate;
import org.agrona.ErrorHandler;
import org.agrona.concurrent.NanoClock;
import org.jspecify.annotations.Nullable;

/**
 * An {@link ExtentKeeper} that uses the simulator's network and clock, with its table and disks in memory. Methods
 * without a comment behave like those of {@link ExtentKeeper}.
 */
public final class SimulatedKeeper {
    private final TieredMemoryDisks disks;
    private final MemoryApplication application;
    private final NanoClock clock;
    private @Nullable Keeper keeper;
    private @Nullable ManagerProtocol protocol;

    /**
     * Creates an empty extent table, and disks for the chunk IDs 1 to {@code chunks}, whose ports must equal their IDs.
     * The {@code ExtentKeeper}'s intervals are shortened so that all its background work happens within a minute.
     */
    public SimulatedKeeper(final long seed, final int chunks, final NanoClock clock) {
        this.clock = clock;
        disks = new TieredMemoryDisks(new Random(seed));
        disks.maxDelayMs = 150;
        // This store copies without inBlocks and never pauses a write, so the keeper saves such a copy without a
        // listing.
        disks.dropsCopiesWithLaterWrites = false;
        for (int chunk = 1; chunk <= chunks; chunk++) {
            disks.all.computeIfAbsent(chunk, _ -> new Disk()).chunk = chunk;
        }
        application = new MemoryApplication(disks, new MemoryTable());
        final KeeperSettings settings = application.settings;
        settings.clock = clock;
        settings.compareIntervalNs = TimeUnit.SECONDS.toNanos(20);
        settings.policyScanIntervalNs = TimeUnit.SECONDS.toNanos(2);
        settings.slowIdleNs = TimeUnit.SECONDS.toNanos(8);
        settings.normalIdleNs = TimeUnit.SECONDS.toNanos(4);
        settings.elevationWindowNs = TimeUnit.SECONDS.toNanos(1);
        settings.attachmentDelayNs = TimeUnit.SECONDS.toNanos(1);
        settings.maxPrefetchedBytes = Long.MAX_VALUE;
    }

    /**
     * Returns the underlying extent table, without fault injection. Each {@link #start} replaces it with a copy of its
     * saved state.
     */
    public ExtentTable table() {
        return application.table;
    }

    /** Returns the underlying disks, without fault injection. */
    public TieredDisks disks() {
        return disks;
    }

    /** Returns each disk with its daemon's behaviour. */
    public Collection<Disk> daemons() {
        return disks.all.values();
    }

    /**
     * Sets the {@code ExtentKeeper}'s options for the next {@link #start}.
     *
     * @param balances whether it moves segments to even out the chunks' fill.
     */
    public void configure(final boolean balances, final int maxPrefetchedExtents, final Consumer<Chunk> chunkListener) {
        application.settings.balances = balances;
        application.settings.maxPrefetchedExtents = maxPrefetchedExtents;
        application.settings.chunkListener = chunkListener;
    }

    /** Makes the keeper add and drop replicas when a policy's replica count changes, from the next {@link #start} on. */
    public void applyReplicaCounts() {
        application.settings.appliesReplicaCounts = true;
    }

    /**
     * Kills the simulated process, if any, and starts a new one that accesses {@link #table} and {@link #disks} through
     * the given wrappers.
     */
    public void start(
            final ExtentTable wrappedTable,
            final Disks wrappedDisks,
            final ExtentSettings settings,
            final CommandIdentity identity,
            final ErrorHandler errors) {
        disks.forgetCalls();
        application.table = application.table.asOnDisk();
        keeper = new Keeper(wrappedTable, wrappedDisks, application.settings, errors);
        protocol = ManagerProtocol.create(settings, keeper.ledger(), identity, keeper.events());
        keeper.attach(protocol);
    }

    /** Returns the protocol of the running process, which the caller connects to a network. */
    public ManagerProtocol protocol() {
        return Objects.requireNonNull(protocol);
    }

    private Keeper keeper() {
        return Objects.requireNonNull(keeper);
    }

    public void poll() {
        protocol().poll(clock.nanoTime());
        keeper().poll(protocol(), clock.nanoTime());
    }

    public CompletableFuture<Extent> allocate(final long id, final ExtentPolicy policy) {
        return keeper().allocate(id, policy, clock.nanoTime());
    }

    public void delete(final long id) throws IOException {
        keeper().delete(protocol(), id, clock.nanoTime());
        application.table.deleted.add(id);
    }

    public void touch(final long id) {
        keeper().touch(id, clock.nanoTime());
    }

    public boolean isCopying(final long id) {
        return keeper().isCopying(id);
    }

    public @Nullable Chunk chunk(final int id) {
        return keeper().chunk(id);
    }

    public PolicyStatus policyStatus() {
        return keeper().policyStatus();
    }

    /**
     * Returns whether a placement reserved in advance matches the policy: the layout of either of its tiers, its
     * preferred zone and, for replicas, the node where its volume is attached. False until the keeper's first
     * allocation, which may have to wait for the disks' listings to rule out a used ID.
     */
    public boolean hasStock(final ExtentPolicy policy) {
        return keeper().stocks().stream()
                .anyMatch(stock -> stock.extents() > 0
                        && keeper().counters().get(KeeperCounter.ALLOCATIONS) > 0
                        && (stock.kind().equals(policy.performance())
                                || stock.kind().equals(policy.capacity()))
                        && stock.preferredZone() == policy.preferredZone()
                        && (stock.kind().dataShards() > 0 || stock.attachedNode() == policy.attachedNode()));
    }

    /** Returns the bytes of the prefetched segments of a space class on a chunk. */
    public long prefetchedBytes(final int chunk, final int spaceClass) {
        return SpaceAccess.INSTANCE.prefetchedBytes(keeper().ledger(), chunk, spaceClass);
    }

    /** Updates which disks are up, and runs the disk operations that are due. */
    public void runDisks(final IntPredicate isUp) {
        disks.all.values().forEach(disk -> disk.isUp = isUp.test(disk.chunk));
        disks.run(TimeUnit.NANOSECONDS.toMillis(clock.nanoTime()));
    }

    /** Returns a future that completes after {@code ms} of virtual time, unless the process is killed first. */
    public CompletableFuture<?> delay(final int ms) {
        return disks.pause(ms);
    }

    /**
     * Writes to an extent, after marking the segments that miss the write as stale. Writes nothing if fewer segments
     * are writable than a read needs, or if one cannot be marked.
     *
     * @param missedChunk a chunk that the write does not reach, or 0 for none.
     */
    public void write(final long id, final int missedChunk) throws IOException {
        final Extent extent = application.extent(id);
        final List<Integer> reached = application.writableChunks(extent).stream()
                .filter(chunk -> chunk != missedChunk)
                .toList();
        if (reached.size() >= extent.kind().needed()) {
            for (final int chunk : extent.currentChunks()) {
                if (!reached.contains(chunk) && !keeper().markStale(id, chunk, clock.nanoTime())) {
                    return;
                }
            }
            application.writeTo(id, reached);
        }
    }

    /**
     * Erases the segment of extent {@code id} from a chunk's disk, if the extent was written, has more good segments
     * than a read needs, and is not being copied. Returns whether a segment was erased.
     */
    public boolean wipe(final long id, final int chunk) {
        final Extent extent = application.extent(id);
        return extent.generation() > 0
                && goodSegments(id) > extent.kind().needed()
                && !isCopying(id)
                && disks.of(chunk).files(extent.kind().tier()).remove(new Name(id, chunk)) != null;
    }

    /** Returns how many of the extent's segments are not stale and contain its last acknowledged write. */
    public long goodSegments(final long id) {
        return application.goodSegments(application.extent(id));
    }

    /** Returns the extent ID of each segment on a running disk that the table does not list, or lists as stale. */
    public List<Long> extentsWithOrphans() {
        return application.orphans().stream().map(Name::extent).sorted().toList();
    }
}
