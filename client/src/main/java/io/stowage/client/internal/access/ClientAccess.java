package io.stowage.client.internal.access;

import io.stowage.client.ChunkClient;
import io.stowage.client.ExtentManagerClient;
import io.stowage.client.SessionContext;
import io.stowage.client.StowageClient;
import io.stowage.client.internal.bridge.Bridges;
import io.stowage.client.internal.session.OpenSession;
import io.stowage.client.internal.session.SessionResources;
import io.stowage.client.space.internal.Safeguards;

/** The members of the package {@code io.stowage.client} that applications must not see. */
@SuppressWarnings("doclint:missing")
public interface ClientAccess {
    ClientAccess INSTANCE = Bridges.load(ClientAccess.class, "io.stowage.client.ClientBridge");

    SessionResources resourcesOf(SessionContext context);

    StowageClient newClient(OpenSession session);

    void storesIdentity(ChunkClient client, boolean isStored);

    void safeguards(ExtentManagerClient.Context context, Safeguards stated);
}
