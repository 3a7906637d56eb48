package io.stowage.server.health;

import io.stowage.codecs.TroubleKind;
import io.stowage.codecs.wire.MemberStatus;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;

/** Creates findings from the members' status reports. A member without a recent report gets none. */
final class MemberFindings {
    private static final long LAGGING_MS = 30_000;

    private MemberFindings() {}

    static void add(final List<Finding> findings, final Observation seen) {
        addFullDisks(findings, seen);
        final List<Concern> damaged = seen.faults().stream()
                .filter(fault -> fault.kind() == TroubleKind.STORAGE_DAMAGED)
                .map(fault -> new Concern("member", fault.subject(), "", ""))
                .toList();
        addIfAny(findings, HealthCode.MEMBER_STORAGE_DAMAGED, " with damaged stored data", damaged);
        addIfAny(
                findings,
                HealthCode.MEMBER_DISK_SLOW,
                " with a slow or unresponsive disk",
                concerns(seen, MemberStatus::diskSlow, each -> "flush latency " + Figures.micros(each.flushMicros())));
        addIfAny(
                findings,
                HealthCode.MEMBER_LAGGING,
                " behind in the replicated log",
                concerns(
                        seen,
                        each -> each.lagMs() >= LAGGING_MS,
                        each -> Figures.bytes(each.lagBytes()) + " and at least " + Figures.duration(each.lagMs())
                                + " behind"));
        addIfAny(
                findings,
                HealthCode.CERTIFICATE_NAME_MISMATCH,
                " with a certificate that lacks the member's host name",
                concerns(seen, MemberStatus::certificateLacksName, each -> ""));
        final List<Concern> paths = seen.faults().stream()
                .filter(fault -> fault.kind() == TroubleKind.LARGE_PACKETS_LOST)
                .map(fault -> new Concern("member", fault.subject(), "", "needs an MTU of " + fault.expected()))
                .toList();
        addIfAny(findings, HealthCode.LARGE_PACKETS_LOST, " on a path that loses large packets", paths);
        seen.faults().stream()
                .filter(fault -> fault.kind() == TroubleKind.ELECTIONS_REPEATED)
                .forEach(fault -> findings.add(Finding.of(
                        HealthCode.ELECTIONS_REPEATED,
                        fault.found() + " elections in the last " + fault.expected() + " minutes",
                        List.of())));
        final long lossMs = seen.memberStatus().stream()
                .mapToLong(MemberStatus::possibleLossMs)
                .max()
                .orElse(0);
        if (lossMs != 0) {
            findings.add(Finding.of(
                    HealthCode.ENTRIES_MAY_BE_LOST,
                    "the newest commands before " + Instant.ofEpochMilli(lossMs).truncatedTo(ChronoUnit.SECONDS)
                            + " may have been lost in a power cut",
                    concerns(seen, each -> each.possibleLossMs() != 0, each -> "")));
        }
    }

    /**
     * Adds the finding for servers whose data directory is on a nearly full disk. If only the queried server is
     * affected, its own more detailed fault is used, which also covers standalone servers.
     */
    private static void addFullDisks(final List<Finding> findings, final Observation seen) {
        final ServerDisk own = ServerDisk.full(seen).orElse(null);
        final List<Concern> full = concerns(
                seen,
                MemberStatus::isDiskNearlyFull,
                each -> Figures.bytes(each.freeBytes()) + " free, " + Figures.bytes(each.minFreeBytes())
                        + " are needed");
        if (own != null
                && full.stream().allMatch(each -> each.id() == own.fault().subject())) {
            findings.add(own.finding());
        } else {
            addIfAny(findings, HealthCode.SERVER_DISK_FULL, " with a nearly full disk", full);
        }
    }

    private static List<Concern> concerns(
            final Observation seen,
            final Predicate<MemberStatus> isAffected,
            final Function<MemberStatus, String> detail) {
        return seen.memberStatus().stream()
                .filter(isAffected)
                .map(each -> new Concern("member", each.member(), "", detail.apply(each)))
                .toList();
    }

    private static void addIfAny(
            final List<Finding> findings, final HealthCode code, final String what, final List<Concern> members) {
        if (!members.isEmpty()) {
            findings.add(Finding.of(code, Figures.count(members.size(), "member") + what, members));
        }
    }
}
