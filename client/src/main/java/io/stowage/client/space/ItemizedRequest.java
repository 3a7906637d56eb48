package io.stowage.client.space;

import io.stowage.client.frame.CommandIdentity;
import java.util.Arrays;
import org.agrona.DirectBuffer;
import org.agrona.ExpandableArrayBuffer;

/** A request of many items, to be sent as often as wanted: its frame, and the space class of each item. */
abstract sealed class ItemizedRequest permits ReserveRequest, RepositionRequest {
    /** Replicas of an extent whose resiliency was not told. */
    static final short REPLICAS = 3;

    final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer(1024);

    private byte[] classes = new byte[16];
    private int itemCount;
    private boolean isFinished;

    /**
     * How many items were added.
     *
     * @return count.
     */
    public int itemCount() {
        return itemCount;
    }

    /**
     * The space class of an item, which the reply does not repeat.
     *
     * @param item index from 0.
     * @return number of {@link SpaceClass}.
     */
    public int spaceClass(final int item) {
        return classes[item];
    }

    /**
     * The frame, from offset 0; valid once the request was finished.
     *
     * @return its buffer.
     */
    public DirectBuffer buffer() {
        return buffer;
    }

    /** Completes the frame for one try; returns its length, bytes. */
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
