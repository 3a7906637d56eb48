package io.stowage.tools.node.stop;

import io.stowage.client.blocking.BlockingOperator;
import io.stowage.codecs.DomainLevel;
import io.stowage.codecs.StopMode;
import io.stowage.common.status.FleetSearch;
import io.stowage.common.status.Lines;
import io.stowage.common.text.Json;
import io.stowage.common.text.ToolException;
import io.stowage.engine.state.FeatureLevel;
import io.stowage.tools.cli.ExitCode;
import io.stowage.tools.cli.Running;
import io.stowage.tools.connect.ClientCommand;
import io.stowage.tools.connect.FeatureLevelChecks;
import io.stowage.tools.drain.StopSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code stowage node roll}: runs a rolling reboot or upgrade of all storage nodes. */
@Command(
        name = "roll",
        description = {
            "Rolling reboot: run a command for one rack at a time, if all data stays readable and writable without it.",
            "Holds the stop lock throughout. Exits with 4 or 5, like may-stop, if a group can never stop safely, and"
                    + " with 1 on any other failure."
        })
public final class RollCommand extends ClientCommand {
    /** The values of {@code --by}. */
    enum By {
        NODE,
        BRICK,
        RACK,
        ZONE
    }

    @Option(
            names = "--by",
            required = true,
            paramLabel = "node|brick|rack|zone",
            description = "Which nodes stop together. Groups are processed in name order.")
    private By by = By.RACK;

    @Mixin
    private RollOptions options = new RollOptions();

    @Option(
            names = "--from",
            paramLabel = "GROUP",
            description = "Resume at this group, taking over the hold of your interrupted roll.")
    private @Nullable String from;

    @Mixin
    private StopWaivers waivers = new StopWaivers();

    @Option(names = "--dry-run", description = "List the groups, and whether each may stop now. Takes no lock.")
    private boolean isDryRun;

    @Option(names = "--json", description = "Print JSON, one object per line.")
    private boolean json;

    @Override
    protected void check() {
        options.check(spec(), !isDryRun);
    }

    @Override
    protected int run(final BlockingOperator operator) {
        FeatureLevelChecks.require(operator, FeatureLevel.V0_4, "a roll");
        final List<RollGroup> all = RollGroup.all(operator.nodes(), DomainLevel.valueOf(by.name()));
        if (all.isEmpty()) {
            throw new ToolException("the cluster has no nodes");
        }
        final List<RollGroup> groups = from == null ? all : RollGroup.from(all, from.strip());
        final Quorum quorum = Quorum.of(operator, connection());
        for (final RollGroup group : quorum.isCluster() ? groups : List.<RollGroup>of()) {
            quorum.allUp().majorityLoss(group.stopSet(operator)).ifPresent(loss -> {
                throw new ToolException("nothing was done: without " + group + ", " + loss
                        + "; roll in smaller groups, or move members");
            });
        }
        if (!isDryRun && options.evidence() == RollWaits.Evidence.REBOOT) {
            // Before the first group, so that the roll does not stop halfway.
            final Set<Integer> nodes = groups.stream()
                    .flatMap(group -> group.stopSet(operator).ids().stream())
                    .collect(Collectors.toSet());
            BootIds.of(operator)
                    .require(
                            operator,
                            operator.chunks().stream()
                                    .filter(chunk -> nodes.contains(chunk.node()) && !FleetSearch.isDead(chunk))
                                    .toList());
        }
        final RollLog log = new RollLog(terminal(), json);
        quorum.unknownLocationWarning().ifPresent(warning -> log.print(RollLog.Event.CAUTION, null, warning));
        try (Running running = Running.until(null, spec().commandLine())) {
            if (isDryRun) {
                return preview(StopSession.forChecks(operator, running).with(waivers), groups, quorum);
            }
            // The process id makes the holder differ from that of a second process that resumes the same roll.
            final String command = "node roll, pid " + ProcessHandle.current().pid();
            final StopSession session =
                    new StopSession(operator, running, command, options.holdMs(), options.holdMs()).with(waivers);
            return new Roll(session, () -> session.call(state -> Quorum.of(state, connection())), options, log)
                    .run(groups, all, from != null);
        }
    }

    /** Prints whether each group may stop now, and returns the {@code may-stop} exit code of the worst answer. */
    private int preview(final StopSession session, final List<RollGroup> groups, final Quorum quorum) {
        int status = ExitCode.OK;
        try {
            for (final RollGroup group : groups) {
                final StopSet set = session.call(group::stopSet);
                final StopReport report = session.awaitAnswer(StopMode.CHECK, set)
                        .orElseThrow(() -> new ToolException("too many stop checks are running; try again"))
                        .withCautions(quorum.majorityLoss(set).stream().toList());
                terminal().line(json ? json(group, set, report) : text(group, set, report));
                terminal().flush();
                status = status == ExitCode.NO || report.exitCode() == ExitCode.OK ? status : report.exitCode();
            }
        } finally {
            session.release();
        }
        return status;
    }

    private static String json(final RollGroup group, final StopSet set, final StopReport report) {
        final Map<String, @Nullable Object> object = Json.object("group", group.name());
        object.putAll(report.json(set));
        return Json.line(object);
    }

    private static String text(final RollGroup group, final StopSet set, final StopReport report) {
        return new Lines()
                .add(report.answer().name().toLowerCase(Locale.ROOT).replace('_', ' '), group + ": " + set.names())
                .add("because", report.exitCode() == ExitCode.OK ? List.of() : report.reasons())
                .add("caution", report.cautions())
                .text();
    }
}
