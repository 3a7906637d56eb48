package io.stowage.tools.node;

import io.stowage.client.blocking.BlockingOperator;
import io.stowage.client.blocking.ChunkRow;
import io.stowage.client.blocking.NodeRow;
import io.stowage.codecs.AdminState;
import io.stowage.common.status.FleetSearch;
import io.stowage.common.text.ToolException;
import io.stowage.server.health.Fleet;
import io.stowage.tools.cli.Confirmation;
import io.stowage.tools.connect.ActionCommand;
import io.stowage.tools.connect.IdOrName;
import io.stowage.tools.drain.Drain;
import io.stowage.tools.drain.DrainOptions;
import java.util.Comparator;
import java.util.List;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code stowage node remove} and {@code replace}, which drain and unregister a node's chunks. */
final class NodeDrains {
    private NodeDrains() {}

    /** The base of the commands that drain one node. */
    abstract static class OneNode extends ActionCommand {
        @Parameters(paramLabel = "NODE", description = "Node: its id, name or IP.")
        private IdOrName named = IdOrName.NONE;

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

        /**
         * Runs the command on the resolved node, and returns the exit code.
         *
         * @param chunks the node's chunks, oldest first.
         */
        abstract int act(BlockingOperator operator, Fleet fleet, NodeRow node, List<ChunkRow> chunks);

        /**
         * Drains and unregisters the chunks, or previews that with {@code --dry-run}.
         *
         * @param end called after the drain, which may be unfinished with {@code --no-wait}; returns the exit code.
         */
        final int drain(
                final BlockingOperator operator,
                final Fleet fleet,
                final List<ChunkRow> chunks,
                final String question,
                final ToIntFunction<Drain> end) {
            final Drain drain = new Drain(operator, terminal(), fleet, chunks, true);
            if (options.isDryRun()) {
                return drain.preview(this);
            }
            drain.run(question, confirmation, options, false);
            return end.applyAsInt(drain);
        }

        /** Returns the node's name for confirmation prompts. */
        final String label(final NodeRow node) {
            return "node " + named.label(node.node());
        }
    }

    /** Drains a node, then unregisters it and its chunks. */
    @Command(
            name = "remove",
            description =
                    "Remove a node: wait until its chunks are drained or rebuilt, then unregister them and the node.")
    static final class Remove extends OneNode {
        @Override
        int act(final BlockingOperator operator, final Fleet fleet, final NodeRow node, final List<ChunkRow> chunks) {
            final int id = node.node();
            final String question =
                    "Unregister " + label(node) + (chunks.isEmpty() ? "" : " with " + Drain.names(chunks)) + '?';
            return drain(
                    operator, fleet, chunks, question, drain -> unregisterNode(operator, fleet, id, chunks, drain));
        }

        private int unregisterNode(
                final BlockingOperator operator,
                final Fleet fleet,
                final int id,
                final List<ChunkRow> chunks,
                final Drain drain) {
            if (!drain.isDone()) {
                return printOutcome(
                        drain.outcome(), drain.unfinished("node " + id + " is not empty yet"), drain.json("node", id));
            }
            return printOutcome(
                    operator.command(() -> operator.client().removeNode(id)),
                    "node " + id + " is removed"
                            + (chunks.isEmpty()
                                    ? ""
                                    : " with its chunks: " + fleet.nodeName(id) + " may be switched off now"),
                    drain.json("node", id));
        }
    }

    /** Drains and unregisters a node's chunks, but keeps the node for the replacement machine. */
    @Command(
            name = "replace",
            description =
                    "Replace a machine: wait until its chunks are drained or rebuilt, then unregister them. The new machine"
                            + " at the same address keeps the node's id, name and location.")
    static final class Replace extends OneNode {
        @Option(
                names = "--up-to",
                paramLabel = "CHUNK",
                description =
                        "Id of the old machine's newest chunk; newer chunks are kept. Required if the old machine is still running.")
        private @Nullable Integer upTo;

        @Override
        int act(final BlockingOperator operator, final Fleet fleet, final NodeRow node, final List<ChunkRow> chunks) {
            final int id = node.node();
            final List<ChunkRow> old = ofOldMachine(chunks, fleet.nodeName(id));
            final List<ChunkRow> staying = chunks.subList(old.size(), chunks.size());
            final String kept = "chunks that joined later are assumed to be the new machine's, and are kept: "
                    + Drain.names(staying);
            final String question =
                    "Replace " + label(node) + (old.isEmpty() ? "" : ", and unregister " + Drain.names(old))
                            + (staying.isEmpty() ? "" : " (" + kept + ')') + '?';
            final String done = staying.isEmpty()
                    ? "node " + id + " has no chunks left: switch off the old machine, and start the new one at "
                            + node.dataIp() + " with empty disks"
                    : "the old chunks of node " + id + " are removed; " + kept;
            return drain(
                    operator,
                    fleet,
                    old,
                    question,
                    drain -> printOutcome(
                            drain.outcome(),
                            drain.isDone() ? done : drain.unfinished("node " + id + " is not empty yet"),
                            drain.json("node", id)));
        }

        /**
         * Returns the old machine's chunks, from a node's chunks in ID order: those up to {@code --up-to}, or else the
         * leading ones that are down or being removed. Working chunks need that option, because they could belong to
         * the new machine. Throws if the node has chunks but none qualifies, or the choice is ambiguous.
         */
        private List<ChunkRow> ofOldMachine(final List<ChunkRow> chunks, final String name) {
            if (chunks.isEmpty()) {
                return chunks;
            }
            final Integer last = upTo;
            final List<ChunkRow> old = chunks.stream()
                    .takeWhile(chunk -> last == null ? isDeadOrRemoving(chunk) : chunk.chunk() <= last)
                    .toList();
            final String all = "stowage node replace " + name + " --up-to "
                    + chunks.getLast().chunk();
            if (last == null && chunks.stream().skip(old.size()).anyMatch(Replace::isDeadOrRemoving)) {
                throw new ToolException("nothing was done: " + name + " has " + Drain.names(chunks)
                        + ", some of them working. To empty all: '" + all + "'; for one disk: 'stowage chunk replace'");
            }
            if (old.isEmpty()) {
                throw new ToolException("nothing to do: " + name + " has only " + Drain.names(chunks)
                        + (last == null ? ", working and in use" : ", newer than chunk " + last)
                        + ". To empty this machine: '" + all + "'");
            }
            return old;
        }

        private static boolean isDeadOrRemoving(final ChunkRow chunk) {
            return FleetSearch.isDead(chunk) || chunk.adminState() != AdminState.IN_USE;
        }
    }
}
