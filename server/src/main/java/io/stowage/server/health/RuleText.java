package io.stowage.server.health;

import io.stowage.client.blocking.NodeRow;
import io.stowage.client.blocking.internal.LayoutRow;
import io.stowage.codecs.ConfigKey;
import io.stowage.codecs.SurvivalRule;
import java.util.List;
import java.util.Locale;

/** Describes the survival rule, its failure domains and the layouts of extents, so that all commands use the same words. */
public final class RuleText {
    private static final int NAMED_MAX = 4;

    private RuleText() {}

    /** Returns the setting with its value, such as {@code SURVIVE_LOSS_OF = RACK}. */
    public static String setting(final SurvivalRule rule) {
        return ConfigKey.SURVIVE_LOSS_OF + " = " + rule;
    }

    /** Returns the word for the rule's failure domains, such as {@code rack}. */
    public static String noun(final SurvivalRule rule) {
        return rule.name().toLowerCase(Locale.ROOT);
    }

    /** Names the rule's failure domain that contains a node, such as {@code rack z1/r2}. */
    public static String domain(final SurvivalRule rule, final Fleet fleet, final int nodeId) {
        final NodeRow node = fleet.node(nodeId);
        if (node == null) {
            return "the " + noun(rule) + " of node " + nodeId;
        }
        final String rack = node.zone() + '/' + node.rack();
        return switch (rule) {
            case ZONE -> "zone " + node.zone();
            case RACK -> "rack " + rack;
            default ->
                rule == SurvivalRule.BRICK && !node.brick().isEmpty()
                        ? "brick " + rack + '/' + node.brick()
                        : "node " + fleet.nodeName(nodeId);
        };
    }

    /** Joins the first few phrases, as in {@code a, b and c}. */
    static String list(final List<String> phrases) {
        if (phrases.size() > NAMED_MAX) {
            return String.join(", ", phrases.subList(0, NAMED_MAX)) + " and " + (phrases.size() - NAMED_MAX) + " more";
        }
        return phrases.size() == 1
                ? phrases.getFirst()
                : String.join(", ", phrases.subList(0, phrases.size() - 1)) + " and " + phrases.getLast();
    }

    /** Names the extents of a layout, such as {@code extents of 3 replicas} or {@code 4+2 extents}. */
    public static String extents(final LayoutRow layout) {
        final int needed = layout.width() - layout.tolerance();
        if (!layout.known() && layout.width() > 2) {
            return "extents of " + layout.width() + " segments (assumed to be "
                    + (needed == 1 ? "replicas" : needed + "+" + layout.tolerance()) + ')';
        }
        return needed == 1
                ? "extents of " + Figures.count(layout.width(), "replica")
                : needed + "+" + layout.tolerance() + " extents";
    }

    /** Describes what the rule requires of a layout, such as {@code a rack may hold at most 2 of their 6 segments}. */
    public static String limit(final SurvivalRule rule, final LayoutRow layout) {
        return layout.tolerance() == 0
                ? "they survive no loss"
                : "a " + noun(rule) + " may hold at most " + layout.tolerance() + " of their " + layout.width()
                        + " segments";
    }
}
