package io.stowage.server.cluster.datagram;

import io.aeron.Aeron;
import io.stowage.engine.Engine;
import io.stowage.engine.state.RulesLevel;
import io.stowage.server.cluster.ClusterMemberContext;
import io.stowage.server.cluster.members.MemberNames;
import io.stowage.server.cluster.session.ClusterReplies;
import io.stowage.server.cluster.session.ClusterSessions;
import io.stowage.server.cluster.session.MemberSession;
import io.stowage.server.datagram.DatagramAdapter;
import io.stowage.server.host.HostEntryFrames;
import io.stowage.server.ingress.JournalState;
import io.stowage.server.ingress.QuietRequests;
import io.stowage.server.ingress.RequestSink;
import io.stowage.server.session.Authorisation;
import io.stowage.server.session.Secrets;
import java.net.InetAddress;
import java.util.concurrent.TimeUnit;
import org.agrona.CloseHelper;
import org.agrona.DirectBuffer;
import org.jspecify.annotations.Nullable;

/**
 * What chunks say in datagrams, between the leader's door and the log. The leader answers keepalives that change nothing from its state, and puts everything else
 * into the log, many frames at a time, by a session of its own: a service of Aeron Cluster can put nothing there that the others would not put there too. All
 * members take the frames out again alike. Belongs to the service's thread.
 */
public final class ChunkFeed implements RequestSink, JournalState {
    private static final int MAX_BATCH_BYTES = 64 << 10;
    private static final int FRAME_LIMIT = 256;
    private static final long HEARD_INTERVAL_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long KEEP_ALIVE_INTERVAL_NS = TimeUnit.SECONDS.toNanos(1);
    private static final long TIMEOUT_NS = TimeUnit.SECONDS.toNanos(5);
    private static final long RETRY_DELAY_NS = TimeUnit.MILLISECONDS.toNanos(100);

    private final ClusterMemberContext ctx;
    private final MemberNames names;
    private final MemberDoor door;
    private final Aeron aeron;
    private final Engine engine;
    private final ClusterSessions sessions;
    private final ClusterReplies replies;
    private final DatagramAdapter adapter;
    private final QuietRequests quiet;
    private final HostEntryFrames hostFrames = new HostEntryFrames();
    private final ChunkFrames batch;
    private final int maxFrameLength;
    private @Nullable MemberSession session;
    private long notBeforeNs;
    private long nextHeardNs;
    private long nextKeepAliveNs;
    private boolean isServing;

    public ChunkFeed(
            final ClusterMemberContext ctx,
            final MemberNames names,
            final MemberDoor door,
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
        this.door = door;
        this.aeron = aeron;
        this.engine = engine;
        this.sessions = sessions;
        this.replies = replies;
        this.batch = new ChunkFrames(ctx.clusterId(), Secrets.senderOf(ctx.memberId()), capacity(ctx));
        this.maxFrameLength = maxFrameLength(ctx);
        this.quiet = new QuietRequests(engine, replies, ctx.limits().chunks());
        this.adapter = new DatagramAdapter(
                door.link(), authorisation, clusterHigh, clusterLow, maxFrameLength, this, this, quiet);
    }

    private static int capacity(final ClusterMemberContext ctx) {
        return Math.min(Math.min(MAX_BATCH_BYTES, ctx.maxCommandBytes()), MemberSession.maxMessageLength(ctx));
    }

    /** Longest frame of a chunk, bytes. */
    static int maxFrameLength(final ClusterMemberContext ctx) {
        return ChunkFrames.maxFrameLength(capacity(ctx));
    }

    /** Whether one command can tell that all chunks were heard. */
    static boolean canTellOfAll(final ClusterMemberContext ctx) {
        return HostEntryFrames.chunksHeardLength(ctx.limits().chunks()) <= maxFrameLength(ctx);
    }

    /** This member leads no longer: what is under way is said again to the next one. */
    public void follow() {
        leave();
        quiet.told();
        batch.clear();
        closeSession();
    }

    /** The door outlives this feed. Left open, it would give sessions that later leaders have superseded, and their chunks would be fenced. */
    public void leave() {
        isServing = false;
        door.serveNobody();
        door.link().dropRequests();
    }

    /** One step. Nobody is served below the level that knows of this: older members would not understand the log. */
    public int work(final long nowNs) {
        if (!replies.isLeading() || !door.isAskedFor()) {
            return 0;
        }
        int workCount = speak(nowNs);
        isServing |= isOpen() && engine.level() >= RulesLevel.V0_2;
        if (isServing) {
            door.serve(sessions.newestId());
            // Before anything else gets into the batch: who is not told of is taken for silent, however busy the others
            // are.
            if (nowNs - nextHeardNs >= 0 && isToldWhoWasHeard()) {
                nextHeardNs = nowNs + HEARD_INTERVAL_NS;
            }
            workCount += adapter.poll(FRAME_LIMIT);
        }
        return workCount;
    }

    /** False where the batch has no room for it now. */
    private boolean isToldWhoWasHeard() {
        if (quiet.wordCount() > 0) {
            final int length = hostFrames.chunksHeard(quiet.heard(), quiet.wordCount());
            if (!batch.hasRoom(length)) {
                return false;
            }
            batch.add(HostEntryFrames.HOST_SESSION, 0, hostFrames.buffer(), 0, length);
            quiet.told();
        }
        return true;
    }

    /** Chunks that are served here now: the sessions at a member that leads no longer only wait for their end. */
    public int sessionCount() {
        return isServing ? door.link().sessionCount() : 0;
    }

    /** Datagrams that nobody took, since the start. */
    public long droppedCount() {
        return adapter.droppedCount();
    }

    private boolean isOpen() {
        return session != null && session.state() == MemberSession.State.OPEN;
    }

    /** Keeps the session, and puts into the log what waits. */
    private int speak(final long nowNs) {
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
        if (open.isLedByOtherThan(ctx.memberId())) {
            // The session can learn of a new leader before the service does.
            follow();
            return 0;
        }
        if (nowNs - nextKeepAliveNs >= 0) {
            nextKeepAliveNs = nowNs + KEEP_ALIVE_INTERVAL_NS;
            open.keepAlive();
        }
        if (batch.isEmpty() || !open.offer(batch.buffer(), batch.length())) {
            return 0;
        }
        batch.clear();
        return 1;
    }

    private void openSession(final long nowNs) {
        notBeforeNs = nowNs + RETRY_DELAY_NS;
        final InetAddress own = names.address(ctx.memberId());
        if (own != null) {
            session = new MemberSession(ctx, own, aeron, TIMEOUT_NS, 0);
        }
    }

    private void closeSession() {
        CloseHelper.quietClose(session);
        session = null;
    }

    @Override
    public boolean hasRoom(final int length) {
        // What never fits is refused behind this.
        return length > maxFrameLength || batch.hasRoom(length);
    }

    @Override
    public void addCommand(final long sessionId, final DirectBuffer source, final int offset, final int length) {
        if (door.serves(sessionId)) {
            batch.add(sessionId, adapter.sender(), source, offset, length);
        }
    }

    @Override
    public void addQuery(final long sessionId, final DirectBuffer source, final int offset, final int length) {
        engine.onQuery(sessionId, source, offset, length, replies);
    }

    /** A member whose disk is full stops by itself. */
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
