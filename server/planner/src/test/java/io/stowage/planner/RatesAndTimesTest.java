package io.stowage.planner;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Tests how the planner parses copy rates and rounds durations. */
class RatesAndTimesTest {

    @Test
    void shouldReadRates() {
        assertThat(List.of(
                        "125MB/s",
                        "1 Gbit/s",
                        "1Gbps",
                        "125MBps",
                        "7.5 GB per minute",
                        "450GB an hour",
                        "10,8 TB daily"))
                .allMatch(text -> Rate.parse(text).bytesIn(1) == 125_000_000);
    }

    @Test
    void shouldRoundADurationToTheNearestMinute() {
        assertThat(LongStream.of(14, 61, 100).mapToObj(OutcomeText::approximateDuration))
                .containsExactly("less than a minute", "about 1 minute", "about 2 minutes");
    }
}
