package io.stowage.console;

import io.stowage.server.http.Answer;
import io.stowage.server.http.Route;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Caches the latest overview, so that many open pages cost no more than one. The request that finds it expired waits
 * for a refresh; other requests get the stale one meanwhile.
 */
final class OverviewCache {
    private static final long MIN_TTL_NS = TimeUnit.SECONDS.toNanos(2);
    private static final long MAX_TTL_NS = TimeUnit.SECONDS.toNanos(10);

    /**
     * An overview is cached for this many times as long as it took to build, clamped to {@code MIN_TTL_NS} and
     * {@code MAX_TTL_NS}.
     */
    private static final int TTL_COST_FACTOR = 10;

    private final Function<Overview.Scope, Overview> builder;
    private final LongSupplier clockNs;
    private volatile @Nullable Overview last;
    private volatile boolean isRefreshing;

    OverviewCache(final Function<Overview.Scope, Overview> builder) {
        this(builder, System::nanoTime);
    }

    OverviewCache(final Function<Overview.Scope, Overview> builder, final LongSupplier clockNs) {
        this.builder = builder;
        this.clockNs = clockNs;
    }

    Route route(final Overview.Scope scope, final Function<Overview, Answer> part) {
        return Route.slow(request -> withAgeHeader(current(scope), part)).unless(request -> {
            final Overview cached = cached(scope, isRefreshing ? MAX_TTL_NS : 0);
            return cached == null ? null : withAgeHeader(cached, part);
        });
    }

    private Answer withAgeHeader(final Overview overview, final Function<Overview, Answer> part) {
        return part.apply(overview)
                .with("Age", Long.toString(TimeUnit.NANOSECONDS.toSeconds(clockNs.getAsLong() - overview.readNs())));
    }

    private @Nullable Overview cached(final Overview.Scope scope, final long graceNs) {
        final Overview cached = last;
        if (cached == null || !cached.covers(scope)) {
            return null;
        }
        final long lifeNs = cached.costNs() + Math.clamp(TTL_COST_FACTOR * cached.costNs(), MIN_TTL_NS, MAX_TTL_NS);
        return clockNs.getAsLong() - cached.readNs() < lifeNs + graceNs ? cached : null;
    }

    private synchronized Overview current(final Overview.Scope scope) {
        final Overview cached = cached(scope, 0);
        if (cached != null) {
            return cached;
        }
        isRefreshing = true;
        try {
            final Overview made = builder.apply(scope);
            last = made;
            return made;
        } finally {
            isRefreshing = false;
        }
    }
}
