package io.stowage.client.keeper.internal.guard;

import io.stowage.codecs.Tier;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * An immutable snapshot of what is known about one extent. A <i>moment</i> is a positive number that orders an event
 * among the starts of listings; 0 is before all of them.
 *
 * @param strays the extent's segments that exist on disks, but that the table does not have as current.
 * @param disks the state of each chunk that the entry, the strays or the action name, by id.
 */
@SuppressWarnings("doclint:missing")
public record Evidence(
        long extentId, Entry entry, List<Stray> strays, Map<Integer, Disk> disks, Table table, Keeper keeper) {
    public Evidence {
        strays = List.copyOf(strays);
        disks = Map.copyOf(disks);
    }

    /** Where a segment can be. A chunk holds at most one segment of an extent in each tier. */
    public record Place(int chunk, Tier tier) {}

    /** Whether the table has the extent, records its deletion, or has never heard of it. */
    public enum Presence {
        PRESENT,
        DELETED,
        UNKNOWN
    }

    /**
     * The table's entry, with what the listings say about it. It has no segments unless it is present.
     *
     * @param needed the number of segments that a read needs: 1 for replicas.
     * @param isSettled false if a segment was listed with a higher generation than the table's.
     * @param shardsDiffer whether no generation is known to have enough shards for a read.
     */
    public record Entry(
            Presence presence,
            Tier tier,
            long generation,
            int needed,
            boolean isErasureCoded,
            List<Segment> segments,
            boolean isSettled,
            boolean shardsDiffer) {
        public Entry {
            segments = List.copyOf(segments);
        }

        Stream<Segment> segmentAt(final Place place) {
            return segments.stream().filter(segment -> segment.chunk == place.chunk && tier == place.tier);
        }
    }

    /**
     * A segment in the table. It is <i>current</i> unless it is stale.
     *
     * @param isStale whether the table says that it missed a write or is damaged.
     * @param generation the table's, or the listed one if that is higher.
     * @param isMissing whether the last listing lacked it, or had it with an older generation.
     * @param isConfirmed false if the keeper has copied it, and no listing has looked for it since.
     */
    public record Segment(int chunk, boolean isStale, long generation, boolean isMissing, boolean isConfirmed) {}

    /**
     * A stale segment, a leftover of a move, or a segment that the table knows nothing of.
     *
     * @param generation 0 if it was never written, or is an unfinished copy.
     * @param index its position in the extent if the table has referred to it since startup; otherwise -1.
     * @param foundAt the moment after which other disks must be listed to show that it is surplus.
     * @param hasOwnChunkId false if it was written when its disk had another chunk id.
     * @param mayBeSuccessors whether a listing found it after the server last confirmed this keeper as the manager.
     * @param isUnwritable whether the last copy to its place failed before it read anything.
     */
    public record Stray(
            Place place,
            long generation,
            int index,
            long foundAt,
            boolean hasOwnChunkId,
            boolean mayBeSuccessors,
            boolean isUnwritable) {
        boolean hasData() {
            return generation > 0;
        }
    }

    /** Whether the server counts a chunk's segments as gone. */
    public enum Loss {
        NONE,
        /** The server has not listed its chunks yet, and this one may or may not exist. */
        UNDETERMINED,
        /** It is lost or unknown, but may return. */
        LOST,
        /** It is lost or removed, and an operator has given it up. */
        GIVEN_UP
    }

    /**
     * A chunk.
     *
     * @param isAlive whether its daemon sends keepalives.
     * @param isListable whether it is alive, and its last listing has neither failed nor hangs.
     * @param listedAt the moment at which its last finished listing began; 0 if there is none since it last changed.
     * @param isVerified whether that listing lacked no current segment, and no I/O has failed on it since.
     */
    public record Disk(boolean isAlive, Loss loss, boolean isListable, long listedAt, boolean isVerified) {
        private static final Disk UNKNOWN = new Disk(false, Loss.LOST, false, 0, false);
    }

    /**
     * How far the table can be trusted.
     *
     * @param isProven whether the server recognised it at startup as this manager's newest.
     * @param isRecorded whether the server would now refuse a backup that lacks this extent's last change.
     * @param isSuspect whether it is unproven, and the first listings showed a move or an extent that it lacks.
     * @param isContradicted whether this extent is one of those that made it suspect.
     * @param neverListed the number of disks that have not been listed since startup.
     */
    public record Table(
            boolean isProven, boolean isRecorded, boolean isSuspect, boolean isContradicted, int neverListed) {}

    /**
     * What this keeper may do, and is doing to the extent.
     *
     * @param holdsLease whether the server has confirmed it as the manager recently, and since its last pause.
     * @param replacesAtomically whether a copy leaves the destination's old segment intact until it is complete.
     */
    public record Keeper(boolean holdsLease, boolean isCopying, boolean isWriting, boolean replacesAtomically) {}

    public Disk disk(final int chunk) {
        return disks.getOrDefault(chunk, Disk.UNKNOWN);
    }

    /** Returns the current segments that no listing has found missing. Their disks may be down or lost. */
    public Stream<Segment> present() {
        return entry.segments.stream().filter(segment -> !segment.isStale && !segment.isMissing);
    }

    /** Returns the present segments that can be read now. */
    private Stream<Segment> readable() {
        return present().filter(segment -> disk(segment.chunk).isAlive && disk(segment.chunk).loss == Loss.NONE);
    }

    private long newestReadable() {
        return readable().mapToLong(Segment::generation).max().orElse(entry.generation);
    }

    /** Returns the chunks that a copy may read. A replica that is behind another would spread its older data. */
    public List<Integer> sources() {
        final long oldest = entry.isErasureCoded ? 0 : newestReadable();
        return readable()
                .filter(segment -> !entry.shardsDiffer && segment.generation >= oldest)
                .map(Segment::chunk)
                .toList();
    }

    /** Returns whether too few current segments exist and agree for a read, even if every disk that is down returns. */
    public boolean isLost() {
        final long remaining = present()
                .filter(segment -> disk(segment.chunk).loss == Loss.NONE)
                .count();
        return entry.shardsDiffer || remaining < entry.needed;
    }

    /** Returns whether a stray may hold a write that the readable segments lack. */
    public boolean isNewer(final Stray stray) {
        final long newest = newestReadable();
        // An interrupted write can leave too few shards to decode. It was never acknowledged, so they are worthless.
        final boolean isOwnSegment = stray.index >= 0 && stray.place.tier == entry.tier;
        final boolean isUndecodable = isOwnSegment && possibleSegmentsAbove(newest) < entry.needed;
        return stray.generation > newest && !isUndecodable;
    }

    private long possibleSegmentsAbove(final long generation) {
        final long listed = strays.stream()
                .filter(stray -> stray.generation > generation)
                // Two copies of one shard count once. One with an unknown index counts by its disk.
                .mapToInt(stray -> stray.index >= 0 ? stray.index : -stray.place.chunk)
                .distinct()
                .count();
        // An unproven table may not know where the segments are, so each unlisted disk could have one more.
        return listed + (table.isProven ? 0 : table.neverListed);
    }

    List<Stray> straysAt(final Place place) {
        return strays.stream().filter(stray -> stray.place.equals(place)).toList();
    }

    /** Returns those of the chunks that have no finished listing which began after the moment. */
    List<Integer> notListedSince(final long moment, final List<Integer> chunks) {
        return chunks.stream().filter(chunk -> disk(chunk).listedAt <= moment).toList();
    }

    /** Returns those of the chunks whose segment is not confirmed. */
    List<Integer> unconfirmed(final List<Integer> chunks) {
        return chunks.stream()
                .filter(chunk -> entry.segments.stream().anyMatch(each -> each.chunk == chunk && !each.isConfirmed))
                .toList();
    }
}
