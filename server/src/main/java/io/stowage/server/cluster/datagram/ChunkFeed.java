package io.stowage.server.cluster.datagram;

import io.aeron.Aeron;
import io.stowage.engine.Engine;
import io.stowage.engine.state.FeatureLevel;
import io.stowage.server.cluster.config.ClusterMemberContext;
import io.stowage.server.cluster.members.MemberNameResolver;
import io.stowage.server.cluster.session.ClusterReplies;
import io.stowage.server.cluster.session.ClusterSessions;
import io.stowage.server.cluster.session.MemberSession;
import io.stowage.server.datagram.DatagramAdapter;
import io.stowage.server.datagram.RegistrationPacer;
import io.stowage.server.host.HostEntryFrames;
import io.stowage.server.ingress.JournalState;
import io.stowage.server.ingress.RequestSink;
import io.stowage.server.ingress.UnloggedKeepAlives;
import io.stowage.server.session.Authorisation;
import io.stowage.server.session.Secrets;
import java.net.InetAddress;
import java.util.concurrent.TimeUnit;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Forwards chunk datagrams from the leader's datagram listener to the replicated log. Keepalives that change nothing
 * are answered directly from the state. Other commands are appended in batches through the member's own client session,
 * because an Aeron Cluster service can only append messages that every member's service appends too. Confined to the
 * service thread.
 */
public final class ChunkFeed implements RequestSink, JournalState {
    private static final int MAX_BATCH_BYTES = 64 << 10;
    private static final int FRAME_LIMIT = 256;
    private static final long LIVE_CHUNKS_INTERVAL_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long KEEP_ALIVE_INTERVAL_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(5);
    private static final long RETRY_DELAY_NS = TimeUnit.MILLISECONDS.toNanos(100);

    private final ClusterMemberContext ctx;
    private final MemberNameResolver names;
    private final MemberDatagramListener listener;
    private final Aeron aeron;
    private final Engine engine;
    private final ClusterSessions sessions;
    private final ClusterReplies replies;
    private final DatagramAdapter adapter;
    private final FairTurn turn;
    private final UnloggedKeepAlives keepAlives;
    private final HostEntryFrames hostFrames = new HostEntryFrames();
    private final ChunkFrames batch;
    private final int maxFrameLength;
    private @Nullable MemberSession session;
    private long notBeforeNs;
    private long nextLiveChunksNs;
    private long nextKeepAliveNs;
    private boolean isServing;

    public ChunkFeed(
            final ClusterMemberContext ctx,
            final MemberNameResolver names,
            final MemberDatagramListener listener,
            final Aeron aeron,
            final Engine engine,
            final ClusterSessions sessions,
            final ClusterReplies replies) {
        final long clusterHigh = ctx.clusterId().getMostSignificantBits();
        final long clusterLow = ctx.clusterId().getLeastSignificantBits();
        final Authorisation authorisation =
                Authorisation.ofMember(ctx.sessions().operatorMayActForOthers());
        this.ctx = ctx;
        this.names = names;
        this.listener = listener;
        this.aeron = aeron;
        this.engine = engine;
        this.sessions = sessions;
        this.replies = replies;
        this.batch = new ChunkFrames(ctx.clusterId(), Secrets.senderOf(ctx.memberId()), capacity(ctx));
        this.maxFrameLength = maxFrameLength(ctx);
        this.keepAlives = new UnloggedKeepAlives(engine, replies, ctx.limits().chunks());
        final RegistrationPacer pacer = new RegistrationPacer(sessions::size, System::nanoTime);
        this.adapter = new DatagramAdapter(
                listener.link(), authorisation, clusterHigh, clusterLow, maxFrameLength, this, this, keepAlives, pacer);
        this.turn = new FairTurn(this::pollRequests, FRAME_LIMIT, System::nanoTime);
    }

    private static int capacity(final ClusterMemberContext ctx) {
        final int commandBytes = Math.min(ctx.maxCommandBytes(), ctx.log().maxMessageBytes());
        return Math.min(Math.min(MAX_BATCH_BYTES, commandBytes), MemberSession.maxMessageLength(ctx));
    }

    /** Returns the length in bytes of the longest chunk command that fits into a batch for the replicated log. */
    static int maxFrameLength(final ClusterMemberContext ctx) {
        return ChunkFrames.maxFrameLength(capacity(ctx));
    }

    /**
     * Returns whether the bit set of chunks that sent keepalives fits into one command, even with the configured
     * maximum number of chunks.
     */
    static boolean keepalivesFitInCommand(final ClusterMemberContext ctx) {
        return HostEntryFrames.chunksHeardLength(ctx.limits().chunks()) <= maxFrameLength(ctx);
    }

    /**
     * Stops serving and discards pending frames, when this member loses leadership. The chunks resend them to the next
     * leader.
     */
    public void onLeadershipLost() {
        stopServing();
        keepAlives.clear();
        batch.clear();
        closeSession();
    }

    /**
     * Stops the datagram listener, which outlives this object, from serving chunks, and drops its queued requests.
     * Otherwise it would issue session IDs that later leaders have superseded, and those chunks would be fenced.
     */
    public void stopServing() {
        isServing = false;
        listener.stopServing();
        listener.link().dropRequests();
    }

    /**
     * On the leader, reads chunk requests and forwards them to the log; returns the work count. No chunk is served
     * below feature level 2, whose logs have no such entries.
     */
    public int work(final long nowNs) {
        if (!replies.isLeading() || !listener.hasDemand()) {
            return 0;
        }
        int workCount = sendBatch(nowNs);
        isServing |= isOpen() && engine.level() >= FeatureLevel.V0_2;
        if (isServing) {
            listener.serve(sessions.newestId());
            // Add the keepalive bit set first: if other requests crowded it out, its chunks would be considered
            // unresponsive.
            if (nowNs - nextLiveChunksNs >= 0 && tryAddLiveChunks()) {
                nextLiveChunksNs = nowNs + LIVE_CHUNKS_INTERVAL_NS;
            }
            workCount += turn.take();
        }
        return workCount;
    }

    /** Call between log entries, so that a series of expensive ones does not hold up the keepalives. */
    public void workIfOverdue(final long nowNs) {
        if (isServing && turn.isOverdue(nowNs)) {
            work(nowNs);
            listener.link().wakeListeners(ctx.media().wakeups());
        }
    }

    /**
     * Adds the set of chunks whose keepalives were answered without being logged to the next batch for the log, and
     * clears the set. Returns false if it does not fit now, and true if it was added or is empty.
     */
    private boolean tryAddLiveChunks() {
        if (keepAlives.wordCount() > 0) {
            final int length = hostFrames.chunksHeard(keepAlives.liveChunks(), keepAlives.wordCount());
            if (!batch.hasSpace(length)) {
                return false;
            }
            batch.add(HostEntryFrames.HOST_SESSION, 0, hostFrames.buffer(), 0, length);
            keepAlives.clear();
        }
        return true;
    }

    /**
     * Returns the number of chunks' datagram sessions, or 0 while this member is not serving them, as on a follower.
     */
    public int sessionCount() {
        return isServing ? listener.link().sessionCount() : 0;
    }

    /** Returns the total number of datagrams dropped by the listener or by request validation. */
    public long droppedCount() {
        return adapter.droppedCount();
    }

    private boolean isOpen() {
        return session != null && session.state() == MemberSession.State.OPEN;
    }

    /**
     * Opens or maintains the member's client session to its own cluster, and tries to send the pending batch of chunk
     * commands through it. Returns 1 if a batch was sent, otherwise 0.
     */
    private int sendBatch(final long nowNs) {
        final MemberSession open = session;
        if (open == null) {
            if (nowNs - notBeforeNs >= 0) {
                openSession(nowNs);
            }
            return 0;
        }
        if (open.poll() == MemberSession.State.LOST) {
            closeSession();
            return 0;
        }
        if (!isOpen()) {
            ctx.media().wakeups().onControlActivity();
        }
        if (open.isLedByOtherThan(ctx.memberId())) {
            // The session can learn of a new leader before the service does.
            onLeadershipLost();
            return 0;
        }
        if (nowNs - nextKeepAliveNs >= 0) {
            nextKeepAliveNs = nowNs + KEEP_ALIVE_INTERVAL_NS;
            open.keepAlive();
        }
        return offerBatch(open) ? 1 : 0;
    }

    private boolean offerBatch(final MemberSession open) {
        if (batch.isEmpty() || !open.offer(batch.buffer(), batch.length())) {
            return false;
        }
        batch.clear();
        ctx.media().wakeups().driver().wake();
        return true;
    }

    /** Sends a batch that fills up at once, or it would end the turn. */
    private int pollRequests() {
        final int count = adapter.poll(FRAME_LIMIT);
        final boolean isBlocked = count < FRAME_LIMIT && !batch.hasSpace(maxFrameLength / 2);
        return isBlocked && session != null && offerBatch(session) ? count + adapter.poll(FRAME_LIMIT - count) : count;
    }

    private void openSession(final long nowNs) {
        notBeforeNs = nowNs + RETRY_DELAY_NS;
        final InetAddress own = names.address(ctx.memberId());
        if (own != null) {
            // This member leads. A follower's redirect would delay the chunks after a failover.
            final String ingress =
                    ctx.memberId() + "=" + ctx.members().member(ctx.memberId()).ingress();
            session = new MemberSession(ctx, own, ingress, aeron, TIMEOUT_NS, 0);
        }
    }

    private void closeSession() {
        CloseHelper.quietClose(session);
        session = null;
    }

    @Override
    public boolean canAccept(final int length) {
        // An oversized frame will never fit. Let it pass, so that validation refuses it.
        return length > maxFrameLength || batch.hasSpace(length);
    }

    @Override
    public void addCommand(final long sessionId, final DirectBuffer source, final int offset, final int length) {
        if (listener.serves(sessionId)) {
            batch.add(sessionId, adapter.sender(), source, offset, length);
        }
    }

    @Override
    public void addQuery(final long sessionId, final DirectBuffer source, final int offset, final int length) {
        engine.onQuery(sessionId, source, offset, length, replies);
    }

    /** Always returns true, because a member with a full disk stops instead of refusing commands. */
    @Override
    public boolean hasSpace() {
        return true;
    }

    @Override
    public long neededBytes() {
        return 0;
    }

    @Override
    public long freeBytes() {
        return 0;
    }

    @Override
    public long position() {
        return engine.position();
    }
}
