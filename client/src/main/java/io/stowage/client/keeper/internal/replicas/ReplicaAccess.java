package io.stowage.client.keeper.internal.replicas;

import io.stowage.client.keeper.Chunk;
import io.stowage.client.keeper.Extent;
import io.stowage.client.keeper.ExtentWrite;
import io.stowage.client.keeper.FencingToken;
import io.stowage.client.keeper.KeeperCounter;
import io.stowage.client.keeper.SegmentReply;
import io.stowage.client.keeper.SegmentRequest.Operation;
import io.stowage.client.keeper.internal.basics.Extents;
import io.stowage.client.keeper.internal.calls.CallDispatcher;
import io.stowage.client.keeper.internal.cluster.ChunkMap;
import io.stowage.client.keeper.internal.cluster.Lease;
import io.stowage.client.keeper.internal.listing.Listings;
import io.stowage.client.keeper.internal.repair.AwaitedRebuilds;
import io.stowage.client.keeper.internal.replicas.CallFlow.Sender;
import io.stowage.client.keeper.internal.replicas.CopyWindows.Route;
import io.stowage.client.keeper.internal.safety.EvidenceCollector;
import io.stowage.client.keeper.internal.table.TableAccess;
import io.stowage.client.keeper.internal.trust.Fencing;
import io.stowage.client.keeper.internal.trust.TableProof;
import io.stowage.client.keeper.internal.writes.WriteGate;
import io.stowage.codecs.AdminState;
import io.stowage.codecs.Tier;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.IntPredicate;
import org.agrona.collections.LongHashSet;
import org.jspecify.annotations.Nullable;

/** What a read or write needs from the keeper's other components and from the daemons. */
@SuppressWarnings("doclint:missing")
public final class ReplicaAccess {
    static final String LOST = "it is lost, because no current replica remains";
    static final String HELD = "the keeper holds its requests for a copy, a repair, the table or the server";

    static final String UNCONFIRMED =
            "neither the server nor most disks confirm that this extent manager has not been replaced";
    static final String PREDECESSOR_MAY_READ =
            "an earlier extent manager may still read from disks that this one cannot reach";

    /** Marks a segment stale, like {@code ExtentKeeper.markStaleAsync}. */
    public interface StaleMarks {
        CompletableFuture<Boolean> mark(long extent, int chunk);
    }

    final RangeRepairs rangeRepairs = new RangeRepairs();
    final ThickSpace thickSpace = new ThickSpace(this);
    final ReadLease readLease;
    final DamageLog damage;
    final Quorums quorums;
    final StuckWrites stuckWrites;

    /** The extents whose {@link Recovery} has ended. A lane, and so its recovery, exists only while it has requests. */
    final LongHashSet openExtents = new LongHashSet();

    private final ReadFailures readFailures = new ReadFailures();
    private final ReplicaLink link;
    private final ReadOrder readOrder;
    private final TableAccess table;
    private final ChunkMap chunks;
    private final Lease lease;
    private final Fencing fencing;
    private final TableProof proof;
    private final WriteGate writes;
    private final Listings listings;
    private final EvidenceCollector evidence;
    private final CallDispatcher errors;
    private final StaleMarks marks;

    public ReplicaAccess(
            final ReplicaLink link,
            final ReadOrder readOrder,
            final TableAccess table,
            final ChunkMap chunks,
            final Lease lease,
            final Fencing fencing,
            final TableProof proof,
            final WriteGate writes,
            final Listings listings,
            final EvidenceCollector evidence,
            final CallDispatcher errors,
            final DamageLog damage,
            final AwaitedRebuilds rebuilds,
            final StaleMarks marks) {
        ReplicaLink.requireFencing(fencing.isUsed());
        this.link = link;
        this.readOrder = readOrder;
        this.table = table;
        this.chunks = chunks;
        this.lease = lease;
        this.fencing = fencing;
        this.proof = proof;
        this.writes = writes;
        this.listings = listings;
        this.evidence = evidence;
        this.errors = errors;
        this.damage = damage;
        this.marks = marks;
        readLease = new ReadLease(link.calls, chunks, lease, fencing, listings);
        stuckWrites = new StuckWrites(link.settings);
        quorums = new Quorums(link, chunks, rebuilds, errors);
    }

    // Time and settings

    long runningNs() {
        return link.calls.runningNs();
    }

    long timeoutNs() {
        return link.settings.timeoutNs;
    }

    long replyTimeoutNs() {
        return link.settings.replyTimeoutNs;
    }

    void count(final KeeperCounter counter) {
        link.counters.increment(counter);
    }

    int quorumOf(final Extent extent) {
        return link.settings.quorumOf(extent.kind());
    }

    // The keeper

    /** Returns false at startup, after a pause, and while a disk has shown that a successor may exist. */
    boolean isActive() {
        return lease.admitsWrites() && fencing.isReady();
    }

    /** Returns whether a write must wait for a change of the extent's entry, or for the repair of a range. */
    boolean holdsWrites(final long id) {
        return table.holdsWrites(id) || rangeRepairs.holdsWrites(id);
    }

    boolean isWriting(final long id) {
        return writes.isWriting(id);
    }

    @Nullable
    ExtentWrite tryWrite(final Request<?> request) {
        final ExtentWrite write = writes.tryWrite(request.id, request.offset, request.length);
        if (write == null && writes.isCopying(request.id)) {
            link.calls.copies.hurry(request.id);
        }
        return write;
    }

    List<Integer> readOrder(final @Nullable Extent extent) {
        return readOrder.of(extent);
    }

    boolean isLost(final Extent extent) {
        return evidence.collect(extent).isLost();
    }

    /**
     * Returns whether the disks may have acknowledged data of an extent that the table lacks, or has as unwritten.
     *
     * <p>A first write can end unacknowledged on a replica that is then replaced. That is the explanation if the table is
     * proven, unless there is a whole set of such replicas, as a table that has missed a conversion would find.
     */
    boolean isUnexplained(final long id, final @Nullable Extent extent) {
        final int telling =
                extent != null && proof.isProven() ? extent.segments().size() : 1;
        return listings.unexplainedSegments(id) >= telling;
    }

    long countAlive(final List<Integer> ids) {
        return ids.stream().filter(chunks::isAlive).count();
    }

    /**
     * Returns whether it is known that no current replica has a write of an earlier keeper that the table lacks. Listings
     * cannot show that: they may skip an extent, and what they found is forgotten when a disk stops answering.
     */
    boolean isFreeOfEarlierWrites(final Extent extent) {
        return link.generations.hasIssued(extent.generation());
    }

    long nextGeneration(final Extent extent) {
        final long generation = link.generations.next(fencing.epoch(), extent.generation());
        proof.requireChanges(link.generations.neededChanges());
        return generation;
    }

    /** Lets the keeper find out whether it was replaced, or must continue with a higher epoch. */
    void onFenced(final Answer answer) {
        fencing.onAnswer(answer.reply().epoch());
    }

    long epoch() {
        return fencing.epoch();
    }

    FencingToken nextToken() {
        return fencing.next();
    }

    void onSeen(final long generation) {
        link.onSeen(generation);
    }

    boolean isTableProven() {
        return proof.isProven();
    }

    void report(final String action, final Answer answer) {
        errors.reportThrottled(action, new IOException(answer.describe()));
    }

    // Damage

    CompletableFuture<RangeRepair.Intact> repairRange(
            final long id, final long offset, final int length, final RangeRepair.OnLoss onLoss) {
        return rangeRepairs.repair(new RangeRepair(this, id, offset, length, onLoss));
    }

    /** Returns whether a disk is lost, and an operator does not expect it back. */
    boolean isGivenUp(final int id) {
        final Chunk chunk = chunks.get(id);
        return chunk == null || (chunk.isLost() && chunk.adminState() != AdminState.IN_USE);
    }

    /** Notes the answer that has ended a read, and the failures before it. A chunk that is down is the server's to give up. */
    void onRead(final Extent extent, final Answer success, final List<Answer> failures) {
        readFailures.onRead(extent.id(), success.chunk());
        for (final Answer failure : failures) {
            if (chunks.isAlive(failure.chunk()) && readFailures.onFailed(extent.id(), failure.chunk(), runningNs())) {
                onBehind(extent, failure);
            }
        }
    }

    /** Returns the current replicas, without those that would hold up a repair and the writes behind it. */
    List<Integer> responsiveReplicas(final Extent extent) {
        return extent.currentChunks().stream()
                .filter(chunk -> !link.calls.flow.hasFailedRecently(chunk))
                .toList();
    }

    void onDamaged(final Extent extent, final int chunk, final long offset) {
        damage.add(extent.id(), chunk, runningNs());
        errors.reportThrottled(
                "read a replica of extent " + extent.id() + " at offset " + offset,
                new IOException("the segment on chunk " + chunk + " has a damaged block"));
    }

    /** Writes the intact bytes to a replica, without changing its generation. */
    Answer rewrite(final int chunk, final Extent extent, final long offset, final byte[] intact) {
        final long generation = extent.generation();
        return write(chunk, extent, fencing.next(), new SegmentChange(generation, generation, offset, intact));
    }

    // The table

    @Nullable
    Extent extent(final long id) {
        return table.extent(id);
    }

    @Nullable
    Extent extentToRead(final long id) {
        return table.extentToRead(id);
    }

    CompletableFuture<Boolean> markStale(final long id, final Answer answer) {
        report("use a replica of extent " + id, answer);
        return marks.mark(id, answer.chunk());
    }

    /** Has an outdated or unreadable replica repaired, unless the layout has changed since {@code asked}. Nothing waits for the mark. */
    void onBehind(final Extent asked, final Answer answer) {
        final Extent now = table.extentToRead(asked.id());
        if (now != null && now.kind().equals(asked.kind()) && Extents.isCurrentOn(now, answer.chunk())) {
            final CompletableFuture<?> _ = markStale(asked.id(), answer);
        }
    }

    /**
     * Starts to give the table the generation of a replica that is ahead, as after a restart. The save is durable, because
     * a replica that has not answered may lack that write, and must never be read once this one has been.
     */
    void adopt(final Extent asked, final long generation) {
        final long id = asked.id();
        if (!writes.isWriting(id)
                && !writes.isCopying(id)
                && !table.hasOpenChange(id)
                && table.acceptsOwnChange(0)
                && asked.equals(table.extent(id))) {
            table.saveGenerations(List.of(new TableAccess.Raise(asked, generation)));
        }
    }

    /** Starts to record a write. Returns null if that must wait for another change of the extent. */
    @Nullable
    CompletableFuture<Void> recordWrite(final long id, final long generation) {
        return table.recordWrite(id, generation);
    }

    // The daemons

    Collection<Chunk> chunks() {
        return chunks.all();
    }

    long capacityOf(final int chunk, final Tier tier) {
        return chunks.capacityOf(chunk, tier);
    }

    boolean isLost(final int chunk) {
        return chunks.isLost(chunk);
    }

    boolean isKnown(final int chunk) {
        return chunks.get(chunk) != null;
    }

    boolean isResponsive(final int chunk) {
        return chunks.isAlive(chunk) && !link.calls.flow.hasFailedRecently(chunk);
    }

    boolean isBusy(final int chunk) {
        return link.calls.flow.hasPendingCall(chunk);
    }

    Answer read(final int chunk, final Extent extent, final long offset, final int length) {
        return ask(chunk, disk -> inspect(Sender.USER, Operation.READ, disk, extent, offset, length));
    }

    /** Asks each current replica for its generation. */
    List<Answer> probe(final Extent extent) {
        return extent.currentChunks().stream()
                .map(chunk -> read(chunk, extent, 0, 0))
                .toList();
    }

    Answer verify(final int chunk, final Extent extent, final long offset, final int length) {
        return ask(
                chunk,
                disk -> link.calls.copies.run(
                        extent.id(),
                        disk,
                        List.of(),
                        length,
                        Route.DIRECT,
                        () -> inspect(Sender.KEEPER, Operation.VERIFY, disk, extent, offset, length)));
    }

    private CompletableFuture<SegmentReply> inspect(
            final Sender sender,
            final Operation operation,
            final Chunk disk,
            final Extent extent,
            final long offset,
            final int length) {
        final FencingToken token = new FencingToken(fencing.epoch(), 0);
        return link.calls.read(
                sender, operation, disk, extent.kind().tier(), extent.id(), token, extent.generation(), offset, length);
    }

    Answer write(final int chunk, final Extent extent, final FencingToken token, final SegmentChange change) {
        final Operation update = change.blankBytes() == 0 ? Operation.WRITE : Operation.DISCARD;
        final Operation plain = change.base() == 0 ? Operation.CREATE : update;
        final Operation operation = change.hasRanges() ? Operation.WRITE_RANGES : plain;
        return ask(
                chunk,
                disk -> link.calls.change(Sender.USER, operation, disk, extent.kind(), extent.id(), token, change));
    }

    /** Returns whether all current replicas can take several ranges in one request. */
    boolean writesRanges(final Extent extent) {
        boolean canAll = true;
        for (final int id : extent.currentChunks()) {
            final Chunk chunk = chunks.get(id);
            canAll &= chunk != null && link.calls.offers.has(chunk, Operation.WRITE_RANGES);
        }
        return canAll;
    }

    void onRangesFailed(final int chunk) {
        link.calls.offers.onFailed(chunk, Operation.WRITE_RANGES);
    }

    /** Returns whether too few replicas remain without those whose last write has failed. */
    boolean isStuck(final Extent extent, final List<Integer> current) {
        return lacksQuorumWithout(link.calls.flow::failsChanges, extent, current);
    }

    /** Returns whether a new write would have to wait in the flow control for its quorum. */
    boolean isBacklogged(final Extent extent, final List<Integer> current) {
        return lacksQuorumWithout(link.calls.flow::hasWaitingChanges, extent, current);
    }

    private boolean lacksQuorumWithout(final IntPredicate isLeftOut, final Extent extent, final List<Integer> current) {
        int left = 0;
        for (final int chunk : current) {
            left += isLeftOut.test(chunk) ? 0 : 1;
        }
        return left < quorumOf(extent);
    }

    Answer fence(final int chunk) {
        return ask(chunk, disk -> link.calls.fence(disk, fencing.epoch()));
    }

    private Answer ask(final int chunk, final Function<Chunk, CompletableFuture<SegmentReply>> call) {
        final Chunk disk = chunks.get(chunk);
        return new Answer(
                chunk,
                disk == null
                        ? CompletableFuture.failedFuture(new IOException("its address is not known"))
                        : call.apply(disk));
    }
}
