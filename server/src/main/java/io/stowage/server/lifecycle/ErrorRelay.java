package io.stowage.server.lifecycle;

import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.agrona.ErrorHandler;
import org.jspecify.annotations.Nullable;

/**
 * Forwards the errors of all components to the application's handler, and to the error log once that is open.
 * Thread-safe.
 */
public final class ErrorRelay implements ErrorHandler {
    private final @Nullable ErrorHandler applicationHandler;
    private final CompletableFuture<HostFailedException> failure = new CompletableFuture<>();
    private volatile @Nullable ServerErrorLog log;

    /**
     * Creates a relay that has no error log yet.
     *
     * @param applicationHandler the application's error handler, or null.
     */
    public ErrorRelay(final @Nullable ErrorHandler applicationHandler) {
        this.applicationHandler = applicationHandler;
    }

    /** Sets the error log that records all later errors. */
    public void log(final ServerErrorLog opened) {
        log = opened;
    }

    /** Returns the number of errors since the log was opened, including repeats. */
    public long count() {
        final ServerErrorLog current = log;
        return current == null ? 0 : current.count();
    }

    /** Returns the first fatal error, or null. */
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
        if (applicationHandler != null) {
            applicationHandler.onError(error);
        }
        // Last, because the error log is on the disk that may have failed.
        final ServerErrorLog current = log;
        if (current != null) {
            current.record(error);
        }
    }
}
