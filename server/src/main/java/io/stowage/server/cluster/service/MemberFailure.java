package io.stowage.server.cluster.service;

import io.stowage.server.lifecycle.HostFailedException;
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

    /**
     * Sets the test for whether the member is leaving the cluster deliberately, in which case the loss of its consensus
     * module is not a failure.
     */
    public void leavesWhen(final BooleanSupplier condition) {
        isLeaving = condition;
    }

    /**
     * Returns the exception that terminates the service after a call to the consensus module failed with
     * {@code refused}. That counts as the member's fatal error unless it is leaving deliberately, when it closes the
     * module before the service.
     */
    AgentTerminationException withoutConsensus(final RuntimeException refused) {
        return isLeaving.getAsBoolean() ? new AgentTerminationException(refused) : stop(refused);
    }

    /**
     * Returns the exception that a callback must throw to terminate its Aeron agent. The first failure is also logged,
     * and kept as the reason why the member stopped. An {@link AgentTerminationException} is only passed through.
     */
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
