package io.stowage.tools.node.stop;

import io.stowage.client.blocking.BlockingOperator;
import io.stowage.client.blocking.StopLock;
import io.stowage.client.blocking.internal.ClusterQueries;
import io.stowage.codecs.StopMode;
import io.stowage.common.status.Lines;
import io.stowage.common.text.Json;
import io.stowage.common.text.ToolException;
import io.stowage.engine.state.FeatureLevel;
import io.stowage.tools.cli.Running;
import io.stowage.tools.connect.ClientCommand;
import io.stowage.tools.connect.FeatureLevelChecks;
import io.stowage.tools.connect.OptionConverters;
import io.stowage.tools.drain.NodeChoice;
import io.stowage.tools.drain.StopSet;
import io.stowage.tools.node.stop.StopCheck.Answer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/** {@code stowage node may-stop}: checks whether all data stays readable and writable if a set of nodes is stopped. */
@Command(
        name = "may-stop",
        description = {
            "Check whether all data stays readable and writable if these nodes stop now, all at once. Changes nothing without --hold.",
            "Exit status 0: yes; 4: no; 5: unknown, with a list of the extent managers that have not answered."
        })
public final class MayStop extends ClientCommand {
    @Mixin
    private NodeChoice nodes = new NodeChoice();

    @Option(
            names = "--hold",
            paramLabel = "TIME",
            converter = OptionConverters.Minutes.class,
            description =
                    "If the answer is yes, hold the stop lock and keep the nodes in maintenance for this long, as in 30m."
                            + " 'node unlock' releases it.")
    private @Nullable Double holdMinutes;

    @Option(names = "--lock", paramLabel = "ID", description = "With --hold: extend the hold that printed this id.")
    private @Nullable String lockId;

    @Mixin
    private StopWaivers waivers = new StopWaivers();

    @Option(names = "--json", description = "Print JSON.")
    private boolean json;

    private long holdMs;
    private boolean coversWrites;

    @Override
    protected void check() {
        nodes.require(spec());
        if (holdMinutes != null) {
            holdMs = StopSession.holdMs(spec(), holdMinutes);
        } else if (lockId != null) {
            throw new ParameterException(spec().commandLine(), "--lock needs --hold TIME");
        }
    }

    @Override
    protected int run(final BlockingOperator operator) {
        if (holdMs > 0) {
            FeatureLevelChecks.require(operator, FeatureLevel.V0_4, "--hold");
        }
        FeatureLevelChecks.require(operator, FeatureLevel.V0_3, "the check before a stop");
        final StopSet set = nodes.stopSet(operator);
        final int level = new ClusterQueries(operator).rules().level();
        coversWrites = level >= FeatureLevel.V0_9 && !waivers.allowsBlockedWrites();
        final Quorum quorum = Quorum.of(operator, connection());
        final List<String> cautions = Stream.concat(
                        quorum.majorityLoss(set).stream(), quorum.unknownLocationWarning().stream())
                .collect(Collectors.toCollection(ArrayList::new));
        if (level < FeatureLevel.V0_4) {
            return print(StopReport.inferred(operator, set).withCautions(cautions), set, "");
        }
        try (Running running = Running.until(null, spec().commandLine())) {
            if (holdMs == 0) {
                final StopSession session =
                        StopSession.forChecks(operator, running).with(waivers);
                session.lock().map(StopSession::describe).ifPresent(cautions::add);
                return print(LocklessCheck.run(session, set).withCautions(cautions), set, "");
            }
            final StopSession session = new StopSession(
                            operator, running, "node may-stop --hold", holdMs, StopSession.FAILOVER_MS)
                    .with(waivers);
            final StopReport report = lockId == null ? hold(session, set, quorum) : extend(session, set, lockId);
            return print(report.withCautions(cautions), set, session.isHolding() ? session.id() : "");
        }
    }

    private static StopReport hold(final StopSession session, final StopSet set, final Quorum quorum) {
        quorum.majorityLoss(set).ifPresent(loss -> {
            throw new ToolException("nothing is held: " + loss + "; stop fewer nodes at a time");
        });
        boolean isKept = false;
        try {
            final StopReport report = session.awaitAnswer(StopMode.HOLD, set).orElseThrow();
            isKept = report.answer() == Answer.YES;
            return report;
        } finally {
            if (!isKept) {
                session.release();
            }
        }
    }

    /**
     * Renews the lock that keeps these nodes in maintenance, and rechecks whether they may stop. The lock is kept
     * regardless of the answer, because the nodes may already be down.
     */
    private static StopReport extend(final StopSession session, final StopSet set, final String id) {
        final StopLock lock = Unlock.find(session.lock(), id);
        if (!set.isHeldBy(lock)) {
            throw new ToolException("lock " + id + " holds other nodes; name the same nodes, or end it with"
                    + " 'stowage node unlock " + id + "'");
        }
        session.adopt(lock);
        return session.awaitAnswer(StopMode.HOLD, set).orElseThrow();
    }

    /**
     * Prints the answer and returns the exit code.
     *
     * @param lock the ID of the lock that holds the nodes, or empty if there is none.
     */
    private int print(final StopReport report, final StopSet set, final String lock) {
        if (json) {
            final Map<String, @Nullable Object> object = report.json(set);
            object.put("held", !lock.isEmpty());
            object.put("lock", lock);
            terminal().line(Json.line(object));
        } else {
            final Lines lines = StopText.of(report, set.names(), coversWrites);
            if (report.objectsOnlyToWrites()) {
                lines.add("override", "--allow-blocked-writes, if those writes may wait or fail");
            }
            if (!lock.isEmpty()) {
                lines.add("held", "in maintenance until " + StopSession.deadline(holdMs))
                        .add("extend", "the same command with --lock " + lock)
                        .add("end", "stowage node unlock " + lock);
            }
            terminal().line(lines.text());
        }
        terminal().flush();
        return report.exitCode();
    }
}
