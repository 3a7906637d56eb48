package io.stowage.bench.latency;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class PollMeterTest {
    private long cpuNs;
    private long wallNs;
    private final PollMeter meter = new PollMeter(() -> cpuNs, () -> wallNs);

    @Test
    void shouldTellWorkFromWaitingInEachPeriod() {
        poll(7, 0);
        poll(2, 40);
        assertThat(meter.take()).isEqualTo(new LatencyReport.LongestPoll(7, 42));

        cpuNs += 100;
        wallNs += 100;
        poll(1, 2);
        assertThat(meter.take()).isEqualTo(new LatencyReport.LongestPoll(1, 3));
    }

    private void poll(final long workNs, final long waitNs) {
        meter.time(() -> {
            cpuNs += workNs;
            wallNs += workNs + waitNs;
            return 1;
        });
    }
}
