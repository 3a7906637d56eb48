package io.stowage.engine.local;

import io.stowage.codecs.ClusterStartEncoder;
import io.stowage.codecs.MessageHeaderEncoder;
import io.stowage.codecs.RaiseLevelEncoder;
import io.stowage.codecs.Role;
import io.stowage.codecs.SessionClosedEncoder;
import io.stowage.codecs.TickEncoder;
import io.stowage.engine.Engine;
import io.stowage.engine.ReplySink;
import io.stowage.engine.command.LogPosition;
import io.stowage.engine.state.RulesLevel;
import org.agrona.DirectBuffer;

/**
 * An engine in the caller's thread, without wire and journal. Each entry gets the next position of a log, and the time of a clock that moves only when
 * it is told, so the same calls give the same replies. Allocates nothing after its start. Not thread-safe.
 *
 * <pre>{@code
 * try (LocalEngine local = new LocalEngine(new Engine(limits, RulesLevel.NEWEST), nowMs).start(high, low, seed)) {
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

    /** Sees what goes into the engine and what comes out; buffers are valid during the call only. */
    public interface Observer extends ReplySink {
        /** An entry is about to be applied: what a journal would hold. Queries are no entries. */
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

    /** Takes over an engine, empty or with a state, and closes it in the end. The time is in ms since 1970. */
    public LocalEngine(final Engine engine, final long nowMs) {
        this.engine = engine;
        this.nowMs = nowMs;
        cluster(engine.clusterHigh(), engine.clusterLow());
    }

    /** Sets the one observer. */
    public LocalEngine observe(final Observer newObserver) {
        observer = newObserver;
        return this;
    }

    /** Gives an empty engine its cluster. */
    public LocalEngine start(final long clusterHigh, final long clusterLow, final long seed) {
        cluster(clusterHigh, clusterLow);
        hostEntry(blank(new ClusterStartEncoder())
                .clusterHigh(clusterHigh)
                .clusterLow(clusterLow)
                .seed(seed)
                .encodedLength());
        return this;
    }

    /** Replaces the state by a snapshot, which fills the buffer. The clock stays as it is. */
    public void load(final DirectBuffer snapshot) {
        engine.load(snapshot, 0, snapshot.capacity());
        cluster(engine.clusterHigh(), engine.clusterLow());
    }

    /** The engine itself, to look at. */
    public Engine engine() {
        return engine;
    }

    /** The time of the next entry, ms since 1970. */
    public long nowMs() {
        return nowMs;
    }

    /** Moves the clock, back if negative. The engine learns of it with the next entry. */
    public void pass(final long ms) {
        nowMs += ms;
    }

    /** Moves the clock, and lets the engine do what is due. */
    public void tick(final long ms) {
        pass(ms);
        hostEntry(blank(tick).encodedLength());
    }

    /** Raises the level of the rules. */
    public void raiseLevel(final int level) {
        hostEntry(blank(new RaiseLevelEncoder())
                .release(RulesLevel.release(level))
                .level(level)
                .encodedLength());
    }

    /** Ends a session; 0: all of them. */
    public void closeSession(final long sessionId) {
        hostEntry(blank(sessionClosed).sessionId(sessionId).encodedLength());
    }

    /**
     * Sends the command that was begun last, and hands what the engine says to a sink, without a copy. It is not kept, and the observer sees only the
     * entry. For what is timed.
     */
    public void submit(final int encodedLength, final ReplySink sink) {
        dispatch(sessionId(), buffer(), MessageHeaderEncoder.ENCODED_LENGTH + encodedLength, sink);
    }

    /** Applies a frame as an entry of the log, whatever it holds and however often it is answered. */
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
