package io.stowage.server.health;

import io.stowage.client.blocking.HeadroomRow;
import io.stowage.client.blocking.SpreadRow;
import java.util.Arrays;
import java.util.Comparator;
import java.util.OptionalInt;
import java.util.stream.Stream;

/**
 * What the data in one tier of a pool survives. Good news needs a current report from every extent manager with data there; bad news needs only one.
 *
 * @param name       of the pool.
 * @param row        the sums of the current reports.
 * @param whyUnknown which reports are missing; meaningful only where the row is not known.
 * @param racks      of the cluster.
 * @param zones      of the cluster.
 */
public record PoolSafety(String name, SpreadRow row, String whyUnknown, int racks, int zones) {
    /** By what they survive, from chunks up. Not known is worse than anything but a proven single point of failure. */
    public static final Comparator<PoolSafety> WORST_FIRST = Comparator.comparingLong(
                    (PoolSafety pool) -> -pool.row.unreadable())
            .thenComparing(PoolSafety::ranks, Arrays::compare);

    /** Extents that the current reports count. */
    public long extents() {
        return row.chunks().extents();
    }

    /** Whether it is known to hold no extent, so that there is nothing to claim. */
    public boolean isEmpty() {
        return row.known() && extents() == 0;
    }

    /** How many domains may fail at once, counted up to 3. Empty if that is not known, or there are no extents. */
    public OptionalInt survives(final DomainLevel level) {
        return row.known() ? level.of(row).losses() : OptionalInt.empty();
    }

    /** Readable extents that the failure of one domain would make unreadable. */
    public long dependOnOne(final DomainLevel level) {
        return Math.max(0, level.of(row).none() - row.unreadable());
    }

    /** Whether some extent does not even survive the failure of a chunk. */
    public boolean isUnprotected() {
        return row.chunks().none() > 0;
    }

    /** Extents that a move would spread better. */
    public long poorlySpread() {
        return row.movesWaiting() + row.movesRefused();
    }

    /** Corrects figures that were computed without reports, as the engine does: free space is of no use if the first loss destroys an extent. */
    public HeadroomRow limit(final HeadroomRow room) {
        return new HeadroomRow(
                room.capacityBytes(),
                room.allocatedBytes(),
                room.roomBytes(),
                room.keptBytes(),
                room.newBytes(),
                room.pool(),
                room.chunks(),
                room.nodes(),
                room.bricks(),
                room.racks(),
                room.zones(),
                limit(DomainLevel.CHUNK, room.losableChunks()),
                limit(DomainLevel.NODE, room.losableNodes()),
                limit(DomainLevel.BRICK, room.losableBricks()),
                limit(DomainLevel.RACK, room.losableRacks()),
                limit(DomainLevel.ZONE, room.losableZones()),
                room.tier(),
                room.kept(),
                room.configured(),
                room.name());
    }

    private int limit(final DomainLevel level, final int losable) {
        return level.of(row).none() > 0 ? 0 : losable;
    }

    /** Whether a level says something that the one below does not: the cluster has several such domains. */
    boolean isDistinct(final DomainLevel level) {
        return switch (level) {
            case CHUNK, NODE -> true;
            case BRICK -> !row.bricks().equals(row.nodes());
            case RACK -> racks > 1;
            case ZONE -> zones > 1;
        };
    }

    private int[] ranks() {
        return Stream.of(DomainLevel.values())
                .mapToInt(
                        level -> level.of(row).none() > 0 ? -1 : survives(level).orElse(0))
                .toArray();
    }
}
