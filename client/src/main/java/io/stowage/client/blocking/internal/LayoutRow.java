package io.stowage.client.blocking.internal;

/**
 * A layout of the extents in one tier of a pool, such as three replicas or a 4+2 erasure code.
 *
 * @param width the number of segments of an extent.
 * @param tolerance how many of them may be lost. Under the survival rule, no failure domain may hold more.
 * @param known false if the tolerance is assumed, because no such extent was granted since feature level 8.
 * @param newBytes the raw space left for new extents of this layout, or {@link #NOT_MEASURED}.
 */
public record LayoutRow(int width, int tolerance, boolean known, long newBytes) {
    /** The free space that a server of 0.8 reports. */
    public static final long NOT_MEASURED = -1;

    /** {@return the number of segments that a read needs} */
    public int needed() {
        return width - tolerance;
    }
}
