package io.stowage.tools.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;

import io.stowage.tools.Cli;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Three processes whose disks become slow, hang, or run short of space. */
@Timeout(600)
class UnfitLeaderIT {
    @TempDir
    private Path scratch;

    @Test
    void shouldHandOverForEachDiskFaultAndRejoin() throws Exception {
        try (MemberFleet fleet = MemberFleet.behind(
                List.of("env", "LD_PRELOAD=" + compileFaults()),
                scratch.resolve("files"),
                "journal.sync=batch",
                "journal.min-free-bytes=256MiB",
                "cluster.election-timeout=5s")) {
            fleet.awaitCaughtUp();
            assertHandOver(fleet, "full", "SERVER_DISK_FULL", "its disk is nearly full");
            assertHandOver(fleet, "slow", "MEMBER_DISK_SLOW", "its disk is slow");
            assertHandOver(fleet, "hung", "MEMBER_DISK_SLOW", "its disk is unresponsive");
        }
    }

    private static void assertHandOver(
            final MemberFleet fleet, final String fault, final String code, final String reason) throws IOException {
        final int leader = fleet.awaitLeader();

        final Path flag = Files.createFile(fleet.directory(leader).resolve(fault));

        final int successor = fleet.awaitLeaderOtherThan(leader);
        assertThat(fleet.process(leader).said())
                .anyMatch(line -> line.contains("hands over the leadership: " + reason));
        assertThat(Cli.run(
                                "health",
                                "--timeout",
                                "60",
                                "--dir",
                                fleet.directory(successor).toString())
                        .out())
                .as(fleet::said)
                .containsPattern(code + ".*\n    member " + leader + ": ");

        Files.delete(flag);
        fleet.awaitCaughtUp();
    }

    private Path compileFaults() throws IOException, InterruptedException {
        final Path source = scratch.resolve("faulty.c");
        try (InputStream resource = Objects.requireNonNull(UnfitLeaderIT.class.getResourceAsStream("/disk/faulty.c"))) {
            Files.copy(resource, source);
        }
        final Path library = scratch.resolve("faulty.so");
        try {
            assertThat(new ProcessBuilder("cc", "-shared", "-fPIC", "-o", library.toString(), source.toString(), "-ldl")
                            .inheritIO()
                            .start()
                            .waitFor())
                    .isZero();
        } catch (final IOException missing) {
            abort("there is no C compiler: " + missing.getMessage());
        }
        return library;
    }
}
