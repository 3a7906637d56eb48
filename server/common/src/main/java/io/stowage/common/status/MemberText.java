package io.stowage.common.status;

import io.stowage.codecs.wire.MemberStatus;
import io.stowage.common.text.Text;
import org.jspecify.annotations.Nullable;

/** A member's status as {@code cluster status} and the console show it. Unknown values are shown as a dash. */
public record MemberText(String lag, String free, String flush, String certificate) {
    /** Formats a member's status, which is null if the member has no recent report. */
    public static MemberText of(final @Nullable MemberStatus status) {
        return status == null
                ? new MemberText("-", "-", "-", "-")
                : new MemberText(
                        Text.bytes(status.lagBytes()),
                        Text.bytes(status.freeBytes()) + (status.isDiskNearlyFull() ? " (low)" : ""),
                        Text.micros(status.flushMicros()) + (status.diskSlow() ? " (slow)" : ""),
                        certificateOf(status));
    }

    private static String certificateOf(final MemberStatus status) {
        return status.certificateExpiryMs() == 0
                ? "none"
                : (status.certificateLacksName() ? "wrong name, " : "")
                        + Text.expiry(status.certificateExpiryMs() - System.currentTimeMillis());
    }
}
