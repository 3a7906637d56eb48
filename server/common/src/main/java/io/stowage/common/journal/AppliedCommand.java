package io.stowage.common.journal;

import io.stowage.client.blocking.internal.AuditRow;
import io.stowage.codecs.AuditOutcomeDecoder;
import io.stowage.codecs.CommandHeaderDecoder;
import io.stowage.codecs.MessageHeaderDecoder;
import io.stowage.codecs.Reason;
import io.stowage.codecs.ReplyHeaderDecoder;
import io.stowage.codecs.ReserveForAllocationDecoder;
import io.stowage.codecs.ReserveForRepositionDecoder;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.Role;
import io.stowage.codecs.wire.Templates;
import io.stowage.engine.Engine;
import io.stowage.engine.audit.AuditRecord;
import io.stowage.engine.command.CommandShape;
import io.stowage.engine.command.ReplySink;
import java.util.List;
import java.util.Locale;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.sbe.MessageDecoderFlyweight;
import org.jspecify.annotations.Nullable;

/**
 * The current entry of a replay, with its result. The journal holds no replies, but a replay produces the same ones. A
 * listener passes on {@link #onEntry} and {@link #onReply}, and reads the result after the entry. Reusable.
 */
public final class AppliedCommand implements ReplySink {
    private static final int BODY_OFFSET = MessageHeaderDecoder.ENCODED_LENGTH;

    private final UnsafeBuffer frame = new UnsafeBuffer(0, 0);
    private final ExpandableArrayBuffer reply = new ExpandableArrayBuffer();
    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final ReplyHeaderDecoder replyHeader = new ReplyHeaderDecoder();
    private long position;
    private long timeMs;
    private long sessionId;
    private int templateId;
    private int replyLength;
    private ResultCode result = ResultCode.NULL_VAL;
    private Reason reason = Reason.NONE;
    private @Nullable AuditRow audit;

    public AppliedCommand() {}

    /** Makes {@link #audit} available. This replaces the engine's audit listener. */
    public void listenToAudit(final Engine engine) {
        engine.auditListener(this::onAuditRecord);
    }

    /** Starts an entry. Its buffer must stay valid while this object is read. */
    public void onEntry(
            final long entryPosition,
            final long timestampMs,
            final long entrySessionId,
            final DirectBuffer buffer,
            final int offset,
            final int length) {
        position = entryPosition;
        timeMs = timestampMs;
        sessionId = entrySessionId;
        frame.wrap(buffer, offset, length);
        templateId = Engine.templateId(buffer, offset, length);
        replyLength = 0;
        result = ResultCode.NULL_VAL;
        reason = Reason.NONE;
        audit = null;
        if (templateId == AuditOutcomeDecoder.TEMPLATE_ID && isWellFormed()) {
            // The entry stands for a command that the server answered without the engine.
            final AuditOutcomeDecoder outcome = decode(new AuditOutcomeDecoder());
            result = outcome.result();
            reason = outcome.reason();
        }
    }

    @Override
    public void onReply(final long replySessionId, final DirectBuffer buffer, final int offset, final int length) {
        if (replySessionId == sessionId && Templates.isReply(Engine.templateId(buffer, offset, length))) {
            reply.putBytes(0, buffer, offset, length);
            replyLength = length;
            result = replyHeader.wrap(reply, BODY_OFFSET).result();
            reason = replyHeader.reason();
        }
    }

    @Override
    public void onEvent(final Role role, final int id, final DirectBuffer buffer, final int offset, final int length) {
        // Events are not part of the result.
    }

    private void onAuditRecord(final long recordPosition, final AuditRecord record, final int length) {
        final int address = record.nextText(AuditRecord.NAME_OFFSET);
        audit = new AuditRow(
                recordPosition,
                record.timeMs(),
                record.role(),
                text(record, AuditRecord.NAME_OFFSET),
                text(record, address),
                record.command(),
                text(record, record.nextText(address)),
                record.result(),
                record.reason());
    }

    private static String text(final AuditRecord record, final int offset) {
        return record.buffer().getStringWithoutLengthUtf8(offset, record.nextText(offset) - 1 - offset);
    }

    public long position() {
        return position;
    }

    public long timeMs() {
        return timeMs;
    }

    public long sessionId() {
        return sessionId;
    }

    /** Returns the entry's template ID, or -1 if it is not of this schema. */
    public int templateId() {
        return templateId;
    }

    /** Returns the entry's frame, from offset 0 to the buffer's capacity. */
    public DirectBuffer frame() {
        return frame;
    }

    /** Returns whether the entry can be decoded. */
    public boolean isWellFormed() {
        return CommandShape.check(frame, 0, frame.capacity()) == Reason.NONE;
    }

    /** Wraps a decoder around the entry, which must be well formed and of the decoder's type. */
    public <D extends MessageDecoderFlyweight> D decode(final D decoder) {
        header.wrap(frame, 0);
        decoder.wrap(frame, BODY_OFFSET, header.blockLength(), header.version());
        return decoder;
    }

    /** Returns the reply's frame, from offset 0 to the buffer's capacity, or null if there was none. */
    public @Nullable DirectBuffer reply() {
        return replyLength == 0 ? null : new UnsafeBuffer(reply, 0, replyLength);
    }

    /** Returns whether the entry has a result. Most of those that the server writes itself have none. */
    public boolean hasResult() {
        return result != ResultCode.NULL_VAL;
    }

    public ResultCode result() {
        return result;
    }

    public Reason reason() {
        return reason;
    }

    /** Returns whether the command was refused, wholly or in part. */
    public boolean isRefused() {
        return hasResult() && result != ResultCode.OK;
    }

    /** Returns whether the entry requests space, so that {@code stowage explain} can explain it. */
    public boolean isReservation() {
        return (templateId == ReserveForAllocationDecoder.TEMPLATE_ID
                        || templateId == ReserveForRepositionDecoder.TEMPLATE_ID)
                && isWellFormed();
    }

    /** Decodes the result of each item of a reservation. Other commands have none. */
    public List<ItemResult> items() {
        return isReservation() ? ItemResult.of(this) : List.of();
    }

    /** Returns the entry that the command added to the audit trail, or null. */
    public @Nullable AuditRow audit() {
        return audit;
    }

    /**
     * Describes who sent a well-formed command, as in {@code ada from 10.0.4.17}. Without an audit entry, only the role
     * is known.
     */
    public String sender() {
        if (audit == null) {
            return Templates.isCommand(templateId)
                    ? describe(
                            new CommandHeaderDecoder().wrap(frame, BODY_OFFSET).role())
                    : "the server";
        }
        final String who = audit.name().isEmpty() ? describe(audit.role()) : audit.name();
        return switch (audit.address()) {
            case "" -> who;
            case "ipc" -> who + " on the server's machine";
            default -> who + " from " + audit.address();
        };
    }

    private static String describe(final Role role) {
        return switch (role) {
            case OPERATOR -> "an operator";
            case SERVICE_MANAGER -> "the service manager";
            case EXTENT_MANAGER -> "an extent manager";
            case CHUNK -> "a storage node";
            default ->
                "a client in the role " + role.name().toLowerCase(Locale.ROOT).replace('_', '-');
        };
    }
}
