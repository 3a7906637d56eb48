package io.stowage.server.audit;

import io.stowage.codecs.AuditClientEncoder;
import io.stowage.codecs.AuditOutcomeEncoder;
import io.stowage.codecs.MessageHeaderEncoder;
import io.stowage.codecs.Reason;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.Role;
import io.stowage.engine.Engine;
import io.stowage.engine.audit.AuditRecorder;
import io.stowage.engine.state.FeatureLevel;
import io.stowage.server.session.ClientOrigin;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;

/** Encodes the log entries that feed the audit trail. Each method returns the length of the frame in {@link #buffer()}. Does not allocate. */
public final class AuditFrames {
    private static final int MAX_COMMAND_BYTES = 512;

    /** The schema version in the headers. It is fixed, because members of all releases must derive the same bytes. */
    private static final int VERSION = 5;

    private final UnsafeBuffer buffer = new UnsafeBuffer(new byte[2 * MAX_COMMAND_BYTES]);
    private final MessageHeaderEncoder header = new MessageHeaderEncoder();
    private final AuditClientEncoder client = new AuditClientEncoder();
    private final AuditOutcomeEncoder outcome = new AuditOutcomeEncoder();

    public AuditFrames() {}

    /** Returns whether a request of a role belongs in the audit trail at the engine's feature level. */
    public static boolean isAudited(
            final Engine engine, final Role role, final DirectBuffer request, final int offset, final int length) {
        return ClientOrigin.isAudited(role)
                && AuditRecorder.isChange(request, offset, length, engine.level())
                && engine.level() >= FeatureLevel.V0_5;
    }

    /** Returns whether a refusal before the engine is recorded. Invalid frames are not, because versions may differ in which commands they know. */
    public static boolean isRecorded(final ResultCode refusal) {
        return refusal == ResultCode.NOT_AUTHORISED || refusal == ResultCode.CONFLICT;
    }

    public DirectBuffer buffer() {
        return buffer;
    }

    public int client(final long sessionId, final Role role, final ClientOrigin origin) {
        origin.writeTo(client.wrapAndApplyHeader(buffer, 0, header)
                .sessionId(sessionId)
                .role(role));
        header.version(VERSION);
        return MessageHeaderEncoder.ENCODED_LENGTH + client.encodedLength();
    }

    public int outcome(
            final long sessionId,
            final ResultCode result,
            final Reason reason,
            final DirectBuffer command,
            final int offset,
            final int length) {
        final int kept = Math.min(length, MAX_COMMAND_BYTES);
        outcome.wrapAndApplyHeader(buffer, 0, header)
                .sessionId(sessionId)
                .reason(reason)
                .result(result)
                .frameCount(kept);
        header.version(VERSION);
        buffer.putBytes(outcome.limit(), command, offset, kept);
        return outcome.limit() + kept;
    }
}
