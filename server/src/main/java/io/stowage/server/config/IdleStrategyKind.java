package io.stowage.server.config;

import io.stowage.server.lifecycle.AdaptiveIdleStrategy;
import io.stowage.server.lifecycle.ServerException;
import java.util.Locale;
import java.util.function.BooleanSupplier;
import org.agrona.concurrent.BusySpinIdleStrategy;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.NoOpIdleStrategy;
import org.agrona.concurrent.SleepingMillisIdleStrategy;
import org.agrona.concurrent.YieldingIdleStrategy;

/** How a thread waits when it has no work: a trade-off between CPU time and latency. */
public enum IdleStrategyKind {
    /**
     * Spins, then yields, then parks for up to 100 microseconds, or longer while no requests arrive. Suits shared
     * machines, and is the default.
     */
    BACKOFF,

    /** Yields. Uses most of a core, and adds microseconds of latency. */
    YIELD,

    /** Spins. Uses a whole core. */
    SPIN,

    /** Polls without a spin-wait hint. Uses a whole core and slows its sibling hyperthread. */
    NONE,

    /** Sleeps for a millisecond. For servers whose latency does not matter. */
    SLEEP;

    /**
     * Returns the kind with the given name.
     *
     * @param name backoff, yield, spin, none or sleep, ignoring case.
     * @throws ServerException if the name is unknown.
     */
    public static IdleStrategyKind of(final String name) {
        for (final IdleStrategyKind kind : values()) {
            if (kind.name().equalsIgnoreCase(name)) {
                return kind;
            }
        }
        throw new ServerException(
                "there is no idle strategy '" + name + "'; choose backoff, yield, spin, none or sleep");
    }

    /** Creates a strategy of this kind. Each thread needs its own. */
    public IdleStrategy create() {
        return create(() -> false);
    }

    /**
     * Creates a strategy of this kind. BACKOFF parks for longer while the supplier reports that no client has a
     * session.
     */
    public IdleStrategy create(final BooleanSupplier hasNoSessions) {
        return switch (this) {
            case BACKOFF -> new AdaptiveIdleStrategy(hasNoSessions);
            case YIELD -> YieldingIdleStrategy.INSTANCE;
            case SPIN -> BusySpinIdleStrategy.INSTANCE;
            case NONE -> NoOpIdleStrategy.INSTANCE;
            case SLEEP -> new SleepingMillisIdleStrategy(1);
        };
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
