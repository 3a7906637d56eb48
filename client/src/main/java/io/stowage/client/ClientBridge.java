package io.stowage.client;

import io.stowage.client.internal.access.ClientAccess;
import io.stowage.client.internal.bridge.Bridges;
import io.stowage.client.internal.session.OpenSession;
import io.stowage.client.internal.session.SessionResources;
import io.stowage.client.space.internal.Safeguards;

/** The bridge into this package. {@link ClientAccess} loads it by name. */
final class ClientBridge implements ClientAccess {
    static {
        Bridges.register(new ClientBridge());
    }

    private ClientBridge() {}

    @Override
    public SessionResources resourcesOf(final SessionContext context) {
        return context.resources();
    }

    @Override
    public StowageClient newClient(final OpenSession session) {
        return new StowageClient(session);
    }

    @Override
    public void storesIdentity(final ChunkClient client, final boolean isStored) {
        client.storesIdentity(isStored);
    }

    @Override
    public void safeguards(final ExtentManagerClient.Context context, final Safeguards stated) {
        context.safeguards(stated);
    }
}
