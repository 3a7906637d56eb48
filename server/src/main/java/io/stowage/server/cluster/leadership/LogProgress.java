package io.stowage.server.cluster.leadership;

import io.stowage.codecs.wire.MemberStatus;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** Checks a leader's log by its ticks: applying one schedules the next, so a working log never stays idle for longer. */
public final class LogProgress {
    private final long allowanceNs;
    private long position;
    private long advancedNs;

    public LogProgress(final long tickIntervalMs) {
        // The cluster's clock may run a tenth slow.
        allowanceNs = TimeUnit.MILLISECONDS.toNanos(tickIntervalMs + tickIntervalMs / 8);
    }

    /** Returns a number that stops changing while a commit is overdue. */
    public long sample(final boolean expectsTicks, final long commitPosition, final long nowNs) {
        if (!expectsTicks || commitPosition != position) {
            position = commitPosition;
            advancedNs = nowNs;
        }
        return advancedNs + Math.min(nowNs - advancedNs, allowanceNs);
    }

    /** Returns whether commits wait for a slow disk: this member's own, or one that the majority needs. */
    public static boolean waitsForDisk(final List<MemberStatus> reports, final int memberId, final int memberCount) {
        final List<MemberStatus> slow =
                reports.stream().filter(MemberStatus::diskSlow).toList();
        final boolean isNeeded = reports.size() - slow.size() <= memberCount / 2;
        return slow.stream().anyMatch(each -> isNeeded || each.member() == memberId);
    }
}
