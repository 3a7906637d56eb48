package io.stowage.common.journal;

import io.stowage.client.blocking.BlockingQueries;
import io.stowage.client.blocking.QueryChannel;
import io.stowage.codecs.CommandHeaderEncoder;
import io.stowage.codecs.MessageHeaderDecoder;
import io.stowage.codecs.Role;
import io.stowage.engine.Engine;
import io.stowage.engine.command.ReplySink;
import org.agrona.DirectBuffer;
import org.agrona.MutableDirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** Answers the operator's queries from an engine in this process, such as a replayed one. It cannot change the state. */
public final class EngineQueries implements QueryChannel, ReplySink {
    private final Engine engine;
    private final CommandHeaderEncoder header = new CommandHeaderEncoder();
    private byte[] reply = new byte[0];

    private EngineQueries(final Engine engine) {
        this.engine = engine;
    }

    /** Returns queries of the engine's current state. Use them on the engine's thread, between entries. */
    public static BlockingQueries of(final Engine engine) {
        return BlockingQueries.over(new EngineQueries(engine));
    }

    @Override
    public DirectBuffer ask(final MutableDirectBuffer frame, final int length) {
        if (!Engine.isQuery(Engine.templateId(frame, 0, length))) {
            throw new IllegalStateException("a past state answers only queries");
        }
        header.wrap(frame, MessageHeaderDecoder.ENCODED_LENGTH)
                .clusterHigh(engine.clusterHigh())
                .clusterLow(engine.clusterLow())
                .role(Role.OPERATOR);
        engine.onQuery(0, frame, 0, length, this);
        return new UnsafeBuffer(reply);
    }

    @Override
    public void onReply(final long sessionId, final DirectBuffer buffer, final int offset, final int length) {
        reply = new byte[length];
        buffer.getBytes(offset, reply);
    }

    @Override
    public void onEvent(final Role role, final int id, final DirectBuffer buffer, final int offset, final int length) {
        // Queries cause no events.
    }
}
