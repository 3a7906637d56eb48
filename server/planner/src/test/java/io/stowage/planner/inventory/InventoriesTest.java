package io.stowage.planner.inventory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stowage.common.text.ToolException;
import java.io.IOException;
import java.io.Reader;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

class InventoriesTest {
    private static final Path EXAMPLES = Path.of("src/test/resources/inventories");
    private static final long TB = 1_000_000_000_000L;

    @TempDir
    private Path scratch;

    private int fileCount;

    @ParameterizedTest
    @CsvSource({
        "ceph-osd-df-tree.json, Ceph",
        "ceph-osd-tree.json, Ceph",
        "hdfs-dfsadmin-report.txt, HDFS",
        "linstor-storage-pool-list.json, LINSTOR",
        "ozone-datanode-list.json, Ozone",
        "ozone-usageinfo.json, Ozone",
        "servers.csv, CSV",
        "weed-volume-list.txt, SeaweedFS"
    })
    void shouldParseEachExampleDespiteEncodingAndShellNoise(final String name, final String system) throws IOException {
        final JsonNode expected = new JsonMapper().readTree(example(name.replaceFirst("\\.\\w+$", ".answer.json")));
        final Inventory inventory = Inventories.read(List.of(EXAMPLES.resolve(name)), Reader.nullReader(), new Hints());

        assertThat(inventory.system()).isEqualTo(system);
        assertThat(inventory.nodes()).hasSize(expected.get("nodeCount").intValue());
        assertThat(inventory.disks()).hasSize(expected.get("diskCount").intValue());
        assertThat(inventory.capacityBytes()).isEqualTo(expected.get("bytes").longValue());
        assertThat(inventory.usedBytes()).isEqualTo(expected.get("usedBytes").longValue());
        for (final JsonNode node : expected.get("nodes")) {
            final Place place =
                    new Place(Fields.text(node, "name"), Fields.text(node, "rack"), Fields.text(node, "zone"));
            assertThat(inventory.disks().stream()
                            .filter(disk -> disk.place().equals(place))
                            .map(disk -> disk.capacityBytes() + " " + Math.max(0, disk.usedBytes()) + ' '
                                    + disk.isEstimated()))
                    .containsExactlyElementsOf(node.get("disks")
                            .valueStream()
                            .map(disk -> disk.get("bytes") + " " + Math.max(0, Fields.scaled(disk, 1, "usedBytes"))
                                    + ' ' + disk.has("estimated"))
                            .toList());
        }

        final String text = example(name).replace("\uFEFF", "");
        final String session =
                "[root@admin ~]# list-disks\n\u001B[33m[WARN] {no} keyring\u001B[0m\n" + text + "\n[root@admin ~]# \n";
        for (final Path saved : List.of(
                file("\uFEFF" + text.replace("\r\n", "\n").replace("\n", "\r\n"), StandardCharsets.UTF_16LE),
                file(session, StandardCharsets.UTF_8))) {
            assertThat(Inventories.read(List.of(saved), Reader.nullReader(), new Hints())
                            .disks())
                    .isEqualTo(inventory.disks());
        }
        assertThat(read(text, text).disks()).as("named twice").isEqualTo(inventory.disks());
    }

    @Test
    void shouldCountADeadDatanodeOfWhichOzoneReportsNoSize() throws IOException {
        final String plain = """
                [{"datanodeDetails":{"uuid":"9","hostName":"gone","ipAddress":"192.0.2.9"},"opState":"IN_SERVICE","healthState":"DEAD"}]""";

        assertThat(read(plain, example("ozone-datanode-list.json")).disks())
                .filteredOn(disk -> disk.state() == Disk.State.DOWN && disk.usedBytes() > 0)
                .map(Disk::title)
                .containsExactly("gone");
        assertRefused("--most-used", plain);
    }

    @Test
    void shouldCountARepeatedHdfsDatanodeOnce() throws IOException {
        final String block = """
                Name: 192.0.2.1:9866 (a)
                Hostname: a
                Rack: /dc1/r1
                Decommission Status : Decommission in progress
                Configured Capacity: 1000 (1 KB)
                DFS Used: 300 (300 B)
                Non DFS Used: 100 (100 B)
                """;

        assertThat(read("Safe mode is ON\nLive datanodes (1):\n" + block + "Decommissioning datanodes (1):\n" + block)
                        .disks())
                .containsExactly(new Disk(
                        "192.0.2.1:9866", new Place("a", "/dc1/r1", "/dc1"), "", 900, 300, Disk.State.DRAINING, false));
        assertRefused("announces 2 datanodes and lists 1", "Live datanodes (2):\n" + block);
    }

    @Test
    void shouldReadTheNewerSeaweedFormat() throws IOException {
        final String list = """
                Topology volumeSizeLimit:1 MB hdd(volume:1/6 active:1 free:-1 remote:0)
                  DataCenter dc hdd(volume:1/6 active:1 free:5 remote:0)
                    Rack r hdd(volume:1/6 active:1 free:5 remote:0)
                      DataNode h:8080 hdd(volume:1/2 active:1 free:1 remote:0)
                        Disk hdd(volume:1/2 active:1 free:-1 remote:0) id:0
                          volume Id:1, Size:8, ReplicaPlacement:011, Collection:test
                        Disk hdd {Size:8 FileCount:0}
                      DataNode h:8080 {Size:8 FileCount:0}
                      DataNode h:8081 hdd(volume:0/4 active:0 free:4 remote:0)
                        Disk hdd(volume:0/4 active:0 free:4 remote:0) id:0
                """;

        final Inventory inventory = read(list + "Disk hdd {Size:0 FileCount:0}");

        assertThat(inventory.nodes()).containsExactly(new Place("h", "r", "dc"));
        assertThat(inventory.capacityBytes())
                .as("no slot is free on the first server")
                .isEqualTo(5 << 20);
        assertThat(inventory.usedBytes()).isEqualTo(8);
        assertThat(inventory.redundancy()).isEqualTo(new Redundancy(1, 3));
        assertRefused("it ends within", list);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "sep=;\nOur servers;;\n\n NODE ; Disks ;Disk Size (TB);Used (%)\n a ; 2 ; 1,92 ; 50 \nTotal;2;3,84;50",
                "host\tdisk\tsize_gb\tfree_gb\na\tsda\t1 920\t960\n\tsdb\t1920\t960\nA\tSDA\t1920\t960",
                "\"node\",\"size\",\"used\",\"note\"\n\"a\",\"1,92 To\",\"50 %\",\"two\nlines, \"\"quoted\"\"\"\na,1.92e12 B,960GB,",
                "node,disks,disk size,used \uFF08%\uFF09\n,,GB,\na,2,1920,50",
                "node;disks;disk size;used\na;2;1.920 GB;1,92 TB\na;2;1.920 GB;1,92 TB"
            })
    void shouldReadCommonTableLayouts(final String table) throws IOException {
        assertHalfFull(read(table));
    }

    @Test
    void shouldSayWhyAFileCannotBeRead() throws IOException {
        final String ceph = example("ceph-osd-tree.json");

        assertRefused("it is empty", " \n");
        assertRefused(
                "line 2: the JSON is cut off",
                "$ ceph\n" + ceph.replace("\n", "").substring(0, 500));
        assertRefused("lists no disks", "{\"fsid\":1}");
        assertRefused("lists no disks", "[]");
        assertRefused("line 2: the row does not match Ceph's headings", "ID  CLASS  WEIGHT   REWEIGHT  SIZE\n-1  1.0");
        assertRefused("is read as Ceph, and", ceph, example("servers.csv"));
        assertRefused("line 2: it has more cells", "node,size\na,1,92 TB");
        assertRefused("line 2: a quote", "node,size\n\"a,1 TB\nb,1 TB");
        assertRefused("line 3: '2 TB' under 'size' belongs to no node", "node,size,used\na,2 TB,1 TB\n,2 TB,1 TB");
        assertRefused("is more than the", "node,size,used\na,1 TB,101%");
        assertRefused("more than 1 EiB", "node,size\na,4000 PB");
        assertRefused("more than 100,000 disks", "node,disks,disk size\na,100001,1 GB");
        assertRefused("larger than 32 MiB", " ".repeat((32 << 20) + 1));
        assertThatThrownBy(() -> Inventories.read(
                        List.of(file(example("servers.csv").substring(1), StandardCharsets.ISO_8859_1)),
                        Reader.nullReader(),
                        new Hints()))
                .hasMessageContaining("it is not UTF-8 text; save it as UTF-8");
    }

    private static void assertHalfFull(final Inventory inventory) {
        assertThat(inventory.nodes()).hasSize(1);
        assertThat(inventory.disks()).map(Disk::capacityBytes).containsExactly(192 * TB / 100, 192 * TB / 100);
        assertThat(inventory.disks()).map(Disk::usedBytes).containsExactly(96 * TB / 100, 96 * TB / 100);
    }

    private void assertRefused(final String cause, final String... texts) {
        assertThatThrownBy(() -> read(texts)).isInstanceOf(ToolException.class).hasMessageContaining(cause);
    }

    private Inventory read(final String... texts) throws IOException {
        final List<Path> files = new ArrayList<>();
        for (final String text : texts) {
            files.add(file(text, StandardCharsets.UTF_8));
        }
        return Inventories.read(files, Reader.nullReader(), new Hints());
    }

    private Path file(final String text, final Charset charset) throws IOException {
        return Files.writeString(scratch.resolve("file-" + ++fileCount), text, charset);
    }

    private static String example(final String name) throws IOException {
        return Files.readString(EXAMPLES.resolve(name));
    }
}
