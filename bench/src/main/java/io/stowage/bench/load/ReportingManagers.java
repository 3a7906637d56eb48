package io.stowage.bench.load;

import io.stowage.bench.harness.BenchException;
import io.stowage.client.ExtentManagerClient;
import io.stowage.client.SessionContext;
import io.stowage.client.space.ExtentLedger;
import io.stowage.client.space.ExtentListener;
import io.stowage.client.space.ReserveAction;
import io.stowage.client.space.SpaceClass;
import io.stowage.codecs.Priority;
import io.stowage.codecs.Provision;
import io.stowage.codecs.Reason;
import io.stowage.codecs.ReserveForAllocationReplyDecoder;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.Tier;
import org.agrona.concurrent.IdleStrategy;
import org.jspecify.annotations.Nullable;

/**
 * Fills a server's space accounting table through extent managers that connect, report thick and thin usage on every
 * chunk, and disconnect.
 */
public final class ReportingManagers {
    private static final int[] CLASSES = {
        SpaceClass.of(Tier.CAPACITY, Provision.THICK, Priority.NORMAL),
        SpaceClass.of(Tier.CAPACITY, Provision.THIN, Priority.NORMAL)
    };
    private static final int SEGMENTS = 2;
    private static final long SEGMENT_BYTES = 256L << 20;

    private ReportingManagers() {}

    /** Connects one extent manager, and reports its usage of the given chunks. */
    public static void report(final SessionContext session, final int[] chunks, final IdleStrategy idle) {
        final ExtentLedger ledger = new ExtentLedger(CLASSES.length * chunks.length);
        for (final int chunk : chunks) {
            for (final int spaceClass : CLASSES) {
                ledger.preload(chunk, spaceClass, SEGMENTS, SEGMENTS * SEGMENT_BYTES, 0, 0);
            }
        }
        final ReportListener listener = new ReportListener();
        try (ExtentManagerClient client = ExtentManagerClient.connect(new ExtentManagerClient.Context()
                .withoutTableIdentity()
                .session(session)
                .ledger(ledger)
                .listener(listener))) {
            while (!listener.isReported) {
                idle.idle(client.poll());
                if (listener.refusal != null) {
                    throw new BenchException(listener.refusal);
                }
            }
        }
    }

    private static final class ReportListener implements ExtentListener {
        private boolean isReported;
        private @Nullable String refusal;

        @Override
        public void onReported(final long version, final long reported, final long position) {
            isReported = true;
        }

        @Override
        public void onReportFailed(
                final long version,
                final ResultCode result,
                final Reason reason,
                final long expected,
                final long found) {
            refusal = "a report was answered " + result + " / " + reason;
        }

        @Override
        public ReserveAction onReserved(
                final long correlationId, final long version, final ReserveForAllocationReplyDecoder reply) {
            return ReserveAction.ABANDON;
        }
    }
}
