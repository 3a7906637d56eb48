package io.stowage.tools.drain;

import io.stowage.client.blocking.BlockingOperator;
import io.stowage.client.blocking.ChunkRow;
import io.stowage.codecs.AdminState;
import io.stowage.engine.state.FeatureLevel;
import io.stowage.server.health.Fleet;
import io.stowage.tools.cli.Confirmation;
import io.stowage.tools.connect.ActionCommand;
import io.stowage.tools.connect.FeatureLevelChecks;
import io.stowage.tools.connect.IdOrName;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/**
 * {@code stowage node drain} and {@code stowage chunk drain}, which empty a set of chunks but leave them registered.
 */
public final class DrainCommands {
    private static final String RESUME_HINT =
            "You can interrupt this; the same command resumes it, and --dry-run shows its progress.";

    private DrainCommands() {}

    /** The options and logic shared by the node and chunk variants. */
    abstract static class DrainSet extends ActionCommand {
        @Mixin
        private Confirmation confirmation = new Confirmation();

        @Mixin
        private DrainOptions options = new DrainOptions();

        @Option(
                names = "--cancel",
                description =
                        "Cancel the drain and return them to service. Segments that have moved are not moved back.")
        private boolean cancels;

        @Override
        protected void check() {
            if (cancels && options.isDryRun()) {
                throw new ParameterException(spec().commandLine(), "--cancel cannot be combined with --dry-run");
            }
        }

        /**
         * Runs, previews or cancels the drain, and returns the exit code.
         *
         * @param next the command that unregisters the chunks afterwards, for use in messages.
         */
        final int drain(
                final BlockingOperator operator,
                final Fleet fleet,
                final List<ChunkRow> chunks,
                final String subject,
                final String next) {
            if (cancels) {
                return cancel(operator, chunks, subject);
            }
            FeatureLevelChecks.require(operator, FeatureLevel.V0_3, "unlike " + next + ", a drain");
            final Drain drain = new Drain(operator, terminal(), fleet, chunks, false);
            if (options.isDryRun()) {
                return drain.preview(this);
            }
            drain.run("Drain " + subject + '?', confirmation, options, !isJson());
            return printOutcome(
                    drain.outcome(),
                    drain.isDone()
                            ? "nothing is left on " + subject + ", and no new data is placed there; remove with " + next
                                    + ", or return to service with --cancel"
                            : drain.unfinished("the drain of " + subject + " is not done"),
                    drain.json("chunks", ids(chunks)));
        }

        private int cancel(final BlockingOperator operator, final List<ChunkRow> chunks, final String subject) {
            final List<ChunkRow> leaving = chunks.stream()
                    .filter(chunk -> chunk.adminState() == AdminState.REMOVING)
                    .toList();
            return printOutcome(
                    sendEach(operator, leaving, chunk -> operator.client().cancelRemoval(chunk.chunk())),
                    leaving.isEmpty()
                            ? "nothing of " + subject + " is being drained"
                            : "in use again: " + Drain.names(leaving),
                    "chunks",
                    ids(leaving));
        }

        private static List<Integer> ids(final List<ChunkRow> chunks) {
            return chunks.stream().map(ChunkRow::chunk).toList();
        }
    }

    /** Drains all chunks of the selected nodes, racks or zones. */
    @Command(
            name = "drain",
            description = {"Drain nodes or racks as one set. They stay registered until 'node remove'.", RESUME_HINT})
    public static final class DrainNodes extends DrainSet {
        @Mixin
        private NodeChoice nodes = new NodeChoice();

        @Override
        protected void check() {
            super.check();
            nodes.require(spec());
        }

        @Override
        protected int run(final BlockingOperator operator) {
            final Fleet fleet = Fleet.of(operator);
            return drain(operator, fleet, nodes.chunks(fleet), nodes.names(fleet), "'stowage node remove'");
        }
    }

    /** Drains individually named chunks. */
    @Command(
            name = "drain",
            description = {"Drain chunks as one set. They stay registered until 'chunk complete-removal'.", RESUME_HINT
            })
    public static final class DrainChunks extends DrainSet {
        @Parameters(paramLabel = "CHUNK", arity = "1..*", split = ",", description = "Chunks: id, or HOST:PORT.")
        private List<IdOrName> named = new ArrayList<>();

        @Override
        protected int run(final BlockingOperator operator) {
            final Fleet fleet = Fleet.of(operator);
            final List<ChunkRow> chunks = IdOrName.rows(fleet, named);
            return drain(operator, fleet, chunks, Drain.names(chunks), "'stowage chunk remove --wait'");
        }
    }
}
