package io.stowage.client.keeper.internal.table;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import org.agrona.collections.Hashing;
import org.agrona.collections.Int2ObjectHashMap;
import org.jspecify.annotations.Nullable;

/**
 * An index of the extent ids on each chunk. The ids are sorted and kept in small pages, so that a chunk can be iterated
 * over many polls while its extents change.
 */
@SuppressWarnings("doclint:missing")
public final class ExtentsByChunk {
    /** The maximum number of extent ids in a page, and so in one step of an iteration. */
    public static final int PAGE_SIZE = 256;

    private static final int INSERT_GROWTH = 16;
    private static final int MAX_PENDING = 8_192;
    private static final long[] NO_IDS = {};

    /** A sorted run of extent ids. A page in a chunk's list is never empty. */
    private static final class Page {
        private long[] ids;
        private int size;

        /** A copy of the highest id, which avoids a cache miss on the array. */
        private long last;

        /** The chunk for which this page was last cached. */
        private int chunk;

        Page(final long[] ids) {
            this.ids = ids;
        }

        int search(final long id) {
            return id > last ? ~size : Arrays.binarySearch(ids, 0, size, id);
        }

        void append(final long id) {
            growIfFull(2 * size);
            ids[size++] = id;
            last = id;
        }

        /** Grows in small steps, because a rebuild inserts a few IDs into every page of a chunk. */
        Page insert(final int at, final long id) {
            growIfFull(size + INSERT_GROWTH);
            System.arraycopy(ids, at, ids, at + 1, size++ - at);
            ids[at] = id;
            last = at == size - 1 ? id : last;
            return this;
        }

        private void growIfFull(final int capacity) {
            if (size == ids.length) {
                ids = Arrays.copyOf(ids, Math.min(PAGE_SIZE, capacity));
            }
        }

        Page splitOffUpperHalf() {
            final Page upper = new Page(Arrays.copyOfRange(ids, size / 2, size));
            upper.size = upper.ids.length;
            upper.last = last;
            size /= 2;
            ids = Arrays.copyOf(ids, size + INSERT_GROWTH);
            last = ids[size - 1];
            return upper;
        }
    }

    /**
     * Iterates over a chunk's extent ids in ascending order, a page at a time. An extent that stays on the chunk
     * throughout is returned exactly once. The last page may be empty.
     */
    public final class Walk implements Iterator<long[]> {
        private final int chunk;
        private long fromId = Long.MIN_VALUE;
        private long toId = Long.MAX_VALUE;
        private boolean isDone;

        private Walk(final int chunk) {
            this.chunk = chunk;
        }

        @Override
        public boolean hasNext() {
            return !isDone;
        }

        @Override
        public long[] next() {
            final List<Page> pages = pagesOf(chunk);
            if (isDone || pages.isEmpty() || pages.getLast().last < fromId) {
                isDone = true;
                return NO_IDS;
            }
            final int index = pageOf(pages, fromId);
            final Page page = pages.get(index);
            final int at = page.search(fromId);
            isDone = index == pages.size() - 1 || page.last >= toId;
            fromId = page.last + 1;
            return Arrays.copyOfRange(page.ids, at < 0 ? ~at : at, page.size);
        }
    }

    private final Int2ObjectHashMap<List<Page>> byChunk = new Int2ObjectHashMap<>();

    /**
     * Caches the last page of each chunk. Most ids are appended, and reaching that page through the list costs several
     * cache misses. The index is the low bits of the chunk id.
     */
    private @Nullable Page[] tails = new Page[1];

    /** Additions that are not in the pages yet. Each misses the cache; in a batch, these misses overlap. */
    private final int[] pendingChunks = new int[MAX_PENDING];

    private final long[] pendingIds = new long[MAX_PENDING];
    private int pending;
    private long walkCount;

    void add(final int chunk, final long id) {
        if (pending == MAX_PENDING) {
            flush();
        }
        pendingChunks[pending] = chunk;
        pendingIds[pending++] = id;
    }

    private void flush() {
        for (int i = 0; i < pending; i++) {
            addNow(pendingChunks[i], pendingIds[i]);
        }
        pending = 0;
    }

    private List<Page> pagesOf(final int chunk) {
        flush();
        return byChunk.getOrDefault(chunk, List.of());
    }

    private void addNow(final int chunk, final long id) {
        final Page tail = tails[chunk & (tails.length - 1)];
        if (tail != null && tail.chunk == chunk && tail.size < PAGE_SIZE && id > tail.last) {
            tail.append(id);
        } else {
            final List<Page> pages = byChunk.computeIfAbsent(chunk, ignored -> new ArrayList<>());
            add(pages, id);
            tails = tails.length < 2 * byChunk.size() ? new Page[2 * tails.length] : tails;
            tails[chunk & (tails.length - 1)] = pages.getLast();
            pages.getLast().chunk = chunk;
        }
    }

    private static void add(final List<Page> pages, final long id) {
        if (pages.isEmpty() || (pages.getLast().size == PAGE_SIZE && id > pages.getLast().last)) {
            // A chunk that has filled a page is likely to fill the next.
            pages.add(new Page(new long[pages.isEmpty() ? 4 : PAGE_SIZE]).insert(0, id));
            return;
        }
        final int index = pageOf(pages, id);
        final Page page = pages.get(index);
        final int at = page.search(id);
        if (at < 0 && page.size == PAGE_SIZE) {
            pages.add(index + 1, page.splitOffUpperHalf());
            add(pages, id);
        } else if (at < 0) {
            page.insert(~at, id);
        }
    }

    void remove(final int chunk, final long id) {
        final List<Page> pages = pagesOf(chunk);
        if (pages.isEmpty()) {
            return;
        }
        final int index = pageOf(pages, id);
        final Page page = pages.get(index);
        final int at = page.search(id);
        if (at < 0) {
            return;
        }
        System.arraycopy(page.ids, at + 1, page.ids, at, --page.size - at);
        if (page.size == 0) {
            pages.remove(index);
            tails[chunk & (tails.length - 1)] = null;
        } else {
            page.last = page.ids[page.size - 1];
            page.ids = page.size < page.ids.length / 4 ? Arrays.copyOf(page.ids, 2 * page.size) : page.ids;
        }
        if (pages.isEmpty()) {
            byChunk.remove(chunk);
        }
    }

    Walk walk(final int chunk) {
        return new Walk(chunk);
    }

    /**
     * Iterates over a chunk's extent ids page by page, starting at a pseudo-random page and wrapping around, so that
     * extents which cannot move do not keep the others from being tried. It may return an extent twice.
     */
    Iterator<long[]> walkFromVaryingPage(final int chunk) {
        return walkFromVaryingPage(chunk, ++walkCount);
    }

    Iterator<long[]> walkFromVaryingPage(final int chunk, final long seed) {
        final List<Page> pages = pagesOf(chunk);
        final Walk rest = new Walk(chunk);
        final int start = Math.floorMod(Hashing.hash(seed), Math.max(1, pages.size()));
        if (start == 0) {
            return rest;
        }
        final Walk first = new Walk(chunk);
        first.fromId = pages.get(start).ids[0];
        rest.toId = first.fromId - 1;
        return new Iterator<>() {
            @Override
            public boolean hasNext() {
                return rest.hasNext();
            }

            @Override
            public long[] next() {
                return first.hasNext() ? first.next() : rest.next();
            }
        };
    }

    /** Returns the index of the first page whose highest id is at least {@code id}, or else of the last page. */
    private static int pageOf(final List<Page> pages, final long id) {
        int high = pages.size() - 1;
        // Most applications number their extents in ascending order.
        int low = id >= pages.get(high).ids[0] ? high : 0;
        while (low < high) {
            final int middle = (low + high) >>> 1;
            if (pages.get(middle).last < id) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        return low;
    }
}
