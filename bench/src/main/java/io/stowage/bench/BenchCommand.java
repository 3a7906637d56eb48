package io.stowage.bench;

import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The {@code bench} command, whose subcommands are the benchmarks. */
@Command(
        name = "bench",
        description = "Run benchmarks. Each one measures its baseline in the same run.",
        subcommands = {
            PeersCommand.class,
            MicroCommand.class,
            LoadCommand.class,
            KeeperCommand.class,
            ReplicasCommand.class,
            EnduranceCommand.class,
            PlacementCommand.class,
            RecoverCommand.class,
            RebalanceCommand.class,
            MayStopCommand.class,
            TableRebuildCommand.class,
            JournalCommand.class,
            ReplayCommand.class,
            AgentCommand.class,
            FleetCommand.class,
            FailoverCommand.class,
            LatencyCommand.class,
            CommandsCommand.class
        })
final class BenchCommand implements Runnable {
    @Spec
    private CommandSpec spec = CommandSpec.create();

    BenchCommand() {}

    @Override
    public void run() {
        throw new ParameterException(
                spec.commandLine(),
                "name a benchmark: " + String.join(", ", spec.subcommands().keySet()));
    }
}
