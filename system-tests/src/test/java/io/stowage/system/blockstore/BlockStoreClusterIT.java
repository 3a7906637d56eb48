package io.stowage.system.blockstore;

import io.stowage.system.blockstore.BlockStoreFaults.Kind;
import io.stowage.system.fixture.MemberFleet;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Like {@link BlockStoreIT}, tests that the example block store loses no data, but on a cluster whose leaders are
 * killed.
 */
@Tag("long")
class BlockStoreClusterIT {
    @TempDir
    private Path scratch;

    @Test
    @Timeout(4_000)
    void shouldLoseNoDataUnderFaults() throws Exception {
        BlockStoreFaults.assumePrograms();
        try (MemberFleet fleet = new MemberFleet(scratch.resolve("members"))) {
            final Runnable killLeader = () -> {
                fleet.awaitCaughtUp();
                final int leader = fleet.awaitLeader();
                fleet.process(leader).kill();
                fleet.start(leader);
            };
            try (BlockStore store = BlockStore.on(fleet, scratch, "1G")) {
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
