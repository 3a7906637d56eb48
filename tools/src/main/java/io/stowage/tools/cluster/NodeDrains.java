package io.stowage.tools.cluster;

import io.stowage.client.blocking.BlockingOperator;
import io.stowage.client.blocking.ChunkRow;
import io.stowage.client.blocking.NodeRow;
import io.stowage.codecs.AdminState;
import io.stowage.server.health.Fleet;
import io.stowage.tools.ToolException;
import io.stowage.tools.output.Confirmation;
import java.util.Comparator;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Taking a node's chunks out of the cluster. */
final class NodeDrains {
    private NodeDrains() {}

    /** A command that empties one node. */
    abstract static class OneNode extends ActionCommand {
        @Parameters(paramLabel = "NODE", description = "Node: its id, name or IP.")
        private Named named = Named.NONE;

        @Mixin
        private Confirmation confirmation = new Confirmation();

        @Mixin
        private DrainOptions options = new DrainOptions();

        @Override
        protected final int run(final BlockingOperator operator) {
            final int id = named.node(operator);
            final Fleet fleet = Fleet.of(operator);
            final NodeRow node = fleet.node(id);
            if (node == null) {
                throw new ToolException("no node " + id + "; 'stowage node list' shows all");
            }
            final List<ChunkRow> chunks = fleet.chunks().stream()
                    .filter(chunk -> chunk.node() == id)
                    .sorted(Comparator.comparingInt(ChunkRow::chunk))
                    .toList();
            return act(operator, fleet, node, chunks);
        }

        /** @param chunks of the node, the oldest first. */
        abstract int act(BlockingOperator operator, Fleet fleet, NodeRow node, List<ChunkRow> chunks);

        final Drain drain(
                final BlockingOperator operator,
                final Fleet fleet,
                final List<ChunkRow> chunks,
                final String question) {
            final Drain drain = new Drain(operator, terminal(), fleet, chunks);
            drain.run(question, confirmation, options);
            return drain;
        }

        /** For questions. */
        final String label(final NodeRow node) {
            return "node " + named.with(node.node());
        }
    }

    /** Forgets a node. */
    @Command(
            name = "remove",
            description = "Remove a node: wait until its chunks are emptied or rebuilt, and forget all.")
    static final class Remove extends OneNode {
        @Override
        int act(final BlockingOperator operator, final Fleet fleet, final NodeRow node, final List<ChunkRow> chunks) {
            final int id = node.node();
            final String question =
                    "Forget " + label(node) + (chunks.isEmpty() ? "" : " with " + Drain.names(chunks)) + '?';
            final Drain drain = drain(operator, fleet, chunks, question);
            if (!drain.isDone()) {
                return tell(drain.outcome(), drain.unfinished("node " + id), drain.json("node", id));
            }
            return tell(
                    operator.command(() -> operator.client().removeNode(id)),
                    "node " + id + " is forgotten"
                            + (chunks.isEmpty()
                                    ? ""
                                    : " with its chunks: " + fleet.nodeName(id) + " may be switched off now"),
                    drain.json("node", id));
        }
    }

    /** Forgets the chunks of a node, and keeps the node. */
    @Command(
            name = "replace",
            description =
                    "Replace a machine: wait until its chunks are emptied or rebuilt, and forget them. The node keeps"
                            + " its id, name and place for the new machine at the same address.")
    static final class Replace extends OneNode {
        @Override
        int act(final BlockingOperator operator, final Fleet fleet, final NodeRow node, final List<ChunkRow> chunks) {
            final int id = node.node();
            final List<ChunkRow> old = ofOldMachine(chunks);
            final List<ChunkRow> staying = chunks.subList(old.size(), chunks.size());
            final String kept =
                    "what works and joined later is taken for the new machine, and stays: " + Drain.names(staying);
            final Drain drain = drain(
                    operator,
                    fleet,
                    old,
                    "Replace " + label(node) + (old.isEmpty() ? "" : ", and forget " + Drain.names(old))
                            + (staying.isEmpty() ? "" : " (" + kept + ')') + '?');
            final String done = staying.isEmpty()
                    ? "node " + id
                            + " has no chunks any more: the old machine may be switched off now, and the new one is"
                            + " awaited at " + node.dataIp() + ", with empty disks"
                    : "node " + id + " is rid of its dead chunks; " + kept;
            return tell(
                    drain.outcome(), drain.isDone() ? done : drain.unfinished("node " + id), drain.json("node", id));
        }

        /** A dead machine's successor may be there already: then its chunks work, and are younger than all dead ones. */
        private static List<ChunkRow> ofOldMachine(final List<ChunkRow> chunks) {
            final List<ChunkRow> dead = chunks.stream().takeWhile(Drain::isDead).toList();
            final boolean isRestNew = chunks.stream()
                    .skip(dead.size())
                    .allMatch(chunk -> !Drain.isDead(chunk) && chunk.adminState() == AdminState.IN_USE);
            return !dead.isEmpty() && isRestNew ? dead : chunks;
        }
    }
}
