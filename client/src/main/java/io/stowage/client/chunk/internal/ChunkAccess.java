package io.stowage.client.chunk.internal;

import io.stowage.client.chunk.ChunkListener;
import io.stowage.client.chunk.ChunkProbe;
import io.stowage.client.chunk.ChunkRegistration;
import io.stowage.client.chunk.ChunkSettings;
import io.stowage.client.frame.CommandIdentity;
import io.stowage.client.internal.bridge.Bridges;
import org.jspecify.annotations.Nullable;

/** The members of the package {@code chunk} that applications must not see. */
@SuppressWarnings("doclint:missing")
public interface ChunkAccess {
    ChunkAccess INSTANCE = Bridges.load(ChunkAccess.class, "io.stowage.client.chunk.ChunkBridge");

    ChunkProtocol newProtocol(
            ChunkSettings settings,
            ChunkRegistration registration,
            CommandIdentity identity,
            @Nullable ChunkProbe probe,
            ChunkListener listener);
}
