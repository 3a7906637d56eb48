package io.stowage.codecs.wire;

import io.stowage.codecs.BooleanType;
import io.stowage.codecs.MemberStatusReplyDecoder;

/**
 * What a cluster member has reported about itself in the last few seconds.
 *
 * @param member               its id.
 * @param joined               whether it leads or follows; false during an election or a leadership transfer.
 * @param logPosition          up to which it has applied the replicated log, bytes.
 * @param lagBytes             of log that another member had applied before this report, and this one had not.
 * @param lagMs                for how long, at least, the oldest of these bytes had been applied elsewhere.
 * @param freeBytes            on the disk of its data directory.
 * @param minFreeBytes         its {@code journal.min-free-bytes}.
 * @param flushMicros          duration of its last test flush, or the age of an unfinished one if that is longer.
 * @param diskSlow             whether its flushes have been slow for several seconds.
 * @param certificateExpiryMs  of its TLS certificate, ms since 1970; 0: it has no TLS listener.
 * @param certificateLacksName whether that certificate is not valid for the member's host name.
 * @param possibleLossMs       when the cluster restarted although a majority may have lost log entries, ms since 1970; 0: not in the last 24 hours.
 */
public record MemberStatus(
        int member,
        boolean joined,
        long logPosition,
        long lagBytes,
        long lagMs,
        long freeBytes,
        long minFreeBytes,
        long flushMicros,
        boolean diskSlow,
        long certificateExpiryMs,
        boolean certificateLacksName,
        long possibleLossMs) {
    /**
     * Copies a row of a reply.
     *
     * @param row the current row.
     * @return its values.
     */
    public static MemberStatus of(final MemberStatusReplyDecoder.RowsDecoder row) {
        return new MemberStatus(
                row.member(),
                row.joined() == BooleanType.TRUE,
                row.logPosition(),
                row.lagBytes(),
                row.lagMs(),
                row.freeBytes(),
                row.minFreeBytes(),
                row.flushMicros(),
                row.diskSlow() == BooleanType.TRUE,
                row.certificateExpiryMs(),
                row.certificateLacksName() == BooleanType.TRUE,
                row.possibleLossMs());
    }

    /** {@return whether its disk has less free space than {@code journal.min-free-bytes}} */
    public boolean isDiskNearlyFull() {
        return freeBytes < minFreeBytes;
    }

    /**
     * Checks the expiry of its certificate.
     *
     * @param timeMs ms since 1970.
     * @return whether it has a certificate that has expired by then.
     */
    public boolean isCertificateExpiredAt(final long timeMs) {
        return certificateExpiryMs != 0 && certificateExpiryMs < timeMs;
    }
}
