package io.stowage.tools.node.stop;

import io.stowage.client.blocking.BlockingQueries;
import io.stowage.client.blocking.ChunkRow;
import io.stowage.client.blocking.internal.ClusterQueries;
import io.stowage.client.blocking.internal.QuerySender;
import io.stowage.codecs.ChunksReplyDecoder;
import io.stowage.common.status.Lines;
import io.stowage.common.text.ToolException;
import io.stowage.engine.state.FeatureLevel;
import io.stowage.server.health.Fleet;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** The boot IDs that the chunks have reported at one moment, by chunk ID. */
record BootIds(Map<Integer, Long> byChunk) {
    static BootIds of(final BlockingQueries state) {
        return new BootIds(new QuerySender(state)
                .readChunks(row -> Map.entry((int) row.chunk(), row.bootId())).stream()
                        .filter(entry -> entry.getValue() != ChunksReplyDecoder.RowsDecoder.bootIdNullValue())
                        .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue)));
    }

    /** Returns these IDs, or throws if a reboot of one of the chunks could not be recognised. */
    BootIds require(final BlockingQueries state, final List<ChunkRow> chunks) {
        final List<ChunkRow> lacking = chunks.stream()
                .filter(chunk -> !byChunk.containsKey(chunk.chunk()))
                .toList();
        if (lacking.isEmpty()) {
            return this;
        }
        final String cause = new ClusterQueries(state).rules().level() < FeatureLevel.V0_9
                ? "below feature level 9"
                : "for chunks "
                        + Lines.abbreviate(
                                lacking.stream().map(Fleet.of(state)::name).toList())
                        + ", whose daemons report no boot ID";
        throw new ToolException(
                "a reboot cannot be recognised " + cause + ". Add --wait-for restart, with a command that"
                        + " either reboots no node, or returns only once the nodes are down");
    }

    boolean hasRebootedSince(final BootIds earlier, final int chunk) {
        final Long now = byChunk.get(chunk);
        return now != null && !now.equals(earlier.byChunk.get(chunk));
    }
}
