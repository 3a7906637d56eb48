package io.stowage.planner.inventory;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Collects the replicas and shards of SeaweedFS's volumes. A server that is down is not listed, so missing copies are its only trace. */
final class SeaweedCopies {
    static final int DATA_SHARDS = 10;
    private static final int SHARDS = 14;

    /** The size of a volume without files. */
    private static final int HEADER_BYTES = 8;

    private static final Pattern ID = Pattern.compile("(?i)\\bid: ?(\\d{1,18})");
    private static final Pattern SIZE = Pattern.compile("(?i)\\bsize: ?(\\d{1,18})");
    private static final Pattern DELETED = Pattern.compile("(?i)deleted_?byte_?count: ?(\\d{1,18})");
    private static final Pattern PLACEMENT = Pattern.compile("(?i)replica_?placement: ?(\\d{1,3})\\b");
    private static final Pattern SHARD_LIST = Pattern.compile("shards: ?\\[([\\d ]*+)]");
    private static final Pattern SHARD_TOTAL = Pattern.compile("] total:(\\d{1,4}(?:\\.\\d\\d)?) (B|[KMGT]iB)");
    private static final double HALF_LAST_DIGIT = 0.005;
    private static final Pattern SHARD = Pattern.compile("\\d{1,2}");

    private final Map<Long, Copies> volumes = new TreeMap<>();
    private final InventoryBuilder builder;

    /** A disk, as the listing names it. */
    record Holder(Place place, String name, String type) {}

    private static final class Copies {
        private final List<Holder> replicas = new ArrayList<>();
        private final Map<Integer, List<Holder>> shards = new TreeMap<>();
        private int wantedReplicas;
        private long leastBytes;
        private long mostBytes;
    }

    SeaweedCopies(final InventoryBuilder builder) {
        this.builder = builder;
    }

    /** Records a replica, and returns its size. */
    long addVolume(final String line, final Holder disk) {
        // The digits count additional copies in other data centres, racks and servers. A placement of zero is not
        // printed.
        final Matcher placement = PLACEMENT.matcher(line);
        final int further = placement.find()
                ? placement.group(1).chars().map(digit -> digit - '0').sum()
                : 0;
        builder.statedRedundancy().add(disk.type, new Redundancy(1, 1 + further));
        final long size = number(SIZE, line);
        final Copies copies = copiesOf(line);
        copies.replicas.add(disk);
        copies.wantedReplicas = Math.max(copies.wantedReplicas, 1 + further);
        if (size > HEADER_BYTES) {
            copies.leastBytes = Math.max(copies.leastBytes, size - number(DELETED, line));
            copies.mostBytes = Math.max(copies.mostBytes, size);
        }
        return size;
    }

    /** Returns the rounded size of the shards on an EC volume's line, or null if this version does not list all sizes. */
    static @Nullable Range shardBytes(final String line) {
        final Matcher total = SHARD_TOTAL.matcher(line);
        if (!total.find() || line.contains(":?")) {
            return null;
        }
        final double unit = Math.pow(1_024, "BKMGT".indexOf(total.group(2).charAt(0)));
        return Range.around(Double.parseDouble(total.group(1)) * unit, unit * HALF_LAST_DIGIT);
    }

    /** Records the shards listed on an EC volume's line, and returns their number. */
    int addShards(final String line, final Holder disk, final long slotBytes) {
        final Matcher list = SHARD_LIST.matcher(line);
        if (!list.find()) {
            return 0;
        }
        builder.statedRedundancy().add(disk.type, new Redundancy(DATA_SHARDS, SHARDS));
        final Copies copies = copiesOf(line);
        final List<Integer> indexes = SHARD.matcher(list.group(1))
                .results()
                .map(shard -> Integer.valueOf(shard.group()))
                .distinct()
                .toList();
        final Range bytes = shardBytes(line);
        copies.mostBytes = Math.max(
                copies.mostBytes,
                bytes == null || indexes.isEmpty()
                        ? slotBytes
                        : Math.round(bytes.high() / indexes.size() * DATA_SHARDS));
        indexes.forEach(index ->
                copies.shards.computeIfAbsent(index, first -> new ArrayList<>()).add(disk));
        return indexes.size();
    }

    private Copies copiesOf(final String line) {
        return volumes.computeIfAbsent(number(ID, line), first -> new Copies());
    }

    private static long number(final Pattern field, final String line) {
        final Matcher number = field.matcher(line);
        return number.find() ? Long.parseLong(number.group(1)) : 0;
    }

    void warnOfMissingCopies() {
        volumes.forEach((id, copies) -> {
            final long servers =
                    copies.replicas.stream().map(Holder::place).distinct().count();
            final int shards = copies.shards.size();
            if (servers == 0 && shards < DATA_SHARDS) {
                builder.missingData();
                builder.warn("These volumes have too few shards to be read", id.toString());
            } else if (servers < copies.wantedReplicas || (shards > 0 && shards < SHARDS)) {
                builder.warn(
                        "These volumes lack replicas or shards, so a server may be down and a loss may cost more",
                        id.toString());
            }
        });
    }

    /** Returns the volumes that hold data. */
    List<Volume> volumes(final Function<Holder, String> title) {
        return volumes.values().stream()
                .filter(copies -> copies.mostBytes > 0)
                .map(copies -> new Volume(
                        new Range(copies.leastBytes, copies.mostBytes),
                        copies.replicas.stream().map(title).toList(),
                        copies.shards.values().stream()
                                .map(disks -> disks.stream().map(title).toList())
                                .toList(),
                        DATA_SHARDS))
                .toList();
    }
}
