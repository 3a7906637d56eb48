package io.stowage.scenario;

import io.stowage.codecs.ClusterStartEncoder;
import io.stowage.codecs.MessageHeaderEncoder;
import io.stowage.codecs.Role;
import io.stowage.codecs.SessionClosedEncoder;
import io.stowage.codecs.TickEncoder;
import io.stowage.engine.Engine;
import io.stowage.engine.command.ReplySink;
import io.stowage.engine.state.FeatureLevel;
import io.stowage.engine.state.Limits;
import io.stowage.scenario.log.EntryLog;
import java.util.HexFormat;
import java.util.UUID;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Runs scenarios against a new in-process engine. Only {@link #tick} and {@link #advanceClock} advance its clock, so a scenario
 * always gives byte-identical replies. The log is kept in memory for restarts, up to 256 MiB or a sixteenth of the
 * heap.
 */
public final class EngineTarget implements ScenarioHost {
    /** The default cluster ID of in-process scenarios. */
    public static final UUID CLUSTER_ID = UUID.fromString("57070000-0000-4000-8000-000000000001");

    /** The start time of every scenario, in epoch milliseconds: 2026-01-01. */
    public static final long START_MS = 1_767_225_600_000L;

    /** The session ID of lines that specify none. */
    public static final long SESSION_ID = 1;

    private static final long SEED = 5707;

    /** The limit on retained log bytes. An entry takes about four times its log size on the heap. */
    private static final long MAX_LOG_BYTES =
            Math.min(256L << 20, Runtime.getRuntime().maxMemory() / 16);

    private static final long HOST_SESSION_ID = 0;

    private final Limits limits;
    private final boolean verifies;
    private final EntryLog log = new EntryLog(MAX_LOG_BYTES);
    private final ReplySink sink = new LastReply();
    private final UnsafeBuffer hostEntry = new UnsafeBuffer(new byte[64]);
    private final MessageHeaderEncoder messageHeader = new MessageHeaderEncoder();
    private final TickEncoder tick = new TickEncoder();
    private final UnsafeBuffer reply = new UnsafeBuffer(0, 0);
    private Engine engine;
    private long timestampMs = START_MS;
    private long ticks;

    /**
     * Creates an empty engine at the newest feature level. The log's ClusterStart entry is written on first use.
     *
     * @param verifies whether to recompute and check all sums after every entry, for tests.
     */
    public EngineTarget(final Limits limits, final boolean verifies) {
        this(limits, verifies, FeatureLevel.NEWEST);
    }

    /**
     * Creates an empty engine at the given feature level. Restarts are not supported at older levels.
     *
     * @param verifies whether to recompute and check all sums after every entry, for tests.
     */
    EngineTarget(final Limits limits, final boolean verifies, final int level) {
        this.limits = limits;
        this.verifies = verifies;
        engine = new Engine(limits, level);
    }

    @Override
    public boolean start(final long clusterHigh, final long clusterLow, final long seed) {
        if (engine.isStarted()) {
            return false;
        }
        final ClusterStartEncoder start = new ClusterStartEncoder().wrapAndApplyHeader(hostEntry, 0, messageHeader);
        start.clusterHigh(clusterHigh).clusterLow(clusterLow).seed(seed);
        apply(HOST_SESSION_ID, hostEntry, MessageHeaderEncoder.ENCODED_LENGTH + start.encodedLength());
        return true;
    }

    @Override
    public DirectBuffer exchange(final MutableDirectBuffer frame, final int length) {
        return exchange(SESSION_ID, frame, length);
    }

    @Override
    public DirectBuffer exchange(final long sessionId, final MutableDirectBuffer frame, final int length) {
        ensureStarted();
        reply.wrap(0, 0);
        if (Engine.isQuery(Engine.templateId(frame, 0, length))) {
            engine.onQuery(sessionId, frame, 0, length, sink);
        } else {
            apply(sessionId, frame, length);
        }
        if (reply.capacity() == 0) {
            throw new BadLine("the engine gave no reply");
        }
        return reply;
    }

    @Override
    public void append(final MutableDirectBuffer frame, final int length) {
        ensureStarted();
        apply(HOST_SESSION_ID, frame, length);
    }

    @Override
    public void tick(final long millis, final long stepMs) {
        ensureStarted();
        long left = millis;
        do {
            final long stepped = Math.min(left, stepMs);
            timestampMs += stepped;
            left -= stepped;
            tick.wrapAndApplyHeader(hostEntry, 0, messageHeader).sequence(++ticks);
            apply(HOST_SESSION_ID, hostEntry, MessageHeaderEncoder.ENCODED_LENGTH + tick.encodedLength());
        } while (left > 0);
    }

    @Override
    public void advanceClock(final long millis) {
        timestampMs += millis;
    }

    @Override
    public String restart(final boolean fromSnapshot) {
        ensureStarted();
        if (!log.isComplete()) {
            return "its log is longer than " + MAX_LOG_BYTES + " bytes and was not kept";
        }
        final long before = engine.stateHash();
        engine.close();
        engine = fromSnapshot ? log.replayFromSnapshot(limits) : log.replay(limits);
        final long after = engine.stateHash();
        if (after != before) {
            return "state hash " + hex(before) + " became " + hex(after);
        }
        // A restart closes all sessions.
        final SessionClosedEncoder closed = new SessionClosedEncoder().wrapAndApplyHeader(hostEntry, 0, messageHeader);
        closed.sessionId(0);
        apply(HOST_SESSION_ID, hostEntry, MessageHeaderEncoder.ENCODED_LENGTH + closed.encodedLength());
        return "";
    }

    @Override
    public void verify() {
        engine.verify();
    }

    @Override
    public long position() {
        ensureStarted();
        return log.position();
    }

    @Override
    public long timestampMs() {
        return timestampMs;
    }

    @Override
    public long clusterHigh() {
        ensureStarted();
        return engine.clusterHigh();
    }

    @Override
    public long clusterLow() {
        ensureStarted();
        return engine.clusterLow();
    }

    /**
     * Returns the engine's log itself, not a copy; the caller must not modify it. It has all entries so far, or none
     * once its size limit is exceeded.
     */
    public EntryLog log() {
        return log;
    }

    /** Returns the 64-bit hash of the engine's state. */
    public long stateHash() {
        return engine.stateHash();
    }

    @Override
    public void close() {
        engine.close();
    }

    private void ensureStarted() {
        if (!engine.isStarted()) {
            start(CLUSTER_ID.getMostSignificantBits(), CLUSTER_ID.getLeastSignificantBits(), SEED);
        }
    }

    private void apply(final long sessionId, final DirectBuffer frame, final int length) {
        log.append(timestampMs, sessionId, frame, length).applyTo(engine, sink);
        if (verifies) {
            engine.verify();
        }
    }

    private static String hex(final long hash) {
        return HexFormat.of().toHexDigits(hash);
    }

    private final class LastReply implements ReplySink {
        @Override
        public void onReply(final long sessionId, final DirectBuffer buffer, final int offset, final int length) {
            final byte[] copy = new byte[length];
            buffer.getBytes(offset, copy);
            reply.wrap(copy);
        }

        @Override
        public void onEvent(
                final Role role, final int id, final DirectBuffer buffer, final int offset, final int length) {
            // Scenarios use queries and do not subscribe to events.
        }
    }
}
