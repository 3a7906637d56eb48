package io.stowage.client.space.internal;

import io.stowage.client.frame.CommandIdentity;
import io.stowage.client.space.SpaceClass;
import io.stowage.codecs.CommandHeaderEncoder;
import io.stowage.codecs.MessageHeaderEncoder;
import java.util.Arrays;
import org.agrona.ExpandableArrayBuffer;
import org.agrona.MutableDirectBuffer;

/**
 * The base class of reservation requests with several items. It holds the encoded frame, which can be sent repeatedly,
 * and the space class of each item.
 */
@SuppressWarnings("doclint:missing")
public abstract class ItemizedRequest {
    /** The default number of replicas, for an item that specifies neither replicas nor an erasure code. */
    public static final short REPLICAS = 3;

    private final ExpandableArrayBuffer buffer = new ExpandableArrayBuffer(1024);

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
    public MutableDirectBuffer buffer() {
        return buffer;
    }

    /** Completes the frame with the header and space version for one send, and returns its length in bytes. */
    public final int finish(final CommandIdentity identity, final long correlationId, final long version) {
        return finish(identity, correlationId, version, identity.sender(), identity.incarnation());
    }

    /** Completes the frame on behalf of an extent manager, as an operator may. */
    public final int finish(
            final CommandIdentity identity,
            final long correlationId,
            final long version,
            final int em,
            final long incarnation) {
        isFinished = true;
        identity.writeTo(endItems(version), correlationId, em, incarnation);
        return MessageHeaderEncoder.ENCODED_LENGTH + encodedLength();
    }

    /** Ends the last item, sets the space version, and returns the header to fill in. */
    protected abstract CommandHeaderEncoder endItems(long version);

    protected abstract int encodedLength();

    public final void startOver() {
        itemCount = 0;
        isFinished = false;
    }

    public final void count(final int spaceClass) {
        if (isFinished) {
            throw new IllegalStateException("the request was sent; clear it before adding items");
        }
        if (itemCount == classes.length) {
            classes = Arrays.copyOf(classes, itemCount * 2);
        }
        classes[itemCount++] = (byte) spaceClass;
    }
}
