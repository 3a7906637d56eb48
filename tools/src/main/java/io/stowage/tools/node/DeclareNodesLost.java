package io.stowage.tools.node;

import io.stowage.client.blocking.BlockingOperator;
import io.stowage.client.blocking.ChunkRow;
import io.stowage.codecs.Health;
import io.stowage.common.status.Lines;
import io.stowage.common.text.Text;
import io.stowage.common.text.ToolException;
import io.stowage.server.health.Fleet;
import io.stowage.tools.cli.Confirmation;
import io.stowage.tools.connect.ActionCommand;
import io.stowage.tools.drain.NodeChoice;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code stowage node declare-lost}: declares the chunks of unresponsive nodes lost. */
@Command(
        name = "declare-lost",
        description = "Declare all chunks of unresponsive nodes, racks or zones lost: their segments count as missing.")
final class DeclareNodesLost extends ActionCommand {
    @Mixin
    private NodeChoice nodes = new NodeChoice();

    @Mixin
    private Confirmation confirmation = new Confirmation();

    @Override
    protected void check() {
        nodes.require(spec());
    }

    @Override
    protected int run(final BlockingOperator operator) {
        final Fleet fleet = Fleet.of(operator);
        final List<ChunkRow> chunks = nodes.chunks(fleet);
        // A running chunk suggests that the wrong rack was named.
        final List<String> running = chunks.stream()
                .filter(chunk -> chunk.health() == Health.HEALTHY || chunk.health() == Health.WARNING)
                .map(fleet::name)
                .toList();
        if (!running.isEmpty()) {
            throw new ToolException("nothing was done, because these chunks respond: " + Lines.abbreviate(running)
                    + "; 'stowage chunk declare-lost' takes single chunks");
        }
        final List<ChunkRow> silent = chunks.stream()
                .filter(chunk -> chunk.health() == Health.DISCONNECTED)
                .toList();
        final String subject = Text.count(silent.size(), "chunk") + " on " + nodes.names(fleet);
        confirmation.require("Declare " + subject + " lost, so that all their segments count as missing?");
        return printOutcome(
                sendEach(operator, silent, chunk -> operator.client().declareLost(chunk.chunk())),
                subject + " declared lost",
                "chunks",
                silent.stream().map(ChunkRow::chunk).toList());
    }
}
