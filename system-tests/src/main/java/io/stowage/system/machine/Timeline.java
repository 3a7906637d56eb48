package io.stowage.system.machine;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;

/** The clock, the event log and the violations of one run of the fault suite. Thread-safe. */
public final class Timeline {
    private static final long POLL_INTERVAL_MS = 250;

    private final long originNs = System.nanoTime();
    private final List<String> violations = new CopyOnWriteArrayList<>();
    private final Path file;

    public Timeline(final Path file) {
        this.file = file;
    }

    public long nowNs() {
        return System.nanoTime() - originNs;
    }

    /**
     * Logs an event with the seconds since the start of the run, which the history uses, and the time of day, which the
     * members' logs use.
     */
    public synchronized void log(final String event) {
        final String line =
                String.format(Locale.ROOT, "%8.3f %tT.%<tL %s%n", nowNs() / 1e9, System.currentTimeMillis(), event);
        System.out.print(line);
        Shell.append(file, line);
    }

    public void violation(final String text) {
        violations.add(text);
        log("VIOLATION: " + text);
    }

    public boolean hasViolations() {
        return !violations.isEmpty();
    }

    /** Polls the condition, and returns whether it became true within the limit. */
    public static boolean await(final Duration limit, final BooleanSupplier condition) {
        final long startNs = System.nanoTime();
        while (!condition.getAsBoolean()) {
            if (System.nanoTime() - startNs > limit.toNanos()) {
                return false;
            }
            sleep(POLL_INTERVAL_MS);
        }
        return true;
    }

    public static void sleep(final long durationMs) {
        try {
            Thread.sleep(durationMs);
        } catch (final InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(interrupted);
        }
    }
}
