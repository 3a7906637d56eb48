package io.stowage.client.chunk;

import io.stowage.client.chunk.internal.ChunkAccess;
import io.stowage.client.chunk.internal.ChunkProtocol;
import io.stowage.client.frame.CommandIdentity;
import io.stowage.client.internal.bridge.Bridges;
import org.jspecify.annotations.Nullable;

/** The bridge into this package. {@link ChunkAccess} loads it by name. */
final class ChunkBridge implements ChunkAccess {
    static {
        Bridges.register(new ChunkBridge());
    }

    private ChunkBridge() {}

    @Override
    public ChunkProtocol newProtocol(
            final ChunkSettings settings,
            final ChunkRegistration registration,
            final CommandIdentity identity,
            final @Nullable ChunkProbe probe,
            final ChunkListener listener) {
        return new ChunkStateMachine(settings, registration, identity, probe, listener);
    }
}
