package io.stowage.server.standalone;

import io.stowage.engine.Engine;
import io.stowage.engine.command.LogPosition;
import io.stowage.engine.command.ReplySink;
import io.stowage.engine.state.FeatureLevel;
import io.stowage.server.admin.HostStatus;
import io.stowage.server.admin.LoopMeter;
import io.stowage.server.events.EventHistory;
import io.stowage.server.events.EventRecorder;
import io.stowage.server.host.FullDiskReporter;
import io.stowage.server.ingress.JournalState;
import io.stowage.server.ingress.RequestBatch;
import io.stowage.server.journal.JournalAppender;
import io.stowage.server.session.AccessControl;
import java.nio.file.Path;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Writes each batch to the journal and only then applies it to the engine, so that no reply precedes its journal entry.
 * Confined to the server thread.
 */
final class CommandLog implements JournalState, RequestBatch.Handler {
    private final JournalAppender appender;
    private final Engine engine;
    private final EventRecorder recorder;
    private final LoopMeter meter;
    private final long neededBytes;
    private final FullDiskReporter disk;
    private ReplySink sink = ReplySink.NONE;
    private long timestampMs;
    private long position;

    CommandLog(
            final JournalAppender appender,
            final Engine engine,
            final @Nullable EventHistory events,
            final LoopMeter meter,
            final Path directory,
            final long neededBytes) {
        this.appender = appender;
        this.engine = engine;
        this.recorder = new EventRecorder(engine, events);
        this.meter = meter;
        this.neededBytes = neededBytes;
        this.disk = new FullDiskReporter(engine, FullDiskReporter.STANDALONE, directory, neededBytes);
        checkSpace();
    }

    /**
     * Journals and applies a batch, sends its replies and clears it. {@code beganNs} is when the batch started to fill.
     * Returns the number of requests.
     */
    int process(final RequestBatch batch, final ReplySink replies, final long beganNs) {
        final int requests = batch.requestCount();
        if (requests == 0) {
            return 0;
        }
        meter.begin(beganNs);
        if (batch.commandCount() > 0) {
            appender.commit();
        }
        meter.journaled();
        apply(batch, replies);
        meter.applied(batch.commandCount(), requests, position);
        batch.clear();
        return requests;
    }

    /**
     * Reads the clock to set the timestamp of the next batch. From feature level 2, log time follows a clock that is
     * set back. At level 1 it never decreases, because that would make all chunks appear unresponsive.
     */
    void readClock(final RequestBatch batch) {
        batch.readClock(engine.level() >= FeatureLevel.V0_2);
    }

    /** Uses an idle cycle to prefetch journal memory, and to precompute the chunks for the likely next allocation. */
    void prepareNext() {
        appender.prefetch();
        engine.speculate();
    }

    /**
     * Answers the pending state query of another thread, if any, and returns the number answered. Call between batches.
     */
    int answer(final HostStatus status, final AccessControl access) {
        status.observe(engine);
        return status.queries().answer(engine) + access.work(engine);
    }

    private void apply(final RequestBatch batch, final ReplySink replies) {
        sink = replies;
        timestampMs = batch.timestampMs();
        position = engine.position();
        batch.forEach(this);
        // The engine must have applied exactly what is in the journal.
        if (position != appender.position()) {
            throw new IllegalStateException("the state is at position " + position + " but the journal at "
                    + appender.position() + "; restart the server to replay the journal");
        }
    }

    @Override
    public void onCommand(final long sessionId, final DirectBuffer buffer, final int offset, final int length) {
        position = LogPosition.after(position, length);
        recorder.apply(position, timestampMs, sessionId, buffer, offset, length, sink);
    }

    @Override
    public void onQuery(final long sessionId, final DirectBuffer buffer, final int offset, final int length) {
        engine.onQuery(sessionId, buffer, offset, length, sink);
    }

    /**
     * Measures the disk's free space, sets or clears the full-disk health fault, and returns whether the journal has
     * enough. Cheap enough to call every second, but not for every batch.
     */
    boolean checkSpace() {
        disk.report(appender.checkSpace(), appender.freeBytes());
        return appender.hasSpace();
    }

    @Override
    public boolean hasSpace() {
        return appender.hasSpace();
    }

    @Override
    public long neededBytes() {
        return neededBytes;
    }

    @Override
    public long freeBytes() {
        return appender.freeBytes();
    }

    @Override
    public long position() {
        return engine.position();
    }
}
