package io.stowage.client.keeper;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import org.junit.jupiter.api.Test;

class ExtentPolicyTest {
    private static final ExtentPolicy PLAIN = ExtentPolicy.of(ExtentKind.replicas(0, 1, 3));

    @Test
    void shouldKeepStrictSpreadInItsCopies() {
        final ExtentPolicy strict = PLAIN.strictSpread(true).preferZone(7).attachedTo(4);

        assertThat(strict.hasStrictSpread()).isTrue();
        assertThat(strict).isNotEqualTo(PLAIN.preferZone(7).attachedTo(4));
        assertThat(strict.strictSpread(false)).isEqualTo(PLAIN.preferZone(7).attachedTo(4));
        assertThat(strict.toString()).contains("preferredZone=7,", "strictSpread");
    }

    @Test
    void shouldMatchTheRecordPatternOfReleasedPrograms() {
        final Object policy = PLAIN.preferZone(7).strictSpread(true);

        assertThat(policy instanceof ExtentPolicy(int node, int zone, ExtentKind fast, ExtentKind cold)
                        && node == 0
                        && zone == 7
                        && fast == null
                        && cold != null)
                .isTrue();
    }

    @Test
    void shouldNotMistakeAnInvalidZoneForStrictSpread() {
        assertThat(PLAIN.preferZone(-1).hasStrictSpread()).isFalse();
        assertThat(PLAIN.preferZone(-1).preferredZone()).isEqualTo(-1);
        assertThatIllegalArgumentException()
                .isThrownBy(() -> PLAIN.strictSpread(true).preferZone(-1))
                .withMessageContaining("no zone has the id -1");
    }
}
