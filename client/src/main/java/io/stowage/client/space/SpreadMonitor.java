package io.stowage.client.space;

import io.stowage.codecs.ChunkStateChangedDecoder;
import io.stowage.codecs.ChunksReplyDecoder;
import java.util.Arrays;
import java.util.concurrent.TimeUnit;
import java.util.function.IntPredicate;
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

    private static final int VERIFICATIONS_PER_POLL = 1_024;

    private final ExtentIndex index;
    private final IntPredicate isVerified;
    private final ChunkListing listing;
    private final ChunkFills fills = new ChunkFills();

    /** The listed chunks, by their ordinal in the index. An array is copied for a view much faster than a map. */
    private @Nullable ChunkLocation[] chunks = {};

    private int chunkCount;

    /**
     * The server's counter of changes that affect fault tolerance, as of this session's last complete chunk listing; 0
     * if there is none, or the server is below feature level 4.
     */
    private long safetyVersion;

    private long topologyVersion;
    private boolean isOutdated;
    private @Nullable SpreadCensus complete;
    private FleetView.@Nullable Builder building;
    private @Nullable SpreadCensus scanning;

    /**
     * Whether the current scan replaced an unfinished one. A scan is restarted only once; otherwise none might finish
     * while the chunks keep changing.
     */
    private boolean wasRestarted;

    /** The number of chunks that the current test of their verification has passed. */
    private int verifiedOrdinals;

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
        // Every listed chunk is in the array, so equal counts mean that none was removed.
        for (int ordinal = 0; ordinal < chunks.length && chunkCount != ids.size(); ordinal++) {
            final ChunkLocation chunk = chunks[ordinal];
            if (chunk != null && !ids.contains(chunk.id())) {
                chunks[ordinal] = null;
                chunkCount--;
                isOutdated = true;
            }
        }
        isOutdated |= safetyVersion != listing.safetyVersion();
        safetyVersion = listing.safetyVersion();
        topologyVersion = listing.topologyVersion();
    }

    @Override
    public void onStateChanged(final ChunkStateChangedDecoder event) {
        final ChunkLocation known = chunk((int) event.chunk());
        if (known != null) {
            put(known.with(event));
        }
    }

    private void put(final ChunkLocation chunk) {
        final int ordinal = index.ordinal(chunk.id());
        if (ordinal >= chunks.length) {
            chunks = Arrays.copyOf(chunks, 2 * ordinal + 1);
        }
        chunkCount += chunks[ordinal] == null ? 1 : 0;
        isOutdated |= !chunk.equals(chunks[ordinal]);
        chunks[ordinal] = chunk;
    }

    /**
     * Discards the counts of extents by fault tolerance, because the next session may be with a restored server whose
     * versions are not comparable.
     */
    void onDisconnected() {
        safetyVersion = 0;
        complete = null;
        building = null;
        scanning = null;
    }

    int poll(final long nowNs) {
        if (safetyVersion == 0) {
            return 0;
        }
        final int work = building == null && scanning == null ? checkVerification(nowNs) : 0;
        final long startedVersion = startedVersion();
        if (isOutdated && (startedVersion == 0 || (!wasRestarted && startedVersion != safetyVersion))) {
            isOutdated = false;
            wasRestarted = startedVersion != 0;
            scanning = null;
            verifiedOrdinals = 0;
            building = new FleetView.Builder(
                    Arrays.copyOf(chunks, index.ordinals()), isVerified, safetyVersion, topologyVersion);
        }
        if (building != null) {
            final FleetView view = building.step();
            if (view == null) {
                return 1;
            }
            building = null;
            scanning = new SpreadCensus(index, view);
        }
        if (scanning == null) {
            return work;
        }
        if (scanning.scan()) {
            complete = scanning;
            scanning = null;
            revision++;
        }
        return 1;
    }

    /** Returns the safety version of the census that is being made, or 0 if there is none. */
    private long startedVersion() {
        if (building != null) {
            return building.safetyVersion();
        }
        return scanning == null ? 0 : scanning.view().safetyVersion();
    }

    /** Tests the next slice of the chunks for a change in their verification. Returns 1 if more slices follow. */
    private int checkVerification(final long nowNs) {
        if (complete == null || complete.view().checks() == 0) {
            return 0;
        }
        if (verifiedOrdinals == 0) {
            if (Math.abs(nowNs - verifiedAtNs) < VERIFICATION_CHECK_INTERVAL_NS) {
                return 0;
            }
            verifiedAtNs = nowNs;
            isOutdated |= complete.lacksExample();
        }
        final FleetView view = complete.view();
        final int last = Math.min(index.ordinals(), verifiedOrdinals + VERIFICATIONS_PER_POLL);
        for (int ordinal = verifiedOrdinals; ordinal < last && !isOutdated; ordinal++) {
            isOutdated =
                    view.isReachable(ordinal) && view.isVerified(ordinal) != isVerified.test(index.chunkId(ordinal));
        }
        verifiedOrdinals = last == index.ordinals() ? 0 : last;
        return verifiedOrdinals == 0 ? 0 : 1;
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
        final ChunkLocation chunk = chunk(chunkId);
        return offset != 0
                && chunk != null
                && ExtentIndex.node(index.records(ExtentIndex.bucketOf(extent)), offset) == chunk.node();
    }

    ExtentIndex index() {
        return index;
    }

    @Nullable
    ChunkLocation chunk(final int id) {
        final int ordinal = index.findOrdinal(id);
        return ordinal < 0 || ordinal >= chunks.length ? null : chunks[ordinal];
    }
}
