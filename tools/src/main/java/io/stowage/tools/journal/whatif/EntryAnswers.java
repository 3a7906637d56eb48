package io.stowage.tools.journal.whatif;

import io.stowage.codecs.MessageHeaderDecoder;
import io.stowage.codecs.ReplyHeaderDecoder;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.Role;
import io.stowage.engine.command.ReplySink;
import java.util.ArrayList;
import java.util.List;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** Collects, in order, the replies and events that an engine produces for one log entry. */
final class EntryAnswers implements ReplySink {
    private static final int REPLY = -1;

    private final List<Answer> all = new ArrayList<>();
    private final ReplyHeaderDecoder header = new ReplyHeaderDecoder();

    /**
     * A reply or an event.
     *
     * @param role the role of an event's recipient, or -1 for a reply.
     * @param to the session ID of a reply, or the recipient ID of an event.
     * @param frame a copy of the message.
     */
    record Answer(int role, long to, DirectBuffer frame) {}

    void clear() {
        all.clear();
    }

    @Override
    public void onReply(final long sessionId, final DirectBuffer buffer, final int offset, final int length) {
        all.add(new Answer(REPLY, sessionId, copy(buffer, offset, length)));
    }

    @Override
    public void onEvent(final Role role, final int id, final DirectBuffer buffer, final int offset, final int length) {
        all.add(new Answer(role.value(), id, copy(buffer, offset, length)));
    }

    private static DirectBuffer copy(final DirectBuffer buffer, final int offset, final int length) {
        final byte[] bytes = new byte[length];
        buffer.getBytes(offset, bytes);
        return new UnsafeBuffer(bytes);
    }

    List<Answer> all() {
        return List.copyOf(all);
    }

    boolean isSameAs(final EntryAnswers other) {
        return all.equals(other.all);
    }

    /** Returns the replies, without the events. */
    List<DirectBuffer> replies() {
        return all.stream()
                .filter(answer -> answer.role() == REPLY)
                .map(Answer::frame)
                .toList();
    }

    /** Returns the result of the first reply. Entries written by the server itself have no reply, and count as OK. */
    ResultCode result() {
        for (final Answer answer : all) {
            if (answer.role() == REPLY) {
                return result(answer.frame());
            }
        }
        return ResultCode.OK;
    }

    /** Returns the result code in a reply. */
    ResultCode result(final DirectBuffer reply) {
        return header.wrap(reply, MessageHeaderDecoder.ENCODED_LENGTH).result();
    }
}
