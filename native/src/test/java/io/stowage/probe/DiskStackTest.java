package io.stowage.probe;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/**
 * Tests finding the physical disks behind stacked block devices. The fake sysfs trees follow Linux 6.1;
 * {@code .ci/disks} compares real ones with {@code lsblk}.
 */
@EnabledOnOs(OS.LINUX)
@Timeout(120)
final class DiskStackTest {
    private static final long LONG_TIMEOUT_NS = TimeUnit.MINUTES.toNanos(1);

    @TempDir
    private Path directory;

    @Test
    void shouldDescendThroughDeviceMapperRaidAndPartitions() throws IOException {
        final DiskStack stack = new DiskStack(raid().roots());

        assertThat(stack.behind(fileSystem("ext4", "253:0"))).containsExactly("nvme0n1", "sda");
        assertThat(stack.behindName("sda")).containsExactly("sda");
    }

    @Test
    void shouldStillListRemovedRaidMember() throws IOException {
        final SysfsTree tree = raid().link("devices/virtual/block/md0/slaves/sdb1", "devices/pci/sdb/sdb1")
                .link("devices/virtual/block/md0/slaves/nvme3n1p2", "devices/pci/nvme3n1/nvme3n1p2")
                .link("devices/virtual/block/md0/slaves/nvme4n1", "devices/pci/nvme4n1");

        assertThat(new DiskStack(tree.roots()).behindName("md0"))
                .containsExactly("nvme0n1", "nvme3n1", "nvme4n1", "sda", "sdb");
    }

    @Test
    void shouldChooseOneWorkingPathOfMultipathDisk() throws IOException {
        final SysfsTree tree = new SysfsTree(directory)
                .blockDevice("dm-1", "253:1", "virtual/block/dm-1")
                .file("devices/virtual/block/dm-1/dm/uuid", "mpath-35000c500a1b2c3d4")
                .file("devices/pci/sdc/device/state", "offline")
                .file("devices/pci/sdd/device/state", "running")
                .link("devices/virtual/block/dm-1/slaves/sdc", "devices/pci/sdc")
                .link("devices/virtual/block/dm-1/slaves/sdd", "devices/pci/sdd");

        assertThat(new DiskStack(tree.roots()).behindName("dm-1")).containsExactly("sdd");
    }

    @Test
    void shouldCountMultipathNvmeAsOnePhysicalDisk() throws IOException {
        final SysfsTree tree = new SysfsTree(directory)
                .blockDevice("nvme2n1", "259:4", "virtual/nvme-subsystem/nvme-subsys2/nvme2n1")
                .file("devices/pci/nvme2/nvme2c2n1/hidden", "1")
                .link("block/nvme2c2n1", "devices/pci/nvme2/nvme2c2n1");

        final NodeReport report =
                new NodeProbe.Context().roots(tree.roots()).conclude().probe();

        assertThat(report.blockDevices().orElse(List.of()))
                .extracting(BlockDeviceReport::name)
                .containsExactly("nvme2n1");
        assertThat(report.disks().orElse(List.of()))
                .extracting(DiskHealth::device)
                .containsExactly("nvme2n1");
    }

    @Test
    void shouldReportFileSystemWithoutDisk() {
        assertThatThrownBy(() -> new DiskStack(raid().roots()).behind(fileSystem("nfs4", "0:52")))
                .hasMessage("/mnt: the kernel names no disk behind nfs4 (source)");
    }

    @Test
    void shouldAgreeWithLsblkOnAPartition() throws Exception {
        Command.assumeInstalled("lsblk", "partx");
        final Path image = Files.write(directory.resolve("disk"), partitionTable(2048, 16384));
        try (LoopDevice loop = LoopDevice.attach(image, 16L << 20, 512, "--partscan")) {
            // given
            final Path partition = Path.of(loop.node() + "p1");
            // Not every kernel reads partition tables by itself.
            Command.outputOf("partx", "--update", loop.node().toString());
            assertThat(Path.of("/sys/class/block", loop.name() + "p1")).exists();
            assumeTrue(Files.exists(partition), "no nodes appear in this /dev");
            final String disk = Command.outputOf("lsblk", "-ndo", "PKNAME", partition.toString());
            final DiskHealthProbe probe = new DiskHealthProbe(KernelRoots.live(), LONG_TIMEOUT_NS);
            try (ScratchMount mount =
                    ScratchMount.ofDevice(new LoopDevice(partition).format().node(), directory.resolve("place"))) {
                // when / then
                assertThat(probe.disksBehind(partition)).isEqualTo(Reading.measured(List.of(disk)));
                assertThat(probe.behind(mount.mountPoint()).orElse(List.of()))
                        .containsExactly(new DiskHealth(
                                disk,
                                Reading.unavailable(disk
                                        + " is neither an NVMe nor an ATA disk, so it has no SMART values to read")));
            }
        }
    }

    /** Returns a master boot record with one Linux partition. */
    private static byte[] partitionTable(final int firstSector, final int sectorCount) {
        final int entry = 446;
        return ByteBuffer.allocate(512)
                .order(ByteOrder.LITTLE_ENDIAN)
                .put(entry + 4, (byte) 0x83)
                .putInt(entry + 8, firstSector)
                .putInt(entry + 12, sectorCount)
                .putShort(510, (short) 0xAA55)
                .array();
    }

    private SysfsTree raid() throws IOException {
        return new SysfsTree(directory)
                .blockDevice("dm-0", "253:0", "virtual/block/dm-0")
                .blockDevice("md0", "9:0", "virtual/block/md0")
                .blockDevice("sda", "8:0", "pci/sda")
                .file("devices/pci/sda/sda1/partition", "1")
                .file("devices/pci/sda/sda2/partition", "2")
                .file("devices/pci/nvme0n1/nvme0n1p1/partition", "1")
                .link("devices/virtual/block/dm-0/slaves/md0", "devices/virtual/block/md0")
                .link("devices/virtual/block/dm-0/slaves/sda2", "devices/pci/sda/sda2")
                .link("devices/virtual/block/md0/slaves/sda1", "devices/pci/sda/sda1")
                .link("devices/virtual/block/md0/slaves/nvme0n1p1", "devices/pci/nvme0n1/nvme0n1p1");
    }

    private static FileSystemReport fileSystem(final String type, final String number) {
        return new FileSystemReport(
                Path.of("/mnt"), "source", number, type, FileSystemKind.LOCAL, false, Reading.unavailable("not asked"));
    }
}
