package io.stowage.system.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.system.fixture.MemberFleet;
import io.stowage.system.fixture.ServerProcess;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests a member that stalls for longer than its media driver's liveness timeout. It cannot continue, so it must print
 * the reason and exit with a status that makes systemd restart it.
 */
@Tag("long")
@Timeout(600)
class StalledMemberIT {
    private static final int STALL_SECONDS = 8;

    @TempDir
    private Path scratch;

    @Test
    void shouldExitWithAMessageAfterALongStall() throws InterruptedException {
        try (MemberFleet fleet = new MemberFleet(
                scratch, List.of("localhost", "localhost", "localhost"), List.of(), "media.liveness-timeout=2s")) {
            // given
            final int member = (fleet.awaitLeader() + 1) % MemberFleet.MEMBERS;
            fleet.awaitCaughtUp();
            final ServerProcess process = fleet.process(member);

            // when
            process.suspend();
            TimeUnit.SECONDS.sleep(STALL_SECONDS);
            process.resume();

            // then
            assertThat(process.awaitExit()).as("%s", process.output()).isEqualTo(1);
            assertThat(String.join("\n", process.output()))
                    .contains("Aeron Cluster terminated this member")
                    .contains("then restart it")
                    .doesNotContain("failed to close due to timeout");
            fleet.start(member);
            fleet.awaitCaughtUp();
            fleet.stop();
        }
    }
}
