package io.stowage.server.cluster.log;

import static io.aeron.protocol.DataHeaderFlyweight.HEADER_LENGTH;

import io.aeron.Aeron;
import io.aeron.Subscription;
import io.aeron.archive.client.AeronArchive;
import io.aeron.logbuffer.FragmentHandler;
import io.aeron.logbuffer.FrameDescriptor;
import io.aeron.protocol.DataHeaderFlyweight;
import io.stowage.server.aeron.Recording;
import java.io.IOException;
import java.util.concurrent.locks.LockSupport;
import org.agrona.concurrent.UnsafeBuffer;

/** Logs that have the same entry, with its term and time, at the same position have the same history up to there. */
final class LogContinuity {
    private LogContinuity() {}

    /** Returns whether a member's log has the last entry of a copy that ends at {@code end}. */
    static boolean holds(final Recording copy, final long end, final AeronArchive member, final String host)
            throws IOException {
        final long term = (end - 1) & -copy.termLength();
        final UnsafeBuffer last = new UnsafeBuffer();
        final long[] position = {-1};
        copy.scan(Math.max(copy.start(), term), end, (block, at) -> {
            if (!FrameDescriptor.isPaddingFrame(block, at)
                    && (FrameDescriptor.frameFlags(block, at) & FrameDescriptor.BEGIN_FRAG_FLAG) != 0) {
                position[0] = term + DataHeaderFlyweight.termOffset(block, at);
                last.wrap(new byte[block.getInt(at) - HEADER_LENGTH]);
                block.getBytes(at + HEADER_LENGTH, last.byteArray());
            }
        });
        final Aeron aeron = member.context().aeron();
        try (Subscription replay = aeron.addSubscription("aeron:udp?endpoint=" + host + ":0", copy.streamId())) {
            final long id = RecordedLog.in(member).recordingId();
            member.startReplay(id, position[0], HEADER_LENGTH, replay.tryResolveChannelEndpointPort(), copy.streamId());
            final long deadlineNs = System.nanoTime() + member.context().messageTimeoutNs();
            final boolean[] isSame = {false};
            final FragmentHandler compare =
                    (in, at, length, _) -> isSame[0] = last.equals(new UnsafeBuffer(in, at, length));
            while (replay.poll(compare, 1) == 0 && System.nanoTime() - deadlineNs < 0) {
                LockSupport.parkNanos(1_000_000);
            }
            return isSame[0];
        }
    }
}
