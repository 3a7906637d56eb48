package io.stowage.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class NearestNameTest {
    private static final List<String> KNOWN = List.of("rack", "zone");

    @Test
    void shouldSuggestTheNearestNameForATypo() {
        assertThat(NearestName.of("zoen", KNOWN)).isEqualTo("zone");
        assertThat(NearestName.near("rak", KNOWN)).isEqualTo("rack");
    }

    @Test
    void shouldReadOnlyTheStartOfAHugeName() {
        final String huge = "rac" + "x".repeat(100_000) + "zone";

        assertThat(NearestName.of(huge, KNOWN)).isEqualTo("rack");
        assertThat(NearestName.near(huge, KNOWN)).isEmpty();
    }
}
