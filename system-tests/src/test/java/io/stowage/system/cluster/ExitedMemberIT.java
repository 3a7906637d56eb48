package io.stowage.system.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.system.fixture.MemberFleet;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests that the cluster status shows an exited member as unresponsive at once. The leader still counts it as active
 * for some seconds, and an operator who relied on that would stop the next member too early.
 */
@Timeout(120)
@Tag("slow")
class ExitedMemberIT {
    @TempDir
    private Path directory = Path.of("");

    @Test
    void shouldNotReportAnExitedMemberAsAFollower() {
        try (MemberFleet members = new MemberFleet(directory)) {
            // given
            members.awaitCaughtUp();
            final int follower = (members.awaitLeader() + 1) % MemberFleet.MEMBERS;
            assertThat(members.role(follower)).isEqualTo("FOLLOWER");

            // when
            members.process(follower).stop();

            // then
            assertThat(members.role(follower)).isEqualTo("SILENT");
        }
    }
}
