package io.stowage.system.blockstore;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;

/**
 * Records the estimated completion ranges of a balance or drain, and checks them against the actual completion time.
 * Times are in milliseconds since this object was created.
 */
final class Forecasts {
    private static final int FROM_PERCENT = 10;

    private record Forecast(long atMs, long percent, long soonestMs, long latestMs) {}

    private final String operation;
    private final long startNs = System.nanoTime();
    private final List<Forecast> shown = new ArrayList<>();
    private long lastRunningMs;

    Forecasts(final String operation) {
        this.operation = operation;
    }

    long nowMs() {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNs);
    }

    /**
     * Notes that the operation was still running at {@code queriedAtMs}. From 10 % progress on, also keeps the just
     * received estimate of the remaining time, for {@link #end} to check. A {@code latestInMs} of 0 means that there is
     * no estimate.
     */
    void add(final long queriedAtMs, final long percent, final long soonestInMs, final long latestInMs) {
        lastRunningMs = queriedAtMs;
        if (percent >= FROM_PERCENT) {
            shown.add(new Forecast(
                    queriedAtMs, percent, queriedAtMs + soonestInMs, latestInMs == 0 ? -1 : nowMs() + latestInMs));
        }
    }

    /**
     * Returns the estimated completion ranges that missed the actual end, and prints one for each 10 % of progress.
     * Fails unless more than ten were recorded. Call it as soon as a reply shows completion: the operation finished
     * between the previous query and now.
     */
    List<String> end() {
        final long endMs = nowMs();
        final List<Forecast> ranges =
                shown.stream().filter(each -> each.latestMs >= 0).toList();
        assertThat(ranges).as("ranges shown of the %s", operation).hasSizeGreaterThan(10);
        long tenth = 0;
        for (final Forecast each : ranges) {
            if (each.percent / 10 > tenth) {
                tenth = each.percent / 10;
                System.out.println(text(each));
            }
        }
        final List<String> wrong = ranges.stream()
                .filter(each -> endMs < each.soonestMs || lastRunningMs > each.latestMs)
                .map(this::text)
                .toList();
        System.out.printf(
                Locale.ROOT,
                "%s ended at %.1f s: inside %d of %d ranges; %d answers had none%n",
                operation,
                endMs / 1e3,
                ranges.size() - wrong.size(),
                ranges.size(),
                shown.size() - ranges.size());
        return wrong;
    }

    private String text(final Forecast each) {
        return String.format(
                Locale.ROOT,
                "%s at %.1f s, %d %%: ends between %.1f and %.1f s",
                operation,
                each.atMs / 1e3,
                each.percent,
                each.soonestMs / 1e3,
                each.latestMs / 1e3);
    }
}
