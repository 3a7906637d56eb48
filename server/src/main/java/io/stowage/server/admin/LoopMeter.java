package io.stowage.server.admin;

import jdk.jfr.FlightRecorder;
import org.agrona.concurrent.NanoClock;
import org.jspecify.annotations.Nullable;

/**
 * Measures the batches of the loop: how large they are, and how long it takes to take them in and write them, and to apply them, replies included. Two
 * looks at the clock a batch, whatever its size. Belongs to the server's thread; allocates nothing.
 */
public final class LoopMeter {
    private final NanoClock clock;
    private final LatencyHistogram batchTimes;
    private @Nullable BatchEvent event;
    private boolean isFull;
    private long waitingBytes;
    private long fullTurnCount;
    private long beganNs;
    private long journaledNs;
    private long batchCount;
    private long commandCount;
    private long queryCount;
    private int largestBatch;
    private long journalTimeNs;
    private long longestJournalNs;
    private long applyTimeNs;
    private long longestApplyNs;

    /** Nothing measured yet. */
    public LoopMeter(final NanoClock clock, final LatencyHistogram batchTimes) {
        this.clock = clock;
        this.batchTimes = batchTimes;
    }

    /** How deep the queues before and behind the loop are in this turn. */
    public void queues(final boolean tookAllItMay, final long repliesWaiting) {
        isFull = tookAllItMay;
        waitingBytes = repliesWaiting;
        fullTurnCount += tookAllItMay ? 1 : 0;
    }

    /** Whether anybody wants to know what costs time to find out. */
    public boolean isRecorded() {
        return recordedEvent() != null;
    }

    /** Null while nobody records. The event's class is loaded only then: that starts much of Flight Recorder. */
    private @Nullable BatchEvent recordedEvent() {
        if (event == null && FlightRecorder.isInitialized()) {
            event = new BatchEvent();
        }
        return event != null && event.isEnabled() ? event : null;
    }

    /**
     * A batch is about to be written.
     *
     * @param nowNs when it began to be taken in.
     */
    public void begin(final long nowNs) {
        beganNs = nowNs;
        final BatchEvent recorded = recordedEvent();
        if (recorded != null) {
            recorded.begin();
        }
    }

    /** It is in the journal. */
    public void journaled() {
        journaledNs = clock.nanoTime();
    }

    /**
     * It is applied, and its replies are handed over.
     *
     * @param position of the log behind it, bytes.
     */
    public void applied(final int commands, final int requests, final long position) {
        final long journalNs = journaledNs - beganNs;
        final long applyNs = clock.nanoTime() - journaledNs;
        batchCount += commands > 0 ? 1 : 0;
        commandCount += commands;
        queryCount += requests - commands;
        largestBatch = Math.max(largestBatch, requests);
        journalTimeNs += journalNs;
        longestJournalNs = Math.max(longestJournalNs, journalNs);
        applyTimeNs += applyNs;
        longestApplyNs = Math.max(longestApplyNs, applyNs);
        batchTimes.record(journalNs + applyNs);
        final BatchEvent recorded = recordedEvent();
        if (recorded != null) {
            recorded.end();
            if (recorded.shouldCommit()) {
                recorded.tell(commands, requests - commands, journalNs, applyNs, isFull, waitingBytes, position);
            }
        }
    }

    /** Queries that were answered. */
    public long queryCount() {
        return queryCount;
    }

    /** Publishes the figures so far, but for the queries: a member counts them elsewhere. */
    public void publish(final ServerCounters counters) {
        counters.set(ServerCounter.COMMANDS, commandCount);
        counters.set(ServerCounter.BATCHES, batchCount);
        counters.set(ServerCounter.BATCH_LARGEST, largestBatch);
        counters.set(ServerCounter.JOURNAL_TIME, journalTimeNs);
        counters.set(ServerCounter.JOURNAL_TIME_LONGEST, longestJournalNs);
        counters.set(ServerCounter.APPLY_TIME, applyTimeNs);
        counters.set(ServerCounter.APPLY_TIME_LONGEST, longestApplyNs);
        counters.set(ServerCounter.TURNS_FULL, fullTurnCount);
    }
}
