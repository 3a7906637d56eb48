package io.stowage.engine.explain;

import io.stowage.codecs.AdminState;
import io.stowage.codecs.ConfigKey;
import io.stowage.codecs.Health;
import io.stowage.codecs.Priority;
import io.stowage.codecs.Provision;
import io.stowage.codecs.Purpose;
import io.stowage.codecs.Reason;
import io.stowage.codecs.RepositionKind;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.SurvivalRule;
import io.stowage.codecs.Tier;
import io.stowage.engine.candidate.RebuildHeadroom;
import io.stowage.engine.state.CopyLimit;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Describes how one logged reservation was decided. It holds only copied values, so it stays valid as the engine
 * continues.
 *
 * @param position the entry's log position.
 * @param timestampMs the entry's log time.
 * @param em the requesting extent manager's ID.
 * @param version its report counter in the request.
 * @param reposition whether segments are rebuilt or moved; null for an allocation.
 * @param result the result of the whole request.
 * @param expected the limit or expected value that details the reason.
 * @param found the actual value that details the reason.
 * @param rules the settings in effect.
 * @param pools the ID and name of each pool.
 * @param zones the ID and name of each zone.
 * @param items the items in request order; empty if the request was refused before they were processed.
 */
public record Explanation(
        long position,
        long timestampMs,
        int em,
        long version,
        @Nullable RepositionKind reposition,
        ResultCode result,
        Reason reason,
        long expected,
        long found,
        Rules rules,
        List<String> pools,
        List<String> zones,
        List<Item> items) {
    /** The allocation limit that prevents a chunk from taking a segment. */
    public enum Lack {
        /** Allocated space would exceed the capacity minus the chunk's reserve. */
        RESERVE,
        /** Allocated space would exceed the fill level up to which a chunk accepts new thin segments. */
        THIN_WATERMARK,
        /** Nominal bytes would exceed the oversubscription limit. */
        OVERSUBSCRIPTION,
        /** Prioritized data would exceed its share. */
        PRIORITIZED_SHARE
    }

    /**
     * The cluster settings in effect for the reservation. Shares are in parts per million.
     *
     * @param nodesApart whether an extent's segments must be on different nodes.
     * @param localityPpm the highest load at which a preferred chunk is chosen.
     * @param choices the number of candidates drawn at random per segment.
     * @param headroomPpm the share of a chunk's capacity that new data must leave free.
     * @param protectPpm the share of it that rebuilds and temporary replicas must leave free.
     */
    public record Rules(
            long extentBytes, boolean nodesApart, long localityPpm, int choices, long headroomPpm, long protectPpm) {}

    /**
     * The settings in effect for the pool of one request item. Shares are in parts per million.
     *
     * @param pool the pool's ID, or 0 if the item was refused before its pool was known.
     * @param highWaterPpm the usage above which a chunk is only a last resort.
     * @param overridden the settings of which the pool has its own value.
     */
    public record PoolRules(
            int pool,
            String name,
            long highWaterPpm,
            long thinWatermarkPpm,
            long oversubscriptionPpm,
            List<ConfigKey> overridden) {}

    /**
     * The parameters of one request item.
     *
     * @param extents the number of extents requested; 1 for a reposition.
     * @param replicas the replicas per extent, or 0 for erasure coding.
     * @param data the number of data shards.
     * @param parity the number of parity shards.
     * @param segmentBytes the nominal segment size that was used.
     * @param purpose the purpose of an allocation.
     * @param isPartial whether fewer extents than requested are acceptable.
     * @param isStrict whether strict spread was requested.
     * @param prefer the preferred chunk's ID, or 0.
     * @param zone the preferred zone's ID, or 0.
     * @param zoneName the zone's name, or its ID if unknown.
     * @param pool the pool's ID; 0 means the default pool or, for a reposition, that of its chunks.
     * @param poolName the pool's name, or its ID if unknown.
     * @param excluded the IDs of chunks that must not be used.
     * @param existing the IDs of chunks that already hold a segment of the extent; for a reposition, its sources.
     * @param unknown the existing IDs that are not registered.
     * @param replace the ID of the chunk whose segment is rebuilt or moved, or 0.
     */
    public record Asked(
            long extents,
            int replicas,
            int data,
            int parity,
            long segmentBytes,
            Tier tier,
            Provision provision,
            Priority priority,
            Purpose purpose,
            boolean isPartial,
            boolean isStrict,
            int prefer,
            int zone,
            String zoneName,
            int pool,
            String poolName,
            List<Integer> excluded,
            List<Integer> existing,
            List<Integer> unknown,
            int replace) {
        /** Returns the number of replicas, or of data plus parity shards, that the request specifies per extent. */
        public int segments() {
            return replicas + data + parity;
        }

        /** Returns a copy with the given segment size. */
        Asked withSegmentBytes(final long bytes) {
            return new Asked(
                    extents, replicas, data, parity, bytes, tier, provision, priority, purpose, isPartial, isStrict,
                    prefer, zone, zoneName, pool, poolName, excluded, existing, unknown, replace);
        }
    }

    /**
     * The number of chunks left after each filter, before an item's first segment was placed. Each count up to
     * {@code spread} is a subset of the previous one.
     *
     * @param inPool chunks in the pool.
     * @param inUse those that are IN_USE.
     * @param healthy those that are HEALTHY.
     * @param notIsolated those that are not isolated.
     * @param tier those that offer the tier.
     * @param space those with space for a segment.
     * @param spread those neither excluded nor on the host of an existing segment: the final candidates.
     * @param nodes the number of nodes with a final candidate.
     * @param racks the number of racks with a final candidate.
     * @param zones the number of zones with a final candidate.
     * @param lacks the number of chunks without space, indexed by {@link Lack} ordinal.
     * @param largest the pool's chunk with the most capacity, or null if it has none.
     * @param heldBack the pool's chunks that are not in use, not healthy, or isolated.
     */
    public record Funnel(
            String poolName,
            int registered,
            int inPool,
            int inUse,
            int healthy,
            int notIsolated,
            int tier,
            int space,
            int spread,
            int nodes,
            int racks,
            int zones,
            List<Integer> lacks,
            @Nullable Place largest,
            List<HeldBack> heldBack) {}

    /**
     * A chunk of the pool whose state makes it ineligible, regardless of free space.
     *
     * @param nodeName the node's name, which may be empty.
     * @param isMaintenance whether its node is in maintenance.
     * @param isSubHealth whether the chunk was isolated, manually or by peer probes.
     */
    public record HeldBack(
            int chunk,
            int node,
            String nodeName,
            AdminState adminState,
            Health health,
            boolean isMaintenance,
            boolean isSubHealth) {}

    /**
     * The free space that a pool's tier keeps for rebuilding after a hypothetical failure, measured before a request
     * item was placed.
     *
     * @param level the kind of failure domain assumed to fail, or NONE if no space is kept.
     * @param keptBytes the free space that new data must leave.
     * @param leftBytes the space still available to new data.
     * @param heldBytes the data in the domain whose loss would be worst.
     * @param rebuiltBytes the estimated part of that data that could be rebuilt.
     * @param missingBytes the estimated additional space that other nodes would need to rebuild all of it.
     * @param largest a chunk that identifies that domain.
     */
    public record Headroom(
            RebuildHeadroom.Level level,
            long keptBytes,
            long leftBytes,
            long heldBytes,
            long rebuiltBytes,
            long missingBytes,
            @Nullable Place largest) {}

    /**
     * A chunk with its location, and its usage of the requested tier.
     *
     * @param nodeName the node's name, which may be empty.
     * @param ip the node's address.
     * @param brick the brick's name, or empty if there is none.
     * @param capacityBytes the chunk's capacity in the tier, without failed space.
     * @param allocatedBytes its allocated space there before the segment was placed.
     * @param score the health score: the percentage of the capacity that counts for random draws and load.
     */
    public record Place(
            int chunk,
            int port,
            int node,
            String nodeName,
            String ip,
            String zone,
            String rack,
            String brick,
            long capacityBytes,
            long allocatedBytes,
            int score) {}

    /**
     * A chunk that was considered for a segment, whether chosen or not.
     *
     * @param load the load used for comparison, as if it held the new segment.
     * @param roomBytes the size of the largest segment that it could take.
     * @param running the estimated number of rebuilds, moves and tier changes running on it.
     * @param prioritizedShare the share of its limit on pinned data that it would use with the new segment; 0 if that
     *     limit does not apply.
     */
    public record Candidate(Place place, double load, long roomBytes, int running, double prioritizedShare) {}

    /**
     * One set of candidate chunks that placement tried for a segment.
     *
     * @param scope a scope constant of {@link io.stowage.engine.placement.PlacementTrace}.
     * @param group a group constant of {@link io.stowage.engine.placement.PlacementTrace}.
     * @param level the {@link io.stowage.engine.candidate.TopologyOrder} level at which the segment would have a
     *     failure domain to itself.
     * @param weight the candidates' weight for random draws, or 0 if there were none.
     * @param guardedLevel the level of the domains that {@link io.stowage.engine.placement.SpreadGuard} closed to the
     *     segment; negative if it closed none.
     */
    public record Step(int scope, int group, int level, long weight, int guardedLevel) {}

    /**
     * Describes how one segment was placed.
     *
     * @param steps the steps tried; the last one decided.
     * @param chosen the chosen chunk, or null if none was eligible.
     * @param isPreferred whether it was chosen as the request's preferred chunk.
     * @param drawn the candidates in the order in which they were drawn.
     * @param groupSize the number of candidates in the deciding step, or 0 if they were not counted.
     * @param others the best of those candidates that were neither chosen nor drawn.
     */
    public record Segment(
            List<Step> steps,
            @Nullable Candidate chosen,
            boolean isPreferred,
            List<Candidate> drawn,
            int groupSize,
            List<Candidate> others) {}

    /**
     * Describes how one extent was placed.
     *
     * @param lowestLevel the {@link io.stowage.engine.candidate.TopologyOrder} level at which the last segment needed
     *     its own failure domain; above NODE only with strict spread.
     * @param segmentsApart the number of new segments that each need their own domain of that level.
     * @param segments the segments in order; if no chunk was found, the last one has none.
     * @param survival null if the pool has no survival rule.
     */
    public record Extent(
            int lowestLevel,
            int segmentsApart,
            List<Segment> segments,
            @Nullable Survival survival) {}

    /**
     * How the pool's survival rule applied to an extent.
     *
     * @param tolerance the most segments in one domain with which the extent meets the rule.
     * @param perDomain the most segments that placement allowed in one domain.
     * @param domains the pool's number of such domains.
     * @param full if the extent was refused, a chunk in the domain that most lacked space, if any.
     */
    public record Survival(
            SurvivalRule rule,
            int tolerance,
            int perDomain,
            int domains,
            @Nullable Place full) {}

    /**
     * The outcome of one request item.
     *
     * @param expected the limit or expected value that details the reason.
     * @param found the actual value that details the reason.
     * @param funnel null if the item was refused before placement began.
     * @param headroom null if the item was refused before placement began, or may use the rebuild headroom.
     * @param extents the extents attempted, in order.
     * @param sources the chunk IDs of a reposition's sources, best first.
     * @param slots null unless the item is a refused reposition that takes slots.
     */
    public record Item(
            Asked asked,
            ResultCode result,
            Reason reason,
            long expected,
            long found,
            long granted,
            @Nullable Funnel funnel,
            @Nullable Headroom headroom,
            List<Extent> extents,
            List<Integer> sources,
            @Nullable Slots slots,
            PoolRules rules) {}

    /**
     * The copy slots (permits for concurrent copies) and network paths available to a refused rebuild or move.
     *
     * @param limit the number of slots per chunk.
     * @param free the number of possible destinations with a free slot, or {@link #NOT_ASKED} if the copy was refused
     *     before a destination was sought.
     * @param reachable how many of those have a good path from a source.
     * @param sources the slot usage of each responsive source.
     * @param nodeLimit the limit of a node that holds back a source or, if destinations were sought, one of those.
     */
    public record Slots(int limit, int free, int reachable, List<SourceSlots> sources, CopyLimit nodeLimit) {
        /** Means that the candidates were not counted. */
        public static final int NOT_ASKED = -1;
    }

    /**
     * How busy a source chunk is with segment copies.
     *
     * @param held the number of copies that it is running.
     */
    public record SourceSlots(int chunk, int held) {}
}
