package io.stowage.console;

import io.stowage.server.http.Answer;
import io.stowage.server.http.Route;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Caches the latest overview, so that many open pages cost no more than one. The request that finds it expired waits
 * for a refresh; other requests get the stale one meanwhile.
 */
final class Overviews {
    private static final long LEAST_NS = TimeUnit.SECONDS.toNanos(2);
    private static final long MOST_NS = TimeUnit.SECONDS.toNanos(10);

    /** An overview is cached for this many times as long as it took to build, within the minimum and maximum above. */
    private static final int REST = 10;

    private final Supplier<Overview> survey;
    private final LongSupplier clockNs;
    private volatile @Nullable Overview last;
    private volatile boolean isMaking;

    Overviews(final Supplier<Overview> survey) {
        this(survey, System::nanoTime);
    }

    Overviews(final Supplier<Overview> survey, final LongSupplier clockNs) {
        this.survey = survey;
        this.clockNs = clockNs;
    }

    Route route(final Function<Overview, Answer> part) {
        return Route.slow(request -> aged(current(), part)).unless(request -> {
            final Overview kept = kept(isMaking ? MOST_NS : 0);
            return kept == null ? null : aged(kept, part);
        });
    }

    private Answer aged(final Overview overview, final Function<Overview, Answer> part) {
        return part.apply(overview)
                .with("Age", Long.toString(TimeUnit.NANOSECONDS.toSeconds(clockNs.getAsLong() - overview.readNs())));
    }

    private @Nullable Overview kept(final long graceNs) {
        final Overview kept = last;
        if (kept == null) {
            return null;
        }
        final long lifeNs = kept.costNs() + Math.clamp(REST * kept.costNs(), LEAST_NS, MOST_NS);
        return clockNs.getAsLong() - kept.readNs() < lifeNs + graceNs ? kept : null;
    }

    private synchronized Overview current() {
        final Overview kept = kept(0);
        if (kept != null) {
            return kept;
        }
        isMaking = true;
        try {
            final Overview made = survey.get();
            last = made;
            return made;
        } finally {
            isMaking = false;
        }
    }
}
