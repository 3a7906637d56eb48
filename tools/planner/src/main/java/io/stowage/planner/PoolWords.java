package io.stowage.planner;

import io.stowage.client.blocking.HeadroomRow;
import io.stowage.client.blocking.LossRow;
import io.stowage.codecs.FailureDomain;
import io.stowage.common.text.Text;
import io.stowage.planner.inventory.Disk;
import io.stowage.planner.inventory.Redundancy;
import io.stowage.planner.inventory.Vocabulary;
import io.stowage.server.health.PoolSafety;
import io.stowage.server.health.SurvivalWords;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Formats a pool's figures for a reader who does not know Stowage, so chunks are called disks. */
final class PoolWords {
    /** The plan's free space must exceed Ceph's MAX AVAIL by this factor before the output explains the difference. */
    private static final double NOTICED_GAIN = 1.05;

    private PoolWords() {}

    /** Returns a heading and one paragraph each on fill, new data, survival, rebuilds and the assumed spread. */
    static List<String> of(final PoolFigures pool, final Understood understood, final int width) {
        final Vocabulary words = understood.words();
        final HeadroomRow room = pool.room();
        final List<String> lines = new ArrayList<>(List.of(
                "  " + words.title(room) + ": "
                        + words.disks(pool.diskCount())
                        + (room.chunks() == pool.diskCount()
                                ? ""
                                : ", " + Text.count(room.chunks()) + " of them in service")
                        + " on " + words.nodes(room.nodes()),
                Text.wrap("    fill      ", fill(pool, words), width),
                Text.wrap("    new data  ", newData(pool, understood.redundancy(), words), width)));
        final String maxAvail = maxAvail(pool, understood);
        if (!maxAvail.isEmpty()) {
            lines.add(Text.wrap("    MAX AVAIL ", maxAvail, width));
        }
        final String survives = survives(pool);
        if (!survives.isEmpty()) {
            lines.add(Text.wrap("    survives  ", survives, width));
        }
        lines.add(Text.wrap(
                "    rebuild   ",
                understood.lacksUsage() ? "not known without the usage" : rebuild(pool, words),
                width));
        lines.add(Text.wrap("    assumed   ", assumedSpread(room, words), width));
        final Undersized undersized = understood.undersized(room.name());
        if (undersized != null) {
            lines.add(1, Text.wrap("    copies    ", undersized.sentence(words), width));
        }
        final String down = down(room, understood);
        if (!down.isEmpty()) {
            lines.add(1, Text.wrap("    down      ", down, width));
        }
        return lines;
    }

    /**
     * Describes the pool's disks that the inventory lists as down, and how much must be rebuilt. Returns an empty
     * string if none is down.
     */
    private static String down(final HeadroomRow room, final Understood understood) {
        final Map<Disk.State, List<Disk>> disks = understood.disks().stream()
                .filter(disk -> InventoryLoader.pool(disk).equals(room.name()))
                .collect(Collectors.groupingBy(Disk::state));
        final List<Disk> down = disks.getOrDefault(Disk.State.DOWN, List.of());
        if (down.isEmpty()) {
            return "";
        }
        final Vocabulary words = understood.words();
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
    static String maxAvail(final PoolFigures pool, final Understood understood) {
        final Long bytes = understood.maxAvailBytes().get(pool.room().name());
        final Redundancy redundancy = understood.redundancy();
        if (bytes == null || redundancy == null) {
            return "";
        }
        final long planned = redundancy.netBytes(Forecast.newBytes(pool, redundancy));
        return "about " + Text.bytes(bytes)
                + " of data in Ceph today, until the first OSD reaches the default full ratio of 95 %"
                + (planned > bytes * NOTICED_GAIN
                        ? "; " + Text.bytes(planned) + " fit only once the OSDs are balanced"
                        : "");
    }

    private static String fill(final PoolFigures pool, final Vocabulary words) {
        final HeadroomRow room = pool.room();
        return Text.bytes(room.allocatedBytes()) + " of " + Text.bytes(room.capacityBytes()) + ", "
                + Text.percent(room.allocatedBytes(), room.capacityBytes())
                + (room.allocatedBytes() == 0
                        ? ""
                        : "; the fullest " + words.disk() + " is " + pool.fullestName() + ", "
                                + Text.percent(pool.fullestPpm(), 1_000_000));
    }

    static String newData(final PoolFigures pool, final @Nullable Redundancy redundancy, final Vocabulary words) {
        final HeadroomRow room = pool.room();
        if (redundancy != null && pool.places() < redundancy.segments()) {
            return "none: with " + redundancy + " it takes " + Text.count(redundancy.segments(), pool.place(words))
                    + inService(pool);
        }
        if (room.newBytes() == 0) {
            return room.keptBytes() > 0
                    ? "none: the rest is kept free for a rebuild"
                    : "none: too few " + pool.place(words) + "s have free space";
        }
        return "may take " + Text.bytes(room.newBytes()) + " of the " + words.disk() + 's'
                + (redundancy == null
                        ? ""
                        : ", which is " + Text.bytes(redundancy.netBytes(room.newBytes())) + " of data with "
                                + redundancy)
                + (room.keptBytes() == 0
                        ? ""
                        : "; " + Text.bytes(room.keptBytes()) + " more are kept free for a rebuild");
    }

    /**
     * Describes which failures the data survives, which is known only from spread reports. Returns an empty string if
     * the pool has no data.
     */
    static String survives(final PoolFigures pool) {
        final PoolSafety reported = pool.reported();
        if (reported != null) {
            return SurvivalWords.statement(reported);
        }
        return pool.room().allocatedBytes() == 0 ? "" : "not known: an inventory does not show where the copies are";
    }

    /** Describes the assumed spread, as in {@code copies are spread as evenly as possible over 9 hosts in 3 racks}. */
    static String assumedSpread(final HeadroomRow room, final Vocabulary words) {
        return "copies are spread as evenly as possible over "
                + (room.nodes() == 1 ? words.disks(room.chunks()) + " on " : "") + words.nodes(room.nodes())
                + (room.racks() > 1 ? " in " + Text.count(room.racks(), "rack") : "")
                + (room.zones() > 1 ? " and " + Text.count(room.zones(), "zone") : "");
    }

    private static String rebuild(final PoolFigures pool, final Vocabulary words) {
        final HeadroomRow room = pool.room();
        final LossRow worst = pool.worst();
        if (room.allocatedBytes() == 0) {
            return "nothing is stored yet";
        }
        if (worst.widest() == 1) {
            return "data has no second copy: what a lost " + words.disk() + " held cannot be rebuilt";
        }
        if (pool.isUnprotected()) {
            return "free space cannot restore extents that survive no failure";
        }
        final List<String> ways = losable(room, words);
        if (!ways.isEmpty()) {
            return "free space suffices for " + String.join(", or ", ways)
                    + (room.losableChunks() > 1 ? ", each rebuilt before the next fails" : "")
                    + furtherNode(pool, words)
                    + (worst.widest() == 0
                            ? "; on how many " + words.node() + "s the data must stay spread is not known"
                            : "");
        }
        if (pool.places() < worst.widest() || (pool.places() == worst.widest() && worst.rebuiltBytes() == 0)) {
            return "what is lost can be rebuilt only on a further " + pool.place(words) + ": it takes "
                    + Text.count(worst.widest(), pool.place(words)) + " to keep the copies apart" + inService(pool);
        }
        if (worst.missingBytes() == 0) {
            return "the " + words.disk()
                    + "s in service have too little free space to rebuild everything after the loss of the largest"
                    + furtherNode(pool, words);
        }
        return "if "
                + (worst.domain() == FailureDomain.CHUNK
                        ? ""
                        : "the " + worst.domain().name().toLowerCase(Locale.ROOT) + " with ")
                + pool.worstName() + " is lost, about " + Text.bytes(worst.rebuiltBytes()) + " of its "
                + Text.bytes(worst.heldBytes())
                + " can be rebuilt; all of it takes " + Text.bytes(worst.missingBytes()) + " more capacity"
                + furtherNode(pool, words);
    }

    /**
     * Returns a remark for a pool with exactly as many nodes as copies, where free space on other nodes cannot be used
     * for a rebuild; otherwise an empty string.
     */
    private static String furtherNode(final PoolFigures pool, final Vocabulary words) {
        return pool.areNodesApart() && pool.places() == pool.worst().widest()
                ? "; each " + words.node() + " holds one copy, so a lost " + words.disk() + " is rebuilt on its own "
                        + words.node() + ", and a lost " + words.node() + " only on a further " + words.node()
                : "";
    }

    private static String inService(final PoolFigures pool) {
        return ", and " + Text.count(pool.places()) + (pool.places() == 1 ? " is" : " are") + " in service";
    }

    /** Returns the alternative losses, such as "1 rack" and "3 nodes", that the free space suffices to rebuild. */
    static List<String> losable(final HeadroomRow room, final Vocabulary words) {
        final List<String> ways = new ArrayList<>();
        add(ways, room.losableZones(), "zone");
        add(ways, room.losableRacks(), "rack");
        add(ways, room.losableNodes(), words.node());
        add(ways, room.losableChunks(), words.disk());
        return ways;
    }

    private static void add(final List<String> ways, final int count, final String one) {
        if (count > 0) {
            ways.add(Text.count(count, one));
        }
    }
}
