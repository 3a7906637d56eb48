package io.stowage.engine.chunk;

import io.stowage.codecs.BooleanType;
import io.stowage.codecs.FindPeersDecoder;
import io.stowage.codecs.FindPeersReplyEncoder;
import io.stowage.codecs.Reason;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.Role;
import io.stowage.engine.command.CommandContext;
import io.stowage.engine.command.Replies;
import io.stowage.engine.state.ChunkTable;
import io.stowage.engine.state.ClusterTable;
import io.stowage.engine.state.FeatureLevel;
import io.stowage.engine.state.NodeHealthTable;
import io.stowage.engine.state.NodeTable;
import io.stowage.engine.state.ProbeRings;
import io.stowage.engine.state.Tables;
import io.stowage.engine.table.RowTable;

/**
 * Handles {@code FindPeers}, which gives a node the other probing nodes that it should probe. The requesting chunk
 * becomes its node's <i>prober</i>: it reports path quality and answers probes, until it restarts without repeating the
 * request.
 */
public final class PeerCommands {
    private final ClusterTable cluster;
    private final ChunkTable chunks;
    private final NodeTable nodes;
    private final NodeHealthTable paths;
    private final ProbeRings rings;
    private final Replies replies;
    private final FindPeersDecoder find = new FindPeersDecoder();
    private final FindPeersReplyEncoder reply = new FindPeersReplyEncoder();

    public PeerCommands(final Tables tables, final Replies replies) {
        cluster = tables.cluster;
        chunks = tables.chunks;
        nodes = tables.nodes;
        paths = tables.nodeHealth;
        rings = tables.rings;
        this.replies = replies;
    }

    /**
     * Replies with the peers whose network paths the chunk's node should probe. If a chunk daemon sent the request,
     * also makes the chunk the one that probes for its node.
     */
    public void find(final CommandContext command) {
        find.wrap(command.buffer(), command.messageOffset(), command.blockLength(), command.version());
        final int chunk = chunks.findById((int) find.chunk());
        if (chunk == RowTable.NONE) {
            replies.send(command, ResultCode.UNKNOWN_CHUNK, Reason.NONE, 0, find.chunk());
            return;
        }
        final int node = chunks.node(chunk);
        if (command.header().role() == Role.CHUNK) {
            paths.prober(node, chunk);
            if (cluster.level() >= FeatureLevel.V0_3) {
                paths.proberIncarnation(node, command.header().incarnation());
            }
        }
        rings.prepare();
        reply.wrapAndApplyHeader(replies.buffer(), 0, replies.messageHeader());
        Replies.fill(reply.header(), command, ResultCode.OK, Reason.NONE);
        final FindPeersReplyEncoder.PeersEncoder peers = reply.peersCount(NodeHealthTable.PEERS);
        for (int i = 0; i < NodeHealthTable.PEERS; i++) {
            final int peer = rings.peer(node, i);
            final int prober = peer == RowTable.NONE ? RowTable.NONE : paths.prober(peer);
            if (prober != RowTable.NONE) {
                peers.next().ip().high(nodes.ipHigh(peer)).low(nodes.ipLow(peer));
                peers.chunk(chunks.id(prober))
                        .port(chunks.port(prober))
                        .complained(bool(paths.reportsBadPathTo(node, peer)))
                        .complains(bool(paths.reportsBadPathTo(peer, node)));
            }
        }
        peers.resetCountToIndex();
        replies.send(command, reply.encodedLength());
    }

    private static BooleanType bool(final boolean value) {
        return value ? BooleanType.TRUE : BooleanType.FALSE;
    }
}
