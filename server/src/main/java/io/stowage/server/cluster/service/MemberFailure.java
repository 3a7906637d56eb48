package io.stowage.server.cluster.service;

import io.stowage.server.HostFailedException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import org.agrona.ErrorHandler;
import org.agrona.concurrent.AgentTerminationException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Records the failure that stops a member. Aeron's agents log an exception and continue with the next message, which
 * would make this member's state diverge. Any failure in a callback therefore terminates its agent. Thread-safe.
 */
public final class MemberFailure {
    private static final Logger LOGGER = LoggerFactory.getLogger(MemberFailure.class);

    private final AtomicReference<@Nullable Throwable> cause = new AtomicReference<>();

    private final ErrorHandler errors;
    private volatile BooleanSupplier isLeaving = () -> false;

    /** Creates an instance that also reports the first failure to the given handler. */
    public MemberFailure(final ErrorHandler errors) {
        this.errors = errors;
    }

    /** Sets the test for whether the member is leaving the cluster deliberately. */
    public void leavesWhen(final BooleanSupplier condition) {
        isLeaving = condition;
    }

    /**
     * Returns the exception to throw when the consensus module is gone. No failure is recorded if the member is
     * leaving, because it closes the module before the service.
     */
    AgentTerminationException withoutConsensus(final RuntimeException refused) {
        return isLeaving.getAsBoolean() ? new AgentTerminationException(refused) : stop(refused);
    }

    /** Records the failure if it is the first, and returns the exception that the callback must throw. */
    public AgentTerminationException stop(final Throwable failed) {
        if (failed instanceof final AgentTerminationException termination) {
            return termination;
        }
        if (cause.compareAndSet(null, failed)) {
            LOGGER.error("the member is stopping: {}", failed.getMessage(), failed);
            if (!(failed instanceof HostFailedException)) {
                errors.onError(new HostFailedException(String.valueOf(failed.getMessage()), failed));
            }
        }
        return new AgentTerminationException(failed);
    }

    @Nullable
    public Throwable cause() {
        return cause.get();
    }
}
