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
 * Follows the SMART values of each disk behind one file system, and picks the one to report: a keepalive has the figures of one disk. Errors count by how
 * recent they are, not by how many a disk has had in its life. A value that cannot be read this time stays as it was.
 */
final class SmartHistory {
    /** One more error of an ATA disk may be a pending sector that goes away. It is reported once it has lasted so long. */
    static final long PENDING_NS = TimeUnit.MINUTES.toNanos(30);

    private static final long RECENT_NS = TimeUnit.DAYS.toNanos(1);

    private final Map<String, Member> members = new TreeMap<>();
    private String reported = "";

    /** What to report of a disk; the temperature is absent where it never had one. */
    record Smart(DiskHealthReport report, long mediaErrors, Optional<Integer> celsius) {}

    private static final class Member {
        private DiskHealthReport report;
        private Optional<Integer> celsius = Optional.empty();
        private boolean isCounted;
        private long errors;
        private long errorsBefore;
        private boolean isPending;
        private long pendingSinceNs;
        private boolean hasRecentErrors;
        private long errorAtNs;

        Member(final DiskHealthReport report) {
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

        int gravity() {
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

    /** Takes a reading of all disks; an empty list says that they could not be found. Returns the worst disk, if any was ever read. */
    Optional<Smart> worst(final List<DiskHealth> disks, final long nowNs) {
        if (!disks.isEmpty()) {
            members.keySet().retainAll(disks.stream().map(DiskHealth::device).toList());
        }
        disks.forEach(disk -> disk.report().toOptional().ifPresent(report -> read(disk.device(), report, nowNs)));
        members.values().forEach(member -> member.hasRecentErrors &= nowNs - member.errorAtNs < RECENT_NS);
        return members.values().stream()
                .max(Comparator.comparingInt(Member::gravity)
                        .thenComparing(member ->
                                member.gravity() > 0 && member.report.device().equals(reported))
                        .thenComparing(member -> member.report.percentageUsed().orElse(0)))
                .map(this::report);
    }

    private void read(final String device, final DiskHealthReport report, final long nowNs) {
        final Member known = members.get(device);
        final Member member =
                known != null && known.report.serial().equals(report.serial()) ? known : new Member(report);
        members.put(device, member);
        member.read(report, nowNs);
    }

    /** The server sees new errors only between two counts of one disk. So a disk that takes over is first reported with its count before them. */
    private Smart report(final Member member) {
        final boolean takesOver = !member.report.device().equals(reported);
        reported = member.report.device();
        return new Smart(
                member.report,
                takesOver && member.hasRecentErrors ? member.errorsBefore : member.errors,
                member.celsius);
    }
}
