package io.stowage.engine;

import io.stowage.codecs.*;
import io.stowage.codecs.wire.Blank;
import io.stowage.engine.command.ReplySink;
import io.stowage.engine.local.LocalEngine;
import io.stowage.engine.local.Sender;
import io.stowage.engine.state.FeatureLevel;
import io.stowage.engine.state.Limits;
import io.stowage.engine.state.LoggedLimits;
import java.util.ArrayList;
import java.util.List;
import java.util.function.ToIntFunction;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * A local engine that records its log and accepts arbitrary frames, including malformed ones. The last reply is in
 * {@link #reply}.
 */
class LoggedEngine implements AutoCloseable, LocalEngine.Observer {
    static final long CLUSTER_HIGH = 0x1122334455667788L;
    static final long CLUSTER_LOW = 0x99AABBCCDDEEFF00L;

    record Entry(long position, long timestampMs, long sessionId, DirectBuffer frame) {}

    final Engine engine;
    final LocalEngine local;
    final List<Entry> log = new ArrayList<>();
    final List<Integer> events = new ArrayList<>();
    final DirectBuffer reply;
    final MessageHeaderEncoder headerEncoder = new MessageHeaderEncoder();
    final MessageHeaderDecoder headerDecoder = new MessageHeaderDecoder();

    long sessionId = 7;
    private int replies;

    /** Creates an engine at the newest feature level. */
    LoggedEngine(final Limits limits) {
        this(limits, FeatureLevel.NEWEST);
    }

    LoggedEngine(final Limits limits, final int level) {
        engine = new Engine(limits);
        local = new LocalEngine(engine, 1_000_000).observe(this).start(CLUSTER_HIGH, CLUSTER_LOW, 42);
        reply = local.reply();
        if (level > FeatureLevel.V0_1) {
            raiseLevel(level);
        }
    }

    @Override
    public void onEntry(
            final long position,
            final long timestampMs,
            final long session,
            final DirectBuffer frame,
            final int length) {
        final UnsafeBuffer copy = new UnsafeBuffer(new byte[length]);
        copy.putBytes(0, frame, 0, length);
        log.add(new Entry(position, timestampMs, session, copy));
        engine.speculate(); // Like an idle server. A replay never speculates.
    }

    @Override
    public void onReply(final long session, final DirectBuffer buffer, final int offset, final int length) {

        replies++;
    }

    @Override
    public void onEvent(final Role role, final int id, final DirectBuffer buffer, final int offset, final int length) {
        events.add(new MessageHeaderDecoder().wrap(buffer, offset).templateId());
    }

    /**
     * Logs and applies the frame that {@code encoder} writes at offset 0. The encoder returns the frame's length
     * without its SBE header.
     */
    void apply(final long session, final ToIntFunction<UnsafeBuffer> encoder) {
        local.apply(session, local.buffer(), MessageHeaderEncoder.ENCODED_LENGTH + encoder.applyAsInt(local.buffer()));
    }

    void applyFrame(final long session, final DirectBuffer frame) {
        local.apply(session, frame, frame.capacity());
    }

    /**
     * Applies the entries of {@code log} that are beyond the position of {@code target} to that engine, and discards
     * the replies.
     */
    static void replay(final List<Entry> log, final Engine target) {
        for (final Entry entry : log) {
            if (entry.position > target.position()) {
                target.onEntry(
                        entry.position,
                        entry.timestampMs,
                        entry.sessionId,
                        entry.frame,
                        0,
                        entry.frame.capacity(),
                        ReplySink.NONE);
            }
        }
    }

    ResultCode send(final ToIntFunction<UnsafeBuffer> encoder) {
        final int before = replies;
        apply(sessionId, encoder);
        if (replies != before + 1) {
            throw new AssertionError("one command, one reply; got " + (replies - before));
        }
        return result();
    }

    ResultCode query(final ToIntFunction<UnsafeBuffer> encoder) {
        final int length = MessageHeaderEncoder.ENCODED_LENGTH + encoder.applyAsInt(local.buffer());
        engine.onQuery(sessionId, local.buffer(), 0, length, local);
        return result();
    }

    ResultCode result() {
        return replyHeader().result();
    }

    Reason reason() {
        return replyHeader().reason();
    }

    ReplyHeaderDecoder replyHeader() {
        return new ReplyHeaderDecoder().wrap(reply, MessageHeaderDecoder.ENCODED_LENGTH);
    }

    CommandReplyDecoder commandReply() {
        return new CommandReplyDecoder().wrapAndApplyHeader(reply, 0, headerDecoder);
    }

    void header(final CommandHeaderEncoder header, final Role role, final int sender, final long incarnation) {
        local.address(header, sender(role, sender, incarnation));
    }

    Sender sender(final Role role, final int id, final long incarnation) {
        return new Sender(role, id, incarnation, sessionId);
    }

    Sender operator() {
        return sender(Role.OPERATOR, 0, 0);
    }

    Sender em(final int em, final long incarnation) {
        return sender(Role.EXTENT_MANAGER, em, incarnation);
    }

    void tick(final long ms) {
        local.tick(ms);
    }

    /** Logs the entry without limits, as released versions did, because the golden snapshots contain log positions. */
    void raiseLevel(final int level) {
        apply(0, buffer -> {
            Blank.message(new RaiseLevelEncoder(), buffer, headerEncoder)
                    .release(1 << Short.SIZE)
                    .level(level);
            headerEncoder.version(2).blockLength(RaiseLevelEncoder.limitsEncodingOffset());
            return RaiseLevelEncoder.limitsEncodingOffset();
        });
    }

    void logLimits(final Limits limits) {
        apply(0, buffer -> {
            final RaiseLevelEncoder raise = Blank.message(new RaiseLevelEncoder(), buffer, headerEncoder);
            new LoggedLimits(limits, 4_096, true)
                    .encode(raise.level(FeatureLevel.NEWEST).limits());
            return raise.encodedLength();
        });
    }

    void sessionClosed(final long session) {
        local.closeSession(session);
    }

    @Override
    public void close() {
        try {
            engine.verify();
        } finally {
            local.close();
        }
    }
}
