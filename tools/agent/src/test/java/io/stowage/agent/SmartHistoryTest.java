package io.stowage.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.stowage.probe.DiskHealth;
import io.stowage.probe.DiskHealthReport;
import io.stowage.probe.Reading;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/**
 * Tests which disk of an array is reported as the worst. Each call of {@code read} advances the clock by a minute, and
 * returns that disk's name and media error count.
 */
class SmartHistoryTest {
    private final SmartHistory history = new SmartHistory();
    private long nowNs;

    @Test
    void shouldReportTheDiskOfAnArrayWhoseErrorsAreNew() {
        assertThat(read(ata("sda", 900), ata("sdb", 2))).isEqualTo("sda 900");

        assertThat(read(ata("sda", 900), ata("sdb", 10))).isEqualTo("sdb 2");
        assertThat(read(ata("sda", 900), ata("sdb", 10))).isEqualTo("sdb 10");

        nowNs += TimeUnit.DAYS.toNanos(1);
        assertThat(read(ata("sda", 900), ata("sdb", 10))).isEqualTo("sda 900");
    }

    @Test
    void shouldKeepAFailingDiskThatNoLongerAnswersUntilItHasLeftTheArray() {
        assertThat(read(ata("sda", 900), disk("sdb", Reading.measured(2L), true)))
                .isEqualTo("sdb 2");

        assertThat(read(ata("sda", 900), disk("sdb", Reading.unavailable("checksum"), true)))
                .isEqualTo("sdb 2");
        assertThat(read(ata("sda", 900), new DiskHealth("sdb", Reading.unavailable("no answer"))))
                .isEqualTo("sdb 2");
        assertThat(read(ata("sda", 900), ata("sdc", 0))).isEqualTo("sda 900");
    }

    @Test
    void shouldReportOnePendingSectorOnlyIfItPersists() {
        for (int i = 0; i < 100; i++) {
            assertThat(read(ata("sda", i % 2))).isEqualTo("sda 0");
        }

        nowNs += SmartHistory.PENDING_NS;
        assertThat(read(ata("sda", 1))).isEqualTo("sda 1");
        assertThat(read(ata("sda", 3))).isEqualTo("sda 3");
    }

    private String read(final DiskHealth... disks) {
        nowNs += TimeUnit.MINUTES.toNanos(1);
        final SmartHistory.Smart worst = history.worst(List.of(disks), nowNs).orElseThrow();
        return worst.report().device() + " " + worst.mediaErrors();
    }

    private static DiskHealth ata(final String name, final long errors) {
        return disk(name, Reading.measured(errors), false);
    }

    private static DiskHealth disk(final String name, final Reading<Long> errors, final boolean isFailing) {
        final Reading<Integer> none = Reading.unavailable("none");
        return new DiskHealth(
                name,
                Reading.measured(
                        new DiskHealthReport(name, "", name, none, none, none, errors, none, none, isFailing)));
    }
}
