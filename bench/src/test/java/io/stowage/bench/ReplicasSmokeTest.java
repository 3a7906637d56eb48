package io.stowage.bench;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** The benchmark itself fails if a request fails. It connects with the client directories of {@code stowage init}. */
@Tag("long")
class ReplicasSmokeTest {
    @Test
    void shouldMeasureEachWorkloadAndItsBaseline(@TempDir final Path directory) {
        final JsonNode rows = Program.run("bench", "replicas", "--quick", "--json", "--directory", directory.toString())
                .json()
                .get("rows");

        assertThat(rows)
                .hasSize(3)
                .allMatch(row -> row.get("perSecond").asDouble() > 0
                        && row.get("baselinePerSecond").asDouble() > 0);
        assertThat(directory).isEmptyDirectory();
    }
}
