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
import java.util.Set;
import java.util.function.Supplier;
import picocli.CommandLine;

/** The registry of top-level commands, in the order in which a new user is likely to need them. */
final class Commands {
    private static final String COMPLETION = "completion";
    private static final Set<String> VERSION = Set.of("-V", "--version");

    private static final List<Map.Entry<String, Supplier<Object>>> ALL = List.of(
            Map.entry("up", Up::new),
            Map.entry("init", Init::new),
            Map.entry("serve", Serve::new),
            Map.entry("cluster", ClusterCommand::new),
            Map.entry("agent", Agent::new),
            Map.entry("demo", Demo::new),
            Map.entry("status", Status::new),
            Map.entry("health", HealthCommand::new),
            Map.entry("ready", ReadyCommand::new),
            Map.entry("errors", ErrorsCommand::new),
            Map.entry("audit", AuditCommand::new),
            Map.entry("top", Top::new),
            Map.entry("load", LoadCommand::new),
            Map.entry("node", NodeCommand::new),
            Map.entry("chunk", ChunkCommand::new),
            Map.entry("topology", TopologyCommand::new),
            Map.entry("pool", PoolCommand::new),
            Map.entry("em", EmCommand::new),
            Map.entry("recover", RecoverCommand::new),
            Map.entry("rebalance", RebalanceCommand::new),
            Map.entry("client", ClientGroup::new),
            Map.entry("capability", CapabilityCommand::new),
            Map.entry("licence", LicenceCommand::new),
            Map.entry("config", ConfigCommand::new),
            Map.entry("alloc", Alloc::new),
            Map.entry("free", Free::new),
            Map.entry("explain", Explain::new),
            Map.entry("plan", Plan::new),
            Map.entry("scenario", ScenarioCommand::new),
            Map.entry("export", Export::new),
            Map.entry("import", Import::new),
            Map.entry("sim", Sim::new),
            Map.entry("journal", JournalCommand::new),
            Map.entry("snapshot", Snapshot::new),
            Map.entry("probe", Probe::new),
            Map.entry("completion", Stowage.Completion::new));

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

    static void addTo(final CommandLine root) {
        ALL.forEach(each -> root.addSubcommand(each.getKey(), each.getValue().get()));
    }

    /**
     * Registers only the command named in {@code args}, because loading the options of all commands takes longer than
     * running most of them. Registers none for a lone {@code --version}, and all for {@code completion} or if no known
     * command is named.
     */
    static void addTo(final CommandLine root, final String... args) {
        if (args.length == 1 && VERSION.contains(args[0])) {
            return;
        }
        // A root option's value that equals a command name is mistaken for the command here; parsing detects that
        // later.
        final Optional<Map.Entry<String, Supplier<Object>>> named = Arrays.stream(args)
                .filter(word -> !word.startsWith("-"))
                .findFirst()
                .flatMap(word ->
                        ALL.stream().filter(each -> each.getKey().equals(word)).findFirst())
                .filter(each -> !each.getKey().equals(COMPLETION));
        named.ifPresentOrElse(
                each -> root.addSubcommand(each.getKey(), each.getValue().get()), () -> addTo(root));
    }
}
