package io.stowage.client;

import io.stowage.client.frame.FrameHandler;
import io.stowage.client.frame.OfferCode;
import io.stowage.client.internal.session.OpenSession;
import io.stowage.client.internal.session.SessionLink;
import io.stowage.client.internal.settings.Deadline;
import io.stowage.client.space.ExtentLedger;
import io.stowage.client.space.ExtentListener;
import io.stowage.client.space.ExtentProtocol;
import io.stowage.client.space.ExtentSettings;
import io.stowage.client.space.ExtentState;
import io.stowage.client.space.Reposition;
import io.stowage.client.space.RepositionQueue;
import io.stowage.client.space.ReserveRequest;
import io.stowage.client.space.internal.ManagerProtocol;
import io.stowage.client.space.internal.Safeguards;
import io.stowage.codecs.CommandKind;
import io.stowage.codecs.Purpose;
import io.stowage.codecs.Role;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.Agent;
import org.agrona.concurrent.NanoClock;
import org.jspecify.annotations.Nullable;

/**
 * The low-level client for an extent manager. It reserves and releases space, maintains the ledger (its segment and
 * byte totals for each chunk), sends space reports, and reconnects automatically. Most applications should use
 * {@link io.stowage.client.keeper.ExtentKeeper}, which adds repair and cleanup on top of this class.
 *
 * <p>Call {@link #poll()} in a duty cycle, or run the client with an {@code AgentInvoker} or {@code AgentRunner}. A
 * request returns a positive correlation id, or a negative {@link OfferCode} if nothing was sent. Requests never block,
 * do not throw on back pressure, and do not allocate in the steady state. {@link #poll()} delivers their results to the
 * {@link ExtentListener}. Not thread-safe.
 *
 * <p>When a session is lost, all requests in flight end with an unknown outcome. After a leader change, reservations
 * are resent instead, and the next report releases whatever their first attempts reserved.
 *
 * <p>A segment is identified by its chunk, space class and size, and by the space version of the request that reserved
 * it. Once {@link ExtentListener#onReported} has been called with a higher version, 0 may be passed instead, so the
 * application needs to remember versions only for new segments. Use 0 for preloaded segments.
 */
public final class ExtentManagerClient implements Agent, AutoCloseable {
    private final SessionLink link;
    private final NanoClock clock;
    private final ExtentListener listener;
    private final ManagerProtocol protocol;
    private final FrameHandler frameHandler = this::onFrame;
    private final ReserveRequest single = new ReserveRequest();
    private final int[] oneChunk = new int[1];

    private ExtentManagerClient(
            final Context context, final SessionContext session, final @Nullable Deadline deadline) {
        clock = session.nanoClock();
        link = new SessionLink(session.resources(), session.settings().newIdentity(), new LinkListener(), deadline);
        listener = context.listener();
        protocol = ManagerProtocol.create(context.settings, context.ledger(), link.identity(), listener);
        protocol.safeguards(context.safeguards);
    }

    /**
     * Connects and blocks until the client accepts requests. Waits with the idle strategy of the session's context.
     *
     * @param context a context that has not been used before.
     * @return a client that is ready.
     * @throws StowageException if the connection is refused or times out; the message gives the cause and the remedy.
     */
    public static ExtentManagerClient connect(final Context context) {
        final ExtentManagerClient client =
                open(context, Deadline.after(context.session.settings(), context.session.connectTimeoutNs()));
        try {
            client.link.await(client::poll, client::isReady, client.protocol::refusal);
        } catch (final RuntimeException failure) {
            client.close();
            throw failure;
        }
        return client;
    }

    /**
     * Starts connecting without blocking. Call {@link #poll()} until {@link #isReady()} returns true; the client
     * retries automatically.
     *
     * @param context a context that has not been used before.
     * @return a client that is not ready yet.
     * @throws StowageException if the context is not valid.
     */
    public static ExtentManagerClient asyncConnect(final Context context) {
        return open(context, null);
    }

    private static ExtentManagerClient open(final Context context, final @Nullable Deadline deadline) {
        final SessionContext session = context.session.role(Role.EXTENT_MANAGER);
        if (context.settings.maxItemsPerRequest() > ExtentSettings.MAX_ITEMS_PER_REQUEST_DEFAULT) {
            session.resources().aeron().expectLongCommands();
        }
        session.resources().conclude(deadline);
        try {
            return new ExtentManagerClient(context, session, deadline);
        } catch (final RuntimeException invalid) {
            session.close();
            throw invalid;
        }
    }

    /**
     * Runs one step of the duty cycle: maintains the session, delivers replies, checks timeouts, and sends heartbeats,
     * deltas and space reports.
     *
     * @return the amount of work done; 0 if idle.
     */
    public int poll() {
        final int work = link.poll(frameHandler);
        return work + protocol.poll(clock.nanoTime());
    }

    @Override
    public int doWork() {
        return poll();
    }

    @Override
    public String roleName() {
        return "stowage-em-" + link.identity().sender();
    }

    @Override
    public void onClose() {
        close();
    }

    /**
     * Requests chunks and space for identical replicated extents in the default pool.
     *
     * @param spaceClass the {@link io.stowage.client.space.SpaceClass} number.
     * @param purpose what the space is for.
     * @param replicas the number of replicas per extent.
     * @param extents the number of extents.
     * @param segmentBytes the nominal size of a segment, or 0 for the cluster's extent size.
     * @return the correlation id, or a negative {@link OfferCode}.
     * @apiNote Prefer {@link io.stowage.client.keeper.ExtentKeeper#allocate}, which also retries, saves and
     *     repairs the extent.
     */
    public long reserveForAllocation(
            final int spaceClass,
            final Purpose purpose,
            final int replicas,
            final int extents,
            final long segmentBytes) {
        single.clear().item(spaceClass, purpose, extents).replicas(replicas).segmentBytes(segmentBytes);
        return reserveForAllocation(single);
    }

    /**
     * Requests chunks and space for all items of a request in one round trip.
     *
     * @param request the request; it is not modified and may be sent again.
     * @return the correlation id, or a negative {@link OfferCode}.
     * @apiNote Prefer {@link io.stowage.client.keeper.ExtentKeeper#allocate}, unless your program must not allocate
     *     objects.
     */
    public long reserveForAllocation(final ReserveRequest request) {
        return link.isClosed() ? OfferCode.CLOSED : protocol.reserve(request, clock.nanoTime());
    }

    /**
     * Releases one reserved segment that is in the ledger but was never written. The arguments must match the
     * reservation.
     *
     * @param version the space version of the request that reserved it.
     * @param spaceClass the {@link io.stowage.client.space.SpaceClass} number.
     * @param segmentBytes the nominal size of the segment.
     * @param chunk the chunk id.
     * @return the correlation id, or a negative {@link OfferCode}.
     */
    public long freeForAllocation(final long version, final int spaceClass, final long segmentBytes, final int chunk) {
        oneChunk[0] = chunk;
        return freeForAllocation(version, spaceClass, segmentBytes, oneChunk, 0, 1);
    }

    /**
     * Releases reserved segments that are in the ledger but were never written.
     *
     * @param version the space version of the request that reserved them.
     * @param spaceClass the {@link io.stowage.client.space.SpaceClass} number.
     * @param segmentBytes the nominal size of each segment.
     * @param chunks the chunk id of each segment.
     * @param from the first index to read in {@code chunks}.
     * @param count the number of segments.
     * @return the correlation id, or a negative {@link OfferCode}. After {@link OfferCode#VERSION_ENDED}, call
     *     {@link #removeSegments} instead.
     */
    public long freeForAllocation(
            final long version,
            final int spaceClass,
            final long segmentBytes,
            final int[] chunks,
            final int from,
            final int count) {
        return link.isClosed()
                ? OfferCode.CLOSED
                : protocol.free(version, spaceClass, segmentBytes, chunks, from, count, clock.nanoTime());
    }

    /**
     * Adds one reserved segment or copy destination to the ledger, for a reply that the listener deferred (kept open to
     * decide later). Call it when the application stores that location in its extent table.
     *
     * @param correlationId the id of the request whose reply the listener deferred.
     * @param spaceClass the {@link io.stowage.client.space.SpaceClass} number.
     * @param segmentBytes the nominal size of the segment.
     * @param chunk the chunk id.
     * @return false if no such reply is deferred; the location must then not be used.
     */
    public boolean commit(final long correlationId, final int spaceClass, final long segmentBytes, final int chunk) {
        return protocol.commit(correlationId, spaceClass, segmentBytes, chunk);
    }

    /**
     * Releases reserved segments or copy destinations that the application will not use, for a reply that the listener
     * deferred (kept open to decide later).
     *
     * @param correlationId the id of the request whose reply the listener deferred.
     * @param spaceClass the {@link io.stowage.client.space.SpaceClass} number.
     * @param segmentBytes the nominal size of each segment.
     * @param chunks the chunk id of each segment.
     * @param from the first index to read in {@code chunks}.
     * @param count the number of segments.
     * @return false if no such reply is deferred.
     */
    public boolean abandon(
            final long correlationId,
            final int spaceClass,
            final long segmentBytes,
            final int[] chunks,
            final int from,
            final int count) {
        return protocol.abandon(correlationId, spaceClass, segmentBytes, chunks, from, count, clock.nanoTime());
    }

    /**
     * Finishes a reservation reply that the listener deferred (kept open to decide later). Call it after each of its
     * locations has been committed or abandoned.
     *
     * @param correlationId the id of the request whose reply the listener deferred.
     * @return false if no such reply is deferred.
     */
    public boolean settle(final long correlationId) {
        return protocol.settle(correlationId);
    }

    /**
     * Subtracts segments that the application has deleted from this extent manager's totals for a chunk. The change
     * reaches the server in a delta or in the next space report.
     *
     * @param version the space version of the request that reserved them. For segments that a report already covers, 0
     *     or any version below that of the last report.
     * @param chunk the chunk id.
     * @param spaceClass the {@link io.stowage.client.space.SpaceClass} number.
     * @param segments the number of segments.
     * @param segmentBytes the nominal size of each segment.
     * @throws IllegalArgumentException if the ledger holds fewer such segments; nothing is changed.
     * @throws IllegalStateException if the version was never in use; nothing is changed.
     */
    public void removeSegments(
            final long version, final int chunk, final int spaceClass, final long segments, final long segmentBytes) {
        protocol.removeSegments(version, chunk, spaceClass, segments, segmentBytes);
    }

    /**
     * Moves segments from a thick space class to the matching thin one in this extent manager's totals, after the
     * application has made them thin. Their tier and priority do not change.
     *
     * @param version the space version of the request that reserved them. For segments that a report already covers, 0
     *     or any version below that of the last report.
     * @param chunk the chunk id.
     * @param spaceClass the number of their previous, thick {@link io.stowage.client.space.SpaceClass}.
     * @param segments the number of segments.
     * @param segmentBytes the nominal size of each segment.
     * @throws IllegalArgumentException if the ledger holds fewer such segments, or the class is not thick; nothing is
     *     changed.
     * @throws IllegalStateException if the version was never in use; nothing is changed.
     */
    public void makeThin(
            final long version, final int chunk, final int spaceClass, final long segments, final long segmentBytes) {
        protocol.makeThin(version, chunk, spaceClass, segments, segmentBytes);
    }

    /**
     * Returns the queue of segments that are waiting to be rebuilt or moved. {@link ExtentListener#onReposition} is
     * called for each copy that may start.
     *
     * @return this client's queue.
     */
    public RepositionQueue repositions() {
        return protocol.repositions();
    }

    /**
     * Ends a copy that was started through the {@link #repositions() queue}, and releases its slots (the permits that
     * limit concurrent copies on a chunk).
     *
     * @param reposition the copy that has ended.
     * @param succeeded whether the destination now holds the segment.
     */
    public void endReposition(final Reposition reposition, final boolean succeeded) {
        protocol.endReposition(reposition, succeeded);
    }

    /**
     * Tries to acquire a slot (a concurrency permit) for moving data down to the CAPACITY tier (sink) or up to the
     * PERFORMANCE tier (elevate). Persist the operation before you start it, so that you can pass it to
     * {@link ExtentProtocol#preloadCommands} after a restart.
     *
     * @param kind {@link CommandKind#SINK} or {@link CommandKind#ELEVATE}.
     * @param chunk the id of the extent's lease owner; any value for an elevate.
     * @return true if the operation may start, false if it must wait.
     */
    public boolean tryAcquireSlot(final CommandKind kind, final int chunk) {
        return protocol.tryAcquireSlot(kind, chunk);
    }

    /**
     * Releases a slot (a permit for one move between tiers) acquired with {@link #tryAcquireSlot}, after its operation
     * has ended.
     *
     * @param kind the kind with which the slot was acquired.
     * @param chunk the chunk id with which the slot was acquired.
     */
    public void releaseSlot(final CommandKind kind, final int chunk) {
        protocol.releaseSlot(kind, chunk);
    }

    /**
     * Sets the number of moves between tiers that are waiting for a slot (a concurrency permit). Call it whenever that
     * number changes; {@link ExtentListener#onSlots} is called when slots become available.
     *
     * @param kind {@link CommandKind#SINK} or {@link CommandKind#ELEVATE}.
     * @param chunk the id of the chunk that serves the extents' I/O (their lease owner).
     * @param commands the number of operations that could start immediately.
     */
    public void wantSlots(final CommandKind kind, final int chunk, final int commands) {
        protocol.wantSlots(kind, chunk, commands);
    }

    /**
     * Queries which of an extent's chunks should own its lease, that is, serve its I/O. The result goes to
     * {@link ExtentListener#onLeaseOwners}.
     *
     * @param chunks the ids of the chunks that hold the extent's segments.
     * @return the correlation id, or a negative {@link OfferCode}.
     */
    public long findLeaseOwners(final int... chunks) {
        return protocol.findLeaseOwners(chunks);
    }

    /**
     * Sets whether any extent is missing a segment. The flag is sent with every heartbeat, and immediately when it
     * changes. Rebuilds in the {@link #repositions() queue} are reported automatically.
     *
     * @param needed true while any extent is missing a segment.
     */
    public void needsRecover(final boolean needed) {
        protocol.needsRecover(needed);
    }

    /**
     * Schedules a space report (this extent manager's segment and byte totals for each chunk) to be sent as soon as
     * possible.
     */
    public void reportSpace() {
        protocol.reportSpace();
    }

    /**
     * Returns whether the client currently accepts requests.
     *
     * @return true in state {@link ExtentState#READY}.
     */
    public boolean isReady() {
        return protocol.state() == ExtentState.READY;
    }

    /** {@return whether {@link #close()} has been called} */
    public boolean isClosed() {
        return link.isClosed();
    }

    /** {@return the state of this client} */
    public ExtentState state() {
        return protocol.state();
    }

    /**
     * Returns the ledger (the segment and byte totals for each chunk), for inspection or for calling
     * {@link ExtentLedger#preload} before the first poll.
     *
     * @return the ledger set in the context, or the one that the client created.
     */
    public ExtentLedger ledger() {
        return protocol.ledger();
    }

    /** {@return the less common operations of this client} */
    public ExtentProtocol protocol() {
        return protocol;
    }

    /**
     * Closes the session. Requests in flight end with an unknown outcome. A shared Aeron client stays open. Idempotent.
     */
    @Override
    public void close() {
        if (!link.isClosed()) {
            link.close();
            protocol.onDisconnected();
        }
    }

    private boolean onFrame(final DirectBuffer frame, final int offset, final int length) {
        return protocol.onFrame(frame, offset, length, clock.nanoTime());
    }

    private final class LinkListener implements SessionLink.Listener {
        @Override
        public void onOpen(final OpenSession session) {
            protocol.onConnected(session);
        }

        @Override
        public void onLost(final String text) {
            protocol.onDisconnected();
            link.errorHandler().onError(new StowageException("session lost: " + text));
        }

        @Override
        public void onLeaderChange(final OpenSession session) {
            listener.onLeaderChange(session.leaderMember());
            protocol.onLeaderChange(session, clock.nanoTime());
        }

        @Override
        public void onConnectFailed(final StowageException reason, final boolean isFinal) {
            if (!link.isAwaited()) {
                link.errorHandler().onError(reason);
            }
            if (isFinal) {
                protocol.stop(reason.result(), reason.reason());
            }
        }
    }

    /** Configuration of an {@link ExtentManagerClient}, with fluent setters. Use each context for one client only. */
    public static final class Context {
        private SessionContext session = new SessionContext();
        private ExtentSettings settings = new ExtentSettings();
        private int expectedRows = 4096;
        private @Nullable ExtentLedger ledger;
        private @Nullable ExtentListener listener;
        private Safeguards safeguards = Safeguards.MISSING;

        /** Creates a context with default settings. A listener must be set before use; also see {@link #withoutTableIdentity}. */
        public Context() {}

        /**
         * Sets the connection settings. The client sets the role itself.
         *
         * @param context the settings, including the extent manager's sender id and incarnation.
         * @return this context.
         */
        public Context session(final SessionContext context) {
            session = context;
            return this;
        }

        /**
         * Sets the intervals, timeouts and size limits.
         *
         * @param values the settings; a new {@link ExtentSettings} by default.
         * @return this context.
         */
        public Context settings(final ExtentSettings values) {
            settings = values;
            return this;
        }

        /**
         * Sets the initial capacity of the ledger, which has one row for each chunk and space class in use.
         *
         * @param rows the number of rows; 4,096 by default.
         * @return this context.
         */
        public Context expectedRows(final int rows) {
            expectedRows = rows;
            return this;
        }

        /**
         * Sets a ledger that is preloaded with the application's existing segments. By default the client creates an
         * empty one.
         *
         * @param preloaded a ledger that has not been started.
         * @return this context.
         */
        public Context ledger(final ExtentLedger preloaded) {
            ledger = preloaded;
            return this;
        }

        /**
         * Sets the listener for replies and events. Required.
         *
         * @param value the listener, which is called from {@link ExtentManagerClient#poll()}.
         * @return this context.
         */
        public Context listener(final ExtentListener value) {
            listener = value;
            return this;
        }

        /**
         * Declares that the extent manager deliberately has no table identity and no fencing. This client provides
         * neither, so the server refuses a new extent manager without this call. An old or empty table can then make
         * disks with data look empty, and a replaced process can overwrite newer data.
         * {@link io.stowage.client.keeper.ExtentKeeper} has both protections.
         *
         * @return this context.
         */
        public Context withoutTableIdentity() {
            safeguards = Safeguards.WAIVED;
            return this;
        }

        void safeguards(final Safeguards stated) {
            safeguards = stated;
        }

        private ExtentLedger ledger() {
            final ExtentLedger value = ledger;
            return value == null ? new ExtentLedger(expectedRows) : value;
        }

        private ExtentListener listener() {
            final ExtentListener value = listener;
            if (value == null) {
                throw new StowageException("the context has no listener; call listener(...) to receive the replies");
            }
            return value;
        }
    }
}
