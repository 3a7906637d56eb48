package io.stowage.codecs.wire;

import io.stowage.codecs.FreeForAllocationDecoder;
import io.stowage.codecs.FreeForRepositionDecoder;
import io.stowage.codecs.RemoveExtentsDecoder;
import io.stowage.codecs.ReserveForAllocationDecoder;
import io.stowage.codecs.ReserveForRepositionDecoder;
import io.stowage.codecs.SpaceDeltaDecoder;
import io.stowage.codecs.UpdateProvisionDecoder;

/**
 * How the HTTPS listener passes a request's idempotency key to the engine. The highest byte of the correlation ID says
 * whether there is one, and the others hold its digest. Does not allocate.
 */
public final class IdempotencyKeys {
    /** The first reserved byte of a reply's header, if the reply is that to an earlier command with the same key. */
    public static final short REPLAYED = 1;

    private static final int TAG_SHIFT = Long.SIZE - Byte.SIZE;
    private static final long WITH_KEY = 0x81;
    private static final long WITHOUT_KEY = 0x82;

    private IdempotencyKeys() {}

    /** Returns whether a repetition of a command would reserve or release space twice. */
    public static boolean isRequiredFor(final int templateId) {
        return switch (templateId) {
            case ReserveForAllocationDecoder.TEMPLATE_ID,
                    ReserveForRepositionDecoder.TEMPLATE_ID,
                    FreeForAllocationDecoder.TEMPLATE_ID,
                    FreeForRepositionDecoder.TEMPLATE_ID,
                    SpaceDeltaDecoder.TEMPLATE_ID,
                    UpdateProvisionDecoder.TEMPLATE_ID,
                    RemoveExtentsDecoder.TEMPLATE_ID -> true;
            default -> false;
        };
    }

    /** Returns the correlation ID of the first frame of a request whose key has this digest. */
    public static long withKey(final long digest) {
        return tagged(WITH_KEY, digest);
    }

    /** Returns the correlation ID of the first frame of a request that has no key. */
    public static long withoutKey(final long random) {
        return tagged(WITHOUT_KEY, random);
    }

    public static boolean hasKey(final long correlationId) {
        return correlationId >>> TAG_SHIFT == WITH_KEY;
    }

    /** Returns whether a command came over HTTPS without a key. */
    public static boolean lacksKey(final long correlationId) {
        return correlationId >>> TAG_SHIFT == WITHOUT_KEY;
    }

    /** Leaves one bit free, because the further frames of a request count upwards. */
    private static long tagged(final long tag, final long bits) {
        return (tag << TAG_SHIFT) | (bits >>> (Byte.SIZE + 1));
    }
}
