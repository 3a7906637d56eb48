package io.stowage.server.ingress;

import io.stowage.codecs.CommandHeaderDecoder;
import io.stowage.codecs.KeepAliveDecoder;
import io.stowage.codecs.MessageHeaderDecoder;
import io.stowage.codecs.Reason;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.Role;
import io.stowage.codecs.wire.FirstBlock;
import io.stowage.engine.Engine;
import io.stowage.engine.state.FeatureLevel;
import io.stowage.engine.state.LoggedLimits;
import io.stowage.server.session.Authorisation;
import io.stowage.server.session.SessionIdentity;
import java.util.function.IntSupplier;
import org.agrona.DirectBuffer;

/**
 * Validates a session's request before it reaches the journal or engine: its protocol, length, cluster, sender and
 * permission. The engine validates the content. The result depends only on the frame, the session's identity, the
 * settings and the feature level, so all members agree. Confined to the server thread.
 */
public final class RequestValidator {
    /** What is to be done with a frame. */
    public enum Verdict {
        /** A valid command, to be logged and applied. */
        COMMAND,
        /** A valid query, to be answered from the state. */
        QUERY,
        /** An invalid request, to be refused with the validator's result, reason and values. */
        REFUSE,
        /** A frame too short to reply to. */
        DROP
    }

    private static final int SBE_HEADER_LENGTH = MessageHeaderDecoder.ENCODED_LENGTH;
    private static final int CORRELATION_OFFSET =
            SBE_HEADER_LENGTH + CommandHeaderDecoder.correlationIdEncodingOffset();
    private static final int KEPT_ALIVE_OFFSET = SBE_HEADER_LENGTH + KeepAliveDecoder.chunkEncodingOffset();
    public static final int ANSWERABLE_LENGTH = CORRELATION_OFFSET + Long.BYTES;

    private final MessageHeaderDecoder header = new MessageHeaderDecoder();
    private final CommandHeaderDecoder command = new CommandHeaderDecoder();
    /** The keepalive block length common to all versions, because chunks may be older than this server. */
    private static final int MIN_KEEP_ALIVE_LENGTH = FirstBlock.length(KeepAliveDecoder.class);

    private Authorisation authorisation;
    private final long clusterHigh;
    private final long clusterLow;
    private int maxFrameLength;

    private IntSupplier level = () -> FeatureLevel.NEWEST;
    private long correlationId;
    private ResultCode result = ResultCode.OK;
    private Reason reason = Reason.NONE;
    private long expected;
    private long found;

    public RequestValidator(
            final Authorisation authorisation,
            final long clusterHigh,
            final long clusterLow,
            final int maxFrameLength) {
        this.authorisation = authorisation;
        this.clusterHigh = clusterHigh;
        this.clusterLow = clusterLow;
        this.maxFrameLength = maxFrameLength;
    }

    /**
     * Makes the validator refuse commands, and role permissions, that were introduced after the active feature level,
     * which {@code inForce} supplies. This member then behaves like an older one in the same cluster. Returns this.
     */
    public RequestValidator atLevel(final IntSupplier inForce) {
        level = inForce;
        return this;
    }

    /** Applies a cluster's limits from now on. */
    public void enforce(final LoggedLimits limits) {
        authorisation = Authorisation.ofMember(limits.operatorMayActForOthers());
        maxFrameLength = limits.maxCommandBytes();
    }

    /**
     * Checks a frame's format, cluster, sender and permission, and returns whether it is a valid command, a valid
     * query, to be refused, or too short to answer. The details of a refusal are kept until the next one.
     */
    public Verdict check(
            final SessionIdentity identity, final DirectBuffer buffer, final int offset, final int length) {
        if (length < ANSWERABLE_LENGTH) {
            return Verdict.DROP;
        }
        correlationId = buffer.getLong(offset + CORRELATION_OFFSET, CommandHeaderDecoder.BYTE_ORDER);
        header.wrap(buffer, offset);
        if (header.schemaId() != MessageHeaderDecoder.SCHEMA_ID) {
            return refuse(ResultCode.MALFORMED, Reason.WRONG_SCHEMA, MessageHeaderDecoder.SCHEMA_ID, header.schemaId());
        }
        final int templateId = header.templateId();
        if (!authorisation.isKnown(templateId) || FeatureLevel.ofCommand(templateId) > level.getAsInt()) {
            return refuse(ResultCode.MALFORMED, Reason.UNKNOWN_TEMPLATE, 0, templateId);
        }
        final int needed = SBE_HEADER_LENGTH + Math.max(header.blockLength(), CommandHeaderDecoder.ENCODED_LENGTH);
        if (header.blockLength() < CommandHeaderDecoder.ENCODED_LENGTH || length < needed) {
            return refuse(ResultCode.MALFORMED, Reason.TRUNCATED, needed, length);
        }
        // A leader sizes its batches of chunk frames by its own setting, which may not be in effect yet.
        if (length > maxFrameLength && (identity.role() != Role.MEMBER || level.getAsInt() < FeatureLevel.V0_6)) {
            return refuse(ResultCode.MALFORMED, Reason.BAD_SIZE, maxFrameLength, length);
        }
        command.wrap(buffer, offset + SBE_HEADER_LENGTH);
        if (command.clusterHigh() != clusterHigh || command.clusterLow() != clusterLow) {
            return refuse(ResultCode.WRONG_CLUSTER, Reason.NONE, 0, 0);
        }
        return checkSender(identity, templateId, buffer, offset);
    }

    /** Returns the correlation ID of the last frame that was not dropped. */
    public long correlationId() {
        return correlationId;
    }

    /** Returns the result code of the last refusal. */
    public ResultCode result() {
        return result;
    }

    /** Returns the detailed reason for the last refusal. */
    public Reason reason() {
        return reason;
    }

    /** Returns the expected value to report with the last refusal. */
    public long expected() {
        return expected;
    }

    /** Returns the actual value to report with the last refusal. */
    public long found() {
        return found;
    }

    private Verdict checkSender(
            final SessionIdentity identity, final int templateId, final DirectBuffer buffer, final int offset) {
        final Role role = command.role();
        if (!authorisation.mayActAs(identity.role(), role)) {
            return refuse(
                    ResultCode.NOT_AUTHORISED,
                    Reason.SENDER_MISMATCH,
                    identity.role().value(),
                    command.roleRaw());
        }
        if (!authorisation.maySend(identity.role(), templateId)
                || FeatureLevel.ofPermission(identity.role(), templateId) > level.getAsInt()) {
            return refuse(ResultCode.NOT_AUTHORISED, Reason.NONE, 0, templateId);
        }
        if (authorisation.lacksMembers(templateId)) {
            return refuse(ResultCode.CONFLICT, Reason.NO_MEMBERS, 0, 0);
        }
        int named = (int) command.sender();
        if (identity.mayActFor(named) && templateId == KeepAliveDecoder.TEMPLATE_ID) {
            if (header.blockLength() < MIN_KEEP_ALIVE_LENGTH) {
                return refuse(ResultCode.MALFORMED, Reason.TRUNCATED, MIN_KEEP_ALIVE_LENGTH, header.blockLength());
            }
            // A keepalive repeats the chunk ID in its body, so check that one too.
            named = buffer.getInt(offset + KEPT_ALIVE_OFFSET, CommandHeaderDecoder.BYTE_ORDER);
        }
        if (!identity.mayActFor(named)) {
            return refuse(
                    ResultCode.NOT_AUTHORISED,
                    Reason.SENDER_MISMATCH,
                    Integer.toUnsignedLong(identity.sender()),
                    Integer.toUnsignedLong(named));
        }
        return Engine.isQuery(templateId) ? Verdict.QUERY : Verdict.COMMAND;
    }

    private Verdict refuse(
            final ResultCode refusedResult,
            final Reason refusedReason,
            final long expectedValue,
            final long foundValue) {
        result = refusedResult;
        reason = refusedReason;
        expected = expectedValue;
        found = foundValue;
        return Verdict.REFUSE;
    }
}
