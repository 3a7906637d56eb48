package io.stowage.tools.cluster;

import io.stowage.client.blocking.BlockingOperator;
import io.stowage.client.blocking.ChunkRow;
import io.stowage.client.blocking.ConfigRow;
import io.stowage.client.blocking.LossRow;
import io.stowage.client.blocking.SpaceRow;
import io.stowage.codecs.ConfigKey;
import io.stowage.codecs.Tier;
import io.stowage.engine.state.ConfigTable;
import io.stowage.server.health.Fleet;
import io.stowage.tools.output.Text;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Whether the chunks that stay can take what others hold. It judges by sums: only the extent managers know the extents. */
final class RoomToLeave {
    private static final long WHOLE_PPM = 1_000_000;

    private final Fleet fleet;
    private final Set<Integer> leaving;
    private final List<ConfigRow> config;
    private final List<SpaceRow> space;
    private final List<LossRow> losses;

    RoomToLeave(final BlockingOperator operator, final Fleet fleet, final Set<Integer> leaving) {
        this.fleet = fleet;
        this.leaving = leaving;
        config = operator.config();
        space = operator.space();
        losses = operator.worstLosses();
    }

    private record PoolTier(int pool, Tier tier) {}

    /** What is lacking, and what helps. */
    Optional<String> lack() {
        return space.stream()
                .filter(row -> leaving.contains(row.chunk()) && (row.segments() > 0 || row.allocated() > 0))
                .map(this::placeOf)
                .distinct()
                .flatMap(place -> lack(place).stream())
                .findFirst();
    }

    private Optional<String> lack(final PoolTier place) {
        final List<SpaceRow> rows =
                space.stream().filter(row -> placeOf(row).equals(place)).toList();
        final long heldBytes = rows.stream().mapToLong(SpaceRow::allocated).sum();
        final long limitPpm = limitPpm(rows);
        final boolean isByNode = setting(ConfigKey.MIN_SPREAD) != 0;
        final Map<Integer, Long> limitByDomain = new PoolWithout(fleet, config, place.pool(), leaving)
                .left().stream()
                        .filter(chunk -> PoolWithout.capacity(chunk, place.tier()) > 0)
                        .collect(Collectors.toMap(
                                isByNode ? ChunkRow::node : ChunkRow::chunk,
                                chunk -> ConfigTable.share(PoolWithout.capacity(chunk, place.tier()), limitPpm),
                                Long::sum,
                                TreeMap::new));
        final String where = "pool " + fleet.poolName(place.pool()) + " (" + place.tier() + " tier)";
        final int widest = widest(place);
        if (limitByDomain.size() < widest) {
            return Optional.of(where + " has extents of " + Text.count(widest, "segment") + ", and would be left with "
                    + Text.count(limitByDomain.size(), isByNode ? "node" : "chunk") + "; first add a disk"
                    + (isByNode ? " on a node that is not one of these" : ""));
        }
        final long limitBytes =
                limitByDomain.values().stream().mapToLong(Long::longValue).sum();
        if (limitBytes < heldBytes) {
            return Optional.of(where + " holds " + Text.bytes(heldBytes) + ", and the chunks that stay take "
                    + Text.bytes(limitBytes) + "; first add disks, or delete data, for "
                    + Text.bytes(heldBytes - limitBytes));
        }
        // With no node to spare each has a segment of every extent, and room on the others is of no use.
        final long eachBytes = isByNode && limitByDomain.size() == widest ? heldBytes / widest : 0;
        return limitByDomain.entrySet().stream()
                .filter(node -> node.getValue() < eachBytes)
                .findFirst()
                .map(node -> "each of the " + widest + " nodes of " + where + " must hold " + Text.bytes(eachBytes)
                        + ", and " + fleet.nodeName(node.getKey()) + " would take " + Text.bytes(node.getValue())
                        + "; first add a disk there, or a node");
    }

    /** How full a copy may make a chunk: a rebuild may use more of it than a move. */
    private long limitPpm(final List<SpaceRow> rows) {
        final List<SpaceRow> moved = rows.stream()
                .filter(row -> leaving.contains(row.chunk()) && !Drain.isDead(FleetSearch.chunk(fleet, row.chunk())))
                .toList();
        if (moved.isEmpty()) {
            return WHOLE_PPM - setting(ConfigKey.HEADROOM_PROTECT_PPM);
        }
        final boolean isThin = moved.stream().anyMatch(row -> row.thinNominal() > 0);
        return Math.min(
                WHOLE_PPM - setting(ConfigKey.HEADROOM_NEW_PPM),
                isThin ? setting(ConfigKey.THIN_WATERMARK_PPM) : WHOLE_PPM);
    }

    /** 1 where the server does not know. */
    private int widest(final PoolTier place) {
        return losses.stream()
                .filter(loss -> loss.pool() == place.pool() && loss.tier() == place.tier())
                .mapToInt(LossRow::widest)
                .reduce(1, Math::max);
    }

    private PoolTier placeOf(final SpaceRow row) {
        return new PoolTier(fleet.poolOf(row.chunk()), row.tier());
    }

    private long setting(final ConfigKey key) {
        return config.stream()
                .filter(row -> row.key() == key)
                .mapToLong(ConfigRow::value)
                .findFirst()
                .orElseThrow();
    }
}
