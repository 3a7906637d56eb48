package io.stowage.system.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.codecs.MessageHeaderDecoder;
import io.stowage.system.cluster.MemberFault;
import io.stowage.system.cluster.MemberFaults;
import io.stowage.system.fixture.MemberFleet;
import io.stowage.system.fixture.Program;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests a rolling upgrade under load to a build with the next schema version. Nothing may be lost, and all members must
 * end with the same journal.
 */
@Tag("long")
class RollingUpgradeIT {
    @TempDir
    private Path scratch;

    @Test
    @Timeout(1_200)
    void shouldRollToTheNextSchemaMemberByMember() throws Exception {
        final long seed = Long.getLong("tests.seed", System.nanoTime());
        System.out.println("seed " + seed + " (repeat it with -Dtests.seed=" + seed + ")");
        final Program program = Program.current().withClassesFirst(NextSchema.build(scratch.resolve("next")));
        try (MemberFleet members = new MemberFleet(Files.createDirectory(scratch.resolve("members")))) {
            final MemberFaults.Counts counts = new MemberFaults(
                            members, MemberFault.upgrade(program), MemberFleet.MEMBERS, seed, System.out::println)
                    .run();

            System.out.println("rolled: " + counts);
            assertThat(counts.leaderChanges()).isPositive();
            final String next = "schema version " + (MessageHeaderDecoder.SCHEMA_VERSION + 1);
            for (int member = 0; member < MemberFleet.MEMBERS; member++) {
                assertThat(members.process(member).outputSoFar()).anyMatch(line -> line.contains(next));
            }
        }
    }
}
