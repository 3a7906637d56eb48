package io.stowage.server.journal;

import java.util.List;

/**
 * The end of a journal's contiguous valid prefix. The kernel writes unsynced pages and files in any order, so after a
 * power cut, valid batches may follow a hole.
 *
 * @param scan the scan of the file in which the prefix ends.
 * @param position the log position at which it ends.
 * @param later the files after that one.
 */
record FirstHole(CycleScan scan, long position, List<CycleFile> later) {
    /**
     * Finds where the journal's contiguous valid data ends, verifying all checksums from the file that contains the
     * durable position onwards.
     *
     * @param cycles the journal's files, at least one.
     * @param firstPosition the position to use if the journal has no batches.
     */
    static FirstHole find(final List<CycleFile> cycles, final long durablePosition, final long firstPosition) {
        int index = JournalDurability.firstFileAfter(cycles, durablePosition);
        CycleScan scan = CycleScan.scan(cycles.get(index));
        while (index + 1 < cycles.size() && scan.batches() > 0 && scan.tornBytes() == 0 && !scan.validFollows()) {
            final CycleScan next = CycleScan.scan(cycles.get(index + 1));
            if (next.batches() == 0 || next.startPosition() != scan.endPosition()) {
                break;
            }
            scan = next;
            index++;
        }
        return new FirstHole(
                scan,
                scan.batches() > 0 ? scan.endPosition() : firstPosition,
                cycles.subList(index + 1, cycles.size()));
    }

    /**
     * Returns whether valid batches, or a gap in the file numbers, follow the point where the journal's contiguous
     * valid data ends. It is false for the torn tail or empty next file that a killed process leaves.
     */
    boolean isFollowedByData() {
        return scan.validFollows()
                || (!later.isEmpty() && later.getLast().cycle() > scan.file().cycle() + later.size())
                || later.stream().map(CycleScan::scan).anyMatch(next -> next.batches() > 0 || next.validFollows());
    }

    /** Returns the number of bytes from the end of the contiguous valid data to the last non-zero byte of that file. */
    int remainingBytes() {
        try (MappedCycle cycle = new MappedCycle(scan.file())) {
            int end = cycle.length();
            while (end > scan.endOffset() && cycle.buffer().getByte(end - 1) == 0) {
                end--;
            }
            return Math.max(0, end - scan.endOffset());
        }
    }
}
