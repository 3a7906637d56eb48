package io.stowage.server;

import io.stowage.server.driver.QuietIdleStrategy;
import java.util.Locale;
import java.util.function.BooleanSupplier;
import org.agrona.concurrent.BusySpinIdleStrategy;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.NoOpIdleStrategy;
import org.agrona.concurrent.SleepingMillisIdleStrategy;
import org.agrona.concurrent.YieldingIdleStrategy;

/** What a thread does when there is nothing to do: processor time against latency. */
public enum IdleStrategyKind {
    /** Spins, then yields, then parks for up to 100 microseconds, and for up to a millisecond while nobody asks: for machines that are shared. The default. */
    BACKOFF,

    /** Yields: a core of its own at most times, microseconds of latency. */
    YIELD,

    /** Spins: takes one core wholly. */
    SPIN,

    /** Polls without any pause: takes one core wholly, and its sibling's share too. */
    NONE,

    /** Sleeps for a millisecond: for servers that have all the time in the world. */
    SLEEP;

    /**
     * A strategy by its name.
     *
     * @param name backoff, yield, spin, none or sleep; case does not matter.
     * @throws ServerException if there is none of that name.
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

    /** A new strategy of this kind; each thread needs its own. */
    public IdleStrategy create() {
        return create(() -> false);
    }

    /** The same for a thread of a host that tells when no client has a session. */
    IdleStrategy create(final BooleanSupplier isDeserted) {
        return switch (this) {
            case BACKOFF -> new QuietIdleStrategy(isDeserted);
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
