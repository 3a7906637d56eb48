package io.stowage.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.codecs.CreatePoolEncoder;
import io.stowage.codecs.Reason;
import io.stowage.codecs.ResultCode;
import io.stowage.engine.state.FeatureLevel;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Tests that topology names must be printable, and that names which look alike cannot denote different failure domains.
 */
class LocationNamesTest {
    private EngineFixture fixture = new EngineFixture();

    @AfterEach
    void close() {
        fixture.close();
    }

    @ParameterizedTest
    @CsvSource({"4, OK", "5, MALFORMED"})
    void shouldRefuseAPoolNameOfSpacesOnly(final int level, final ResultCode result) {
        try (EngineFixture at = new EngineFixture(level)) {
            assertThat(at.local.submit(at.local
                            .begin(new CreatePoolEncoder(), at.operator())
                            .name("  ")
                            .encodedLength()))
                    .isEqualTo(result);
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "r\u001B[2J",
                "r\u009B2J",
                "r\n",
                "r\u007F",
                "r\u202E1",
                "r\u200B1",
                "r\u2066",
                "r\uFEFF",
                "r\u2028",
                "r\u00AD"
            })
    void shouldRefuseControlAndInvisibleCharacters(final String rack) {
        assertThat(fixture.registerNode("10.0.0.1", "n1", "z1", rack)).isEqualTo(ResultCode.MALFORMED);
    }

    @ParameterizedTest
    @ValueSource(strings = {"Zürich", "東京", "r-1/2 (left)", "Łódź №7", "\uD83C\uDFE0"})
    void shouldAcceptAnyAlphabet(final String rack) {
        assertThat(fixture.registerNode("10.0.0.1", "n1", "z1", rack)).isEqualTo(ResultCode.OK);
    }

    @Test
    void shouldNotCreateRacksWithSimilarNames() {
        assertThat(fixture.registerNode("10.0.0.1", "n1", "z1", "rack1")).isEqualTo(ResultCode.OK);
        assertThat(fixture.registerNode("10.0.0.2", "n2", "z1", " rack1\u00A0")).isEqualTo(ResultCode.OK);
        assertThat(fixture.status().racks()).isEqualTo(1);

        assertThat(fixture.registerNode("10.0.0.3", "n3", "z1", "Rack 1")).isEqualTo(ResultCode.CONFLICT);
        assertThat(fixture.reason()).isEqualTo(Reason.SIMILAR_NAME);
        // A similar name is allowed in another zone.
        assertThat(fixture.registerNode("10.0.0.3", "n3", "z2", "Rack 1")).isEqualTo(ResultCode.OK);
    }

    @Test
    void shouldStillMatchALevel1RackNameWithATrailingSpace() {
        fixture.close();
        fixture = new EngineFixture(FeatureLevel.V0_1);
        assertThat(fixture.registerNode("10.0.0.1", "n1", "z1", "rack1 ")).isEqualTo(ResultCode.OK);
        fixture.raiseLevel(FeatureLevel.V0_2);

        assertThat(fixture.registerNode("10.0.0.2", "n2", "z1", "rack1")).isEqualTo(ResultCode.OK);

        assertThat(fixture.status().racks()).isEqualTo(1);
        assertThat(fixture.registerNode("10.0.0.1", "n1", "z1", "rack1 ")).isEqualTo(ResultCode.OK);
    }
}
