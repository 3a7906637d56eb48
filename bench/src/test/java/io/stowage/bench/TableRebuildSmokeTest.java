package io.stowage.bench;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/** The benchmark itself fails if an extent is rebuilt wrongly. */
@Tag("slow")
class TableRebuildSmokeTest {
    @Test
    void shouldRebuildBothTables() {
        final JsonNode rows = Program.run("bench", "table-rebuild", "--quick", "--json")
                .json()
                .get("rows");

        assertThat(rows.get(1).get("extents").asInt()).isEqualTo(1_000);
        assertThat(rows.get(1).get("medianMs").asDouble()).isPositive();
    }
}
