package io.stowage.server.datagram;

import io.stowage.codecs.RegisterChunkDecoder;
import io.stowage.codecs.RegisterNodeDecoder;
import java.util.function.IntSupplier;
import org.agrona.concurrent.NanoClock;

/**
 * Limits the rate at which new chunks register. Each one sends events to every extent manager, so thousands of both
 * would otherwise starve the keepalives of connected chunks.
 */
public final class RegistrationPacer {
    private static final long NS_PER_SESSION = 4_000;
    private static final long BURST_NS = 250_000_000;

    private final IntSupplier sessions;
    private final NanoClock clock;
    private long busyUntilNs;

    /** {@code sessions} supplies the number of sessions that may receive the events. */
    public RegistrationPacer(final IntSupplier sessions, final NanoClock clock) {
        this.sessions = sessions;
        this.clock = clock;
        busyUntilNs = clock.nanoTime();
    }

    /** Returns whether a command may proceed. Only the registrations of a chunk without an ID ever have to wait. */
    boolean admits(final int sender, final int templateId) {
        if (sender != 0
                || (templateId != RegisterNodeDecoder.TEMPLATE_ID && templateId != RegisterChunkDecoder.TEMPLATE_ID)) {
            return true;
        }
        final long nowNs = clock.nanoTime();
        final long backlogNs = Math.max(0, busyUntilNs - nowNs);
        if (backlogNs >= BURST_NS) {
            return false;
        }
        busyUntilNs = nowNs + backlogNs + NS_PER_SESSION * sessions.getAsInt();
        return true;
    }
}
