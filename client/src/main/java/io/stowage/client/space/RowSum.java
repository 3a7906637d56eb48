package io.stowage.client.space;

/**
 * Sums the segment and byte totals of one chunk and space class over several ledger tables, and checks whether an
 * amount can be subtracted from the sum. Reusable.
 */
final class RowSum {
    private long segments;
    private long bytes;
    private long rxSegments;
    private long rxBytes;
    private long prefetchedBytes;

    RowSum clear() {
        segments = 0;
        bytes = 0;
        rxSegments = 0;
        rxBytes = 0;
        prefetchedBytes = 0;
        return this;
    }

    RowSum add(final SpaceRows rows, final long key) {
        final int slot = rows.find(key);
        if (slot >= 0) {
            segments += rows.segmentsAt(slot);
            bytes += rows.bytesAt(slot);
            rxSegments += rows.rxSegmentsAt(slot);
            rxBytes += rows.rxBytesAt(slot);
            prefetchedBytes += rows.prefetchedBytesAt(slot);
        }
        return this;
    }

    long segments() {
        return segments;
    }

    long bytes() {
        return bytes;
    }

    long rxSegments() {
        return rxSegments;
    }

    long prefetchedBytes() {
        return prefetchedBytes;
    }

    /**
     * Throws if subtracting the given amounts would leave a negative total, bytes without segments, or segments without
     * bytes. Negative amounts are additions. Stored segments and incoming copies (rx) are checked separately.
     * {@code key} (chunk and space class) and {@code asOf} (a space version) only appear in the error message.
     */
    void requireLeft(
            final long key,
            final long asOf,
            final long takenSegments,
            final long takenBytes,
            final long takenRxSegments,
            final long takenRxBytes) {
        requireLeft("segments", key, asOf, takenSegments, takenBytes, segments, bytes);
        requireLeft("reposition destinations", key, asOf, takenRxSegments, takenRxBytes, rxSegments, rxBytes);
    }

    private static void requireLeft(
            final String what,
            final long key,
            final long asOf,
            final long taken,
            final long takenBytes,
            final long held,
            final long heldBytes) {
        if ((taken | takenBytes) != 0
                && (held < taken || heldBytes < takenBytes || held == taken != (heldBytes == takenBytes))) {
            throw new IllegalArgumentException("cannot remove " + taken + " " + what + " of " + takenBytes
                    + " bytes from chunk " + SpaceRows.chunk(key) + ", class " + SpaceRows.spaceClass(key)
                    + ": the tables hold " + held + " " + what + " of " + heldBytes
                    + " bytes there as of space version " + asOf);
        }
    }
}
