package io.stowage.engine.audit;

import io.stowage.codecs.AuditClientDecoder;
import io.stowage.codecs.AuditOutcomeDecoder;
import io.stowage.codecs.BooleanType;
import io.stowage.codecs.CheckStopDecoder;
import io.stowage.codecs.CheckStopReplyDecoder;
import io.stowage.codecs.DiskGoneDecoder;
import io.stowage.codecs.FindPeersDecoder;
import io.stowage.codecs.KeepAliveDecoder;
import io.stowage.codecs.MemberControlDecoder;
import io.stowage.codecs.MessageHeaderDecoder;
import io.stowage.codecs.Reason;
import io.stowage.codecs.ReplyHeaderDecoder;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.Role;
import io.stowage.codecs.StopMode;
import io.stowage.codecs.wire.Templates;
import io.stowage.engine.command.CommandContext;
import io.stowage.engine.command.Frame;
import io.stowage.engine.command.ReplySink;
import io.stowage.engine.state.AuditTable;
import io.stowage.engine.state.FeatureLevel;
import io.stowage.engine.state.Tables;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/** Records the commands of the sessions that an {@code AuditClient} entry has identified. It reads each result from the reply, which it passes on. */
public final class AuditRecorder implements ReplySink {
    /** Receives each new record on the engine's thread, and must not block. */
    @FunctionalInterface
    public interface Listener {
        void onRecord(long position, AuditRecord record, int length);
    }

    /** The holder of the stop lock polls by repeating its command. Within this time, a repetition with the same answer is not recorded. */
    private static final long POLL_WINDOW_MS = 600_000;

    private static final int STOP_MODE_OFFSET = Frame.COMMAND_HEADER_OFFSET + CheckStopDecoder.modeEncodingOffset();

    private final Tables tables;
    private final AuditRecord record = new AuditRecord();
    private final AuditRecord newest = new AuditRecord();
    private final CommandDetails details;
    private final AuditClientDecoder client = new AuditClientDecoder();
    private final AuditOutcomeDecoder outcome = new AuditOutcomeDecoder();
    private final ReplyHeaderDecoder reply = new ReplyHeaderDecoder();
    private final CheckStopReplyDecoder stopReply = new CheckStopReplyDecoder();
    private final UnsafeBuffer embedded = new UnsafeBuffer();
    private @Nullable Listener listener;
    private ReplySink sink = ReplySink.NONE;
    private long sessionId;
    private int templateId;
    private ResultCode result = ResultCode.NULL_VAL;
    private Reason reason = Reason.NONE;

    public AuditRecorder(final Tables tables) {
        this.tables = tables;
        details = new CommandDetails(tables, record);
    }

    /** Returns whether a message is an administrative change, as opposed to a query or the routine work of chunks and extent managers. */
    public static boolean isChange(final int templateId) {
        return switch (templateId) {
            case KeepAliveDecoder.TEMPLATE_ID, FindPeersDecoder.TEMPLATE_ID, DiskGoneDecoder.TEMPLATE_ID -> false;
            case MemberControlDecoder.TEMPLATE_ID -> true;
            default -> Templates.isCommand(templateId) && !Templates.isOfExtentManagers(templateId);
        };
    }

    /** Returns whether a frame, which need not be valid, is an administrative change at a feature level. */
    public static boolean isChange(final DirectBuffer buffer, final int offset, final int length, final int level) {
        if (length < Frame.MIN_COMMAND_LENGTH) {
            return false;
        }
        final int templateId = Frame.templateId(buffer, offset);
        return isChange(templateId)
                && Frame.schemaId(buffer, offset) == MessageHeaderDecoder.SCHEMA_ID
                && !(templateId == CheckStopDecoder.TEMPLATE_ID
                        && length > STOP_MODE_OFFSET
                        && buffer.getByte(offset + STOP_MODE_OFFSET) == StopMode.CHECK.value()
                        && !(level >= FeatureLevel.V0_6 && overridesStopCheck(buffer, offset, length)));
    }

    private static boolean overridesStopCheck(final DirectBuffer buffer, final int offset, final int length) {
        final int flag = Frame.COMMAND_HEADER_OFFSET + CheckStopDecoder.ignoreUnexplainedEncodingOffset();
        return Frame.version(buffer, offset) >= CheckStopDecoder.ignoreUnexplainedSinceVersion()
                && length > flag
                && buffer.getByte(offset + flag) == BooleanType.TRUE.value();
    }

    public void listener(final Listener value) {
        listener = value;
    }

    /** Returns whether a session's changes are recorded without a further {@code AuditClient} entry. */
    public boolean knows(final long session) {
        return tables.auditClients.has(session);
    }

    /** Notes when recording begins. */
    public void onEnabled(final CommandContext command) {
        tables.auditChanges.sinceMs(command.timestampMs());
        tables.auditRefusals.sinceMs(command.timestampMs());
    }

    /** Forgets all clients, because session IDs are used again after a restart. */
    public void onRestart() {
        tables.auditClients.wipe();
    }

    public void onClient(final CommandContext entry) {
        if (tables.cluster.level() >= FeatureLevel.V0_5) {
            tables.auditClients.put(
                    client.wrap(entry.buffer(), entry.messageOffset(), entry.blockLength(), entry.version()));
        }
    }

    public void onOutcome(final CommandContext entry) {
        outcome.wrap(entry.buffer(), entry.messageOffset(), entry.blockLength(), entry.version());
        final int length = outcome.frame().count();
        embedded.wrap(entry.buffer(), outcome.limit(), length);
        if (knows(outcome.sessionId()) && isChange(embedded, 0, length, tables.cluster.level())) {
            describe(entry, outcome.sessionId(), embedded, length);
            result = outcome.result() == ResultCode.OK ? ResultCode.NULL_VAL : outcome.result();
            reason = outcome.reason();
            finish(entry);
        }
    }

    /** Begins a record if the command is audited. In that case it returns true, and {@link #finish} must follow the command. */
    public boolean begin(final CommandContext command) {
        if (!isChange(command.buffer(), 0, command.length(), tables.cluster.level()) || !knows(command.sessionId())) {
            return false;
        }
        describe(command, command.sessionId(), command.buffer(), command.length());
        result = ResultCode.NULL_VAL;
        reason = Reason.NONE;
        sink = command.sink();
        command.sink(this);
        return true;
    }

    public void finish(final CommandContext command) {
        if (reason == Reason.STOP_CHECK_PENDING) {
            // The sender polls, and the command that ends the check is recorded.
            return;
        }
        final int length = record.finish(result, reason);
        final boolean isAccepted =
                result == ResultCode.OK || result == ResultCode.PARTIAL || result == ResultCode.NULL_VAL;
        final AuditTable table = isAccepted ? tables.auditChanges : tables.auditRefusals;
        if (templateId == CheckStopDecoder.TEMPLATE_ID
                && table.copy(table.newestIndex(), newest.buffer()) == length
                && record.repeats(newest)
                && record.timeMs() - newest.timeMs() < POLL_WINDOW_MS) {
            return;
        }
        table.append(command.position(), record.buffer(), length);
        if (listener != null) {
            listener.onRecord(command.position(), record, length);
        }
    }

    @Override
    public void onReply(final long session, final DirectBuffer buffer, final int offset, final int length) {
        final int replyId = Frame.templateId(buffer, offset);
        if (session == sessionId && Templates.isReply(replyId)) {
            final int body = offset + MessageHeaderDecoder.ENCODED_LENGTH;
            result = reply.wrap(buffer, body).result();
            reason = reply.reason();
            if (replyId == CheckStopReplyDecoder.TEMPLATE_ID) {
                stopReply.wrap(buffer, body, CheckStopReplyDecoder.BLOCK_LENGTH, CheckStopReplyDecoder.SCHEMA_VERSION);
                record.field("answer").word(stopReply.answer().name());
            }
        }
        sink.onReply(session, buffer, offset, length);
    }

    @Override
    public void onEvent(final Role role, final int id, final DirectBuffer buffer, final int offset, final int length) {
        sink.onEvent(role, id, buffer, offset, length);
    }

    private void describe(final CommandContext entry, final long session, final DirectBuffer frame, final int length) {
        sessionId = session;
        templateId = Frame.templateId(frame, 0);
        record.begin(entry.timestampMs(), templateId, tables.auditClients.get(session, client));
        details.write(frame, length);
    }
}
