package io.stowage.sim.protocol;

import io.stowage.client.space.ReserveAction;
import io.stowage.client.space.internal.ManagerListener;
import io.stowage.codecs.Reason;
import io.stowage.codecs.ReserveForAllocationReplyDecoder;
import io.stowage.codecs.ReserveForRepositionReplyDecoder;
import io.stowage.codecs.ResultCode;

/**
 * Forwards a protocol's callbacks to a replaceable listener, so that they can be redirected when its process is
 * superseded.
 */
final class ForwardingListener implements ManagerListener {
    private ManagerListener listener;

    ForwardingListener(final ManagerListener listener) {
        this.listener = listener;
    }

    void forwardTo(final ManagerListener another) {
        listener = another;
    }

    @Override
    public ReserveAction onReserved(
            final long correlationId, final long version, final ReserveForAllocationReplyDecoder reply) {
        return listener.onReserved(correlationId, version, reply);
    }

    @Override
    public ReserveAction onRepositionReserved(
            final long correlationId, final long version, final ReserveForRepositionReplyDecoder reply) {
        return listener.onRepositionReserved(correlationId, version, reply);
    }

    @Override
    public void onStopReposition(final long number) {
        listener.onStopReposition(number);
    }

    @Override
    public void onStopCommands() {
        listener.onStopCommands();
    }

    @Override
    public void onReady(final long version) {
        listener.onReady(version);
    }

    @Override
    public void onDeltaFailed(final ResultCode result, final Reason reason, final long expected, final long found) {
        listener.onDeltaFailed(result, reason, expected, found);
    }

    @Override
    public void onRefused(
            final long correlationId,
            final ResultCode result,
            final Reason reason,
            final long expected,
            final long found) {
        listener.onRefused(correlationId, result, reason, expected, found);
    }

    @Override
    public void onUnknown(final long correlationId) {
        listener.onUnknown(correlationId);
    }

    @Override
    public void onReported(final long version, final long rows, final long position) {
        listener.onReported(version, rows, position);
    }

    @Override
    public long extentWidths() {
        return listener.extentWidths();
    }

    @Override
    public void onReportFailed(
            final long version, final ResultCode result, final Reason reason, final long expected, final long found) {
        listener.onReportFailed(version, result, reason, expected, found);
    }

    @Override
    public void onStopped(final ResultCode result, final Reason reason, final long expected, final long found) {
        listener.onStopped(result, reason, expected, found);
    }
}
