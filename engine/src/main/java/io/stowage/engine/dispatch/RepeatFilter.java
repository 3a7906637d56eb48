package io.stowage.engine.dispatch;

import io.stowage.codecs.CheckStopDecoder;
import io.stowage.codecs.MessageHeaderDecoder;
import io.stowage.codecs.Reason;
import io.stowage.codecs.ReplyHeaderDecoder;
import io.stowage.codecs.ReplyHeaderEncoder;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.Role;
import io.stowage.codecs.TroubleKind;
import io.stowage.codecs.wire.IdempotencyKeys;
import io.stowage.codecs.wire.Templates;
import io.stowage.engine.audit.AuditRecorder;
import io.stowage.engine.command.CommandContext;
import io.stowage.engine.command.Frame;
import io.stowage.engine.command.Replies;
import io.stowage.engine.command.ReplySink;
import io.stowage.engine.state.FeatureLevel;
import io.stowage.engine.state.Tables;
import io.stowage.engine.table.RowTable;
import org.agrona.DirectBuffer;

/**
 * Lets a command from the HTTPS listener take effect once, also across a failover or restart. It stores the reply under
 * the command's idempotency key, and sends it again for a repetition. A refused command has changed nothing, and runs again.
 */
final class RepeatFilter implements ReplySink {
    private static final int HEADER_OFFSET = MessageHeaderDecoder.ENCODED_LENGTH;

    private final Tables tables;
    private final Replies replies;
    private final ReplyHeaderDecoder reply = new ReplyHeaderDecoder();
    private final ReplyHeaderEncoder replayed = new ReplyHeaderEncoder();
    private ReplySink sink = ReplySink.NONE;
    private long key;
    private long fingerprint;

    RepeatFilter(final Tables tables, final Replies replies) {
        this.tables = tables;
        this.replies = replies;
    }

    /** Returns whether the command is to be applied. If not, it has been answered. */
    boolean admits(final CommandContext command) {
        final long correlationId = command.correlationId();
        if (correlationId >= 0 || tables.cluster.level() < FeatureLevel.V0_9) {
            return true;
        }
        final int templateId = Frame.templateId(command.buffer(), 0);
        if (IdempotencyKeys.lacksKey(correlationId) && IdempotencyKeys.isRequiredFor(templateId)) {
            return admitsWithoutKey(command);
        }
        return !IdempotencyKeys.hasKey(correlationId) || !isRemembered(templateId) || admitsWithKey(command);
    }

    /** Keepalives, heartbeats, reports and stop checks may be repeated, and are so many that they would displace the rest. */
    private static boolean isRemembered(final int templateId) {
        return IdempotencyKeys.isRequiredFor(templateId)
                || (AuditRecorder.isChange(templateId) && templateId != CheckStopDecoder.TEMPLATE_ID);
    }

    private boolean admitsWithoutKey(final CommandContext command) {
        final int id = (int) command.header().sender();
        final int em = tables.ems.findById(id);
        if (em == RowTable.NONE) {
            // The handler refuses it.
            return true;
        }
        if (tables.ems.mayOmitKeys(em)) {
            tables.faults.note(TroubleKind.KEYS_MISSING, id, command.timestampMs());
            return true;
        }
        replies.send(command, ResultCode.MALFORMED, Reason.KEY_MISSING, 0, 0);
        return false;
    }

    private boolean admitsWithKey(final CommandContext command) {
        key = command.correlationId();
        fingerprint = command.fingerprint();
        final int row = tables.keys.find(key);
        if (row == RowTable.NONE) {
            sink = command.sink();
            command.sink(this);
            return true;
        }
        final int length = tables.keys.replyLength(row);
        if (tables.keys.fingerprint(row) != fingerprint) {
            replies.send(command, ResultCode.MALFORMED, Reason.KEY_REUSED, 0, 0);
        } else if (tables.storedReplies.copy(tables.keys.replyStart(row), length, replies.buffer())) {
            replayed.wrap(replies.buffer(), HEADER_OFFSET).reserved(0, IdempotencyKeys.REPLAYED);
            replies.send(command, length - HEADER_OFFSET);
        } else {
            replies.send(command, ResultCode.CONFLICT, Reason.ALREADY_APPLIED, 0, 0);
        }
        return false;
    }

    @Override
    public void onReply(final long session, final DirectBuffer buffer, final int offset, final int length) {
        // A command can also cause the reply to another one, which has waited.
        if (Templates.isReply(Frame.templateId(buffer, offset))
                && reply.wrap(buffer, offset + HEADER_OFFSET).correlationId() == key
                && (reply.result() == ResultCode.OK || reply.result() == ResultCode.PARTIAL)) {
            tables.keys.add(key, fingerprint, tables.storedReplies.append(buffer, offset, length), length);
        }
        sink.onReply(session, buffer, offset, length);
    }

    @Override
    public void onEvent(final Role role, final int id, final DirectBuffer buffer, final int offset, final int length) {
        sink.onEvent(role, id, buffer, offset, length);
    }
}
