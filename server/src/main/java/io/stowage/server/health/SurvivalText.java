package io.stowage.server.health;

import io.stowage.client.blocking.internal.SpreadRow;
import io.stowage.codecs.BalanceState;
import io.stowage.codecs.SurvivalRule;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Describes the failures that a pool's data survives, so that findings, commands and the console use the same text. */
public final class SurvivalText {
    /** The highest number of simultaneous failures that spread reports distinguish. */
    private static final int MAX_COUNTED = 3;

    private SurvivalText() {}

    /**
     * Describes which failures a pool's data survives, such as {@code any 2 nodes at once; no rack failure: 412 extents
     * depend on one rack (repairing; reported 20 s ago)}. Empty if there are no extents.
     */
    public static String statement(final PoolSafety pool) {
        if (pool.isEmpty()) {
            return "";
        }
        final String risks = risks(pool);
        if (!pool.row().known()) {
            return "not known: " + pool.whyUnknown()
                    + (risks.isEmpty() ? "" : "; by the current reports, " + risks + remarks(pool));
        }
        final List<String> survivedFailures = survivedFailures(pool);
        return Stream.of(
                                survivedFailures.isEmpty() ? "" : "any " + either(survivedFailures) + " at once",
                                risks,
                                pool.hasUnlocatedData()
                                        ? "not known for racks and zones: some data is on nodes without a location"
                                        : "",
                                pool.racks() == 1 && !survivedFailures.isEmpty() ? "the cluster has only one rack" : "")
                        .filter(part -> !part.isEmpty())
                        .collect(Collectors.joining("; "))
                + remarks(pool);
    }

    /**
     * Names the pool's survival rule and says whether the data meets it, such as {@code must survive the loss of a
     * rack; 12 extents do not meet this rule}. Empty without a rule.
     */
    public static String rule(final PoolSafety pool) {
        if (!pool.hasRule()) {
            return "";
        }
        final String rule = "must survive the loss of a " + ruleDomain(pool);
        if (pool.rule().unmet() > 0) {
            return rule + "; " + unmet(pool) + " not meet this rule";
        } else if (!pool.row().known()
                || (pool.hasUnlocatedData() && pool.rule().unknown() > 0)) {
            return rule + "; whether all data meets this rule is not known";
        } else if (pool.rule().unknown() > 0) {
            return rule + "; not known for up to " + Figures.count(pool.rule().unknown(), "degraded extent")
                    + ", whose extent manager does not report on this rule";
        }
        return rule + (pool.isEmpty() ? "" : "; all data meets this rule");
    }

    /** Returns a clause such as {@code ; must survive a rack}. Empty without a rule. */
    public static String briefRule(final PoolSafety pool) {
        return pool.hasRule() ? "; must survive a " + ruleDomain(pool) : "";
    }

    /** Returns the kind of domain that the pool's survival rule names, such as {@code rack}. */
    static String ruleDomain(final PoolSafety pool) {
        final SurvivalRule rule = pool.rule().rule();
        return rule == SurvivalRule.SBE_UNKNOWN ? "failure domain" : rule.name().toLowerCase(Locale.ROOT);
    }

    /** Returns the start of a sentence about the extents that do not meet the rule, such as {@code 12 extents do}. */
    static String unmet(final PoolSafety pool) {
        final long extents = pool.rule().unmet();
        return (pool.isRuleCountComplete() ? "" : "at least ")
                + Figures.count(extents, "extent")
                + (extents == 1 ? " does" : " do");
    }

    /**
     * Briefly describes which failures a pool's data survives, for a headline or table cell: a text such as
     * {@code 2 nodes or 1 rack}, or else {@code no data}, {@code no failure} or {@code not known}.
     */
    public static String brief(final PoolSafety pool) {
        if (pool.isEmpty()) {
            return "no data";
        } else if (pool.isUnprotected()) {
            return "no failure";
        }
        return pool.row().known() ? either(survivedFailures(pool)) : "not known";
    }

    /**
     * Describes the single points of failure, such as {@code 9 extents depend on one rack, 225 on one zone}. Empty if
     * there are none.
     */
    public static String dependence(final PoolSafety pool) {
        final List<String> parts = new ArrayList<>();
        long below = 0;
        for (final DomainLevel level : DomainLevel.values()) {
            final long extents = pool.dependOnOne(level);
            if (pool.isDistinct(level) && extents > below) {
                parts.add((parts.isEmpty()
                                ? Figures.count(extents, "extent") + (extents == 1 ? " depends" : " depend")
                                : Figures.count(extents))
                        + " on one " + level.noun());
                below = extents;
            }
        }
        return String.join(", ", parts);
    }

    /** Describes whether extents that are poorly spread over failure domains are being moved, or why not. */
    public static String repair(final BalanceState state) {
        return switch (state) {
            case EVEN -> "no repair is due";
            case RUNNING -> "repairing";
            case BLOCKED -> "repair is refused";
            case PAUSED -> "repair is paused";
            case TOPOLOGY_CHANGING -> "repair waits for a stable topology";
            case REPORTS_OWED -> "repair waits for space reports";
            case NO_SLOTS -> "the settings give repair no slots";
            default -> "repair waits for a reason that this version does not know";
        };
    }

    /**
     * Returns the advice for unblocking the moves that spread extents better over failure domains, or an empty string
     * if no action is needed.
     */
    public static String remedy(final SpreadRow row, final SettingText settings) {
        if (row.repair() == BalanceState.BLOCKED || (row.repair() == BalanceState.RUNNING && row.movesRefused() > 0)) {
            return settings.withValues(
                    "refused moves need capacity in another failure domain: add disks or free space in the racks, zones or nodes that hold the fewest segments, "
                            + "up to HIGH_WATER_PPM. If they have space, the extent manager's log shows why copies fail",
                    List.of(row.pool()));
        }
        return row.repair() == BalanceState.TOPOLOGY_CHANGING
                ? "repair starts once the topology has been unchanged for TOPOLOGY_STABLE_MS"
                        + settings.stableTopologyWait() + "; if all changes are made, a shorter value starts it sooner"
                : MoveText.remedy(row.repair(), row.pool(), settings);
    }

    /**
     * Describes the progress of the moves that spread a pool tier's extents better over failure domains, such as
     * {@code 40 moves done, 12 extents waiting, 3 refused}.
     */
    public static String progress(final SpreadRow row) {
        return Figures.count(row.movesDone(), "move") + " done, " + Figures.count(row.movesWaiting(), "extent")
                + " waiting, " + Figures.count(row.movesRefused()) + " refused";
    }

    /**
     * Lists the simultaneous failures that a pool's data survives, such as {@code 2 nodes} and {@code 1 rack}. Omits
     * levels at which it survives none, and chunks and bricks if their count equals that of nodes.
     */
    private static List<String> survivedFailures(final PoolSafety pool) {
        final int nodes = pool.survives(DomainLevel.NODE).orElse(0);
        final List<String> survivedFailures = new ArrayList<>();
        for (final DomainLevel level : DomainLevel.values()) {
            final int count = pool.survives(level).orElse(0);
            final boolean isImplied = (level == DomainLevel.CHUNK || level == DomainLevel.BRICK) && count == nodes;
            if (count > 0 && !isImplied) {
                survivedFailures.add(Figures.count(count, level.noun()));
            }
        }
        return survivedFailures;
    }

    private static String either(final List<String> survivedFailures) {
        return survivedFailures.size() < 2
                ? String.join("", survivedFailures)
                : String.join(", ", survivedFailures.subList(0, survivedFailures.size() - 1)) + " or "
                        + survivedFailures.getLast();
    }

    private static String risks(final PoolSafety pool) {
        final long unreadable = pool.row().unreadable();
        final String figures = Stream.of(
                        unreadable == 0 ? "" : Figures.count(unreadable, "extent") + " cannot be read now",
                        dependence(pool))
                .filter(part -> !part.isEmpty())
                .collect(Collectors.joining(", "));
        return Stream.of(DomainLevel.values())
                .filter(level -> pool.isDistinct(level) && level.of(pool.row()).none() > 0)
                .findFirst()
                .map(level -> "no " + (level == DomainLevel.CHUNK ? "" : level.noun() + ' ') + "failure: " + figures)
                .orElse("");
    }

    private static String remarks(final PoolSafety pool) {
        final SpreadRow row = pool.row();
        final List<String> remarks = new ArrayList<>();
        if (pool.survives(DomainLevel.CHUNK).orElse(0) == MAX_COUNTED) {
            remarks.add(MAX_COUNTED + " means " + MAX_COUNTED + " or more");
        }
        if (row.degraded() > 0) {
            remarks.add(Figures.count(row.degraded(), "extent") + " degraded" + rebuildState(pool));
        }
        if (pool.poorlySpread() > 0) {
            remarks.add(repair(row.repair()));
        }
        remarks.add("reported " + Figures.duration(row.ageMs()) + " ago");
        return " (" + String.join("; ", remarks) + ')';
    }

    private static String rebuildState(final PoolSafety pool) {
        if (pool.row().rebuilds() == 0) {
            return "";
        }
        return pool.isRebuildDisabled() ? ", rebuild blocked" : ", rebuilding";
    }
}
