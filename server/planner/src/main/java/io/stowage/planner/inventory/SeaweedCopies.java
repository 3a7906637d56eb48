package io.stowage.planner.inventory;

import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Counts the replicas and shards of SeaweedFS's volumes. A server that is down is not listed, so missing copies are its only trace. */
final class SeaweedCopies {
    static final int DATA_SHARDS = 10;

    private static final int SHARDS = 14;
    private static final Pattern ID = Pattern.compile("(?i)\\bid: ?(\\d{1,18})");
    private static final Pattern PLACEMENT = Pattern.compile("(?i)replica_?placement: ?(\\d{1,3})\\b");
    private static final Pattern SHARD_LIST = Pattern.compile("shards: ?\\[([\\d ]*+)]");
    private static final Pattern SHARD = Pattern.compile("\\d{1,2}");

    private final Map<Long, Integer> wanted = new TreeMap<>();
    private final Map<Long, Set<String>> servers = new HashMap<>();
    private final Map<Long, BitSet> shards = new TreeMap<>();

    void addVolume(final String line, final String server) {
        // The digits count additional copies in other data centres, racks and servers. A placement of zero is not
        // printed.
        final Matcher placement = PLACEMENT.matcher(line);
        final int further = placement.find()
                ? placement.group(1).chars().map(digit -> digit - '0').sum()
                : 0;
        wanted.merge(id(line), 1 + further, Math::max);
        servers.computeIfAbsent(id(line), first -> new HashSet<>()).add(server);
    }

    /** Records the shards listed on an EC volume's line, and returns their number. */
    int addShards(final String line) {
        final BitSet own = new BitSet();
        final Matcher list = SHARD_LIST.matcher(line);
        if (list.find()) {
            SHARD.matcher(list.group(1)).results().forEach(shard -> own.set(Integer.parseInt(shard.group())));
            shards.computeIfAbsent(id(line), first -> new BitSet()).or(own);
        }
        return own.cardinality();
    }

    private static long id(final String line) {
        final Matcher id = ID.matcher(line);
        return id.find() ? Long.parseLong(id.group(1)) : 0;
    }

    void report(final Hints hints, final InventoryBuilder builder) {
        wanted.values().stream().max(Integer::compare).ifPresent(copies -> {
            final Redundancy most = new Redundancy(1, copies);
            builder.redundancy(most);
            if (hints.redundancy() == null && wanted.values().stream().anyMatch(other -> other < copies)) {
                builder.warn("Volumes differ in their replication: the plan uses the highest, " + most
                        + ", so the others survive less; change this with --redundancy");
            }
        });
        final String degraded =
                "These volumes lack replicas or shards, so a server may be down and a loss may cost more";
        wanted.forEach((id, copies) -> {
            if (servers.getOrDefault(id, Set.of()).size() < copies) {
                builder.warn(degraded, id.toString());
            }
        });
        shards.forEach((id, present) -> {
            if (present.cardinality() < DATA_SHARDS && !wanted.containsKey(id)) {
                builder.missingData();
                builder.warn("These volumes have too few shards to be read", id.toString());
            } else if (present.cardinality() < SHARDS) {
                builder.warn(degraded, id.toString());
            }
        });
    }
}
