package io.stowage.bench.rebalance;

import io.stowage.bench.output.Numbers;
import io.stowage.bench.output.Report;
import io.stowage.bench.output.ReportText;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Results of the rebalance benchmark. */
public record RebalanceReport(
        Targets targets, List<Balance> balance, List<Ranges> ranges, List<Cost> cost, HashCost hash) implements Report {
    /**
     * The target limits for bytes moved, final evenness, periods needed, estimate accuracy and planning time. In
     * addition, nothing may move twice or while idle, no extent may end up in fewer failure domains, and planning must
     * not allocate.
     */
    public record Targets(double moved, double fullest, double emptiest, int periods, double inside, double periodMs) {
        static final Targets OURS = new Targets(1.02, 1.01, 0.98, 3, 0.95, 10);

        boolean areMetBy(final BalanceOutcome outcome) {
            return outcome.moved() <= moved
                    && outcome.fullest() <= fullest
                    && outcome.emptiest() >= emptiest
                    && outcome.periods() <= periods
                    && outcome.movedTwiceBytes() + outcome.undrainedBytes() + outcome.lessSpread() == 0;
        }
    }

    /**
     * The results of one scenario.
     *
     * @param idleBytes the bytes moved after the engine reported the cluster as even.
     * @param naive the comparison rules' results by name; empty if they did not run.
     */
    public record Balance(
            String scenario,
            BalanceOutcome stowage,
            int idlePeriods,
            long idleBytes,
            Map<String, BalanceOutcome> naive) {}

    /**
     * The accuracy of the time estimates shown after 10 % progress.
     *
     * @param inside the fraction of runs that ended within every estimate.
     * @param sooner the number of runs that ended earlier than an estimate.
     * @param later the number of runs that ended later than an estimate.
     * @param width the width of all estimates.
     * @param far the width of those shown at least ten minutes before the end, or null if there were none.
     * @param minutes the median duration of a run.
     */
    public record Ranges(
            String kind,
            int runs,
            double inside,
            long sooner,
            long later,
            @Nullable Width width,
            @Nullable Width far,
            double minutes,
            long lessSpread) {}

    /**
     * The width of the remaining-time estimates: their lower and upper bounds divided by the actual remaining time, as
     * medians of the runs' medians.
     */
    public record Width(double soonest, double latest) {}

    /**
     * The median CPU time and garbage of a planning period.
     *
     * @param periodMs the sum of the next three components.
     * @param planMs the tick that makes the plan.
     * @param walksMs all heartbeats, some of which scan the extent managers' rows.
     * @param indexMs the first move after a plan, which sorts the chunks by fill.
     * @param sliceMs the longest single command among these.
     * @param tickMs a tick that does not plan.
     * @param floorMs the baseline of reading one cache line per row.
     * @param moveUs requesting, granting and ending each further move.
     */
    public record Cost(
            String state,
            int chunks,
            int extentManagers,
            double periodMs,
            double planMs,
            double walksMs,
            double indexMs,
            double sliceMs,
            double tickMs,
            double floorMs,
            double moveUs,
            long garbageBytes) {}

    /**
     * The median CPU time of the members' state hash.
     *
     * @param wholeMs the time in one step, as below feature level 4.
     * @param sliceMs the time of the longest slice.
     */
    public record HashCost(double wholeMs, int slices, double sliceMs) {}

    private record Row(
            String title, BalanceOutcome outcome, @Nullable Long idleBytes) {}

    @Override
    public boolean hasFailed() {
        return balance.stream().anyMatch(each -> each.stowage.lessSpread() + each.stowage.undrainedBytes() > 0)
                || ranges.stream().anyMatch(each -> each.lessSpread > 0)
                || cost.stream().anyMatch(each -> each.garbageBytes > 0);
    }

    @Override
    public void describe(final ReportText out) {
        if (!balance.isEmpty()) {
            describeBalance(out);
        }
        out.table(ranges)
                .column("end within every estimate", Ranges::kind)
                .column("runs", Ranges::runs)
                .column("inside", "%.1f %%", each -> 100 * each.inside)
                .column("target", "%.0f %%", each -> 100 * targets.inside)
                .column("sooner", Ranges::sooner)
                .column("later", Ranges::later)
                .column("range / time left", each -> span(each.width))
                .column("10 min or more left", each -> span(each.far))
                .column("minutes per run", "%.0f", Ranges::minutes)
                .column("less spread", Ranges::lessSpread)
                .verdict("", each -> each.inside >= targets.inside && each.lessSpread == 0);
        out.table(cost)
                .column("ms per period", each -> each.chunks + " chunks x " + each.extentManagers + ", " + each.state)
                .column("all", "%.2f", Cost::periodMs)
                .column("target", "%.0f", each -> targets.periodMs)
                .column("baseline", "%.2f", Cost::floorMs)
                .column("plan", "%.2f", Cost::planMs)
                .column("heartbeats", "%.2f", Cost::walksMs)
                .column("first move", "%.2f", Cost::indexMs)
                .column("longest slice", "%.2f", Cost::sliceMs)
                .column("other ticks", "%.2f", Cost::tickMs)
                .column("us per move", "%.1f", Cost::moveUs)
                .column("garbage, B", Cost::garbageBytes)
                .verdict("", each -> each.periodMs <= targets.periodMs && each.garbageBytes == 0);
        out.value("state hash in one step", "%.2f ms", hash.wholeMs);
        out.value("state hash, longest of " + hash.slices + " slices", "%.2f ms", hash.sliceMs);
    }

    private void describeBalance(final ReportText out) {
        final List<Row> rows = new ArrayList<>();
        rows.add(new Row(
                "target",
                new BalanceOutcome(targets.moved, targets.fullest, targets.emptiest, targets.periods, 0, 0, 0),
                0L));
        for (final Balance each : balance) {
            rows.add(new Row(each.scenario, each.stowage, each.idleBytes));
            each.naive.forEach((rule, outcome) -> rows.add(new Row("- " + rule, outcome, null)));
        }
        out.table(rows)
                .column("balance", Row::title)
                .column("moved / bound", "%.3f", each -> each.outcome.moved())
                .column("max / mean", "%.3f", each -> each.outcome.fullest())
                .column("min / mean", "%.3f", each -> each.outcome.emptiest())
                .column("periods", each -> each.outcome.periods())
                .column("GiB twice", each -> gib(each.outcome.movedTwiceBytes()))
                .column("not drained", each -> gib(each.outcome.undrainedBytes()))
                .column("then idle", each -> each.idleBytes == null ? null : gib(each.idleBytes))
                .column("less spread", each -> each.outcome.lessSpread())
                .column(
                        "",
                        each -> each.idleBytes == null || each.equals(rows.getFirst())
                                ? null
                                : Numbers.verdict(targets.areMetBy(each.outcome) && each.idleBytes == 0));
    }

    private static String gib(final long bytes) {
        return bytes == 0 ? "0" : Numbers.format("%.2f", (double) bytes / (1L << 30));
    }

    private static String span(final @Nullable Width width) {
        return width == null ? "-" : Numbers.format("%.2f to ", width.soonest) + Numbers.format("%.2f", width.latest);
    }
}
