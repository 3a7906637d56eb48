package io.stowage.server.admin;

import io.stowage.client.StowageException;
import io.stowage.client.blocking.BlockingQueries;
import java.util.UUID;
import java.util.function.Function;

/** What further pages of the admin port may know of their host. For any thread but the engine's and the port's. */
public final class HostView {
    private final HostStatus status;
    private final StateReader reader;

    HostView(final HostStatus status) {
        this.status = status;
        reader = new StateReader(status.queries());
    }

    /** A view that shares nothing with this one, and so keeps none of its readers waiting. */
    public HostView another() {
        return new HostView(status);
    }

    /** What the host waits for before it serves; empty: it does. */
    public String obstacle() {
        return status.obstacle();
    }

    /** True for a server that stands alone, and for a leader. */
    public boolean isLeading() {
        return status.isLeading();
    }

    /**
     * Reads this host's own state, which on a member that follows is the cluster's too. One reader at a time.
     *
     * @throws StowageException where the engine is not there yet, or does not answer.
     */
    public synchronized <T> T read(final Function<BlockingQueries, T> reading) {
        final UUID cluster = status.cluster();
        if (cluster == null) {
            throw new StowageException("there is no state yet");
        }
        try {
            return reading.apply(reader.look(cluster));
        } catch (final StowageException e) {
            reader.forgetPools();
            throw e;
        }
    }
}
