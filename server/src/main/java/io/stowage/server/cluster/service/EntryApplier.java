package io.stowage.server.cluster.service;

import io.aeron.cluster.service.Cluster;
import io.stowage.engine.Engine;
import io.stowage.engine.command.LogPosition;
import io.stowage.engine.command.ReplySink;
import io.stowage.engine.state.FeatureLevel;
import io.stowage.server.admin.LoopMeter;
import io.stowage.server.cluster.session.ClusterReplies;
import io.stowage.server.events.EventRecorder;
import io.stowage.server.host.HostEntryFrames;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.SystemNanoClock;

/** Journals a member's entries and applies them to the engine, and measures both. Confined to the service thread. */
final class EntryApplier {
    private final Engine engine;
    private final Cluster cluster;
    private final MemberJournal journal;
    private final EventRecorder recorder;
    private final ClusterReplies replies;
    private final MemberCoordinator coordinator;
    private final MemberProgress progress;
    private final LoopMeter meter;
    private final HostEntryFrames hostFrames = new HostEntryFrames();
    private long appliedAtNs = System.nanoTime();

    EntryApplier(
            final Engine engine,
            final Cluster cluster,
            final MemberJournal journal,
            final ClusterReplies replies,
            final MemberCoordinator coordinator,
            final MemberHost host) {
        this.engine = engine;
        this.cluster = cluster;
        this.journal = journal;
        this.recorder = new EventRecorder(engine, host.status().events());
        this.replies = replies;
        this.coordinator = coordinator;
        this.progress = host.progress();
        this.meter = new LoopMeter(SystemNanoClock.INSTANCE, host.status().batchTimes());
    }

    /** Returns the encoder of the member's own entries. */
    HostEntryFrames hostFrames() {
        return hostFrames;
    }

    /** Returns when the last entry was applied, which saves callers a read of the clock. */
    long appliedAtNs() {
        return appliedAtNs;
    }

    LoopMeter meter() {
        return meter;
    }

    /** Applies the entry that {@link #hostFrames} has just encoded. */
    void applyOwn(final long timestamp, final int length) {
        apply(timestamp, HostEntryFrames.HOST_SESSION, hostFrames.buffer(), 0, length);
    }

    /**
     * Journals an entry and applies it to the engine; only the leader sends the replies. From feature level 2,
     * {@code timestamp} is used as given, even if a new leader's clock is behind. Below that, the engine's time never
     * decreases.
     */
    void apply(
            final long timestamp, final long sessionId, final DirectBuffer buffer, final int offset, final int length) {
        final long timestampMs =
                engine.level() >= FeatureLevel.V0_2 ? timestamp : Math.max(engine.timestampMs(), timestamp);
        final long position = LogPosition.after(engine.position(), length);
        final long beganNs = System.nanoTime();
        meter.begin(beganNs);
        journal.append(position, timestampMs, sessionId, buffer, offset, length);
        meter.journaled();
        recorder.apply(
                position,
                timestampMs,
                sessionId,
                buffer,
                offset,
                length,
                replies.isLeading() ? replies : ReplySink.NONE);
        appliedAtNs = beganNs + meter.applied(1, 1, position);
        progress.snapshotCost.onEntry(beganNs, appliedAtNs - beganNs);
        coordinator.onApplied(cluster.logPosition(), buffer, offset, length);
        progress.applied(position, engine.commands());
    }
}
