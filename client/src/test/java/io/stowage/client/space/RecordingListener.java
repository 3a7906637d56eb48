package io.stowage.client.space;

import io.stowage.client.space.internal.ManagerListener;
import io.stowage.codecs.DrainMode;
import io.stowage.codecs.MigrateStrategy;
import io.stowage.codecs.Reason;
import io.stowage.codecs.ReserveForAllocationReplyDecoder;
import io.stowage.codecs.ReserveForRepositionReplyDecoder;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.Tier;
import java.util.ArrayList;
import java.util.List;

/** Records callbacks as text, and handles every reservation with the configured {@link #action}. */
final class RecordingListener implements ManagerListener {
    final List<String> events = new ArrayList<>();
    final List<String> clusterUpdates = new ArrayList<>();
    final List<String> moves = new ArrayList<>();
    final List<String> loads = new ArrayList<>();
    ReserveAction action = ReserveAction.ACCEPT;

    @Override
    public ReserveAction onReserved(
            final long correlationId, final long version, final ReserveForAllocationReplyDecoder reply) {
        int segments = 0;
        for (final var items = reply.items(); items.hasNext(); ) {
            for (final var chunks = items.next().chunks(); chunks.hasNext(); ) {
                chunks.next();
                segments++;
            }
        }
        events.add("reserved v" + version + " segments " + segments);
        return action;
    }

    @Override
    public ReserveAction onRepositionReserved(
            final long correlationId, final long version, final ReserveForRepositionReplyDecoder reply) {
        final StringBuilder destinations = new StringBuilder();
        for (final var items = reply.items(); items.hasNext(); ) {
            items.next();
            destinations.append(' ').append(items.source()).append("->").append(items.destination());
            destinations.append(' ').append(items.result());
            items.sbeSkip();
        }
        events.add("reposition v" + version + destinations);
        return action;
    }

    @Override
    public void onDeltaFailed(final ResultCode result, final Reason reason, final long expected, final long found) {
        events.add("delta failed " + result);
    }

    @Override
    public void onReposition(final Reposition reposition) {
        events.add(
                "runs " + reposition.attachment() + ' ' + reposition.readFrom()[0] + "->" + reposition.destination());
    }

    @Override
    public void onUnrecoverable(final Reposition reposition) {
        events.add("unrecoverable " + reposition.attachment());
    }

    @Override
    public void onStopReposition(final long number) {
        events.add("stop " + number);
    }

    @Override
    public void onStopCommands() {
        events.add("stop commands");
    }

    @Override
    public void onFreed(final long correlationId) {
        events.add("freed");
    }

    @Override
    public void onRefused(
            final long correlationId,
            final ResultCode result,
            final Reason reason,
            final long expected,
            final long found) {
        events.add("refused " + result);
    }

    @Override
    public void onUnknown(final long correlationId) {
        events.add("unknown");
    }

    @Override
    public void onReady(final long version) {
        events.add("ready v" + version);
    }

    @Override
    public void onReported(final long version, final long rows, final long position) {
        events.add("reported v" + version + " rows " + rows);
    }

    @Override
    public void onReportFailed(
            final long version, final ResultCode result, final Reason reason, final long expected, final long found) {
        events.add("report failed v" + version + " " + result);
    }

    @Override
    public void onStopped(final ResultCode result, final Reason reason, final long expected, final long found) {
        events.add("stopped " + result + " " + reason);
    }

    @Override
    public void onMoves(final int chunk, final Tier tier, final long bytes) {
        moves.add(bytes + " off " + chunk + " " + tier);
    }

    @Override
    public void onMovesVoid() {
        moves.add("void");
    }

    @Override
    public void onMoveRefused(final Reposition move) {
        moves.add("refused " + move.reason());
    }

    @Override
    public void onModeCause(final long capacityLoadPpm, final long performanceLoadPpm) {
        loads.add("cause " + capacityLoadPpm + " " + performanceLoadPpm);
    }

    @Override
    public void onPerformanceLoad(final long loadPpm) {
        loads.add("load " + loadPpm);
    }

    @Override
    public boolean wantsPoolModes() {
        return true;
    }

    @Override
    public void onPoolModes(
            final int pool, final MigrateStrategy migrate, final DrainMode drain, final boolean elevate) {
        clusterUpdates.add("pool " + pool + ' ' + drain);
    }

    @Override
    public void onModes(final MigrateStrategy migrate, final DrainMode drain, final boolean elevate) {
        clusterUpdates.add("modes " + migrate + " " + drain + " " + elevate);
    }

    @Override
    public void onCapabilities(final long enabled) {
        clusterUpdates.add("capabilities " + enabled);
    }

    @Override
    public void onChunkCapabilities(final long enabled) {
        clusterUpdates.add("chunk capabilities " + enabled);
    }

    @Override
    public void onTopology(final long topologyVersion, final long nodeMapVersion) {
        clusterUpdates.add("topology " + topologyVersion + " " + nodeMapVersion);
    }

    /** Returns and clears the entries in {@link #events}. */
    List<String> take() {
        final List<String> all = List.copyOf(events);
        events.clear();
        return all;
    }
}
