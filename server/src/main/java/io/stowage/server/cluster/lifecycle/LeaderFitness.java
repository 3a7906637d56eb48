package io.stowage.server.cluster.lifecycle;

import io.stowage.codecs.wire.MemberStatus;
import io.stowage.server.cluster.status.FlushLatency;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether a leader should transfer leadership because of its disk or certificate. It should only if a majority
 * without it is clearly fitter, so that a fault common to all members causes no transfer. Not thread-safe.
 */
final class LeaderFitness {
    /** A disk whose flush takes this long is unresponsive. */
    static final long HUNG_MICROS = TimeUnit.SECONDS.toMicros(5);

    /** How long a fault must persist, which gives the other members time to report the same fault. */
    static final long CONFIRM_NS = TimeUnit.SECONDS.toNanos(3);

    static final long FIRST_BACKOFF_NS = TimeUnit.SECONDS.toNanos(30);
    private static final long MAX_BACKOFF_NS = TimeUnit.MINUTES.toNanos(16);
    private static final long MAX_LAG_MS = 2_000;
    private static final long CERTIFICATE_MARGIN_MS = TimeUnit.MINUTES.toMillis(1);
    private static final int FLUSH_FACTOR = 4;
    private static final int FREE_MARGIN_DIVISOR = 8;

    private final int memberId;
    private final int membersNeeded;
    private boolean isConfirming;
    private long confirmingSinceNs;
    private long handedOverNs;
    private long backoffNs;
    private boolean hasDiskRecovered;

    /** Why a member should not lead. */
    enum Fault {
        DISK_FULL("its disk is nearly full"),
        CERTIFICATE_EXPIRED("its certificate has expired"),
        DISK_HUNG("its disk is unresponsive"),
        DISK_SLOW("its disk is slow"),
        CERTIFICATE_NAME("its certificate lacks its host name");

        private final String text;

        Fault(final String text) {
            this.text = text;
        }

        String text() {
            return text;
        }
    }

    LeaderFitness(final int memberId, final int membersNeeded) {
        this.memberId = memberId;
        this.membersNeeded = membersNeeded;
    }

    /**
     * Returns the disk or certificate fault for which this leader should transfer leadership now: a fault has lasted
     * three seconds, and enough fitter members could elect a successor. Otherwise returns null. Call it regularly, also
     * on followers.
     */
    @Nullable
    Fault check(final boolean isLeading, final List<MemberStatus> members, final long nowNs, final long nowMs) {
        final MemberStatus own = own(members);
        hasDiskRecovered |= own != null && !own.diskSlow();
        final Fault fault = own == null || !isLeading ? null : avoidableFault(own, members, nowNs, nowMs);
        if (!isConfirming) {
            confirmingSinceNs = nowNs;
        }
        isConfirming = fault != null;
        return nowNs - confirmingSinceNs >= CONFIRM_NS ? fault : null;
    }

    /**
     * Restarts the fault confirmation period after a leadership transfer. For a slow disk, also starts a backoff during
     * which a relapse causes no transfer; it doubles with each transfer for a relapse. Otherwise, disks that are slow
     * only under a leader's load would cause endless transfers.
     */
    void onTransfer(final Fault fault, final long nowNs) {
        isConfirming = false;
        if (fault == Fault.DISK_SLOW) {
            final boolean isFirst = backoffNs == 0 || nowNs - handedOverNs > 4 * MAX_BACKOFF_NS;
            backoffNs =
                    isFirst ? FIRST_BACKOFF_NS : Math.min(hasDiskRecovered ? 2 * backoffNs : backoffNs, MAX_BACKOFF_NS);
            handedOverNs = nowNs;
            hasDiskRecovered = false;
        }
    }

    boolean isConfirming() {
        return isConfirming;
    }

    boolean isDiskHung(final List<MemberStatus> members) {
        final MemberStatus own = own(members);
        return own != null && own.flushMicros() >= HUNG_MICROS;
    }

    private @Nullable MemberStatus own(final List<MemberStatus> members) {
        return members.stream()
                .filter(each -> each.member() == memberId)
                .findAny()
                .orElse(null);
    }

    private @Nullable Fault avoidableFault(
            final MemberStatus own, final List<MemberStatus> members, final long nowNs, final long nowMs) {
        for (final Fault fault : Fault.values()) {
            if (has(own, fault, nowNs, nowMs)
                    && members.stream()
                                    .filter(other -> isFitSuccessor(other, own, fault, nowMs))
                                    .count()
                            >= membersNeeded) {
                return fault;
            }
        }
        return null;
    }

    private boolean has(final MemberStatus own, final Fault fault, final long nowNs, final long nowMs) {
        return switch (fault) {
            case DISK_FULL -> own.isDiskNearlyFull();
            case CERTIFICATE_EXPIRED -> own.isCertificateExpiredAt(nowMs);
            case DISK_HUNG -> own.diskSlow() && own.flushMicros() >= HUNG_MICROS;
            case DISK_SLOW ->
                own.diskSlow()
                        && own.flushMicros() >= FlushLatency.SLOW_MICROS
                        && (backoffNs == 0 || !hasDiskRecovered || nowNs - handedOverNs >= backoffNs);
            case CERTIFICATE_NAME -> own.certificateLacksName();
        };
    }

    private static boolean isFitSuccessor(
            final MemberStatus other, final MemberStatus own, final Fault fault, final long nowMs) {
        // If the leader's certificate lacks its name too, clients may well use other names.
        final boolean isNameAcceptable =
                !other.certificateLacksName() || (own.certificateLacksName() && fault != Fault.CERTIFICATE_NAME);
        final boolean isFastEnough = (fault == Fault.DISK_SLOW || fault == Fault.DISK_HUNG)
                ? other.flushMicros() <= own.flushMicros() / FLUSH_FACTOR
                : other.flushMicros() < FLUSH_FACTOR * FlushLatency.SLOW_MICROS;
        return other.member() != own.member()
                && other.joined()
                && other.lagMs() < MAX_LAG_MS
                && !other.diskSlow()
                && isFastEnough
                && other.freeBytes() - other.minFreeBytes() >= other.minFreeBytes() / FREE_MARGIN_DIVISOR
                && !other.isCertificateExpiredAt(nowMs + CERTIFICATE_MARGIN_MS)
                && isNameAcceptable;
    }
}
