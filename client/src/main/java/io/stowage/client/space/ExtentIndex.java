package io.stowage.client.space;

import io.stowage.codecs.Tier;
import java.util.Arrays;
import org.agrona.collections.Int2IntHashMap;
import org.agrona.collections.IntArrayList;
import org.agrona.collections.LongArrayList;

/**
 * A compact in-memory copy of the segment locations of all extents, from which {@link ExtentProtocol#reportSpread}
 * counts how many failures they survive. The application fills it from its extent table, and updates it with every
 * change to that table.
 *
 * <p>An extent takes 12 bytes, plus 4 for each segment and 8 if it is {@link #attach attached}, with up to a quarter
 * more as spare capacity. Extents are hashed into 4,096 buckets, and an update touches only one. Not thread-safe.
 */
public final class ExtentIndex {
    static final int BUCKETS = 4_096;

    /** Ids that differ only in these lowest bits share a bucket, so that consecutive new extents do not each miss the cache. */
    private static final int NEIGHBOUR_BITS = 4;

    // Each bucket is an int array: its used length, then one record per extent. A record has the id (two ints), a
    // packed shape word, and each segment's chunk ordinal (complemented if stale). If the extent has an attached node
    // or preferred zone, their two ids follow.
    static final int FIRST = 1;
    private static final int SHAPE = 2;
    private static final int SEGMENTS = 3;
    private static final int[] EMPTY = {FIRST};

    // The bit fields of a record's shape word, lowest first: segment count (6 bits), segments needed to read (6), tier
    // (1), mark of a refused move (16), three flags.
    private static final int COUNT_BITS = 6;
    private static final int COUNT_MASK = (1 << COUNT_BITS) - 1;
    private static final int TIER_SHIFT = 2 * COUNT_BITS;
    private static final int MARK_SHIFT = TIER_SHIFT + 1;
    private static final int MARK_MASK = Character.MAX_VALUE << MARK_SHIFT;
    private static final int ATTACHED = 1 << (MARK_SHIFT + Character.SIZE);
    private static final int MAY_FOLLOW = ATTACHED << 1;
    private static final int LOCALITY_REFUSED = MAY_FOLLOW << 1;
    private static final int ATTACHMENT = 2;

    /**
     * Observes changes to the index's extent records. It is called with sign -1 before a record is changed or removed,
     * and with 1 after a record is changed or added.
     */
    @FunctionalInterface
    interface Observer {
        void onRecord(int bucket, int offset, int sign);
    }

    private final int[][] buckets = new int[BUCKETS][];
    private final Int2IntHashMap ordinals = new Int2IntHashMap(-1);
    private final IntArrayList chunkIds = new IntArrayList();

    /** A direct-mapped cache of {@link #ordinals}. Chunk ids are nearly consecutive, so they rarely share an entry. */
    private int[] cachedOrdinals = new int[1];

    /** Scratch space for the record that {@link #append} stores, without its attachment. */
    private final int[] record = new int[SEGMENTS + COUNT_MASK];

    /**
     * The highest extent id ever added. Most applications use increasing ids, so adding a new extent needs no search.
     */
    private long highestId = Long.MIN_VALUE;

    private Observer observer = (bucket, offset, sign) -> {};

    /** 0 for half of an extent's replicas. */
    private int writeQuorum;

    /** Creates an empty index. */
    public ExtentIndex() {
        Arrays.fill(buckets, EMPTY);
    }

    /**
     * Sets how many replicas a write needs, so that no stop is approved that leaves fewer. An extent with fewer replicas
     * needs all, and an erasure-coded one needs its data shards. Call it before {@link ExtentProtocol#reportSpread}.
     *
     * @param replicas the number; 0 for the default, which is half of an extent's replicas, rounded up.
     * @throws IllegalArgumentException if it is negative.
     */
    public void writeQuorum(final int replicas) {
        if (replicas < 0) {
            throw new IllegalArgumentException("the write quorum must not be negative: " + replicas);
        }
        writeQuorum = replicas;
    }

    /** Returns how many segments a write needs beyond those that a read needs. */
    int writeMargin(final int[] records, final int offset) {
        if (needed(records, offset) > 1) {
            return 0;
        }
        final int width = width(records, offset);
        return (writeQuorum == 0 ? Math.ceilDiv(width, 2) : Math.min(writeQuorum, width)) - 1;
    }

    /**
     * Adds an extent, or replaces the one with the same id and keeps its {@link #attach attachment}.
     *
     * @param id the application's id of the extent.
     * @param tier the tier of its segments.
     * @param needed the number of segments needed to read it: 1 for replicas, k for an erasure code.
     * @param chunks the chunk id of each segment; 1 to 63 entries.
     * @param stale a bit mask in which bit n is set if segment n has missed a write or is missing from its disk.
     * @throws IllegalArgumentException if the tier or a segment count is not valid; nothing is changed.
     */
    public void put(final long id, final Tier tier, final int needed, final int[] chunks, final long stale) {
        encode(id, tier, needed, chunks, stale);
        store(id, true);
    }

    /**
     * Adds another layout that an extent may have, while the outcome of a write to the table is unknown. Until the next
     * {@link #put} or {@link #remove}, each layout is counted and listed as an extent, so stop checks hold for all.
     *
     * @param id the extent id.
     * @param tier the tier of the layout.
     * @param needed the number of segments needed to read it.
     * @param chunks the chunk id of each segment.
     * @param stale the bit mask of its stale segments.
     * @throws IllegalArgumentException as for {@link #put}.
     */
    void addAlternative(final long id, final Tier tier, final int needed, final int[] chunks, final long stale) {
        encode(id, tier, needed, chunks, stale);
        store(id, false);
    }

    private void encode(final long id, final Tier tier, final int needed, final int[] chunks, final long stale) {
        if (needed < 1 || needed > chunks.length || chunks.length > COUNT_MASK) {
            throw new IllegalArgumentException("extent " + id + " has " + chunks.length + " segments and needs "
                    + needed + "; it must have at most " + COUNT_MASK + ", and need from 1 to all of them");
        }
        if (tier != Tier.CAPACITY && tier != Tier.PERFORMANCE) {
            throw new IllegalArgumentException(
                    "extent " + id + " has the tier " + tier + "; it must be CAPACITY or PERFORMANCE");
        }
        record[0] = (int) (id >>> Integer.SIZE);
        record[1] = (int) id;
        record[SHAPE] = chunks.length | (needed << COUNT_BITS) | (tier.value() << TIER_SHIFT);
        for (int i = 0; i < chunks.length; i++) {
            final int ordinal = ordinal(chunks[i]);
            record[SEGMENTS + i] = (stale & (1L << i)) == 0 ? ordinal : ~ordinal;
        }
    }

    private void store(final long id, final boolean replaces) {
        final int[] records = buckets[bucketOf(id)];
        final int old = find(id);
        if (old == 0) {
            append(0, 0, false);
            return;
        }
        final int node = node(records, old);
        final int zone = zone(records, old);
        final boolean mayFollow = mayFollow(records, old);
        if (replaces) {
            remove(id);
        }
        append(node, zone, mayFollow);
    }

    /**
     * Sets the node and zone in which an extent should have segments. If {@link ExtentProtocol#balance} is enabled,
     * segments are moved there.
     *
     * @param id the extent id; an unknown id is ignored.
     * @param node the id of the node that should hold a replica; 0 for none, and for an erasure-coded extent.
     * @param zone the id of the zone that should hold the majority of the segments; 0 for none.
     * @param mayFollow whether the volume has been attached to that node for long enough to move a replica there.
     */
    public void attach(final long id, final int node, final int zone, final boolean mayFollow) {
        final int[] records = buckets[bucketOf(id)];
        final int offset = find(id);
        final boolean follows = mayFollow && node != 0;
        if (offset == 0
                || (node(records, offset) == node
                        && zone(records, offset) == zone
                        && mayFollow(records, offset) == follows)) {
            return;
        }
        System.arraycopy(records, offset, record, 0, SEGMENTS + width(records, offset));
        record[SHAPE] &= (1 << MARK_SHIFT) - 1;
        removeAt(bucketOf(id), offset);
        append(node, zone, follows);
        // An alternative layout, if there is one, now comes first.
        attach(id, node, zone, mayFollow);
    }

    private void append(final int node, final int zone, final boolean mayFollow) {
        final int length = SEGMENTS + width(record, 0);
        final long id = id(record, 0);
        final boolean isAttached = node != 0 || zone != 0;
        highestId = Math.max(highestId, id);
        final int bucket = bucketOf(id);
        final int offset = buckets[bucket][0];
        final int[] records = resize(bucket, offset + length + (isAttached ? ATTACHMENT : 0));
        System.arraycopy(record, 0, records, offset, length);
        if (isAttached) {
            records[offset + SHAPE] |= ATTACHED | (mayFollow ? MAY_FOLLOW : 0);
            records[offset + length] = node;
            records[offset + length + 1] = zone;
        }
        observer.onRecord(bucket, offset, 1);
    }

    /**
     * Lists the next slice of extent ids. An extent that stays in the index during a whole scan is listed exactly once,
     * plus once for each {@link #addAlternative alternative layout}.
     *
     * @param cursor 0 for the first slice, then the result of the previous call.
     * @param count the desired number of ids; a slice consists of whole buckets, so it may have more.
     * @param ids the list to which the ids are appended.
     * @return the cursor of the next slice, or 0 after the last one.
     */
    int slice(final int cursor, final int count, final LongArrayList ids) {
        int bucket = cursor;
        for (int listed = 0; listed < count && bucket < BUCKETS; bucket++) {
            final int[] records = buckets[bucket];
            for (int offset = FIRST; offset < end(records); offset = next(records, offset), listed++) {
                ids.addLong(id(records, offset));
            }
        }
        return bucket % BUCKETS;
    }

    /**
     * Removes an extent.
     *
     * @param id the extent id; an unknown id is ignored.
     */
    public void remove(final long id) {
        for (int offset; (offset = find(id)) != 0; ) {
            removeAt(bucketOf(id), offset);
        }
    }

    private void removeAt(final int bucket, final int offset) {
        observer.onRecord(bucket, offset, -1);
        final int[] records = buckets[bucket];
        final int next = next(records, offset);
        System.arraycopy(records, next, records, offset, records[0] - next);
        resize(bucket, records[0] - (next - offset));
    }

    /** {@return the heap memory allocated for the extent records, including spare capacity, in bytes} */
    public long memoryBytes() {
        return Arrays.stream(buckets)
                .mapToLong(records -> (long) records.length * Integer.BYTES)
                .sum();
    }

    private int[] resize(final int bucket, final int length) {
        final int[] records = buckets[bucket];
        if (length > records.length || length < records.length / 4) {
            buckets[bucket] = Arrays.copyOf(records, length + length / 4);
        }
        buckets[bucket][0] = length;
        return buckets[bucket];
    }

    void observe(final Observer newObserver) {
        observer = newObserver;
    }

    /**
     * Marks an extent whose move to improve spread was refused or failed. {@code mark} identifies the topology version
     * at that time. It is cleared when the extent changes. An unknown id is ignored.
     */
    void mark(final long id, final char mark) {
        changeShape(id, MARK_MASK, mark << MARK_SHIFT);
    }

    /**
     * Marks an extent for which moving a replica to the node that uses its volume was refused, impossible or failed.
     * The mark is cleared when the extent changes.
     */
    void markLocalityRefused(final long id) {
        changeShape(id, LOCALITY_REFUSED, LOCALITY_REFUSED);
    }

    private void changeShape(final long id, final int mask, final int bits) {
        final int bucket = bucketOf(id);
        final int offset = find(id);
        if (offset != 0) {
            observer.onRecord(bucket, offset, -1);
            final int[] records = buckets[bucket];
            records[offset + SHAPE] = (records[offset + SHAPE] & ~mask) | bits;
            observer.onRecord(bucket, offset, 1);
        }
    }

    /** Returns a chunk's ordinal, a dense index that is assigned on first use and never changes. */
    int ordinal(final int chunkId) {
        final int cached = cachedOrdinals[chunkId & (cachedOrdinals.length - 1)];
        if (cached < chunkIds.size() && chunkIds.getInt(cached) == chunkId) {
            return cached;
        }
        if (ordinals.putIfAbsent(chunkId, chunkIds.size()) < 0) {
            chunkIds.addInt(chunkId);
        }
        if (cachedOrdinals.length < 2 * chunkIds.size()) {
            cachedOrdinals = new int[2 * cachedOrdinals.length];
        }
        cachedOrdinals[chunkId & (cachedOrdinals.length - 1)] = ordinals.get(chunkId);
        return ordinals.get(chunkId);
    }

    /** Returns a chunk's ordinal, or -1 if it has none. */
    int findOrdinal(final int chunkId) {
        return ordinals.get(chunkId);
    }

    int ordinals() {
        return chunkIds.size();
    }

    int chunkId(final int ordinal) {
        return chunkIds.getInt(ordinal);
    }

    static int bucketOf(final long id) {
        return (int) (((id >>> NEIGHBOUR_BITS) * 0x9E37_79B9_7F4A_7C15L)
                >>> (Long.SIZE - Integer.numberOfTrailingZeros(BUCKETS)));
    }

    /** Returns the offset of an extent's record in its bucket, or 0 if the extent is not in the index. */
    int find(final long id) {
        if (id > highestId) {
            return 0;
        }
        final int[] records = buckets[bucketOf(id)];
        for (int offset = FIRST; offset < records[0]; offset = next(records, offset)) {
            if (id(records, offset) == id) {
                return offset;
            }
        }
        return 0;
    }

    int[] records(final int bucket) {
        return buckets[bucket];
    }

    static int end(final int[] records) {
        return records[0];
    }

    static int next(final int[] records, final int offset) {
        return offset + SEGMENTS + width(records, offset) + (has(records, offset, ATTACHED) ? ATTACHMENT : 0);
    }

    static long id(final int[] records, final int offset) {
        return ((long) records[offset] << Integer.SIZE) | Integer.toUnsignedLong(records[offset + 1]);
    }

    static int width(final int[] records, final int offset) {
        return records[offset + SHAPE] & COUNT_MASK;
    }

    static int needed(final int[] records, final int offset) {
        return (records[offset + SHAPE] >>> COUNT_BITS) & COUNT_MASK;
    }

    static int tier(final int[] records, final int offset) {
        return (records[offset + SHAPE] >>> TIER_SHIFT) & 1;
    }

    static char markOf(final int[] records, final int offset) {
        return (char) (records[offset + SHAPE] >>> MARK_SHIFT);
    }

    /**
     * Returns the id of the node that uses the extent whose record starts at {@code offset} in {@code records}, or 0 if
     * none is set.
     */
    static int node(final int[] records, final int offset) {
        return has(records, offset, ATTACHED) ? records[next(records, offset) - ATTACHMENT] : 0;
    }

    /** Returns the id of the extent's preferred zone, or 0 if it has none. */
    static int zone(final int[] records, final int offset) {
        return has(records, offset, ATTACHED) ? records[next(records, offset) - 1] : 0;
    }

    static boolean mayFollow(final int[] records, final int offset) {
        return has(records, offset, MAY_FOLLOW);
    }

    static boolean isLocalityRefused(final int[] records, final int offset) {
        return has(records, offset, LOCALITY_REFUSED);
    }

    private static boolean has(final int[] records, final int offset, final int flag) {
        return (records[offset + SHAPE] & flag) != 0;
    }

    /**
     * Returns the chunk ordinal (a dense index, not the chunk id) of segment {@code index} of the extent record at
     * {@code offset}, or its bitwise complement if the segment is stale.
     */
    static int segment(final int[] records, final int offset, final int index) {
        return records[offset + SEGMENTS + index];
    }
}
