package io.stowage.client.space;

import io.stowage.client.frame.CommandIdentity;
import java.util.Arrays;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;

/**
 * The base class of reservation requests with several items. It holds the encoded frame, which can be sent repeatedly,
 * and the space class of each item.
 */
abstract sealed class ItemizedRequest permits ReserveRequest, RepositionRequest {
    /** The default number of replicas, for an item that specifies neither replicas nor an erasure code. */
    static final short REPLICAS = 3;

    final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer(1024);

    private byte[] classes = new byte[16];
    private int itemCount;
    private boolean isFinished;

    /** {@return the number of items in the request} */
    public int itemCount() {
        return itemCount;
    }

    /**
     * Returns the space class of an item, which the reply does not include.
     *
     * @param item the zero-based index of the item.
     * @return the {@link SpaceClass} number.
     */
    public int spaceClass(final int item) {
        return classes[item];
    }

    /** {@return the buffer that holds the frame at offset 0; valid once the request has been finished for sending} */
    public DirectBuffer buffer() {
        return buffer;
    }

    /** Completes the frame with the header and space version for one send, and returns its length in bytes. */
    abstract int finish(CommandIdentity identity, long correlationId, long version);

    final void startOver() {
        itemCount = 0;
        isFinished = false;
    }

    final void count(final int spaceClass) {
        if (isFinished) {
            throw new IllegalStateException("the request was sent; clear it before adding items");
        }
        if (itemCount == classes.length) {
            classes = Arrays.copyOf(classes, itemCount * 2);
        }
        classes[itemCount++] = (byte) spaceClass;
    }

    final void finished() {
        isFinished = true;
    }
}
