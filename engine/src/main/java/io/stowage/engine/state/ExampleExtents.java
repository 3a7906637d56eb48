package io.stowage.engine.state;

import io.stowage.codecs.TroubleKind;
import java.util.Arrays;
import java.util.List;
import org.agrona.concurrent.UnsafeBuffer;

/**
 * Keeps a few extent IDs for each kind of fault that an extent manager reports. Like {@link Troubles}, it is not part
 * of the state, and does not allocate.
 */
public final class ExampleExtents {
    private static final int PER_KIND = 3;
    private static final List<TroubleKind> KINDS = List.of(
            TroubleKind.SEGMENTS_STALE,
            TroubleKind.SEGMENTS_GONE,
            TroubleKind.SEGMENTS_UNKNOWN,
            TroubleKind.SHARDS_DIFFER,
            TroubleKind.REFRESH_UNPROTECTED,
            TroubleKind.DISKS_UNLISTED,
            TroubleKind.TABLE_SUSPECT,
            TroubleKind.BLOCKS_DAMAGED);

    private final int[] counts;
    private final long[] extents;
    private final UnsafeBuffer text = new UnsafeBuffer();

    ExampleExtents(final int extentManagers) {
        counts = new int[extentManagers * KINDS.size()];
        extents = new long[counts.length * PER_KIND];
    }

    /** Returns whether faults of this kind can have examples. Their subject is an extent manager. */
    public static boolean supports(final TroubleKind kind) {
        return KINDS.contains(kind);
    }

    public void clear(final int em) {
        Arrays.fill(counts, em * KINDS.size(), (em + 1) * KINDS.size(), 0);
    }

    /** Adds an example, unless the kind is not supported or has enough of them. */
    public void add(final int em, final TroubleKind kind, final long extent) {
        final int index = index(em, kind);
        if (supports(kind) && counts[index] < PER_KIND) {
            extents[index * PER_KIND + counts[index]++] = extent;
        }
    }

    /** Replaces the text of a fault of a supported kind with its examples, as in {@code 7, 12}. */
    public void describe(final int em, final Troubles.Trouble fault) {
        Arrays.fill(fault.text, (byte) 0);
        text.wrap(fault.text);
        final int index = index(em, fault.kind);
        for (int i = 0, end = 0; i < counts[index]; i++) {
            end += text.putStringWithoutLengthAscii(end, i == 0 ? "" : ", ");
            end += text.putLongAscii(end, extents[index * PER_KIND + i]);
        }
    }

    private static int index(final int em, final TroubleKind kind) {
        return em * KINDS.size() + KINDS.indexOf(kind);
    }
}
