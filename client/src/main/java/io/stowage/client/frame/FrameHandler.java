package io.stowage.client.frame;

import org.agrona.DirectBuffer;

/** A callback for frames received from the server. */
@FunctionalInterface
public interface FrameHandler {
    /**
     * Handles one received frame.
     *
     * @param buffer the buffer that holds the frame; valid only during the call.
     * @param offset the byte offset of its message header.
     * @param length the length of the frame in bytes.
     * @return true if the frame was consumed; false to have a later poll deliver it again, before any subsequent frame.
     */
    boolean onFrame(DirectBuffer buffer, int offset, int length);
}
