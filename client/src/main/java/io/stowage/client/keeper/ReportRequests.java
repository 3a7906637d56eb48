package io.stowage.client.keeper;

import io.stowage.client.space.ExtentProtocol;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Asks for space reports ahead of their regular time, at most once a second. */
final class ReportRequests {
    private static final long PAUSE_NS = TimeUnit.SECONDS.toNanos(1);

    private boolean isWanted;
    private @Nullable Long askedAtNs;

    void want() {
        isWanted = true;
    }

    void poll(final ExtentProtocol protocol, final long nowNs) {
        if (isWanted && (askedAtNs == null || nowNs - askedAtNs >= PAUSE_NS)) {
            isWanted = false;
            askedAtNs = nowNs;
            protocol.reportSpace();
        }
    }
}
