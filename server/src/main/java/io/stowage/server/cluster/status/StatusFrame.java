package io.stowage.server.cluster.status;

import io.stowage.codecs.BooleanType;
import io.stowage.codecs.MemberStatusReplyDecoder;
import io.stowage.codecs.MemberStatusReplyEncoder;
import io.stowage.codecs.MessageHeaderDecoder;
import io.stowage.codecs.MessageHeaderEncoder;
import io.stowage.codecs.wire.MemberStatus;
import java.nio.ByteOrder;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Encodes and decodes status frames, which consist of the cluster's UUID and a {@code MemberStatusReply}. Between
 * members, the only row is the sender's.
 */
final class StatusFrame {
    private static final int MESSAGE_OFFSET = 2 * Long.BYTES;
    private static final int EMPTY_LENGTH = MESSAGE_OFFSET
            + MessageHeaderEncoder.ENCODED_LENGTH
            + MemberStatusReplyEncoder.BLOCK_LENGTH
            + MemberStatusReplyEncoder.RowsEncoder.sbeHeaderSize();
    private static final int ROW_LENGTH = MemberStatusReplyEncoder.RowsEncoder.sbeBlockLength();

    private StatusFrame() {}

    static DirectBuffer encode(final UUID cluster, final List<MemberStatus> statuses) {
        final UnsafeBuffer frame = new UnsafeBuffer(new byte[EMPTY_LENGTH + ROW_LENGTH * statuses.size()]);
        frame.putLong(0, cluster.getMostSignificantBits(), ByteOrder.LITTLE_ENDIAN);
        frame.putLong(Long.BYTES, cluster.getLeastSignificantBits(), ByteOrder.LITTLE_ENDIAN);
        writeRows(
                new MemberStatusReplyEncoder().wrapAndApplyHeader(frame, MESSAGE_OFFSET, new MessageHeaderEncoder()),
                statuses);
        return frame;
    }

    /** Returns the sender's status, or null if the frame is malformed or from another cluster. */
    static @Nullable MemberStatus decode(
            final UUID cluster, final DirectBuffer buffer, final int offset, final int length) {
        final List<MemberStatus> rows = rows(buffer, offset, length);
        return rows.size() == 1
                        && buffer.getLong(offset, ByteOrder.LITTLE_ENDIAN) == cluster.getMostSignificantBits()
                        && buffer.getLong(offset + Long.BYTES, ByteOrder.LITTLE_ENDIAN)
                                == cluster.getLeastSignificantBits()
                ? rows.getFirst()
                : null;
    }

    /** Returns the schema version of the sender of a frame that {@link #decode} has accepted. */
    static int schemaVersion(final DirectBuffer buffer, final int offset) {
        return new MessageHeaderDecoder().wrap(buffer, offset + MESSAGE_OFFSET).version();
    }

    /**
     * Decodes the member statuses in a frame, omitting truncated ones. Returns an empty list if the frame's header is
     * invalid.
     */
    static List<MemberStatus> rows(final DirectBuffer buffer, final int offset, final int length) {
        final MessageHeaderDecoder header = new MessageHeaderDecoder().wrap(buffer, offset + MESSAGE_OFFSET);
        if (length < EMPTY_LENGTH
                || header.schemaId() != MessageHeaderDecoder.SCHEMA_ID
                || header.templateId() != MemberStatusReplyDecoder.TEMPLATE_ID
                || length < EMPTY_LENGTH + header.blockLength() - MemberStatusReplyDecoder.BLOCK_LENGTH) {
            return List.of();
        }
        final MemberStatusReplyDecoder reply =
                new MemberStatusReplyDecoder().wrapAndApplyHeader(buffer, offset + MESSAGE_OFFSET, header);
        final MemberStatusReplyDecoder.RowsDecoder rows = reply.rows();
        final List<MemberStatus> statuses = new ArrayList<>();
        while (rows.hasNext() && reply.limit() + ROW_LENGTH <= offset + length) {
            statuses.add(MemberStatus.of(rows.next()));
        }
        return List.copyOf(statuses);
    }

    static void writeRows(final MemberStatusReplyEncoder reply, final List<MemberStatus> statuses) {
        final MemberStatusReplyEncoder.RowsEncoder rows = reply.rowsCount(statuses.size());
        for (final MemberStatus status : statuses) {
            rows.next()
                    .member(status.member())
                    .joined(flag(status.joined()))
                    .logPosition(status.logPosition())
                    .lagBytes(status.lagBytes())
                    .lagMs(status.lagMs())
                    .freeBytes(status.freeBytes())
                    .minFreeBytes(status.minFreeBytes())
                    .flushMicros(status.flushMicros())
                    .diskSlow(flag(status.diskSlow()))
                    .certificateExpiryMs(status.certificateExpiryMs())
                    .certificateLacksName(flag(status.certificateLacksName()))
                    .possibleLossMs(status.possibleLossMs())
                    .encrypted(flag(status.encrypted()));
        }
    }

    private static BooleanType flag(final boolean value) {
        return value ? BooleanType.TRUE : BooleanType.FALSE;
    }
}
