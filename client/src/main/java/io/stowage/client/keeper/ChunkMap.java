package io.stowage.client.keeper;

import io.stowage.client.space.ChunkListing;
import io.stowage.codecs.AdminState;
import io.stowage.codecs.ChunkStateChangedDecoder;
import io.stowage.codecs.ChunksReplyDecoder;
import io.stowage.codecs.Health;
import io.stowage.codecs.Isolation;
import io.stowage.codecs.Tier;
import io.stowage.codecs.wire.IpAddresses;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.agrona.collections.Int2IntCounterMap;
import org.agrona.collections.Int2IntHashMap;
import org.agrona.collections.Int2ObjectHashMap;
import org.agrona.collections.IntHashSet;
import org.agrona.collections.Long2LongHashMap;
import org.jspecify.annotations.Nullable;

/** All chunks with their addresses and states, as the {@link ChunkListing} of the keeper's session has them. */
final class ChunkMap implements ChunkListing.Listener {
    private final Int2ObjectHashMap<Chunk> chunks = new Int2ObjectHashMap<>();

    /** A daemon that restarts before it counts as silent changes nothing else. */
    private final Long2LongHashMap incarnations = new Long2LongHashMap(-1);

    private final Int2ObjectHashMap<Location> locations = new Int2ObjectHashMap<>();
    private final Int2IntCounterMap chunksByNode = new Int2IntCounterMap(0);
    private final Int2IntCounterMap chunksByZone = new Int2IntCounterMap(0);
    private final Set<Integer> changed = new LinkedHashSet<>();

    /** By chunk, a bit for each tier in which it has capacity; none while a stop check covers its node. */
    private final Int2IntHashMap tiers = new Int2IntHashMap(-1);

    /** Those bits of each chunk that takes new segments. */
    private final Int2IntCounterMap openTiers = new Int2IntCounterMap(0);

    private boolean isAnyClosed;

    private Runnable closeListener = () -> {};
    private @Nullable ChunkListing listing;
    private LeaseHintListener leaseHints = (_, _) -> {};
    private boolean isKnown;

    void follow(final ChunkListing source) {
        listing = source;
        source.subscribe(this);
    }

    /** The server's hints follow from the states of the chunks. Deriving them from these also gives those that were sent while there was no session. */
    void hintLeases(final LeaseHintListener listener) {
        leaseHints = listener;
    }

    /** The server's rule: a chunk that takes no new segments should own no leases. True for an unknown chunk. */
    boolean mayOwnLeases(final int id) {
        final Chunk chunk = chunks.get(id);
        return chunk == null
                || (chunk.health() == Health.HEALTHY
                        && chunk.adminState() == AdminState.IN_USE
                        && chunk.isolation() == Isolation.NONE);
    }

    /** Sets what runs after a listing or event by which a chunk is no longer {@link #isOpen open}, before the protocol acts on that. */
    void listen(final Runnable listener) {
        closeListener = listener;
    }

    /** Whether a chunk takes new segments, and is not about to stop. */
    boolean isOpen(final int id, final Tier tier) {
        return (openTiers.get(id) & (1 << tier.value())) != 0;
    }

    @Nullable
    Chunk get(final int id) {
        return chunks.get(id);
    }

    @Nullable
    Location location(final int id) {
        return locations.get(id);
    }

    boolean isOn(final int id, final int node) {
        final Location location = locations.get(id);
        return location != null && location.node() == node;
    }

    /** 0 if none of its chunks is known. */
    int poolOf(final Extent extent) {
        for (final Segment segment : extent.segments()) {
            final Location location = locations.get(segment.chunk());
            if (location != null) {
                return location.pool();
            }
        }
        return 0;
    }

    /** Leaves out a node or zone that has no chunk: the server would refuse an unknown one, and a preference must not hold up a rebuild. */
    ExtentPolicy withKnownLocations(final ExtentPolicy policy) {
        final int node = chunksByNode.containsKey(policy.attachedNode()) ? policy.attachedNode() : 0;
        final int zone = chunksByZone.containsKey(policy.preferredZone()) ? policy.preferredZone() : 0;
        return node == policy.attachedNode() && zone == policy.preferredZone()
                ? policy
                : policy.attachedTo(node).preferZone(zone);
    }

    Collection<Chunk> all() {
        return List.copyOf(chunks.values());
    }

    /** Whether all chunks were read over this session. Before that, one that is not here may well exist. */
    boolean isKnown() {
        return isKnown;
    }

    /** True also for a chunk that the server no longer knows. */
    boolean isLost(final int id) {
        final Chunk chunk = chunks.get(id);
        return chunk == null || chunk.isLost();
    }

    /** The chunks from which an extent's current segments can be read. */
    List<Integer> readable(final Extent extent) {
        return extent.currentChunks().stream()
                .filter(id -> isAlive(id) && !isLost(id))
                .toList();
    }

    boolean isAlive(final int id) {
        final Chunk chunk = chunks.get(id);
        return chunk != null && chunk.isAlive();
    }

    /** Whether the map has a chunk that the server has just named; if not, it is read anew. */
    boolean require(final int id) {
        final boolean isThere = chunks.containsKey(id);
        if (!isThere && listing != null && !listing.isReading()) {
            listing.refresh();
        }
        return isThere;
    }

    /** Takes out the id of a chunk that came, went, restarted, or changed its state or address; 0 if there is none. */
    int nextChanged() {
        if (changed.isEmpty()) {
            return 0;
        }
        final int id = changed.iterator().next();
        changed.remove(id);
        return id;
    }

    long incarnation(final int id) {
        return incarnations.get(id);
    }

    /** Whether {@link #nextChanged} has yet to return a chunk. */
    boolean isChanged(final int id) {
        return changed.contains(id);
    }

    /** Events may have been missed. */
    void onNewSession() {
        isKnown = false;
    }

    void onTopology() {
        if (listing != null) {
            listing.refresh();
        }
    }

    @Override
    public void onChunk(final ChunksReplyDecoder.RowsDecoder row) {
        final int id = (int) row.chunk();
        final String ip = IpAddresses.format(row.ip().high(), row.ip().low());
        count(locations.put(id, new Location((int) row.node(), zone(row), (int) row.pool())), -1);
        count(locations.get(id), 1);
        final int withCapacity = (row.capacityBytes() > 0 ? 1 << Tier.CAPACITY.value() : 0)
                | (row.performanceBytes() > 0 ? 1 << Tier.PERFORMANCE.value() : 0);
        tiers.put(id, row.stopping() == 0 ? withCapacity : 0);
        put(new Chunk(id, ip, row.port(), row.health(), row.adminState(), row.isolation()));
        if (incarnations.put(id, row.incarnation()) != row.incarnation()) {
            changed.add(id);
        }
    }

    @Override
    public void onListed(final IntHashSet ids) {
        for (final Chunk chunk : all()) {
            if (!ids.contains(chunk.id())) {
                chunks.remove(chunk.id());
                count(locations.remove(chunk.id()), -1);
                incarnations.remove(chunk.id());
                tiers.remove(chunk.id());
                open(chunk.id(), 0);
                changed.add(chunk.id());
            }
        }
        isKnown = true;
        reportClosed();
    }

    @Override
    public void onStateChanged(final ChunkStateChangedDecoder event) {
        final Chunk known = chunks.get((int) event.chunk());
        if (known == null) {
            onTopology();
        } else {
            put(new Chunk(known.id(), known.ip(), known.port(), event.health(), event.adminState(), event.isolation()));
            reportClosed();
        }
    }

    private static int zone(final ChunksReplyDecoder.RowsDecoder row) {
        return row.zone() == ChunksReplyDecoder.RowsDecoder.zoneNullValue() ? 0 : (int) row.zone();
    }

    private void count(final @Nullable Location location, final int sign) {
        if (location != null) {
            chunksByNode.addAndGet(location.node(), sign);
            chunksByZone.addAndGet(location.zone(), sign);
        }
    }

    private void put(final Chunk chunk) {
        final boolean couldOwn = mayOwnLeases(chunk.id());
        if (!chunk.equals(chunks.put(chunk.id(), chunk))) {
            changed.add(chunk.id());
        }
        open(chunk.id(), mayOwnLeases(chunk.id()) ? tiers.get(chunk.id()) : 0);
        if (couldOwn != mayOwnLeases(chunk.id())) {
            leaseHints.onLeaseHint(chunk.id(), !couldOwn);
        }
    }

    private void open(final int id, final int bits) {
        isAnyClosed |= (openTiers.get(id) & ~bits) != 0;
        openTiers.addAndGet(id, bits - openTiers.get(id));
    }

    private void reportClosed() {
        if (isAnyClosed) {
            isAnyClosed = false;
            closeListener.run();
        }
    }
}
