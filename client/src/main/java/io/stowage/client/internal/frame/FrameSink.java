package io.stowage.client.internal.frame;

import io.stowage.client.frame.OfferCode;
import org.agrona.DirectBuffer;

/**
 * A destination for outgoing frames, such as a session or the simulator's network. Never blocks, and does not throw on
 * back pressure.
 */
public interface FrameSink {
    /**
     * Offers one frame. The sink copies it, so the buffer can be reused.
     *
     * @param buffer the buffer that holds the frame.
     * @param offset the byte offset of its message header.
     * @param length the length of the frame in bytes.
     * @return a positive value if the frame was accepted, otherwise an {@link OfferCode}.
     */
    long offer(DirectBuffer buffer, int offset, int length);

    /** {@return the maximum frame length that {@link #offer} accepts, in bytes} */
    int maxFrameLength();
}
