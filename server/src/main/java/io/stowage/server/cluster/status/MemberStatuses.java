package io.stowage.server.cluster.status;

import io.stowage.codecs.MemberStatusReplyEncoder;
import io.stowage.codecs.wire.MemberStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.TimeUnit;

/**
 * The latest health report of each cluster member, this one included, with its replication lag. One thread writes; any
 * thread reads, without blocking.
 */
public final class MemberStatuses {
    static final long VALID_NS = TimeUnit.SECONDS.toNanos(3);

    /** The limit on position samples, enough for at least ten minutes. */
    private static final int MAX_SAMPLES = 1_200;

    private final Map<Integer, Report> reports = new ConcurrentSkipListMap<>();

    /** Maps a log position to the time when the most advanced member was first known to have reached it. */
    private final NavigableMap<Long, Long> reachedAtNs = new TreeMap<>();

    private record Report(MemberStatus status, long receivedNs) {}

    public MemberStatuses() {}

    /** Returns the status of each member with a recent report, sorted by member ID. */
    public List<MemberStatus> current(final long nowNs) {
        // Several periodic checks call this, and a stream is slow in code that is too rare to be compiled.
        final List<MemberStatus> recent = new ArrayList<>();
        for (final Report report : reports.values()) {
            if (nowNs - report.receivedNs() < VALID_NS) {
                recent.add(report.status());
            }
        }
        return recent;
    }

    /** Returns a log position that all members have applied, or 0 unless each has joined and reported recently. */
    public long appliedByAll(final int memberCount, final long nowNs) {
        final LongSummaryStatistics joined = current(nowNs).stream()
                .filter(MemberStatus::joined)
                .mapToLong(MemberStatus::logPosition)
                .summaryStatistics();
        return joined.getCount() == memberCount ? joined.getMin() : 0;
    }

    /** Returns how long a member's last test flush took, or 0 before its first report. */
    public long flushNs(final int member) {
        final Report report = reports.get(member);
        return report == null
                ? 0
                : TimeUnit.MICROSECONDS.toNanos(report.status().flushMicros());
    }

    /** Writes the current statuses as the rows of a reply. */
    public void writeTo(final MemberStatusReplyEncoder reply) {
        StatusFrame.writeRows(reply, current(System.nanoTime()));
    }

    /**
     * Stores a member's status report with its lag: the bytes by which it trails the most advanced member, and the time
     * since a member was first seen beyond its position. The lag is computed on arrival, so that the report's age does
     * not count as lag.
     */
    void accept(final MemberStatus status, final long nowNs) {
        final Map.Entry<Long, Long> missed = reachedAtNs.higherEntry(status.logPosition());
        final MemberStatus withLag = new MemberStatus(
                status.member(),
                status.joined(),
                status.logPosition(),
                missed == null ? 0 : reachedAtNs.lastKey() - status.logPosition(),
                missed == null ? 0 : TimeUnit.NANOSECONDS.toMillis(nowNs - missed.getValue()),
                status.freeBytes(),
                status.minFreeBytes(),
                status.flushMicros(),
                status.diskSlow(),
                status.certificateExpiryMs(),
                status.certificateLacksName(),
                status.possibleLossMs(),
                status.encrypted());
        reports.put(status.member(), new Report(withLag, nowNs));
    }

    /**
     * Records when the highest log position that any joined member currently reports was first seen, and discards
     * samples beyond it. The lag of later reports is computed from these samples.
     */
    void samplePosition(final long nowNs) {
        current(nowNs).stream()
                .filter(MemberStatus::joined)
                .mapToLong(MemberStatus::logPosition)
                .max()
                .ifPresent(highest -> {
                    // A position that no member confirms any more must not make all of them lag.
                    reachedAtNs.tailMap(highest, false).clear();
                    reachedAtNs.putIfAbsent(highest, nowNs);
                });
        if (reachedAtNs.size() > MAX_SAMPLES) {
            reachedAtNs.pollFirstEntry();
        }
    }
}
