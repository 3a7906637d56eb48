package io.stowage.bench.placement;

import static io.stowage.bench.output.Numbers.format;

import io.stowage.bench.output.Machine;
import io.stowage.bench.output.Report;
import io.stowage.bench.output.ReportText;
import io.stowage.bench.output.Target;
import io.stowage.bench.placement.figure.Feasibility;
import io.stowage.bench.placement.figure.Filling;
import io.stowage.bench.placement.figure.Timing;
import io.stowage.bench.placement.figure.UnequalSites;
import io.stowage.bench.placement.own.RequestShape;
import java.util.List;

/**
 * Results of the placement benchmark, for Stowage and the peers.
 *
 * @param notes remarks on skipped measurements.
 */
public record PlacementReport(
        List<Timing> timings,
        List<Filling> fillings,
        Feasibility feasibility,
        List<UnequalSites> unequalSites,
        List<Target> targets,
        List<String> notes,
        PlacementOptions options,
        Machine machine)
        implements Report {
    private static final double PERCENT = 100;

    /** Returns whether an invariant was violated, which fails the run. A missed performance target does not count. */
    public boolean isBroken() {
        return targets.stream().anyMatch(Target::isBroken);
    }

    @Override
    public boolean hasFailed() {
        return isBroken();
    }

    @Override
    public void describe(final ReportText out) {
        out.table(timings)
                .column("policy", Timing::peer)
                .column("chunks", "%,d", Timing::chunks)
                .column("% full", Timing::fullPercent)
                .column("ns", "%,.0f", Timing::nsPerDecision)
                .column("best ns", "%,.0f", Timing::minNsPerDecision)
                .column("cpu ns", "%,.0f", Timing::cpuNsPerDecision)
                .column("x stowage", this::timesOurs)
                .column("B/decision", "%,.0f", each -> each.bytesPerDecision() < 0 ? null : each.bytesPerDecision())
                .column("failed", each -> percent(each.failures(), each.decisions()));
        out.table(fillings)
                .column(
                        "filled to 80 %",
                        each -> each.isWhole() ? each.peer() : each.peer() + " (ended by " + each.endedBy() + ')')
                .column(
                        "refreshed every",
                        each -> each.refreshEvery() == 0 ? "never" : format("%,d", each.refreshEvery()))
                .column("chunks", "%,d", Filling::chunks)
                .column("max/mean", "%.4f", Filling::maxOverMean)
                .column("stddev", "%.4f", Filling::stddev)
                .column("min", "%.3f", Filling::minUtilisation)
                .column("max", "%.3f", Filling::maxUtilisation)
                .column("overfull", Filling::overfull)
                .column("not on 3 racks", each -> percent(each.rackViolations(), each.decisions()))
                .column("zones", "%.2f", each -> each.zoneSpread() < 0 ? null : each.zoneSpread())
                .column("failed", each -> percent(each.failures(), each.decisions()))
                .column("new / fair", "%.2f", Filling::newChunkShare)
                .column("max/mean after expansion", "%.4f", Filling::skewAfter)
                .column("later", "%.4f", Filling::skewLater);
        out.table(unequalSites)
                .column("unequal sites", UnequalSites::policy)
                .column("sites", UnequalSites::sites)
                .column("placed / possible", "%.3f", UnequalSites::meanPlaced)
                .column("worst site", "%.3f", UnequalSites::worstPlaced)
                .column("sites < 0.99", each -> percent(each.sitesBelow99Percent(), each.sites()))
                .column("headroom", UnequalSites::roomKept)
                .column("placed / possible", "%.3f", UnequalSites::meanPlacedWithRoom)
                .column("losses rebuilt", each -> percent(each.lossesRebuilt(), each.losses()))
                .column(
                        "segments rebuilt",
                        each -> percent(each.segmentsLost() - each.segmentsWithoutPlace(), each.segmentsLost()));
        out.value("feasibility check: random clusters", "%,d", feasibility.clusters());
        out.value("feasibility check: requests", "%,d", feasibility.requests());
        out.value("feasibility check: refusals", "%,d", feasibility.refused());
        targets.forEach(out::target);
        out.note("Times are medians of batches. Stowage's include reservation, accounting and reply.");
        out.note("'stowage' places 64 extents per request, and 'stowage-single' one.");
        out.note("'stowage-choice' only chooses the chunks, as the peers do.");
        out.note("Unequal sites have 4 to 16 nodes whose sizes differ up to fourfold, for 2 or 3 replicas or EC 4+2.");
        out.note("They are filled until the first refusal, without and with rebuild headroom. Then each node fails.");
        out.note("The 'rule' rows are models of other systems. Their rebuilds may fill a node completely.");
        notes.forEach(out::note);
        out.conditions(machine);
    }

    private String timesOurs(final Timing timing) {
        return timings.stream()
                .filter(other -> other.peer().equals(RequestShape.BATCHED)
                        && other.chunks() == timing.chunks()
                        && other.fullPercent() == timing.fullPercent())
                .map(ours -> format("%,.1f", timing.cpuNsPerDecision() / ours.cpuNsPerDecision()))
                .findFirst()
                .orElse("");
    }

    private static String percent(final long part, final long whole) {
        return part == 0 ? "0" : format("%.3g %%", PERCENT * part / whole);
    }
}
