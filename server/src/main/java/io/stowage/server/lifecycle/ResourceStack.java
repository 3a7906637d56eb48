package io.stowage.server.lifecycle;

import java.util.ArrayDeque;
import java.util.Deque;
import org.jspecify.annotations.Nullable;

/** Closes a host's resources in the reverse order of opening, also after a failed start. Not thread-safe. */
public final class ResourceStack {
    private final Deque<AutoCloseable> resources = new ArrayDeque<>();

    public ResourceStack() {}

    /** Registers a resource for {@link #closeAll}, and returns it. */
    public <T extends AutoCloseable> T keep(final T resource) {
        resources.push(resource);
        return resource;
    }

    /**
     * Closes all resources, newest first, even if some fail to close.
     *
     * @param before an earlier failure, or null.
     * @return the first failure, with later ones added as suppressed; null if there was none.
     */
    public @Nullable Throwable closeAll(final @Nullable Throwable before) {
        Throwable failed = before;
        while (!resources.isEmpty()) {
            try {
                resources.pop().close();
            } catch (final Exception | Error e) {
                if (failed == null) {
                    failed = e;
                } else {
                    failed.addSuppressed(e);
                }
            }
        }
        return failed;
    }
}
