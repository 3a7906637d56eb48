package io.stowage.client.blocking;

import static io.stowage.client.blocking.internal.QuerySender.listing;
import static io.stowage.client.blocking.internal.QuerySender.readRows;

import io.stowage.client.StowageException;
import io.stowage.client.blocking.internal.QuerySender;
import io.stowage.client.blocking.internal.QuerySender.Page;
import io.stowage.client.blocking.internal.ReplyRows;
import io.stowage.codecs.BooleanType;
import io.stowage.codecs.ConfigQueryEncoder;
import io.stowage.codecs.ConfigReplyDecoder;
import io.stowage.codecs.LicenceQueryEncoder;
import io.stowage.codecs.LicenceReplyDecoder;
import io.stowage.codecs.MemberListQueryEncoder;
import io.stowage.codecs.MemberListReplyDecoder;
import io.stowage.codecs.PoolConfigQueryEncoder;
import io.stowage.codecs.PoolConfigReplyDecoder;
import io.stowage.codecs.SpaceQueryEncoder;
import io.stowage.codecs.SpaceReplyDecoder;
import io.stowage.codecs.StatusReplyDecoder;
import java.util.List;
import java.util.UUID;

/**
 * Synchronous queries of a cluster's state. Each listing fetches all its pages and returns plain records.
 *
 * <p>{@link BlockingOperator} runs these queries over a session; {@link #over} runs them over any other channel. A
 * refused query throws a {@link StowageException}. Use it from one thread at a time.
 */
public sealed class BlockingQueries permits BlockingOperator {
    private final QueryChannel channel;
    private final QuerySender sender;

    BlockingQueries(final QueryChannel channel) {
        this.channel = channel;
        sender = new QuerySender(channel);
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

    /**
     * Returns the channel of these queries. Use it for a query that has no method here: encode the query with its
     * class in {@code io.stowage.codecs}, and decode the reply.
     *
     * @return the channel.
     */
    public QueryChannel channel() {
        return channel;
    }

    /** {@return all nodes, ordered by id} */
    public List<NodeRow> nodes() {
        return sender.readNodes(ReplyRows::node);
    }

    /** {@return all chunks, ordered by id} */
    public List<ChunkRow> chunks() {
        return sender.readChunks(ReplyRows::chunk);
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
            final var reply = sender.request(
                    sender.begin(new SpaceQueryEncoder()).chunk(chunk).after(after), new SpaceReplyDecoder());
            return new Page<>(reply.next(), reply.rows());
        });
    }

    /** {@return all extent managers, ordered by id} */
    public List<EmRow> ems() {
        return sender.ems(ReplyRows::em);
    }

    /** {@return all storage pools, ordered by id} */
    public List<PoolRow> pools() {
        return listing(ReplyRows::pool, sender::poolsPage);
    }

    /** {@return all cluster-wide settings, with their current values} */
    public List<ConfigRow> config() {
        return readRows(
                sender.request(sender.begin(new ConfigQueryEncoder()), new ConfigReplyDecoder())
                        .rows(),
                ReplyRows::config);
    }

    /** {@return the settings that apply to each pool} */
    public PoolSettings poolSettings() {
        return new PoolSettings(config(), listing(OverrideRow::of, after -> {
            final var reply = sender.request(
                    sender.begin(new PoolConfigQueryEncoder()).after(after), new PoolConfigReplyDecoder());
            return new Page<>(reply.next(), reply.rows());
        }));
    }

    /** {@return the cluster's health and totals} */
    public ClusterStatus status() {
        final StatusReplyDecoder s = sender.queryStatus();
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
     * Reads the IOPS and bandwidth of all chunks, and sums them.
     *
     * @return the load by chunk, node, pool, zone and cluster.
     */
    public LoadReport load() {
        return LoadReport.read(this, sender);
    }

    /** {@return the licence limits and the current usage} */
    public Licence licence() {
        final LicenceReplyDecoder l =
                sender.request(sender.begin(new LicenceQueryEncoder()), new LicenceReplyDecoder());
        return new Licence(
                l.maxNodes(), l.nodes(), l.maxChunks(), l.chunks(), l.maxRawBytes(), l.usedRawBytes(), l.expiry());
    }

    /**
     * Returns the host on which each cluster member should run.
     *
     * @return the current member list, or the configured members if no list has been set.
     */
    public MemberList memberList() {
        final var reply = sender.request(sender.begin(new MemberListQueryEncoder()), new MemberListReplyDecoder());
        return new MemberList(
                reply.generation(),
                readRows(reply.rows(), row -> new MemberRow(row.member(), row.host(), row.endpoint())));
    }

    /**
     * Returns what limits the rebuild of each extent manager that has missing segments waiting.
     *
     * @return the extent managers, ordered by id.
     */
    public List<RebuildLimitRow> rebuildLimits() {
        return sender.ems(RebuildLimitRow::of);
    }

    /** {@return the queries about whether nodes may be stopped, which use the same channel} */
    public SafetyQueries safety() {
        return new SafetyQueries(sender);
    }
}
