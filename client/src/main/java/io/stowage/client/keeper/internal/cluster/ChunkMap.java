package io.stowage.client.keeper.internal.cluster;

import io.stowage.client.keeper.Chunk;
import io.stowage.client.keeper.Extent;
import io.stowage.client.keeper.ExtentPolicy;
import io.stowage.client.keeper.LeaseHintListener;
import io.stowage.client.keeper.Location;
import io.stowage.client.keeper.Segment;
import io.stowage.client.space.ChunkListing;
import io.stowage.client.space.internal.ManagerProtocol;
import io.stowage.codecs.AdminState;
import io.stowage.codecs.ChunkStateChangedDecoder;
import io.stowage.codecs.ChunksReplyDecoder;
import io.stowage.codecs.Health;
import io.stowage.codecs.Isolation;
import io.stowage.codecs.SurvivalRule;
import io.stowage.codecs.Tier;
import io.stowage.codecs.wire.IpAddresses;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.agrona.collections.Hashing;
import org.agrona.collections.Int2IntCounterMap;
import org.agrona.collections.Int2IntHashMap;
import org.agrona.collections.Int2ObjectHashMap;
import org.agrona.collections.IntHashSet;
import org.agrona.collections.Long2LongHashMap;
import org.jspecify.annotations.Nullable;

/** Caches the address, location and state of every chunk, from the {@link ChunkListing} of the keeper's session. */
@SuppressWarnings("doclint:missing")
public final class ChunkMap implements ChunkListing.Listener {
    private final Int2ObjectHashMap<Chunk> chunks = new Int2ObjectHashMap<>();

    /** Each chunk's incarnation, which is the only sign of a daemon that restarted before its session timed out. */
    private final Long2LongHashMap incarnations = new Long2LongHashMap(-1);

    private final Int2ObjectHashMap<Location> locations = new Int2ObjectHashMap<>();
    private final Int2IntCounterMap chunksByNode = new Int2IntCounterMap(0);
    private final Int2IntCounterMap chunksByZone = new Int2IntCounterMap(0);
    private final Int2ObjectHashMap<SurvivalRule> rulesByPool = new Int2ObjectHashMap<>();
    private final Long2LongHashMap ruleDomains = new Long2LongHashMap(-1);
    private final Set<Integer> changed = new LinkedHashSet<>();

    /**
     * By chunk, a bit for each tier in which it has capacity; none while its node is part of a stop check (a request to
     * take nodes down).
     */
    private final Int2IntHashMap tiers = new Int2IntHashMap(-1);

    /** By chunk, a bit for each tier in which it currently accepts new segments. */
    private final Int2IntCounterMap openTiers = new Int2IntCounterMap(0);

    private record Capacity(long capacityTier, long performanceTier) {}

    private final Int2ObjectHashMap<Capacity> capacities = new Int2ObjectHashMap<>();

    private boolean isAnyClosed;

    private Runnable closeListener = () -> {};
    private @Nullable ChunkListing listing;
    private LeaseHintListener leaseHints = (chunk, mayOwn) -> {};
    private boolean isLoaded;

    public void subscribeTo(final ChunkListing source) {
        listing = source;
        source.subscribe(this);
    }

    /**
     * Sets the listener for hints on whether a chunk may own leases (serve the I/O of extents). They are derived from
     * the chunk states, as on the server, so hints sent while there was no session are not missed.
     */
    void setLeaseHintListener(final LeaseHintListener listener) {
        leaseHints = listener;
    }

    /**
     * Returns whether a chunk may own leases (serve the I/O of extents) by the server's rule: it must be healthy, in
     * use and not isolated. Returns true for an unknown chunk.
     */
    public boolean mayOwnLeases(final int id) {
        final Chunk chunk = chunks.get(id);
        return chunk == null
                || (chunk.health() == Health.HEALTHY
                        && chunk.adminState() == AdminState.IN_USE
                        && chunk.isolation() == Isolation.NONE);
    }

    /**
     * Sets the listener that runs when a listing or event shows that a chunk no longer
     * {@link #isOpen accepts new segments} in some tier. It runs before the protocol acts on the change.
     */
    public void setCloseListener(final Runnable listener) {
        closeListener = listener;
    }

    /**
     * Returns whether a chunk accepts new segments in a tier: it is healthy, in use, not isolated and offers the tier,
     * and its node is not part of a stop check (a request to take nodes down). Ignores free space.
     */
    public boolean isOpen(final int id, final Tier tier) {
        return (openTiers.get(id) & (1 << tier.value())) != 0;
    }

    /** Returns the size of a chunk's tier, as of the last listing; 0 if it is not known. */
    public long capacityOf(final int id, final Tier tier) {
        final Capacity known = capacities.get(id);
        if (known == null) {
            return 0;
        }
        return tier == Tier.PERFORMANCE ? known.performanceTier : known.capacityTier;
    }

    public @Nullable Chunk get(final int id) {
        return chunks.get(id);
    }

    public @Nullable Location location(final int id) {
        return locations.get(id);
    }

    public boolean isOn(final int id, final int node) {
        final Location location = locations.get(id);
        return location != null && location.node() == node;
    }

    /** Returns the pool id of an extent's chunks, or 0 if none of them is known. */
    public int poolOf(final Extent extent) {
        for (final Segment segment : extent.segments()) {
            final Location location = locations.get(segment.chunk());
            if (location != null) {
                return location.pool();
            }
        }
        return 0;
    }

    /** Returns a pool's survival rule, as of the latest listing. */
    public SurvivalRule survivalRule(final int pool) {
        return rulesByPool.getOrDefault(pool, SurvivalRule.NONE);
    }

    /**
     * Returns a key for the chunk's failure domain of the kind that its pool must survive. All chunks of a pool
     * without a survival rule have the same key, and so have all unknown chunks.
     */
    public long ruleDomain(final int id) {
        return ruleDomains.get(id);
    }

    /**
     * Returns the policy with its attached node cleared if no known chunk is on that node, and likewise its preferred
     * zone. The server would refuse an unknown one, and a preference must not block a rebuild.
     */
    public ExtentPolicy withKnownLocations(final ExtentPolicy policy) {
        final int node = chunksByNode.containsKey(policy.attachedNode()) ? policy.attachedNode() : 0;
        final int zone = chunksByZone.containsKey(policy.preferredZone()) ? policy.preferredZone() : 0;
        return node == policy.attachedNode() && zone == policy.preferredZone()
                ? policy
                : policy.attachedTo(node).preferZone(zone);
    }

    public Collection<Chunk> all() {
        return List.copyOf(chunks.values());
    }

    /**
     * Returns whether the full chunk list has been read in this session. Until then, a chunk that is missing from this
     * map may still exist.
     */
    public boolean isLoaded() {
        return isLoaded;
    }

    /**
     * Returns whether this map is up to date: the chunk list has been read in this session, and the server is
     * reachable. If not, any chunk may have failed or restarted unnoticed.
     */
    public boolean isCurrent(final ManagerProtocol protocol) {
        return isLoaded && protocol.isServerReachable();
    }

    /** Returns whether a chunk is lost, removed or unknown. */
    public boolean isLost(final int id) {
        final Chunk chunk = chunks.get(id);
        return chunk == null || chunk.isLost();
    }

    /**
     * Returns the ids of the chunks that hold a non-stale segment of the extent, send keepalives, and are neither lost
     * nor removed.
     */
    public List<Integer> readable(final Extent extent) {
        return extent.currentChunks().stream()
                .filter(id -> isAlive(id) && !isLost(id))
                .toList();
    }

    /** Returns whether a chunk is removed or unknown. */
    public boolean isRemoved(final int id) {
        final Chunk chunk = chunks.get(id);
        return chunk == null || chunk.adminState() == AdminState.REMOVED;
    }

    public boolean isAlive(final int id) {
        final Chunk chunk = chunks.get(id);
        return chunk != null && chunk.isAlive();
    }

    /**
     * Returns whether this map contains a chunk. If not, requests the chunk list again, unless it is already being
     * read.
     */
    public boolean containsOrRefresh(final int id) {
        final boolean isPresent = chunks.containsKey(id);
        if (!isPresent && listing != null && !listing.isReading()) {
            listing.refresh();
        }
        return isPresent;
    }

    /**
     * Dequeues the id of a chunk that was added or removed, has restarted, or has changed its state or address. Returns
     * 0 if there is none.
     */
    public int nextChanged() {
        if (changed.isEmpty()) {
            return 0;
        }
        final int id = changed.iterator().next();
        changed.remove(id);
        return id;
    }

    public long incarnation(final int id) {
        return incarnations.get(id);
    }

    /** Returns whether a chunk has a change that {@link #nextChanged} has not returned yet. */
    public boolean isChanged(final int id) {
        return changed.contains(id);
    }

    /** Marks the map as incomplete until the next listing, because events may have been missed between sessions. */
    public void onNewSession() {
        isLoaded = false;
    }

    public void onTopology() {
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
        rulesByPool.put((int) row.pool(), ChunkListing.survivalRule(row));
        ruleDomains.put(id, ruleDomainOf(row));
        final int withCapacity = (row.capacityBytes() > 0 ? 1 << Tier.CAPACITY.value() : 0)
                | (row.performanceBytes() > 0 ? 1 << Tier.PERFORMANCE.value() : 0);
        capacities.put(id, new Capacity(row.capacityBytes(), row.performanceBytes()));
        tiers.put(id, row.stopping() == 0 ? withCapacity : 0);
        put(new Chunk(id, ip, row.port(), row.health(), row.adminState(), row.isolation()));
        if (incarnations.put(id, row.incarnation()) != row.incarnation()) {
            changed.add(id);
        }
    }

    private static long ruleDomainOf(final ChunksReplyDecoder.RowsDecoder row) {
        final SurvivalRule rule = ChunkListing.survivalRule(row);
        final long domain = switch (rule) {
            case NODE -> row.node();
            case BRICK -> row.brick() == 0 ? -row.node() : row.brick();
            case RACK -> row.rack();
            case ZONE -> row.zone();
            default -> 0;
        };
        return Hashing.compoundKey(rule.value(), (int) domain);
    }

    @Override
    public void onListed(final IntHashSet ids) {
        // Every listed chunk is in the map, so equal sizes mean that none was removed.
        if (chunks.size() != ids.size()) {
            retain(ids);
        }
        isLoaded = true;
        reportClosed();
    }

    private void retain(final IntHashSet ids) {
        for (final Chunk chunk : all()) {
            if (!ids.contains(chunk.id())) {
                chunks.remove(chunk.id());
                count(locations.remove(chunk.id()), -1);
                incarnations.remove(chunk.id());
                ruleDomains.remove(chunk.id());
                tiers.remove(chunk.id());
                capacities.remove(chunk.id());
                setOpenTiers(chunk.id(), 0);
                changed.add(chunk.id());
            }
        }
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
        return (int) row.zone();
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
        setOpenTiers(chunk.id(), mayOwnLeases(chunk.id()) ? tiers.get(chunk.id()) : 0);
        if (couldOwn != mayOwnLeases(chunk.id())) {
            leaseHints.onLeaseHint(chunk.id(), !couldOwn);
        }
    }

    private void setOpenTiers(final int id, final int bits) {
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
