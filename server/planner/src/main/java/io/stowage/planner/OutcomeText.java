package io.stowage.planner;

import io.stowage.client.blocking.internal.DrainRow;
import io.stowage.codecs.SurvivalRule;
import io.stowage.common.text.Text;
import io.stowage.planner.inventory.PoolRedundancy;
import io.stowage.planner.inventory.Redundancy;
import io.stowage.planner.inventory.Vocabulary;
import io.stowage.server.health.RuleText;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Formats a pool's forecast for a reader who does not know Stowage: a before-and-after table, and one paragraph for
 * each effect.
 */
final class OutcomeText {
    private static final int LABEL_WIDTH = 25;

    /** Differences in fill up to this size are not explained in the output. */
    private static final int NOTABLE_DIFFERENCE_PPM = 20_000;

    /**
     * A difference between the fullest and emptiest disk above this is explained in the output, because default
     * balancing normally leaves less.
     */
    private static final int LARGE_DIFFERENCE_PPM = 100_000;

    private final InventorySummary summary;
    private final Vocabulary words;
    private final Forecast forecast;

    OutcomeText(final InventorySummary summary, final Forecast forecast) {
        this.summary = summary;
        this.forecast = forecast;
        words = summary.words();
    }

    List<String> lines(final PoolOutcome pool, final int width) {
        final List<String> lines = new ArrayList<>(table(pool));
        final Map<String, String> paragraphs = new LinkedHashMap<>();
        final Moves moves = pool.moves();
        final PoolFigures after = pool.after();
        if (moves.undersized() != null) {
            paragraphs.put("today", moves.undersized().sentence(words));
        }
        if (!moves.fits()) {
            paragraphs.put("missing", missing(pool));
        }
        paragraphs.put(moves.isFeasible() ? "moves" : "to move", moves(pool));
        if (moves.isFeasible() && moves.totalBytes() > 0) {
            paragraphs.put("time", time(pool));
        }
        final LossRisk risk = moves.risk();
        if (risk != null) {
            paragraphs.put(
                    "lost",
                    lost(pool, risk)
                            + (risk.isLocated()
                                    ? ""
                                    : ". This is computed from totals: the location of each copy is not known"));
            paragraphs.put(
                    "degraded",
                    "up to " + amount(risk.degradedBytes(), risk) + " lack some of their redundancy"
                            + (moves.isFeasible()
                                    ? " until the rebuild ends"
                                    : moves.fits()
                                            ? ""
                                            : "; about "
                                                    + Text.bytes(Math.min(
                                                            moves.missingCopyBytes() + moves.rebuiltBytes(),
                                                            moves.missingBytes()))
                                                    + " of copies cannot be rebuilt until what is missing is added"));
        }
        if (moves.isFeasible() && moves.isLessSpread()) {
            paragraphs.put(
                    "spread",
                    "too few racks or zones are left, or have the free space, to keep copies as far apart as now. Stowage puts more of them into one"
                            + (summary.disks().isEmpty()
                                    ? ""
                                    : "; a rule that demands one copy in each would leave the data degraded"));
        } else if (after != null
                && after.areNodesApart()
                && after.headroom().nodes() == after.worst().widest()
                && after.fullestPpm() - after.emptiestPpm() > NOTABLE_DIFFERENCE_PPM
                && moves.balance().boundChunks() > 0) {
            paragraphs.put(
                    "uneven",
                    "with " + words.nodes(after.headroom().nodes()) + " for as many copies, each " + words.node()
                            + " holds one copy of everything, whatever its size; the smallest limits the capacity");
        } else if (moves.isFeasible()
                && moves.balance().boundChunks() > 0
                && moves.balance().fullestAfterPpm() - moves.balance().emptiestAfterPpm() > NOTABLE_DIFFERENCE_PPM) {
            paragraphs.put(
                    "uneven",
                    words.disks(moves.balance().boundChunks())
                            + " cannot be as full as the others, or as empty: copies must stay in different "
                            + words.node() + "s, racks and zones, and these differ in size");
        } else if (after != null
                && after.fullestPpm() - after.emptiestPpm() > LARGE_DIFFERENCE_PPM
                && moves.balancedBytes() == 0
                && moves.balance().leftOutChunks() == 0) {
            paragraphs.put(
                    "uneven",
                    "Stowage moves data in pieces, and leaves alone "
                            + (words.disk().equals("OSD") ? "an " : "a ") + words.disk()
                            + " that is only a few pieces or a few percent off its share");
        }
        if (after != null && Forecast.newBytes(after, summary.redundancy(after)) == 0) {
            paragraphs.put("new data", PoolText.newData(after, summary.redundancy(after), words));
        }
        if (after != null && after.rule() != SurvivalRule.NONE) {
            paragraphs.put("rule", "afterwards: " + PoolText.rule(after));
        }
        final String maxAvail = PoolText.maxAvail(pool.before(), summary);
        if (!maxAvail.isEmpty()) {
            paragraphs.put("MAX AVAIL", maxAvail);
        }
        if (pool.days() != null) {
            paragraphs.put("lasts", lasts(pool));
        }
        final String survives = PoolText.survives(pool.before());
        if (!survives.isEmpty()) {
            paragraphs.put("survives", "today: " + survives);
        }
        paragraphs.put(
                "assumed",
                PoolText.assumedSpread(pool.before().headroom(), words)
                        + " today, and over those in service afterwards; moves that only improve the spread are not counted");
        final FailureRisk riskAfter = pool.riskAfter(summary);
        if (riskAfter != null) {
            paragraphs.put("risk", "afterwards: " + riskAfter.text(summary));
        }
        lines.add("");
        paragraphs.forEach((label, text) -> lines.add(Text.wrap("  " + padded(label, 10), text, width)));
        return lines;
    }

    private List<String> table(final PoolOutcome pool) {
        final Redundancy redundancy = summary.redundancy(pool.before());
        final Map<String, Function<PoolFigures, String>> rows = new LinkedHashMap<>();
        rows.put(
                "in service",
                one -> words.disks(one.headroom().chunks()) + " on "
                        + words.nodes(one.headroom().nodes()));
        rows.put("capacity", one -> Text.bytes(one.capacityBytes()));
        rows.put("fill, mean", one -> Text.percent(one.usedBytes(), one.capacityBytes()));
        rows.put("  fullest " + words.disk(), one -> Text.percent(one.fullestPpm(), 1_000_000));
        rows.put("  emptiest " + words.disk(), one -> Text.percent(one.emptiestPpm(), 1_000_000));
        rows.put("new data may take, raw", one -> Text.bytes(Forecast.newBytes(one, redundancy)));
        if (redundancy != null) {
            rows.put("  before redundancy", one -> Text.bytes(redundancy.netBytes(Forecast.newBytes(one, redundancy))));
        }
        rows.put("free space to rebuild", this::losable);
        final PoolFigures after = pool.after();
        final int column = 3
                + rows.values().stream()
                        .mapToInt(cell -> cell.apply(pool.before()).length())
                        .max()
                        .orElseThrow();
        final List<String> lines = new ArrayList<>();
        lines.add("  " + padded("", LABEL_WIDTH) + padded("before", column)
                + (after != null
                        ? "after"
                        : pool.moves().isFeasible() ? "after: none is left" : "after: cannot be reached"));
        rows.forEach((label, cell) -> lines.add(("  " + padded(label, LABEL_WIDTH)
                        + padded(cell.apply(pool.before()), column) + (after == null ? "" : cell.apply(after)))
                .stripTrailing()));
        return lines;
    }

    private String losable(final PoolFigures pool) {
        if (pool.headroom().allocatedBytes() == 0) {
            return summary.lacksUsage() ? "not known" : "nothing is stored";
        }
        if (pool.worst().widest() == 1) {
            return "no second copy";
        }
        if (pool.isUnprotected()) {
            return "nothing: some data has no spare copy";
        }
        final List<String> ways = PoolText.losable(pool.headroom(), words);
        if (!ways.isEmpty()) {
            return String.join(" or ", ways);
        }
        // With as many nodes as copies, a lost disk can only be rebuilt on another disk of the same node.
        final boolean lacksSpare = pool.hostCount() < pool.worst().widest()
                || pool.headroom().chunks() == pool.worst().widest();
        return lacksSpare ? "nothing: no spare " + pool.hostNoun(words) : "nothing: too little free space";
    }

    String missing(final PoolOutcome pool) {
        final Moves moves = pool.moves();
        final String place = pool.before().hostNoun(words);
        final String capacity = "about " + Text.bytes(moves.missingCapacityBytes());
        final DrainRow drain = Objects.requireNonNull(moves.drain());
        final Moves.RuleObstacle obstacle = moves.ruleObstacle();
        if (obstacle != null) {
            return (obstacle.lacksNodes()
                            ? "more " + place + "s in " + obstacle.domain() + ", or another "
                                    + RuleText.noun(obstacle.rule())
                            : capacity + " more capacity in total, first in " + obstacle.domain())
                    + ", to meet " + RuleText.setting(obstacle.rule());
        }
        if (moves.missingNodes() == 0) {
            return capacity + " more capacity in total, on new " + words.node() + "s or the smallest ones";
        }
        return Text.count(moves.missingNodes(), "more " + place)
                + (moves.missingBytes() == 0
                        ? ""
                        : " with " + capacity + " of capacity" + (moves.missingNodes() == 1 ? "" : " in total"))
                + ": the data needs "
                + Text.count(Math.max(1, drain.widest()), place) + " to keep its copies apart, and would have "
                + Text.count(drain.places()) + " in service";
    }

    private String moves(final PoolOutcome pool) {
        final Moves moves = pool.moves();
        if (moves.totalBytes() == 0) {
            return pool.before().headroom().allocatedBytes() == 0
                            && pool.before().metadataBytes() > 0
                    ? "nothing: only metadata is stored"
                    : "nothing: no " + words.disk() + " is far enough from its share";
        }
        final List<String> parts = new ArrayList<>();
        if (moves.missingCopyBytes() > 0) {
            parts.add(Text.bytes(moves.missingCopyBytes()) + " to make the copies that are missing today");
        }
        if (moves.rebuiltBytes() > 0) {
            parts.add(Text.bytes(moves.rebuiltBytes()) + " to rebuild what is lost");
        }
        if (moves.drainedBytes() > 0) {
            parts.add(Text.bytes(moves.drainedBytes()) + " off what is drained");
        }
        if (moves.balancedBytes() > 0 && moves.isFeasible()) {
            parts.add(Text.bytes(moves.balancedBytes()) + " to even out the fill");
        }
        return String.join(", ", parts)
                + (summary.disks().isEmpty()
                        ? ""
                        : "; " + (summary.source().equals("Ceph") ? "CRUSH" : "your system") + " may move more");
    }

    private String time(final PoolOutcome pool) {
        final Redundancy redundancy = summary.redundancy(pool.before());
        return approximateDuration(pool.seconds()) + ", an estimate: the busiest "
                + (words.hasOneDiskPerNode() ? words.node() : words.disk()) + " reads and writes "
                + Text.bytes(pool.moves().busiestBytes()) + " at " + Text.bytes(forecast.bytesPerSecond())
                + "/s (--speed)"
                + (redundancy != null
                                && redundancy.dataSegments() > 1
                                && pool.moves().missingCopyBytes()
                                                + pool.moves().rebuiltBytes()
                                        > 0
                        ? "; not counted is that the code reads " + redundancy.dataSegments()
                                + " bytes for each that it rebuilds"
                        : "");
    }

    String lost(final PoolOutcome pool, final LossRisk risk) {
        final String most = "up to " + amount(risk.mostLostBytes(), risk);
        return switch (risk.verdict()) {
            case NONE ->
                risk.isLocated()
                        ? "no data for good: every listed volume can still be read"
                        : "no data for good if all its copies exist and are on different " + words.node() + 's';
            case NONE_IF_SPREAD_OVER_RACKS ->
                "no data for good if its copies are spread evenly over the racks; else " + most;
            case NONE_IF_SPREAD_OVER_ZONES ->
                "no data for good if its copies are spread evenly over the zones; else " + most;
            case POSSIBLE ->
                most + " for good: "
                        + whatIsLost(summary.schemes(pool.before().headroom().name()));
            case CERTAIN ->
                (Text.bytes(risk.leastLostBytes()).equals(Text.bytes(risk.mostLostBytes()))
                                ? amount(risk.mostLostBytes(), risk)
                                : risk.leastLostBytes() == 0
                                        ? most
                                        : "at least " + Text.bytes(risk.leastLostBytes()) + " and " + most)
                        + " for good";
        };
    }

    private String whatIsLost(final @Nullable PoolRedundancy schemes) {
        final String where = " on the lost " + words.disk() + 's';
        if (schemes == null) {
            return "any data that has too many of its copies" + where + " (specify how many with --redundancy)";
        }
        if (schemes.isMixed()) {
            return "any data that has too many of its copies" + where;
        }
        final Redundancy redundancy = schemes.planned();
        return "any data that has "
                + (redundancy.dataSegments() == 1
                        ? "all its copies"
                        : "fewer than " + redundancy.dataSegments() + " shards left without those")
                + where;
    }

    private static String amount(final long bytes, final LossRisk risk) {
        return Text.bytes(bytes) + (risk.isNet() ? " of data" : " (all copies counted)");
    }

    String lasts(final PoolOutcome pool) {
        final long days = Objects.requireNonNull(pool.days());
        if (Forecast.newBytes(Objects.requireNonNull(pool.after()), summary.redundancy(pool.before())) == 0) {
            return "none to grow into";
        }
        final LocalDate until = pool.until(forecast.today());
        final boolean isOneOfSeveral =
                forecast.pools().stream().filter(other -> other.days() != null).count() > 1;
        return (days == 0
                        ? "lasts less than a day"
                        : until == null
                                ? "lasts over 100 years"
                                : "lasts " + Text.count(days, "day") + ", until " + until)
                + (isOneOfSeveral
                        ? ", if all growth goes to " + words.title(pool.before().headroom())
                        : "");
    }

    /** Formats an estimated duration, rounded to minutes, hours or days. */
    static String approximateDuration(final long seconds) {
        if (seconds < 60) {
            return "less than a minute";
        }
        final long minutes = Math.round(seconds / 60.0);
        final long hours = Math.round(seconds / 3_600.0);
        return "about "
                + (minutes < 120
                        ? Text.count(minutes, "minute")
                        : hours < 72 ? Text.count(hours, "hour") : Text.count(Math.round(hours / 24.0), "day"));
    }

    private static String padded(final String text, final int width) {
        return text + " ".repeat(Math.max(0, width - text.length()));
    }
}
