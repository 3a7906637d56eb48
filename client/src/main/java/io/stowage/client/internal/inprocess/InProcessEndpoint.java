package io.stowage.client.internal.inprocess;

import io.stowage.client.frame.CommandIdentity;
import io.stowage.client.frame.FrameHandler;
import io.stowage.client.internal.frame.FrameSink;
import org.jspecify.annotations.Nullable;

/** A server in the client's own process, which replaces the channel of a session. */
@SuppressWarnings("doclint:missing")
public interface InProcessEndpoint {
    /** An open session. */
    interface Session extends FrameSink {
        long id();

        /** Delivers the received frames, and returns their number. */
        int poll(FrameHandler frames);

        boolean isOpen();

        void close();
    }

    /** Opens a session and completes the identity's cluster ID. Returns null while the server is down. */
    @Nullable
    Session open(CommandIdentity identity);
}
