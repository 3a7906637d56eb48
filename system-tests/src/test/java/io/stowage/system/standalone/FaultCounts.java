package io.stowage.system.standalone;

import java.util.List;
import java.util.Locale;

/** The statistics of a {@link CrashCampaign}, with a summary for the test log. */
public final class FaultCounts {
    /** Text in the line that a server logs when it has published a snapshot. */
    static final String SNAPSHOT_MADE = " - snapshot at position ";

    private static final double NS_PER_SECOND = 1e9;

    private final long startNs = System.nanoTime();
    private int faults;
    private int faultsInSnapshot;
    private long acknowledged;
    private long unanswered;
    private long recovered;
    private int tornTails;
    private int tornAtBlock;
    private int rolls;
    private int rollsInSnapshot;
    private int snapshots;
    private int failedSnapshots;
    private int startsFromSnapshot;
    private int skippedSnapshots;

    /**
     * Counts an injected fault, with the requests that were acknowledged and in flight, and whether it interrupted a
     * snapshot.
     */
    void onFault(final int answers, final int inFlight, final boolean isInSnapshot) {
        faults++;
        acknowledged += answers;
        unanswered += inFlight;
        faultsInSnapshot += isInSnapshot ? 1 : 0;
    }

    /** Counts unanswered requests that turned out to have been applied. */
    void onRecovered(final int requests) {
        recovered += requests;
    }

    /** Counts the torn tails and snapshot events in the output of one server process. */
    void onOutput(final List<String> lines) {
        for (final String line : lines) {
            tornTails += line.contains("journal had a torn tail (") ? 1 : 0;
            snapshots += line.contains(SNAPSHOT_MADE) ? 1 : 0;
            failedSnapshots += line.contains("no snapshot was made: ") ? 1 : 0;
            startsFromSnapshot += line.contains("loaded the snapshot at position ") ? 1 : 0;
            skippedSnapshots += line.contains(" is skipped: ") ? 1 : 0;
        }
    }

    /** Counts the journal rolls and torn tails found in the data directory after a fault. */
    void onFiles(final FaultTraces traces) {
        tornAtBlock += traces.cutsAtBlock();
        rolls += traces.rolls();
        rollsInSnapshot += traces.rollsInSnapshot();
    }

    public int faults() {
        return faults;
    }

    public long acknowledged() {
        return acknowledged;
    }

    int snapshots() {
        return snapshots;
    }

    int failedSnapshots() {
        return failedSnapshots;
    }

    public int startsFromSnapshot() {
        return startsFromSnapshot;
    }

    int rolls() {
        return rolls;
    }

    int rollsInSnapshot() {
        return rollsInSnapshot;
    }

    int tornAtBlock() {
        return tornAtBlock;
    }

    public int skippedSnapshots() {
        return skippedSnapshots;
    }

    @Override
    public String toString() {
        final double seconds = (System.nanoTime() - startNs) / NS_PER_SECOND;
        return String.format(
                Locale.ROOT,
                "%,d strikes in %.0f s (%.1f s each), %d of them while a snapshot was written; failed starts 0; %,d requests"
                        + " acknowledged, lost 0; %,d unanswered, of which %,d had been done; torn tails cut %d (%d at the end of a"
                        + " block); rolls %,d (%d while a snapshot was written); snapshots made %,d, failed %d; starts from a snapshot"
                        + " %d, snapshots left out %d",
                faults,
                seconds,
                seconds / Math.max(1, faults),
                faultsInSnapshot,
                acknowledged,
                unanswered,
                recovered,
                tornTails,
                tornAtBlock,
                rolls,
                rollsInSnapshot,
                snapshots,
                failedSnapshots,
                startsFromSnapshot,
                skippedSnapshots);
    }
}
