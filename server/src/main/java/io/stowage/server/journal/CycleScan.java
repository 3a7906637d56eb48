package io.stowage.server.journal;

import java.nio.ByteOrder;

/**
 * The result of scanning one journal file.
 *
 * @param batches the number of consecutive valid batches from the start of the file.
 * @param startPosition the log position of the first batch, or 0 if there is none.
 * @param endPosition the log position after the last valid batch, or 0 if there is none.
 * @param endOffset the file offset at which the next batch would begin.
 * @param tornBytes the bytes from there to the last non-zero byte, excluding an end marker.
 * @param validFollows whether a valid batch follows invalid data.
 * @param sealed whether the file ends exactly with an end marker.
 * @param reason why the scan stopped, if not at a regular end.
 */
record CycleScan(
        CycleFile file,
        long batches,
        long startPosition,
        long endPosition,
        int endOffset,
        int tornBytes,
        boolean validFollows,
        boolean sealed,
        String reason) {
    /** The bytes that Chronicle writes after its end marker: 0xC3, then "EOF". */
    private static final int END_TEXT = 0x464F_45C3;

    /** Scans a whole file, verifying checksums and examining the data after the last valid batch. */
    static CycleScan scan(final CycleFile file) {
        try (MappedCycle cycle = new MappedCycle(file)) {
            final ExcerptCursor cursor = new ExcerptCursor(cycle);
            ExcerptState state = cursor.peek(true);
            long start = 0;
            long position = 0;
            long batches = 0;
            int goodEnd = 0;
            TailSearch tail;
            do {
                while (state == ExcerptState.VALID) {
                    start = batches == 0 ? cursor.startPosition() : start;
                    position = cursor.endPosition();
                    batches++;
                    cursor.advance();
                    goodEnd = cursor.offset();
                    state = cursor.peek(position, true);
                }
                tail = TailSearch.after(cycle, cursor, goodEnd);
                // A live writer may have appended meanwhile, in which case the data found is simply the next batch.
                if (tail.validFollows()) {
                    state = batches == 0 ? cursor.peek(true) : cursor.peek(position, true);
                }
            } while (state == ExcerptState.VALID);
            final boolean marked = state == ExcerptState.SEALED;
            final int endOffset = cursor.offset();
            final int regularEnd = endOffset + (marked ? ExcerptCursor.WORD_LENGTH : 0);
            final boolean named = marked
                    && tail.usedEnd() == regularEnd + Integer.BYTES
                    && cycle.buffer().getInt(regularEnd, ByteOrder.LITTLE_ENDIAN) == END_TEXT;
            final int tornBytes = named ? 0 : Math.max(0, tail.usedEnd() - regularEnd);
            final boolean sealed = marked && cycle.length() == regularEnd;
            return new CycleScan(
                    file,
                    batches,
                    start,
                    position,
                    endOffset,
                    tornBytes,
                    tail.validFollows(),
                    sealed,
                    reason(state, cursor));
        }
    }

    /**
     * Returns the log position at which a file's unbroken sequence of batches with valid headers ends, or 0 if it has
     * none. Checksums are not verified.
     */
    static long endPosition(final CycleFile file) {
        try (MappedCycle cycle = new MappedCycle(file)) {
            final ExcerptCursor cursor = new ExcerptCursor(cycle);
            long position = 0;
            while (cursor.peek(false) == ExcerptState.VALID) {
                position = cursor.endPosition();
                cursor.advance();
            }
            return position;
        }
    }

    /** Returns the log position of the first batch from its header, or 0 if there is none. */
    static long startPosition(final CycleFile file) {
        try (MappedCycle cycle = new MappedCycle(file)) {
            final ExcerptCursor cursor = new ExcerptCursor(cycle);
            return cursor.peek(false) == ExcerptState.VALID ? cursor.startPosition() : 0;
        }
    }

    private static String reason(final ExcerptState state, final ExcerptCursor cursor) {
        return switch (state) {
            case DAMAGED -> cursor.reason();
            case INCOMPLETE -> "a batch was begun and not finished";
            case END, SEALED -> "bytes that belong to no batch";
            case VALID -> throw new IllegalStateException("the scan ends at an invalid batch");
        };
    }
}
