package io.stowage.client.space;

import io.stowage.codecs.MoveGoal;
import io.stowage.codecs.Reason;
import io.stowage.codecs.RepositionKind;
import io.stowage.codecs.ReserveForRepositionReplyDecoder;
import io.stowage.codecs.ResultCode;
import java.util.Arrays;
import org.agrona.collections.IntHashSet;
import org.jspecify.annotations.Nullable;

/**
 * A segment to be rebuilt or moved: what is known of it, and, once it may begin, where it is read and written. Waits its turn in a {@link RepositionQueue}.
 *
 * <pre>{@code
 * queue.add(Reposition.recover(spaceClass, lostChunk).replicas(3).redundancyLeft(1).sources(17, 42).attach(extent));
 * }</pre>
 */
public final class Reposition {
    private static final int[] NO_CHUNKS = {};

    /** Where a segment stands on its way. */
    enum State {
        /** Not in a queue, or ended. */
        IDLE,
        /** To be asked for in its turn. */
        WAITING,
        /** Asked for, and not answered yet. */
        ASKED,
        /** Refused: for want of a slot, or for another reason. */
        REFUSED,
        /** Granted: it holds space and slots. */
        RUNNING
    }

    /** What a segment that was refused waits for. */
    enum Wait {
        NOTHING,
        SLOT,
        /** Or a source, or whatever else the refusal names. */
        SPACE
    }

    private final RepositionKind kind;
    private final int spaceClass;
    private final int replaced;
    private int replicas = ItemizedRequest.REPLICAS;
    private int data;
    private int parity;
    private long segmentBytes;
    private int redundancyLeft;
    private int volumePriority;
    private int preferredZone;
    private int localNode;
    private int preferred;
    private int[] sources = NO_CHUNKS;
    private int[] excluded = NO_CHUNKS;
    private boolean isForBalance;
    private boolean isForSpread;
    private boolean isForLocality;
    private boolean failsRepeatedly;
    private @Nullable Object attachment;

    State state = State.IDLE;
    Wait waitsFor = Wait.NOTHING;

    @Nullable
    Pick pick;

    /** The source under which {@link ActiveRebuilds} counts it; 0: it does not. */
    int countedAt;
    /** By which the queue sorts: the lowest goes first. */
    long order;

    ResultCode refusal = ResultCode.OK;
    Reason reason = Reason.NONE;
    long number;
    long version;
    long grantedBytes;
    int destination;
    int[] ranked = NO_CHUNKS;

    private Reposition(final RepositionKind kind, final int spaceClass, final int replaced) {
        this.kind = kind;
        this.spaceClass = spaceClass;
        this.replaced = replaced;
    }

    /**
     * A segment that is missing.
     *
     * @param spaceClass number of {@link SpaceClass}.
     * @param chunk      that had it.
     * @return one of 3 replicas of the extent size, unless told otherwise.
     */
    public static Reposition recover(final int spaceClass, final int chunk) {
        return new Reposition(RepositionKind.RECOVER, spaceClass, chunk);
    }

    /**
     * A segment that is stale, or gone from a disk that still works. It is made anew in its place, where that chunk may take it; else elsewhere.
     *
     * @param spaceClass number of {@link SpaceClass}.
     * @param chunk      that has or had it.
     * @return one of 3 replicas of the extent size, unless told otherwise.
     */
    public static Reposition renew(final int spaceClass, final int chunk) {
        // The chunk that is named as replaced would be the server's last choice.
        final Reposition inPlace = new Reposition(RepositionKind.RECOVER, spaceClass, 0);
        inPlace.preferred = chunk;
        return inPlace;
    }

    /**
     * A segment that is to stand elsewhere. Goes behind all that are missing.
     *
     * @param spaceClass number of {@link SpaceClass}.
     * @param chunk      that has it.
     * @return one of 3 replicas of the extent size, unless told otherwise.
     */
    public static Reposition move(final int spaceClass, final int chunk) {
        return new Reposition(RepositionKind.MIGRATE, spaceClass, chunk);
    }

    /**
     * The move is one that {@link ExtentListener#onMoves} asked for. It goes behind all other moves, and only to a chunk that should gain. Refused for anything but a
     * slot, it leaves the queue: {@link ExtentListener#onMoveRefused}.
     *
     * @return this.
     * @throws IllegalStateException if it is no {@link #move}, or is in a queue.
     */
    public Reposition forBalance() {
        requireIdleMove("balance");
        isForBalance = true;
        return this;
    }

    /** {@return whether it is {@link #forBalance}} */
    public boolean isForBalance() {
        return isForBalance;
    }

    /**
     * The move has to improve the spread of its extent. It goes before those for balance. Refused for anything but a slot, it leaves the queue:
     * {@link ExtentListener#onMoveRefused}. Needs feature level 4; below it the server takes it for an ordinary move.
     *
     * @return this.
     * @throws IllegalStateException if it is no {@link #move}, or is in a queue.
     */
    public Reposition forSpread() {
        requireIdleMove("spread");
        isForSpread = true;
        return this;
    }

    /** {@return whether it is {@link #forSpread}} */
    public boolean isForSpread() {
        return isForSpread;
    }

    /**
     * The move has to bring the replica to its {@link #localNode}. It goes behind those for spread and before those for balance. Refused for anything but a
     * slot, it leaves the queue: {@link ExtentListener#onMoveRefused}. Needs feature level 4; below it the server takes it for an ordinary move.
     *
     * @return this.
     * @throws IllegalStateException if it is no {@link #move}, or is in a queue.
     */
    public Reposition forLocality() {
        requireIdleMove("locality");
        isForLocality = true;
        return this;
    }

    /** {@return whether it is {@link #forLocality}} */
    public boolean isForLocality() {
        return isForLocality;
    }

    private void requireIdleMove(final String goal) {
        if (kind != RepositionKind.MIGRATE || state != State.IDLE) {
            throw new IllegalStateException(
                    "only a Reposition.move can be marked for " + goal + ", and only before it is queued");
        }
    }

    /**
     * Marks a rebuild whose copies have failed again and again, so that balance does not wait for it.
     *
     * @param fails default: false.
     * @return this.
     */
    public Reposition failsRepeatedly(final boolean fails) {
        failsRepeatedly = fails;
        return this;
    }

    /**
     * The extent is replicated.
     *
     * @param count replicas of the extent.
     * @return this.
     */
    public Reposition replicas(final int count) {
        replicas = count;
        data = 0;
        parity = 0;
        return this;
    }

    /**
     * The extent is erasure coded.
     *
     * @param dataShards   k.
     * @param parityShards m.
     * @return this.
     */
    public Reposition erasureCode(final int dataShards, final int parityShards) {
        replicas = 0;
        data = dataShards;
        parity = parityShards;
        return this;
    }

    /**
     * Nominal size of the segment.
     *
     * @param bytes default 0: by extent size and resiliency.
     * @return this.
     */
    public Reposition segmentBytes(final long bytes) {
        segmentBytes = bytes;
        return this;
    }

    /**
     * How many segments the extent may still lose: the fewer, the earlier it goes.
     *
     * @param segments count.
     * @return this.
     */
    public Reposition redundancyLeft(final int segments) {
        redundancyLeft = Math.clamp(segments, 0, 254);
        return this;
    }

    /**
     * Among extents that may lose as many segments, those of the volumes that matter more go first.
     *
     * @param priority from 0, the default, to 254, the highest.
     * @return this.
     */
    public Reposition volumePriority(final int priority) {
        volumePriority = Math.clamp(priority, 0, 254);
        return this;
    }

    /**
     * The zone that the extent prefers.
     *
     * @param zone id; 0: none.
     * @return this.
     */
    public Reposition preferZone(final int zone) {
        preferredZone = zone;
        return this;
    }

    /**
     * The node where the extent's volume is attached. A replica there stays unless its chunk is nearly full, and a rebuild or a drain goes there if it has
     * none. Ignored for erasure codes. Not read below feature level 4.
     *
     * @param node id; 0: none.
     * @return this.
     */
    public Reposition localNode(final int node) {
        localNode = node;
        return this;
    }

    /**
     * All chunks with a segment of the extent, silent ones too: only those that keep alive are read. Where too few are left, name the LOST ones as well, and the segment goes
     * on by itself if one comes back.
     *
     * @param chunks ids.
     * @return this.
     */
    public Reposition sources(final int... chunks) {
        sources = chunks.clone();
        return this;
    }

    /**
     * Chunks not to be used as destination.
     *
     * @param chunks ids.
     * @return this.
     */
    public Reposition exclude(final int... chunks) {
        excluded = chunks.clone();
        return this;
    }

    /**
     * Keeps something of the application's own, to know the segment by.
     *
     * @param object anything.
     * @return this.
     */
    public Reposition attach(final Object object) {
        attachment = object;
        return this;
    }

    /**
     * What was attached.
     *
     * @return it, or null.
     */
    public @Nullable Object attachment() {
        return attachment;
    }

    /**
     * Number that no other one has while it runs: the server's, or below 0 where that gives none. Keep it with the tables: whoever restarts tells it to
     * {@link ExtentProtocol#preloadReposition}.
     *
     * @return 0 before it may begin.
     */
    public long number() {
        return number;
    }

    /**
     * Space version under which the destination was reserved.
     *
     * @return 0 before it may begin.
     */
    public long version() {
        return version;
    }

    /**
     * Chunk to write to.
     *
     * @return id; 0 before it may begin.
     */
    public int destination() {
        return destination;
    }

    /**
     * Chunks to read from, best first: one for a replica, k for an erasure code, and the chunk itself for a shard that is moved.
     *
     * @return ids.
     */
    public int[] readFrom() {
        return Arrays.copyOf(ranked, Math.min(ranked.length, Math.max(1, data)));
    }

    /**
     * Why it does not run yet.
     *
     * @return {@link ResultCode#NO_SLOT} or another refusal; {@link ResultCode#OK}: it was not refused.
     */
    public ResultCode refusal() {
        return refusal;
    }

    /**
     * What stands behind the {@link #refusal}.
     *
     * @return {@link Reason#SOURCES_LOST} where the extent has lost its data; {@link Reason#NONE} where the server does not tell.
     */
    public Reason reason() {
        return reason;
    }

    /** {@return number of {@link SpaceClass}} */
    public int spaceClass() {
        return spaceClass;
    }

    /** {@return whether it was last refused because no chunk has space for it, or is far enough from the other segments} */
    public boolean lacksDestination() {
        return refusal == ResultCode.NO_SPACE || refusal == ResultCode.NO_DOMAIN;
    }

    RepositionKind kind() {
        return kind;
    }

    int redundancyLeft() {
        return redundancyLeft;
    }

    boolean isAsUrgentAs(final Reposition other) {
        return rank() == other.rank() && redundancyLeft == other.redundancyLeft;
    }

    /** Rebuilds, then evacuations and the application's own moves, then spread, locality and balance. */
    int rank() {
        return kind == RepositionKind.RECOVER ? 0 : isForBalance ? 4 : isForLocality ? 3 : isForSpread ? 2 : 1;
    }

    /** Whether a refusal ends it: a picker finds it again if it is still wanted. */
    boolean isOptional() {
        return isForBalance || isForSpread || isForLocality;
    }

    /** Whether it is a rebuild that nothing but a lack of slots holds up. */
    boolean canProgress() {
        return kind == RepositionKind.RECOVER
                && sources.length > 0
                && !failsRepeatedly
                && (refusal == ResultCode.OK || refusal == ResultCode.NO_SLOT);
    }

    long nominalBytes(final long extentBytes) {
        return segmentBytes != 0 ? segmentBytes : extentBytes / Math.max(1, data);
    }

    /** One at each chunk that is read, and one where it is written. */
    int slots() {
        return Math.max(1, data) + 1;
    }

    int volumePriority() {
        return volumePriority;
    }

    /** The chunks that may be read. A segment that is moved can be read where it stands; a shard is read nowhere else while its chunk lives. */
    int[] readable() {
        if (kind == RepositionKind.RECOVER) {
            return sources;
        }
        final int[] chunks = Arrays.copyOf(sources, data > 0 ? 1 : sources.length + 1);
        chunks[chunks.length - 1] = replaced;
        return chunks;
    }

    /** Whether the state of one of these chunks matters to it. */
    boolean dependsOnAny(final IntHashSet chunks) {
        for (final int source : sources) {
            if (chunks.contains(source)) {
                return true;
            }
        }
        return chunks.contains(replaced);
    }

    /** Takes over where it may run; reads the whole item. */
    void granted(final long spaceVersion, final ReserveForRepositionReplyDecoder.ItemsDecoder item) {
        state = State.RUNNING;
        version = spaceVersion;
        number = item.reposition();
        destination = (int) item.destination();
        grantedBytes = item.segmentBytes();
        final ReserveForRepositionReplyDecoder.ItemsDecoder.RankedDecoder sourcesThere = item.ranked();
        ranked = new int[sourcesThere.count()];
        for (int i = 0; i < ranked.length; i++) {
            ranked[i] = (int) sourcesThere.next().chunk();
        }
    }

    void writeTo(final RepositionRequest request) {
        request.item(spaceClass, replaced)
                .segmentBytes(segmentBytes)
                .redundancyLeft(redundancyLeft)
                .volumePriority(volumePriority)
                .prefer(preferred)
                .preferZone(preferredZone)
                .localNode(localNode);
        if (isForBalance) {
            request.forBalance();
        }
        if (isForSpread || isForLocality) {
            request.goal(isForLocality ? MoveGoal.LOCALITY : MoveGoal.SPREAD);
        }
        if (data > 0) {
            request.erasureCode(data, parity);
        } else {
            request.replicas(replicas);
        }
        for (final int source : sources) {
            request.source(source);
        }
        for (final int chunk : excluded) {
            request.exclude(chunk);
        }
    }
}
