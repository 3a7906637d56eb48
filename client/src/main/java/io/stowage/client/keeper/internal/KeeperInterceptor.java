package io.stowage.client.keeper.internal;

import io.stowage.client.internal.access.InProcessServer;
import io.stowage.client.keeper.Disks;
import io.stowage.client.keeper.ExtentKeeper;
import io.stowage.client.keeper.ExtentTable;
import io.stowage.codecs.Reason;

/** Implemented by an {@link InProcessServer} that observes the keepers which connect to it. */
@SuppressWarnings("doclint:missing")
public interface KeeperInterceptor {
    /** Returns the disks that the keeper is to call. The keeper is still under construction. */
    Disks intercept(ExtentKeeper keeper, ExtentTable table, Disks disks);

    /** Called before the keeper connects, in place of the server's check. {@code gap} is what it would refuse, or NONE. */
    void onSafeguards(Reason gap);

    /** Called for each allocation that the application requests. */
    void onAllocate(long id);
}
