package io.stowage.agent;

import io.stowage.probe.DiskHealth;
import io.stowage.probe.DiskHealthReport;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

/**
 * Tracks the SMART values of each disk behind one file system and picks the worst, because a keepalive reports only one
 * disk. Disks are ranked by recent errors, not by lifetime counts. A value that cannot be read keeps its previous
 * reading.
 */
final class SmartHistory {
    /**
     * A single new error on an ATA disk may be a pending sector that clears. It is reported only after lasting this
     * long.
     */
    static final long PENDING_NS = TimeUnit.MINUTES.toNanos(30);

    private static final long RECENT_NS = TimeUnit.DAYS.toNanos(1);

    private final Map<String, TrackedDisk> members = new TreeMap<>();
    private String reported = "";

    /** The SMART values to report for a disk. The temperature is empty if it was never read. */
    record Smart(DiskHealthReport report, long mediaErrors, Optional<Integer> celsius) {}

    private static final class TrackedDisk {
        private DiskHealthReport report;
        private Optional<Integer> celsius = Optional.empty();
        private boolean isCounted;
        private long errors;
        private long errorsBefore;
        private boolean isPending;
        private long pendingSinceNs;
        private boolean hasRecentErrors;
        private long errorAtNs;

        TrackedDisk(final DiskHealthReport report) {
            this.report = report;
        }

        void read(final DiskHealthReport newest, final long nowNs) {
            report = newest;
            celsius = newest.temperatureCelsius().toOptional().or(() -> celsius);
            newest.mediaErrors().toOptional().ifPresent(count -> count(count, nowNs));
        }

        private void count(final long count, final long nowNs) {
            final boolean isAta = report.criticalWarning().toOptional().isEmpty();
            pendingSinceNs = isPending ? pendingSinceNs : nowNs;
            isPending = isCounted && isAta && count == errors + 1 && nowNs - pendingSinceNs < PENDING_NS;
            if (isPending) {
                return;
            }
            if (isCounted && count > errors) {
                errorsBefore = errors;
                hasRecentErrors = true;
                errorAtNs = nowNs;
            }
            errors = count;
            isCounted = true;
        }

        int severity() {
            if (report.failing()) {
                return 4;
            } else if (hasRecentErrors) {
                return 3;
            } else if ((report.criticalWarning().orElse(0) & DiskHealthReport.TEMPERATURE) != 0) {
                return 2;
            }
            return report.percentageUsed().orElse(0) >= DiskHealthReport.WORN_PERCENT ? 1 : 0;
        }
    }

    /**
     * Records the disks' SMART readings, and returns the values of the least healthy disk; empty if none has been read.
     * An empty {@code disks} means that the lookup failed, and keeps the earlier readings.
     */
    Optional<Smart> worst(final List<DiskHealth> disks, final long nowNs) {
        if (!disks.isEmpty()) {
            members.keySet().retainAll(disks.stream().map(DiskHealth::device).toList());
        }
        disks.forEach(disk -> disk.report().toOptional().ifPresent(report -> read(disk.device(), report, nowNs)));
        members.values().forEach(member -> member.hasRecentErrors &= nowNs - member.errorAtNs < RECENT_NS);
        return members.values().stream()
                .max(Comparator.comparingInt(TrackedDisk::severity)
                        .thenComparing(member ->
                                member.severity() > 0 && member.report.device().equals(reported))
                        .thenComparing(member -> member.report.percentageUsed().orElse(0)))
                .map(this::report);
    }

    private void read(final String device, final DiskHealthReport report, final long nowNs) {
        final TrackedDisk known = members.get(device);
        final TrackedDisk member =
                known != null && known.report.serial().equals(report.serial()) ? known : new TrackedDisk(report);
        members.put(device, member);
        member.read(report, nowNs);
    }

    /**
     * Returns the values to report for a disk. The server detects new errors only by comparing two counts of the same
     * disk, so a newly selected disk is first reported with its count from before its recent errors.
     */
    private Smart report(final TrackedDisk member) {
        final boolean takesOver = !member.report.device().equals(reported);
        reported = member.report.device();
        return new Smart(
                member.report,
                takesOver && member.hasRecentErrors ? member.errorsBefore : member.errors,
                member.celsius);
    }
}
