package io.stowage.examples;

import io.stowage.engine.state.Limits;
import io.stowage.server.config.IdleStrategyKind;
import io.stowage.server.session.Secrets;
import io.stowage.server.standalone.StandaloneServer;
import java.nio.file.Path;

/** Launches a test server that needs little memory, on free loopback ports. */
public final class SmallServer {
    private SmallServer() {}

    /** Starts the server in this process. */
    public static StandaloneServer launch(final Path directory, final Secrets secrets) {
        final StandaloneServer.Context context = new StandaloneServer.Context()
                .directory(directory)
                .limits(Limits.small())
                .maxCommandBytes(64 << 10)
                .idleStrategy(IdleStrategyKind.BACKOFF)
                .secrets(secrets)
                .endpoint("localhost:0")
                .datagramPort(0);
        context.media().termBufferLength(1 << 20);
        context.sessions().responseTermBufferLength(256 << 10);
        context.journal()
                .cycleBytes(4 << 20)
                .blockBytes(1 << 20)
                .maxBatchBytes(128 << 10)
                .reserveBytes(0)
                .minFreeBytes(1 << 20);
        return StandaloneServer.launch(context);
    }
}
