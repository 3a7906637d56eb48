package io.stowage.planner.inventory;

import static io.stowage.planner.inventory.Cluster.GIB;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.withinPercentage;

import io.stowage.common.text.ToolException;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the layouts and defects of pasted inventories that {@link RandomInventoryTest} does not generate. */
class PastedTextTest {
    private static final Cluster FOUR_NODES = Cluster.of(1, 1_000, 400, 400, 400, 400);

    @Test
    void shouldRefineCephsRoundedSizesAndKeepItsStates() {
        final Inventory inventory = PastedInventory.read("""
                HEALTH_WARN 1 osds down
                ID CLASS WEIGHT   REWEIGHT SIZE    RAW USE DATA    OMAP  META   AVAIL   %USE  VAR  PGS STATUS TYPE NAME
                -1       39.19992        -  15 TiB 6.1 TiB 6.1 TiB 1 GiB 20 GiB 8.6 TiB 41.37 1.00   -        root default
                -2       25.46658        -  13 TiB 5.1 TiB 5.1 TiB 1 GiB 16 GiB 7.6 TiB 40.00 0.97   -            rack a
                -3       25.46658        -  13 TiB 5.1 TiB 5.1 TiB 1 GiB 16 GiB 7.6 TiB 40.00 0.97   -                host one
                 0   hdd 12.73329  1.00000  13 TiB 5.1 TiB 5.1 TiB 1 GiB 16 GiB 7.6 TiB 40.00 0.97  90     up             osd.0
                 1   hdd 12.73329        0     0 B     0 B     0 B   0 B    0 B     0 B     0    0   0   down             osd.1
                -4       13.73329        -   2 TiB   1 TiB 1020 GiB  0 B  4 GiB   1 TiB 50.00 1.21   -            host two
                 2   hdd  1.00000  0.90000   2 TiB   1 TiB 1020 GiB  0 B  4 GiB   1 TiB 50.00 1.21  20     up         osd.2
                 3   hdd 12.73329  1.00000     0 B     0 B     0 B   0 B    0 B     0 B     0    0   0 destroyed      osd.3
                 4              0        0     0 B     0 B     0 B   0 B    0 B     0 B     0    0   0   down osd.4
                                     TOTAL  15 TiB 6.1 TiB 6.1 TiB 1 GiB 20 GiB 8.6 TiB 41.37
                """);

        assertThat(inventory.disks())
                .map(disk -> disk.title() + ' ' + disk.place().rack() + ' ' + disk.state())
                .containsExactly("osd.0 on one a UP", "osd.1 on one a OUT", "osd.2 on two  UP", "osd.3 on two  DOWN");
        final Disk first = inventory.disks().getFirst();
        assertThat(first.capacityBytes()).isCloseTo(13_039 * GIB, withinPercentage(0.01));
        assertThat(first.usedBytes()).isCloseTo(5_216 * GIB, withinPercentage(0.01));
        assertThat(first.metadataBytes()).isCloseTo(16 * GIB, withinPercentage(1));
        assertThat(inventory.disks().get(2).capacityBytes())
                .as("its weight was set by hand")
                .isEqualTo(2_048 * GIB);
        assertThat(String.join(" ", inventory.warnings()))
                .contains("HEALTH_WARN", "These OSDs are out")
                .doesNotContain("missing");
    }

    @Test
    void shouldReadTheOldestCephTreeFormat() {
        assertThat(PastedInventory.read("""
                        # id\tweight\ttype name\tup/down\treweight
                        -1\t3\troot default
                        -3\t2\t\track a
                        -2\t2\t\t\thost one
                        0\t2\t\t\t\tosd.0\tup\t1
                        1\t0\t\t\t\tosd.1\tDNE
                        -4\t1\t\thost two
                        2\t1\t\t\tosd.2\tdown\t1
                        3 pools, 20 objects
                        """).disks())
                .map(disk -> disk.title() + ' ' + disk.place().rack() + ' ' + disk.state())
                .containsExactly("osd.0 on one a UP", "osd.2 on two  DOWN");
    }

    @Test
    void shouldEstimateADownOsdFromManualWeights() {
        final String json =
                SampleFormat.CEPH_JSON.of(Cluster.of(1, 100, 40, 40, 40, -1)).replace("0.09766", "1");

        assertThat(PastedInventory.read(json).disks().getLast().usedBytes()).isCloseTo(40 * GIB, withinPercentage(0.1));
    }

    @Test
    void shouldExplainTruncatedOrWrappedInput() {
        final String ceph = SampleFormat.CEPH_DF_TREE.of(FOUR_NODES);
        final String linstor = SampleFormat.LINSTOR_TABLE.of(FOUR_NODES);
        final String ozone = SampleFormat.OZONE_TEXT.of(FOUR_NODES);

        assertRefused(ceph.replaceAll("(?m)^(.{80})", "$1\n"), "cut off or wrapped");
        assertRefused(ceph.substring(ceph.indexOf('\n')), "include the line that starts with ID");
        assertRefused(
                SampleFormat.CEPH_DF_AND_TREE.of(FOUR_NODES).split("\\$", 2)[0], "add the output of 'ceph osd tree'");
        assertRefused(linstor.replace("tank", "\ntank"), "line 8: the row does not match LINSTOR's headings");
        assertRefused(ozone.substring(0, ozone.lastIndexOf("Ozone Available")), "usage of 3 of its 4 datanodes");
        assertThat(PastedInventory.read(ceph.substring(0, ceph.lastIndexOf("\n  3 ")))
                        .warnings())
                .anyMatch(warning -> warning.contains("no TOTAL line"))
                .anyMatch(warning -> warning.contains("rows may be missing: n3"));
        assertThat(PastedInventory.read(linstor.substring(0, linstor.indexOf("\u250A p \u250A n3")))
                        .warnings())
                .anyMatch(warning -> warning.contains("ends before the bottom line"));
    }

    @Test
    void shouldTreatALinstorPoolAsDownOnAnErrorOrADisconnectedNode() {
        final String text = SampleFormat.LINSTOR_ASCII_TABLE
                        .of(FOUR_NODES)
                        .replace("Ok | n0", "Error | n0")
                        .replace("Ok | n1", "Warning | n1")
                        .replace("Ok | n2", "Warning | n2")
                + "WARNING:\nDescription:\n    No active connection to satellite 'n1'\n";

        final Inventory inventory = PastedInventory.read(text);

        assertThat(inventory.disks())
                .map(Disk::state)
                .containsExactly(Disk.State.DOWN, Disk.State.DOWN, Disk.State.UP, Disk.State.UP);
        assertThat(inventory.warnings()).anyMatch(warning -> warning.endsWith("count as running: p on n2."));
    }

    @Test
    void shouldTreatADeadDatanodeAsDownUnlessInMaintenance() {
        final String ozone = SampleFormat.OZONE_TEXT.of(Cluster.of(1, 1_000, 400, -1));
        final String hdfs = SampleFormat.HDFS.of(Cluster.of(1, 1_000, 400, -1));

        assertThat(List.of(
                        ozone.replace("IN_SERVICE", "DECOMMISSIONING"),
                        ozone.replace("IN_SERVICE", "IN_MAINTENANCE"),
                        hdfs.replace("Normal", "Entering maintenance"),
                        hdfs.replace("Normal", "In maintenance")))
                .map(text -> PastedInventory.read(text).disks().getLast().state())
                .containsExactly(Disk.State.DOWN, Disk.State.MAINTENANCE, Disk.State.DOWN, Disk.State.MAINTENANCE);
    }

    @Test
    void shouldRefuseTooMuchInputWithoutReadingItAll(@TempDir final Path scratch) throws IOException {
        final AtomicLong charsRead = new AtomicLong();
        final Reader endless = new Reader() {
            @Override
            public int read(final char[] target, final int offset, final int length) {
                Arrays.fill(target, offset, offset + length, 'x');
                charsRead.addAndGet(length);
                return length;
            }

            @Override
            public void close() {}
        };
        assertThatThrownBy(() -> Inventories.read(List.of(Path.of("-")), endless, new Hints()))
                .hasMessageStartingWith("standard input: it is larger than 32 MiB");
        assertThat(charsRead.get()).isLessThan(33L << 20);

        // The first byte is invalid UTF-8, so reading the file before checking its size would give a different error.
        final Path huge = Files.write(scratch.resolve("huge"), new byte[] {(byte) 0xC0});
        try (RandomAccessFile sparse = new RandomAccessFile(huge.toFile(), "rw")) {
            sparse.setLength(100 << 20);
        }
        assertThatThrownBy(() -> Inventories.read(List.of(huge), Reader.nullReader(), new Hints()))
                .hasMessageContaining("larger than 32 MiB");
        assertRefused("x\n".repeat(1_000_001), "more than 1,000,000 lines");
    }

    private static void assertRefused(final String text, final String cause) {
        assertThatThrownBy(() -> PastedInventory.read(text))
                .isInstanceOf(ToolException.class)
                .hasMessageContaining(cause);
    }
}
