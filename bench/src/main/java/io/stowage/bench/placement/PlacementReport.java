package io.stowage.bench.placement;

import static io.stowage.bench.output.Numbers.format;

import io.stowage.bench.output.Machine;
import io.stowage.bench.output.Report;
import io.stowage.bench.output.Table;
import io.stowage.bench.placement.figure.Feasibility;
import io.stowage.bench.placement.figure.Filling;
import io.stowage.bench.placement.figure.Timing;
import io.stowage.bench.placement.figure.UnequalSites;
import io.stowage.bench.placement.own.Ask;
import java.util.List;
import java.util.Locale;

/**
 * What a run showed.
 *
 * @param timings      of all policies, cluster by cluster.
 * @param fillings     of all policies.
 * @param unequalSites what these hold, by ours and by the rules of others.
 * @param targets      row by row.
 * @param notes        on what was left out.
 * @param options      how it was measured.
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

    /** Keeps what is given. */
    public PlacementReport {
        timings = List.copyOf(timings);
        fillings = List.copyOf(fillings);
        unequalSites = List.copyOf(unequalSites);
        targets = List.copyOf(targets);
        notes = List.copyOf(notes);
    }

    /**
     * Whether an error of the program showed; a target of speed that is missed is none.
     *
     * @return true: the run has failed.
     */
    public boolean isBroken() {
        return targets.stream().anyMatch(Target::isBroken);
    }

    @Override
    public boolean hasFailed() {
        return isBroken();
    }

    @Override
    public String text() {
        final StringBuilder text = new StringBuilder(timeTable())
                .append(
                        "\n\n'ns': median of the batches by the clock. 'cpu ns': by the processor's time, without the waiting for one.\n'x ours': that, over that of ")
                .append(Ask.BATCHED)
                .append(", which places 64 extents a request as a batch;\n'")
                .append(Ask.SINGLE)
                .append("' makes each decision a request of its own. Both reserve, account and answer.\n\n")
                .append(fillTable())
                .append("\n\n")
                .append(siteTable())
                .append(
                        "\n\nSites of 4 to 16 nodes, the largest up to 4 times the smallest, for 2 or 3 replicas or EC 4+2. 'of what fits': extents placed until the first refusal,\nover those that fit if every choice is right; then the same with room kept for a rebuild, and each node lost in turn.\nThe rules of others are run here, not the products. What they rebuild may fill a node to the brim.\n\n")
                .append(targetTable())
                .append("\n\n")
                .append(feasibility.clusters())
                .append(String.format(
                        Locale.ROOT,
                        " clusters of any fill got %,d requests of any shape and refused %,d of them.%n",
                        feasibility.requests(),
                        feasibility.refused()));
        notes.forEach(note -> text.append("note: ").append(note).append('\n'));
        return text.append(machine.describe()).append('\n').toString();
    }

    private String timeTable() {
        return Table.of(timings)
                .column("policy", Timing::peer)
                .column("chunks", "%,d", Timing::chunks)
                .column("% full", Timing::fullPercent)
                .column("ns", "%,.0f", Timing::nsPerDecision)
                .column("best ns", "%,.0f", Timing::minNsPerDecision)
                .column("cpu ns", "%,.0f", Timing::cpuNsPerDecision)
                .column("x ours", this::timesOurs)
                .column("B/decision", "%,.0f", each -> each.bytesPerDecision() < 0 ? null : each.bytesPerDecision())
                .column("failed", each -> percent(each.failures(), each.decisions()))
                .text();
    }

    private String timesOurs(final Timing timing) {
        return timings.stream()
                .filter(other -> other.peer().equals(Ask.BATCHED)
                        && other.chunks() == timing.chunks()
                        && other.fullPercent() == timing.fullPercent())
                .map(ours -> format("%,.1f", timing.cpuNsPerDecision() / ours.cpuNsPerDecision()))
                .findFirst()
                .orElse("");
    }

    private String fillTable() {
        return Table.of(fillings)
                .column(
                        "filled to 80 %",
                        each -> each.isWhole() ? each.peer() : each.peer() + " (ended by " + each.endedBy() + ')')
                .column("seen every", each -> each.refreshEvery() == 0 ? "never" : format("%,d", each.refreshEvery()))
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
                .column("old after", "%.4f", Filling::skewAfter)
                .column("later", "%.4f", Filling::skewLater)
                .text();
    }

    private String siteTable() {
        return Table.of(unequalSites)
                .column("unequal sites", UnequalSites::policy)
                .column("sites", UnequalSites::sites)
                .column("of what fits", "%.3f", UnequalSites::meanPlaced)
                .column("worst site", "%.3f", UnequalSites::worstPlaced)
                .column("sites < 0.99", each -> percent(each.sitesBelow99Percent(), each.sites()))
                .column("room kept", UnequalSites::roomKept)
                .column("of what fits", "%.3f", UnequalSites::meanPlacedWithRoom)
                .column("losses rebuilt", each -> percent(each.lossesRebuilt(), each.losses()))
                .column(
                        "segments rebuilt",
                        each -> percent(each.segmentsLost() - each.segmentsWithoutPlace(), each.segmentsLost()))
                .text();
    }

    private String targetTable() {
        return Table.of(targets)
                .column("target", Target::figure)
                .column("", each -> each.relation().sign())
                .column("limit", each -> Double.isNaN(each.limit()) ? "" : withUnit(each.limit(), each))
                .column("measured", each -> each.measured() == null ? "" : withUnit(each.measured(), each))
                .column("", Target::outcome)
                .text();
    }

    private static String withUnit(final double value, final Target target) {
        return (digits(value) + ' ' + target.unit()).strip();
    }

    private static String digits(final double value) {
        return value == Math.rint(value) || value >= 100 ? format("%,.0f", value) : format("%.4g", value);
    }

    private static String percent(final long part, final long whole) {
        return part == 0 ? "0" : format("%.3g %%", PERCENT * part / whole);
    }
}
