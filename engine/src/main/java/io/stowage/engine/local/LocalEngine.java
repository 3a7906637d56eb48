package io.stowage.engine.local;

import io.stowage.codecs.ClusterStartEncoder;
import io.stowage.codecs.MessageHeaderEncoder;
import io.stowage.codecs.RaiseLevelEncoder;
import io.stowage.codecs.Role;
import io.stowage.codecs.SessionClosedEncoder;
import io.stowage.codecs.TickEncoder;
import io.stowage.engine.Engine;
import io.stowage.engine.command.LogPosition;
import io.stowage.engine.command.ReplySink;
import io.stowage.engine.state.FeatureLevel;
import io.stowage.engine.state.Limits;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.collections.MutableInteger;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Runs an engine on the caller's thread, without network or journal. Each entry gets the next log position and the time
 * of a manual clock, so the same calls give the same replies. It does not allocate in the steady state. Not
 * thread-safe.
 *
 * <pre>{@code
 * try (LocalEngine local = new LocalEngine(new Engine(limits, FeatureLevel.NEWEST), nowMs).start(high, low, seed)) {
 *     local.require(local.configure(operator, key, value));
 *     local.tick(1_000);
 * }
 * }</pre>
 */
public final class LocalEngine extends Commander implements ReplySink, AutoCloseable {
    private static final long HOST_SESSION_ID = 0;

    private final Engine engine;
    private final TickEncoder tick = new TickEncoder();
    private final SessionClosedEncoder sessionClosed = new SessionClosedEncoder();
    private Observer observer = new Observer() {};
    private long nowMs;
    private long replyCount;

    /** Observes the engine's log entries, replies and events. Buffers are valid only during the call. */
    public interface Observer extends ReplySink {
        /** Called before an entry is applied, with the data that a journal would store. Not called for queries. */
        default void onEntry(
                final long position,
                final long timestampMs,
                final long sessionId,
                final DirectBuffer frame,
                final int length) {}

        @Override
        default void onReply(final long sessionId, final DirectBuffer buffer, final int offset, final int length) {}

        @Override
        default void onEvent(
                final Role role, final int id, final DirectBuffer buffer, final int offset, final int length) {}
    }

    /**
     * Wraps an engine, empty or not, and takes over closing it. {@code nowMs} is the clock's initial value in epoch
     * milliseconds.
     */
    public LocalEngine(final Engine engine, final long nowMs) {
        this.engine = engine;
        this.nowMs = nowMs;
        cluster(engine.clusterHigh(), engine.clusterLow());
    }

    /** Sets the observer, replacing any previous one. */
    public LocalEngine observe(final Observer newObserver) {
        observer = newObserver;
        return this;
    }

    /** Initializes an empty engine with a cluster ID and a random seed. */
    public LocalEngine start(final long clusterHigh, final long clusterLow, final long seed) {
        cluster(clusterHigh, clusterLow);
        hostEntry(blank(new ClusterStartEncoder())
                .clusterHigh(clusterHigh)
                .clusterLow(clusterLow)
                .seed(seed)
                .encodedLength());
        return this;
    }

    /** Replaces the state with a snapshot, which must fill the whole buffer. The clock is unchanged. */
    public void load(final DirectBuffer snapshot) {
        engine.load(snapshot, 0, snapshot.capacity());
        cluster(engine.clusterHigh(), engine.clusterLow());
    }

    /** Closes this engine, and returns a new one that has loaded its snapshot. The clock and the observer are kept. */
    public LocalEngine restart(final Limits limits) {
        final ExpandableArrayBuffer snapshot = new ExpandableArrayBuffer();
        final MutableInteger size = new MutableInteger();
        engine.snapshot((buffer, offset, length) -> snapshot.putBytes(size.getAndAdd(length), buffer, offset, length));
        final LocalEngine restarted = new LocalEngine(new Engine(limits, engine.level()), nowMs).observe(observer);
        close();
        restarted.load(new UnsafeBuffer(snapshot, 0, size.get()));
        return restarted;
    }

    /** Returns the underlying engine, for inspection. */
    public Engine engine() {
        return engine;
    }

    /** Returns the timestamp that the next entry will get, in epoch milliseconds. */
    public long nowMs() {
        return nowMs;
    }

    /**
     * Advances the clock, or sets it back if {@code ms} is negative. The engine sees the new time with the next entry.
     */
    public void pass(final long ms) {
        nowMs += ms;
    }

    /** Advances the clock and applies a tick, which runs timeouts and periodic work. */
    public void tick(final long ms) {
        pass(ms);
        hostEntry(blank(tick).encodedLength());
    }

    /** Raises the engine's feature level through a log entry. A level that is not higher is ignored. */
    public void raiseLevel(final int level) {
        hostEntry(blank(new RaiseLevelEncoder())
                .release(FeatureLevel.release(level))
                .level(level)
                .encodedLength());
    }

    /**
     * Logs that a client session has closed, or all sessions if the ID is 0, so that the engine discards their
     * unfinished reports.
     */
    public void closeSession(final long sessionId) {
        hostEntry(blank(sessionClosed).sessionId(sessionId).encodedLength());
    }

    /**
     * Sends the most recently begun command, and passes replies and events to a sink without copying, for benchmarks.
     * The reply is not stored, and the observer sees only the entry.
     */
    public void submit(final int encodedLength, final ReplySink sink) {
        dispatch(sessionId(), buffer(), MessageHeaderEncoder.ENCODED_LENGTH + encodedLength, sink);
    }

    /** Applies any frame as a log entry, without checking its type or the number of replies. */
    public void apply(final long sessionId, final DirectBuffer frame, final int length) {
        apply(sessionId, frame, length, this);
    }

    @Override
    protected void exchange(final long session, final DirectBuffer frame, final int length) {
        final long before = replyCount;
        dispatch(session, frame, length, this);
        if (replyCount != before + 1) {
            throw new IllegalStateException("a command or query was answered " + (replyCount - before) + " times");
        }
    }

    private void dispatch(final long sessionId, final DirectBuffer frame, final int length, final ReplySink sink) {
        if (Engine.isQuery(Engine.templateId(frame, 0, length))) {
            engine.onQuery(sessionId, frame, 0, length, sink);
        } else {
            apply(sessionId, frame, length, sink);
        }
    }

    private void hostEntry(final int encodedLength) {
        apply(HOST_SESSION_ID, buffer(), MessageHeaderEncoder.ENCODED_LENGTH + encodedLength);
    }

    private void apply(final long sessionId, final DirectBuffer frame, final int length, final ReplySink sink) {
        final long position = LogPosition.after(engine.position(), length);
        observer.onEntry(position, nowMs, sessionId, frame, length);
        engine.onEntry(position, nowMs, sessionId, frame, 0, length, sink);
    }

    @Override
    public void onReply(final long sessionId, final DirectBuffer buffer, final int offset, final int length) {
        keepReply(buffer, offset, length);
        replyCount++;
        observer.onReply(sessionId, buffer, offset, length);
    }

    @Override
    public void onEvent(final Role role, final int id, final DirectBuffer buffer, final int offset, final int length) {
        observer.onEvent(role, id, buffer, offset, length);
    }

    @Override
    public void close() {
        engine.close();
    }
}
