package io.stowage.sim.protocol;

import io.stowage.codecs.CommandHeaderDecoder;
import io.stowage.codecs.ConnectEmDecoder;
import io.stowage.codecs.MessageHeaderDecoder;
import io.stowage.codecs.RemoveEmDecoder;
import io.stowage.codecs.ReportSpaceEndDecoder;
import io.stowage.codecs.ReserveForAllocationReplyDecoder;
import io.stowage.codecs.ReserveForRepositionReplyDecoder;
import io.stowage.codecs.ResultCode;
import io.stowage.sim.simulation.FrameFields;
import io.stowage.sim.simulation.InvariantBroken;
import java.util.Set;
import java.util.TreeSet;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Checks that, after losing its state, the engine grants no space until every known extent manager has reported or been
 * removed, and that it stops replying {@code NOT_READY} from then on.
 */
final class StateLossCheck {
    private final Set<Integer> known = new TreeSet<>();
    private final Set<Integer> awaited = new TreeSet<>();

    void onStateLost(final Set<Integer> ems) {
        known.addAll(ems);
        awaited.addAll(ems);
    }

    /**
     * Checks that, after a loss of state, the engine grants no space while a space report is missing, and never replies
     * {@code NOT_READY} when none is. Then updates which reports are missing.
     */
    void onAnswered(final byte[] frame, final byte[] reply) {
        final int replied = FrameFields.templateId(reply);
        final boolean grants = replied == ReserveForAllocationReplyDecoder.TEMPLATE_ID
                || replied == ReserveForRepositionReplyDecoder.TEMPLATE_ID;
        if (grants && !awaited.isEmpty()) {
            throw new InvariantBroken(
                    "S1",
                    "extent managers " + awaited + " have not reported yet: expected NOT_READY, found "
                            + FrameFields.result(reply));
        }
        if (awaited.isEmpty() && FrameFields.result(reply) == ResultCode.NOT_READY) {
            throw new InvariantBroken("S5", "all extent managers have reported: expected an answer, found NOT_READY");
        }
        if (FrameFields.isOk(reply)) {
            onAccepted(frame);
        }
    }

    private void onAccepted(final byte[] frame) {
        final UnsafeBuffer buffer = new UnsafeBuffer(frame);
        final int sender = (int) new CommandHeaderDecoder()
                .wrap(buffer, MessageHeaderDecoder.ENCODED_LENGTH)
                .sender();
        switch (FrameFields.templateId(frame)) {
            case ConnectEmDecoder.TEMPLATE_ID -> {
                final boolean isWaiting = !awaited.isEmpty();
                if (known.add(sender) && isWaiting) {
                    awaited.add(sender);
                }
            }
            case ReportSpaceEndDecoder.TEMPLATE_ID -> awaited.remove(sender);
            case RemoveEmDecoder.TEMPLATE_ID -> {
                final int em = (int) new RemoveEmDecoder()
                        .wrapAndApplyHeader(buffer, 0, new MessageHeaderDecoder())
                        .em();
                known.remove(em);
                awaited.remove(em);
            }
            default -> {}
        }
    }
}
