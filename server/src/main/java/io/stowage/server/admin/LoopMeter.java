package io.stowage.server.admin;

import jdk.jfr.FlightRecorder;
import org.agrona.concurrent.NanoClock;
import org.jspecify.annotations.Nullable;

/**
 * Measures the main loop's batches: their size, the time to receive and journal them, and the time to apply them and
 * reply. It reads the clock twice per batch. Confined to the server thread; does not allocate.
 */
public final class LoopMeter {
    private final NanoClock clock;
    private final LatencyHistogram batchTimes;
    private @Nullable BatchEvent event;
    private boolean isFull;
    private long waitingBytes;
    private long fullCycleCount;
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

    public LoopMeter(final NanoClock clock, final LatencyHistogram batchTimes) {
        this.clock = clock;
        this.batchTimes = batchTimes;
    }

    /**
     * Records, for metrics and Flight Recorder, whether this duty cycle reached its request limit, and how many bytes
     * of replies are queued.
     */
    public void recordBacklog(final boolean reachedLimit, final long repliesWaiting) {
        isFull = reachedLimit;
        waitingBytes = repliesWaiting;
        fullCycleCount += reachedLimit ? 1 : 0;
    }

    /** Returns whether Flight Recorder is recording batches, so that callers can otherwise skip costly measurements. */
    public boolean isRecorded() {
        return recordedEvent() != null;
    }

    /**
     * Returns the event, or null if it is not being recorded. The event class is loaded lazily, because loading it
     * starts much of Flight Recorder.
     */
    private @Nullable BatchEvent recordedEvent() {
        if (event == null && FlightRecorder.isInitialized()) {
            event = new BatchEvent();
        }
        return event != null && event.isEnabled() ? event : null;
    }

    /**
     * Starts to measure a batch that is about to be journaled.
     *
     * @param nowNs when the batch started to fill.
     */
    public void begin(final long nowNs) {
        beganNs = nowNs;
        final BatchEvent recorded = recordedEvent();
        if (recorded != null) {
            recorded.begin();
        }
    }

    /**
     * Notes the time at which the batch's journal write ended, which separates its journal time from its apply time.
     */
    public void journaled() {
        journaledNs = clock.nanoTime();
    }

    /**
     * Adds a finished batch to the counts and timings, and emits its Flight Recorder event if that is enabled.
     *
     * @param commands the number of commands in the batch.
     * @param requests the number of commands plus queries.
     * @param position the log position after the batch.
     * @return the duration of the batch in nanoseconds.
     */
    public long applied(final int commands, final int requests, final long position) {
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
                recorded.record(commands, requests - commands, journalNs, applyNs, isFull, waitingBytes, position);
            }
        }
        return journalNs + applyNs;
    }

    public long queryCount() {
        return queryCount;
    }

    /**
     * Copies the batch counts and timings to the server's counters, except for the query count, which a member keeps
     * elsewhere.
     */
    public void publish(final ServerCounters counters) {
        counters.set(ServerCounter.COMMANDS, commandCount);
        counters.set(ServerCounter.BATCHES, batchCount);
        counters.set(ServerCounter.BATCH_LARGEST, largestBatch);
        counters.set(ServerCounter.JOURNAL_TIME, journalTimeNs);
        counters.set(ServerCounter.JOURNAL_TIME_LONGEST, longestJournalNs);
        counters.set(ServerCounter.APPLY_TIME, applyTimeNs);
        counters.set(ServerCounter.APPLY_TIME_LONGEST, longestApplyNs);
        counters.set(ServerCounter.TURNS_FULL, fullCycleCount);
    }
}
