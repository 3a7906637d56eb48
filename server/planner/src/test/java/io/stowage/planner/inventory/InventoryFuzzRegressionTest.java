package io.stowage.planner.inventory;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.faults.FuzzCorpus;
import io.stowage.faults.FuzzMutations;
import java.io.IOException;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Runs {@link FuzzedInventories} on its corpus with the earlier findings, and on seeded mutations of its seeds. */
@Timeout(300)
@Tag("slow")
class InventoryFuzzRegressionTest {
    @Test
    void shouldHaveValidSeedsForEveryReader() throws IOException {
        assertThat(FuzzedInventories.corpus().stream()
                        .map(FuzzedInventories::read)
                        .map(inventory -> inventory == null ? "refused" : inventory.system())
                        .collect(Collectors.toSet()))
                .containsExactlyInAnyOrder("Ceph", "Ozone", "LINSTOR", "HDFS", "SeaweedFS", "CSV");
    }

    @Test
    void shouldReadOrRefuseEarlierFindings() throws IOException {
        FuzzMutations.run(FuzzCorpus.of(FuzzedInventories.class), 0, FuzzedInventories::fuzzerTestOneInput);
    }

    /** The findings are not mutated, because some describe so many disks that each run takes long. */
    @Test
    void shouldReadOrRefuseAnyFiles() throws IOException {
        FuzzMutations.run(FuzzedInventories.corpus(), FuzzMutations.COUNT / 4, FuzzedInventories::fuzzerTestOneInput);
    }
}
