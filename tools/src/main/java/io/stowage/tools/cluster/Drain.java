package io.stowage.tools.cluster;

import io.stowage.client.blocking.BlockingOperator;
import io.stowage.client.blocking.ChunkRow;
import io.stowage.client.blocking.Outcome;
import io.stowage.codecs.AdminState;
import io.stowage.codecs.Health;
import io.stowage.codecs.Reason;
import io.stowage.codecs.ResultCode;
import io.stowage.server.health.Fleet;
import io.stowage.tools.ToolException;
import io.stowage.tools.output.Confirmation;
import io.stowage.tools.output.Progress;
import io.stowage.tools.output.Terminal;
import io.stowage.tools.output.Text;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * Takes chunks out of a cluster: marks them as leaving, and forgets each once the extent managers have emptied it. How far it is stands in the cluster's state
 * alone, so a command may be broken off and run again.
 */
final class Drain {
    private static final long FIRST_PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(50);
    private static final long LONGEST_PAUSE_NS = TimeUnit.SECONDS.toNanos(2);

    private final BlockingOperator operator;
    private final Terminal terminal;
    private final Fleet fleet;
    private final List<ChunkRow> chunks;
    private final SortedSet<Integer> left = new TreeSet<>();
    private long position;
    private String waitsFor = "";
    private List<?> holders = List.of();

    Drain(final BlockingOperator operator, final Terminal terminal, final Fleet fleet, final List<ChunkRow> chunks) {
        this.operator = operator;
        this.terminal = terminal;
        this.fleet = fleet;
        this.chunks = chunks;
        chunks.forEach(chunk -> left.add(chunk.chunk()));
        position = operator.status().position();
    }

    /** Whether its segments are rebuilt from others, and not moved. */
    static boolean isDead(final ChunkRow chunk) {
        return chunk.health() == Health.DISCONNECTED || chunk.health() == Health.LOST;
    }

    /** As in {@code chunks 3, 4}. */
    static String names(final List<ChunkRow> chunks) {
        return (chunks.size() == 1 ? "chunk " : "chunks ")
                + chunks.stream().map(chunk -> Integer.toString(chunk.chunk())).collect(Collectors.joining(", "));
    }

    /**
     * Checks, asks, starts, and waits unless told not to.
     *
     * @param question what will be done; what that takes is added.
     */
    void run(final String question, final Confirmation confirmation, final DrainOptions options) {
        final List<ChunkRow> inUse = chunks.stream()
                .filter(chunk -> chunk.adminState() == AdminState.IN_USE)
                .toList();
        final List<ChunkRow> silent = chunks.stream()
                .filter(chunk -> chunk.health() == Health.DISCONNECTED)
                .toList();
        if (!inUse.isEmpty()) {
            requireRoom(options.isForced());
        }
        confirmation.require(question + cost(silent));
        // Declared lost first: else a move from it would begin that cannot end.
        silent.forEach(chunk ->
                require(operator.command(() -> operator.client().declareLost(chunk.chunk())), Reason.NOT_DISCONNECTED));
        inUse.forEach(chunk ->
                require(operator.command(() -> operator.client().removeChunk(chunk.chunk())), Reason.ALREADY_REMOVING));
        await(options.waits());
    }

    boolean isDone() {
        return left.isEmpty();
    }

    Outcome outcome() {
        return new Outcome(ResultCode.OK, Reason.NONE, 0, 0, position);
    }

    /** For people, where it is not done. */
    String unfinished(final String subject) {
        return subject + " is not empty yet: " + waitsFor + "; run the same command again to go on";
    }

    /** Names and values for programs. */
    Object[] json(final String subject, final int id) {
        return new Object[] {subject, id, "done", isDone(), "chunksLeft", List.copyOf(left), "waitingFor", holders};
    }

    private void requireRoom(final boolean isForced) {
        final String lack = new RoomToLeave(operator, fleet, left).lack().orElse("");
        if (lack.isEmpty()) {
            PoolWithout.warnings(operator, left).forEach(warning -> terminal.error("warning: " + warning));
        } else if (isForced) {
            terminal.error("warning: " + lack);
        } else {
            throw new ToolException("nothing was done: " + lack + ". With --force it starts now, and waits for that");
        }
    }

    private String cost(final List<ChunkRow> silent) {
        final long segments = operator.space().stream()
                .filter(row -> left.contains(row.chunk()))
                .mapToLong(row -> row.segments())
                .sum();
        return (segments == 0 ? "" : " Extent managers move or rebuild " + Text.count(segments, "segment") + '.')
                + (silent.isEmpty() ? "" : " Silent, and declared lost by this: " + names(silent) + '.');
    }

    private void await(final boolean waits) {
        final Progress progress = new Progress(terminal);
        final Set<String> told = new HashSet<>();
        String said = "";
        long pauseNs = FIRST_PAUSE_NS;
        try {
            for (String refusal = forgetEmpty(); !isDone(); refusal = forgetEmpty()) {
                final Holdouts holdouts = new Holdouts(operator, left);
                holders = holdouts.json();
                waitsFor = holdouts.isEmpty() ? refusal : "waiting for " + holdouts.text();
                for (final String remedy : holdouts.remedies()) {
                    if (told.add(remedy)) {
                        progress.clear();
                        terminal.error("warning: " + remedy);
                    }
                }
                if (!waits) {
                    return;
                }
                if (terminal.isScreen() || !waitsFor.equals(said)) {
                    said = waitsFor;
                    // A line that wraps cannot be replaced.
                    progress.say(said.substring(
                            0, Math.min(said.length(), terminal.look().width() - 1)));
                }
                pause(pauseNs);
                pauseNs = Math.min(2 * pauseNs, LONGEST_PAUSE_NS);
            }
            holders = List.of();
        } finally {
            progress.clear();
        }
    }

    /** The server alone knows when nothing is left, and refuses until then: returns its last refusal. */
    private String forgetEmpty() {
        final List<Integer> owing = operator.emsThatOweReports();
        if (!owing.isEmpty()) {
            // A chunk that seems empty may hold what they have not told yet.
            return "waiting for a full report of extent manager " + owing.getFirst();
        }
        String refusal = "";
        for (final int chunk : List.copyOf(left)) {
            final Outcome outcome = operator.command(() -> operator.client().completeRemoval(chunk, false));
            position = outcome.position();
            if (outcome.isOk() || outcome.result() == ResultCode.UNKNOWN_CHUNK) {
                left.remove(chunk);
            } else {
                refusal = switch (outcome.reason()) {
                    case SEGMENTS_LEFT, RESERVATIONS_LEFT, REPOSITIONS_LEFT -> outcome.text();
                    case NOT_REMOVING ->
                        throw new ToolException("somebody has cancelled the removal of chunk " + chunk
                                + "; run this again if it is to go after all");
                    default -> throw new ToolException(outcome.text());
                };
            }
        }
        return refusal;
    }

    private static void require(final Outcome outcome, final Reason harmless) {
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
                throw new ToolException("broken off while " + waitsFor + "; run the same command again to go on");
            }
        }
    }
}
