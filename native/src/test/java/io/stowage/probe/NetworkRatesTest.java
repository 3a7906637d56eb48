package io.stowage.probe;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.probe.NetworkCardReport.State;
import io.stowage.probe.NetworkRates.Rate;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Tests the rate calculation, including counters that wrap around or are reset. */
final class NetworkRatesTest {
    private static final long TEN_SECONDS_NS = TimeUnit.SECONDS.toNanos(10);
    private static final long WRAP_32_BIT = 1L << 32;

    @Test
    void shouldCountAllErrorsSinceAResetThoughTheyExceedTheEarlierOnes() {
        assertThat(rate(new NetworkTraffic(9_000, 7_000, 50, 20), new NetworkTraffic(600, 10, 80, 20)))
                .isEqualTo(new Rate(60, 1, 8, 2));
    }

    @Test
    void shouldNotCountOldErrorsAgainWhenBytesAndPacketsWrapTogether() {
        assertThat(rate(
                                new NetworkTraffic(WRAP_32_BIT - 400, WRAP_32_BIT - 10, 50, 0),
                                new NetworkTraffic(600, 10, 50, 0))
                        .errors())
                .isZero();
    }

    @Test
    void shouldDivideByTheTime() {
        assertThat(rate(new NetworkTraffic(1_000, 100, 10, 1), new NetworkTraffic(21_000, 300, 15, 1)))
                .isEqualTo(new Rate(2_000, 20, 0.5, 0));
    }

    @Test
    void shouldHandle32BitCounterWraparound() {
        assertThat(rate(new NetworkTraffic(WRAP_32_BIT - 400, 100, 0, 0), new NetworkTraffic(600, 200, 0, 0)))
                .isEqualTo(new Rate(100, 10, 0, 0));
    }

    @Test
    void shouldCountFromZeroAfterCounterReset() {
        assertThat(rate(new NetworkTraffic(WRAP_32_BIT - 400, 7_000, 50, 60), new NetworkTraffic(600, 10, 0, 20)))
                .isEqualTo(new Rate(60, 1, 0, 2));
    }

    @Test
    void shouldNotMistakeResetOfSmallCounterForWraparound() {
        // A driver that resets only its error counter.
        assertThat(rate(new NetworkTraffic(1_000, 100, 50, 0), new NetworkTraffic(1_000, 100, 20, 0)))
                .isEqualTo(new Rate(0, 0, 2, 0));
    }

    @Test
    void shouldNeedTimeBetweenTheReadings() {
        final NetworkCardReport card = card(new NetworkTraffic(0, 0, 0, 0));

        assertThat(NetworkRates.between(card, card, 0))
                .isEqualTo(Reading.unavailable("eth0: no time between the readings"));
    }

    private static Rate rate(final NetworkTraffic earlier, final NetworkTraffic later) {
        final NetworkRates rates = NetworkRates.between(card(earlier), card(later), TEN_SECONDS_NS)
                .toOptional()
                .orElseThrow();
        assertThat(rates.sent()).isEqualTo(rates.received());
        return rates.received();
    }

    private static NetworkCardReport card(final NetworkTraffic both) {
        final Reading<String> none = Reading.unavailable("none");
        return new NetworkCardReport(
                "eth0",
                2,
                NetworkCardReport.HARDWARE,
                State.UP,
                1500,
                none,
                List.of(),
                none,
                Reading.unavailable("none"),
                List.of(),
                none,
                Reading.unavailable("none"),
                Reading.unavailable("none"),
                none,
                both,
                both);
    }
}
