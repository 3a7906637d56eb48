package io.stowage.client.keeper.internal.allocation;

import io.stowage.client.keeper.ExtentKind;
import io.stowage.client.keeper.internal.basics.KeeperSettings;
import io.stowage.client.space.internal.ManagerProtocol;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Computes how many prefetched placements each stock should hold: by its demand, within the server's limit for each
 * extent kind, and within the configured limits for all together.
 */
final class StockTargets {
    private static final long QUERY_INTERVAL_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long QUERY_TIMEOUT_NS = TimeUnit.SECONDS.toNanos(5);
    private static final long NONE = 0;

    private static final class Allowance {
        private long extents;
        private boolean isKnown;
        private long wanted;
        private long awaitedCorrelationId = NONE;
        private long nextQueryNs;

        private Allowance(final long nowNs) {
            nextQueryNs = nowNs;
        }
    }

    private final KeeperSettings settings;
    private final Map<ExtentKind, Allowance> allowances = new LinkedHashMap<>();

    StockTargets(final KeeperSettings settings) {
        this.settings = settings;
    }

    /**
     * Stores {@code extents}, the server's limit on prefetched placements of one extent kind, which caps the stocks of
     * that kind. Returns the kind that the query was for, or null if the reply is no longer awaited.
     */
    @Nullable
    ExtentKind onAllowance(final long correlationId, final long extents) {
        for (final Map.Entry<ExtentKind, Allowance> entry : allowances.entrySet()) {
            final Allowance allowance = entry.getValue();
            if (allowance.awaitedCorrelationId == correlationId) {
                allowance.awaitedCorrelationId = NONE;
                allowance.isKnown = true;
                allowance.extents = extents;
                allowance.nextQueryNs += QUERY_INTERVAL_NS - QUERY_TIMEOUT_NS;
                return entry.getKey();
            }
        }
        return null;
    }

    /**
     * Abandons the queries in flight for the server's prefetch limits, and makes new ones due as soon as there is a
     * session. The known limits are kept.
     */
    void onDisconnected(final long nowNs) {
        for (final Allowance allowance : allowances.values()) {
            allowance.awaitedCorrelationId = NONE;
            allowance.nextQueryNs = nowNs;
        }
    }

    /**
     * Returns how many placements must be prefetched in the CAPACITY tier because the given PERFORMANCE stock cannot
     * get all it wants. It can get its share of the server's prefetch limit or, while its refills are paused, only what
     * it holds. Returns 0 while that limit is unknown.
     */
    long shortfall(final Stock stock, final long nowNs) {
        final Allowance allowance = allowances.get(stock.key.kind());
        if (allowance == null || !allowance.isKnown) {
            return 0;
        }
        return stock.shortfall(
                nowNs - stock.refillFromNs < 0 ? stock.placements.size() : Math.round(allowed(stock, nowNs)), nowNs);
    }

    /** Discards the server's prefetch limits, so that nothing more is prefetched until it has answered a new query. */
    void clearAllowances() {
        allowances.clear();
    }

    void update(final ManagerProtocol protocol, final Collection<Stock> stocks, final long nowNs) {
        allowances.values().forEach(allowance -> allowance.wanted = 0);
        for (final Stock stock : stocks) {
            allowances.computeIfAbsent(stock.key.kind(), ignored -> new Allowance(nowNs)).wanted += stock.wanted(nowNs);
        }
        double extents = 0;
        double bytes = 0;
        for (final Stock stock : stocks) {
            final double allowed = allowed(stock, nowNs);
            extents += allowed;
            bytes += allowed * stock.extentBytes();
        }
        final double share = extents == 0
                ? 0
                : Math.min(1, Math.min(settings.maxPrefetchedExtents / extents, settings.maxPrefetchedBytes / bytes));
        for (final Stock stock : stocks) {
            stock.target = (int) Math.round(allowed(stock, nowNs) * share);
        }
        allowances.values().removeIf(allowance -> allowance.wanted == 0);
        allowances.forEach((kind, allowance) -> query(protocol, kind, allowance, nowNs));
    }

    private double allowed(final Stock stock, final long nowNs) {
        final Allowance allowance = allowances.get(stock.key.kind());
        return allowance == null || allowance.wanted == 0
                ? 0
                : stock.wanted(nowNs) * Math.min(1, (double) allowance.extents / allowance.wanted);
    }

    private static void query(
            final ManagerProtocol protocol, final ExtentKind kind, final Allowance allowance, final long nowNs) {
        if (nowNs - allowance.nextQueryNs >= 0) {
            final long correlationId = protocol.queryPrefetch(
                    kind.pool(), kind.spaceClass(), kind.segmentBytes(), kind.segments(), kind.dataShards());
            if (correlationId > 0) {
                allowance.awaitedCorrelationId = correlationId;
                allowance.nextQueryNs = nowNs + QUERY_TIMEOUT_NS;
            }
        }
    }
}
