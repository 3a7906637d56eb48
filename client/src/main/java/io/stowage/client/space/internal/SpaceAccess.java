package io.stowage.client.space.internal;

import io.stowage.client.frame.CommandIdentity;
import io.stowage.client.internal.bridge.Bridges;
import io.stowage.client.space.ExtentIndex;
import io.stowage.client.space.ExtentLedger;
import io.stowage.client.space.ExtentListener;
import io.stowage.client.space.ExtentSettings;
import io.stowage.client.space.Reposition;
import io.stowage.client.space.ReserveRequest;
import io.stowage.codecs.Tier;
import org.agrona.collections.LongArrayList;

/** The members of the package {@code space} that applications must not see. They are documented where they are declared. */
@SuppressWarnings("doclint:missing")
public interface SpaceAccess {
    SpaceAccess INSTANCE = Bridges.load(SpaceAccess.class, "io.stowage.client.space.SpaceBridge");

    ManagerProtocol newProtocol(
            ExtentSettings settings, ExtentLedger ledger, CommandIdentity identity, ExtentListener listener);

    ItemizedRequest itemsOf(ReserveRequest request);

    boolean hasWaitedForSlot(Reposition reposition);

    void usePrefetched(ExtentLedger ledger, int chunk, int spaceClass, long segmentBytes);

    void dropPrefetched(ExtentLedger ledger, int chunk, int spaceClass, long segmentBytes);

    long prefetchedBytes(ExtentLedger ledger, int chunk, int spaceClass);

    void addAlternative(ExtentIndex index, long id, Tier tier, int needed, int[] chunks, long stale);

    int slice(ExtentIndex index, int cursor, int count, LongArrayList ids);
}
