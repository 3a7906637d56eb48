package io.stowage.sim.protocol;

import io.stowage.codecs.ClusterStartDecoder;
import io.stowage.codecs.MessageHeaderDecoder;
import io.stowage.codecs.Priority;
import io.stowage.engine.table.InvariantViolation;
import io.stowage.scenario.log.LogEntry;
import io.stowage.scenario.log.Renumbering;
import io.stowage.sim.simulation.EngineView;
import io.stowage.sim.simulation.InvariantBroken;
import io.stowage.sim.simulation.Network;
import io.stowage.sim.simulation.SimulationOptions;
import io.stowage.sim.simulation.World;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/**
 * Replays a log, which may have been shrunk, on a new engine and on the reference model. Checks everything that follows
 * from the log alone: the accounting terms, limits (S2), hard rules (S5), determinism (S6), fencing (S7) and sums (S9).
 */
public final class LogCheck implements AutoCloseable {
    /** The invariant ID in an outcome without a violation. */
    public static final String NO_VIOLATION = "";

    /** The part of a violation's message that means that a refused command changed the state. */
    public static final String STATE_CHANGED = " that was refused: expected state ";

    /**
     * The result of replaying a log.
     *
     * @param invariant the ID of the violated invariant, or {@link #NO_VIOLATION}.
     * @param text the violation's message, starting with that ID.
     * @param applied the number of entries applied, including the one that shows the violation.
     * @param difference how the engine's space accounting differs from the model's, if that is the violation.
     */
    public record Outcome(String invariant, String text, int applied, Optional<SpaceDifference> difference) {}

    private final World world = new World(SimulationOptions.of(0, 1));
    private final Set<Integer> chunks = new TreeSet<>();
    private final SimulatedServer server;
    private int applied = 1;

    private LogCheck(final LogEntry start) {
        if (start.templateId() != ClusterStartDecoder.TEMPLATE_ID) {
            throw new IllegalArgumentException(
                    "a log begins with ClusterStart, this one with template " + start.templateId());
        }
        final long seed = new ClusterStartDecoder()
                .wrapAndApplyHeader(start.frame(), 0, new MessageHeaderDecoder())
                .seed();
        server = new SimulatedServer(world, new Network(world), seed, (sessionId, frame, reply) -> {});
    }

    /**
     * Replays a log, comparing the engine's space counters with the reference model's after every entry. This is slow,
     * but identifies the entry that causes a violation.
     *
     * @param log a simulation's log, starting with its ClusterStart; it is renumbered to close gaps.
     */
    public static Outcome everyEntry(final List<LogEntry> log) {
        return run(log, true);
    }

    /**
     * Replays a log, comparing the engine's space counters with the reference model's only at the end.
     *
     * @param log a simulation's log, starting with its ClusterStart; it is renumbered to close gaps.
     */
    public static Outcome atTheEnd(final List<LogEntry> log) {
        return run(log, false);
    }

    @Override
    public void close() {
        server.close();
    }

    private static Outcome run(final List<LogEntry> log, final boolean checkEveryEntry) {
        try (LogCheck check = new LogCheck(log.getFirst())) {
            try {
                check.apply(Renumbering.of(log), checkEveryEntry);
                return new Outcome(NO_VIOLATION, "", check.applied, Optional.empty());
            } catch (final InvariantBroken broken) {
                return check.outcome(broken.text(), check.difference(broken.text()));
            } catch (final InvariantViolation broken) {
                return check.outcome("S9: " + broken, Optional.empty());
            } catch (final RuntimeException thrown) {
                return check.outcome(InvariantBroken.exception(thrown), Optional.empty());
            }
        }
    }

    private void apply(final List<LogEntry> log, final boolean checkEveryEntry) {
        for (final LogEntry entry : log.subList(1, log.size())) {
            applied++;
            world.advanceMs(entry.timestampMs() - world.timestampMs());
            server.replay(entry);
            chunks.addAll(world.touched.take());
            if (checkEveryEntry) {
                compare();
                server.engine().verify();
            }
        }
        compare();
        server.engine().verify();
        server.checkReplay();
    }

    private void compare() {
        final Map<Integer, List<EngineView.SpaceRow>> rows = server.view().spaceByChunk();
        chunks.addAll(rows.keySet());
        for (final int chunk : chunks) {
            server.modelCheck().compare(chunk, rows.getOrDefault(chunk, List.of()));
        }
    }

    private Outcome outcome(final String text, final Optional<SpaceDifference> difference) {
        return new Outcome(text.substring(0, Math.max(0, text.indexOf(':'))), text, applied, difference);
    }

    /**
     * Returns the first chunk and tier whose space counters differ between engine and reference model, or empty.
     * Compares them only if the violation message {@code text} reports a mismatch with the model or a wrong sum (S9),
     * because after other violations the model may have applied only part of the log entry.
     */
    private Optional<SpaceDifference> difference(final String text) {
        if (!text.startsWith("twin:") && !text.startsWith("S9:")) {
            return Optional.empty();
        }
        for (final List<EngineView.SpaceRow> rows : server.view().spaceByChunk().values()) {
            for (final EngineView.SpaceRow row : rows) {
                final SpaceDifference difference = SpaceDifference.of(
                        row,
                        server.modelCheck().model().terms(row.chunk(), row.tier(), Priority.NORMAL),
                        server.modelCheck().model().terms(row.chunk(), row.tier(), Priority.PRIORITIZED));
                if (!difference.expected().isEmpty()) {
                    return Optional.of(difference);
                }
            }
        }
        return Optional.empty();
    }
}
