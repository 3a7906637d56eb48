package io.stowage.system.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Tests that far more sessions than Aeron Cluster's default limit survive a failover. */
@Tag("long")
class ManySessionsIT {
    private static final int SESSIONS = Integer.getInteger("tests.faults.sessions", 100);

    private static final int HEARTBEAT_SECONDS = 10;

    @TempDir
    private Path scratch;

    @Test
    @Timeout(1_800)
    void shouldKeepSessionsAcrossAFailover() {
        final ManySessions.Counts counts = new ManySessions(scratch, SESSIONS, HEARTBEAT_SECONDS).run();

        System.out.println(counts);
        assertThat(counts.sessions()).isEqualTo(SESSIONS);
        assertThat(counts.survived()).as("sessions that outlived their leader").isGreaterThan(SESSIONS / 2);
    }
}
