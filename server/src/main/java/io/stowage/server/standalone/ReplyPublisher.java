package io.stowage.server.standalone;

import io.stowage.codecs.MessageHeaderDecoder;
import io.stowage.codecs.Reason;
import io.stowage.codecs.ReplyHeaderDecoder;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.Role;
import io.stowage.engine.command.ReplySink;
import io.stowage.server.datagram.DatagramLink;
import io.stowage.server.host.HostEntryFrames;
import io.stowage.server.session.RefusalFrame;
import io.stowage.server.session.Session;
import io.stowage.server.session.SessionSupervisor;
import io.stowage.server.session.SessionTable;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/** Routes the engine's replies and events to client sessions. Confined to the server thread. */
final class ReplyPublisher implements ReplySink {
    private final SessionTable table;
    private final SessionSupervisor supervisor;
    private final @Nullable DatagramLink datagrams;
    private final ReplyHeaderDecoder replyHeader = new ReplyHeaderDecoder();
    private final RefusalFrame refusal = new RefusalFrame();
    private long sentCount;

    ReplyPublisher(
            final SessionTable table, final SessionSupervisor supervisor, final @Nullable DatagramLink datagrams) {
        this.table = table;
        this.supervisor = supervisor;
        this.datagrams = datagrams;
    }

    /**
     * Returns the number of replies and events passed to Aeron sessions since the start. Those for datagram sessions
     * are not counted.
     */
    long sentCount() {
        return sentCount;
    }

    @Override
    public void onReply(final long sessionId, final DirectBuffer buffer, final int offset, final int length) {
        final Session session = sessionId == HostEntryFrames.HOST_SESSION ? null : table.byId(sessionId);
        if (session == null) {
            if (datagrams != null && sessionId != HostEntryFrames.HOST_SESSION) {
                datagrams.reply(sessionId, buffer, offset, length);
            }
            return;
        }
        if (!session.isOpen()) {
            return;
        }
        sentCount++;
        if (!supervisor.send(session, buffer, offset, length)) {
            replyIsTooLong(session, buffer, offset, length);
        }
    }

    @Override
    public void onEvent(final Role role, final int id, final DirectBuffer buffer, final int offset, final int length) {
        if (datagrams != null && role == Role.CHUNK) {
            datagrams.event(id, buffer, offset, length);
        }
        // Iterate backwards: a session that closes during the send is replaced by the last one, which already has the
        // event.
        for (int i = table.size() - 1; i >= 0; i--) {
            final Session session = table.at(i);
            if (SessionTable.isRecipient(session, role, id)) {
                sentCount++;
                supervisor.send(session, buffer, offset, length);
            }
        }
    }

    private void replyIsTooLong(final Session session, final DirectBuffer buffer, final int offset, final int length) {
        replyHeader.wrap(buffer, offset + MessageHeaderDecoder.ENCODED_LENGTH);
        final long limit = supervisor.maxFrameLength(session);
        final DirectBuffer instead = refusal.encode(
                replyHeader.correlationId(),
                replyHeader.position(),
                ResultCode.BUSY,
                Reason.LIMIT_REACHED,
                limit,
                length);
        supervisor.send(session, instead, 0, RefusalFrame.LENGTH);
    }
}
