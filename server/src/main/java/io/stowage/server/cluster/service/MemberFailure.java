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
 * What stops a member. Aeron's agents log an exception and go on behind the message that it came from, which would leave this
 * member's state different from the others': so whatever goes wrong in a callback ends its agent. Thread-safe.
 */
public final class MemberFailure {
    private static final Logger LOGGER = LoggerFactory.getLogger(MemberFailure.class);

    private final AtomicReference<@Nullable Throwable> cause = new AtomicReference<>();

    private final ErrorHandler errors;
    private volatile BooleanSupplier isLeaving = () -> false;

    /** The first failure is also reported to this handler. */
    public MemberFailure(final ErrorHandler errors) {
        this.errors = errors;
    }

    /** Tells how to know that the member leaves the cluster on purpose. */
    public void leavesWhen(final BooleanSupplier condition) {
        isLeaving = condition;
    }

    /** What to throw where the consensus module is gone. A member that leaves closes it first, and that is no failure of a service that is behind. */
    AgentTerminationException withoutConsensus(final RuntimeException refused) {
        return isLeaving.getAsBoolean() ? new AgentTerminationException(refused) : stop(refused);
    }

    /** Notes the first failure, and gives back what the callback has to throw. */
    public AgentTerminationException stop(final Throwable failed) {
        if (failed instanceof final AgentTerminationException asked) {
            return asked;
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
