package io.stowage.tools.alloc;

import io.stowage.client.ResultText;
import io.stowage.client.blocking.AllocatedItem;
import io.stowage.client.blocking.BlockingOperator;
import io.stowage.client.blocking.ConfigRow;
import io.stowage.client.blocking.NodeRow;
import io.stowage.client.blocking.Outcome;
import io.stowage.client.blocking.internal.CapacityQueries;
import io.stowage.client.blocking.internal.ClusterQueries;
import io.stowage.client.blocking.internal.HeadroomRow;
import io.stowage.client.blocking.internal.LossRow;
import io.stowage.codecs.ConfigKey;
import io.stowage.codecs.Provision;
import io.stowage.codecs.Purpose;
import io.stowage.codecs.Reason;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.wire.Refusals;
import io.stowage.common.explain.ShortfallText;
import io.stowage.common.text.Text;
import io.stowage.engine.state.FeatureLevel;
import io.stowage.server.health.Fleet;
import io.stowage.server.health.MinSpread;
import io.stowage.server.health.SettingText;
import io.stowage.server.health.WorstLoss;
import java.util.List;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Explains why a manual allocation was refused, and suggests a remedy.
 *
 * @param pool the pool ID, or 0 for the default pool.
 * @param count the total number of extents requested.
 */
record RefusalText(
        BlockingOperator operator,
        int pool,
        SpaceClassOptions spaceClass,
        Resiliency.Scheme resiliency,
        Purpose purpose,
        int count,
        boolean isPartial,
        boolean hasExcluded) {
    /**
     * Returns the explanation as one line.
     *
     * @param requested the number of extents in the refused request.
     * @param granted the number of extents granted so far.
     */
    String why(final Outcome outcome, final AllocatedItem item, final int requested, final int granted) {
        final String explainHint = outcome.position() > 0
                ? "; for details, run 'stowage explain --position " + outcome.position() + "' on the server's machine"
                : "";
        if (item.reason() == Reason.SURVIVAL_DOMAIN_FULL) {
            return item.result() + ": " + item.message() + location(item.fullDomainNode()) + allOrNone(item, granted)
                    + explainHint;
        }
        if (item.isPrioritizedShareReached()) {
            return item.result() + ": " + item.message() + allOrNone(item, granted) + explainHint;
        }
        final boolean isTransient = Refusals.passes(item.reason());
        final String missing;
        final String remedy;
        if (outcome.reason() == Reason.REBUILD_HEADROOM) {
            missing = (requested > 1 ? "after the preceding extents, " : "") + "an extent "
                    + ShortfallText.beyondHeadroom(outcome.found(), outcome.expected()) + headroom();
            remedy = "free or add space, or lower "
                    + (new ClusterQueries(operator).rules().level() >= FeatureLevel.V0_3
                            ? "REBUILD_HEADROOM_MAX_PPM or "
                            : "")
                    + "REBUILD_HEADROOM";
        } else if (isExplainedByFunnel(item.result(), outcome.reason())) {
            final List<ConfigRow> config = operator.config();
            final MissingChunks chunks = new MissingChunks(
                    Fleet.of(operator),
                    poolId(),
                    spaceClass.tier(),
                    item.funnel(),
                    resiliency.segments(),
                    MinSpread.isNode(config),
                    hasExcluded);
            final boolean isBehindOthers =
                    requested > 1 && item.funnel().space() < item.funnel().tier();
            missing = (isBehindOthers ? "after the preceding extents, " : "") + chunks.why(spaceNeeded(config, item));
            remedy = chunks.remedy(item.reason());
        } else {
            return item.result() + ": "
                    + ResultText.of(outcome.result(), outcome.reason(), outcome.expected(), outcome.found())
                    + allOrNone(item, granted)
                    + explainHint;
        }
        // If no chunk is usable, the result code is omitted: it would wrongly suggest a lack of space.
        return (item.funnel().notIsolated() == 0 && outcome.reason() == Reason.NONE ? "" : item.result() + ": ")
                + missing + "; "
                + (isTransient
                        ? ResultText.of(item.result(), item.reason(), 0, 0)
                        : SettingText.of(operator).withValues(remedy, List.of(poolId())) + allOrNone(item, granted))
                + explainHint;
    }

    private String location(final int nodeId) {
        final NodeRow node = Fleet.of(operator).node(nodeId);
        return node == null ? "" : " (node " + nodeId + " is in rack " + node.rack() + " of zone " + node.zone() + ")";
    }

    private String spaceNeeded(final List<ConfigRow> config, final AllocatedItem item) {
        return ShortfallText.withFreeSpace(
                item.segmentBytes(),
                value(
                        config,
                        purpose == Purpose.TEMPORARY ? ConfigKey.HEADROOM_PROTECT_PPM : ConfigKey.HEADROOM_NEW_PPM),
                spaceClass.provision() == Provision.THIN);
    }

    private static long value(final List<ConfigRow> config, final ConfigKey key) {
        return config.stream()
                .filter(row -> row.key() == key)
                .mapToLong(ConfigRow::value)
                .sum();
    }

    private String allOrNone(final AllocatedItem item, final int granted) {
        return count > 1
                        && !isPartial
                        && item.result() == ResultCode.NO_SPACE
                        && item.funnel().notIsolated() > 0
                ? "; the " + Text.count(count) + " extents of a request are granted all or nothing: ask for fewer"
                        + (item.isPrioritizedShareReached() ? "" : fitting(granted))
                        + ", or accept what fits with --partial"
                : "";
    }

    /**
     * Returns a suffix with the number of extents that fit, including those already granted. It is empty unless the
     * request is for 2 or 3 replicas of the default size, without exclusions.
     */
    private String fitting(final int granted) {
        final int replicas = resiliency.replicas();
        if (spaceClass.segmentBytes() != 0 || hasExcluded || (replicas != 2 && replicas != 3)) {
            return "";
        }
        final int id = poolId();
        return new CapacityQueries(operator)
                .usableRoom().stream()
                        .filter(row -> row.pool() == id && row.tier() == spaceClass.tier())
                        .map(row ->
                                " (" + Text.count(granted + (replicas == 2 ? row.extentsOfTwo() : row.extentsOfThree()))
                                        + " fit)")
                        .findFirst()
                        .orElse("");
    }

    /** Returns clauses to append that explain why the pool's remaining free space is reserved for rebuilds. */
    private String headroom() {
        final int id = poolId();
        final List<LossRow> losses = new CapacityQueries(operator).worstLosses();
        final Fleet fleet = Fleet.of(operator);
        return new CapacityQueries(operator)
                .headroom().stream()
                        .filter(row -> row.pool() == id && row.tier() == spaceClass.tier())
                        .map(row ->
                                kept(row) + loss(WorstLoss.of(row, losses, fleet, MinSpread.isNode(operator.config()))))
                        .collect(Collectors.joining());
    }

    private static String kept(final HeadroomRow row) {
        return row.keptBytes() == 0
                ? "; the rest is reserved for rebuilds"
                : "; " + ShortfallText.reservedForRebuilds(row.keptBytes());
    }

    private static String loss(final @Nullable WorstLoss loss) {
        return loss == null || loss.isFullyRebuildable() ? "" : "; " + loss.text(false);
    }

    /**
     * Returns whether the refusal is due to too few chunks passing the placement filters. Other refusals, such as for
     * an invalid request, have their own reason codes.
     */
    private static boolean isExplainedByFunnel(final ResultCode result, final Reason reason) {
        return reason == Reason.NONE
                && (result == ResultCode.NO_SPACE || result == ResultCode.NO_DOMAIN || result == ResultCode.PARTIAL);
    }

    private int poolId() {
        return pool == 0 ? operator.pools().getFirst().pool() : pool;
    }
}
