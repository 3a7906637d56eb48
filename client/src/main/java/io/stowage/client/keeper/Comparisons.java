package io.stowage.client.keeper;

import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/**
 * Compares what stands on each disk with the table: at the start, when a chunk comes back or is in doubt, and regularly. It costs one listing a chunk, and reads no data.
 *
 * <p>Table and disk change while a listing is under way. So a segment counts as missing only if it was current in the same tier both before and after, and is judged by the
 * generation of before.
 */
final class Comparisons {
    private static final int AT_ONCE = 4;

    /** Doubts come in bursts: a dead disk fails every write. */
    private static final long DOUBT_NS = TimeUnit.SECONDS.toNanos(1);

    private static final long AFTER_FAILURE_NS = TimeUnit.SECONDS.toNanos(3);

    /** An operator who puts it right wants to see the finding go. */
    private static final long AFTER_FINDING_NS = TimeUnit.SECONDS.toNanos(30);

    private final Books books;
    private final ChunkMap chunks;
    private final DiskAccess disks;
    private final Calls calls;
    private final Leftovers leftovers;
    private final Repairs repairs;
    private final long intervalNs;
    private final Agenda<Integer> due = new Agenda<>();
    private final Set<Integer> running = new HashSet<>();

    /** Chunks that nothing has put in doubt since their last listing began. */
    private final Set<Integer> undoubted = new HashSet<>();

    private final Set<Integer> compared = new HashSet<>();
    private final Map<Integer, Long> lostByChunk = new HashMap<>();
    private final Map<Integer, Long> unknownByChunk = new HashMap<>();
    private long nowNs;

    Comparisons(final Parts parts, final Repairs repairs) {
        this.repairs = repairs;
        books = parts.books();
        chunks = parts.chunks();
        disks = parts.disks();
        calls = parts.calls();
        leftovers = parts.leftovers();
        intervalNs = parts.settings().compareIntervalNs;
    }

    /** A chunk is new, back, restarted or gone. */
    void onChanged(final int chunk, final long atNs) {
        undoubted.remove(chunk);
        compared.remove(chunk);
        due.add(chunk, atNs);
    }

    void onDoubt(final int chunk, final long atNs) {
        onChanged(chunk, atNs + DOUBT_NS);
    }

    /** Whether the disk had all that the table counts on, and nothing has put it in doubt since. */
    boolean isCompared(final int chunk) {
        return compared.contains(chunk);
    }

    /** Segments that are gone from their disks, and of whose extents too little is left; by chunk. */
    Map<Integer, Long> lost() {
        return lostByChunk;
    }

    /** Segments for which the table cannot account; by chunk. */
    Map<Integer, Long> unknown() {
        return unknownByChunk;
    }

    int poll(final long timeNs) {
        nowNs = timeNs;
        int work = 0;
        for (Integer id; running.size() < AT_ONCE && (id = due.next(nowNs)) != null; work++) {
            final Chunk chunk = chunks.get(id);
            if (chunk == null || !chunk.isAlive()) {
                lostByChunk.remove(id);
                unknownByChunk.remove(id);
            } else if (running.add(id)) {
                begin(chunk);
            } else {
                due.add(id, nowNs + DOUBT_NS);
            }
        }
        return work;
    }

    private void begin(final Chunk chunk) {
        final int id = chunk.id();
        final List<Extent> before = books.table().extentsOn(id).stream()
                .filter(extent -> extent.generation() > 0 && extent.isCurrentOn(id))
                .toList();
        undoubted.add(id);
        calls.start(
                "list the segments of chunk " + id,
                () -> disks.list(chunk),
                listing -> {
                    running.remove(id);
                    compare(id, before, listing);
                },
                () -> {
                    running.remove(id);
                    onChanged(id, nowNs + AFTER_FAILURE_NS);
                });
    }

    private void compare(final int chunk, final List<Extent> before, final List<DiskSegment> listing) {
        final Map<Long, Long> generations = new HashMap<>();
        long unknown = 0;
        for (final DiskSegment segment : listing) {
            final Extent extent = books.extent(segment.extent());
            if (segment.chunk() == chunk && segment.belongsTo(extent)) {
                generations.put(segment.extent(), segment.generation());
            } else if (leftovers.isExplained(segment, chunk)) {
                leftovers.add(segment, nowNs);
            } else if (!repairs.isCopying(segment.extent())) {
                unknown++;
            }
        }
        long lost = 0;
        boolean isSettled = true;
        for (final Extent was : before) {
            final Extent extent = books.extent(was.id());
            if (extent == null
                    || !extent.isCurrentOn(chunk)
                    || extent.kind().tier() != was.kind().tier()
                    || generations.getOrDefault(was.id(), 0L) >= was.generation()) {
                continue;
            }
            if (extent.currentChunks().size() <= extent.kind().needed()) {
                // The table keeps it: a disk that was only not mounted may yet come back with it.
                lost++;
            } else {
                isSettled &= markStale(extent, chunk);
                repairs.review(extent.id(), nowNs);
            }
        }
        note(lostByChunk, chunk, lost);
        note(unknownByChunk, chunk, unknown);
        if (isSettled && lost == 0 && undoubted.contains(chunk)) {
            compared.add(chunk);
        }
        final long pauseNs = lost + unknown > 0 ? Math.min(AFTER_FINDING_NS, spread(chunk)) : spread(chunk);
        due.add(chunk, nowNs + (isSettled ? pauseNs : AFTER_FAILURE_NS));
    }

    private boolean markStale(final Extent extent, final int chunk) {
        try {
            books.markStale(extent, chunk);
            return true;
        } catch (final IOException notSaved) {
            calls.tell("save extent " + extent.id(), notSaved);
            return false;
        }
    }

    /** A little less than the interval, and not the same for all chunks, so that their turns drift apart. */
    private long spread(final int chunk) {
        return intervalNs - intervalNs / 256 * Math.floorMod(chunk * 37, 64);
    }

    private static void note(final Map<Integer, Long> byChunk, final int chunk, final long count) {
        byChunk.compute(chunk, (_, _) -> count == 0 ? null : count);
    }
}
