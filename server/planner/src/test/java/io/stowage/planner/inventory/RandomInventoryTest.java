package io.stowage.planner.inventory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import io.stowage.common.text.ToolException;
import io.stowage.planner.inventory.Cluster.Drive;
import java.io.IOException;
import java.io.Reader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Formats random clusters in each inventory format, applies typical copy-and-paste distortions, and checks that they
 * are parsed back correctly.
 */
class RandomInventoryTest {
    private static final int SEEDS = 25;
    private static final List<UnaryOperator<String>> VARIATIONS = List.of(
            text -> text.replaceAll("(?m)^ +", ""),
            text -> text.replaceAll(" +", " "),
            text -> text.replace("\n", "  \n\n"),
            text -> "[root@admin ~]# list-disks\n\u001B[33mWARNING: no keyring\u001B[0m\n" + text
                    + "[root@admin ~]# \n",
            text -> "```\n" + text + "```\n",
            text -> text.replaceAll("(?m)^", "    "),
            text -> text.replaceAll("(?m)^", "> "),
            text -> text.replace(' ', '\u00A0'),
            text -> text.replace("\n", "\r\n"));

    @TempDir
    private Path scratch;

    @ParameterizedTest
    @EnumSource
    void shouldReadBackTheCluster(final SampleFormat report) throws IOException {
        for (int seed = 0; seed < SEEDS; seed++) {
            final Random random = new Random(seed * 1_000_003L + report.name().hashCode());
            final Cluster cluster = Cluster.random(random, report.listsDisks() ? 5 : 1, report.listsDown());
            String text = report.of(cluster);
            for (final UnaryOperator<String> variation : VARIATIONS) {
                text = random.nextInt(3) == 0 ? variation.apply(text) : text;
            }
            final Path file = Files.writeString(
                    scratch.resolve("saved"),
                    text,
                    random.nextBoolean() ? StandardCharsets.UTF_8 : StandardCharsets.UTF_16);

            final Inventory read = Inventories.read(List.of(file), Reader.nullReader(), new Hints());

            final String description = "seed " + seed + ":\n" + text;
            assertThat(read.warnings()).as(description).noneMatch(warning -> warning.contains("rows may be missing"));
            assertThat(read.disks()).as(description).hasSameSizeAs(cluster.drives());
            for (final Drive drive : cluster.drives()) {
                assertSame(cluster, drive, read.disks().get(drive.id()), report, description);
            }
        }
    }

    private static void assertSame(
            final Cluster cluster,
            final Drive drive,
            final Disk disk,
            final SampleFormat report,
            final String description) {
        // Allow for rounding: Ceph's text has %USE with two decimals, and weights with five.
        final long size = drive.size() * Cluster.GIB;
        final long tolerance = report.name().startsWith("CEPH") ? size / 2_000 : 0;
        assertThat(disk.place().node()).as(description).isEqualTo(drive.node());
        assertThat(disk.place().rack().replace("/", "")).as(description).isEqualTo(drive.rack());
        assertThat(disk.state()).as(description).isEqualTo(drive.isDown() ? Disk.State.DOWN : Disk.State.UP);
        if (!drive.isDown() || report.listsDisks()) {
            assertThat(disk.capacityBytes()).as(description).isCloseTo(size, within(tolerance));
        }
        if (!drive.isDown()) {
            assertThat(disk.usedBytes()).as(description).isCloseTo(drive.used() * Cluster.GIB, within(tolerance));
            return;
        }
        // The estimate for a down drive is at least the running drives' mean: of their utilisation if its size is
        // known, otherwise of their used bytes.
        final long others = report.listsDisks()
                ? cluster.reported(Drive::size)
                : size * cluster.drives().stream().filter(one -> !one.isDown()).count();
        assertThat(disk.isEstimated()).as(description).isTrue();
        assertThat(disk.usedBytes())
                .as(description)
                .isGreaterThanOrEqualTo(
                        (long) ((double) cluster.reported(Drive::used) / others * size) - tolerance - 1);
    }

    /** The excluded formats have no totals. */
    @ParameterizedTest
    @EnumSource(
            mode = EnumSource.Mode.MATCH_NONE,
            names = {"LINSTOR.*", "OZONE_JSON"})
    void shouldNoticeThatADiskIsMissingFromTheTotals(final SampleFormat report) {
        final String text =
                report.of(Cluster.of(report.listsDisks() ? 2 : 1, 4_000, 1_000, 1_100, 1_200, 1_300, 1_400, 1_500));
        final String cut = text.replaceFirst("(?m)^( +3 .*\n|\\{\"id\":3,.*\n|.*sd3.*\n)", "")
                .replaceFirst("(?s)Name: 192.0.2.3.*?\n\n|(UU)?ID +: u3.*?\n\n| +DataNode n3 .*DataNode n3 [^\n]*", "")
                .replace("(6):", "(5):");
        assertThat(cut).isNotEqualTo(text);

        String message;
        try {
            message = String.join(" ", PastedInventory.read(cut).warnings());
        } catch (final ToolException refused) {
            message = String.valueOf(refused.getMessage());
        }

        assertThat(message).containsAnyOf("but the rows add up to", "save the whole output");
    }
}
