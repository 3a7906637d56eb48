package io.stowage.tools.plan;

import io.stowage.client.blocking.BlockingOperator;
import io.stowage.codecs.ConfigKey;
import io.stowage.codecs.SurvivalRule;
import io.stowage.common.config.ClusterSetting;
import io.stowage.common.connect.ServerConnection;
import io.stowage.common.text.Json;
import io.stowage.common.text.Page;
import io.stowage.common.text.ToolException;
import io.stowage.engine.Engine;
import io.stowage.engine.state.Setting;
import io.stowage.planner.InventoryLoader;
import io.stowage.planner.InventorySummary;
import io.stowage.planner.Sandbox;
import io.stowage.planner.SandboxRules;
import io.stowage.planner.StateCopy;
import io.stowage.planner.WhatIfPage;
import io.stowage.planner.inventory.Inventories;
import io.stowage.planner.inventory.Inventory;
import io.stowage.planner.inventory.Redundancy;
import io.stowage.server.history.PointInLog;
import io.stowage.tools.cli.ExitCode;
import io.stowage.tools.cli.Invocation;
import io.stowage.tools.cli.Terminal;
import io.stowage.tools.connect.ConnectOptions;
import io.stowage.tools.journal.source.JournalSource;
import io.stowage.tools.journal.source.PointConverter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.Spec;
import picocli.CommandLine.TypeConversionException;

/** {@code stowage plan}: capacity planning on a copy of a cluster's state, or on another system's inventory. */
@Command(
        name = "plan",
        description = {
            "Show a cluster's usage, and model growth, drains and failures. Changes nothing.",
            "Works on a copy of the state of a running server or data directory, or on another system's disk inventory."
        },
        footer = {
            "",
            "What-ifs can be combined:",
            "  stowage plan --of osd-df-tree.json --add 'rack of 20 hosts' --drain rack1",
            "  stowage plan --lose rack --grow 2TiB/day",
            "Exit status 4: it does not fit, or data is lost for certain.",
            "",
            "What to save or paste for --of, as text or JSON:",
            "  Ceph       ceph osd df tree",
            "  Ozone      ozone admin datanode usageinfo -m -c 100000, and list --all",
            "  HDFS       hdfs dfsadmin -report",
            "  LINSTOR    linstor storage-pool list, and linstor node list",
            "  SeaweedFS  echo volume.list | weed shell",
            "  a table    CSV with headings like node, rack, disks, disk size, used"
        })
public final class Plan implements Callable<Integer> {
    private static final List<String> SERVER_OPTIONS =
            List.of("--connect", "--dir", "--secrets", "--cluster", "--config");

    @Spec
    private CommandSpec spec = CommandSpec.create();

    @Parameters(
            arity = "0..1",
            paramLabel = "DIR",
            description = "Data directory whose journal is read; its server may be running. Default: query the server.")
    private @Nullable Path directory;

    @Option(
            names = "--of",
            arity = "1..*",
            paramLabel = "FILE",
            description = "Inventory files of another system, or - for standard input; the format is detected.")
    private List<Path> files = new ArrayList<>();

    @Option(
            names = "--at",
            paramLabel = "POSITION|TIME",
            converter = PointConverter.class,
            description = "With DIR or --dir: the state at a past moment, as in " + PointConverter.EXAMPLES + '.')
    private PointInLog point = PointInLog.END;

    @Mixin
    private WhatIfOptions whatIf = new WhatIfOptions();

    @Mixin(name = "hints")
    private HintOptions hints = new HintOptions();

    @Mixin
    private ConnectOptions connect = new ConnectOptions();

    @Option(
            names = "--survive",
            paramLabel = "DOMAIN",
            converter = RuleConverter.class,
            description =
                    "Plan as if SURVIVE_LOSS_OF were NODE, BRICK, RACK, ZONE or NONE in every pool. Default: each pool's own rule.")
    private @Nullable SurvivalRule rule;

    @Option(names = "--json", description = "Print JSON, with exact bytes and every disk that was read.")
    private boolean json;

    public Plan() {}

    @Override
    public Integer call() {
        check();
        final Terminal terminal = Invocation.of(spec).terminal();
        if (!files.isEmpty()) {
            final Inventory inventory = Inventories.read(files, terminal.in(), hints.hints());
            try (Sandbox sandbox =
                    InventoryLoader.load(inventory, Objects.requireNonNullElse(rule, SurvivalRule.NONE))) {
                return printPlan(sandbox, InventorySummary.of(inventory, sandbox));
            }
        } else if (directory != null || spec.commandLine().getParseResult().hasMatchedOption("--at")) {
            final Path home = directory == null ? connect.directory().ofServerOrMember() : directory;
            try (Sandbox sandbox = ofDirectory(home, point, Invocation.of(spec).overrides(), terminal)) {
                final Instant time = Instant.ofEpochMilli(sandbox.local().nowMs());
                return printPlanOfCluster(sandbox, "the journal of " + home + " at " + time);
            }
        } else {
            try (ServerConnection connection = connect.open();
                    Sandbox sandbox = copy(connection)) {
                return printPlanOfCluster(sandbox, connection.serverName());
            }
        }
    }

    private Sandbox copy(final ServerConnection connection) {
        try (BlockingOperator operator = connect.operator(connection)) {
            return StateCopy.ofServer(operator);
        }
    }

    private int printPlanOfCluster(final Sandbox sandbox, final String source) {
        final Redundancy redundancy = hints.hints().redundancy();
        if (rule != null) {
            SandboxRules.require(sandbox, rule);
        }
        if (redundancy != null) {
            SandboxRules.assume(sandbox, _ -> redundancy);
        }
        return printPlan(sandbox, InventorySummary.of(source, sandbox, redundancy));
    }

    private int printPlan(final Sandbox sandbox, final InventorySummary summary) {
        final Instant now = point.equals(PointInLog.END)
                ? Instant.now()
                : Instant.ofEpochMilli(sandbox.local().nowMs());
        final Page page = whatIf.whatIf().page(sandbox, summary, now);
        final Terminal terminal = Invocation.of(spec).terminal();
        terminal.line(json ? Json.page(page.json()) : page.text(terminal.style()));
        return page instanceof WhatIfPage answer && !answer.forecast().isFeasible() ? ExitCode.NO : ExitCode.OK;
    }

    private void check() {
        final ParseResult parsed = spec.commandLine().getParseResult();
        final List<String> sources = new ArrayList<>();
        if (!files.isEmpty()) {
            sources.add("files (--of)");
        }
        if (directory != null) {
            sources.add("a data directory (" + directory + ')');
        }
        final List<String> ofServer =
                SERVER_OPTIONS.stream().filter(parsed::hasMatchedOption).toList();
        if (!ofServer.isEmpty()) {
            sources.add("a server (" + String.join(", ", ofServer) + ')');
        }
        if (sources.size() > 1) {
            throw usageError(
                    "you named " + String.join(" and ", sources) + ", and a plan is for one of them; keep only one");
        }
        if (directory != null && Files.isRegularFile(directory)) {
            throw usageError(directory + " is a file; an inventory is read by --of " + directory);
        }
        if (parsed.hasMatchedOption("--at") && (!files.isEmpty() || connect.isRemote())) {
            throw usageError("--at is a point in a journal; name its data directory");
        }
        if (!whatIf.whatIf().hasOptions() && whatIf.speed != null) {
            throw usageError("--speed is for a what-if; name one, like --balance");
        }
        for (final OptionSpec hint :
                Objects.requireNonNull(spec.mixins().get("hints")).options()) {
            if (files.isEmpty()
                    && !hint.longestName().equals("--redundancy")
                    && parsed.hasMatchedOption(hint.longestName())) {
                throw usageError(
                        hint.longestName() + " says how to read the files of --of; name them, or leave it out");
            }
        }
    }

    private ParameterException usageError(final String message) {
        return new ParameterException(spec.commandLine(), message);
    }

    /**
     * Returns a sandbox with a data directory's state at the given point, replayed with the server's configured limits.
     * The caller must close it.
     */
    public static Sandbox ofDirectory(
            final Path directory,
            final PointInLog point,
            final Map<String, String> overrides,
            final Terminal terminal) {
        final Engine engine = JournalSource.history(directory, overrides, terminal)
                .stateUpTo(point)
                .takeEngine();
        if (!engine.isStarted()) {
            engine.close();
            throw new ToolException(
                    directory + " holds no state " + (point.equals(PointInLog.END) ? "yet" : "at that point"));
        }
        return StateCopy.ofEngine(engine);
    }

    /** Reads {@code --survive} as {@code config set} reads the setting. */
    public static final class RuleConverter implements ITypeConverter<SurvivalRule> {
        public RuleConverter() {}

        @Override
        public SurvivalRule convert(final String text) {
            try {
                final long value = ClusterSetting.value(ConfigKey.SURVIVE_LOSS_OF, text);
                if (value >= 0 && value <= Setting.SURVIVE_LOSS_OF.maximum()) {
                    return SurvivalRule.get((short) value);
                }
            } catch (final IllegalArgumentException wrong) {
                throw new TypeConversionException(wrong.getMessage());
            }
            throw new TypeConversionException(
                    "'" + text + "' cannot be used: write one of " + ClusterSetting.form(ConfigKey.SURVIVE_LOSS_OF));
        }
    }
}
