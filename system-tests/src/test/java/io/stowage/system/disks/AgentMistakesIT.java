package io.stowage.system.disks;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.faults.Subprocess;
import io.stowage.system.fixture.ServerProcess;
import io.stowage.tools.TestServer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** An agent on a machine that was cloned, misconfigured or overloaded. */
@Tag("long")
@Timeout(1_800)
class AgentMistakesIT {
    private static final List<String> DISKS = List.of("d10", "d11");

    private final TestServer server;
    private final DiskLab lab;

    AgentMistakesIT(@TempDir final Path root) throws IOException {
        lab = new DiskLab(root.resolve("lab"), "--dir", root.resolve("server").toString());
        server = TestServer.launch(root.resolve("server"));
        lab.disk("d10", DiskLab.mkfs(0));
        lab.disk("d11", DiskLab.mkfs(1));
    }

    @AfterEach
    void close() {
        CloseHelper.closeAll(lab, server);
    }

    @Test
    void shouldRefuseACloneButYieldToASuccessor() throws IOException {
        final ServerProcess original = agent("n1", "d10", "d11");
        lab.awaitHealthy(DISKS);
        // The clone has a copy of the first disk, and an empty directory in place of the second.
        lab.shell(
                "retry grep -q '\"chunk\":2' n1/agent.json; mkdir c10 c11 clone; cp d10/stowage-chunk c10; sed 's,lab/d1,lab/c1,g' n1/agent.json >clone/agent.json");

        final ServerProcess clone = agent("clone", "c10", "c11");

        lab.awaitFinding("CHUNK_DUPLICATE 1", "refused on clone");
        lab.awaitFinding("CHUNK_DUPLICATE 2", "has the agent.json of n1");
        assertThat(lab.healthy()).isEqualTo(DISKS);
        clone.stop();
        lab.await("no finding", () -> lab.findings().isEmpty());

        agent("n1", "d10", "d11");
        original.await("another agent has started with the same data directory");
        original.stop();
        lab.await("no finding", () -> lab.findings().isEmpty());
        lab.awaitHealthy(DISKS);
    }

    @Test
    void shouldServeItsDisksWhileItsStateIsUnwritableOrDamaged() throws IOException {
        lab.disk("n1", DiskLab.mkfs(0));
        final ServerProcess first = agent("n1", "d10", "d11");
        lab.awaitHealthy(DISKS);
        first.stop();
        lab.shell("mount -o remount,ro n1");

        final ServerProcess second = agent("n1", "d10", "d11", "plain");
        second.await("is HEALTHY");
        lab.awaitFinding("AGENT_STATE_UNSAVED", "cannot be written");
        assertThat(lab.chunks()).hasSize(2);
        lab.shell("mount -o remount,rw n1");
        lab.awaitHealthy(List.of("d10", "d11", "d12"));
        second.stop();
        lab.shell(": >n1/agent.json");

        agent("n1", "plain", "d11", "d10").await("is HEALTHY");
        lab.awaitFinding("AGENT_STATE_UNSAVED", "cannot be read");
        lab.awaitHealthy(List.of("d10", "d11", "d12"));
    }

    @Test
    void shouldServeDirectoriesThatOnlyOthersCanWrite() throws IOException {
        lab.shell("chown 4242 d11; mkdir view twice; mount --bind -o ro view view; mount --bind d10 twice");

        agent("n1", "d10", "d11", "view", "twice");

        lab.awaitFinding("DISK_UNCHECKED", "permission denied");
        lab.awaitFinding("DISK_UNCHECKED", "read-only mount");
        lab.awaitFinding("DIRECTORY_UNUSABLE", "one directory has two paths");
        lab.awaitHealthy(List.of("d10", "d11", "d12"));

        lab.shell("chmod 700 d11; seq -f d10/%g 600 | xargs touch || :");
        lab.awaitFinding("DISK_UNCHECKED", "when reading");
        lab.awaitFinding("DISK_NO_SPACE", "no free inodes");
        lab.awaitHealthy(List.of("d11", "d12"));
    }

    @Test
    void shouldNotBlameItsDisksForALackOfFileDescriptors() throws IOException {
        final ServerProcess agent = agent("n1", "d10", "d11");
        lab.awaitHealthy(DISKS);

        lab.shell("prlimit --nofile=3: --pid " + agent.pid());

        lab.awaitFinding("DISK_UNCHECKED", "many open files");
        final long endNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(20);
        lab.await("the next reading of the mount table", () -> {
            assertThat(lab.healthy()).as(lab::describe).isEqualTo(DISKS);
            return System.nanoTime() - endNs > 0;
        });
    }

    @Test
    void shouldAcceptANewDiskInPlaceOfOneThatStillHangs() throws IOException {
        lab.disk("spare", DiskLab.mkfs(0));
        agent("n1", "d10", "d11");
        lab.awaitHealthy(DISKS);
        lab.shell("freeze base-d10");
        lab.awaitFinding("CHUNK_SILENT", "");

        lab.shell("umount -lc \"$PWD/d10\"; mount --move spare d10");

        lab.awaitHealthy(List.of("d11", "d12"));
    }

    @Test
    void shouldFindNothingOnBusyDisks() throws IOException {
        Subprocess.assumeInstalled("fio");
        final ServerProcess agent = agent("n1", "d10", "d11");
        lab.awaitHealthy(DISKS);
        lab.shell("for d in d10 d11 base-d10 base-d11; do losetup --direct-io=on $(findmnt -no SOURCE $d); done");

        final Process fio = lab.script(
                        "exec nice -n 19 fio --output=fio.txt --direct=1 --ioengine=libaio --iodepth=32 --bs=4M --rw=randrw --size=1G"
                                + " --time_based --runtime=600 --name=ext4 --directory=d10 --name=xfs --directory=d11")
                .discardOutput()
                .start();
        try {
            while (fio.isAlive()) {
                assertThat(lab.findings()).isEmpty();
                LockSupport.parkNanos(TimeUnit.SECONDS.toNanos(3));
            }
        } finally {
            fio.destroy();
        }

        assertThat(fio.exitValue()).isZero();
        assertThat(agent.outputSoFar()).noneMatch(line -> line.contains("WARN"));
        System.out.println(lab.script("tail -n 9 fio.txt").runChecked());
    }

    private ServerProcess agent(final String name, final String... disks) {
        return lab.agent(name, 1, List.of(disks), "--connect", server.endpoint());
    }
}
