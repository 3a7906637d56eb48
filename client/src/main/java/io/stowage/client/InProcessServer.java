package io.stowage.client;

import io.stowage.client.internal.inprocess.InProcessEndpoint;
import org.jspecify.annotations.Nullable;

/** An {@link InProcessEndpoint} that can be attached to a context. */
@SuppressWarnings("doclint:missing") // Public only for the test kit; not part of the SDK.
public interface InProcessServer extends InProcessEndpoint {
    /** Makes a context connect to this server, and returns it. */
    default SessionContext attach(final SessionContext context) {
        context.resources().inProcessEndpoint(this);
        return context;
    }

    /** Returns the server that is attached to a context, or null. */
    static @Nullable InProcessServer of(final SessionContext context) {
        return context.resources().inProcessEndpoint() instanceof InProcessServer server ? server : null;
    }
}
