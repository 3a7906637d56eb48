package io.stowage.tools;

import io.stowage.tools.agent.Agent;
import io.stowage.tools.alloc.Alloc;
import io.stowage.tools.alloc.Free;
import io.stowage.tools.audit.AuditCommand;
import io.stowage.tools.capability.CapabilityCommand;
import io.stowage.tools.chunk.ChunkCommand;
import io.stowage.tools.client.ClientGroup;
import io.stowage.tools.cluster.ClusterCommand;
import io.stowage.tools.config.ConfigCommand;
import io.stowage.tools.demo.Demo;
import io.stowage.tools.em.EmCommand;
import io.stowage.tools.errors.ErrorsCommand;
import io.stowage.tools.explain.Explain;
import io.stowage.tools.health.HealthCommand;
import io.stowage.tools.health.ReadyCommand;
import io.stowage.tools.init.Init;
import io.stowage.tools.journal.JournalCommand;
import io.stowage.tools.licence.LicenceCommand;
import io.stowage.tools.load.LoadCommand;
import io.stowage.tools.node.NodeCommand;
import io.stowage.tools.plan.Plan;
import io.stowage.tools.pool.PoolCommand;
import io.stowage.tools.probe.Probe;
import io.stowage.tools.rebalance.RebalanceCommand;
import io.stowage.tools.recover.RecoverCommand;
import io.stowage.tools.scenario.ScenarioCommand;
import io.stowage.tools.serve.Serve;
import io.stowage.tools.sim.Sim;
import io.stowage.tools.snapshot.Snapshot;
import io.stowage.tools.status.Status;
import io.stowage.tools.top.Top;
import io.stowage.tools.topology.TopologyCommand;
import io.stowage.tools.transfer.Export;
import io.stowage.tools.transfer.Import;
import io.stowage.tools.up.Up;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import picocli.CommandLine;

/** The registry of top-level commands, grouped by task. */
final class Commands {
    private static final String COMPLETION = "completion";

    private record Entry(String name, Supplier<Object> factory, String summary) {}

    private record Group(String title, List<Entry> entries) {}

    private static final List<Group> GROUPS = List.of(
            new Group(
                    "Run Stowage",
                    List.of(
                            new Entry("up", Up::new, "Run a server and an agent on this machine; start here"),
                            new Entry("init", Init::new, "Prepare data directories, secrets and certificates"),
                            new Entry("serve", Serve::new, "Run a server or a cluster member"),
                            new Entry("agent", Agent::new, "Run the agent of a storage node"),
                            new Entry("demo", Demo::new, "Run a generated fleet against a temporary server"))),
            new Group(
                    "Monitor",
                    List.of(
                            new Entry("status", Status::new, "Show health and free space"),
                            new Entry("health", HealthCommand::new, "List problems and how to fix them"),
                            new Entry("top", Top::new, "Show a live view, worst first"),
                            new Entry("load", LoadCommand::new, "Show IOPS and bandwidth"),
                            new Entry("recover", RecoverCommand::new, "Show the progress of rebuilds"),
                            new Entry("ready", ReadyCommand::new, "Check that the local server is ready"),
                            new Entry("errors", ErrorsCommand::new, "List a server's errors"),
                            new Entry("audit", AuditCommand::new, "List who changed what"))),
            new Group(
                    "Manage storage",
                    List.of(
                            new Entry("node", NodeCommand::new, "Register, drain, stop and remove nodes"),
                            new Entry("chunk", ChunkCommand::new, "Register, drain, replace and remove chunks (disks)"),
                            new Entry("topology", TopologyCommand::new, "Show zones, racks and nodes"),
                            new Entry("pool", PoolCommand::new, "List, create and remove storage pools"),
                            new Entry("rebalance", RebalanceCommand::new, "Preview, pause and schedule rebalancing"),
                            new Entry("em", EmCommand::new, "Manage extent managers"),
                            new Entry("plan", Plan::new, "Model growth, drains and failures"),
                            new Entry("probe", Probe::new, "Show this machine's hardware and disk health"))),
            new Group(
                    "Allocate space",
                    List.of(
                            new Entry("alloc", Alloc::new, "Reserve space for new extents"),
                            new Entry("free", Free::new, "Release reserved space"),
                            new Entry("explain", Explain::new, "Explain a placement or a refusal"))),
            new Group(
                    "Administer",
                    List.of(
                            new Entry("cluster", ClusterCommand::new, "Manage members, backups and restores"),
                            new Entry("config", ConfigCommand::new, "Show and change settings"),
                            new Entry("client", ClientGroup::new, "Issue and revoke client credentials"),
                            new Entry(
                                    "capability", CapabilityCommand::new, "List, hold and release client capabilities"),
                            new Entry("licence", LicenceCommand::new, "Show and set the licence's limits"),
                            new Entry("snapshot", Snapshot::new, "Save the state, to shorten the next start"),
                            new Entry("export", Export::new, "Export the cluster's inventory as JSON lines"),
                            new Entry("import", Import::new, "Create a data directory from an export"),
                            new Entry(
                                    "completion",
                                    Stowage.Completion::new,
                                    "Print a completion script for bash and zsh"))),
            new Group(
                    "Debug and test",
                    List.of(
                            new Entry("journal", JournalCommand::new, "Verify, inspect and replay journals"),
                            new Entry("scenario", ScenarioCommand::new, "Run a file of commands and expectations"),
                            new Entry("sim", Sim::new, "Simulate a cluster under faults"))));

    private static final List<Entry> ALL =
            GROUPS.stream().flatMap(group -> group.entries.stream()).toList();

    /** The default subcommand of each command group that has one. */
    private static final Map<String, String> DEFAULT_SUBCOMMANDS =
            Map.of("topology", "show", "recover", "status", "licence", "show");

    private static final List<String> HELP_OPTIONS = List.of("-h", "--help", "-V", "--version");

    private Commands() {}

    /**
     * Inserts a group's default subcommand if none is given, so that {@code topology --json} becomes
     * {@code topology show --json}.
     */
    static String[] withDefaultSubcommand(final String... args) {
        final List<String> words = new ArrayList<>(Arrays.asList(args));
        int group = 0;
        while (group < words.size() && words.get(group).startsWith("-")) {
            group += words.get(group).equals("-D") ? 2 : 1;
        }
        final String defaultSubcommand = group < words.size() ? DEFAULT_SUBCOMMANDS.get(words.get(group)) : null;
        final String next = group + 1 < words.size() ? words.get(group + 1) : "-";
        if (defaultSubcommand != null && next.startsWith("-") && !HELP_OPTIONS.contains(next)) {
            words.add(group + 1, defaultSubcommand);
        }
        return words.toArray(String[]::new);
    }

    /** Returns the command list of {@code stowage --help}. */
    static String overview() {
        final StringBuilder text = new StringBuilder();
        for (final Group group : GROUPS) {
            text.append('\n').append(group.title).append(":\n");
            group.entries.forEach(each -> text.append("  %-12s%s\n".formatted(each.name, each.summary)));
        }
        return text + "\n'stowage COMMAND --help' describes a command.\n"
                + "In a source checkout, './stowage bench' runs the benchmarks.\n";
    }

    static void addTo(final CommandLine root) {
        ALL.forEach(each -> root.addSubcommand(each.name, each.factory.get()));
    }

    /**
     * Registers only the command named in {@code args}, because loading the options of all commands takes longer than
     * running most of them. Registers all for {@code completion} or if no known command is named, but not for a lone
     * {@code --help} or {@code --version}.
     */
    static void addTo(final CommandLine root, final String... args) {
        if (args.length == 1 && HELP_OPTIONS.contains(args[0])) {
            // The usage line mentions COMMAND only if there is one.
            root.addSubcommand(COMPLETION, new Stowage.Completion());
            return;
        }
        // A root option's value that equals a command name is mistaken for the command here; parsing detects that
        // later.
        final Optional<Entry> named = Arrays.stream(args)
                .filter(word -> !word.startsWith("-"))
                .findFirst()
                .flatMap(word ->
                        ALL.stream().filter(each -> each.name.equals(word)).findFirst())
                .filter(each -> !each.name.equals(COMPLETION));
        named.ifPresentOrElse(each -> root.addSubcommand(each.name, each.factory.get()), () -> addTo(root));
    }
}
