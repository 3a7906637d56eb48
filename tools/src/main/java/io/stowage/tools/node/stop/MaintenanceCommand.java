package io.stowage.tools.node.stop;

import io.stowage.client.blocking.BlockingOperator;
import io.stowage.client.blocking.NodeRow;
import io.stowage.client.blocking.Outcome;
import io.stowage.client.blocking.internal.ClusterQueries;
import io.stowage.codecs.Reason;
import io.stowage.common.text.Json;
import io.stowage.common.text.Quantity;
import io.stowage.common.text.ToolException;
import io.stowage.engine.state.FeatureLevel;
import io.stowage.tools.cli.Candidates;
import io.stowage.tools.cli.Running;
import io.stowage.tools.connect.ActionCommand;
import io.stowage.tools.connect.IdOrName;
import io.stowage.tools.drain.StopSet;
import io.stowage.tools.node.stop.StopCheck.Answer;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/** {@code stowage node maintenance}: starts a node's maintenance after a stop check, or ends it. */
@Command(
        name = "maintenance",
        description = {
            "Start or end a node's maintenance, during which its chunks receive no new segments.",
            "It starts only if 'node may-stop' would answer yes, and otherwise exits with 4 or 5."
        })
public final class MaintenanceCommand extends ActionCommand {
    /** The same as the server's, which has none below feature level 9. */
    private static final long DEFAULT_MS = TimeUnit.HOURS.toMillis(1);

    private static final long POLL_MS = 100;

    @Parameters(index = "0", paramLabel = "NODE", description = "Node: its id, name or IP.")
    private IdOrName named = IdOrName.NONE;

    @Parameters(
            index = "1",
            paramLabel = "on|off",
            completionCandidates = Candidates.Switch.class,
            description = "Start or end maintenance.")
    private String switched = "";

    @Option(
            names = "--minutes",
            paramLabel = "N",
            description = "End maintenance automatically after this many minutes.")
    private long minutes;

    @Option(
            names = "--for",
            paramLabel = "TIME",
            description = "End maintenance automatically after this time, as in 2h. Default: 1h.")
    private @Nullable String duration;

    @Option(names = "--force", description = "Start maintenance without the check, even if data depends on the node.")
    private boolean isForced;

    private long durationMs;

    @Override
    protected void check() {
        if (!switched.equals("on") && !switched.equals("off")) {
            throw new ParameterException(spec().commandLine(), "write on or off, not '" + switched + "'");
        }
        if (minutes < 0) {
            throw new ParameterException(spec().commandLine(), "--minutes must not be negative: " + minutes);
        }
        try {
            durationMs = duration == null
                    ? TimeUnit.MINUTES.toMillis(minutes)
                    : TimeUnit.NANOSECONDS.toMillis(Quantity.TIME.read(duration));
        } catch (final IllegalArgumentException notATime) {
            throw new ParameterException(
                    spec().commandLine(), "'" + duration + "' of --for: " + notATime.getMessage(), notATime);
        }
    }

    @Override
    protected int run(final BlockingOperator operator) {
        final int node = named.node(operator);
        if (switched.equals("off")) {
            return printOutcome(
                    operator.command(() -> operator.client().maintenance(node, 0, false)),
                    "node " + named.label(node) + " is back in service",
                    "node",
                    node);
        }
        try (Running running = Running.until(null, spec().commandLine())) {
            final StopSession session = StopSession.forChecks(operator, running);
            final int level = new ClusterQueries(operator).rules().level();
            final List<NodeRow> inService = operator.nodes().stream()
                    .filter(row -> row.node() == node && !row.maintenance())
                    .toList();
            if (!isForced && !inService.isEmpty() && level >= FeatureLevel.V0_4) {
                // The server checks too, but explains less, and does not know where the members run.
                final StopSet set = new StopSet(0, inService);
                Quorum.of(operator, connection()).majorityLoss(set).ifPresent(loss -> {
                    throw new ToolException("maintenance was not started: " + loss + "; --force starts it anyway");
                });
                final StopReport report = LocklessCheck.run(session, set);
                if (report.answer() != Answer.YES) {
                    return printRefusal(report, set, level);
                }
            }
            return start(operator, session, node);
        }
    }

    private int printRefusal(final StopReport report, final StopSet set, final int level) {
        terminal()
                .line(
                        isJson()
                                ? Json.line(report.json(set))
                                : StopText.of(report, set.names(), level >= FeatureLevel.V0_9)
                                        .add("override", "maintenance was not started; --force starts it anyway")
                                        .text());
        terminal().flush();
        return report.exitCode();
    }

    private int start(final BlockingOperator operator, final StopSession session, final int node) {
        final long lengthMs = durationMs == 0 ? DEFAULT_MS : durationMs;
        while (true) {
            // Use the server's clock, because the server enforces the deadline.
            final long untilMs = operator.status().timeMs() + lengthMs;
            final Outcome outcome = operator.command(() -> isForced
                    ? operator.client().forceMaintenance(node, untilMs)
                    : operator.client().maintenance(node, untilMs, true));
            if (outcome.reason() != Reason.STOP_CHECK_PENDING) {
                return printOutcome(
                        outcome,
                        "node " + named.label(node) + " is in maintenance until " + StopSession.deadline(lengthMs),
                        "node",
                        node);
            }
            session.pause(POLL_MS);
        }
    }
}
