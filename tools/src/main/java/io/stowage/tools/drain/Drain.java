package io.stowage.tools.drain;

import io.stowage.client.OperatorClient;
import io.stowage.client.blocking.BlockingOperator;
import io.stowage.client.blocking.ChunkRow;
import io.stowage.client.blocking.Outcome;
import io.stowage.client.blocking.internal.ClusterQueries;
import io.stowage.client.blocking.internal.ManagerQueries;
import io.stowage.codecs.AdminState;
import io.stowage.codecs.Health;
import io.stowage.codecs.Reason;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.TroubleKind;
import io.stowage.common.status.DrainAssessment;
import io.stowage.common.status.DrainBlockers;
import io.stowage.common.status.Lines;
import io.stowage.common.status.NewRefusals;
import io.stowage.common.status.PoolAfterRemoval;
import io.stowage.common.text.ToolException;
import io.stowage.server.health.Fleet;
import io.stowage.server.health.MoveText;
import io.stowage.tools.cli.Confirmation;
import io.stowage.tools.cli.ExitCode;
import io.stowage.tools.cli.Progress;
import io.stowage.tools.cli.Terminal;
import io.stowage.tools.connect.ActionCommand;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/**
 * Drains a set of chunks: checks feasibility with a {@link DrainAssessment}, marks the chunks REMOVING, and waits for the
 * extent managers to empty them. All progress is stored in the cluster's state, so the command can be interrupted and
 * run again.
 */
public final class Drain {
    private static final long FIRST_PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(50);
    private static final long MAX_PAUSE_NS = TimeUnit.SECONDS.toNanos(2);

    private final BlockingOperator operator;
    private final Terminal terminal;
    private final Fleet fleet;
    private final List<ChunkRow> chunks;
    private final boolean unregisters;
    private final SortedSet<Integer> remaining = new TreeSet<>();

    /** Describes the layouts that a survival rule refuses once the chunks are being removed. */
    private final List<String> refusals;

    private DrainAssessment contract;
    private long startBytes;
    private long position;
    private boolean ignoresUnexplained;
    private String waitsFor = "";
    private List<?> holders = List.of();
    private List<?> blockers = List.of();

    /**
     * Prepares to move all data off the chunks, and queries whether it fits elsewhere. Changes nothing yet.
     *
     * @param unregisters whether to unregister each chunk once it is empty; otherwise the chunks stay REMOVING.
     */
    public Drain(
            final BlockingOperator operator,
            final Terminal terminal,
            final Fleet fleet,
            final List<ChunkRow> chunks,
            final boolean unregisters) {
        this.operator = operator;
        this.terminal = terminal;
        this.fleet = fleet;
        this.chunks = chunks;
        this.unregisters = unregisters;
        chunks.forEach(chunk -> remaining.add(chunk.chunk()));
        position = operator.status().position();
        contract = DrainAssessment.of(operator, fleet, remaining);
        startBytes = contract.startBytes();
        refusals = NewRefusals.afterRemoval(operator, fleet, remaining);
    }

    /** Formats chunk IDs, as in {@code chunks 3, 4}. */
    public static String names(final List<ChunkRow> chunks) {
        return (chunks.size() == 1 ? "chunk " : "chunks ")
                + chunks.stream().map(chunk -> Integer.toString(chunk.chunk())).collect(Collectors.joining(", "));
    }

    /**
     * Prints the drain's feasibility and cost, and what a running drain is waiting for, without changing anything.
     * Returns {@link ExitCode#OK} if the drain is known to be feasible, otherwise {@link ExitCode#NO}.
     */
    public int preview(final ActionCommand command) {
        final Lines lines = new Lines();
        contract.addTo(lines);
        final List<ChunkRow> unresponsive = unresponsive();
        lines.add("silent", unresponsive.isEmpty() ? "" : names(unresponsive) + " would be declared lost");
        final DrainBlockers drainBlockers = new DrainBlockers(
                operator,
                chunks.stream()
                        .filter(chunk -> chunk.adminState() == AdminState.REMOVING)
                        .map(ChunkRow::chunk)
                        .toList());
        drainBlockers.addTo(lines);
        lines.add(
                "caution",
                Stream.concat(refusals.stream(), UnexplainedOption.marks(operator, remaining).stream())
                        .toList());
        command.printOutcome(
                outcome(),
                lines.text(),
                "chunks",
                List.copyOf(remaining),
                "feasible",
                contract.shortfall().isEmpty(),
                "feasibility",
                contract.feasibility(),
                "lack",
                contract.shortfall().orElse(""),
                "pools",
                contract.json(),
                "newRefusals",
                refusals,
                "waitingFor",
                drainBlockers.json(),
                "blockers",
                drainBlockers.blockersJson());
        return contract.shortfall().isEmpty() ? ExitCode.OK : ExitCode.NO;
    }

    /**
     * Prompts for confirmation, declares unresponsive chunks lost, starts moving all data off the chunks, and waits
     * unless {@code --no-wait} is given. Refuses to start an infeasible drain without {@code --force}.
     *
     * @param question the confirmation prompt.
     * @param printsEstimate whether to print the full estimate first; otherwise a summary is appended to the prompt.
     */
    public void run(
            final String question,
            final Confirmation confirmation,
            final DrainOptions options,
            final boolean printsEstimate) {
        final List<ChunkRow> inUse = chunks.stream()
                .filter(chunk -> chunk.adminState() == AdminState.IN_USE)
                .toList();
        final List<ChunkRow> unresponsive = unresponsive();
        if (!inUse.isEmpty() && !options.isForced() && contract.shortfall().isPresent()) {
            throw new ToolException("nothing was done: " + contract.shortfall().orElseThrow()
                    + ". With --force the drain starts now and waits until that is resolved");
        }
        if (printsEstimate) {
            final Lines lines = new Lines();
            contract.addTo(lines);
            terminal.line(lines.text());
            terminal.flush();
        }
        if (!inUse.isEmpty()) {
            warn();
        }
        // Resuming the wait for a running drain changes nothing, and so needs no confirmation.
        if (unregisters || !inUse.isEmpty() || !unresponsive.isEmpty()) {
            confirmation.require(question
                    + (printsEstimate ? "" : contract.brief())
                    + consequence()
                    + (unresponsive.isEmpty()
                            ? ""
                            : " Unresponsive, and will be declared lost: " + names(unresponsive) + '.'));
        }
        // Declare unresponsive chunks lost first; otherwise moves from them would start and never finish.
        unresponsive.forEach(chunk ->
                require(operator.command(() -> operator.client().declareLost(chunk.chunk())), Reason.NOT_DISCONNECTED));
        inUse.stream()
                .map(ChunkRow::chunk)
                .gather(Gatherers.windowFixed(OperatorClient.MAX_CHUNKS_OF_A_SET))
                .forEach(this::markRemoving);
        ignoresUnexplained = options.ignoresUnexplained();
        await(options.waits());
    }

    /**
     * Marks the chunks REMOVING in one command, so that none receives segments from another. Falls back to one command
     * per chunk if the server refuses that.
     */
    private void markRemoving(final List<Integer> set) {
        if (set.size() > 1) {
            final Outcome together = operator.command(() -> operator.client().removeChunks(set));
            if (together.isOk()) {
                require(together, Reason.ALREADY_REMOVING);
                return;
            }
        }
        set.forEach(chunk ->
                require(operator.command(() -> operator.client().removeChunk(chunk)), Reason.ALREADY_REMOVING));
    }

    public boolean isDone() {
        return remaining.isEmpty();
    }

    public Outcome outcome() {
        return new Outcome(ResultCode.OK, Reason.NONE, 0, 0, position);
    }

    /** Returns the message for an unfinished drain: what it is waiting for, and its progress. */
    public String unfinished(final String head) {
        return head + ": " + waitsFor + (contract.leftBytes() == 0 ? "" : "; " + progress())
                + "; run the same command again to resume";
    }

    /**
     * Returns the drain's status as alternating names and values for JSON output, starting with the pair
     * {@code subject} and {@code id}.
     */
    public Object[] json(final String subject, final Object id) {
        return new Object[] {
            subject,
            id,
            "done",
            isDone(),
            "chunksLeft",
            List.copyOf(remaining),
            "waitingFor",
            holders,
            "blockers",
            blockers,
            "startBytes",
            startBytes,
            "leftBytes",
            contract.leftBytes(),
            "soonestMs",
            contract.soonestMs(),
            "latestMs",
            contract.latestMs(),
            "pools",
            contract.json()
        };
    }

    /** Prints a warning for each obstacle to the drain and each risk of it. */
    public void warn() {
        Stream.of(
                        refusals.isEmpty() ? PoolAfterRemoval.warnings(operator, remaining) : refusals,
                        contract.shortfall().stream().toList(),
                        contract.warnings())
                .flatMap(List::stream)
                .forEach(warning -> terminal.error("warning: " + warning));
    }

    /** Returns a short summary of the drain's cost for a confirmation prompt. */
    public String brief() {
        return contract.brief() + consequence();
    }

    private String consequence() {
        return refusals.isEmpty() ? "" : NewRefusals.CONSEQUENCE;
    }

    private List<ChunkRow> unresponsive() {
        return chunks.stream()
                .filter(chunk -> chunk.health() == Health.DISCONNECTED)
                .toList();
    }

    private String progress() {
        return MoveText.progress(startBytes - contract.leftBytes(), contract.leftBytes()) + ", time left: "
                + contract.time();
    }

    private void await(final boolean waits) {
        final Progress progress = new Progress(terminal);
        final Set<String> printedRemedies = new HashSet<>();
        String lastPrinted = "";
        long pauseNs = FIRST_PAUSE_NS;
        try {
            for (List<String> remedies = poll(); !isDone(); remedies = poll()) {
                for (final String remedy : remedies) {
                    if (printedRemedies.add(remedy)) {
                        progress.clear();
                        terminal.error("warning: " + remedy);
                    }
                }
                if (!waits) {
                    return;
                }
                if (terminal.isScreen() || !waitsFor.equals(lastPrinted)) {
                    lastPrinted = waitsFor;
                    final String line = contract.leftBytes() == 0 ? waitsFor : progress() + "; " + waitsFor;
                    // Truncated, because a wrapped line cannot be overwritten.
                    progress.print(line.substring(
                            0, Math.min(line.length(), terminal.style().width() - 1)));
                }
                pause(pauseNs);
                pauseNs = Math.min(2 * pauseNs, MAX_PAUSE_NS);
            }
        } finally {
            progress.clear();
        }
    }

    /**
     * Updates the drain's progress, unregistering empty chunks if requested. Returns remedies for the blockers that
     * waiting will not resolve.
     */
    private List<String> poll() {
        // A chunk that seems empty may hold segments that these extent managers have not reported yet.
        final List<Integer> owing = new ManagerQueries(operator).emsThatOweReports();
        String refusal = owing.isEmpty()
                ? unregisters ? "" : whyNotKnownEmpty()
                : "waiting for a full report of extent manager " + owing.getFirst();
        requireStillRemoving();
        final DrainBlockers drainBlockers = new DrainBlockers(operator, remaining);
        if (refusal.isEmpty() && unregisters) {
            refusal = unregisterAllBut(drainBlockers.nonEmptyChunks());
        } else if (refusal.isEmpty() && drainBlockers.nonEmptyChunks().isEmpty()) {
            remaining.clear();
        }
        contract = DrainAssessment.of(operator, fleet, remaining);
        startBytes = Math.max(startBytes, contract.startBytes());
        holders = drainBlockers.json();
        blockers = drainBlockers.blockersJson();
        waitsFor = drainBlockers.isEmpty() ? refusal : "waiting for " + drainBlockers.text();
        return ignoresUnexplained
                ? drainBlockers.remedies()
                : Stream.concat(
                                drainBlockers.remedies().stream(),
                                UnexplainedOption.marks(operator, remaining).stream())
                        .toList();
    }

    private String whyNotKnownEmpty() {
        return new ClusterQueries(operator)
                .troubles().stream()
                        .filter(fault -> fault.kind() == TroubleKind.REPORT_REFUSED)
                        .findFirst()
                        .map(fault -> "waiting for an accepted report from extent manager " + fault.subject())
                        .or(() -> unexplainedOn(remaining))
                        .orElse("");
    }

    private Optional<String> unexplainedOn(final Collection<Integer> set) {
        return ignoresUnexplained
                ? Optional.empty()
                : UnexplainedOption.obstacles(operator, set).stream().findFirst();
    }

    /** Stops tracking chunks that another operator has unregistered, and throws if a removal was cancelled. */
    private void requireStillRemoving() {
        final List<ChunkRow> known = operator.chunks().stream()
                .filter(chunk -> remaining.contains(chunk.chunk()))
                .toList();
        remaining.retainAll(known.stream().map(ChunkRow::chunk).collect(Collectors.toSet()));
        for (final ChunkRow chunk : known) {
            if (chunk.adminState() == AdminState.IN_USE) {
                throw cancelled(chunk.chunk());
            }
        }
    }

    private static ToolException cancelled(final int chunk) {
        return new ToolException(
                "the removal of chunk " + chunk + " was cancelled elsewhere; run this command again to remove it");
    }

    /**
     * Unregisters the remaining chunks that seem empty. Returns what the last of the others waits for, or an empty
     * string if all are gone. The server is not asked for what it is known to refuse, because the refusals of a long
     * drain would displace all others from the audit trail.
     */
    private String unregisterAllBut(final List<Integer> nonEmpty) {
        String refusal = "";
        for (final int chunk : List.copyOf(remaining)) {
            final Optional<String> obstacle = nonEmpty.contains(chunk)
                    ? Optional.of("waiting for chunk " + chunk + " to become empty")
                    : unexplainedOn(List.of(chunk)).or(() -> unregister(chunk));
            refusal = obstacle.orElse(refusal);
        }
        return refusal;
    }

    /** Returns the server's refusal if the chunk is not empty after all. Throws on any other refusal. */
    private Optional<String> unregister(final int chunk) {
        final Outcome outcome =
                operator.command(() -> operator.client().completeRemoval(chunk, false, ignoresUnexplained));
        position = outcome.position();
        if (outcome.isOk() || outcome.result() == ResultCode.UNKNOWN_CHUNK) {
            remaining.remove(chunk);
            return Optional.empty();
        }
        return switch (outcome.reason()) {
            case SEGMENTS_LEFT,
                    RESERVATIONS_LEFT,
                    REPOSITIONS_LEFT,
                    UNEXPLAINED_SEGMENTS,
                    LISTING_DISKS,
                    REPORTS_MISSING -> Optional.of(outcome.text());
            case NOT_REMOVING -> throw cancelled(chunk);
            default -> throw new ToolException(outcome.text());
        };
    }

    private void require(final Outcome outcome, final Reason harmless) {
        position = outcome.position();
        if (!outcome.isOk() && outcome.reason() != harmless) {
            throw new ToolException(outcome.text());
        }
    }

    private void pause(final long pauseNs) {
        final long untilNs = System.nanoTime() + pauseNs;
        while (System.nanoTime() - untilNs < 0) {
            operator.poll();
            Progress.pause();
            if (Thread.currentThread().isInterrupted()) {
                throw new ToolException("interrupted while " + waitsFor + "; run the same command again to resume");
            }
        }
    }
}
