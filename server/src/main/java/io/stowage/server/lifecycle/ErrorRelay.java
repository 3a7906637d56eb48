package io.stowage.server.lifecycle;

import io.stowage.server.HostFailedException;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.agrona.ErrorHandler;
import org.jspecify.annotations.Nullable;

/** Takes the errors of all parts: to the error log once it is open, and to the handler of the caller. Thread-safe. */
public final class ErrorRelay implements ErrorHandler {
    private final @Nullable ErrorHandler second;
    private final CompletableFuture<HostFailedException> failure = new CompletableFuture<>();
    private volatile @Nullable ServerErrorLog log;

    /**
     * A relay without an error log yet.
     *
     * @param second handler of the caller, or null.
     */
    public ErrorRelay(final @Nullable ErrorHandler second) {
        this.second = second;
    }

    /** From now on errors are counted there too. */
    public void log(final ServerErrorLog opened) {
        log = opened;
    }

    /** How many there were: errors since the log was opened, distinct or not. */
    public long count() {
        final ServerErrorLog current = log;
        return current == null ? 0 : current.count();
    }

    /** The first fatal error, or null. */
    public @Nullable HostFailedException failure() {
        return failure.isDone() ? failure.join() : null;
    }

    /** Passes the first fatal error to a listener, also if it has already occurred. */
    public void onFailure(final Consumer<HostFailedException> listener) {
        final var _ = failure.thenAccept(listener);
    }

    @Override
    public void onError(final Throwable error) {
        if (error instanceof final HostFailedException fatal) {
            failure.complete(fatal);
        }
        if (second != null) {
            second.onError(error);
        }
        // Last, because the error log is on the disk that may have failed.
        final ServerErrorLog current = log;
        if (current != null) {
            current.record(error);
        }
    }
}
