package io.stowage.server.admin;

import jdk.jfr.Category;
import jdk.jfr.DataAmount;
import jdk.jfr.Description;
import jdk.jfr.Event;
import jdk.jfr.Label;
import jdk.jfr.Name;
import jdk.jfr.StackTrace;
import jdk.jfr.Threshold;
import jdk.jfr.Timespan;

/**
 * The Flight Recorder event for one batch of the main loop. By default, only batches that take at least a millisecond
 * are recorded; set the threshold of {@code io.stowage.Batch} to 0 to record all. The loop reuses one instance, so that
 * recording creates no garbage.
 */
@Name("io.stowage.Batch")
@Label("Batch")
@Category("Stowage")
@Description("Requests that were journaled together, applied and answered")
@StackTrace(false)
@Threshold("1 ms")
final class BatchEvent extends Event {
    @Label("Commands")
    @Description("Requests that went into the journal")
    int commands;

    @Label("Queries")
    @Description("Requests that were answered from the state")
    int queries;

    @Label("Journal time")
    @Description("Receiving, writing and (with sync = batch) flushing the batch")
    @Timespan(Timespan.NANOSECONDS)
    long journalTime;

    @Label("Apply time")
    @Description("Applying the batch and handing its replies over")
    @Timespan(Timespan.NANOSECONDS)
    long applyTime;

    @Label("Full")
    @Description("Whether the duty cycle reached its limit, so more requests were probably waiting")
    boolean full;

    @Label("Replies waiting")
    @Description("Queued for slow clients before the batch")
    @DataAmount
    long repliesWaiting;

    @Label("Position")
    @Description("Log position after the batch")
    @DataAmount
    long position;

    void record(
            final int commandCount,
            final int queryCount,
            final long journalNs,
            final long applyNs,
            final boolean reachedLimit,
            final long waitingBytes,
            final long endPosition) {
        commands = commandCount;
        queries = queryCount;
        journalTime = journalNs;
        applyTime = applyNs;
        full = reachedLimit;
        repliesWaiting = waitingBytes;
        position = endPosition;
        commit();
    }
}
