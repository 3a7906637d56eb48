package io.stowage.sim.safety;

import io.stowage.client.keeper.Extent;
import io.stowage.client.keeper.ExtentKind;
import io.stowage.client.space.SpaceClass;
import io.stowage.codecs.Priority;
import io.stowage.codecs.Provision;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An extent in the table of an {@link ExtentApplication}. Immutable, so a copy of the table keeps what the application
 * knew at that moment.
 *
 * @param stale bit n is set if segment n is marked as stale.
 * @param faults how often one of its segments has become stale or was placed on an unresponsive chunk.
 * @param changedNs when it was created, or its kind, segments or stale marks last changed.
 */
record ExtentRecord(long id, ExtentKind kind, List<Part> parts, long stale, int faults, long changedNs) {
    static final long SEGMENT_BYTES = 256L << 20;

    /** A segment's chunk, and whether the segment was erased from that disk, which the application may not know. */
    static final class Part {
        final int chunk;

        /** The chunk's incarnation (restart count) in which the segment was first missing, or 0 if it is present. */
        long wipedIn;

        Part(final int chunk) {
            this.chunk = chunk;
        }
    }

    /**
     * Creates the record of an extent that has just been saved. Its fault count is that of {@code before}, plus one for
     * each segment that has become stale and for each newly placed segment on an unresponsive chunk.
     *
     * @param before the extent's previous record, or null if it is new.
     */
    static ExtentRecord of(
            final Extent saved, final @Nullable ExtentRecord before, final FleetOracle oracle, final long nowNs) {
        final ExtentRecord old =
                before != null && before.kind.tier() == saved.kind().tier() ? before : null;
        final List<Part> parts = new ArrayList<>();
        long stale = 0;
        int faults = before == null ? 0 : before.faults;
        for (int i = 0; i < saved.segments().size(); i++) {
            final int chunk = saved.segments().get(i).chunk();
            final boolean isStale = saved.segments().get(i).isStale();
            stale |= isStale ? 1L << i : 0;
            // A dropped replica shifts the later ones.
            final int was =
                    old == null ? -1 : old.parts.size() == saved.segments().size() ? i : old.indexOf(chunk);
            if (old != null && was >= 0 && old.chunk(was) == chunk && (isStale || !old.isStale(was))) {
                parts.add(old.parts.get(was));
                faults += isStale && !old.isStale(was) ? 1 : 0;
            } else {
                parts.add(new Part(chunk));
                faults += oracle.chunk(chunk).isReachable() ? 0 : 1;
            }
        }
        return new ExtentRecord(saved.id(), saved.kind(), parts, stale, faults, nowNs);
    }

    boolean isPinned() {
        return SpaceClass.priority(kind.spaceClass()) == Priority.PRIORITIZED;
    }

    boolean isThin() {
        return SpaceClass.provision(kind.spaceClass()) == Provision.THIN;
    }

    int chunk(final int index) {
        return parts.get(index).chunk;
    }

    int[] chunks() {
        return parts.stream().mapToInt(part -> part.chunk).toArray();
    }

    /** Returns the chunks of all segments except the one at {@code index}. */
    List<Integer> siblingsOf(final int index) {
        return parts.stream()
                .map(part -> part.chunk)
                .filter(chunk -> chunk != chunk(index))
                .toList();
    }

    /** Returns the index of the segment on the chunk, or -1 if there is none. */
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

    @Override
    public String toString() {
        final List<String> segments = new ArrayList<>();
        for (int i = 0; i < parts.size(); i++) {
            segments.add(chunk(i) + (isStale(i) ? " (stale)" : parts.get(i).wipedIn != 0 ? " (wiped)" : ""));
        }
        return "extent " + id + " in " + kind.tier() + ", which needs " + kind.needed() + " of the chunks " + segments;
    }
}
