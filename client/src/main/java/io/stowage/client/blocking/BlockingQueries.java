package io.stowage.client.blocking;

import io.stowage.client.StowageException;
import io.stowage.codecs.BooleanType;
import io.stowage.codecs.ChunksQueryEncoder;
import io.stowage.codecs.ChunksReplyDecoder;
import io.stowage.codecs.CommandReplyDecoder;
import io.stowage.codecs.ConfigQueryEncoder;
import io.stowage.codecs.ConfigReplyDecoder;
import io.stowage.codecs.DisksQueryEncoder;
import io.stowage.codecs.DisksReplyDecoder;
import io.stowage.codecs.EmsQueryEncoder;
import io.stowage.codecs.EmsReplyDecoder;
import io.stowage.codecs.FailureDomain;
import io.stowage.codecs.FindPeersEncoder;
import io.stowage.codecs.FindPeersReplyDecoder;
import io.stowage.codecs.HeadroomQueryEncoder;
import io.stowage.codecs.HeadroomReplyDecoder;
import io.stowage.codecs.Health;
import io.stowage.codecs.LayoutsQueryEncoder;
import io.stowage.codecs.LayoutsReplyDecoder;
import io.stowage.codecs.LicenceQueryEncoder;
import io.stowage.codecs.LicenceReplyDecoder;
import io.stowage.codecs.MemberListQueryEncoder;
import io.stowage.codecs.MemberListReplyDecoder;
import io.stowage.codecs.MemberStatusQueryEncoder;
import io.stowage.codecs.MemberStatusReplyDecoder;
import io.stowage.codecs.MessageHeaderDecoder;
import io.stowage.codecs.MessageHeaderEncoder;
import io.stowage.codecs.NodesQueryEncoder;
import io.stowage.codecs.NodesReplyDecoder;
import io.stowage.codecs.PoolConfigQueryEncoder;
import io.stowage.codecs.PoolConfigReplyDecoder;
import io.stowage.codecs.PoolsQueryEncoder;
import io.stowage.codecs.PoolsReplyDecoder;
import io.stowage.codecs.Reason;
import io.stowage.codecs.RemovalQueryEncoder;
import io.stowage.codecs.RemovalReplyDecoder;
import io.stowage.codecs.ReplyHeaderDecoder;
import io.stowage.codecs.ReservationsQueryEncoder;
import io.stowage.codecs.ReservationsReplyDecoder;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.Selection;
import io.stowage.codecs.SpaceQueryEncoder;
import io.stowage.codecs.SpaceReplyDecoder;
import io.stowage.codecs.StateHashQueryEncoder;
import io.stowage.codecs.StateHashReplyDecoder;
import io.stowage.codecs.StatusQueryEncoder;
import io.stowage.codecs.StatusReplyDecoder;
import io.stowage.codecs.ThinLimit;
import io.stowage.codecs.TopologyQueryEncoder;
import io.stowage.codecs.TopologyReplyDecoder;
import io.stowage.codecs.TroublesQueryEncoder;
import io.stowage.codecs.TroublesReplyDecoder;
import io.stowage.codecs.wire.Blank;
import io.stowage.codecs.wire.MemberStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.sbe.MessageDecoderFlyweight;
import org.agrona.sbe.MessageEncoderFlyweight;
import org.jspecify.annotations.Nullable;

/**
 * Synchronous queries of a cluster's state. Each listing fetches all its pages and returns plain records.
 *
 * <p>{@link BlockingOperator} runs these queries over a session; {@link #over} runs them over any other channel. A
 * refused query throws a {@link StowageException}. Servers of version 0.1 have no recovery state, so queries about it
 * return empty results. Use it from one thread at a time.
 */
public sealed class BlockingQueries permits BlockingOperator {
    private final QueryChannel channel;
    private final BooleanType ignoresLicence;
    private final ExpandableArrayBuffer frame = new ExpandableArrayBuffer();
    private final MessageHeaderEncoder queryHeader = new MessageHeaderEncoder();

    BlockingQueries(final QueryChannel channel) {
        this(channel, BooleanType.FALSE);
    }

    private BlockingQueries(final QueryChannel channel, final BooleanType ignoresLicence) {
        this.channel = channel;
        this.ignoresLicence = ignoresLicence;
    }

    /**
     * Creates queries that run over a custom channel instead of a session.
     *
     * @param channel sends each query to an engine and returns its reply.
     * @return queries with the same results as an operator's.
     */
    public static BlockingQueries over(final QueryChannel channel) {
        return new BlockingQueries(channel);
    }

    /** {@return the queries about connected clients and revoked credentials} */
    public AccessQueries access() {
        return new AccessQueries(this);
    }

    /** {@return the listings of the chunks that have a problem, as {@link Selection#PROBLEMS} defines it} */
    public SelectedQueries problems() {
        return selected(Selection.PROBLEMS, 0);
    }

    /**
     * Returns the listings of some chunks only.
     *
     * @param selection which chunks to list.
     * @param id the id of the chunk, node or pool.
     * @return the listings, which use the same channel.
     */
    public SelectedQueries selected(final Selection selection, final int id) {
        return new SelectedQueries(this, selection, id);
    }

    /**
     * Returns a copy of this object that sends each distinct query only once. Methods that read the same reply, such as
     * {@link #headroom} and {@link #usableRoom}, then cost one query and agree with each other. Replies never expire, so
     * use a new copy for each report.
     *
     * @return the same queries, over the same channel.
     */
    public BlockingQueries cached() {
        return new BlockingQueries(new CachingChannel(channel), ignoresLicence);
    }

    /** {@return all nodes, ordered by id} */
    public List<NodeRow> nodes() {
        return readNodes(ReplyRows::node);
    }

    /**
     * Lists the nodes whose link does not limit their copies, because its speed is not known.
     *
     * @return the nodes, ordered by id; empty below feature level 8.
     */
    public List<NodeRow> nodesOfUnknownSpeed() {
        return readNodes(row -> row.linkBytesPerSecond() == 0 ? ReplyRows.node(row) : null);
    }

    private List<NodeRow> readNodes(final Function<NodesReplyDecoder.RowsDecoder, @Nullable NodeRow> reader) {
        return listing(reader, after -> {
            final var reply = request(begin(new NodesQueryEncoder()).after(after), new NodesReplyDecoder());
            return new Page<>(reply.next(), reply.rows());
        });
    }

    /** {@return all chunks, ordered by id} */
    public List<ChunkRow> chunks() {
        return readChunks(ReplyRows::chunk);
    }

    /**
     * Lists the unresponsive (DISCONNECTED) chunks, with the time at which each becomes LOST or the reason why that is
     * delayed.
     *
     * @return one entry for each such chunk.
     */
    public List<SilentChunk> silentChunks() {
        return readChunks(BlockingQueries::silentChunk);
    }

    static @Nullable SilentChunk silentChunk(final ChunksReplyDecoder.RowsDecoder row) {
        return row.health() == Health.DISCONNECTED
                ? new SilentChunk(
                        (int) row.chunk(),
                        (int) row.node(),
                        row.hold(),
                        row.lostAt() == ChunksReplyDecoder.RowsDecoder.lostAtNullValue() ? 0 : row.lostAt())
                : null;
    }

    /**
     * Lists all chunks through a custom mapping, which can read fields that {@link ChunkRow} lacks, such as the I/O
     * load.
     *
     * @param reader converts a row, which is valid only during the call; it returns null to omit the chunk.
     * @param <T> the type of the converted rows.
     * @return the converted rows, ordered by chunk id.
     */
    public <T> List<T> readChunks(final Function<ChunksReplyDecoder.RowsDecoder, @Nullable T> reader) {
        return listing(reader, after -> {
            final var reply = request(begin(new ChunksQueryEncoder()).after(after), new ChunksReplyDecoder());
            return new Page<>(reply.next(), reply.rows());
        });
    }

    /**
     * Returns the space accounting of all chunks.
     *
     * @return one row for each chunk and tier.
     */
    public List<SpaceRow> space() {
        return space(0);
    }

    /**
     * Returns the space accounting of one chunk, or of all.
     *
     * @param chunk a chunk id, or 0 for all chunks.
     * @return one row for each chunk and tier.
     */
    public List<SpaceRow> space(final int chunk) {
        return listing(ReplyRows::space, after -> {
            final var reply =
                    request(begin(new SpaceQueryEncoder()).chunk(chunk).after(after), new SpaceReplyDecoder());
            return new Page<>(reply.next(), reply.rows());
        });
    }

    /** {@return all extent managers, ordered by id} */
    public List<EmRow> ems() {
        return ems(ReplyRows::em);
    }

    /**
     * Returns each extent manager's prefetched placements: the space that it has reserved in advance for future
     * extents, as of its last report.
     *
     * @return one entry for each extent manager that has any, ordered by id.
     */
    public List<PrefetchRow> prefetched() {
        return ems(row -> row.prefetchedBytes() > 0
                ? new PrefetchRow((int) row.em(), row.prefetchedSegments(), row.prefetchedBytes())
                : null);
    }

    /**
     * Lists the extent managers that have not sent a space report since the server's state was lost and the server
     * restarted empty. Nothing is placed until each has reported or been removed.
     *
     * @return their ids.
     */
    public List<Integer> emsThatOweReports() {
        final long owed = queryStatus().reportsOwed();
        return owed == 0 || owed == StatusReplyDecoder.reportsOwedNullValue()
                ? List.of()
                : ems(row -> row.owesReport() == BooleanType.TRUE ? (int) row.em() : null);
    }

    <T> List<T> ems(final Function<EmsReplyDecoder.RowsDecoder, @Nullable T> reader) {
        return listing(reader, after -> {
            final var reply = request(begin(new EmsQueryEncoder()).after(after), new EmsReplyDecoder());
            return new Page<>(reply.next(), reply.rows());
        });
    }

    /** {@return all storage pools, ordered by id} */
    public List<PoolRow> pools() {
        return listing(ReplyRows::pool, this::poolsPage);
    }

    /**
     * Returns the tier usage of all storage pools, and the modes that control how their data moves within and between
     * tiers.
     *
     * @return one row for each pool, ordered by id; empty from a server before version 0.4.
     */
    public List<PoolTiersRow> poolTiers() {
        return listing(PoolTiersRow::of, this::poolsPage);
    }

    /**
     * Returns how much of each storage pool's space extents can use.
     *
     * @return the rows, ordered by pool id; empty from a server before version 0.5.
     */
    public List<UsableSizeRow> usableSizes() {
        return listing(UsableSizeRow::of, this::poolsPage);
    }

    private Page<PoolsReplyDecoder.RowsDecoder> poolsPage(final int after) {
        final var reply = request(begin(new PoolsQueryEncoder()).after(after), new PoolsReplyDecoder());
        return new Page<>(reply.next(), reply.rows());
    }

    /** {@return all zones, racks and bricks, ordered by id} */
    public List<DomainRow> topology() {
        return listing(ReplyRows::domain, after -> {
            final var reply = request(begin(new TopologyQueryEncoder()).after(after), new TopologyReplyDecoder());
            return new Page<>(reply.next(), reply.rows());
        });
    }

    /** {@return all cluster-wide settings, with their current values} */
    public List<ConfigRow> config() {
        return read(
                request(begin(new ConfigQueryEncoder()), new ConfigReplyDecoder())
                        .rows(),
                ReplyRows::config);
    }

    /** {@return the settings that apply to each pool; a server before version 0.8 has no overrides} */
    public PoolSettings poolSettings() {
        return new PoolSettings(config(), listing(OverrideRow::of, after -> {
            final DirectBuffer frame = send(begin(new PoolConfigQueryEncoder()).after(after));
            if (outcome(frame).reason() == Reason.UNKNOWN_TEMPLATE) {
                return new Page<PoolConfigReplyDecoder.RowsDecoder>(0, List.of());
            }
            final PoolConfigReplyDecoder reply = decode(frame, new PoolConfigReplyDecoder());
            return new Page<>(reply.next(), reply.rows());
        }));
    }

    /**
     * Returns the space that an extent manager has reserved but not yet included in a space report.
     *
     * @param em the extent manager's id.
     * @return one row for each space version.
     */
    public List<ReservationRow> reservations(final int em) {
        final var reply = request(begin(new ReservationsQueryEncoder()).em(em), new ReservationsReplyDecoder());
        return read(reply.rows(), ReplyRows::reservation);
    }

    /** {@return the hash of the server's whole replicated state, with its log position} */
    public StateHash stateHash() {
        final StateHashReplyDecoder decoder = request(begin(new StateHashQueryEncoder()), new StateHashReplyDecoder());
        final long position = decoder.header().position();
        return new StateHash(decoder.hash(), position);
    }

    /**
     * {@return the cluster's active feature level, the newest supported level, and the members that block an upgrade}
     */
    public RulesStatus rules() {
        final StatusReplyDecoder s = queryStatus();
        final int level = s.level();
        if (level == StatusReplyDecoder.levelNullValue()) {
            return new RulesStatus(1, 1, List.of());
        }
        final int newestLevel = s.newestLevel();
        final long heldBy = s.levelHeldBy();
        return new RulesStatus(
                level,
                newestLevel,
                heldBy < 0
                        ? List.of(RulesStatus.ALONE)
                        : IntStream.range(0, Long.SIZE)
                                .filter(place -> (heldBy & 1L << place) != 0)
                                .boxed()
                                .toList());
    }

    /** {@return the cluster's health and totals} */
    public ClusterStatus status() {
        final StatusReplyDecoder s = queryStatus();
        return new ClusterStatus(
                new UUID(s.clusterHigh(), s.clusterLow()),
                s.header().position(),
                s.time(),
                s.commands(),
                s.topologyVersion(),
                s.nodeMapVersion(),
                s.topologyStable() == BooleanType.TRUE,
                s.capacityBytes(),
                s.capacityAllocated(),
                s.performanceBytes(),
                s.performanceAllocated(),
                (int) s.nodes(),
                (int) s.chunks(),
                (int) s.healthy(),
                (int) s.eligible(),
                (int) s.disconnected(),
                (int) s.lost(),
                (int) s.isolated(),
                (int) s.removing(),
                (int) s.ems(),
                (int) s.pools(),
                (int) s.zones(),
                (int) s.racks());
    }

    /**
     * Returns the rebuild headroom: which failures each pool has enough free space to rebuild from, and how much space
     * is set aside for that.
     *
     * @return one row for each pool and tier that has capacity.
     */
    public List<HeadroomRow> headroom() {
        return headroomRows(ReplyRows::headroom);
    }

    /**
     * Returns how many more extents fit into each pool, and how much free space is unusable because it is unevenly
     * distributed.
     *
     * @return one row for each pool and tier that has capacity, in the order of {@link #headroom}; empty if the server
     *     is too old to report this.
     */
    public List<UsableRoomRow> usableRoom() {
        return headroomRows((row, configured) -> ReplyRows.usableSpace(row)).stream()
                .filter(row -> row.extentsOfTwo() != HeadroomReplyDecoder.RowsDecoder.extentsOfTwoNullValue())
                .toList();
    }

    /**
     * Estimates how much data could be rebuilt after each pool's worst loss of one failure domain, and how much more
     * space the rest would need.
     *
     * @return one row for each pool and tier that has capacity, in the order of {@link #headroom}; empty if the server
     *     is too old to report this.
     */
    public List<LossRow> worstLosses() {
        return headroomRows((row, configured) -> ReplyRows.loss(row)).stream()
                .filter(row -> row.heldBytes() != HeadroomReplyDecoder.RowsDecoder.lossHeldBytesNullValue())
                .toList();
    }

    /**
     * Returns the extent widths (numbers of segments per extent) that are in use.
     *
     * @return one row for each pool and tier that has capacity, in the order of {@link #headroom}; empty if the server
     *     is too old to report this.
     */
    public List<WidthsRow> extentWidths() {
        return headroomRows((row, configured) -> new WidthsRow(row.widths(), (int) row.pool(), row.tier())).stream()
                .filter(row -> row.widths() != HeadroomReplyDecoder.RowsDecoder.widthsNullValue())
                .toList();
    }

    /**
     * Returns how much more thin data each pool accepts.
     *
     * @return one row for each pool and tier that has capacity, in the order of {@link #headroom}; empty from a server
     *     before version 0.7.
     */
    public List<ThinSpaceRow> thinSpace() {
        return headroomRows((row, configured) -> ThinSpaceRow.of(row)).stream()
                .filter(row -> row.limit() != ThinLimit.NULL_VAL)
                .toList();
    }

    /**
     * Returns the layouts in use in each pool, and how the survival rule limits their free space.
     *
     * @return one row for each pool and tier that has capacity, in the order of {@link #headroom}; empty from a server
     *     before version 0.8.
     */
    public List<SurvivalSpaceRow> survivalSpace() {
        final List<SurvivalSpaceRow> rows = listing(SurvivalSpaceRow::of, after -> {
            final var reply = request(
                    begin(new HeadroomQueryEncoder()).after(after).ignoreLicence(ignoresLicence),
                    new HeadroomReplyDecoder());
            return new Page<HeadroomReplyDecoder.RowsDecoder>(reply.next(), reply.rows());
        });
        if (rows.isEmpty()) {
            return rows;
        }
        final List<SurvivalSpaceRow.UsedLayout> layouts = listing(SurvivalSpaceRow.UsedLayout::of, after -> {
            final var reply = request(begin(new LayoutsQueryEncoder()).after(after), new LayoutsReplyDecoder());
            return new Page<LayoutsReplyDecoder.RowsDecoder>(reply.next(), reply.rows());
        });
        return rows.stream().map(row -> row.with(layouts)).toList();
    }

    private <T> List<T> headroomRows(final BiFunction<HeadroomReplyDecoder.RowsDecoder, FailureDomain, T> reader) {
        final HeadroomReplyDecoder reply = new HeadroomReplyDecoder();
        return listing(row -> reader.apply(row, reply.configured()), after -> {
            request(begin(new HeadroomQueryEncoder()).after(after).ignoreLicence(ignoresLicence), reply);
            return new Page<>(reply.next(), reply.rows());
        });
    }

    /**
     * Returns a copy of this object whose {@link #headroom} and {@link #usableRoom} show the free space of the disks
     * even after the licence has expired. By default, they then show that nothing fits.
     *
     * @return the same queries, over the same channel.
     */
    public BlockingQueries ignoringLicence() {
        return new BlockingQueries(channel, BooleanType.TRUE);
    }

    /**
     * Reads the IOPS and bandwidth of all chunks, and sums them.
     *
     * @return the load by chunk, node, pool, zone and cluster.
     */
    public LoadReport load() {
        return LoadReport.read(this);
    }

    /** {@return the licence limits and the current usage} */
    public Licence licence() {
        final LicenceReplyDecoder l = request(begin(new LicenceQueryEncoder()), new LicenceReplyDecoder());
        return new Licence(
                l.maxNodes(), l.nodes(), l.maxChunks(), l.chunks(), l.maxRawBytes(), l.usedRawBytes(), l.expiry());
    }

    /**
     * Returns the host on which each cluster member should run.
     *
     * @return the current member list, or the configured members if no list has been set.
     */
    public MemberList memberList() {
        final var reply = request(begin(new MemberListQueryEncoder()), new MemberListReplyDecoder());
        return new MemberList(
                reply.generation(), read(reply.rows(), row -> new MemberRow(row.member(), row.host(), row.endpoint())));
    }

    /**
     * Returns what draining a chunk would require, without starting the drain.
     *
     * @param chunk the chunk id.
     * @return the data to move, and whether it fits elsewhere.
     */
    public RemovalPlan removalPlan(final int chunk) {
        final RemovalReplyDecoder r = request(begin(new RemovalQueryEncoder()).chunk(chunk), new RemovalReplyDecoder());
        return new RemovalPlan(
                r.bytes(), r.segments(), r.pendingBytes(), r.freeElsewhere(), r.feasible() == BooleanType.TRUE);
    }

    /**
     * Lists the extent managers that have segments or reservations on a chunk, and therefore block its removal.
     *
     * @param chunk the chunk id.
     * @return the extent managers, ordered by id; empty for an unknown chunk, or from a server before version 0.3.
     */
    public List<HolderRow> holders(final int chunk) {
        return listing(BlockingQueries::holder, after -> {
            final var reply = request(begin(new EmsQueryEncoder()).after(after).ofChunk(chunk), new EmsReplyDecoder());
            return new Page<>(reply.next(), reply.rows());
        });
    }

    private static @Nullable HolderRow holder(final EmsReplyDecoder.RowsDecoder row) {
        return row.chunkSegments() == EmsReplyDecoder.RowsDecoder.chunkSegmentsNullValue()
                        || (row.chunkSegments() | row.chunkReservedBytes()) == 0
                ? null
                : new HolderRow(
                        (int) row.em(),
                        row.chunkSegments(),
                        row.chunkReservedBytes(),
                        row.chunkNarrowest() == EmsReplyDecoder.RowsDecoder.chunkNarrowestNullValue()
                                ? 0
                                : row.chunkNarrowest());
    }

    /**
     * Returns the progress of recovery: missing segments, running copies and waiting rebuilds.
     *
     * @return one entry for each extent manager, ordered by id.
     */
    public List<RecoveryRow> recovery() {
        return ems(row -> row.repositions() == EmsReplyDecoder.RowsDecoder.repositionsNullValue()
                ? null
                : new RecoveryRow(
                        (int) row.em(),
                        (int) row.repositions(),
                        row.missingAtRisk(),
                        row.missingOneLeft(),
                        row.missingMoreLeft(),
                        row.waitingForSlot(),
                        row.waitingForSpace(),
                        row.slotsNeeded(),
                        (int) row.sinks(),
                        (int) row.elevates()));
    }

    /**
     * Returns what limits the rebuild of each extent manager that has missing segments waiting.
     *
     * @return the extent managers, ordered by id; empty from a server before version 0.8.
     */
    public List<RebuildLimitRow> rebuildLimits() {
        return ems(RebuildLimitRow::of);
    }

    /**
     * Lists the extent managers that have unrecoverable segments or are unresponsive.
     *
     * @return the extent managers, ordered by id; empty from a server before version 0.3.
     */
    public List<ObstacleRow> obstacles() {
        return ems(row -> row.silentMs() == EmsReplyDecoder.RowsDecoder.silentMsNullValue()
                        || (row.unrecoverable() | row.silentMs()) == 0
                ? null
                : new ObstacleRow((int) row.em(), row.unrecoverable(), row.silentMs(), row.slotsBackInMs()));
    }

    /**
     * Returns how much data each extent manager has, and how many of its segments are on chunks that are lost or being
     * removed.
     *
     * @return one entry for each extent manager, ordered by id; empty from a server before version 0.3.
     */
    public List<HoldingRow> holdings() {
        return ems(row -> row.segmentsOnLost() == EmsReplyDecoder.RowsDecoder.segmentsOnLostNullValue()
                ? null
                : new HoldingRow(
                        (int) row.em(),
                        row.lastVersion() != 0 || row.rows() != 0,
                        row.reportedBytes() + row.pendingBytes(),
                        row.segmentsOnLost(),
                        row.segmentsOnRemoving(),
                        row.reservedOnLeaving()));
    }

    /** {@return the current cluster-wide state of segment copies, network health and capabilities} */
    public SteeringStatus steering() {
        final StatusReplyDecoder s = queryStatus();
        return s.repositions() == StatusReplyDecoder.repositionsNullValue()
                ? SteeringStatus.NONE
                : new SteeringStatus(
                        (int) s.repositions(),
                        s.repositionMs(),
                        (int) s.poorNodes(),
                        (int) s.nodesBehindUplinks(),
                        s.enabledCapabilities(),
                        s.heldCapabilities(),
                        s.enabledEmCapabilities(),
                        s.heldEmCapabilities());
    }

    /**
     * {@return the number of slots (permits that limit concurrent segment copies) held by running copies, by chunk id}
     */
    public Map<Integer, Integer> slots() {
        final Map<Integer, Integer> byChunk = new TreeMap<>();
        readChunks(row -> {
            if (row.slots() != ChunksReplyDecoder.RowsDecoder.slotsNullValue()) {
                byChunk.put((int) row.chunk(), (int) row.slots());
            }
            return null;
        });
        return byChunk;
    }

    /** {@return the capability bit mask of each extent manager, by its id} */
    public Map<Integer, Long> emCapabilities() {
        final Map<Integer, Long> byEm = new TreeMap<>();
        ems(row -> {
            if (row.capabilities() != EmsReplyDecoder.RowsDecoder.capabilitiesNullValue()) {
                byEm.put((int) row.em(), row.capabilities());
            }
            return null;
        });
        return byEm;
    }

    /**
     * Lists the peers that a chunk's node should probe to monitor the network.
     *
     * @param chunk the chunk id.
     * @return one entry for each peer node.
     */
    public List<PeerRow> peers(final int chunk) {
        return read(
                request(begin(new FindPeersEncoder()).chunk(chunk), new FindPeersReplyDecoder())
                        .peers(),
                ReplyRows::peer);
    }

    /** {@return the queries about balancing and drains, which use the same channel} */
    public MoveQueries moves() {
        return new MoveQueries(this);
    }

    /** {@return the queries about fault tolerance and whether nodes may be stopped, which use the same channel} */
    public SafetyQueries safety() {
        return new SafetyQueries(this);
    }

    /**
     * Lists faults that need an operator's attention, such as missing disks; refused registrations, reports or secrets;
     * and a server without secrets.
     *
     * @return at most the 128 newest faults, followed by those of the responding server itself; empty from a server
     *     before version 0.3.
     */
    public List<TroubleRow> troubles() {
        final DirectBuffer reply = send(begin(new TroublesQueryEncoder()));
        return outcome(reply).reason() == Reason.UNKNOWN_TEMPLATE
                ? List.of()
                : read(decode(reply, new TroublesReplyDecoder()).rows(), ReplyRows::fault);
    }

    /**
     * Returns the lag, free disk space, flush latency and certificate status of the cluster's members.
     *
     * @return one entry for each member that has reported in the last 3 s; empty from a standalone server, or from a
     *     leader before version 0.5.
     */
    public List<MemberStatus> memberStatus() {
        final DirectBuffer reply = send(begin(new MemberStatusQueryEncoder()));
        return outcome(reply).reason() == Reason.UNKNOWN_TEMPLATE
                ? List.of()
                : read(decode(reply, new MemberStatusReplyDecoder()).rows(), MemberStatus::of);
    }

    /**
     * Returns the disk and network link measurements that chunks report, and their health scores.
     *
     * @param onlyDegraded true to list only degraded or failing chunks.
     * @return one entry for each chunk that reports any; empty if the server is too old for this query.
     */
    public List<DiskRow> disks(final boolean onlyDegraded) {
        return listing(DiskRow::of, after -> {
            final DirectBuffer frame = send(begin(new DisksQueryEncoder())
                    .after(after)
                    .onlyAiling(onlyDegraded ? BooleanType.TRUE : BooleanType.FALSE));
            if (outcome(frame).reason() == Reason.UNKNOWN_TEMPLATE) {
                return new Page<DisksReplyDecoder.RowsDecoder>(0, List.of());
            }
            final DisksReplyDecoder reply = decode(frame, new DisksReplyDecoder());
            return new Page<>(reply.next(), reply.rows());
        });
    }

    /**
     * Returns the audit trail.
     *
     * @param afterPosition the log position after which entries are wanted; 0 for all.
     * @return the trail; empty below feature level 5.
     */
    public Optional<AuditTrail> audit(final long afterPosition) {
        return AuditTrail.read(this, afterPosition);
    }

    /** One page of a listing. {@code next} is the id after which the next page starts, or 0 on the last page. */
    record Page<R>(long next, Iterable<R> rows) {}

    static <R, T> List<T> listing(final Function<R, @Nullable T> reader, final IntFunction<Page<R>> pageAfter) {
        final List<T> rows = new ArrayList<>();
        int after = 0;
        do {
            final Page<R> page = pageAfter.apply(after);
            rows.addAll(read(page.rows(), reader));
            final int next = (int) page.next();
            if (next != 0 && Integer.compareUnsigned(next, after) <= 0) {
                throw new StowageException("the server's listing does not advance past " + after + "; upgrade it");
            }
            after = next;
        } while (after != 0);
        return rows;
    }

    private static <R, T> List<T> read(final Iterable<R> group, final Function<R, @Nullable T> reader) {
        final List<T> rows = new ArrayList<>();
        for (final R row : group) {
            final T read = reader.apply(row);
            if (read != null) {
                rows.add(read);
            }
        }
        return rows;
    }

    private StatusReplyDecoder queryStatus() {
        return request(begin(new StatusQueryEncoder()), new StatusReplyDecoder());
    }

    <E extends MessageEncoderFlyweight> E begin(final E query) {
        return Blank.message(query, frame, queryHeader);
    }

    <D extends MessageDecoderFlyweight> D request(final MessageEncoderFlyweight query, final D decoder) {
        return decode(send(query), decoder);
    }

    DirectBuffer send(final MessageEncoderFlyweight query) {
        return channel.ask(frame, MessageHeaderEncoder.ENCODED_LENGTH + query.encodedLength());
    }

    static <D extends MessageDecoderFlyweight> D decode(final DirectBuffer reply, final D decoder) {
        outcome(reply).orThrow();
        final MessageHeaderDecoder header = new MessageHeaderDecoder().wrap(reply, 0);
        if (header.templateId() != decoder.sbeTemplateId()) {
            throw new StowageException("the server answered the query with message " + header.templateId()
                    + " instead of " + decoder.sbeTemplateId() + "; use builds of the same version");
        }
        decoder.wrap(reply, MessageHeaderDecoder.ENCODED_LENGTH, header.blockLength(), header.version());
        return decoder;
    }

    static Outcome outcome(final DirectBuffer reply) {
        final MessageHeaderDecoder header = new MessageHeaderDecoder().wrap(reply, 0);
        if (header.templateId() == CommandReplyDecoder.TEMPLATE_ID) {
            final CommandReplyDecoder decoder = new CommandReplyDecoder().wrapAndApplyHeader(reply, 0, header);
            return outcome(decoder.header(), decoder.expected(), decoder.found());
        }
        return outcome(new ReplyHeaderDecoder().wrap(reply, MessageHeaderDecoder.ENCODED_LENGTH), 0, 0);
    }

    static Outcome outcome(final ReplyHeaderDecoder replyHeader, final long expected, final long found) {
        final ResultCode result = replyHeader.result();
        final Reason reason = replyHeader.reason();
        return new Outcome(result, reason, expected, found, replyHeader.position());
    }
}
