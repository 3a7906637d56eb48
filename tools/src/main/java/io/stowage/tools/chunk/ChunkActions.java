package io.stowage.tools.chunk;

import io.stowage.client.blocking.BlockingOperator;
import io.stowage.client.blocking.ChunkRow;
import io.stowage.client.blocking.Created;
import io.stowage.codecs.AdminState;
import io.stowage.codecs.wire.HostPort;
import io.stowage.common.status.FleetSearch;
import io.stowage.common.status.NewRefusals;
import io.stowage.common.status.PoolAfterRemoval;
import io.stowage.common.text.Text;
import io.stowage.server.health.Fleet;
import io.stowage.tools.cli.Candidates;
import io.stowage.tools.cli.Confirmation;
import io.stowage.tools.connect.ActionCommand;
import io.stowage.tools.connect.IdOrName;
import io.stowage.tools.drain.Drain;
import io.stowage.tools.drain.DrainOptions;
import io.stowage.tools.drain.UnexplainedOption;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/** The {@code stowage chunk} subcommands that change a chunk. */
final class ChunkActions {
    private ChunkActions() {}

    /** The base of the commands that act on one chunk. */
    abstract static class OneChunk extends ActionCommand {
        @Parameters(index = "0", paramLabel = "CHUNK", description = "Chunk: its id, or HOST:PORT.")
        private IdOrName named = IdOrName.NONE;

        private int chunk;

        @Override
        protected final int run(final BlockingOperator operator) {
            chunk = named.chunk(operator);
            return act(operator);
        }

        abstract int act(BlockingOperator operator);

        final int chunk() {
            return chunk;
        }

        /** Prints warnings to standard error without stopping the command. Call it before any prompt or change. */
        final void warnOf(final List<String> warnings) {
            warnings.forEach(warning -> terminal().error("warning: " + warning));
        }

        /**
         * Starts moving all data off the chunk and, unless the options say not to wait, unregisters it once empty. A
         * dry run only prints a preview. Returns the exit code.
         *
         * @param verb the first word of the confirmation prompt.
         * @param next supplies advice to append to the success message.
         */
        final int drain(
                final BlockingOperator operator,
                final String verb,
                final Confirmation confirmation,
                final DrainOptions options,
                final BiFunction<Fleet, ChunkRow, String> next) {
            final Fleet fleet = Fleet.of(operator);
            final ChunkRow row = FleetSearch.chunk(fleet, chunk);
            final String subject = "chunk " + chunk + " (" + fleet.name(row) + ')';
            final Drain drain = new Drain(operator, terminal(), fleet, List.of(row), true);
            if (options.isDryRun()) {
                return drain.preview(this);
            }
            final SharedDisk disk = SharedDisk.of(operator, fleet, chunk);
            drain.run(verb + ' ' + subject + '?', confirmation, options, false);
            // Query the cluster again, because the drain may have taken a long time.
            final Fleet remaining = Fleet.of(operator);
            final String done = subject + " is removed: " + disk.advice(remaining) + next.apply(remaining, row);
            return printOutcome(
                    drain.outcome(),
                    drain.isDone() ? done : drain.unfinished(subject + " is not empty yet"),
                    drain.json("chunk", chunk));
        }

        /** Returns the chunk's name for confirmation prompts. */
        final String label() {
            return "chunk " + named.label(chunk);
        }
    }

    /** Registers a chunk and its node. */
    @Command(name = "register", description = "Register a chunk and its node. Idempotent.")
    static final class Register extends ActionCommand {
        @Parameters(paramLabel = "IP:PORT", description = "Data IP of its node, and its port there.")
        private String address = "";

        @Option(names = "--pool", description = "Storage pool. Default: the default pool.")
        private String pool = "";

        @Option(
                names = "--raw-capacity",
                paramLabel = "SIZE",
                description = "Raw capacity for the licence, as in 4TiB.")
        private String rawCapacity = "0";

        @Option(
                names = "--id",
                paramLabel = "ID",
                description =
                        "Previous id of the chunk, if the cluster has lost it or has it at another address and the chunk does not report it.")
        private int previousId;

        private String ip = "";
        private int port;

        @Override
        protected void check() {
            try {
                final HostPort endpoint = HostPort.parse(address);
                ip = endpoint.host();
                port = endpoint.port();
            } catch (final IllegalArgumentException e) {
                throw new ParameterException(
                        spec().commandLine(),
                        "'" + address + "' is not an address: it " + e.getMessage()
                                + "; write it like 10.0.0.1:10201 or [fd00::1]:10201");
            }
        }

        @Override
        protected int run(final BlockingOperator operator) {
            final Supplier<Created> registration =
                    () -> operator.registerChunk(previousId, ip, port, pool, Text.bytes(rawCapacity), 0);
            final FormerId former = previousId == 0 ? null : new FormerId(operator, previousId, ip, port);
            final Created created = former == null ? registration.get() : former.register(registration);
            if (created.outcome().isOk() && former != null && former.displaced() != 0) {
                terminal()
                        .error("warning: chunk " + former.displaced()
                                + " had that address and is empty; restart its daemon as chunk " + previousId
                                + " (docs/operating/backup.md), then: stowage chunk remove " + former.displaced());
            }
            return printOutcome(created.outcome(), "chunk " + created.id() + " is registered", "chunk", created.id());
        }
    }

    /** Moves a chunk to another pool. */
    @Command(name = "move", description = "Move a chunk without segments to another pool.")
    static final class Move extends OneChunk {
        @Option(names = "--pool", required = true, paramLabel = "ID", description = "Pool: its id or name.")
        private IdOrName named = IdOrName.NONE;

        @Mixin
        private Confirmation confirmation = new Confirmation();

        @Override
        int act(final BlockingOperator operator) {
            final int pool = named.pool(operator);
            final Fleet fleet = Fleet.of(operator);
            final List<String> refusals = fleet.poolOf(chunk()) == pool
                    ? List.of()
                    : NewRefusals.afterRemoval(operator, fleet, List.of(chunk()));
            if (!refusals.isEmpty()) {
                warnOf(refusals);
                confirmation.require("Move " + label() + '?' + NewRefusals.CONSEQUENCE);
            }
            return printOutcome(
                    operator.command(() -> operator.client().moveChunk(chunk(), pool)),
                    "chunk " + chunk() + " is in pool " + pool,
                    "chunk",
                    chunk());
        }
    }

    /** Drains and unregisters a chunk, so that its disk can be replaced. */
    @Command(
            name = "replace",
            description =
                    "Replace a disk: wait until its chunk is drained (or rebuilt, if unresponsive or lost), then unregister it.")
    static final class Replace extends OneChunk {
        @Mixin
        private Confirmation confirmation = new Confirmation();

        @Mixin
        private DrainOptions options = new DrainOptions();

        @Override
        int act(final BlockingOperator operator) {
            return drain(operator, "Replace", confirmation, options, Replace::successor);
        }

        /**
         * Returns advice about replacing the disk of chunk {@code old}. The server does not track replacements, so the
         * newest running chunk that joined the same node and pool later, if any, is named as a candidate.
         */
        private static String successor(final Fleet fleet, final ChunkRow old) {
            final String running = fleet.chunks().stream()
                    .filter(chunk -> chunk.node() == old.node()
                            && chunk.pool() == old.pool()
                            && chunk.chunk() > old.chunk()
                            && !FleetSearch.isDead(chunk)
                            && chunk.adminState() == AdminState.IN_USE)
                    .max(Comparator.comparingInt(ChunkRow::chunk))
                    .map(chunk -> "chunk " + chunk.chunk() + " (" + fleet.name(chunk)
                            + ") joined later and is running: if that is not its replacement, ")
                    .orElse("");
            return "; " + running + "an empty disk in its place on " + fleet.nodeName(old.node()) + " (" + old.ip()
                    + ") becomes a new chunk";
        }
    }

    /** Starts draining a chunk for removal, and optionally waits and unregisters it. */
    @Command(name = "remove", description = "Start removing a chunk: it receives no new segments and is drained.")
    static final class Remove extends OneChunk {
        @Mixin
        private Confirmation confirmation = new Confirmation();

        @Option(
                names = "--wait",
                description = "Wait until it is drained (or rebuilt, if unresponsive or lost), then unregister it.")
        private boolean waits;

        @Option(names = "--force", description = "With --wait: start even if the other chunks lack the free space.")
        private boolean force;

        @Mixin
        private UnexplainedOption unexplained = new UnexplainedOption();

        @Option(
                names = "--dry-run",
                description = "Only show feasibility, cost and progress. Exits with 4 if removal is not possible.")
        private boolean dryRun;

        @Override
        int act(final BlockingOperator operator) {
            if (waits || dryRun) {
                return drain(
                        operator,
                        "Remove",
                        confirmation,
                        DrainOptions.waiting(force, dryRun, unexplained),
                        (_, _) -> "");
            }
            // Scripts rely on the removal starting even if there are obstacles, so these are only warnings.
            final Fleet fleet = Fleet.of(operator);
            final Drain drain =
                    new Drain(operator, terminal(), fleet, List.of(FleetSearch.chunk(fleet, chunk())), true);
            drain.warn();
            confirmation.require("Remove " + label() + '?' + drain.brief());
            return printOutcome(
                    operator.command(() -> operator.client().removeChunk(chunk())),
                    "chunk " + chunk() + " is being removed; once it is empty, run: stowage chunk complete-removal "
                            + chunk(),
                    "chunk",
                    chunk());
        }
    }

    /** Cancels a chunk's removal and returns it to service. */
    @Command(name = "cancel-removal", description = "Cancel the removal of a chunk and return it to service.")
    static final class CancelRemoval extends OneChunk {
        @Override
        int act(final BlockingOperator operator) {
            return printOutcome(
                    operator.command(() -> operator.client().cancelRemoval(chunk())),
                    "chunk " + chunk() + " is in use again",
                    "chunk",
                    chunk());
        }
    }

    /** Unregisters a chunk that has been drained. */
    @Command(name = "complete-removal", description = "Unregister a chunk that is being removed and is empty.")
    static final class CompleteRemoval extends OneChunk {
        @Option(names = "--remove-node", description = "Also unregister its node, if this was its last chunk.")
        private boolean removeNode;

        @Mixin
        private UnexplainedOption unexplained = new UnexplainedOption();

        @Mixin
        private Confirmation confirmation = new Confirmation();

        @Override
        int act(final BlockingOperator operator) {
            warnOf(PoolAfterRemoval.warnings(operator, chunk()));
            confirmation.require(
                    "Unregister " + label() + (removeNode ? " and its node if it was the last" : "") + "?");
            return printOutcome(
                    operator.command(
                            () -> operator.client().completeRemoval(chunk(), removeNode, unexplained.isIgnored())),
                    "chunk " + chunk() + " is removed",
                    "chunk",
                    chunk());
        }
    }

    /**
     * Manually excludes a chunk from the placement of new segments ({@code SUBHEALTH} isolation), or ends that
     * exclusion.
     */
    @Command(name = "isolate", description = "Exclude a chunk from placement, or end its isolation.")
    static final class Isolate extends OneChunk {
        @Parameters(
                index = "1",
                paramLabel = "on|off",
                completionCandidates = Candidates.Switch.class,
                description = "Start or end the isolation.")
        private String switched = "";

        @Override
        protected void check() {
            if (!switched.equals("on") && !switched.equals("off")) {
                throw new ParameterException(spec().commandLine(), "write on or off, not '" + switched + "'");
            }
        }

        @Override
        int act(final BlockingOperator operator) {
            final boolean on = switched.equals("on");
            return printOutcome(
                    operator.command(() -> operator.client().isolate(chunk(), on)),
                    "chunk " + chunk() + (on ? " is isolated: it receives no new segments" : " is no longer isolated"),
                    "chunk",
                    chunk());
        }
    }

    /** Manually declares unresponsive chunks lost. */
    @Command(name = "declare-lost", description = "Declare unresponsive chunks lost: their segments count as missing.")
    static final class DeclareLost extends ActionCommand {
        @Parameters(paramLabel = "CHUNK", arity = "1..*", split = ",", description = "Chunks: id, or HOST:PORT.")
        private List<IdOrName> named = new ArrayList<>();

        @Mixin
        private Confirmation confirmation = new Confirmation();

        @Override
        protected int run(final BlockingOperator operator) {
            final List<Integer> chunks = IdOrName.chunks(named, operator);
            final boolean isOne = chunks.size() == 1;
            final String subject =
                    isOne ? "chunk " + named.getFirst().label(chunks.getFirst()) : Text.count(chunks.size(), "chunk");
            confirmation.require("Declare " + subject + " lost, so that all " + (isOne ? "its" : "their")
                    + " segments count as missing?");
            return printOutcome(
                    sendEach(operator, chunks, chunk -> operator.client().declareLost(chunk)),
                    isOne ? "chunk " + chunks.getFirst() + " is lost" : subject + " are lost",
                    "chunk",
                    chunks.getFirst(),
                    "chunks",
                    chunks);
        }
    }
}
