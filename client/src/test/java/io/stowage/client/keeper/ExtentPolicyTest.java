package io.stowage.client.keeper;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class ExtentPolicyTest {
    private static final ExtentPolicy PLAIN = ExtentPolicy.of(ExtentKind.replicas(0, 1, 3));

    @Test
    void shouldKeepStrictSpreadInItsCopies() {
        final ExtentPolicy strict = PLAIN.strictSpread(true).preferZone(7).attachedTo(4);

        assertThat(strict.hasStrictSpread()).isTrue();
        assertThat(strict).isNotEqualTo(PLAIN.preferZone(7).attachedTo(4));
        assertThat(strict.strictSpread(false)).isEqualTo(PLAIN.preferZone(7).attachedTo(4));
        assertThat(strict).isEqualTo(new ExtentPolicy(4, 7, null, PLAIN.capacity(), true));
    }
}
