package io.stowage.client.internal.access;

import io.stowage.client.SessionContext;
import io.stowage.client.internal.inprocess.InProcessEndpoint;
import org.jspecify.annotations.Nullable;

/** An {@link InProcessEndpoint} that can be attached to a context. */
@SuppressWarnings("doclint:missing")
public interface InProcessServer extends InProcessEndpoint {
    /** Makes a context connect to this server, and returns it. */
    default SessionContext attach(final SessionContext context) {
        ClientAccess.INSTANCE.resourcesOf(context).inProcessEndpoint(this);
        return context;
    }

    /** Returns the server that is attached to a context, or null. */
    static @Nullable InProcessServer of(final SessionContext context) {
        return ClientAccess.INSTANCE.resourcesOf(context).inProcessEndpoint() instanceof InProcessServer server
                ? server
                : null;
    }
}
