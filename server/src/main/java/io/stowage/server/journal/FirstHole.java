package io.stowage.server.journal;

import java.util.List;

/**
 * Where the unbroken part of a journal ends. The kernel writes unsynced pages and files in any order, so after a power cut valid batches may
 * follow a hole.
 *
 * @param scan     of the file in which the unbroken part ends.
 * @param position at which it ends.
 * @param later    the files after that one.
 */
record FirstHole(CycleScan scan, long position, List<CycleFile> later) {
    /**
     * Reads from the file that holds the durable position on, with all checksums.
     *
     * @param cycles        at least one.
     * @param firstPosition of a journal without batches.
     */
    static FirstHole find(final List<CycleFile> cycles, final long durablePosition, final long firstPosition) {
        int index = JournalDurability.firstBehind(cycles, durablePosition);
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

    /** False for the torn tail or the empty next file that a killed process leaves. */
    boolean isFollowedByData() {
        return scan.validFollows()
                || (!later.isEmpty() && later.getLast().cycle() > scan.file().cycle() + later.size())
                || later.stream().map(CycleScan::scan).anyMatch(next -> next.batches() > 0 || next.validFollows());
    }

    /** Bytes from the hole to the last one of its file that is not zero. */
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
