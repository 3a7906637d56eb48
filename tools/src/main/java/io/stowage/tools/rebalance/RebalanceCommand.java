package io.stowage.tools.rebalance;

import io.stowage.client.blocking.BlockingOperator;
import io.stowage.client.blocking.BlockingQueries;
import io.stowage.client.blocking.ChunkRow;
import io.stowage.client.blocking.ClusterStatus;
import io.stowage.client.blocking.Outcome;
import io.stowage.client.blocking.internal.BalanceStatus;
import io.stowage.client.blocking.internal.MoveQueries;
import io.stowage.codecs.Reason;
import io.stowage.codecs.ResultCode;
import io.stowage.common.status.BalancePage;
import io.stowage.common.status.Lines;
import io.stowage.common.status.Window;
import io.stowage.common.text.Page;
import io.stowage.common.text.ToolException;
import io.stowage.engine.state.FeatureLevel;
import io.stowage.server.health.Fleet;
import io.stowage.tools.cli.Group;
import io.stowage.tools.connect.ActionCommand;
import io.stowage.tools.connect.FeatureLevelChecks;
import io.stowage.tools.connect.IdOrName;
import io.stowage.tools.connect.ListCommand;
import io.stowage.tools.drain.Drain;
import io.stowage.tools.drain.NodeChoice;
import java.time.Instant;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/** {@code stowage rebalance}: shows and controls balancing, which evens out the fill of each pool's chunks. */
@Command(
        name = "rebalance",
        description = "Balance: status, preview, pause, resume, window, exclude, include.",
        subcommands = {
            RebalanceCommand.Status.class,
            RebalanceCommand.Preview.class,
            RebalanceCommand.Pause.class,
            RebalanceCommand.Resume.class,
            RebalanceCommand.SetWindow.class,
            RebalanceCommand.Exclude.class,
            RebalanceCommand.Include.class
        })
public final class RebalanceCommand extends Group {
    private static final String SUBJECT = "balance";

    public RebalanceCommand() {}

    /** Shows the state and progress of balancing. */
    @Command(
            name = "status",
            description =
                    "Show why balance is running, waiting or stopped, the progress of balance, spread repair and drains, and refused moves.")
    static final class Status extends ListCommand {
        @Override
        protected Page page(final BlockingQueries operator) {
            FeatureLevelChecks.require(operator, FeatureLevel.V0_3, SUBJECT);
            return BalancePage.of(operator);
        }
    }

    /** Shows what balancing would move. */
    @Command(
            name = "preview",
            description =
                    "Show what balance would move, how long that takes, and how full the chunks are then. Changes nothing.")
    static final class Preview extends ListCommand {
        @Option(names = "--all", description = "List all chunks, not only those that change the most.")
        private boolean all;

        @Override
        protected Page page(final BlockingQueries operator) {
            FeatureLevelChecks.require(operator, FeatureLevel.V0_3, SUBJECT);
            return BalancePreview.of(operator, all);
        }
    }

    /**
     * Pauses the data moves that balance fill, spread extents over more failure domains, or bring replicas to their
     * volume's node. Drains and rebuilds continue.
     */
    @Command(
            name = "pause",
            description = "Start no new moves for balance, spread repair or locality. Drains and rebuilds continue.")
    static final class Pause extends ActionCommand {
        @Override
        protected int run(final BlockingOperator operator) {
            FeatureLevelChecks.require(operator, FeatureLevel.V0_3, SUBJECT);
            return printOutcome(
                    operator.command(() -> operator.client().pauseRebalance(true)),
                    "balance and spread repair are paused: running copies will finish; drains and rebuilds continue",
                    "paused",
                    true);
        }
    }

    /** Resumes the data moves that {@code rebalance pause} stopped. */
    @Command(name = "resume", description = "End a pause.")
    static final class Resume extends ActionCommand {
        @Override
        protected int run(final BlockingOperator operator) {
            FeatureLevelChecks.require(operator, FeatureLevel.V0_3, SUBJECT);
            final Outcome outcome = operator.command(() -> operator.client().pauseRebalance(false));
            final BalanceStatus status = new MoveQueries(operator).balance();
            return printOutcome(
                    outcome,
                    status.inWindow()
                            ? "balance may run again"
                            : "balance may run again in its window: "
                                    + Window.of(status).text(),
                    "paused",
                    false);
        }
    }

    /** Shows or sets the hours and days in which balancing may run. */
    @Command(
            name = "window",
            description = {
                "Set the hours and days in which balance and locality moves may run, or show them. Drains, rebuilds and spread repair run at any time.",
                "A window that passes midnight belongs to the day on which it opens. The server keeps a fixed offset from UTC, and does not follow summer time."
            })
    static final class SetWindow extends ActionCommand {
        @Parameters(
                paramLabel = "WHEN",
                arity = "0..*",
                description =
                        "Hours as in 22:00-06:00, days as in Sat,Sun or mon-fri, a time zone as in Europe/Berlin or UTC-5 (default: this machine's); or always.")
        private List<String> words = new ArrayList<>();

        private @Nullable ParsedWindow typed;

        @Override
        protected void check() {
            try {
                typed = words.isEmpty() ? null : ParsedWindow.parse(String.join(" ", words));
            } catch (final IllegalArgumentException notAWindow) {
                throw new ParameterException(spec().commandLine(), String.valueOf(notAWindow.getMessage()), notAWindow);
            }
        }

        @Override
        protected int run(final BlockingOperator operator) {
            FeatureLevelChecks.require(operator, FeatureLevel.V0_3, SUBJECT);
            final ClusterStatus cluster = operator.status();
            if (typed == null) {
                return show(operator, new Outcome(ResultCode.OK, Reason.NONE, 0, 0, cluster.position()), "");
            }
            final ZoneId zone = Objects.requireNonNullElse(typed.zone(), ZoneId.systemDefault());
            final Instant now = Instant.ofEpochMilli(cluster.timeMs());
            final Window window = typed.window().in(zone, now);
            return show(
                    operator,
                    operator.command(() -> operator.client()
                            .rebalanceWindow(
                                    window.startMinute(), window.endMinute(), window.days(), window.offsetMinutes())),
                    window.summerTime(zone, now));
        }

        private int show(final BlockingOperator operator, final Outcome outcome, final String note) {
            final BalanceStatus status = new MoveQueries(operator).balance();
            return printOutcome(
                    outcome,
                    new Lines()
                            .add("window", BalancePage.window(status))
                            .add("note", note)
                            .text(),
                    "window",
                    Window.of(status).json(),
                    "inWindow",
                    status.inWindow(),
                    "paused",
                    status.paused(),
                    "note",
                    note);
        }
    }

    /** The base of the commands that exclude chunks from balancing or include them. */
    abstract static class Participation extends ActionCommand {
        @Mixin
        private NodeChoice nodes = new NodeChoice();

        @Option(names = "--chunk", paramLabel = "CHUNK", split = ",", description = "Chunks: id, or HOST:PORT.")
        private List<IdOrName> chunks = new ArrayList<>();

        @Override
        protected final void check() {
            if (nodes.isEmpty() && chunks.isEmpty()) {
                throw new ParameterException(spec().commandLine(), "specify nodes, or use --rack, --zone or --chunk");
            }
        }

        final int setExcluded(final BlockingOperator operator, final boolean on, final String done) {
            FeatureLevelChecks.require(operator, FeatureLevel.V0_3, SUBJECT);
            final Fleet fleet = Fleet.of(operator);
            final List<ChunkRow> chosen = Stream.concat(
                            nodes.chunks(fleet).stream(), IdOrName.rows(fleet, chunks).stream())
                    .distinct()
                    .toList();
            if (chosen.isEmpty()) {
                throw new ToolException("nothing was done: no chunk matches");
            }
            return printOutcome(
                    sendEach(operator, chosen, chunk -> operator.client().leaveOutOfBalance(chunk.chunk(), on)),
                    done + Drain.names(chosen),
                    "chunks",
                    chosen.stream().map(ChunkRow::chunk).toList());
        }
    }

    /** Excludes chunks from balancing. */
    @Command(
            name = "exclude",
            description =
                    "Exclude chunks from balance; for nodes and racks, their current chunks. New data, rebuilds and drains still use them.")
    static final class Exclude extends Participation {
        @Override
        protected int run(final BlockingOperator operator) {
            return setExcluded(operator, true, "balance moves no data to or from ");
        }
    }

    /** Includes excluded chunks in balancing again. */
    @Command(name = "include", description = "Include excluded chunks in balance again.")
    static final class Include extends Participation {
        @Override
        protected int run(final BlockingOperator operator) {
            return setExcluded(operator, false, "balance includes ");
        }
    }
}
