package io.stowage.client.keeper;

import io.stowage.client.ExtentManagerClient;
import io.stowage.client.SessionContext;
import io.stowage.client.StowageException;
import io.stowage.client.internal.access.ClientAccess;
import io.stowage.client.internal.access.InProcessServer;
import io.stowage.client.internal.frame.Refusal;
import io.stowage.client.keeper.internal.Keeper;
import io.stowage.client.keeper.internal.KeeperInterceptor;
import io.stowage.client.keeper.internal.allocation.Stock;
import io.stowage.client.keeper.internal.basics.KeeperSettings;
import io.stowage.client.keeper.internal.replicas.ReplicaLink;
import io.stowage.client.space.ExtentSettings;
import io.stowage.client.space.ExtentState;
import io.stowage.client.space.internal.ManagerProtocol;
import io.stowage.client.space.internal.Safeguards;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.NanoClock;
import org.jspecify.annotations.Nullable;

/**
 * Manages the extents of an application. Start here to write an extent manager.
 *
 * <p>The keeper allocates extents and reports their space, rebuilds the segments of lost chunks, refreshes stale
 * segments, drains chunks that are being removed, repairs poor spread and takes part in balancing. It also reports
 * which failures the extents survive, answers stop checks, reconciles the disks with the table, and deletes orphaned
 * segments. The application provides the metadata store ({@link ExtentTable}). It reads and writes through
 * {@link #replicas}, or provides a data path of its own ({@link Disks}).
 * With an {@link ExtentPolicy}, the keeper also keeps a replica on the node that uses an extent, and moves extents
 * between the tiers.
 *
 * <p>Call {@link #poll()} at least a few dozen times a second, and again at once while it returns more than 0: large
 * tasks are done in slices. Not thread-safe: use the keeper from one thread, or guard it and the table with the same
 * lock. Failures that the keeper retries are reported to the session's error handler.
 *
 * <p>By default, the keeper waits for each change of the table. With {@link Context#asyncTableChanges} it does not.
 */
public final class ExtentKeeper implements AutoCloseable {
    private static final long RELEASE_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(2);

    /** Long enough for a write to give up a hung replica, with the default reply timeout. */
    private static final long WRITES_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(10);

    private final Keeper keeper;
    private final @Nullable Replicas replicas;
    private final IdleStrategy idleStrategy;
    private final ExtentManagerClient client;
    private final ManagerProtocol protocol;
    private final NanoClock clock;
    private final @Nullable KeeperInterceptor interceptor;

    /** The thread that is in {@link #poll}; null between polls. */
    private volatile @Nullable Thread pollingThread;

    private ExtentKeeper(final Context context, final boolean isBlocking) {
        final SessionContext session = context.session;
        interceptor = InProcessServer.of(session) instanceof KeeperInterceptor testKit ? testKit : null;
        context.options.clock = session.nanoClock();
        // The flow control bounds the memory of the SDK's copies, but not that of the application's.
        context.options.adaptsCopies = Objects.requireNonNullElse(
                context.adaptsCopies, context.replicas != null && context.replicas.settings.disks == null);
        // The disks are searched within the time that is allowed for connecting.
        context.options.surveyTimeoutNs = Math.min(context.options.startupWaitNs, session.connectTimeoutNs() / 2);
        final ReplicaLink link =
                context.replicas == null ? null : new ReplicaLink(context.replicas.settings, session.senderId());
        final Disks disks = link == null ? Objects.requireNonNull(context.disks) : link.newDisks();
        keeper = new Keeper(
                context.table,
                interceptor == null ? disks : interceptor.intercept(this, context.table, disks),
                link,
                context.options,
                error -> session.errorHandler().onError(error));
        replicas = link == null ? null : new Replicas(keeper, this::requireExclusiveUse);
        final ExtentManagerClient.Context clientContext = new ExtentManagerClient.Context()
                .session(session)
                .settings(context.settings)
                .ledger(keeper.ledger())
                .listener(keeper.events());
        final Safeguards safeguards = keeper.safeguards(context.safeguards);
        if (interceptor == null) {
            ClientAccess.INSTANCE.safeguards(clientContext, safeguards);
        } else {
            interceptor.onSafeguards(safeguards.gap());
            ClientAccess.INSTANCE.safeguards(clientContext, Safeguards.NOT_STATED);
        }
        client = isBlocking
                ? ExtentManagerClient.connect(clientContext)
                : ExtentManagerClient.asyncConnect(clientContext);
        clock = session.nanoClock();
        idleStrategy = session.idleStrategy();
        protocol = ManagerProtocol.of(client.protocol());
        keeper.attach(protocol);
    }

    /**
     * Connects and blocks until the keeper {@link #isReady is ready}. It calls {@link Disks#list} meanwhile.
     *
     * @param context a context that has not been used before.
     * @return a keeper that is ready.
     * @throws StowageException if the connection times out, or it or the {@link ExtentTable#loadTableIdentity table} is
     *     refused; the message gives the cause and the remedy.
     */
    public static ExtentKeeper connect(final Context context) {
        final ExtentKeeper keeper = new ExtentKeeper(context, true);
        final long startNs = keeper.clock.nanoTime();
        try {
            while (!keeper.keeper.isReady()) {
                final Refusal refusal = keeper.protocol.refusal();
                if (refusal != null && refusal.isFinal()) {
                    throw new StowageException(
                            refusal.text(context.session.senderId()), refusal.result(), refusal.reason());
                }
                if (!keeper.keeper.knowsChunks()
                        && keeper.clock.nanoTime() - startNs > context.session.connectTimeoutNs()) {
                    throw new StowageException("the server accepted the session but did not list its chunks in time");
                }
                context.session.idleStrategy().idle(keeper.poll());
            }
        } catch (final RuntimeException failure) {
            keeper.close();
            throw failure;
        }
        return keeper;
    }

    /**
     * Starts connecting without blocking. The keeper retries as long as it is polled.
     *
     * @param context a context that has not been used before.
     * @return a keeper that is not ready yet.
     * @throws StowageException if the context is not valid.
     */
    public static ExtentKeeper asyncConnect(final Context context) {
        return new ExtentKeeper(context, false);
    }

    /**
     * Performs pending work, which includes calls to the {@link ExtentTable} and the {@link Disks}. Each call scans only
     * a slice of the table, so call it again at once if it has done any work.
     *
     * @return the amount of work done; 0 if idle.
     */
    public int poll() {
        requireExclusiveUse();
        if (client.isClosed()) {
            return 0;
        }
        final Thread outer = pollingThread;
        pollingThread = Thread.currentThread();
        try {
            return client.poll() + keeper.poll(protocol, clock.nanoTime());
        } finally {
            pollingThread = outer;
        }
    }

    /** Threads may take turns under a lock, so only a call that overlaps another thread's poll is certainly wrong. */
    private void requireExclusiveUse() {
        final Thread polling = pollingThread;
        if (polling != null && !polling.equals(Thread.currentThread())) {
            throw new IllegalStateException("the keeper is not thread-safe, and the thread '" + polling.getName()
                    + "' is polling it; make this call on that thread, or hold one lock for all calls and polls");
        }
    }

    /**
     * Returns the data path for replicated extents.
     *
     * @return the same object each time.
     * @throws IllegalStateException if the context was created with {@link Disks} instead of a {@link Replicas.Context}.
     */
    public Replicas replicas() {
        if (replicas == null) {
            throw new IllegalStateException("create the keeper's context with a Replicas.Context instead of Disks");
        }
        return replicas;
    }

    /**
     * Allocates chunks for an extent and saves it in the table. The keeper retries while the server is unreachable or
     * refuses for a transient reason; cancel the future to give up.
     *
     * @param id the extent id. If that extent already exists or is being allocated, it is the result. With another
     *     kind, the future fails.
     * @param kind the space class, size and resiliency.
     * @return a future that completes once the extent is durable in the table. {@link #poll()} completes it, so do not
     *     block the polling thread on it. Without {@link Context#asyncTableChanges}, it is already complete if a
     *     {@link Context#prefetch prefetched} placement was in stock. It fails with a {@link StowageException} if
     *     retrying cannot help or a disk already has the id, or with the table's exception if the extent cannot be saved.
     */
    public CompletableFuture<Extent> allocate(final long id, final ExtentKind kind) {
        return allocate(id, ExtentPolicy.of(kind));
    }

    /**
     * Allocates an extent like {@link #allocate(long, ExtentKind)}, with a replica on the policy's node and the majority
     * of its segments in the policy's zone, as far as they have free space. With two kinds, the extent gets the
     * PERFORMANCE kind, or the CAPACITY kind if that tier refuses it.
     *
     * @param id the extent id.
     * @param policy the one that {@link ExtentTable#policy} will return for the extent.
     * @return a future that completes once the extent is durable in the table.
     * @throws IllegalArgumentException if the policy names no kind.
     */
    public CompletableFuture<Extent> allocate(final long id, final ExtentPolicy policy) {
        requireExclusiveUse();
        if (interceptor != null) {
            interceptor.onAllocate(id);
        }
        return keeper.allocate(id, requireKind(policy), clock.nanoTime());
    }

    /**
     * Starts reserving chunks and space in advance for a policy's extents, before the first allocation, for example
     * when a volume is attached. Does nothing unless {@link Context#prefetch} has enabled prefetching.
     *
     * @param policy the policy of the future extents.
     * @throws IllegalArgumentException if the policy names no kind.
     */
    public void prefetch(final ExtentPolicy policy) {
        keeper.prefetch(requireKind(policy), clock.nanoTime());
    }

    /**
     * Keeps enough prefetched placements (chunks and space reserved in advance) to allocate throughout a server outage,
     * however long the policy stays unused. The {@link Context#prefetch limits} and the server's limit on prefetched
     * space still apply; {@link #stocks()} shows whether they suffice. Replaces an earlier request for an equal policy.
     *
     * @param policy the policy of the future extents.
     * @param extentsPerSecond the peak allocation rate of all volumes with this policy; 0 withdraws the request.
     * @param outage the length of the outage.
     * @throws IllegalArgumentException if the policy names no kind, the rate is not finite, or the rate or length is
     *     negative.
     */
    public void prefetch(final ExtentPolicy policy, final double extentsPerSecond, final Duration outage) {
        keeper.prefetch(requireKind(policy), Stock.extentsForOutage(extentsPerSecond, outage), clock.nanoTime());
    }

    private static ExtentPolicy requireKind(final ExtentPolicy policy) {
        if (policy.performance() == null && policy.capacity() == null) {
            throw new IllegalArgumentException("a new extent needs a kind, but the policy names none");
        }
        return policy;
    }

    /**
     * Records a read, a write or a lease renewal. Accesses decide which extents move down to the CAPACITY tier and
     * which move up to PERFORMANCE. They are kept in memory: after a restart, every extent counts as just used.
     *
     * @param id the extent id.
     */
    public void touch(final long id) {
        keeper.touch(id, clock.nanoTime());
    }

    /**
     * Makes the keeper read an extent's policy in an upcoming poll, without waiting for the next scan of all policies.
     *
     * @param id the extent id.
     */
    public void policyChanged(final long id) {
        keeper.policyChanged(id);
    }

    /**
     * Asks the server which of an extent's current chunks should own its lease, that is, serve its I/O.
     *
     * @param id the extent id.
     * @return a future that {@link #poll()} completes with the chunks, best first; with none for an unknown extent. It
     *     fails with a {@link StowageException} if the server is unreachable.
     */
    public CompletableFuture<List<Chunk>> leaseOwners(final long id) {
        return keeper.leaseOwners(protocol, id, clock.nanoTime());
    }

    /**
     * Removes an extent from the table and releases its space, or cancels its pending allocation. Its segments are
     * deleted from the disks once {@link ExtentTable#wasDeleted} returns true for it.
     *
     * @param id the extent id; an unknown id is not an error.
     * @throws IOException if the table fails; call this method again. If the table threw an unchecked exception, the
     *     removal may have taken effect. Also thrown, without a change, if an
     *     {@link Context#asyncTableChanges asynchronous change} of the extent is pending, or while {@link Replicas} holds
     *     writes for a predecessor.
     */
    public void delete(final long id) throws IOException {
        keeper.delete(protocol, id, clock.nanoTime());
    }

    /**
     * Deletes an extent like {@link #delete}, after its pending changes. With {@link Context#asyncTableChanges}, it does
     * not wait for the table. The extent keeps its space and its segments until the removal is durable.
     *
     * @param id the extent id; an unknown id is not an error.
     * @return a future that succeeds once the removal is durable. {@link #poll()} completes it, unless the outcome is
     *     known at once. It fails with an {@link IOException} if the table fails, too many changes are waiting, or the
     *     keeper stops or is closed. The removal may then have taken effect. Cancelling it does not stop the change.
     */
    public CompletableFuture<Void> deleteAsync(final long id) {
        requireExclusiveUse();
        return keeper.deleteAsync(protocol, id, clock.nanoTime());
    }

    /**
     * Marks a segment as stale because it missed a write or cannot be read. The mark is in the table when this method
     * returns; do not acknowledge the write before that. The segment is rebuilt in place, or on another chunk if its
     * own does not come back.
     *
     * @param id the extent id.
     * @param chunk the id of the segment's chunk.
     * @return true if the segment is stale now or does not exist; false if too few readable segments would remain: the
     *     segment stays current, and the write has failed.
     * @throws IOException if the table fails; call this method again. If the table threw an unchecked exception, the
     *     mark may have been saved. Also thrown, without a change, if an
     *     {@link Context#asyncTableChanges asynchronous change} of the extent is pending.
     */
    public boolean markStale(final long id, final int chunk) throws IOException {
        return keeper.markStale(id, chunk, clock.nanoTime());
    }

    /**
     * Marks a segment as stale like {@link #markStale}, after the extent's pending changes. With
     * {@link Context#asyncTableChanges}, it does not wait for the table. Keep the write open, and do not acknowledge it,
     * until the future has completed. The table shows the segment as current until then.
     *
     * @param id the extent id.
     * @param chunk the id of the segment's chunk.
     * @return a future with the result of {@link #markStale}, which is true only once the mark is durable. It completes
     *     and fails like that of {@link #deleteAsync}. Equal marks that wait for their turn share one future.
     */
    public CompletableFuture<Boolean> markStaleAsync(final long id, final int chunk) {
        return keeper.markStaleAsync(id, chunk, clock.nanoTime());
    }

    /**
     * Begins a write, unless it must wait for a copy. Read the extent from the table after this call, and always close
     * the result. Several writes to an extent may be open, also across polls.
     *
     * <p>During a copy {@link Copy#inBlocks in blocks}, writes wait only for its final step, and briefly if they outpace
     * it. During any other copy they wait until it ends. They also wait for the startup, and after a gap of two seconds
     * between polls for the server to confirm that this keeper was not replaced, but at most five seconds.
     *
     * <p>With {@link Context#asyncTableChanges}, a copy ends when its result is durable. Writes also wait while the
     * extent's allocation, removal or salvage is pending, or a correction of its generation. They do not wait for a
     * pending stale mark.
     *
     * @param id the extent id.
     * @param offset the position in the extent, not in a shard.
     * @param length the number of bytes.
     * @return the open write, or null if it must wait: try again after a {@link #poll()}. Do not keep another write open
     *     until this one is admitted, because a copy may be waiting for it.
     * @throws IllegalArgumentException if the offset or length is negative.
     * @throws StowageException if the keeper is closed or {@link #isStopped stopped}.
     */
    public @Nullable ExtentWrite tryWrite(final long id, final long offset, final long length) {
        return keeper.tryWrite(id, offset, length);
    }

    /** {@return a new {@link Disks#usesFencing fencing} token, for a read or another request of the application's own} */
    public FencingToken fencingToken() {
        return keeper.fencingToken();
    }

    /**
     * Returns whether an extent is being copied, or is changing its tier or space class, in which case writes that do
     * not use {@link #tryWrite} must wait.
     *
     * @param id the extent id.
     * @return true from the call of {@link Disks#copy} or {@link TieredDisks#convert} until its result is saved in the
     *     table or discarded, while the outcome of a save that threw an unchecked exception is not known, and while
     *     writes must wait for an {@link Context#asyncTableChanges asynchronous change}.
     */
    public boolean isCopying(final long id) {
        return keeper.isCopying(id);
    }

    /**
     * Explains why an extent is waiting: lists its repairs and its conversion, each with its state and the reason for it.
     * It reads the table, so it is meant for diagnosis and not for the data path.
     *
     * @param id the extent id.
     * @return the repairs, a running one first, and then the conversion; empty if there is nothing to do. Work that has
     *     no attempt yet is left out while the keeper is starting or the table fails. So is a move for balance, spread
     *     or locality until its copy starts.
     */
    public List<JobStatus> jobs(final long id) {
        return keeper.jobs(id);
    }

    /**
     * Looks up a chunk. While the server is unreachable, the last known state is returned.
     *
     * @param id the chunk id.
     * @return the chunk's address and state, or null if it is unknown.
     */
    public @Nullable Chunk chunk(final int id) {
        return keeper.chunk(id);
    }

    /**
     * Looks up the node, zone and pool of a chunk.
     *
     * @param chunk the chunk id.
     * @return their ids, or null if the chunk is unknown.
     */
    public @Nullable Location location(final int chunk) {
        return keeper.location(chunk);
    }

    /**
     * {@return whether the keeper has a session, has loaded the list of chunks, and has compared the disks with the table
     * or {@link Context#startupWaitNs waited long enough} for them}
     */
    public boolean isReady() {
        return client.isReady() && keeper.isReady();
    }

    /**
     * {@return whether the server has refused this keeper permanently, for example because another process took over
     * its id; if so, stop writing. The keeper no longer changes the table, so {@link #markStale} and {@link #delete}
     * fail}
     */
    public boolean isStopped() {
        return client.state() == ExtentState.STOPPED;
    }

    /**
     * {@return the number of {@link Context#asyncTableChanges asynchronous changes} whose outcome is not known yet} It
     * includes the keeper's own, and the deletions, stale marks and salvages that wait for their turn.
     */
    public int pendingTableChanges() {
        return keeper.pendingTableChanges();
    }

    /** {@return counts of outstanding work and unresolved problems} */
    public KeeperStatus status() {
        return keeper.status();
    }

    /**
     * Lists the extents that cannot be read or rebuilt, because too many of their segments are missing from their disks,
     * are on lost chunks, or differ. Reads the table for each extent that awaits a repair.
     *
     * @return the extent ids in ascending order.
     */
    public List<Long> lostExtents() {
        return keeper.lostExtents();
    }

    /**
     * Makes a {@link #lostExtents lost} extent readable again from its stale segments, <b>which may lack acknowledged
     * writes</b>. The segments with the highest listed generation that enough of them share become current, and the
     * others stale. Call it only if the lost disks will not return. If a {@link TableRebuild} has found only
     * generation 0, the extent becomes unwritten.
     *
     * @param id the extent id.
     * @return false if nothing changed: the extent is not lost, is being written or copied, has too few such segments,
     *     or has a chunk that is neither lost nor listed. Leftovers that the table does not refer to are not used.
     * @throws IOException if the table fails; call this method again. Also thrown, without a change, if an
     *     {@link Context#asyncTableChanges asynchronous change} of the extent is pending.
     */
    public boolean salvage(final long id) throws IOException {
        return keeper.salvage(id, clock.nanoTime());
    }

    /**
     * Salvages an extent like {@link #salvage}, after its pending changes. With {@link Context#asyncTableChanges}, it does
     * not wait for the table.
     *
     * @param id the extent id.
     * @return a future with the result of {@link #salvage}, which is true only once the change is durable. It completes
     *     and fails like that of {@link #deleteAsync}.
     */
    public CompletableFuture<Boolean> salvageAsync(final long id) {
        return keeper.salvageAsync(id, clock.nanoTime());
    }

    /** {@return the ids of the extents that have a stale segment, in ascending order} */
    public List<Long> staleExtents() {
        return keeper.staleExtents();
    }

    /** {@return the extent ids of the segments on the disks that the table cannot account for, in ascending order} */
    public List<Long> unknownExtents() {
        return keeper.unknownExtents();
    }

    /** {@return the totals of allocations and copies} Unlike the other methods, any thread may call this one. */
    public KeeperCounters counters() {
        return keeper.counters();
    }

    /**
     * {@return the number and size of the placements reserved in advance, and how many allocations did or did not find
     * one}
     */
    public PrefetchStatus prefetchStatus() {
        return keeper.prefetchStatus();
    }

    /**
     * {@return the current and target number of placements reserved in advance, for each extent kind, node and zone}
     */
    public List<StockStatus> stocks() {
        return keeper.stocks();
    }

    /**
     * {@return counts of pending, completed and refused changes of tier or space class, and of extents with a replica
     * on the node that uses them}
     */
    public PolicyStatus policyStatus() {
        return keeper.policyStatus();
    }

    /**
     * Closes the session. It first polls for up to ten seconds, until the {@link Replicas#write writes} that were called have
     * ended. Copies in progress are not saved in the table; they are repeated after the next start. A
     * connected keeper first releases its prefetched placements and records the table's last changes with the server, and
     * waits up to two seconds for each. A pending allocation completes if its extent is already saved, and otherwise fails.
     * {@link Context#asyncTableChanges Asynchronous changes} that the table does not finish in that time fail, but may
     * still be stored. A new keeper refuses the same table object until they have ended.
     */
    @Override
    public void close() {
        try {
            finishWrites();
            releaseStock();
            recordTable();
        } finally {
            client.close();
            keeper.close();
        }
    }

    private void finishWrites() {
        final long startNs = clock.nanoTime();
        // A test may have stopped the session's clock, or may run it much faster.
        final long endNs = System.nanoTime() + WRITES_TIMEOUT_NS;
        // A callback that closes the keeper must not poll it.
        while (pollingThread == null
                && !client.isClosed()
                && keeper.hasUnansweredWrites()
                && clock.nanoTime() - startNs < WRITES_TIMEOUT_NS
                && System.nanoTime() - endNs < 0) {
            idleStrategy.idle(poll());
        }
    }

    private void recordTable() {
        final long endNs = System.nanoTime() + RELEASE_TIMEOUT_NS;
        while (!client.isClosed() && client.isReady() && keeper.recordTable() && System.nanoTime() - endNs < 0) {
            idleStrategy.idle(client.poll());
        }
    }

    private void releaseStock() {
        if (client.isClosed() || !client.isReady() || !keeper.releaseStock()) {
            return;
        }
        protocol.reportSpace();
        // Not the session's clock, which a test may have stopped.
        final long endNs = System.nanoTime() + RELEASE_TIMEOUT_NS;
        while (client.isReady() && protocol.isReporting() && System.nanoTime() - endNs < 0) {
            idleStrategy.idle(client.poll());
            if (keeper.prefetchStatus().extents() > 0) {
                // A request for more prefetched placements was in flight, so release those too.
                keeper.releaseStock();
                protocol.reportSpace();
            }
        }
    }

    /** Configuration of an {@link ExtentKeeper}, with fluent setters. Use each context for one keeper only. */
    public static final class Context {
        private final SessionContext session;
        private final ExtentTable table;
        private final @Nullable Disks disks;
        private final Replicas.@Nullable Context replicas;
        private final KeeperSettings options = new KeeperSettings();
        private ExtentSettings settings = new ExtentSettings();
        private Safeguards safeguards = Safeguards.MISSING;
        private @Nullable Boolean adaptsCopies;

        /**
         * Creates a context for a keeper that also {@link ExtentKeeper#replicas reads and writes replicas}.
         *
         * @param session the connection settings, including the extent manager's sender id and incarnation.
         * @param table the extent table, as the previous run left it. It must store an {@link TableIdentity identity}.
         * @param replicas access to the storage daemons, and the settings for reads and writes.
         */
        public Context(final SessionContext session, final ExtentTable table, final Replicas.Context replicas) {
            this.session = session;
            this.table = table;
            this.replicas = Objects.requireNonNull(replicas);
            disks = null;
            options.hasAsyncTableChanges = true;
            options.maxPrefetchedExtents = KeeperSettings.DEFAULT_STOCK_EXTENTS;
            options.maxPrefetchedBytes = KeeperSettings.DEFAULT_STOCK_BYTES;
        }

        /**
         * Creates a context for an application that has its own data path. The server refuses a new extent manager
         * unless the table has an {@link TableIdentity identity} and the disks {@link Disks#usesFencing use fencing}, or
         * it declares {@link #withoutTableIdentity} or {@link #withoutFencing}.
         *
         * @param session the connection settings, including the extent manager's sender id and incarnation.
         * @param table the extent table, as the previous run left it.
         * @param disks access to the storage daemons.
         */
        public Context(final SessionContext session, final ExtentTable table, final Disks disks) {
            this.session = session;
            this.table = table;
            this.disks = disks;
            replicas = null;
        }

        /**
         * Declares that the disks deliberately do not {@link Disks#usesFencing use fencing}. A replaced process, or a
         * request that has timed out, can then overwrite newer data.
         *
         * @return this context.
         */
        public Context withoutFencing() {
            safeguards = safeguards.withoutFencing();
            return this;
        }

        /**
         * Declares that the table deliberately has no {@link TableIdentity identity}. The server then accepts an old,
         * empty or foreign table. Fencing needs an identity, so this implies {@link #withoutFencing}.
         *
         * @return this context.
         */
        public Context withoutTableIdentity() {
            safeguards = Safeguards.WAIVED;
            return this;
        }

        /**
         * Sets the intervals, timeouts and size limits of requests and reports.
         *
         * @param values the settings; the defaults are those of {@link ExtentSettings}.
         * @return this context.
         */
        public Context settings(final ExtentSettings values) {
            settings = values;
            return this;
        }

        /**
         * Sets the limits of prefetching. By default, they are 16 extents and 16 GiB with {@link Replicas}, and 0 otherwise.
         * The keeper holds a stock of reserved placements for each
         * extent kind, attached node and preferred zone in use. {@link ExtentKeeper#allocate} takes from it without a
         * round trip, even while the server is unreachable.
         *
         * <p>A stock covers about 20 seconds of recent demand, with a minimum of 64 extents for an hour after its last
         * use. It shrinks to nothing as the pool fills.
         *
         * @param maxExtents the limit for all stocks together; 0 disables prefetching.
         * @param maxBytes the limit for the nominal size of all their segments; 0 disables prefetching.
         * @return this context.
         */
        public Context prefetch(final int maxExtents, final long maxBytes) {
            if (maxExtents < 0 || maxBytes < 0) {
                throw new IllegalArgumentException("the prefetch limits must not be negative, found " + maxExtents
                        + " extents and " + maxBytes + " bytes");
            }
            options.maxPrefetchedExtents = maxExtents;
            options.maxPrefetchedBytes = maxBytes;
            return this;
        }

        /**
         * Sets whether the keeper uses the table's asynchronous methods, so that its thread does not wait for the table.
         * The table must implement them, as the SQLite and PostgreSQL tables do. Even a prefetched allocation then
         * completes in a later {@link ExtentKeeper#poll()}.
         *
         * <p>Use {@link ExtentKeeper#deleteAsync}, {@link ExtentKeeper#markStaleAsync} and
         * {@link ExtentKeeper#salvageAsync} with it. The blocking forms still wait for the table, and they fail while
         * another change of the same extent is pending. Every write must use {@link ExtentKeeper#tryWrite}, or wait while
         * {@link ExtentKeeper#isCopying} is true.
         *
         * @param isAsync by default, true with {@link Replicas}, and false otherwise.
         * @return this context.
         */
        public Context asyncTableChanges(final boolean isAsync) {
            options.hasAsyncTableChanges = isAsync;
            return this;
        }

        /**
         * Sets how many of the application's {@link #asyncTableChanges asynchronous changes} may be pending in the table.
         * Further ones wait in the keeper. So that bulk work does not delay writes, allocations take at most half of
         * these places and at most 256. Deletions and salvages together take at most a quarter, and at most 64.
         *
         * <p>A stale mark fails if as many marks are waiting as this limit. A deletion or salvage fails if twice as many
         * of those are waiting or pending. The keeper's own changes are counted separately.
         *
         * @param changes the limit; 4,096 by default.
         * @return this context.
         */
        public Context maxPendingTableChanges(final int changes) {
            if (changes < 1) {
                throw new IllegalArgumentException(
                        "the number of pending table changes must be at least 1, found " + changes);
            }
            options.maxPendingTableChanges = changes;
            return this;
        }

        /**
         * Sets how often each disk is reconciled with the table when no event calls for it sooner.
         *
         * @param intervalNs the interval in nanoseconds; ten minutes by default.
         * @return this context.
         */
        public Context compareIntervalNs(final long intervalNs) {
            options.compareIntervalNs = requirePositive(intervalNs);
            return this;
        }

        /**
         * Sets how long allocations, writes and repairs wait at startup for the first listings of the disks. Disks that
         * have not answered by then are reported.
         *
         * @param waitNs the limit in nanoseconds; ten seconds by default.
         * @return this context.
         */
        public Context startupWaitNs(final long waitNs) {
            options.startupWaitNs = requirePositive(waitNs);
            return this;
        }

        /**
         * Sets the maximum number of concurrent {@link Disks#copy} calls, and separately that of {@link TieredDisks#convert} calls. A queued copy holds no slot and does not
         * block writes. A copy that hangs does not count: after 30 s without a finished step. One without steps gets
         * four times as long as the slowest copy so far, from 30 s to 5 min.
         *
         * <p>With {@link #adaptiveCopies}, this is the most that the keeper may choose. Set it to bound the memory of
         * your own copies that pass through this process: each holds up to four blocks, or whatever it reads without
         * {@link Copy#inBlocks}.
         *
         * @param copies the limit; 16 by default, or 16,384 with adaptive copies.
         * @return this context.
         */
        public Context maxCopies(final int copies) {
            if (copies < 1) {
                throw new IllegalArgumentException(
                        "the number of concurrent copies must be at least 1, found " + copies);
            }
            options.maxCopies = copies;
            options.maxAdaptiveCopies = copies;
            return this;
        }

        /**
         * Sets whether the keeper finds the number of concurrent {@link Disks#copy} calls itself. It begins with 16, and
         * raises the number while that raises the throughput. It lowers it when copies slow down or fail. The server's
         * slots and {@link #maxCopies} remain the upper limits. At most 16 conversions run at once.
         *
         * @param isAdaptive by default, true if {@link Replicas} makes all copies. Your own copies should use it too, because
         *     16 of them leave most disks idle.
         * @return this context.
         */
        public Context adaptiveCopies(final boolean isAdaptive) {
            adaptsCopies = isAdaptive;
            return this;
        }

        /**
         * Sets whether the keeper moves segments from full chunks to empty ones when the server asks. Drains, spread
         * repair and locality moves run regardless.
         *
         * @param takesPart true by default.
         * @return this context.
         */
        public Context balance(final boolean takesPart) {
            options.balances = takesPart;
            return this;
        }

        /**
         * Sets whether existing extents get the replica count of their {@link ExtentTable#policy policy}. An added replica is
         * stale until it has been copied. <b>A lower count deletes replicas.</b>
         *
         * @param applies false by default: a different count is only reported, as is a different erasure code.
         * @return this context.
         */
        public Context applyReplicaCounts(final boolean applies) {
            options.appliesReplicaCounts = applies;
            return this;
        }

        /**
         * Sets an optional listener for chunk changes. Repairs do not depend on it.
         *
         * @param listener called for every chunk at startup, then for each chunk that is new, has restarted, or has
         *     changed its state or address.
         * @return this context.
         */
        public Context chunkListener(final Consumer<Chunk> listener) {
            options.chunkListener = listener;
            return this;
        }

        /**
         * Sets an optional listener for the log positions of allocations. Each prefetched placement then needs 12 more
         * bytes of memory.
         *
         * @param listener called for each new extent, once it is durable.
         * @return this context.
         */
        public Context grantListener(final GrantListener listener) {
            options.grantListener = listener;
            return this;
        }

        /**
         * Sets an optional listener for hints on which chunks should own leases (serve the I/O of extents).
         *
         * @param listener called when a chunk should give up its leases, or may own leases again.
         * @return this context.
         */
        public Context leaseHintListener(final LeaseHintListener listener) {
            options.leaseHintListener = listener;
            return this;
        }

        /**
         * Sets an optional listener for the capabilities that all chunks have, and that may therefore be used.
         *
         * @param listener called with the bit mask of the enabled capabilities whenever it changes, also after connecting.
         * @return this context.
         */
        public Context chunkCapabilityListener(final LongConsumer listener) {
            options.chunkCapabilityListener = listener;
            return this;
        }

        /**
         * Sets how many further segments an extent must be able to lose while a stale segment waits for its
         * unresponsive chunk. With fewer, the segment is rebuilt on another chunk immediately.
         *
         * @param segments the minimum; 1 by default.
         * @return this context.
         */
        public Context minRedundancy(final int segments) {
            if (segments < 0) {
                throw new IllegalArgumentException("the minimum redundancy must not be negative, found " + segments);
            }
            options.minRedundancy = segments;
            return this;
        }

        /**
         * Sets how often the keeper reads the {@link ExtentTable#policy policies} of all extents.
         *
         * @param intervalNs the interval in nanoseconds; one minute by default.
         * @return this context.
         */
        public Context policyScanIntervalNs(final long intervalNs) {
            options.policyScanIntervalNs = requirePositive(intervalNs);
            return this;
        }

        /**
         * Sets how long an extent must be idle before it moves down to the CAPACITY tier. The server sets a pool's mode
         * to SLOW, NORMAL or FAST as its PERFORMANCE tier fills; in FAST, extents move however recently they were used.
         *
         * @param slowNs the idle time in the mode SLOW, in nanoseconds; 60 minutes by default.
         * @param normalNs the idle time in the mode NORMAL, which must not be longer; 30 minutes by default.
         * @return this context.
         */
        public Context sinkAfterIdleNs(final long slowNs, final long normalNs) {
            if (requirePositive(normalNs) > slowNs) {
                throw new IllegalArgumentException(
                        "the idle time of the mode NORMAL must not exceed that of SLOW, found " + normalNs + " ns and "
                                + slowNs + " ns");
            }
            options.slowIdleNs = slowNs;
            options.normalIdleNs = normalNs;
            return this;
        }

        /**
         * Sets the time window for detecting hot extents. An extent may move up to the PERFORMANCE tier after an access
         * in each of three successive windows.
         *
         * @param windowNs the length in nanoseconds; ten minutes by default.
         * @return this context.
         */
        public Context elevationWindowNs(final long windowNs) {
            options.elevationWindowNs = requirePositive(windowNs);
            return this;
        }

        /**
         * Sets how long a volume must stay attached to a node before a replica of each of its extents is moved there. A
         * restart of the keeper begins this time again.
         *
         * @param delayNs the delay in nanoseconds; ten minutes by default.
         * @return this context.
         */
        public Context attachmentDelayNs(final long delayNs) {
            if (delayNs < 0) {
                throw new IllegalArgumentException("a delay must not be negative, found " + delayNs + " ns");
            }
            options.attachmentDelayNs = delayNs;
            return this;
        }

        private static long requirePositive(final long intervalNs) {
            if (intervalNs <= 0) {
                throw new IllegalArgumentException("an interval must be positive, found " + intervalNs + " ns");
            }
            return intervalNs;
        }
    }
}
