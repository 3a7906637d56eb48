package io.stowage.client.blocking.internal;

import static io.stowage.client.blocking.internal.QuerySender.listing;
import static io.stowage.client.blocking.internal.QuerySender.readRows;

import io.stowage.client.blocking.BlockingQueries;
import io.stowage.client.blocking.NodeRow;
import io.stowage.client.blocking.internal.QuerySender.Page;
import io.stowage.codecs.BooleanType;
import io.stowage.codecs.ChunksReplyDecoder;
import io.stowage.codecs.DisksQueryEncoder;
import io.stowage.codecs.DisksReplyDecoder;
import io.stowage.codecs.FindPeersEncoder;
import io.stowage.codecs.FindPeersReplyDecoder;
import io.stowage.codecs.Health;
import io.stowage.codecs.Selection;
import io.stowage.codecs.StatusReplyDecoder;
import io.stowage.codecs.TopologyQueryEncoder;
import io.stowage.codecs.TopologyReplyDecoder;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Queries about nodes, chunks and their disks. */
@SuppressWarnings("doclint:missing")
public final class FleetQueries {
    private final QuerySender sender;

    public FleetQueries(final BlockingQueries queries) {
        sender = new QuerySender(queries);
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
        return new SelectedQueries(sender, selection, id);
    }

    /**
     * Lists the nodes whose link does not limit their copies, because its speed is not known.
     *
     * @return the nodes, ordered by id; empty below feature level 8.
     */
    public List<NodeRow> nodesOfUnknownSpeed() {
        return sender.readNodes(row -> row.linkBytesPerSecond() == 0 ? ReplyRows.node(row) : null);
    }

    /**
     * Lists the unresponsive (DISCONNECTED) chunks, with the time at which each becomes LOST or the reason why that is
     * delayed.
     *
     * @return one entry for each such chunk.
     */
    public List<SilentChunk> silentChunks() {
        return sender.readChunks(FleetQueries::silentChunk);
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

    /** {@return all zones, racks and bricks, ordered by id} */
    public List<DomainRow> topology() {
        return listing(ReplyRows::domain, after -> {
            final var reply =
                    sender.request(sender.begin(new TopologyQueryEncoder()).after(after), new TopologyReplyDecoder());
            return new Page<>(reply.next(), reply.rows());
        });
    }

    /**
     * {@return the number of slots (permits that limit concurrent segment copies) held by running copies, by chunk id}
     */
    public Map<Integer, Integer> slots() {
        final Map<Integer, Integer> byChunk = new TreeMap<>();
        sender.readChunks(row -> {
            byChunk.put((int) row.chunk(), (int) row.slots());
            return null;
        });
        return byChunk;
    }

    /**
     * Lists the peers that a chunk's node should probe to monitor the network.
     *
     * @param chunk the chunk id.
     * @return one entry for each peer node.
     */
    public List<PeerRow> peers(final int chunk) {
        return readRows(
                sender.request(sender.begin(new FindPeersEncoder()).chunk(chunk), new FindPeersReplyDecoder())
                        .peers(),
                ReplyRows::peer);
    }

    /**
     * Returns the disk and network link measurements that chunks report, and their health scores.
     *
     * @param onlyDegraded true to list only degraded or failing chunks.
     * @return one entry for each chunk that reports any.
     */
    public List<DiskRow> disks(final boolean onlyDegraded) {
        return listing(DiskRow::of, after -> {
            final var reply = sender.request(
                    sender.begin(new DisksQueryEncoder())
                            .after(after)
                            .onlyAiling(onlyDegraded ? BooleanType.TRUE : BooleanType.FALSE),
                    new DisksReplyDecoder());
            return new Page<>(reply.next(), reply.rows());
        });
    }

    /** {@return how many responsive chunks name their disk but report no SMART data} */
    public long chunksWithoutSmart() {
        final long count = sender.queryStatus().withoutSmart();
        return count == StatusReplyDecoder.withoutSmartNullValue() ? 0 : count;
    }

    /**
     * Returns the chunks that hold segments which their extent manager's table does not account for.
     *
     * @return the id of one such extent manager for each chunk id, in ascending order; empty below feature level 6.
     */
    public Map<Integer, Integer> unexplained() {
        final Map<Integer, Integer> emByChunk = new TreeMap<>();
        sender.<Map.Entry<Integer, Integer>>readChunks(
                        row -> isUnexplained(row) ? Map.entry((int) row.chunk(), (int) row.unexplainedEm()) : null)
                .forEach(mark -> emByChunk.put(mark.getKey(), mark.getValue()));
        return emByChunk;
    }

    static boolean isUnexplained(final ChunksReplyDecoder.RowsDecoder row) {
        return row.unexplainedEm() != 0;
    }
}
