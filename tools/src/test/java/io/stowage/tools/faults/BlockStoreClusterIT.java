package io.stowage.tools.faults;

import io.stowage.tools.faults.BlockStoreFaults.Kind;
import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The same as {@link BlockStoreIT} on a cluster, whose leaders are killed. */
@Tag("sized")
class BlockStoreClusterIT {
    /** A member takes datagrams so far above its first port. */
    private static final int DATAGRAM_PORT = 5;

    @TempDir
    private Path scratch;

    @Test
    @Timeout(4_000)
    void shouldKeepEveryByte() throws Exception {
        BlockStoreFaults.assumePrograms();
        try (MemberFleet fleet = new MemberFleet(scratch.resolve("members"))) {
            fleet.awaitCaughtUp();
            final String datagrams = Pattern.compile("localhost:(\\d+)")
                    .matcher(fleet.channel())
                    .results()
                    .map(member -> "localhost:" + (Integer.parseInt(member.group(1)) + DATAGRAM_PORT))
                    .collect(Collectors.joining(",", "datagram:", ""));
            final Runnable killLeader = () -> {
                fleet.awaitCaughtUp();
                final int leader = fleet.awaitLeader();
                fleet.process(leader).kill();
                fleet.start(leader);
            };
            try (BlockStore store = new BlockStore(scratch, fleet.root(), fleet.channel(), datagrams)) {
                BlockStoreFaults.run(
                        scratch,
                        store,
                        killLeader,
                        Kind.SERVER_KILLED,
                        Kind.VOLUME_SERVICE_KILLED,
                        Kind.DISK_REPLACED,
                        Kind.NODE_TAKEN_AWAY);
            }
            fleet.stop();
        }
    }
}
