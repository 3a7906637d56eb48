package io.stowage.sim.simulation;

import io.stowage.codecs.AdminState;
import io.stowage.codecs.BooleanType;
import io.stowage.codecs.ChunksQueryEncoder;
import io.stowage.codecs.ChunksReplyDecoder;
import io.stowage.codecs.CommandHeaderEncoder;
import io.stowage.codecs.ConfigKey;
import io.stowage.codecs.ConfigQueryEncoder;
import io.stowage.codecs.ConfigReplyDecoder;
import io.stowage.codecs.DisksQueryEncoder;
import io.stowage.codecs.DisksReplyDecoder;
import io.stowage.codecs.DomainLevel;
import io.stowage.codecs.HeadroomQueryEncoder;
import io.stowage.codecs.HeadroomReplyDecoder;
import io.stowage.codecs.Health;
import io.stowage.codecs.Isolation;
import io.stowage.codecs.MessageHeaderDecoder;
import io.stowage.codecs.MessageHeaderEncoder;
import io.stowage.codecs.Priority;
import io.stowage.codecs.Role;
import io.stowage.codecs.SpaceQueryEncoder;
import io.stowage.codecs.SpaceReplyDecoder;
import io.stowage.codecs.Tier;
import io.stowage.codecs.TopologyQueryEncoder;
import io.stowage.codecs.TopologyReplyDecoder;
import io.stowage.codecs.wire.Blank;
import io.stowage.codecs.wire.IpAddresses;
import io.stowage.model.placement.Chunk;
import io.stowage.model.space.Terms;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/** Reads the engine's state (space accounting, chunks, configuration) through its ordinary queries. */
public final class EngineView {
    /** The space accounting of one tier of a chunk. */
    public record SpaceRow(int chunk, Tier tier, long capacity, long allocated, Terms normal, Terms prioritized) {
        Terms of(final Priority priority) {
            return priority == Priority.NORMAL ? normal : prioritized;
        }
    }

    /** A chunk's node, pool, state and disk health score, according to the engine. */
    public record ChunkRow(int node, int pool, AdminState adminState, Health health, Isolation isolation, int score) {
        public boolean ready() {
            return adminState == AdminState.IN_USE && health == Health.HEALTHY && isolation == Isolation.NONE;
        }
    }

    /** A chunk's address and health, according to the engine. */
    public record AddressRow(int chunk, int node, String ip, int port, Health health) {
        public boolean isAlive() {
            return health == Health.HEALTHY || health == Health.WARNING;
        }
    }

    /** For one tier of a pool, the space available to new data and the rebuild headroom that is kept free. */
    public record HeadroomRow(
            int pool,
            Tier tier,
            int chunks,
            int nodes,
            int widest,
            long allocated,
            long newBytes,
            long keptBytes,
            long extentsOfTwo,
            long extentsOfThree) {}

    public static final List<Tier> TIERS = List.of(Tier.CAPACITY, Tier.PERFORMANCE);
    private static final Terms NOTHING = new Terms(0, 0, 0, 0, 0, 0, 0, 0, 0, 0);

    private final UnaryOperator<byte[]> query;
    private final MessageHeaderEncoder messageHeader = new MessageHeaderEncoder();
    private final MessageHeaderDecoder replyHeader = new MessageHeaderDecoder();

    public EngineView(final UnaryOperator<byte[]> query) {
        this.query = query;
    }

    /** Returns the space usage of all chunks, with one row per chunk and tier. */
    List<SpaceRow> space() {
        return space(0);
    }

    /**
     * Returns a chunk's space usage, with a row for each tier that it offers or has space counted in; none if the chunk
     * is unknown. Chunk 0 selects all chunks.
     */
    public List<SpaceRow> space(final int chunk) {
        final UnsafeBuffer buffer = new UnsafeBuffer(new byte[128]);
        final SpaceQueryEncoder encoder = Blank.message(new SpaceQueryEncoder(), buffer, messageHeader);
        fillHeader(encoder.header());
        encoder.chunk(chunk).after(0).pageSize(0);
        final DirectBuffer reply = runQuery(buffer, encoder.encodedLength());
        if (new MessageHeaderDecoder().wrap(reply, 0).templateId() != SpaceReplyDecoder.TEMPLATE_ID) {
            return List.of();
        }
        final SpaceReplyDecoder decoder = new SpaceReplyDecoder().wrapAndApplyHeader(reply, 0, replyHeader);
        if (decoder.next() != 0) {
            throw new IllegalStateException("the space view of a simulated cluster must fit one page");
        }
        final List<SpaceRow> rows = new ArrayList<>();
        for (final SpaceReplyDecoder.RowsDecoder row : decoder.rows()) {
            final Terms prioritized = new Terms(
                    row.thickPrioritized(),
                    row.thickPendingPrioritized(),
                    row.thickRxPrioritized(),
                    row.thinUsedPrioritized(),
                    row.thinNewFreshPrioritized(),
                    row.thinNewAgingPrioritized(),
                    row.thinPendingPrioritized(),
                    row.thinRxPrioritized(),
                    row.thinNominalPrioritized(),
                    row.prefetchedPrioritized());
            final Terms normal = new Terms(
                    row.thick() - prioritized.thick(),
                    row.thickPending() - prioritized.thickPending(),
                    row.thickRx() - prioritized.thickRx(),
                    row.thinUsed() - prioritized.thinUsed(),
                    row.thinNewFresh() - prioritized.thinNewFresh(),
                    row.thinNewAging() - prioritized.thinNewAging(),
                    row.thinPending() - prioritized.thinPending(),
                    row.thinRx() - prioritized.thinRx(),
                    row.thinNominal() - prioritized.thinNominal(),
                    row.prefetched() - prioritized.prefetched());
            rows.add(new SpaceRow((int) row.chunk(), row.tier(), row.capacity(), row.allocated(), normal, prioritized));
        }
        return List.copyOf(rows);
    }

    /** Returns the space usage of each tier of each chunk, grouped by chunk ID. */
    public Map<Integer, List<SpaceRow>> spaceByChunk() {
        final Map<Integer, List<SpaceRow>> rows = new TreeMap<>();
        space().forEach(row ->
                rows.computeIfAbsent(row.chunk(), absent -> new ArrayList<>()).add(row));
        return rows;
    }

    /**
     * Returns the tier's row among a chunk's rows, or null if the chunk neither offers the tier nor has space counted
     * in it.
     */
    public static @Nullable SpaceRow of(final List<SpaceRow> rows, final Tier tier) {
        for (final SpaceRow row : rows) {
            if (row.tier() == tier) {
                return row;
            }
        }
        return null;
    }

    /** Returns a chunk's space counters for one tier and priority; all zero if the tier is not among {@code rows}. */
    public static Terms of(final List<SpaceRow> rows, final Tier tier, final Priority priority) {
        final SpaceRow row = of(rows, tier);
        return row == null ? NOTHING : row.of(priority);
    }

    private ChunksReplyDecoder.RowsDecoder chunkRows() {
        final UnsafeBuffer buffer = new UnsafeBuffer(new byte[128]);
        final ChunksQueryEncoder encoder = Blank.message(new ChunksQueryEncoder(), buffer, messageHeader);
        fillHeader(encoder.header());
        encoder.after(0).pageSize(0);
        final DirectBuffer reply = runQuery(buffer, encoder.encodedLength());
        return new ChunksReplyDecoder()
                .wrapAndApplyHeader(reply, 0, replyHeader)
                .rows();
    }

    List<AddressRow> addresses() {
        final List<AddressRow> addresses = new ArrayList<>();
        for (final ChunksReplyDecoder.RowsDecoder row : chunkRows()) {
            final String ip = IpAddresses.format(row.ip().high(), row.ip().low());
            addresses.add(new AddressRow((int) row.chunk(), (int) row.node(), ip, row.port(), row.health()));
        }
        return addresses;
    }

    /**
     * Returns the health score in force for each disk that the engine lists as degraded, by chunk ID. It may still be
     * the full score, because only a limited number of scores may be lowered.
     */
    private Map<Integer, Integer> scores() {
        final UnsafeBuffer buffer = new UnsafeBuffer(new byte[128]);
        final DisksQueryEncoder encoder = Blank.message(new DisksQueryEncoder(), buffer, messageHeader);
        fillHeader(encoder.header());
        encoder.onlyAiling(BooleanType.TRUE);
        final Map<Integer, Integer> scores = new TreeMap<>();
        new DisksReplyDecoder()
                .wrapAndApplyHeader(runQuery(buffer, encoder.encodedLength()), 0, replyHeader)
                .rows()
                .forEach(row -> scores.put((int) row.chunk(), (int) row.score()));
        return scores;
    }

    public Map<Integer, ChunkRow> chunks() {
        final Map<Integer, Integer> scores = scores();
        final Map<Integer, ChunkRow> chunks = new TreeMap<>();
        for (final ChunksReplyDecoder.RowsDecoder row : chunkRows()) {
            chunks.put(
                    (int) row.chunk(),
                    new ChunkRow(
                            (int) row.node(),
                            (int) row.pool(),
                            row.adminState(),
                            row.health(),
                            row.isolation(),
                            scores.getOrDefault((int) row.chunk(), Chunk.FULL_SCORE)));
        }
        return chunks;
    }

    /** Returns the space available to new data in each pool and tier, ignoring the licence. */
    public List<HeadroomRow> headroom() {
        final UnsafeBuffer buffer = new UnsafeBuffer(new byte[128]);
        final HeadroomQueryEncoder encoder = Blank.message(new HeadroomQueryEncoder(), buffer, messageHeader);
        fillHeader(encoder.header());
        encoder.after(0).pageSize(0).ignoreLicence(BooleanType.TRUE);
        final DirectBuffer reply = runQuery(buffer, encoder.encodedLength());
        final List<HeadroomRow> rows = new ArrayList<>();
        for (final HeadroomReplyDecoder.RowsDecoder row : new HeadroomReplyDecoder()
                .wrapAndApplyHeader(reply, 0, replyHeader)
                .rows()) {
            rows.add(new HeadroomRow(
                    (int) row.pool(),
                    row.tier(),
                    (int) row.chunks(),
                    (int) row.nodes(),
                    row.widest(),
                    row.allocatedBytes(),
                    row.newBytes(),
                    row.keptBytes(),
                    row.extentsOfTwo(),
                    row.extentsOfThree()));
        }
        return rows;
    }

    /** Returns the zone names by zone ID. */
    public Map<Integer, String> zones() {
        final UnsafeBuffer buffer = new UnsafeBuffer(new byte[128]);
        final TopologyQueryEncoder encoder = Blank.message(new TopologyQueryEncoder(), buffer, messageHeader);
        fillHeader(encoder.header());
        encoder.after(0).pageSize(0);
        final DirectBuffer reply = runQuery(buffer, encoder.encodedLength());
        final Map<Integer, String> zones = new TreeMap<>();
        for (final TopologyReplyDecoder.RowsDecoder row : new TopologyReplyDecoder()
                .wrapAndApplyHeader(reply, 0, replyHeader)
                .rows()) {
            if (row.level() == DomainLevel.ZONE) {
                zones.put((int) row.domain(), row.name());
            }
        }
        return zones;
    }

    public Map<ConfigKey, Long> config() {
        final UnsafeBuffer buffer = new UnsafeBuffer(new byte[128]);
        final ConfigQueryEncoder encoder = Blank.message(new ConfigQueryEncoder(), buffer, messageHeader);
        fillHeader(encoder.header());
        final DirectBuffer reply = runQuery(buffer, encoder.encodedLength());
        final Map<ConfigKey, Long> config = new EnumMap<>(ConfigKey.class);
        for (final ConfigReplyDecoder.RowsDecoder row : new ConfigReplyDecoder()
                .wrapAndApplyHeader(reply, 0, replyHeader)
                .rows()) {
            config.put(row.key(), row.value());
        }
        return config;
    }

    private DirectBuffer runQuery(final UnsafeBuffer buffer, final int encodedLength) {
        final byte[] frame = new byte[MessageHeaderEncoder.ENCODED_LENGTH + encodedLength];
        buffer.getBytes(0, frame);
        return new UnsafeBuffer(query.apply(frame));
    }

    private static void fillHeader(final CommandHeaderEncoder header) {
        header.clusterHigh(World.CLUSTER_HIGH)
                .clusterLow(World.CLUSTER_LOW)
                .correlationId(0)
                .incarnation(0)
                .sender(0)
                .role(Role.OPERATOR);
    }
}
