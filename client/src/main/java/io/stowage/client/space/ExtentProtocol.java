package io.stowage.client.space;

import io.stowage.client.ExtentManagerClient;
import io.stowage.codecs.CommandKind;
import java.util.function.IntPredicate;

/**
 * The less common operations of an {@link ExtentManagerClient}, obtained from {@link ExtentManagerClient#protocol()}.
 * Not thread-safe.
 */
public interface ExtentProtocol {
    /**
     * Ends a copy that is identified by its number, and releases its slots. On success, the destination becomes a
     * stored segment in the ledger; remove the replaced segment separately with {@link ExtentManagerClient#removeSegments}.
     *
     * @param number the {@link Reposition#number() number} of a running copy.
     * @param succeeded whether the destination now holds the segment.
     * @throws IllegalArgumentException if no copy with that number is running; nothing is changed.
     */
    void endReposition(long number, boolean succeeded);

    /**
     * Declares a copy that is still running after a restart of the extent manager, so that it keeps its slots
     * (concurrency permits). Call it before the first session, and also {@link ExtentLedger#preload preload} its
     * destination into the ledger.
     *
     * @param number the copy's {@link Reposition#number()} from before the restart.
     * @param chunk the id of the destination chunk.
     * @param spaceClass the {@link SpaceClass} number.
     * @param segmentBytes the nominal size of the segment.
     */
    void preloadReposition(long number, int chunk, int spaceClass, long segmentBytes);

    /**
     * Enables automatic balancing: the client chooses segments to fulfil the server's balance plan, and adds them to
     * the {@link ExtentManagerClient#repositions() queue}. {@link ExtentListener#onReposition} is called for each move that may start.
     *
     * @param segments access to the application's extent table.
     * @throws IllegalStateException if balancing was already enabled.
     */
    void balance(MovableSegments segments);

    /**
     * Enables spread reports, which count how many failures the application's extents survive and answer the server's
     * checks of whether nodes may stop. With {@link #balance}, poor spread is also repaired.
     *
     * <p>A stop check's approval stays valid only if no counted segment is replaced by one on a chunk that
     * {@link #isInMaintenance is in maintenance}. Therefore, end a copy to such a chunk as failed if it would replace a
     * current, reachable segment; this applies to a move, and to a rebuild whose original chunk has returned. Also
     * abandon a {@link ReserveAction#DEFER deferred} allocation on such a chunk, unless its extent is already in the
     * index.
     *
     * @param extents an index that the application keeps in sync with its extent table; not shared with another
     *     protocol.
     * @param isVerified tests, by chunk id, whether a disk is known to hold all segments that the table expects there.
     *     After a chunk restarts, that must be checked again; see {@link #chunkListing}.
     * @throws IllegalStateException if spread reports were already enabled.
     */
    void reportSpread(ExtentIndex extents, IntPredicate isVerified);

    /**
     * Returns whether a chunk's node is in maintenance, and may therefore be about to stop. Moving a segment there
     * could invalidate the result of a stop check.
     *
     * @param chunk the chunk id.
     * @return whether its node is in maintenance; always false without {@link #reportSpread}.
     */
    boolean isInMaintenance(int chunk);

    /** {@return the listing of all chunks, to subscribe to} */
    ChunkListing chunkListing();

    /**
     * Sets whether this extent manager takes part in balancing; the flag is sent with every heartbeat. Use it if the
     * application chooses segments itself in {@link ExtentListener#onMoves}, or to suspend {@link #balance}.
     *
     * @param takes whether to accept move requests; false by default. Setting it to false cancels earlier requests at
     *     the next heartbeat.
     */
    void takeMoves(boolean takes);

    /**
     * Declares moves between tiers that were started before a restart and are still running, so that they count against
     * the concurrency quota. Call it before the first session.
     *
     * @param kind {@link CommandKind#SINK} or {@link CommandKind#ELEVATE}.
     * @param chunk the id of the chunk that serves the extents' I/O (their lease owner).
     * @param commands the number of running operations.
     */
    void preloadCommands(CommandKind kind, int chunk, int commands);

    /** {@return whether a space report is scheduled or in progress} */
    boolean isReporting();

    /**
     * {@return the number of reservation and release requests that await a reply, or the application's deferred
     * decision about it}
     */
    int requestsInFlight();

    /** {@return the cluster's extent size in bytes, or 0 before the first registration} */
    long extentBytes();

    /** {@return the unit in which thin segments consume space, in bytes, or 0 before the first registration} */
    long thinBlockBytes();
}
