package io.stowage.client.keeper.internal;

import io.stowage.client.StowageException;
import io.stowage.client.internal.frame.Refusal;
import io.stowage.client.keeper.internal.tiering.PoolModes;
import io.stowage.client.space.Reposition;
import io.stowage.client.space.ReserveAction;
import io.stowage.client.space.internal.KeeperChannel;
import io.stowage.client.space.internal.KeeperChannel.Claim;
import io.stowage.client.space.internal.ManagerListener;
import io.stowage.codecs.ApplicationCall;
import io.stowage.codecs.CommandKind;
import io.stowage.codecs.DrainMode;
import io.stowage.codecs.LeaseOwnerReplyDecoder;
import io.stowage.codecs.MigrateStrategy;
import io.stowage.codecs.PlacementCheckReplyDecoder;
import io.stowage.codecs.Reason;
import io.stowage.codecs.ReserveForAllocationReplyDecoder;
import io.stowage.codecs.ResultCode;
import org.jspecify.annotations.Nullable;

/** Routes the server's replies and events to the keeper's components. */
@SuppressWarnings("doclint:missing")
public final class ServerEvents implements ManagerListener, KeeperChannel.Owner {
    private final KeeperParts parts;

    ServerEvents(final KeeperParts parts) {
        this.parts = parts;
    }

    @Override
    public void bind(final KeeperChannel newChannel) {
        parts.bind(newChannel);
    }

    @Override
    public @Nullable Claim claim(final long nowNs) {
        return parts.proof.claim(nowNs);
    }

    @Override
    public void onTableAccepted(final long recordedId, final long recordedVersion) {
        parts.proof.onAccepted(parts.channel().sender(), recordedId, recordedVersion);
    }

    @Override
    public void onReady(final long version) {
        parts.chunks.onNewSession();
        parts.orphans.setReported(false);
    }

    @Override
    public void onTopology(final long topologyVersion, final long nodeMapVersion) {
        parts.chunks.onTopology();
        parts.prefetcher.onTopology(topologyVersion);
    }

    @Override
    public void onReservationsLost() {
        parts.prefetcher.dropAll();
    }

    @Override
    public void onPrefetchAllowance(final long correlationId, final long extents, final long fingerprint) {
        parts.prefetcher.onAllowance(correlationId, extents, fingerprint);
    }

    @Override
    public void onPlacementsChecked(
            final long correlationId, final PlacementCheckReplyDecoder.RejectedDecoder rejected) {
        parts.prefetcher.onChecked(correlationId, rejected);
    }

    @Override
    public ReserveAction onReserved(
            final long correlationId, final long version, final ReserveForAllocationReplyDecoder reply) {
        if (parts.prefetcher.awaits(correlationId)) {
            return parts.prefetcher.onReserved(correlationId, reply);
        }
        return parts.reservations.awaits(correlationId)
                ? parts.reservations.onReserved(correlationId, version, reply)
                : parts.allocations.onReserved(correlationId, version, reply);
    }

    @Override
    public void onRefused(
            final long correlationId,
            final ResultCode result,
            final Reason reason,
            final long expected,
            final long found) {
        if (parts.prefetcher.awaits(correlationId)) {
            parts.prefetcher.onFailed(correlationId);
        } else if (parts.reservations.awaits(correlationId)) {
            parts.reservations.onRefused(correlationId, result, reason);
        } else {
            parts.allocations.onRefused(correlationId, result, reason, expected, found);
        }
    }

    @Override
    public void onUnknown(final long correlationId) {
        if (parts.prefetcher.awaits(correlationId)) {
            parts.prefetcher.onFailed(correlationId);
        } else if (parts.reservations.awaits(correlationId)) {
            parts.reservations.onUnknown(correlationId);
        } else {
            parts.allocations.onUnknown(correlationId);
        }
    }

    @Override
    public void onReposition(final Reposition reposition) {
        parts.repairs.onGranted(reposition);
    }

    @Override
    public void onNoDestination(final Reposition reposition) {
        parts.repairs.onNoDestination(reposition);
    }

    @Override
    public void onStopReposition(final long number) {
        parts.repairs.cancel(number);
    }

    @Override
    public void onStopCommands() {
        parts.conversions.cancelAll();
    }

    @Override
    public void onSlots(final CommandKind kind, final int chunk, final int slots) {
        parts.conversions.wake();
    }

    @Override
    public void onModes(final MigrateStrategy migrate, final DrainMode drain, final boolean elevate) {
        parts.modes.onClusterModes(new PoolModes.Modes(drain, elevate));
    }

    @Override
    public boolean wantsPoolModes() {
        return true;
    }

    @Override
    public void onPoolModes(
            final int pool, final MigrateStrategy migrate, final DrainMode drain, final boolean elevate) {
        parts.modes.onPoolModes(pool, new PoolModes.Modes(drain, elevate));
    }

    @Override
    public void onLeaseOwners(final long correlationId, final LeaseOwnerReplyDecoder.RankedDecoder ranked) {
        parts.leaseOwners.onRanked(correlationId, ranked);
    }

    @Override
    public void onChunkCapabilities(final long enabled) {
        parts.calls.defer(() -> parts.calls.deliver(
                ApplicationCall.CAPABILITY_LISTENER, 0, () -> parts.settings.chunkCapabilityListener.accept(enabled)));
    }

    @Override
    public long localBytes(final int chunk, final int spaceClass) {
        return parts.attachments.localBytes(chunk, spaceClass);
    }

    @Override
    public void onReported(final long version, final long rows, final long position) {
        parts.accounting.onReported(version);
        parts.prefetcher.onReported(version);
        parts.orphans.setReported(true);
        parts.findings.onSpaceReported();
    }

    @Override
    public long extentWidths() {
        return parts.accounting.widths();
    }

    @Override
    public void onStopped(final ResultCode result, final Reason reason, final long expected, final long found) {
        final StowageException cause = new StowageException(
                "stopped permanently: "
                        + new Refusal(result, reason, expected, found, true)
                                .text(parts.channel().sender()),
                result,
                reason);
        parts.allocations.stop(cause, false);
        parts.requests.stop(cause);
        parts.writes.stop(cause);
        if (parts.replicas != null) {
            parts.replicas.stop(cause);
        }
        parts.table.makeReadOnly(cause);
        parts.prefetcher.dropAll();
        parts.orphans.setReported(false);
        parts.calls.reportError(cause);
    }
}
