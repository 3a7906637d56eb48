package io.stowage.client.keeper.internal.cluster;

import io.stowage.client.space.internal.ManagerProtocol;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Asks for space reports ahead of their regular time, at most once a second. */
@SuppressWarnings("doclint:missing")
public final class ReportRequests {
    private static final long MIN_INTERVAL_NS = TimeUnit.SECONDS.toNanos(1);

    private boolean isRequested;
    private @Nullable Long lastReportNs;

    public void request() {
        isRequested = true;
    }

    public void poll(final ManagerProtocol protocol, final long nowNs) {
        if (isRequested && (lastReportNs == null || nowNs - lastReportNs >= MIN_INTERVAL_NS)) {
            isRequested = false;
            lastReportNs = nowNs;
            protocol.reportSpace();
        }
    }
}
