package io.stowage.client.keeper;

import io.stowage.client.ResultText;
import io.stowage.client.StowageException;
import io.stowage.client.space.DiskFinding;
import io.stowage.client.space.ExtentLedger;
import io.stowage.client.space.ExtentListener;
import io.stowage.client.space.ExtentProtocol;
import io.stowage.client.space.Reposition;
import io.stowage.client.space.ReserveAction;
import io.stowage.codecs.Reason;
import io.stowage.codecs.ReserveForAllocationReplyDecoder;
import io.stowage.codecs.ResultCode;
import java.io.IOException;
import java.util.Collections;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.agrona.ErrorHandler;
import org.jspecify.annotations.Nullable;

/** The parts of an {@link ExtentKeeper}, tied together, without a session or a clock: it hears what the protocol hears, and is polled after it. */
final class Keeper implements ExtentListener, Repairs.Listener {
    private static final long FINDINGS_NS = TimeUnit.MILLISECONDS.toNanos(500);

    private final Books books;
    private final ChunkMap chunks = new ChunkMap();
    private final Calls calls;
    private final Allocations allocations;
    private final Leftovers leftovers;
    private final Comparisons comparisons;
    private final Repairs repairs;
    private final Consumer<Chunk> chunkListener;
    private boolean isAllReviewed;
    private long findingsAtNs;

    Keeper(
            final ExtentTable table,
            final Disks disks,
            final long compareIntervalNs,
            final Consumer<Chunk> chunkListener,
            final ErrorHandler errors) {
        this.chunkListener = chunkListener;
        books = new Books(table);
        calls = new Calls(errors);
        allocations = new Allocations(books, chunks);
        leftovers = new Leftovers(books, chunks, disks, calls);
        repairs = new Repairs(books, chunks, disks, calls, leftovers, this);
        comparisons = new Comparisons(books, chunks, disks, calls, leftovers, repairs, compareIntervalNs);
    }

    ExtentLedger ledger() {
        return books.ledger();
    }

    /** Binds it to its protocol, before the first poll. */
    void attach(final ExtentProtocol protocol, final boolean balances) {
        chunks.follow(protocol.chunkListing());
        protocol.reportSpread(books.index(), chunk -> comparisons.isCompared(chunk) && !chunks.isChanged(chunk));
        repairs.pickMoves(protocol);
        protocol.takeMoves(balances);
    }

    int poll(final ExtentProtocol protocol, final long nowNs) {
        int work = calls.poll() + allocations.poll(protocol, nowNs);
        if (!chunks.isKnown()) {
            return work;
        }
        work += followChunks(nowNs)
                + repairs.poll(protocol, nowNs)
                + comparisons.poll(nowNs)
                + leftovers.poll(protocol, comparisons::isCompared, repairs::isCopying, nowNs);
        if (Math.abs(nowNs - findingsAtNs) >= FINDINGS_NS) {
            findingsAtNs = nowNs;
            protocol.diskFindings(
                    finding(books.stale()),
                    finding(comparisons.lost()),
                    finding(comparisons.unknown()),
                    finding(repairs.failing()));
        }
        return work;
    }

    /** One chunk a poll: the walk over its extents may be long. */
    private int followChunks(final long nowNs) {
        if (!isAllReviewed) {
            // Also those on chunks that the server no longer knows, of which no news will come.
            books.table().extents().forEach(extent -> repairs.review(extent.id(), nowNs));
        }
        int work = 0;
        for (int id; (work == 0 || !isAllReviewed) && (id = chunks.nextChanged()) != 0; work++) {
            comparisons.onChanged(id, nowNs);
            if (isAllReviewed) {
                books.table().extentsOn(id).forEach(extent -> repairs.review(extent.id(), nowNs));
            }
            final Chunk chunk = chunks.get(id);
            if (chunk != null) {
                chunkListener.accept(chunk);
            }
        }
        isAllReviewed = true;
        return work;
    }

    private static DiskFinding finding(final Map<Integer, Long> byChunk) {
        return byChunk.isEmpty()
                ? DiskFinding.NONE
                : new DiskFinding(
                        sum(byChunk),
                        Collections.max(byChunk.entrySet(), Map.Entry.comparingByValue())
                                .getKey());
    }

    private static long sum(final Map<Integer, Long> byChunk) {
        return byChunk.values().stream().mapToLong(Long::longValue).sum();
    }

    // What the application asks for
    // ----------------------------------------------------------------------------------------------------

    CompletableFuture<Extent> allocate(final long id, final ExtentKind kind, final long nowNs) {
        return allocations.allocate(id, kind, nowNs);
    }

    void delete(final ExtentProtocol protocol, final long id, final long nowNs) throws IOException {
        allocations.cancel(id);
        final Extent extent = books.extent(id);
        if (extent != null) {
            books.remove(protocol, extent);
            repairs.review(id, nowNs);
            extent.segments().forEach(each -> onLeftBehind(new StoredSegment(id, each.chunk(), 0), nowNs));
        }
    }

    boolean markStale(final long id, final int chunk, final long nowNs) throws IOException {
        final Extent extent = books.extent(id);
        if (extent == null || !extent.isCurrentOn(chunk)) {
            return true;
        }
        onDoubt(chunk, nowNs);
        if (extent.currentChunks().size() <= extent.kind().needed()) {
            return false;
        }
        books.markStale(extent, chunk);
        repairs.review(id, nowNs);
        return true;
    }

    boolean isCopying(final long id) {
        return repairs.isCopying(id);
    }

    boolean knowsChunks() {
        return chunks.isKnown();
    }

    @Nullable
    Chunk chunk(final int id) {
        return chunks.get(id);
    }

    KeeperStatus status() {
        return new KeeperStatus(
                repairs.count(),
                sum(books.stale()),
                leftovers.count(),
                sum(comparisons.lost()),
                sum(comparisons.unknown()));
    }

    void close() {
        allocations.stop(new StowageException("the keeper is closed"));
        allocations.answer();
    }

    // What repairs leave behind
    // ----------------------------------------------------------------------------------------------------

    @Override
    public void onLeftBehind(final StoredSegment segment, final long nowNs) {
        leftovers.add(segment, nowNs);
    }

    @Override
    public void onDoubt(final int chunk, final long nowNs) {
        comparisons.onDoubt(chunk, nowNs);
    }

    // What the server says
    // ----------------------------------------------------------------------------------------------------

    @Override
    public void onReady(final long version) {
        chunks.onNewSession();
        leftovers.isReported(false);
    }

    @Override
    public void onTopology(final long topologyVersion, final long nodeMapVersion) {
        chunks.onTopology();
    }

    @Override
    public ReserveAction onReserved(
            final long correlationId, final long version, final ReserveForAllocationReplyDecoder reply) {
        return allocations.onReserved(correlationId, version, reply);
    }

    @Override
    public void onRefused(
            final long correlationId,
            final ResultCode result,
            final Reason reason,
            final long expected,
            final long found) {
        allocations.onRefused(correlationId, result, reason, expected, found);
    }

    @Override
    public void onUnknown(final long correlationId) {
        allocations.onUnknown(correlationId);
    }

    @Override
    public void onReposition(final Reposition reposition) {
        repairs.onGranted(reposition);
    }

    @Override
    public void onNoDestination(final Reposition reposition) {
        repairs.onNoDestination(reposition);
    }

    @Override
    public void onStopReposition(final long number) {
        repairs.cancel(number);
    }

    @Override
    public void onReported(final long version, final long rows, final long position) {
        books.onReported(version);
        leftovers.isReported(true);
    }

    @Override
    public long extentWidths() {
        return books.widths();
    }

    @Override
    public void onStopped(final ResultCode result, final Reason reason, final long expected, final long found) {
        final StowageException why = new StowageException(
                "stopped permanently: " + ResultText.of(result, reason, expected, found), result, reason);
        allocations.stop(why);
        leftovers.isReported(false);
        calls.tell(why);
    }
}
