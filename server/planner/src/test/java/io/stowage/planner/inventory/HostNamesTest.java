package io.stowage.planner.inventory;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HostNamesTest {
    private static final String HDFS = """
            Name: ADDRESS:PORT
            Hostname: HOST
            Configured Capacity: 1073741824 (1 GB)
            DFS Used: 0 (0 B)
            Non DFS Used: 0 (0 B)
            DFS Remaining: 1073741824 (1 GB)
            """;
    private static final String OZONE = """
            UUID: PORT
            IP Address: ADDRESS
            Hostname: HOST
            Capacity: 1073741824 B (1 GB)
            Ozone Used: 0 B (0 B)
            Remaining: 1073741824 B (1 GB)
            """;

    @ParameterizedTest
    @CsvSource({
        "localhost,             192.0.2.1, 192.0.2.2, 2, false",
        "LOCALHOST.localdomain, 192.0.2.1, 192.0.2.2, 2, false",
        "localhost,             127.0.0.1, 127.0.0.2, 1, false",
        "debian,                192.0.2.1, 192.0.2.1, 1, false",
        "debian,                192.0.2.1, 192.0.2.2, 1, true"
    })
    void shouldNeverMergeMachinesSilently(
            final String host, final String first, final String second, final int nodes, final boolean warns) {
        for (final String format : List.of(HDFS, OZONE)) {
            final String block = format.replace("HOST", host);
            final Inventory inventory =
                    PastedInventory.read(block.replace("ADDRESS", first).replace("PORT", "1")
                            + block.replace("ADDRESS", second).replace("PORT", "2"));

            assertThat(inventory.disks()).hasSize(2);
            assertThat(inventory.disks().stream()
                            .map(disk -> disk.place().node())
                            .distinct())
                    .hasSize(nodes);
            assertThat(inventory.warnings().toString().contains("share a host name"))
                    .isEqualTo(warns);
        }
    }
}
