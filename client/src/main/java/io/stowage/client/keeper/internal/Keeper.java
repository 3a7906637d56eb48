package io.stowage.client.keeper.internal;

import io.stowage.client.StowageException;
import io.stowage.client.keeper.Chunk;
import io.stowage.client.keeper.Disks;
import io.stowage.client.keeper.Extent;
import io.stowage.client.keeper.ExtentPolicy;
import io.stowage.client.keeper.ExtentTable;
import io.stowage.client.keeper.ExtentWrite;
import io.stowage.client.keeper.FencingToken;
import io.stowage.client.keeper.JobStatus;
import io.stowage.client.keeper.KeeperCounters;
import io.stowage.client.keeper.KeeperStatus;
import io.stowage.client.keeper.Location;
import io.stowage.client.keeper.PolicyStatus;
import io.stowage.client.keeper.PrefetchStatus;
import io.stowage.client.keeper.ShardWrite;
import io.stowage.client.keeper.StockStatus;
import io.stowage.client.keeper.internal.basics.KeeperSettings;
import io.stowage.client.keeper.internal.calls.TableUnavailableException;
import io.stowage.client.keeper.internal.replicas.ReplicaLink;
import io.stowage.client.space.ExtentLedger;
import io.stowage.client.space.internal.ManagerProtocol;
import io.stowage.client.space.internal.Safeguards;
import java.io.IOException;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.agrona.ErrorHandler;
import org.jspecify.annotations.Nullable;

/**
 * The logic of an {@code ExtentKeeper}, without a session or a clock, so that the simulator can run it. It passes the
 * application's calls to the keeper's components, and is polled after the protocol.
 */
@SuppressWarnings("doclint:missing")
public final class Keeper {
    private final KeeperParts parts;
    private final KeeperLoop loop;
    private final ServerEvents events;

    /** Creates a keeper for an application that has its own data path. */
    public Keeper(
            final ExtentTable extentTable,
            final Disks daemons,
            final KeeperSettings settings,
            final ErrorHandler errors) {
        this(extentTable, daemons, null, settings, errors);
    }

    /**
     * Creates a keeper.
     *
     * @param link if not null, the keeper reads and writes replicas, and {@code daemons} are its disks.
     */
    public Keeper(
            final ExtentTable extentTable,
            final Disks daemons,
            final @Nullable ReplicaLink link,
            final KeeperSettings settings,
            final ErrorHandler errors) {
        parts = new KeeperParts(extentTable, daemons, link, settings, errors);
        if (link != null) {
            parts.accounting.index().writeQuorum(link.writeQuorum());
        }
        loop = new KeeperLoop(parts);
        events = new ServerEvents(parts);
    }

    /** Returns what to state to the server, given the application's waivers. */
    public Safeguards safeguards(final Safeguards declared) {
        return declared.found(parts.proof.hasIdentity(), parts.fencing.isUsed());
    }

    /** Returns the listener to give to the protocol. */
    public ServerEvents events() {
        return events;
    }

    public ExtentLedger ledger() {
        return parts.accounting.ledger();
    }

    /** Binds this keeper to its protocol. Must be called before the first poll. */
    public void attach(final ManagerProtocol protocol) {
        parts.accounting.attach(protocol);
        protocol.chunkListing().subscribe(parts.spread);
        parts.obstacles.attach(protocol);
        protocol.reportSpread(parts.accounting.index(), parts.listings::isVerified);
        protocol.balance(parts.optionalMoves);
        parts.repairJobs.attach(protocol);
        protocol.takeMoves(parts.settings.balances);
        protocol.repositions().maxRunning(parts.pace.limit());
    }

    public int poll(final ManagerProtocol protocol, final long nowNs) {
        return loop.poll(protocol, nowNs);
    }

    // Calls from the application

    public CompletableFuture<Extent> allocate(final long id, final ExtentPolicy policy, final long nowNs) {
        return parts.allocations.allocate(id, policy, nowNs);
    }

    public void prefetch(final ExtentPolicy policy, final long nowNs) {
        parts.prefetcher.warmUp(policy, nowNs);
    }

    public void prefetch(final ExtentPolicy policy, final int extents, final long nowNs) {
        parts.prefetcher.keepAtLeast(policy, extents, nowNs);
    }

    public List<StockStatus> stocks() {
        return parts.prefetcher.stocks();
    }

    public PrefetchStatus prefetchStatus() {
        return parts.prefetcher.status();
    }

    public void touch(final long id, final long nowNs) {
        if (parts.policyScan.hasPolicies() && parts.tiering.touch(id, nowNs)) {
            parts.policyScan.review(id);
        }
    }

    public void policyChanged(final long id) {
        parts.policyScan.review(id);
    }

    public CompletableFuture<List<Chunk>> leaseOwners(final ManagerProtocol protocol, final long id, final long nowNs) {
        try {
            final Extent extent = parts.accounting.extent(id);
            return extent == null
                    ? CompletableFuture.completedFuture(List.of())
                    : parts.leaseOwners.find(
                            protocol,
                            extent,
                            parts.policies.policyOrNone(extent).attachedNode(),
                            nowNs);
        } catch (final TableUnavailableException unavailable) {
            return CompletableFuture.failedFuture(Objects.requireNonNull(unavailable.getCause()));
        }
    }

    public void delete(final ManagerProtocol protocol, final long id, final long nowNs) throws IOException {
        parts.changes.delete(protocol, id, nowNs);
    }

    public CompletableFuture<Void> deleteAsync(final ManagerProtocol protocol, final long id, final long nowNs) {
        return parts.changes.deleteAsync(protocol, id, nowNs);
    }

    public boolean markStale(final long id, final int chunk, final long nowNs) throws IOException {
        return parts.changes.markStale(id, chunk, nowNs);
    }

    public CompletableFuture<Boolean> markStaleAsync(final long id, final int chunk, final long nowNs) {
        return parts.changes.markStaleAsync(id, chunk, nowNs);
    }

    public boolean salvage(final long id, final long nowNs) throws IOException {
        return parts.changes.salvage(id, nowNs);
    }

    public CompletableFuture<Boolean> salvageAsync(final long id, final long nowNs) {
        return parts.changes.salvageAsync(id, nowNs);
    }

    public @Nullable ExtentWrite tryWrite(final long id, final long offset, final long length) {
        return parts.writes.tryWrite(id, offset, length);
    }

    public CompletableFuture<byte[]> read(final long id, final long offset, final int length) {
        touch(id, parts.polledAtNs);
        return Objects.requireNonNull(parts.replicas).read(id, offset, length);
    }

    public CompletableFuture<Void> write(final long id, final long offset, final byte[] data) {
        touch(id, parts.polledAtNs);
        return Objects.requireNonNull(parts.replicas).write(id, offset, data);
    }

    public CompletableFuture<Void> discard(final long id, final long offset, final long length) {
        return Objects.requireNonNull(parts.replicas).discard(id, offset, length);
    }

    public CompletableFuture<ShardWrite> beginShardWrite(final long id, final long offset, final long length) {
        touch(id, parts.polledAtNs);
        return Objects.requireNonNull(parts.replicas).beginShardWrite(id, offset, length);
    }

    public boolean hasUnansweredWrites() {
        return parts.replicas != null && parts.replicas.hasUnansweredWrites();
    }

    public FencingToken fencingToken() {
        return parts.fencing.next();
    }

    public boolean isCopying(final long id) {
        return parts.writes.holdsUndeclaredWrites(id);
    }

    public List<JobStatus> jobs(final long id) {
        try {
            return jobs(id, parts.isReady() ? parts.accounting.extent(id) : null);
        } catch (final TableUnavailableException ignored) {
            return jobs(id, null);
        }
    }

    private List<JobStatus> jobs(final long id, final @Nullable Extent extent) {
        return Stream.concat(
                        parts.repairs.status(id, extent).stream(),
                        Stream.ofNullable(parts.conversions.status(id, extent, parts.polledAtNs)))
                .toList();
    }

    public boolean knowsChunks() {
        return parts.knowsChunks();
    }

    public boolean isReady() {
        return parts.isReady();
    }

    public @Nullable Chunk chunk(final int id) {
        return parts.chunks.get(id);
    }

    public @Nullable Location location(final int chunk) {
        return parts.chunks.location(chunk);
    }

    public PolicyStatus policyStatus() {
        return parts.tiering.status(parts.attachments.attached(), parts.attachments.local());
    }

    public KeeperCounters counters() {
        return parts.publicCounters;
    }

    public int pendingTableChanges() {
        return parts.table.asyncChanges() + parts.requests.waitingCount();
    }

    public KeeperStatus status() {
        return parts.findings.status();
    }

    public List<Long> lostExtents() {
        return parts.findings.lostExtents();
    }

    public List<Long> staleExtents() {
        return parts.accounting.staleExtents().stream().sorted().toList();
    }

    public List<Long> unknownExtents() {
        return parts.listings.unexplainedExtents().sorted().toList();
    }

    /**
     * Collects the table's pending changes and records the last ones with the server, before closing. Returns true while
     * it waits for either.
     */
    public boolean recordTable() {
        if (parts.table.isAsync()) {
            parts.table.poll(parts.polledAtNs);
            parts.requests.poll();
            parts.allocations.runCompletions();
            if (parts.table.asyncChanges() > 0 || !parts.requests.isIdle()) {
                return true;
            }
        }
        return parts.proof.flush(parts.channel());
    }

    /**
     * Begins to close: fails unsaved and future allocations, and drops all prefetched placements, whose space the next
     * space report releases. Returns true if any stock of such placements existed, even an empty one.
     */
    public boolean releaseStock() {
        parts.allocations.stop(closed(), true);
        final boolean hasStock = parts.prefetcher.isUsed();
        parts.prefetcher.dropAll();
        return hasStock;
    }

    private static StowageException closed() {
        return new StowageException("the keeper is closed");
    }

    public void close() {
        parts.allocations.stop(closed(), false);
        parts.writes.stop(closed());
        parts.table.close();
        parts.requests.stop(closed());
        parts.requests.poll();
        parts.allocations.runCompletions();
        parts.leaseOwners.close();
        if (parts.replicas != null) {
            parts.replicas.close(closed());
        }
    }
}
