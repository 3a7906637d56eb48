package io.stowage.tools.chunk;

import io.stowage.client.blocking.BlockingOperator;
import io.stowage.client.blocking.ChunkRow;
import io.stowage.client.blocking.Created;
import io.stowage.client.blocking.NodeRow;
import io.stowage.codecs.wire.IpAddresses;
import io.stowage.common.text.ToolException;
import io.stowage.engine.state.FeatureLevel;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Registers a chunk under its previous ID. If the server cannot assign that ID, the registration is undone. */
final class FormerId {
    private final BlockingOperator operator;
    private final int id;
    private final List<ChunkRow> chunks;
    private final @Nullable ChunkRow other;

    FormerId(final BlockingOperator operator, final int id, final String ip, final int port) {
        this.operator = operator;
        this.id = id;
        chunks = operator.chunks();
        other = chunks.stream()
                .filter(row -> row.chunk() != id && row.port() == port)
                .filter(row -> IpAddresses.parse(row.ip()).equals(IpAddresses.parse(ip)))
                .findFirst()
                .orElse(null);
    }

    /** Returns the ID of another chunk that had the address before, or 0 if there was none. */
    int displaced() {
        return other == null ? 0 : other.chunk();
    }

    Created register(final Supplier<Created> registration) {
        if (other != null) {
            requireEmpty(other.chunk());
        }
        final Set<Integer> nodes = operator.nodes().stream().map(NodeRow::node).collect(Collectors.toSet());
        final Created created = registration.get();
        if (!created.outcome().isOk() || created.id() == id) {
            return created;
        }
        if (isKnown(created.id())) {
            throw new ToolException("that is the address of chunk " + created.id()
                    + ", and nothing was changed; remove that chunk first, or choose a free port");
        }
        // Older feature levels assign a different ID instead of refusing the requested one.
        undoRegistration(created.id(), nodes);
        throw new ToolException("nothing was registered: below feature level " + FeatureLevel.V0_3 + " "
                + (isKnown(id)
                        ? "chunk " + id + " keeps its address"
                        : "a chunk gets its former id only after 'serve --afresh'")
                + "; 'stowage status' shows what holds the feature level back");
    }

    private boolean isKnown(final int chunk) {
        return chunks.stream().anyMatch(row -> row.chunk() == chunk);
    }

    /**
     * Throws if the chunk holds or has reserved data, so that a typing error cannot take the address of a chunk that is
     * in use.
     */
    private void requireEmpty(final int chunk) {
        final RemovalCost held = RemovalCost.of(chunk, operator.chunks(), operator.space(chunk));
        if (held.segments() > 0 || held.pendingBytes() > 0) {
            throw new ToolException("that is the address of chunk " + chunk
                    + ", which holds data, and nothing was changed; choose a free port");
        }
    }

    private void undoRegistration(final int chunk, final Set<Integer> nodesBefore) {
        final boolean isNodeNew =
                operator.chunks().stream().anyMatch(row -> row.chunk() == chunk && !nodesBefore.contains(row.node()));
        final boolean isGone =
                operator.command(() -> operator.client().removeChunk(chunk)).isOk()
                        && operator.command(() -> operator.client().completeRemoval(chunk, isNodeNew))
                                .isOk();
        if (!isGone) {
            throw new ToolException("the server created chunk " + chunk + " instead of " + id
                    + "; remove it: stowage chunk remove " + chunk);
        }
    }
}
