package io.stowage.client.space;

import io.stowage.client.frame.CommandIdentity;
import io.stowage.client.internal.bridge.Bridges;
import io.stowage.client.space.internal.ItemizedRequest;
import io.stowage.client.space.internal.ManagerProtocol;
import io.stowage.client.space.internal.SpaceAccess;
import io.stowage.codecs.Tier;
import org.agrona.collections.LongArrayList;

/** The bridge into this package. {@link SpaceAccess} loads it by name. */
final class SpaceBridge implements SpaceAccess {
    static {
        Bridges.register(new SpaceBridge());
    }

    private SpaceBridge() {}

    @Override
    public ManagerProtocol newProtocol(
            final ExtentSettings settings,
            final ExtentLedger ledger,
            final CommandIdentity identity,
            final ExtentListener listener) {
        return new ExtentStateMachine(settings, ledger, identity, listener);
    }

    @Override
    public ItemizedRequest itemsOf(final ReserveRequest request) {
        return request.items();
    }

    @Override
    public boolean hasWaitedForSlot(final Reposition reposition) {
        return reposition.hasWaitedForSlot;
    }

    @Override
    public void usePrefetched(
            final ExtentLedger ledger, final int chunk, final int spaceClass, final long segmentBytes) {
        ledger.usePrefetched(chunk, spaceClass, segmentBytes);
    }

    @Override
    public void dropPrefetched(
            final ExtentLedger ledger, final int chunk, final int spaceClass, final long segmentBytes) {
        ledger.dropPrefetched(chunk, spaceClass, segmentBytes);
    }

    @Override
    public long prefetchedBytes(final ExtentLedger ledger, final int chunk, final int spaceClass) {
        return ledger.prefetchedBytes(chunk, spaceClass);
    }

    @Override
    public void addAlternative(
            final ExtentIndex index,
            final long id,
            final Tier tier,
            final int needed,
            final int[] chunks,
            final long stale) {
        index.addAlternative(id, tier, needed, chunks, stale);
    }

    @Override
    public int slice(final ExtentIndex index, final int cursor, final int count, final LongArrayList ids) {
        return index.slice(cursor, count, ids);
    }
}
