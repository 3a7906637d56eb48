package io.stowage.bench.peers;

import java.nio.file.Path;
import picocli.CommandLine.Option;

/** Options shared by the {@code time} and {@code fill} commands. */
final class Input {
    @Option(
            names = "--cluster",
            required = true,
            description =
                    "File with one chunk per line: index, zone, rack, node, capacityBytes, fullRank, separated by tabs.")
    private Path file = Path.of("");

    @Option(names = "--peer", required = true, description = "Policy to measure, as printed by 'list'.")
    private String peer = "";

    @Option(names = "--seed", defaultValue = "1", description = "Random seed (default: ${DEFAULT-VALUE}).")
    private long seed;

    Input() {}

    PeerKind kind() {
        return PeerKind.named(peer);
    }

    Cluster cluster() {
        return Cluster.load(file);
    }

    long seed() {
        return seed;
    }
}
