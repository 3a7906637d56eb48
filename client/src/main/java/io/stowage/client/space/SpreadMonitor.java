package io.stowage.client.space;

import io.stowage.codecs.ChunkStateChangedDecoder;
import io.stowage.codecs.ChunksReplyDecoder;
import java.util.concurrent.TimeUnit;
import java.util.function.IntPredicate;
import org.agrona.collections.Int2ObjectHashMap;
import org.agrona.collections.IntHashSet;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a {@link SpreadCensus} (the application's extents, counted by the failures that they survive) up to date: it
 * tracks the chunks, and rescans the index whenever they change. Until a scan ends, the previous census stays in use,
 * and remains exact for its own view of the chunks.
 */
final class SpreadMonitor implements ChunkListing.Listener {
    /**
     * How often, while the server is checking whether nodes may stop, to test for changes in which disks have been
     * verified against the extent table.
     */
    private static final long VERIFICATION_CHECK_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(100);

    private final ExtentIndex index;
    private final IntPredicate isVerified;
    private final ChunkListing listing;
    private final Int2ObjectHashMap<ChunkLocation> chunks = new Int2ObjectHashMap<>();
    private final ChunkFills fills = new ChunkFills();

    /**
     * The server's counter of changes that affect fault tolerance, as of this session's last complete chunk listing; 0
     * if there is none, or the server is below feature level 4.
     */
    private long safetyVersion;

    private long topologyVersion;
    private boolean isOutdated;
    private @Nullable SpreadCensus complete;
    private @Nullable SpreadCensus scanning;

    /**
     * Whether the current scan replaced an unfinished one. A scan is restarted only once; otherwise none might finish
     * while the chunks keep changing.
     */
    private boolean wasRestarted;

    private long verifiedAtNs;
    private long revision;

    SpreadMonitor(final ExtentIndex index, final IntPredicate isVerified, final ChunkListing listing) {
        this.index = index;
        this.isVerified = isVerified;
        this.listing = listing;
        index.observe(this::onRecord);
    }

    private void onRecord(final int bucket, final int offset, final int sign) {
        revision++;
        if (complete != null) {
            complete.count(bucket, offset, sign);
        }
        if (scanning != null) {
            scanning.count(bucket, offset, sign);
        }
    }

    @Override
    public void onChunk(final ChunksReplyDecoder.RowsDecoder row) {
        put(ChunkLocation.of(row));
        fills.onChunk(row);
    }

    @Override
    public void onListed(final IntHashSet ids) {
        isOutdated |= chunks.keySet().removeIfInt(id -> !ids.contains(id)) || safetyVersion != listing.safetyVersion();
        safetyVersion = listing.safetyVersion();
        topologyVersion = listing.topologyVersion();
    }

    @Override
    public void onStateChanged(final ChunkStateChangedDecoder event) {
        final ChunkLocation known = chunks.get((int) event.chunk());
        if (known != null) {
            put(known.with(event));
        }
    }

    private void put(final ChunkLocation chunk) {
        isOutdated |= !chunk.equals(chunks.put(chunk.id(), chunk));
    }

    /**
     * Discards the counts of extents by fault tolerance, because the next session may be with a restored server whose
     * versions are not comparable.
     */
    void onDisconnected() {
        safetyVersion = 0;
        complete = null;
        scanning = null;
    }

    int poll(final long nowNs) {
        if (safetyVersion == 0) {
            return 0;
        }
        if (scanning == null
                && complete != null
                && complete.view().checks() != 0
                && Math.abs(nowNs - verifiedAtNs) >= VERIFICATION_CHECK_INTERVAL_NS) {
            verifiedAtNs = nowNs;
            isOutdated |= complete.lacksExample() || hasVerificationChanged(complete.view());
        }
        if (isOutdated && (scanning == null || (!wasRestarted && scanning.view().safetyVersion() != safetyVersion))) {
            isOutdated = false;
            wasRestarted = scanning != null;
            scanning = new SpreadCensus(
                    index, new FleetView(chunks.values(), index, isVerified, safetyVersion, topologyVersion));
        }
        if (scanning == null) {
            return 0;
        }
        if (scanning.scan()) {
            complete = scanning;
            scanning = null;
            revision++;
        }
        return 1;
    }

    private boolean hasVerificationChanged(final FleetView view) {
        for (int ordinal = 0; ordinal < index.ordinals(); ordinal++) {
            if (view.isReachable(ordinal) && view.isVerified(ordinal) != isVerified.test(index.chunkId(ordinal))) {
                return true;
            }
        }
        return false;
    }

    /**
     * Returns the latest complete count of the extents by fault tolerance, or null until the session's first scan has
     * ended.
     */
    @Nullable
    SpreadCensus census() {
        return complete;
    }

    /** Returns a counter that increases whenever the counts of extents by fault tolerance may have changed. */
    long revision() {
        return revision;
    }

    ChunkFills fills() {
        return fills;
    }

    /**
     * Returns whether a chunk is on the node that uses an extent's volume; false if the chunk or the extent is unknown.
     */
    boolean isLocal(final long extent, final int chunkId) {
        final int offset = index.find(extent);
        final ChunkLocation chunk = chunks.get(chunkId);
        return offset != 0
                && chunk != null
                && ExtentIndex.node(index.records(ExtentIndex.bucketOf(extent)), offset) == chunk.node();
    }

    ExtentIndex index() {
        return index;
    }

    @Nullable
    ChunkLocation chunk(final int id) {
        return chunks.get(id);
    }
}
