package io.stowage.system.disks;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.faults.Subprocess;
import io.stowage.system.fixture.ServerProcess;
import io.stowage.tools.TestServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import org.agrona.CloseHelper;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** An agent on real file systems that share their free space, or divide it. */
@Tag("long")
@Timeout(1_800)
class SharedSpaceIT {
    private final Path root;
    private final TestServer server;
    private final DiskLab lab;

    SharedSpaceIT(@TempDir final Path scratch) throws IOException {
        root = scratch.toRealPath().resolve("lab");
        lab = new DiskLab(root, "--dir", scratch.resolve("server").toString());
        server = TestServer.launch(scratch.resolve("server"));
    }

    @AfterEach
    void close() {
        CloseHelper.closeAll(lab, server);
    }

    @Test
    void shouldDivideAZfsPoolByItsQuotasAndReservations() throws IOException {
        Subprocess.assumeInstalled("zfs-fuse", "zpool", "zfs");
        // The daemon's socket, lock and pool cache stay in the lab's namespace.
        lab.shell("mount -t tmpfs none /run; mkdir -p /run/lock /var/lib/zfs; mount -t tmpfs none /var/lib/zfs");
        lab.daemon("zfs-fuse --no-daemon --no-kstat-mount");
        lab.shell("truncate -s 4G pool.img; retry zpool create -m $PWD/tank tank $PWD/pool.img;"
                + " for d in a x x/b x/c; do zfs create tank/$d; done");

        final ServerProcess agent = agent(List.of("tank/a", "tank/x/b", "tank/x/c"));

        // The pool has 4,000 MiB free.
        awaitShares(1_333, 1_333, 1_333);
        agent.await("shares ZFS pool tank with 2 other chunks");
        lab.shell("zfs set quota=1000M tank/x");
        awaitShares(3_000, 500, 500);
        lab.shell("zfs set refquota=200M tank/x/b");
        awaitShares(3_000, 200, 800);
        lab.shell("zfs set quota=none tank/x; zfs set refquota=none tank/x/b;"
                + " zfs set reservation=2400M tank/x/c; zfs set refreservation=1200M tank/a");
        awaitShares(1_200, 400, 2_400);
        lab.shell("zfs set reservation=none tank/x/c; zfs set refreservation=none tank/a;"
                + " for d in a x/b x/c; do zfs set quota=800M tank/$d; done");
        awaitShares(800, 800, 800);
    }

    @Test
    void shouldShareBtrfsAmongSubvolumesAndHonourTheirQuotas() throws IOException {
        Subprocess.assumeInstalled("mkfs.btrfs", "btrfs");
        lab.shell("truncate -s 4G image; mkfs.btrfs -q -m single image; mkdir top b; mount -o loop image top;"
                + " for s in a b c; do btrfs subvolume create top/$s; done; mount --bind top/b b");
        final int freeMib = freeMib("top");

        agent(List.of("top/a", "b", "top/c"));

        awaitShares(freeMib / 3, freeMib / 3, freeMib / 3);
        lab.shell("btrfs quota enable top; btrfs qgroup limit 300M top/a; btrfs qgroup limit 600M top/b");
        awaitShares(300, 600, freeMib - 900);
    }

    /** bindfs reports the figures of whatever lies below each directory, as a file system with project quotas does. */
    @Test
    void shouldOfferTheQuotasOfOneDeviceInFull() throws IOException {
        Subprocess.assumeInstalled("bindfs");
        // bindfs passes inode numbers on, so the two quotas begin at directories with different ones.
        lab.shell("""
                mkdir source device first second; mount -t tmpfs -o size=4000m none source; mkdir source/a source/b
                mount -t tmpfs -o size=500m none first; mount --bind first source/a
                mount -t tmpfs -o size=500m none second; mkdir -p second/b/one second/b/two; mount --bind second/b source/b
                """);
        lab.daemon("bindfs -f source device");
        lab.shell("retry mountpoint -q device");

        agent(List.of("device/a", "device/b/one", "device/b/two"));

        awaitShares(500, 250, 250);
    }

    /** Like NFS exports, these mounts have their own device numbers, and do not say what they are made of. */
    @Test
    void shouldTakeEqualFreeSpaceAsSharedUntilTheOperatorSaysOtherwise() throws IOException {
        Subprocess.assumeInstalled("bindfs");
        lab.shell("mkdir one two a b c; mount -t tmpfs -o size=1000m none one; mount -t tmpfs -o size=700m none two;"
                + " mkdir one/a one/b");
        lab.daemon("bindfs -f one/a a");
        lab.daemon("bindfs -f one/b b");
        lab.daemon("bindfs -f two c");
        // The mount table names the source directories, so they are hidden.
        lab.shell("for d in a b c; do retry mountpoint -q $d; done; mount -t tmpfs none one; mount -t tmpfs none two");

        final ServerProcess agent = agent(List.of("a", "b", "c"));

        awaitShares(500, 500, 700);
        agent.await("is taken to share the free space at " + root.resolve("a"));
        Files.writeString(root.resolve("n1/stowage.conf"), """
                agent.separate-space = ["%1$s/a", "%1$s/misspelt"]
                agent.shared-space = ["%1$s/b+%1$s/c=600MiB"]
                """.formatted(root));
        agent.signal("HUP");
        awaitShares(1_000, 300, 300);
        agent.await("misspelt, but no chunk is at or below it");
    }

    @Test
    void shouldShareTheFileSystemBelowOverlaysAndSparseLoopFiles() throws IOException {
        lab.shell("""
                mkdir base a b c; mount -t tmpfs -o size=900m none base; mkdir base/lower base/upper base/work
                for d in a b; do truncate -s 2G base/$d; mkfs.ext4 -q -N 64 -O ^has_journal base/$d; mount -o loop base/$d $d; done
                mount -t overlay -o lowerdir=$PWD/base/lower,upperdir=$PWD/base/upper,workdir=$PWD/base/work overlay c
                """);

        final ServerProcess agent = agent(List.of("a", "b", "c"));

        awaitShares(300, 300, 300);
        agent.await("shares the file system at " + root.resolve("base") + " with 2 other chunks");
    }

    @Test
    void shouldOfferEqualEmptyDisksInFull() throws IOException {
        lab.shell(
                "for d in a b c; do mkdir $d; truncate -s 500M $d.img; mkfs.ext4 -q $d.img; mount -o loop $d.img $d; done");
        final int freeMib = freeMib("a");

        final ServerProcess agent = agent(List.of("a", "b", "c"));

        awaitShares(freeMib, freeMib, freeMib);
        assertThat(agent.outputSoFar()).noneMatch(line -> line.contains("offers less"));
    }

    @Test
    void shouldWaitForTheDisksOfItsHost() throws IOException {
        lab.shell("mkdir -p host/etc listed plain; echo \"LABEL=a $PWD/listed ext4 nofail\" >host/etc/fstab");

        agent(List.of("listed", "plain"), "-D", "agent.host-root=" + root.resolve("host"));

        lab.awaitFinding("DIRECTORY_UNUSABLE", "nothing is mounted at " + root.resolve("listed"));
        lab.awaitHealthy(List.of("d11"));
        lab.shell("mount -t tmpfs -o size=100m none listed");
        lab.awaitHealthy(List.of("d10", "d11"));
    }

    private ServerProcess agent(final List<String> directories, final String... options) {
        final List<String> all = new ArrayList<>(List.of("--connect", server.endpoint()));
        all.addAll(List.of(options));
        all.add("--trial");
        return lab.agent("n1", 1, directories, all.toArray(String[]::new));
    }

    private int freeMib(final String directory) throws IOException {
        return Integer.parseInt(lab.script("df -m --output=avail " + directory + " | tail -n 1")
                .runChecked()
                .strip());
    }

    /** Waits until each chunk offers its share. The reserve and the rounding take up to a seventh. */
    private void awaitShares(final int... sharesMib) {
        lab.await("shares of " + Arrays.toString(sharesMib) + " MiB", () -> {
            final List<Long> offeredMib = lab.chunks().values().stream()
                    .map(chunk -> chunk.get("capacityBytes").longValue() >> 20)
                    .toList();
            return offeredMib.size() == sharesMib.length
                    && IntStream.range(0, sharesMib.length)
                            .allMatch(i ->
                                    offeredMib.get(i) <= sharesMib[i] && offeredMib.get(i) >= sharesMib[i] * 6L / 7);
        });
    }
}
