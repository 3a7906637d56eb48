package io.stowage.planner;

import io.stowage.client.blocking.internal.HeadroomRow;
import io.stowage.client.blocking.internal.LossRow;
import io.stowage.codecs.FailureDomain;
import io.stowage.codecs.SurvivalRule;
import io.stowage.common.text.Text;
import io.stowage.planner.inventory.Disk;
import io.stowage.planner.inventory.PoolRedundancy;
import io.stowage.planner.inventory.Redundancy;
import io.stowage.planner.inventory.Vocabulary;
import io.stowage.server.health.PoolSafety;
import io.stowage.server.health.RuleText;
import io.stowage.server.health.SurvivalText;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Formats a pool's figures for a reader who does not know Stowage, so chunks are called disks. */
final class PoolText {
    /** The plan's free space must exceed Ceph's MAX AVAIL by this factor before the output explains the difference. */
    private static final double NOTABLE_RATIO = 1.05;

    private PoolText() {}

    /**
     * Returns a pool's text: a heading, then paragraphs on its fill, space for new data, fault tolerance, space for
     * rebuilds and assumed distribution of copies.
     */
    static List<String> of(final PoolFigures pool, final InventorySummary summary, final int width) {
        final Vocabulary words = summary.words();
        final HeadroomRow headroom = pool.headroom();
        final List<String> lines = new ArrayList<>(List.of(
                "  " + words.title(headroom) + ": "
                        + words.disks(pool.diskCount())
                        + (headroom.chunks() == pool.diskCount()
                                ? ""
                                : ", " + Text.count(headroom.chunks()) + " of them in service")
                        + " on " + words.nodes(headroom.nodes()),
                Text.wrap("    fill      ", fill(pool, words), width),
                Text.wrap("    new data  ", newData(pool, summary.redundancy(pool), words), width)));
        if (pool.rule() != SurvivalRule.NONE) {
            lines.add(Text.wrap("    rule      ", rule(pool), width));
        }
        final String maxAvail = maxAvail(pool, summary);
        if (!maxAvail.isEmpty()) {
            lines.add(Text.wrap("    MAX AVAIL ", maxAvail, width));
        }
        final String survives = survives(pool);
        if (!survives.isEmpty()) {
            lines.add(Text.wrap("    survives  ", survives, width));
        }
        lines.add(Text.wrap(
                "    rebuild   ", summary.lacksUsage() ? "not known without the usage" : rebuild(pool, words), width));
        lines.add(Text.wrap(
                "    assumed   ", assumedSpread(headroom, words) + assumedRedundancy(headroom, summary), width));
        final String risk = FailureRisk.text(pool, summary);
        if (!risk.isEmpty()) {
            lines.add(Text.wrap("    risk      ", risk, width));
        }
        final Undersized undersized = summary.undersized(headroom.name());
        if (undersized != null) {
            lines.add(1, Text.wrap("    copies    ", undersized.sentence(words), width));
        }
        final String down = down(headroom, summary);
        if (!down.isEmpty()) {
            lines.add(1, Text.wrap("    down      ", down, width));
        }
        return lines;
    }

    /**
     * Describes the pool's disks that the inventory lists as down, and how much must be rebuilt. Returns an empty
     * string if none is down.
     */
    private static String down(final HeadroomRow headroom, final InventorySummary summary) {
        final Map<Disk.State, List<Disk>> disks = summary.disks().stream()
                .filter(disk -> InventoryLoader.pool(disk).equals(headroom.name()))
                .collect(Collectors.groupingBy(Disk::state));
        final List<Disk> down = disks.getOrDefault(Disk.State.DOWN, List.of());
        if (down.isEmpty()) {
            return "";
        }
        final Vocabulary words = summary.words();
        final long nodes = down.stream().map(Disk::place).distinct().count();
        final String which =
                words.hasOneDiskPerNode() ? words.nodes(nodes) : words.disks(down.size()) + " on " + words.nodes(nodes);
        final long lost = down.stream().mapToLong(Disk::dataBytes).sum();
        if (lost == 0) {
            return which;
        }
        final long free = disks.getOrDefault(Disk.State.UP, List.of()).stream()
                .mapToLong(disk -> Math.max(0, disk.capacityBytes() - disk.usedBytes()))
                .sum();
        return which + ": " + (down.stream().anyMatch(Disk::isEstimated) ? "an estimated " : "") + Text.bytes(lost)
                + " must be rebuilt, and "
                + (lost > free
                        ? "does not fit into the " + Text.bytes(free) + " that is free"
                        : Text.bytes(free) + " is free")
                + ". The figures below are before that rebuild; --balance shows the outcome and the risk of data loss";
    }

    /** Compares Ceph's MAX AVAIL with the plan's space for new data. Returns an empty string for other systems. */
    static String maxAvail(final PoolFigures pool, final InventorySummary summary) {
        final Long bytes = summary.maxAvailNetBytes(pool);
        final Redundancy redundancy = summary.redundancy(pool);
        if (bytes == null || redundancy == null) {
            return "";
        }
        final long planned = redundancy.netBytes(Forecast.newBytes(pool, redundancy));
        return "about " + Text.bytes(bytes)
                + " of data in Ceph today, until the first OSD reaches the default full ratio of 95 %"
                + (planned > bytes * NOTABLE_RATIO
                        ? "; " + Text.bytes(planned) + " fit only once the OSDs are balanced"
                        : "");
    }

    private static String fill(final PoolFigures pool, final Vocabulary words) {
        return Text.bytes(pool.usedBytes()) + " of " + Text.bytes(pool.capacityBytes()) + ", "
                + Text.percent(pool.usedBytes(), pool.capacityBytes())
                + (pool.usedBytes() == 0
                        ? ""
                        : "; the fullest " + words.disk() + " is " + pool.fullestName() + ", "
                                + Text.percent(pool.fullestPpm(), 1_000_000));
    }

    static String newData(final PoolFigures pool, final @Nullable Redundancy redundancy, final Vocabulary words) {
        final HeadroomRow headroom = pool.headroom();
        if (redundancy != null && pool.hostCount() < redundancy.segments()) {
            return "none: with " + redundancy + " it takes " + Text.count(redundancy.segments(), pool.hostNoun(words))
                    + inService(pool);
        }
        if (headroom.newBytes() + headroom.keptBytes() == 0
                && !pool.ruleLimits().isEmpty()) {
            return "none that survives the loss of a " + RuleText.noun(pool.rule());
        }
        if (headroom.newBytes() == 0) {
            return headroom.keptBytes() > 0
                    ? "none: the rest is kept free for a rebuild"
                    : "none: too few " + pool.hostNoun(words) + "s have free space";
        }
        return "may take " + Text.bytes(headroom.newBytes()) + " of the " + words.disk() + 's'
                + (redundancy == null
                        ? ""
                        : ", which is " + Text.bytes(redundancy.netBytes(headroom.newBytes())) + " of data with "
                                + redundancy)
                + (headroom.keptBytes() == 0
                        ? ""
                        : "; " + Text.bytes(headroom.keptBytes()) + " more are kept free for a rebuild");
    }

    /** Describes what the pool's survival rule keeps from new data. */
    static String rule(final PoolFigures pool) {
        return pool.ruleLimits().isEmpty()
                ? RuleText.setting(pool.rule()) + " leaves no free space unused"
                : String.join("; ", pool.ruleLimits());
    }

    /**
     * Describes which failures the data survives, or says that this is unknown without reports from extent managers.
     * Returns an empty string if the pool has no data.
     */
    static String survives(final PoolFigures pool) {
        final PoolSafety reported = pool.reported();
        if (reported != null) {
            return SurvivalText.statement(reported);
        }
        return pool.headroom().allocatedBytes() == 0
                ? ""
                : "not known: an inventory does not show where the copies are";
    }

    /** Describes the assumed spread, as in {@code copies are spread as evenly as possible over 9 hosts in 3 racks}. */
    static String assumedSpread(final HeadroomRow headroom, final Vocabulary words) {
        return "copies are spread as evenly as possible over "
                + (headroom.nodes() == 1 ? words.disks(headroom.chunks()) + " on " : "") + words.nodes(headroom.nodes())
                + (headroom.racks() > 1 ? " in " + Text.count(headroom.racks(), "rack") : "")
                + (headroom.zones() > 1 ? " and " + Text.count(headroom.zones(), "zone") : "");
    }

    private static String assumedRedundancy(final HeadroomRow headroom, final InventorySummary summary) {
        final PoolRedundancy schemes = summary.schemes(headroom.name());
        if (schemes == null) {
            return "";
        }
        if (summary.conflict(headroom.name()) != null) {
            return "; the data has " + schemes + ", which is ruled out above";
        }
        if (schemes.isMixed()) {
            return "; all data has " + schemes.planned() + ", and more may be rebuilt if it does not";
        }
        return schemes.isDefault() ? "; the data has " + schemes + " (change this with --redundancy)" : "";
    }

    private static String rebuild(final PoolFigures pool, final Vocabulary words) {
        final HeadroomRow headroom = pool.headroom();
        final LossRow worst = pool.worst();
        if (headroom.allocatedBytes() == 0) {
            return "nothing is stored yet";
        }
        if (worst.widest() == 1) {
            return "data has no second copy: what a lost " + words.disk() + " held cannot be rebuilt";
        }
        if (pool.isUnprotected()) {
            return "free space cannot restore extents that survive no failure";
        }
        final List<String> alternatives = losable(headroom, words);
        if (!alternatives.isEmpty()) {
            return "free space suffices for " + String.join(", or ", alternatives)
                    + (headroom.losableChunks() > 1 ? ", each rebuilt before the next fails" : "")
                    + spareNodeRemark(pool, words)
                    + (worst.widest() == 0
                            ? "; on how many " + words.node() + "s the data must stay spread is not known"
                            : "");
        }
        if (pool.hostCount() < worst.widest() || (pool.hostCount() == worst.widest() && worst.rebuiltBytes() == 0)) {
            return "what is lost can be rebuilt only on a further " + pool.hostNoun(words) + ": it takes "
                    + Text.count(worst.widest(), pool.hostNoun(words)) + " to keep the copies apart" + inService(pool);
        }
        if (worst.missingBytes() == 0) {
            return "the " + words.disk()
                    + "s in service have too little free space to rebuild everything after the loss of some "
                    + words.disk() + 's'
                    + spareNodeRemark(pool, words);
        }
        return "if "
                + (worst.domain() == FailureDomain.CHUNK
                        ? ""
                        : "the " + worst.domain().name().toLowerCase(Locale.ROOT) + " with ")
                + pool.worstName() + " is lost, about " + Text.bytes(worst.rebuiltBytes()) + " of its "
                + Text.bytes(worst.heldBytes())
                + " can be rebuilt; all of it takes " + Text.bytes(worst.missingBytes()) + " more capacity"
                + spareNodeRemark(pool, words);
    }

    /**
     * Returns a remark that free space on other nodes cannot be used for a rebuild, if each copy needs its own node and
     * the pool has exactly as many nodes as copies; otherwise an empty string.
     */
    private static String spareNodeRemark(final PoolFigures pool, final Vocabulary words) {
        return pool.areNodesApart() && pool.hostCount() == pool.worst().widest()
                ? "; each " + words.node() + " holds one copy, so a lost " + words.disk() + " is rebuilt on its own "
                        + words.node() + ", and a lost " + words.node() + " only on a further " + words.node()
                : "";
    }

    private static String inService(final PoolFigures pool) {
        return ", and " + Text.count(pool.hostCount()) + (pool.hostCount() == 1 ? " is" : " are") + " in service";
    }

    /** Returns the alternative losses, such as "1 rack" and "3 nodes", that the free space suffices to rebuild. */
    static List<String> losable(final HeadroomRow headroom, final Vocabulary words) {
        final List<String> alternatives = new ArrayList<>();
        add(alternatives, headroom.losableZones(), "zone");
        add(alternatives, headroom.losableRacks(), "rack");
        add(alternatives, headroom.losableNodes(), words.node());
        add(alternatives, headroom.losableChunks(), words.disk());
        return alternatives;
    }

    private static void add(final List<String> alternatives, final int count, final String one) {
        if (count > 0) {
            alternatives.add(Text.count(count, one));
        }
    }
}
