package io.stowage.sim.simulation;

import io.stowage.codecs.AdminState;
import io.stowage.codecs.Health;
import io.stowage.codecs.Isolation;
import io.stowage.codecs.KeepAliveReplyDecoder;
import io.stowage.codecs.MessageHeaderDecoder;
import io.stowage.codecs.ReplyHeaderDecoder;
import io.stowage.codecs.ResultCode;
import org.agrona.concurrent.UnsafeBuffer;

/** Reads common fields, such as the template ID and the result code, from an encoded frame. */
public final class FrameFields {
    private FrameFields() {}

    public static int templateId(final byte[] reply) {
        return new MessageHeaderDecoder().wrap(new UnsafeBuffer(reply), 0).templateId();
    }

    /** Returns the result code of any reply; all replies begin with the same header. */
    public static ResultCode result(final byte[] reply) {
        return new ReplyHeaderDecoder()
                .wrap(new UnsafeBuffer(reply), MessageHeaderDecoder.ENCODED_LENGTH)
                .result();
    }

    public static boolean isOk(final byte[] reply) {
        return result(reply) == ResultCode.OK;
    }

    /** Returns whether the reply to a keepalive shows that the chunk may receive new segments; false for a refusal. */
    public static boolean isChunkReady(final byte[] reply) {
        if (templateId(reply) != KeepAliveReplyDecoder.TEMPLATE_ID) {
            return false;
        }
        final KeepAliveReplyDecoder decoder =
                new KeepAliveReplyDecoder().wrapAndApplyHeader(new UnsafeBuffer(reply), 0, new MessageHeaderDecoder());
        return decoder.health() == Health.HEALTHY
                && decoder.adminState() == AdminState.IN_USE
                && decoder.isolation() == Isolation.NONE;
    }
}
