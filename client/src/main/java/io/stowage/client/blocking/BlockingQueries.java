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
import io.stowage.codecs.PoolsQueryEncoder;
import io.stowage.codecs.PoolsReplyDecoder;
import io.stowage.codecs.Reason;
import io.stowage.codecs.RemovalQueryEncoder;
import io.stowage.codecs.RemovalReplyDecoder;
import io.stowage.codecs.ReplyHeaderDecoder;
import io.stowage.codecs.ReservationsQueryEncoder;
import io.stowage.codecs.ReservationsReplyDecoder;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.SpaceQueryEncoder;
import io.stowage.codecs.SpaceReplyDecoder;
import io.stowage.codecs.StateHashQueryEncoder;
import io.stowage.codecs.StateHashReplyDecoder;
import io.stowage.codecs.StatusQueryEncoder;
import io.stowage.codecs.StatusReplyDecoder;
import io.stowage.codecs.TopologyQueryEncoder;
import io.stowage.codecs.TopologyReplyDecoder;
import io.stowage.codecs.TroublesQueryEncoder;
import io.stowage.codecs.TroublesReplyDecoder;
import io.stowage.codecs.wire.Blank;
import io.stowage.codecs.wire.MemberStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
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
 * What an operator can ask: listings are put together from their pages. {@link BlockingOperator} asks in a session; {@link #over} asks by any
 * other way. Each call throws a {@link StowageException} where its query is refused. Servers of version 0.1 know nothing of recovery and what
 * steers it: these answers are empty. One thread at a time.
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
     * Reads a cluster without a session of its own.
     *
     * @param channel takes each query to an engine, and brings its reply.
     * @return the same rows as an operator gets.
     */
    public static BlockingQueries over(final QueryChannel channel) {
        return new BlockingQueries(channel);
    }

    /**
     * All nodes.
     *
     * @return in the order of their ids.
     */
    public List<NodeRow> nodes() {
        return listing(ReplyRows::node, after -> {
            final var reply = ask(begin(new NodesQueryEncoder()).after(after), new NodesReplyDecoder());
            return new Page<>(reply.next(), reply.rows());
        });
    }

    /**
     * All chunks.
     *
     * @return in the order of their ids.
     */
    public List<ChunkRow> chunks() {
        return readChunks(ReplyRows::chunk);
    }

    /**
     * Chunks that are DISCONNECTED, and what keeps them from being LOST.
     *
     * @return one entry a chunk.
     */
    public List<SilentChunk> silentChunks() {
        return readChunks(row -> row.health() == Health.DISCONNECTED
                ? new SilentChunk(
                        (int) row.chunk(),
                        (int) row.node(),
                        row.hold(),
                        row.lostAt() == ChunksReplyDecoder.RowsDecoder.lostAtNullValue() ? 0 : row.lostAt())
                : null);
    }

    /**
     * All chunks, with fields that {@link ChunkRow} does not have, such as their load.
     *
     * @param reader makes something of a row, which is valid only during the call; null leaves the chunk out.
     * @param <T>    what it makes.
     * @return in the order of their ids.
     */
    public <T> List<T> readChunks(final Function<ChunksReplyDecoder.RowsDecoder, @Nullable T> reader) {
        return listing(reader, after -> {
            final var reply = ask(begin(new ChunksQueryEncoder()).after(after), new ChunksReplyDecoder());
            return new Page<>(reply.next(), reply.rows());
        });
    }

    /**
     * Space by term, of all chunks.
     *
     * @return one row a chunk and tier.
     */
    public List<SpaceRow> space() {
        return space(0);
    }

    /**
     * Space by term.
     *
     * @param chunk id; 0: all.
     * @return one row a chunk and tier.
     */
    public List<SpaceRow> space(final int chunk) {
        return listing(ReplyRows::space, after -> {
            final var reply = ask(begin(new SpaceQueryEncoder()).chunk(chunk).after(after), new SpaceReplyDecoder());
            return new Page<>(reply.next(), reply.rows());
        });
    }

    /**
     * All extent managers.
     *
     * @return in the order of their ids.
     */
    public List<EmRow> ems() {
        return ems(ReplyRows::em);
    }

    /**
     * The prefetched placements of the extent managers, as of their last reports.
     *
     * @return one entry for each that has any, in the order of their ids.
     */
    public List<PrefetchRow> prefetched() {
        return ems(row -> row.prefetchedBytes() > 0
                ? new PrefetchRow((int) row.em(), row.prefetchedSegments(), row.prefetchedBytes())
                : null);
    }

    /**
     * Extent managers whose report is waited for: since the state was started afresh nothing is placed before they have told what they hold, or
     * were removed.
     *
     * @return their ids.
     */
    public List<Integer> emsThatOweReports() {
        final long owed = askStatus().reportsOwed();
        return owed == 0 || owed == StatusReplyDecoder.reportsOwedNullValue()
                ? List.of()
                : ems(row -> row.owesReport() == BooleanType.TRUE ? (int) row.em() : null);
    }

    <T> List<T> ems(final Function<EmsReplyDecoder.RowsDecoder, @Nullable T> reader) {
        return listing(reader, after -> {
            final var reply = ask(begin(new EmsQueryEncoder()).after(after), new EmsReplyDecoder());
            return new Page<>(reply.next(), reply.rows());
        });
    }

    /**
     * All storage pools.
     *
     * @return in the order of their ids.
     */
    public List<PoolRow> pools() {
        return listing(ReplyRows::pool, this::poolsPage);
    }

    /**
     * The fill and the modes of all storage pools.
     *
     * @return in the order of their ids; none from a server before version 0.4.
     */
    public List<PoolTiersRow> poolTiers() {
        return listing(PoolTiersRow::of, this::poolsPage);
    }

    /**
     * The space of all storage pools that extents can use.
     *
     * @return in the order of their ids; none from a server before version 0.5.
     */
    public List<UsableSizeRow> usableSizes() {
        return listing(UsableSizeRow::of, this::poolsPage);
    }

    private Page<PoolsReplyDecoder.RowsDecoder> poolsPage(final int after) {
        final var reply = ask(begin(new PoolsQueryEncoder()).after(after), new PoolsReplyDecoder());
        return new Page<>(reply.next(), reply.rows());
    }

    /**
     * All zones, racks and bricks.
     *
     * @return in the order of their ids.
     */
    public List<DomainRow> topology() {
        return listing(ReplyRows::domain, after -> {
            final var reply = ask(begin(new TopologyQueryEncoder()).after(after), new TopologyReplyDecoder());
            return new Page<>(reply.next(), reply.rows());
        });
    }

    /**
     * The configuration of the cluster.
     *
     * @return all keys.
     */
    public List<ConfigRow> config() {
        return read(
                ask(begin(new ConfigQueryEncoder()), new ConfigReplyDecoder()).rows(), ReplyRows::config);
    }

    /**
     * Open reservations of an extent manager.
     *
     * @param em id.
     * @return by version.
     */
    public List<ReservationRow> reservations(final int em) {
        final var reply = ask(begin(new ReservationsQueryEncoder()).em(em), new ReservationsReplyDecoder());
        return read(reply.rows(), ReplyRows::reservation);
    }

    /**
     * Hash over the whole state.
     *
     * @return hash and position.
     */
    public StateHash stateHash() {
        final StateHashReplyDecoder decoder = ask(begin(new StateHashQueryEncoder()), new StateHashReplyDecoder());
        final long position = decoder.header().position();
        return new StateHash(decoder.hash(), position);
    }

    /**
     * By which rules the cluster decides.
     *
     * @return their level, the newest one, and who holds that back.
     */
    public RulesStatus rules() {
        final StatusReplyDecoder s = askStatus();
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

    /**
     * Health and sums of the cluster.
     *
     * @return status.
     */
    public ClusterStatus status() {
        final StatusReplyDecoder s = askStatus();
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
     * What each pool could lose and still rebuild, and what is kept for it.
     *
     * @return one row a pool and tier that has capacity.
     */
    public List<HeadroomRow> headroom() {
        return headroomRows(ReplyRows::headroom);
    }

    /**
     * How many extents still fit into each pool, and what free room is of no use.
     *
     * @return one row a pool and tier that has capacity, in the order of {@link #headroom}; none where the server is too old to know.
     */
    public List<UsableRoomRow> usableRoom() {
        return headroomRows((row, configured) -> ReplyRows.usableRoom(row)).stream()
                .filter(row -> row.extentsOfTwo() != HeadroomReplyDecoder.RowsDecoder.extentsOfTwoNullValue())
                .toList();
    }

    /**
     * What could be rebuilt of each pool's worst loss, and which room is missing for the rest.
     *
     * @return one row a pool and tier that has capacity, in the order of {@link #headroom}; none where the server is too old to know.
     */
    public List<LossRow> worstLosses() {
        return headroomRows((row, configured) -> ReplyRows.loss(row)).stream()
                .filter(row -> row.heldBytes() != HeadroomReplyDecoder.RowsDecoder.lossHeldBytesNullValue())
                .toList();
    }

    /**
     * Which widths of extents are in use.
     *
     * @return one row a pool and tier that has capacity, in the order of {@link #headroom}; none where the server is too old to know.
     */
    public List<WidthsRow> extentWidths() {
        return headroomRows((row, configured) -> new WidthsRow(row.widths(), (int) row.pool(), row.tier())).stream()
                .filter(row -> row.widths() != HeadroomReplyDecoder.RowsDecoder.widthsNullValue())
                .toList();
    }

    private <T> List<T> headroomRows(final BiFunction<HeadroomReplyDecoder.RowsDecoder, FailureDomain, T> reader) {
        final HeadroomReplyDecoder reply = new HeadroomReplyDecoder();
        return listing(row -> reader.apply(row, reply.configured()), after -> {
            ask(begin(new HeadroomQueryEncoder()).after(after).ignoreLicence(ignoresLicence), reply);
            return new Page<>(reply.next(), reply.rows());
        });
    }

    /**
     * Returns a view whose {@link #headroom} and {@link #usableRoom} show the free space of the disks even after the licence has expired. By default, they
     * then show that nothing fits.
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

    /**
     * The licence and what is used of it.
     *
     * @return licence.
     */
    public Licence licence() {
        final LicenceReplyDecoder l = ask(begin(new LicenceQueryEncoder()), new LicenceReplyDecoder());
        return new Licence(
                l.maxNodes(), l.nodes(), l.maxChunks(), l.chunks(), l.maxRawBytes(), l.usedRawBytes(), l.expiry());
    }

    /**
     * Where the members of the cluster shall run.
     *
     * @return the list in force, or what is configured.
     */
    public MemberList memberList() {
        final var reply = ask(begin(new MemberListQueryEncoder()), new MemberListReplyDecoder());
        return new MemberList(
                reply.generation(), read(reply.rows(), row -> new MemberRow(row.member(), row.host(), row.endpoint())));
    }

    /**
     * What the removal of a chunk would take.
     *
     * @param chunk id.
     * @return plan.
     */
    public RemovalPlan removalPlan(final int chunk) {
        final RemovalReplyDecoder r = ask(begin(new RemovalQueryEncoder()).chunk(chunk), new RemovalReplyDecoder());
        return new RemovalPlan(
                r.bytes(), r.segments(), r.pendingBytes(), r.freeElsewhere(), r.feasible() == BooleanType.TRUE);
    }

    /**
     * Extent managers that have segments or reservations on a chunk: those that its removal waits for.
     *
     * @param chunk id.
     * @return in the order of their ids; none of a chunk that is not known, or from a server before 0.3.
     */
    public List<HolderRow> holders(final int chunk) {
        return listing(BlockingQueries::holder, after -> {
            final var reply = ask(begin(new EmsQueryEncoder()).after(after).ofChunk(chunk), new EmsReplyDecoder());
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
     * What is missing, running and waiting.
     *
     * @return one entry an extent manager, in the order of their ids.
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
     * Extent managers that have lost data, or are silent.
     *
     * @return in the order of their ids; none from a server before 0.3.
     */
    public List<ObstacleRow> obstacles() {
        return ems(row -> row.silentMs() == EmsReplyDecoder.RowsDecoder.silentMsNullValue()
                        || (row.unrecoverable() | row.silentMs()) == 0
                ? null
                : new ObstacleRow((int) row.em(), row.unrecoverable(), row.silentMs(), row.slotsBackInMs()));
    }

    /**
     * What extent managers hold, and how much of it on chunks that are lost or being removed.
     *
     * @return one entry an extent manager, in the order of their ids; none from a server before 0.3.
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

    /**
     * What the server steers repositions by.
     *
     * @return as of now.
     */
    public SteeringStatus steering() {
        final StatusReplyDecoder s = askStatus();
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
     * Slots that repositions hold.
     *
     * @return by chunk id.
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

    /**
     * What extent managers can do.
     *
     * @return bits by id.
     */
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
     * Nodes that the node of a chunk probes.
     *
     * @param chunk id.
     * @return those that answer.
     */
    public List<PeerRow> peers(final int chunk) {
        return read(
                ask(begin(new FindPeersEncoder()).chunk(chunk), new FindPeersReplyDecoder())
                        .peers(),
                ReplyRows::peer);
    }

    /**
     * Balance and drains.
     *
     * @return the questions about them, over the same channel.
     */
    public MoveQueries moves() {
        return new MoveQueries(this);
    }

    /**
     * What the data survives, and whether nodes may stop.
     *
     * @return the questions about that, over the same channel.
     */
    public SafetyQueries safety() {
        return new SafetyQueries(this);
    }

    /**
     * Disks that are gone; registrations, reports and secrets that are refused; a server that lacks secrets.
     *
     * @return the newest 128 at most, and those of the host that answers; none from a server before version 0.3.
     */
    public List<TroubleRow> troubles() {
        final DirectBuffer reply = send(begin(new TroublesQueryEncoder()));
        return outcome(reply).reason() == Reason.UNKNOWN_TEMPLATE
                ? List.of()
                : read(decode(reply, new TroublesReplyDecoder()).rows(), ReplyRows::trouble);
    }

    /**
     * Lag, free disk space, flush latency and certificate of the cluster's members.
     *
     * @return one entry for each member that has reported in the last 3 s; none from a standalone server, or a leader before version 0.5.
     */
    public List<MemberStatus> memberStatus() {
        final DirectBuffer reply = send(begin(new MemberStatusQueryEncoder()));
        return outcome(reply).reason() == Reason.UNKNOWN_TEMPLATE
                ? List.of()
                : read(decode(reply, new MemberStatusReplyDecoder()).rows(), MemberStatus::of);
    }

    /**
     * What chunks tell of their disks and links, and their health scores.
     *
     * @param onlyAiling whether those that are well are left out.
     * @return one entry a chunk that tells anything; none where the server is of a version that does not know.
     */
    public List<DiskRow> disks(final boolean onlyAiling) {
        return listing(DiskRow::of, after -> {
            final DirectBuffer frame = send(begin(new DisksQueryEncoder())
                    .after(after)
                    .onlyAiling(onlyAiling ? BooleanType.TRUE : BooleanType.FALSE));
            if (outcome(frame).reason() == Reason.UNKNOWN_TEMPLATE) {
                return new Page<DisksReplyDecoder.RowsDecoder>(0, List.of());
            }
            final DisksReplyDecoder reply = decode(frame, new DisksReplyDecoder());
            return new Page<>(reply.next(), reply.rows());
        });
    }

    /** Rows of a listing, and the id behind which more follow; 0: none do. */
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

    private StatusReplyDecoder askStatus() {
        return ask(begin(new StatusQueryEncoder()), new StatusReplyDecoder());
    }

    <E extends MessageEncoderFlyweight> E begin(final E query) {
        return Blank.message(query, frame, queryHeader);
    }

    <D extends MessageDecoderFlyweight> D ask(final MessageEncoderFlyweight query, final D decoder) {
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

    static Outcome outcome(final ReplyHeaderDecoder of, final long expected, final long found) {
        final ResultCode result = of.result();
        final Reason reason = of.reason();
        return new Outcome(result, reason, expected, found, of.position());
    }
}
