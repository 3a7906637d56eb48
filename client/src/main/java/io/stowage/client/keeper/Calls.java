package io.stowage.client.keeper;

import io.stowage.client.StowageException;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.agrona.ErrorHandler;

/** Calls of the application's {@link Disks}. They end on any thread; what follows from them happens on the one that polls. */
final class Calls {
    private final Queue<Runnable> ended = new ConcurrentLinkedQueue<>();
    private final ErrorHandler errors;

    Calls(final ErrorHandler errors) {
        this.errors = errors;
    }

    /** Exactly one of the two follows. A failure goes to the error handler too, as "cannot {@code what}". */
    <T> void start(
            final String what,
            final Supplier<? extends CompletableFuture<T>> call,
            final Consumer<T> onDone,
            final Runnable onFailure) {
        final CompletableFuture<?> _ = CompletableFuture.completedFuture(call)
                .thenCompose(Supplier::get)
                .whenComplete((result, failure) -> ended.add(() -> {
                    if (failure == null) {
                        onDone.accept(result);
                    } else {
                        onFailure.run();
                        tell(what, failure);
                    }
                }));
    }

    /** Runs the application's code in the keeper's poll rather than the protocol's, because it may call the keeper. */
    void defer(final Runnable call) {
        ended.add(call);
    }

    void tell(final String what, final Throwable failure) {
        final Throwable cause =
                failure instanceof CompletionException && failure.getCause() != null ? failure.getCause() : failure;
        final StowageException told = new StowageException("cannot " + what + ": " + cause);
        told.initCause(cause);
        tell(told);
    }

    void tell(final StowageException problem) {
        errors.onError(problem);
    }

    int poll() {
        int work = 0;
        for (Runnable next = ended.poll(); next != null; next = ended.poll()) {
            next.run();
            work++;
        }
        return work;
    }
}
