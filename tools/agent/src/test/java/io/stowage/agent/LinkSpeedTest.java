package io.stowage.agent;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks that a network link counts as slow below half of the highest speed seen on it. */
class LinkSpeedTest {
    @Test
    void shouldCountALinkThatWentDownAsSlow() {
        final LinkSpeed link = new LinkSpeed();
        assertThat(link.updateState(false)).isFalse();
        link.updateState(true);

        link.updateState(false);
        assertThat(link.isSlow()).isTrue();

        link.updateState(true);
        assertThat(link.isSlow()).isFalse();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            a bond loses one of two cards    | 50 25    | false
            a bond loses one of four         | 100 75   | false
            a bond loses three of four       | 100 50 25 | true
            a card falls back                | 25 10    | true
            and recovers                     | 25 1 25  | false
            the speed is not known any more  | 25 0     | false
            a slow link reports no speed     | 25 1 0   | true
            it never was faster              | 1 1      | false
            """)
    void shouldCompareWithTheHighestSpeedSeen(final String what, final String gigabits, final boolean isSlow) {
        final LinkSpeed link = new LinkSpeed();
        for (final String speed : gigabits.split(" ", -1)) {
            link.update(Long.parseLong(speed) * 1_000_000_000);
        }

        assertThat(link.isSlow()).as(what).isEqualTo(isSlow);
    }
}
