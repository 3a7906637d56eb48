package io.stowage.probe;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.probe.SpaceLimit.Kind;
import io.stowage.probe.linux.DirectoryIoctl;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class SpaceProbeTest {
    private static final long MIB = 1L << 20;
    private static final SpaceLimit DATASET = new SpaceLimit("own", Kind.FREE, 500);

    @TempDir
    private Path directory = Path.of("");

    @Test
    void shouldFollowBindMountsAndOverlaysToTheirFileSystem() throws Exception {
        try (ScratchMount base = ScratchMount.of("tmpfs", "size=64m", directory.resolve("base"))) {
            final Path upper = Files.createDirectory(base.mountPoint().resolve("up per"));
            final Path work = Files.createDirectory(base.mountPoint().resolve("work"));
            final Path lower = Files.createDirectory(base.mountPoint().resolve("lower"));
            final String options = "lowerdir=" + lower + ",upperdir=" + upper + ",workdir=" + work;
            try (ScratchMount bound = ScratchMount.ofDirectory(lower, directory.resolve("bound"));
                    ScratchMount overlay = ScratchMount.of("overlay", options, directory.resolve("overlay"))) {
                final List<String> own = keys(base.mountPoint());

                assertThat(own).hasSize(1);
                assertThat(keys(bound.mountPoint())).isEqualTo(own);
                assertThat(keys(overlay.mountPoint())).hasSize(2).endsWith(own.getFirst());
            }
        }
    }

    @Test
    void shouldChargeOnlyTheHolesOfALoopDeviceToItsFilesFileSystem() throws Exception {
        try (ScratchMount base = ScratchMount.of("tmpfs", "size=128m", directory.resolve("base"))) {
            final Path image = base.mountPoint().resolve("image");
            try (LoopDevice device = LoopDevice.attach(image, 64 * MIB, 512).format();
                    ScratchMount disk = ScratchMount.ofDevice(device.node(), directory.resolve("disk"))) {
                assertThat(keys(disk.mountPoint()))
                        .hasSize(2)
                        .endsWith(keys(base.mountPoint()).getFirst());
                assertThat(limits(disk.mountPoint()).getFirst().reservedBytes()).isLessThan(8 * MIB);

                Command.outputOf("fallocate", "--length", "" + 64 * MIB, image.toString());

                // ext4 may punch small holes at any time, when it initialises its inode tables.
                final List<SpaceLimit> allocated = limits(disk.mountPoint());
                assertThat(allocated.size() == 1 || allocated.getFirst().reservedBytes() > 32 * MIB)
                        .as(allocated::toString)
                        .isTrue();
            }
        }
    }

    @Test
    void shouldReadTheProjectOfADirectory() throws Exception {
        Command.assumeInstalled("mkfs.xfs", "xfs_io");
        try (LoopDevice device = LoopDevice.attach(directory.resolve("image"), 320 * MIB, 512)) {
            Command.outputOf("mkfs.xfs", "-q", device.node().toString());
            try (ScratchMount disk = ScratchMount.ofDevice(device.node(), directory.resolve("disk"))) {
                final Path project = Files.createDirectory(disk.mountPoint().resolve("project"));
                Command.outputOf("xfs_io", "-c", "chproj 4711", project.toString());

                assertThat(DirectoryIoctl.projectId(project)).isEqualTo(4711);
                assertThat(DirectoryIoctl.projectId(disk.mountPoint())).isZero();
            }
        }
    }

    /** Under a project quota, statvfs reports the quota as the directory's size. */
    @Test
    void shouldTakeASmallerSizeThanTheFileSystemsForAQuota() throws IOException {
        final Path quota = Files.createDirectory(directory.toRealPath().resolve("quota"));
        final FileSystemReport mount = new FileSystemProbe(KernelRoots.live(), 0).read(quota);

        final List<SpaceLimit> limits =
                new SpaceProbe(KernelRoots.live()).limits(quota, mount, new FileSystemSpace(MIB, 7, 7, 0, 0));

        assertThat(limits.getFirst().name()).isEqualTo("the quota of " + quota);
        assertThat(limits.getFirst().bytes()).isEqualTo(7);
        assertThat(limits.get(1).key()).isEqualTo(mount.deviceNumber());
        assertThat(limits.get(1).bytes()).isGreaterThan(MIB);
    }

    @Test
    void shouldFindAThinPoolBelowAnEncryptedVolume() throws IOException {
        final SysfsTree tree = new SysfsTree(directory)
                .blockDevice("dm-5", "253:5", "virtual/block/dm-5")
                .link("devices/virtual/block/dm-5/slaves/dm-4", "devices/virtual/block/dm-4")
                .link("devices/virtual/block/dm-4/slaves/dm-2", "devices/virtual/block/dm-2")
                .file("devices/virtual/block/dm-2/dm/uuid", "LVM-abcdef-tpool")
                .file("devices/virtual/block/dm-2/dm/name", "vg-pool-tpool")
                .file("devices/virtual/block/dm-2/size", "2048");
        Files.createSymbolicLink(tree.roots().proc(), Path.of("/proc"));
        final FileSystemSpace space = new FileSystemSpace(9 * MIB, 9 * MIB, 9 * MIB, 0, 0);
        final FileSystemReport mount = new FileSystemReport(
                directory, "/dev/dm-5", "253:5", "xfs", FileSystemKind.LOCAL, false, Reading.measured(space));

        assertThat(new SpaceProbe(tree.roots()).limits(directory, mount, space))
                .hasSize(2)
                .endsWith(new SpaceLimit("thin pool vg-pool", Kind.SIZE, MIB));
    }

    @Test
    void shouldReadQuotasAndReservationsAboveADataset() {
        final String output = """
                tank/a b/c\tavailable\t500
                tank/a b/c\tused\t150
                tank/a b/c\tquota\t0
                tank/a b/c\tusedbyrefreservation\t50
                tank/a b\tavailable\t450
                tank/a b\tused\t200
                tank/a b\tquota\t900
                tank/a b\treservation\t300
                tank\tavailable\t350
                tank\tusedbyrefreservation\t-
                """;

        assertThat(ZfsPool.limits("tank/a b/c", DATASET, output))
                .containsExactly(
                        DATASET.withReservedBytes(50),
                        new SpaceLimit("ZFS dataset tank/a b", Kind.FREE, 700).withReservedBytes(100),
                        new SpaceLimit("ZFS pool tank", Kind.FREE, 350));
    }

    @Test
    void shouldKnowThePoolOfADatasetWithoutTheZfsCommand() {
        assertThat(ZfsPool.limits("tank/a", DATASET, ""))
                .containsExactly(DATASET, new SpaceLimit("ZFS pool tank", Kind.VISIBLE, 500));
    }

    private static List<String> keys(final Path path) throws IOException {
        return limits(path).stream().map(SpaceLimit::key).toList();
    }

    private static List<SpaceLimit> limits(final Path path) throws IOException {
        final SpaceProbe probe = new SpaceProbe(KernelRoots.live());
        final FileSystemReport mount = new FileSystemProbe(KernelRoots.live(), 0).read(path);
        return probe.limits(path, mount, probe.space(path, mount));
    }
}
