package io.stowage.system.blockstore;

import io.stowage.faults.Authority;
import io.stowage.faults.FreePorts;
import io.stowage.system.fixture.MemberFleet;
import io.stowage.system.fixture.Program;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** Three members with secrets and a TLS listener each, for a {@link BlockStore}. */
record TlsCluster(MemberFleet fleet, String channel, Path ca) implements AutoCloseable {
    static final List<Integer> MEMBER_NODES = List.of(1, 3, 5);

    /** Starts the members on nodes 1, 3 and 5 of the store, and waits until they are at the newest feature level. */
    static TlsCluster start(final Path scratch) {
        final Authority authority = new Authority(scratch.resolve("ca"));
        final List<String> hosts =
                MEMBER_NODES.stream().map(BlockStore::address).toList();
        final Authority.Issued issued =
                authority.issue("members", "/CN=members", "IP:" + String.join(",IP:", hosts), 30);
        final int port = FreePorts.inARow(10);
        final MemberFleet fleet = MemberFleet.configured(scratch.resolve("members"), member ->
                """
                cluster.node = "node%d"
                tls.endpoint = "%s:%d"
                tls.member-name = "%2$s"
                tls.certificate = "%s"
                tls.key = "%s"
                """.formatted(MEMBER_NODES.get(member), hosts.get(member), port, issued.certificate(), issued.key()));
        awaitReady(fleet);
        final String channel =
                hosts.stream().map(host -> host + ':' + port).collect(Collectors.joining(",", "tls:", ""));
        return new TlsCluster(fleet, channel, authority.ca());
    }

    /** The same with the files of {@code init --tls}, which encrypt between members and can be renewed. */
    static TlsCluster init(final Path scratch, final String... settings) {
        final MemberFleet fleet = MemberFleet.secure(Program.current(), scratch.resolve("members"), settings);
        awaitReady(fleet);
        return new TlsCluster(fleet, fleet.tlsChannel(), fleet.root().resolve("ca/ca.crt"));
    }

    private static void awaitReady(final MemberFleet fleet) {
        try {
            fleet.awaitCaughtUp();
            fleet.awaitFeatureLevel(true);
        } catch (final AssertionError failure) {
            fleet.close();
            throw failure;
        }
    }

    /** Starts a block store whose daemons and volume service connect over TLS. */
    BlockStore blockStore(final Path root, final String diskSize, final String... javaOptions) {
        final List<String> options = new ArrayList<>(List.of(javaOptions));
        options.add("-DtlsCa=" + ca);
        if (Files.exists(fleet.root().resolve("clients/agent/client.crt"))) {
            options.add("-Dclients=" + fleet.root().resolve("clients"));
        }
        return new BlockStore(root, fleet.root(), channel, channel, diskSize, options);
    }

    @Override
    public void close() {
        fleet.close();
    }
}
