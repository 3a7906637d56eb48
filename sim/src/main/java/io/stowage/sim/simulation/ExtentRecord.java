package io.stowage.sim.simulation;

import io.stowage.client.space.ReserveRequest;
import io.stowage.client.space.SpaceClass;
import io.stowage.codecs.Priority;
import io.stowage.codecs.Provision;
import io.stowage.codecs.Purpose;
import io.stowage.codecs.Tier;
import java.util.ArrayList;
import java.util.List;

/**
 * An extent in the table of an {@link ExtentApplication}. Immutable, so a copy of the table keeps what the application knew at that moment.
 *
 * @param stale     bit n is set if segment n is marked as stale.
 * @param faults    how many faults have hit it.
 * @param changedNs when it was created or last changed.
 */
record ExtentRecord(long id, Kind kind, List<Part> parts, long stale, int faults, long changedNs) {
    static final long SEGMENT_BYTES = 256L << 20;

    /** Replicas if one segment is needed, else an erasure code. */
    record Kind(int pool, Tier tier, int width, int needed, boolean isPinned) {
        int spaceClass() {
            return SpaceClass.of(tier, Provision.THICK, isPinned ? Priority.PRIORITIZED : Priority.NORMAL);
        }

        Kind in(final Tier other, final boolean pinned) {
            return new Kind(pool, other, width, needed, pinned);
        }

        /** For one extent. */
        ReserveRequest request(final Purpose purpose) {
            final ReserveRequest request = new ReserveRequest()
                    .item(spaceClass(), purpose, 1)
                    .pool(pool)
                    .segmentBytes(SEGMENT_BYTES);
            return needed > 1 ? request.erasureCode(needed, width - needed) : request.replicas(width);
        }
    }

    /** A segment as it is on its disk. */
    static final class Part {
        final int chunk;

        /** The space version that reserved it. */
        long version;

        /** The first incarnation of its chunk that did not have it; 0: it is there. */
        long wipedIn;

        Part(final int chunk, final long version) {
            this.chunk = chunk;
            this.version = version;
        }
    }

    int chunk(final int index) {
        return parts.get(index).chunk;
    }

    int[] chunks() {
        return parts.stream().mapToInt(part -> part.chunk).toArray();
    }

    /** The chunks of the other segments. */
    List<Integer> siblingsOf(final int index) {
        return parts.stream()
                .map(part -> part.chunk)
                .filter(chunk -> chunk != chunk(index))
                .toList();
    }

    /** -1 if it has no segment on the chunk. */
    int indexOf(final int chunk) {
        int index = parts.size() - 1;
        while (index >= 0 && chunk(index) != chunk) {
            index--;
        }
        return index;
    }

    boolean isStale(final int index) {
        return (stale & (1L << index)) != 0;
    }

    ExtentRecord withStale(final int index, final long nowNs) {
        return new ExtentRecord(id, kind, parts, stale | (1L << index), faults + 1, nowNs);
    }

    ExtentRecord with(final int index, final Part part, final boolean isFault, final long nowNs) {
        final List<Part> changed = new ArrayList<>(parts);
        changed.set(index, part);
        return new ExtentRecord(id, kind, changed, stale & ~(1L << index), faults + (isFault ? 1 : 0), nowNs);
    }

    @Override
    public String toString() {
        final List<String> segments = new ArrayList<>();
        for (int i = 0; i < parts.size(); i++) {
            segments.add(chunk(i) + (isStale(i) ? " (stale)" : parts.get(i).wipedIn != 0 ? " (wiped)" : ""));
        }
        return "extent " + id + ", which needs " + kind.needed + " of the chunks " + segments;
    }
}
