package io.stowage.bench.peers;

import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** The {@code list} command, which prints the available policies. */
@Command(name = "list", mixinStandardHelpOptions = true, description = "List the policies.")
final class ListCommand implements Callable<Integer> {
    @Spec
    private CommandSpec spec = CommandSpec.create();

    ListCommand() {}

    @Override
    public Integer call() {
        final List<Entry> peers = Stream.of(PeerKind.values())
                .map(kind -> new Entry(kind.label(), kind.version(), kind.considersCapacity(), kind.promisedRacks()))
                .toList();
        spec.commandLine().getOut().println(JsonLine.text(new Entries(peers)));
        return 0;
    }

    /** The command's JSON output. */
    record Entries(List<Entry> peers) {}

    /**
     * Describes one policy.
     *
     * @param version the version of its library.
     * @param considersCapacity whether it weighs free space.
     * @param promisedRacks the number of racks over which it aims to spread three replicas.
     */
    record Entry(String peer, String version, boolean considersCapacity, int promisedRacks) {}
}
