package io.stowage.system.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.system.fixture.MemberFleet;
import io.stowage.tools.Cli;
import io.stowage.tools.cli.ExitCode;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/**
 * Tests that a killed member is reported as unresponsive, both over the network and through the data directory of a
 * follower, which has no direct knowledge of it.
 */
@Timeout(600)
class MissingMemberIT {
    @TempDir
    private Path scratch;

    @Test
    @Tag("long")
    void shouldReportAKilledMemberAsUnresponsive() {
        try (MemberFleet fleet = new MemberFleet(scratch)) {
            // given
            fleet.awaitCaughtUp();
            final int leader = fleet.awaitLeader();
            final int follower = (leader + 1) % MemberFleet.MEMBERS;
            final int dead = (leader + 2) % MemberFleet.MEMBERS;
            final String followerDirectory = fleet.directory(follower).toString();

            // when
            fleet.process(dead).kill();

            // then
            for (final String[] connectOption :
                    new String[][] {{"--dir", followerDirectory}, {"--connect", fleet.channel()}}) {
                final Cli.Result status = Cli.run("cluster", "status", "--json", connectOption[0], connectOption[1]);
                assertThat(role(status, dead)).as("%s", status).isEqualTo("SILENT");
                assertThat(role(status, leader)).as("%s", status).isEqualTo("LEADER");
                assertThat(status.status()).isEqualTo(ExitCode.DEGRADED);
            }
            final JsonNode finding = Cli.run("status", "--json", "--dir", followerDirectory)
                    .json()
                    .get("findings")
                    .get(0);
            assertThat(finding.get("code").asString()).isEqualTo("MEMBER_SILENT");
            assertThat(finding.get("concerns").get(0).get("id").asInt()).isEqualTo(dead);

            // when
            fleet.process(leader).kill();

            // then: the last member reaches no other, and reports that once the leader has timed out
            Cli.Result status = Cli.run("cluster", "status", "--json", "--dir", followerDirectory);
            while (status.status() != ExitCode.FAILED) {
                status = Cli.run("cluster", "status", "--json", "--dir", followerDirectory);
            }
            assertThat(role(status, leader)).as("%s", status).isNotEqualTo("LEADER");
        }
    }

    private static String role(final Cli.Result status, final int member) {
        if (!status.out().isBlank()) {
            for (final JsonNode row : Cli.parse(status.out())) {
                if (row.get("member").asInt() == member) {
                    return row.get("role").asString();
                }
            }
        }
        return "";
    }
}
