package io.stowage.planner.inventory;

import static io.stowage.planner.inventory.PastedInventory.read;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests inventories that repeat or contradict themselves, or that have more in a cell than one value. */
class AmbiguousInventoryTest {
    private static final String TREE = """
            ID CLASS WEIGHT  TYPE NAME    STATUS REWEIGHT PRI-AFF
            -1       4.00000 root default
            -3       4.00000     host elm
             0   hdd 2.00000         osd.0  down        0 1.00000
             1   hdd 2.00000         osd.1  down        0 1.00000
            """;

    private static String listing(final SampleFormat format, final long usedGib) {
        return format.of(Cluster.of(1, 4_000, usedGib, usedGib, usedGib, usedGib)) + '\n';
    }

    private static List<String> bothOrders(final String one, final String other) {
        return List.of(one + other, other + one);
    }

    @ParameterizedTest
    @EnumSource
    void shouldRefuseListingsFromDifferentTimes(final SampleFormat format) {
        for (final String text : bothOrders(listing(format, 1_600), listing(format, 3_200))) {
            assertThatThrownBy(() -> read(text)).hasMessageContainingAll("is listed twice", "outdated");
        }
    }

    @ParameterizedTest
    @EnumSource
    void shouldTakeTheFullerOfTwoSimilarListings(final SampleFormat format) {
        final String fuller = listing(format, 1_680);
        for (final String text : bothOrders(listing(format, 1_600), fuller)) {
            assertThat(read(text).disks()).isEqualTo(read(fuller).disks());
            assertThat(read(text).warnings()).anyMatch(warning -> warning.contains("different usage"));
        }
        assertThat(read(fuller + fuller).warnings()).noneMatch(warning -> warning.contains("different"));
    }

    @ParameterizedTest
    @CsvSource({
        "CSV, ok, draining, DRAINING",
        "LINSTOR_TABLE, Online, OFFLINE, DOWN",
        "HDFS, Normal, Decommission in progress, DRAINING",
        "OZONE_TEXT, HEALTHY, DEAD, DOWN",
        "CEPH_DF_TREE, up, down, DOWN"
    })
    void shouldTakeTheWorseOfTwoStates(
            final SampleFormat format, final String before, final String after, final Disk.State state) {
        final String healthy = listing(format, 1_600);
        for (final String text : bothOrders(healthy, healthy.replaceFirst(before, after))) {
            assertThat(read(text).disks().getFirst().state()).isEqualTo(state);
            assertThat(read(text).warnings()).anyMatch(warning -> warning.contains("different states"));
        }
    }

    @Test
    void shouldRefuseADiskThatIsBothInAndOutOfService() {
        final String ozone = listing(SampleFormat.OZONE_TEXT, 1_600);
        assertThatThrownBy(() -> read(TREE.replace("down        0", "  up  1.00000") + TREE))
                .hasMessageContaining("osd.0 is listed twice");
        assertThatThrownBy(() -> read(ozone + ozone.replaceFirst("IN_SERVICE", "DECOMMISSIONED")))
                .hasMessageContaining("n0 is listed twice");
    }

    @Test
    void shouldWarnIfUnnamedDisksMayBeListedTwice() {
        assertThat(read("host,size,used\na,4TB,40%\nb,4TB,40%\na,4TB,85%\nb,4TB,85%")
                        .warnings())
                .anyMatch(warning -> warning.contains("counted as more disks"));
        assertThat(read("host,disks,disk size,used\na,2,4TB,40%\na,2,4TB,85%").warnings())
                .anyMatch(warning -> warning.contains("counted as more disks"));
        assertThat(read("host,size,used\na,4TB,40%\na,4TB,85%\nb,4TB,40%").warnings())
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "ZFS, tank, ZFS_THIN, tank, 4, 1, true",
        "ZFS, tank/a, ZFS, tank/b, 4, 1, true",
        "ZFS, tank/a, ZFS, tank/b, 3, 2, true",
        "LVM, vg, LVM, vg, 4, 1, true",
        "LVM, vg, LVM_THIN, vg/thin, 3, 2, true",
        "FILE, /srv/a, FILE_THIN, /srv/b, 4, 2, true",
        "LVM_THIN, vg/a, LVM_THIN, vg/b, 4, 2, false",
        "LVM, data, ZFS, data, 4, 2, false"
    })
    void shouldNoticeLinstorPoolsThatShareStorage(
            final String driver,
            final String backing,
            final String otherDriver,
            final String otherBacking,
            final long otherTib,
            final int disks,
            final boolean warns) {
        final String table = """
                |StoragePool|Node|Driver|PoolName|FreeCapacity|TotalCapacity|
                |p|elm|%s|%s|1024 KiB|%d KiB|
                |q|elm|%s|%s|1024 KiB|%d KiB|
                +--+
                """;
        final String json = """
                [{"storage_pool_name":"p","node_name":"elm","provider_kind":"%s",
                  "props":{"StorDriver/StorPoolName":"%s"},"free_capacity":1024,"total_capacity":%d},
                 {"stor_pool_name":"q","node_name":"elm","driver":"%s",
                  "props":[{"key":"StorDriver/StorPoolName","value":"%s"}],
                  "free_space":{"free_capacity":1024,"total_capacity":%d}}]
                """;
        for (final String form : List.of(table, json)) {
            final Inventory inventory = read(
                    SampleFormat.format(form, driver, backing, 4L << 30, otherDriver, otherBacking, otherTib << 30));
            assertThat(inventory.disks()).hasSize(disks);
            assertThat(inventory.warnings()).hasSize(warns ? 1 : 0);
        }
    }

    @ParameterizedTest
    @CsvSource({"up / in, UP", "down / in, DOWN", "'In, Down', DOWN", "up+out, DRAINING", "down (out), OUT"})
    void shouldReadCephStatesInATable(final String cell, final Disk.State state) {
        assertThat(read("host;size;used;status\na;4TB;1TB;" + cell + "\nb;4TB;1TB;up")
                        .disks()
                        .getFirst()
                        .state())
                .isEqualTo(state);
    }

    @ParameterizedTest
    @ValueSource(strings = {"4TB (Acme X100)", "4TB NVMe SSD", "4 TB NVMe", "4,0 TB, Acme 870", "4TB M.2"})
    void shouldReadASizeFollowedByADescription(final String cell) {
        assertThat(read("host;size\na;" + cell).capacityBytes()).isEqualTo(4_000_000_000_000L);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "4TB x2",
                "4TB SSD X 12",
                "4TB (2x)",
                "4TB (3 disks)",
                "4TB HDD, 500GB SSD",
                "4TB free",
                "4TB RAID1",
                "4TB (failed)",
                "4TB each"
            })
    void shouldRefuseWordsThatChangeTheMeaningOfASize(final String cell) {
        assertThatThrownBy(() -> read("host;size\na;" + cell)).hasMessageContaining("'" + cell + "' under 'size'");
    }

    @Test
    void shouldSayThatAllDisksAreDownOrOut() {
        assertThatThrownBy(() -> read(TREE)).hasMessageContaining("2 OSDs, all down or out");
        for (final SampleFormat format : List.of(SampleFormat.LINSTOR_TABLE, SampleFormat.HDFS)) {
            assertThatThrownBy(() -> read(listing(format, -1))).hasMessageContaining("4 disks, all down or out");
        }
    }

    @Test
    void shouldSayThatSeaweedDiskLinesAreMissing() {
        assertThatThrownBy(() -> read(listing(SampleFormat.SEAWEED, 1_600).replaceAll(" +Disk .*\n", "")))
                .hasMessageContaining("no 'Disk' lines; run 'volume.list' without -v");
    }

    @Test
    void shouldNotListTheEdgesOfATableAsHeadings() {
        assertThatThrownBy(() -> read("| OSD | Host | Usage | Available |\n| osd.0 | elm | 75 % | 500 GiB |"))
                .hasMessageContaining("among the headings OSD, Host, Usage, Available;");
    }
}
