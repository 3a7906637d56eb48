package io.stowage.agent;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Computes a block device's I/O rates from successive samples of the kernel's counters
 * ({@code Documentation/block/stat.rst}).
 */
final class DiskActivity {
    private static final int SECTOR_BYTES = 512;
    private static final int READS = 0;
    private static final int READ_SECTORS = 2;
    private static final int WRITES = 4;
    private static final int WRITTEN_SECTORS = 6;
    private static final int IN_FLIGHT = 8;
    private static final Pattern SPACES = Pattern.compile("\\s+");
    private static final double NS_PER_SECOND = 1e9;

    /**
     * Rates per second up to these thresholds are reported as 0, so that the agent's own reads or a log file do not
     * count as load.
     */
    private static final long FEW_REQUESTS = 8;

    private static final long FEW_SECTORS = 512;

    private long[] counters = new long[0];
    private long sampledNs;
    private final long[] perSecond = new long[WRITTEN_SECTORS + 1];

    /** I/O rates, per second. */
    record Load(long reads, long writes, long readBytes, long writtenBytes) {}

    /** What the device did between two samples. {@code isStuck} means that it had requests, and completed none. */
    record Progress(Optional<Load> load, boolean hasRead, boolean hasWritten, boolean isStuck) {
        static final Progress UNKNOWN = new Progress(Optional.empty(), false, false, false);
    }

    DiskActivity() {}

    /** Like {@link #sample}, but also returns whether the device completes requests. */
    Progress progress(final Path stat, final int sharers, final long nowNs) {
        final long[] before = counters;
        final Optional<Load> load = sample(stat, sharers, nowNs);
        if (load.isEmpty() || counters.length <= IN_FLIGHT) {
            return Progress.UNKNOWN;
        }
        final boolean hasRead = counters[READS] != before[READS];
        final boolean hasWritten = counters[WRITES] != before[WRITES];
        return new Progress(load, hasRead, hasWritten, counters[IN_FLIGHT] > 0 && !hasRead && !hasWritten);
    }

    /** Returns the path of the sysfs counters for a {@code major:minor} device number. */
    static Path countersOf(final String deviceNumber) {
        return Path.of("/sys/dev/block", deviceNumber, "stat");
    }

    /**
     * Reads the counters, and returns one chunk's load since the last call. It is not known at the first call, or without counters, as on a network file system.
     *
     * @param sharers the chunks on the device. Each gets an equal share, so that sums count the device once.
     */
    Optional<Load> sample(final Path stat, final int sharers, final long nowNs) {
        final long[] current = read(stat);
        final boolean isKnown = current.length > WRITTEN_SECTORS && counters.length == current.length;
        if (isKnown && nowNs > sampledNs) {
            final double seconds = (nowNs - sampledNs) / NS_PER_SECOND;
            for (int i = 0; i <= WRITTEN_SECTORS; i++) {
                final long rate = Math.round(Math.max(0, current[i] - counters[i]) / seconds);
                perSecond[i] =
                        withHysteresis(perSecond[i], rate, i == READS || i == WRITES ? FEW_REQUESTS : FEW_SECTORS);
            }
        }
        counters = current;
        sampledNs = nowNs;
        return isKnown
                ? Optional.of(new Load(
                        perSecond[READS] / sharers,
                        perSecond[WRITES] / sharers,
                        perSecond[READ_SECTORS] * SECTOR_BYTES / sharers,
                        perSecond[WRITTEN_SECTORS] * SECTOR_BYTES / sharers))
                : Optional.empty();
    }

    /**
     * Returns the I/O rate to report: 0 if {@code rate} is at most {@code idleThreshold}; else the previously
     * {@code reported} rate if {@code rate} is within 25 % of it; else {@code rate}. Rates are kept stable because
     * every changed keepalive is written to the server's log.
     */
    static long withHysteresis(final long reported, final long rate, final long idleThreshold) {
        if (rate <= idleThreshold) {
            return 0;
        }
        return 4 * Math.abs(rate - reported) <= reported ? reported : rate;
    }

    private static long[] read(final Path stat) {
        try {
            final String[] fields = SPACES.split(Files.readString(stat).strip(), -1);
            final long[] values = new long[fields.length];
            for (int i = 0; i < fields.length; i++) {
                values[i] = Long.parseUnsignedLong(fields[i]);
            }
            return values;
        } catch (final IOException | NumberFormatException unknown) {
            return new long[0];
        }
    }
}
