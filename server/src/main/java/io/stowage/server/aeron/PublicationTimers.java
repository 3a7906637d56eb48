package io.stowage.server.aeron;

import io.aeron.ChannelUri;
import io.aeron.CommonContext;
import io.aeron.cluster.ConsensusModule;
import io.aeron.driver.NetworkPublication;
import io.stowage.server.encryption.MemberStreams;
import java.lang.invoke.VarHandle;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Shortens two fixed waits of 100 ms in the media driver: until a closed log announces its end, and until a new stream
 * repeats its setup frame. The first setup frame of a new leader is always lost, because nobody has subscribed yet.
 * Confined to the thread that runs the driver's sender.
 */
public final class PublicationTimers {
    private static final long INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(3);
    private static final long SETUP_PERIOD_NS = TimeUnit.MILLISECONDS.toNanos(500);
    private static final long LONG_AGO_NS = TimeUnit.SECONDS.toNanos(1);
    private static final int LOG_STREAM = ConsensusModule.Configuration.logStreamId();

    private static final VarHandle HAS_ENDED = AeronFields.handle(NetworkPublication.class, "isEndOfStream");
    private static final VarHandle WANTS_SETUP = AeronFields.handle(NetworkPublication.class, "isSetupElicited");
    private static final VarHandle LAST_SETUP = AeronFields.handle(NetworkPublication.class, "timeOfLastSetupNs");
    private static final VarHandle LAST_SENT =
            AeronFields.handle(NetworkPublication.class, "timeOfLastDataOrHeartbeatNs");

    private record Connecting(NetworkPublication publication, long untilNs) {}

    private final List<Connecting> connecting = new ArrayList<>();
    private @Nullable NetworkPublication log;
    private long repeatedNs = System.nanoTime();
    private volatile boolean isFailingOver;

    public PublicationTimers() {}

    /**
     * Sets whether this member is electing the successor of its leader. Thread-safe. Other elections keep Aeron's pace:
     * at a cluster's start, it lets all followers join the log before its first entry, so that none has to catch up.
     */
    public void failingOver(final boolean value) {
        isFailingOver = value;
    }

    public void onAdded(final NetworkPublication publication, final long nowNs) {
        // Replays for a catch-up use the same stream ID.
        final boolean isLog = publication.streamId() == LOG_STREAM
                && "log".equals(ChannelUri.parse(publication.channel()).get(CommonContext.ALIAS_PARAM_NAME));
        if (isLog) {
            log = publication;
        }
        // A new leader connects to its own ingress for the chunks, before it subscribes to that.
        if (isFailingOver && (isLog || publication.streamId() == MemberStreams.INGRESS)) {
            connecting.add(new Connecting(publication, nowNs + SETUP_PERIOD_NS));
        }
    }

    /** Makes the frames due that should not wait, and returns whether the sender has any to send. */
    public boolean poll(final long nowNs) {
        if (log != null && (boolean) HAS_ENDED.getVolatile(log)) {
            LAST_SENT.set(log, nowNs - LONG_AGO_NS);
            log = null;
            return true;
        }
        if (connecting.isEmpty() || nowNs - repeatedNs < INTERVAL_NS) {
            return false;
        }
        repeatedNs = nowNs;
        for (int i = connecting.size() - 1; i >= 0; i--) {
            final NetworkPublication publication = connecting.get(i).publication();
            if (nowNs - connecting.get(i).untilNs() >= 0 || (boolean) HAS_ENDED.getVolatile(publication)) {
                connecting.remove(i);
            } else {
                // Aeron itself stops as soon as one follower has connected.
                WANTS_SETUP.set(publication, true);
                LAST_SETUP.set(publication, nowNs - LONG_AGO_NS);
            }
        }
        return true;
    }
}
