package io.stowage.client.space;

import io.stowage.client.space.internal.ItemizedRequest;
import io.stowage.client.space.internal.RepositionRequest;
import io.stowage.codecs.MoveGoal;
import io.stowage.codecs.Reason;
import io.stowage.codecs.RepositionKind;
import io.stowage.codecs.ReserveForRepositionReplyDecoder;
import io.stowage.codecs.ResultCode;
import java.util.Arrays;
import org.agrona.collections.IntHashSet;
import org.jspecify.annotations.Nullable;

/**
 * A request to rebuild or move one segment. It waits in a {@link RepositionQueue} until the server grants it, and then
 * gives the chunks to read from and write to.
 *
 * <pre>{@code
 * queue.add(Reposition.recover(spaceClass, lostChunk).replicas(3).redundancyLeft(1).sources(17, 42).attach(extent));
 * }</pre>
 */
public final class Reposition {
    private static final int[] NO_CHUNKS = {};

    /** The lifecycle state of a request to rebuild or move a segment. */
    enum State {
        /** Not in a queue, or ended. */
        IDLE,
        /** Queued, and not requested from the server yet. */
        WAITING,
        /** Requested from the server, and not answered yet. */
        ASKED,
        /** Refused for lack of a slot or for another reason, and waiting for a retry. */
        REFUSED,
        /** Granted by the server: the copy holds its reserved space and its slots (concurrency permits). */
        RUNNING
    }

    /**
     * The resource that a refused rebuild or move is waiting for. Heartbeats report the number of rebuilds that wait
     * for each.
     */
    enum Wait {
        NOTHING,
        SLOT,
        /** The segment waits for free space, a source, or anything else except a slot (a concurrency permit). */
        SPACE,
        /** The application has postponed the rebuild. */
        APPLICATION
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
    private boolean readsOriginal;
    private @Nullable Object attachment;

    State state = State.IDLE;
    Wait waitsFor = Wait.NOTHING;

    @Nullable
    Pick pick;

    /** The source chunk under which {@link ActiveRebuilds} counts this rebuild; 0 if it is not counted. */
    int countedAt;
    /** The queue's sort key; the lowest goes first. */
    long order;

    ResultCode refusal = ResultCode.OK;
    Reason reason = Reason.NONE;
    boolean hasWaitedForSlot;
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
     * Creates a request to rebuild a missing segment.
     *
     * @param spaceClass the {@link SpaceClass} number.
     * @param chunk the id of the chunk that held the segment.
     * @return a new request, by default for an extent of the standard size with 3 replicas.
     */
    public static Reposition recover(final int spaceClass, final int chunk) {
        return new Reposition(RepositionKind.RECOVER, spaceClass, chunk);
    }

    /**
     * Creates a request to rebuild a segment that is stale, or missing from a disk that still works. It is rebuilt on
     * the same chunk if that can accept it, and otherwise elsewhere.
     *
     * @param spaceClass the {@link SpaceClass} number.
     * @param chunk the id of the chunk that holds or held the segment.
     * @return a new request, by default for an extent of the standard size with 3 replicas.
     */
    public static Reposition renew(final int spaceClass, final int chunk) {
        // Pass the chunk as preferred, not as replaced: the replaced chunk is the server's last choice.
        final Reposition inPlace = new Reposition(RepositionKind.RECOVER, spaceClass, 0);
        inPlace.preferred = chunk;
        return inPlace;
    }

    /**
     * Creates a request to move a segment to another chunk. Moves have a lower priority than all rebuilds.
     *
     * @param spaceClass the {@link SpaceClass} number.
     * @param chunk the id of the chunk that holds the segment.
     * @return a new request, by default for an extent of the standard size with 3 replicas.
     */
    public static Reposition move(final int spaceClass, final int chunk) {
        return new Reposition(RepositionKind.MIGRATE, spaceClass, chunk);
    }

    /**
     * Marks this as a balance move requested by {@link ExtentListener#onMoves}. It has the lowest priority, and is
     * granted only towards a chunk that holds less data than the server's balance plan intends. If it is refused for
     * any reason except a lack of slots, it leaves the queue and {@link ExtentListener#onMoveRefused} is called.
     *
     * @return this reposition.
     * @throws IllegalStateException if this is not a {@link #move}, or is already queued.
     */
    public Reposition forBalance() {
        requireIdleMove("balance");
        isForBalance = true;
        return this;
    }

    /** {@return whether this move evens out chunk usage; see {@link #forBalance}} */
    public boolean isForBalance() {
        return isForBalance;
    }

    /**
     * Marks this as a move that must improve its extent's spread over failure domains. It has priority over locality
     * and balance moves. If it is refused for any
     * reason except a lack of slots, it leaves the queue and {@link ExtentListener#onMoveRefused} is called.
     *
     * @return this reposition.
     * @throws IllegalStateException if this is not a {@link #move}, or is already queued.
     */
    Reposition forSpread() {
        requireIdleMove("spread");
        isForSpread = true;
        return this;
    }

    /** {@return whether this move must spread its extent over more failure domains; see {@link #forSpread}} */
    public boolean isForSpread() {
        return isForSpread;
    }

    /**
     * Marks this as a move that must bring the replica to its {@link #localNode}. Its priority is below spread moves
     * and above balance moves. If it is refused for
     * any reason except a lack of slots, it leaves the queue and {@link ExtentListener#onMoveRefused} is called.
     *
     * @return this reposition.
     * @throws IllegalStateException if this is not a {@link #move}, or is already queued.
     */
    Reposition forLocality() {
        requireIdleMove("locality");
        isForLocality = true;
        return this;
    }

    /** {@return whether this move must bring a replica to the node that uses its volume; see {@link #forLocality}} */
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
     * Marks a rebuild whose copies keep failing, so that balancing does not wait for it.
     *
     * @param fails whether they keep failing; false by default.
     * @return this reposition.
     */
    public Reposition failsRepeatedly(final boolean fails) {
        failsRepeatedly = fails;
        return this;
    }

    /**
     * Sets whether a move reads the replica that it replaces, so that the server takes the source's slot on that chunk.
     *
     * @param reads false by default: the server chooses any replica.
     * @return this reposition.
     */
    public Reposition readsOriginal(final boolean reads) {
        readsOriginal = reads;
        return this;
    }

    /**
     * Specifies that the extent is replicated.
     *
     * @param count the number of replicas.
     * @return this reposition.
     */
    public Reposition replicas(final int count) {
        replicas = count;
        data = 0;
        parity = 0;
        return this;
    }

    /**
     * Specifies that the extent is erasure coded.
     *
     * @param dataShards the number of data shards, k.
     * @param parityShards the number of parity shards, m.
     * @return this reposition.
     */
    public Reposition erasureCode(final int dataShards, final int parityShards) {
        replicas = 0;
        data = dataShards;
        parity = parityShards;
        return this;
    }

    /**
     * Sets the nominal size of the segment.
     *
     * @param bytes the size, or 0 (the default) to derive it from the extent size and the erasure code, if any.
     * @return this reposition.
     */
    public Reposition segmentBytes(final long bytes) {
        segmentBytes = bytes;
        return this;
    }

    /**
     * Sets how many more segments the extent can lose and stay readable. Extents with less redundancy are served first.
     *
     * @param segments the remaining redundancy.
     * @return this reposition.
     */
    public Reposition redundancyLeft(final int segments) {
        redundancyLeft = Math.clamp(segments, 0, 254);
        return this;
    }

    /**
     * Sets the priority of the extent's volume, which orders extents with the same remaining redundancy.
     *
     * @param priority from 0 (the default and lowest) to 254.
     * @return this reposition.
     */
    public Reposition volumePriority(final int priority) {
        volumePriority = Math.clamp(priority, 0, 254);
        return this;
    }

    /**
     * Sets the extent's preferred zone, as given at its allocation. The queue drops a zone that no longer exists.
     *
     * @param zone the zone id, or 0 for none.
     * @return this reposition.
     */
    public Reposition preferZone(final int zone) {
        preferredZone = zone;
        return this;
    }

    /**
     * Sets the node where the extent's volume is attached. A replica on that node stays there unless its chunk is
     * nearly full. If the node has no replica, a rebuild or drain prefers it as destination. Ignored for erasure codes.
     *
     * @param node the node id, or 0 for none.
     * @return this reposition.
     */
    public Reposition localNode(final int node) {
        localNode = node;
        return this;
    }

    /**
     * Sets the chunks that hold the extent's other segments. Include unresponsive chunks; the server selects only live
     * ones for reading. If too few remain, also include LOST chunks, so that the rebuild resumes automatically if one
     * returns.
     *
     * @param chunks the chunk ids.
     * @return this reposition.
     */
    public Reposition sources(final int... chunks) {
        sources = chunks.clone();
        return this;
    }

    /**
     * Sets the chunks that must not be chosen as the destination.
     *
     * @param chunks the chunk ids.
     * @return this reposition.
     */
    public Reposition exclude(final int... chunks) {
        excluded = chunks.clone();
        return this;
    }

    /**
     * Attaches an application object, by which callbacks can identify the segment.
     *
     * @param object any object.
     * @return this reposition.
     */
    public Reposition attach(final Object object) {
        attachment = object;
        return this;
    }

    /** {@return the object passed to {@link #attach}, or null} */
    public @Nullable Object attachment() {
        return attachment;
    }

    /**
     * Returns the number that identifies this copy among the running ones. The server assigns it; if the server assigns
     * none, it is a negative local number. Persist it with the extent table, to pass it to
     * {@link ExtentProtocol#preloadReposition} after a restart.
     *
     * @return the number from the latest grant, even after that copy has ended; 0 if never granted.
     */
    public long number() {
        return number;
    }

    /**
     * {@return the space version under which the destination was last reserved, or 0 if this request was never granted}
     * Space reports with a higher version cover that reservation.
     */
    public long version() {
        return version;
    }

    /**
     * {@return the id of the chunk to write to, as last granted by the server, or 0 if this request was never granted}
     */
    public int destination() {
        return destination;
    }

    /**
     * Returns the chunks to read from: one for a replica, k to rebuild a shard, or the shard's own chunk to move it.
     *
     * @return the chunk ids, best first, as last granted by the server; empty if this request was never granted.
     */
    public int[] readFrom() {
        return Arrays.copyOf(ranked, Math.min(ranked.length, Math.max(1, data)));
    }

    /**
     * Returns the server's latest result for this rebuild or move since it was last added to the queue. A timeout or
     * the refusal of a whole batch does not change it.
     *
     * @return {@link ResultCode#NO_SLOT} or another refusal; {@link ResultCode#OK} if it was granted or has no result
     *     yet.
     */
    public ResultCode refusal() {
        return refusal;
    }

    /**
     * Returns the detailed reason for the {@link #refusal()}.
     *
     * @return the reason, such as {@link Reason#SOURCES_LOST} if the extent has lost its data; {@link Reason#NONE} if
     *     the server gave none, and after the application has ended or removed this reposition.
     */
    public Reason reason() {
        return reason;
    }

    /** {@return the segment's {@link SpaceClass} number} */
    public int spaceClass() {
        return spaceClass;
    }

    /**
     * {@return whether the server's latest result for this request is a refusal because no chunk has enough free space,
     * or none is in a separate failure domain from the other segments}
     */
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

    /**
     * Returns the priority class, with 0 first: rebuilds, then drains and the application's own moves, then spread,
     * locality and balance moves.
     */
    int rank() {
        return kind == RepositionKind.RECOVER ? 0 : isForBalance ? 4 : isForLocality ? 3 : isForSpread ? 2 : 1;
    }

    /**
     * Returns whether this is a balance, spread or locality move. Such a move is dropped if it is refused for anything
     * but a lack of concurrency permits; a picker chooses it again if it is still needed.
     */
    boolean isOptional() {
        return isForBalance || isForSpread || isForLocality;
    }

    /**
     * Returns whether this is a rebuild that has sources, is not marked as failing repeatedly, and whose latest result,
     * if any, is a grant or a refusal for lack of slots (concurrency permits). False for a move.
     */
    boolean canProgress() {
        return kind == RepositionKind.RECOVER
                && sources.length > 0
                && !failsRepeatedly
                && (refusal == ResultCode.OK || refusal == ResultCode.NO_SLOT);
    }

    long nominalBytes(final long extentBytes) {
        return segmentBytes != 0 ? segmentBytes : extentBytes / Math.max(1, data);
    }

    /**
     * Returns the number of slots (concurrency permits) that a rebuild needs, one for each chunk that it reads or
     * writes: 2 for a replica, and k + 1 for an erasure code with k data shards.
     */
    int slots() {
        return Math.max(1, data) + 1;
    }

    int volumePriority() {
        return volumePriority;
    }

    /**
     * Returns the ids of the chunks that may be read for this copy, without checking their health. For a rebuild, these
     * are the chunks of the other segments; for a moved replica, those and its own chunk; for a moved erasure-coded
     * shard, or with {@link #readsOriginal(boolean)}, only its own chunk.
     */
    int[] readable() {
        if (kind == RepositionKind.RECOVER) {
            return sources;
        }
        final int[] chunks = Arrays.copyOf(sources, data > 0 || readsOriginal ? 1 : sources.length + 1);
        chunks[chunks.length - 1] = replaced;
        return chunks;
    }

    /**
     * Returns whether the given ids include the chunk of one of the extent's other segments, or the chunk whose segment
     * this rebuild or move replaces.
     */
    boolean dependsOnAny(final IntHashSet chunks) {
        for (final int source : sources) {
            if (chunks.contains(source)) {
                return true;
            }
        }
        return chunks.contains(replaced);
    }

    /**
     * Marks this rebuild or move as running, and stores the granted copy number, size, destination and sources.
     * Advances the decoder to the end of {@code item}.
     */
    void granted(final long spaceVersion, final ReserveForRepositionReplyDecoder.ItemsDecoder item) {
        state = State.RUNNING;
        version = spaceVersion;
        number = item.reposition();
        destination = (int) item.destination();
        grantedBytes = item.segmentBytes();
        final ReserveForRepositionReplyDecoder.ItemsDecoder.RankedDecoder rankedSources = item.ranked();
        ranked = new int[rankedSources.count()];
        for (int i = 0; i < ranked.length; i++) {
            ranked[i] = (int) rankedSources.next().chunk();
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
        if (readsOriginal) {
            request.readsOriginal();
        }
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
