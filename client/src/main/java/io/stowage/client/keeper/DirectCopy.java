package io.stowage.client.keeper;

import io.stowage.client.keeper.SegmentReply.Status;
import io.stowage.client.keeper.SegmentRequest.Operation;
import io.stowage.client.keeper.internal.daemon.CopyOrder;
import io.stowage.client.keeper.internal.daemon.Offers;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * Carries out an {@link Operation#COPY} in a storage daemon, so that the data does not pass through the extent manager.
 * Only a transport of your own needs this class. Without it, copies pass through the extent manager.
 */
public final class DirectCopy {
    private static final byte[] NO_DATA = {};

    private DirectCopy() {}

    /**
     * Reads a block from another daemon, and writes it to this one. Both requests are fenced.
     *
     * @param copy the request.
     * @param peers reaches the other daemons. Its futures must fail if no reply comes.
     * @param own passes a request to this daemon's {@link SegmentServer}. It may be called on a thread of {@code peers}.
     * @return a future of the reply to send.
     */
    public static CompletableFuture<SegmentReply> serve(
            final SegmentRequest copy,
            final SegmentTransport peers,
            final Function<SegmentRequest, CompletableFuture<SegmentReply>> own) {
        if (Offers.isQuestion(copy)) {
            return CompletableFuture.completedFuture(Offers.answer(true));
        }
        return CompletableFuture.completedFuture(copy.data())
                .thenApply(CopyOrder::decode)
                .thenCompose(order -> peers.send(order.source(), read(copy, order))
                        .thenCompose(block -> store(copy, order, block, own)));
    }

    private static CompletableFuture<SegmentReply> store(
            final SegmentRequest copy,
            final CopyOrder order,
            final SegmentReply block,
            final Function<SegmentRequest, CompletableFuture<SegmentReply>> own) {
        // A repetition of this request must not store a later write, of which the keeper would never learn.
        if (block.status() != Status.OK || block.generation() != order.generation()) {
            return reply(Status.OTHER_GENERATION, block);
        }
        final int length = (int) Math.min(order.coversBlock() ? Integer.MAX_VALUE : block.data().length, copy.length());
        final byte[] data = length == block.data().length ? block.data() : Arrays.copyOf(block.data(), length);
        return length == 0 ? reply(Status.OK, block) : own.apply(write(copy, data));
    }

    private static CompletableFuture<SegmentReply> reply(final Status status, final SegmentReply block) {
        return CompletableFuture.completedFuture(new SegmentReply(status, block.epoch(), 0, NO_DATA, List.of()));
    }

    private static SegmentRequest read(final SegmentRequest copy, final CopyOrder order) {
        return new SegmentRequest(
                Operation.READ,
                copy.manager(),
                order.source().id(),
                order.tier(),
                copy.extent(),
                copy.token(),
                order.generation(),
                0,
                copy.offset(),
                copy.length(),
                NO_DATA);
    }

    private static SegmentRequest write(final SegmentRequest copy, final byte[] data) {
        return new SegmentRequest(
                Operation.WRITE,
                copy.manager(),
                copy.chunk(),
                copy.tier(),
                copy.extent(),
                copy.token(),
                0,
                0,
                copy.offset(),
                0,
                data);
    }
}
