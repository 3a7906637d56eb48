package io.stowage.server.cluster.service;

import io.aeron.ExclusivePublication;
import io.aeron.Image;
import io.aeron.cluster.client.AeronCluster;
import io.aeron.cluster.client.ClusterException;
import io.aeron.cluster.codecs.CloseReason;
import io.aeron.cluster.service.ClientSession;
import io.aeron.cluster.service.Cluster;
import io.aeron.cluster.service.ClusteredService;
import io.aeron.cluster.service.RecoveryState;
import io.aeron.logbuffer.FrameDescriptor;
import io.aeron.logbuffer.Header;
import io.stowage.codecs.ChunkFramesDecoder;
import io.stowage.codecs.ConnectRequestDecoder;
import io.stowage.codecs.MemberListQueryDecoder;
import io.stowage.codecs.MessageHeaderDecoder;
import io.stowage.codecs.RaiseMembersDecoder;
import io.stowage.codecs.Reason;
import io.stowage.codecs.ResultCode;
import io.stowage.codecs.Role;
import io.stowage.codecs.SessionCloseDecoder;
import io.stowage.codecs.SessionKeepAliveDecoder;
import io.stowage.codecs.SetMemberListDecoder;
import io.stowage.engine.Engine;
import io.stowage.engine.ReplySink;
import io.stowage.engine.command.LogPosition;
import io.stowage.engine.state.FeatureLevel;
import io.stowage.engine.state.LoggedLimits;
import io.stowage.server.ServerException;
import io.stowage.server.admin.LoopMeter;
import io.stowage.server.aeron.LogPageReclaimer;
import io.stowage.server.cluster.ClusterMemberContext;
import io.stowage.server.cluster.agreement.MemberLimits;
import io.stowage.server.cluster.datagram.ChunkEntries;
import io.stowage.server.cluster.datagram.ChunkFeed;
import io.stowage.server.cluster.datagram.MemberDatagramListener;
import io.stowage.server.cluster.members.MemberMoves;
import io.stowage.server.cluster.session.ClusterHandshake;
import io.stowage.server.cluster.session.ClusterReplies;
import io.stowage.server.cluster.session.ClusterSession;
import io.stowage.server.cluster.session.ClusterSessions;
import io.stowage.server.cluster.session.EngineSessionIds;
import io.stowage.server.cluster.session.InitialRules;
import io.stowage.server.cluster.session.Principal;
import io.stowage.server.events.EventRecorder;
import io.stowage.server.host.FeatureLevelUpgrade;
import io.stowage.server.host.HostEntryFrames;
import io.stowage.server.host.MachineSetup;
import io.stowage.server.host.NewChunkIds;
import io.stowage.server.ingress.RequestValidator;
import io.stowage.server.lifecycle.Wakeups;
import io.stowage.server.relay.BatchLayout;
import io.stowage.server.session.Authorisation;
import io.stowage.server.session.SessionEventFrame;
import io.stowage.server.snapshot.SnapshotStore;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.IdleStrategy;
import org.agrona.concurrent.SystemNanoClock;
import org.agrona.concurrent.status.CountersReader;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the engine as a service of Aeron Cluster. Every member validates, journals and applies the log's entries
 * identically; invalid requests reach neither journal nor engine. Only the leader replies and executes queries.
 *
 * <p>A failure in a callback stops the member: see {@link MemberFailure}. Confined to the thread of Aeron's service
 * container.
 */
public final class StowageService implements ClusteredService {
    private static final Logger LOGGER = LoggerFactory.getLogger(StowageService.class);

    private static final long TICK_TIMER = 1;
    /** How long a refused client has to read the reason before its session is closed, in log time. */
    private static final long REFUSAL_LINGER_MS = 200;

    /** Aeron delivers up to 50 entries without a pause, which as batches can take long. */
    private static final long BACKGROUND_INTERVAL_NS = TimeUnit.MILLISECONDS.toNanos(5);

    private final ClusterMemberContext ctx;
    private final Engine engine;
    private final MemberLimits limits;
    private final EventRecorder recorder;
    private final MemberJournal journal;
    private final MemberDisk disk;
    private final FeatureLevelUpgrade upgrade;
    private final MemberHost host;
    private final MemberFailure failure;
    private final MemberProgress progress;
    private final LoopMeter meter;
    private final LogPageReclaimer logPages;
    private final ClusterSessions sessions = new ClusterSessions();
    private final HostEntryFrames hostFrames = new HostEntryFrames();
    private final RequestValidator validator;
    private final ChunkEntries chunkEntries;
    private final BatchEntries batches;
    private final MemberAudit audit;
    private final TermLogger termLogger;
    private final MessageHeaderDecoder messageHeader = new MessageHeaderDecoder();
    private final RaiseMembersDecoder raise = new RaiseMembersDecoder();
    private @Nullable Cluster cluster;
    private @Nullable ClusterReplies replies;
    private @Nullable ClusterHandshake handshake;
    private @Nullable MemberCoordinator coordinator;
    private @Nullable MemberCounters counters;
    private @Nullable ChunkFeed chunkFeed;
    private boolean isBusy;

    private long appliedAtNs = System.nanoTime();
    private long workedAtNs = appliedAtNs;
    private long droppedCount;
    private long refusedCount;
    private long queryCount;

    public StowageService(
            final ClusterMemberContext ctx,
            final Engine engine,
            final MemberLimits limits,
            final MemberJournal journal,
            final MemberHost host) {
        this.ctx = ctx;
        this.engine = engine;
        this.limits = limits;
        this.recorder = new EventRecorder(engine, host.status().events());
        this.journal = journal;
        this.disk = new MemberDisk(ctx, engine);
        this.upgrade = new FeatureLevelUpgrade(ctx.upgradePolicy(), journal.lock(), engine);
        this.host = host;
        this.termLogger = new TermLogger(LOGGER, ctx.memberId(), host.currentTerm());
        this.failure = host.failure();
        this.progress = host.progress();
        this.logPages = new LogPageReclaimer(
                () -> host.statuses().appliedByAll(ctx.members().size(), System.nanoTime()));
        this.meter = new LoopMeter(SystemNanoClock.INSTANCE, host.status().batchTimes());
        final UUID clusterId = ctx.clusterId();
        this.validator = new RequestValidator(
                        Authorisation.ofMember(ctx.sessions().operatorMayActForOthers()),
                        clusterId.getMostSignificantBits(),
                        clusterId.getLeastSignificantBits(),
                        ctx.maxCommandBytes())
                .atLevel(engine::level);
        this.audit = new MemberAudit(engine, this::apply);
        this.chunkEntries = new ChunkEntries(validator, this::apply);
        this.batches = new BatchEntries(
                sessions,
                session -> replies().add(session),
                this::onRequest,
                (session, timestamp) -> close(session, timestamp, CloseReason.CLIENT_ACTION));
    }

    @Override
    public void onStart(final Cluster started, final @Nullable Image snapshotImage) {
        try {
            cluster = started;
            final MemberDatagramListener listener = host.datagramListener();
            final ClusterReplies begun = new ClusterReplies(
                    started,
                    sessions,
                    ctx.sessions(),
                    listener == null ? null : listener.link(),
                    host.relay(),
                    new SessionEventFrame(
                            ctx.clusterId().getMostSignificantBits(),
                            ctx.clusterId().getLeastSignificantBits(),
                            ctx.memberId(),
                            ctx.maxCommandBytes()),
                    host.errorHandler());
            replies = begun;

            counters = new MemberCounters(started.aeron(), host.status());
            chunkFeed = listener == null
                    ? null
                    : new ChunkFeed(ctx, host.names(), listener, started.aeron(), engine, sessions, begun);
            coordinator = new MemberCoordinator(ctx, host, engine, limits, sessions, begun, chunkFeed);
            if (snapshotImage != null) {
                load(snapshotImage);
                termLogger.onSnapshot(termOfSnapshot(started));
            }
            if (engine.isStarted()) {
                refreshLimits();
            }
            final boolean isFirstState = snapshotImage == null && engine.isStarted();
            if (isFirstState) {
                // This member's journal starts from this snapshot.
                new SnapshotStore(ctx.directory()).publish(engine);
            }
            final MachineSetup machine = new MachineSetup(ctx.machine());
            machine.lockMemory(engine);
            machine.pinThread();
            if (ctx.isJournalOn()) {
                journal.open(engine.position());
            }
            upgrade.markLoaded();
            ctx.sessions().access().attach(engine);
            coordinator().begin();
            if (isFirstState) {
                // Close the former server's sessions, so that the cluster's session IDs are not confused with them.
                apply(engine.timestampMs(), hostFrames.sessionClosed(HostEntryFrames.ALL_SESSIONS));
                if (ctx.isFirstStateCopy()) {
                    raiseChunkIds();
                }
            }
            progress.logPosition(started.logPosition());
            host.status().storage.snapshotPosition.set(started.logPosition());
            progress.applied(engine.position(), engine.commands());
        } catch (final RuntimeException | Error e) {
            throw failure.stop(e);
        }
    }

    @Override
    public void onSessionOpen(final ClientSession client, final long timestamp) {
        isBusy = true;
        try {
            final Principal principal = principalOf(client);
            requireSameCluster(principal);

            if (principal.isStarted() && !engine.isStarted()) {
                throw new ServerException(
                        "this member is empty, and the cluster began with a state that is not in its log: run"
                                + " 'stowage cluster replace-member " + ctx.memberId()
                                + "' in an empty directory to fetch it");
            }
            if (!engine.isStarted()) {
                startCluster(principal, timestamp);
            }
            followLeader(principal);
            final ClusterSession session = new ClusterSession(client, principal);
            if (session.role() == Role.EXTENT_MANAGER && sessions.lastAssignedId() != 0) {
                session.engineId(sessions.assignId());
            }
            replies().add(session);
        } catch (final RuntimeException | Error e) {
            throw failure.stop(e);
        } finally {
            isBusy = false;
        }
    }

    @Override
    public void onSessionMessage(
            final @Nullable ClientSession client,
            final long timestamp,
            final DirectBuffer buffer,
            final int offset,
            final int length,
            final Header header) {
        isBusy = true;
        try {
            final ClusterSession session = client == null ? null : sessions.byId(client.id());
            replies().timestampMs(timestamp);
            if (session != null) {
                onFrame(session, timestamp, buffer, offset, length);
            } else if (engine.level() >= FeatureLevel.V0_7 && BatchEntries.isBatch(buffer, offset)) {
                onBatch(timestamp, buffer, offset, length);
            } else {
                droppedCount++;
            }
            replies().closeMarkedSessions();
            logPages.onEntry(timestamp, buffer, header);
        } catch (final RuntimeException | Error e) {
            throw failure.stop(e);
        } finally {
            isBusy = false;
        }
    }

    @Override
    public void onTimerEvent(final long correlationId, final long timestamp) {
        isBusy = true;
        try {
            if (correlationId == TICK_TIMER) {
                replies().timestampMs(timestamp);
                apply(timestamp, hostFrames.tick(engine.commands()));
                scheduleTick(timestamp + ctx.tickIntervalMs());
                closeRefusedSessions(timestamp);
                replies().closeMarkedSessions();
                replies().tick();
            }
        } catch (final RuntimeException | Error e) {
            throw failure.stop(e);
        } finally {
            isBusy = false;
        }
    }

    @Override
    public void onSessionClose(final ClientSession client, final long timestamp, final CloseReason closeReason) {
        isBusy = true;
        try {
            final ClusterSession session = sessions.byId(client.id());
            if (session != null) {
                close(session, timestamp, closeReason);
            }
        } catch (final RuntimeException | Error e) {
            throw failure.stop(e);
        } finally {
            isBusy = false;
        }
    }

    @Override
    public void onRoleChange(final Cluster.Role newRole) {
        try {
            progress.role(newRole);
            if (newRole == Cluster.Role.LEADER) {
                ctx.sessions().access().onLeader(engine);
                coordinator().lead();
            } else {
                host.relay().endTerm();
                coordinator().follow();
            }
        } catch (final RuntimeException | Error e) {
            throw failure.stop(e);
        }
    }

    @Override
    public void onNewLeadershipTermEvent(
            final long leadershipTermId,
            final long logPosition,
            final long timestamp,
            final long termBaseLogPosition,
            final int leaderMemberId,
            final int logSessionId,
            final TimeUnit timeUnit,
            final int appVersion) {
        try {
            if (timeUnit != TimeUnit.MILLISECONDS) {
                throw new ServerException("the cluster's clock counts " + timeUnit
                        + ", but members of Stowage count milliseconds; start all members with this program");
            }
            progress.leader(leaderMemberId, leadershipTermId);
            termLogger.onTerm(leaderMemberId, leadershipTermId, logPosition);
            coordinator().beginTerm(leadershipTermId, logPosition);
            batches.closeAll(timestamp);
            if (replies().isLeading()) {
                host.relay().beginTerm(leadershipTermId);
                ctx.media().wakeups().tls().wake();
            }
            if (engine.isStarted()) {
                // Reschedule by the new leader's clock. If the previous one was hours ahead, so is the pending tick.
                scheduleTick(timestamp + ctx.tickIntervalMs());
            }
        } catch (final RuntimeException | Error e) {
            throw failure.stop(e);
        }
    }

    /**
     * Writes the member's state to a cluster snapshot. After an exception, Aeron Cluster reports it and discards the
     * snapshot; the state is unaffected. If the archive refuses the recording, Aeron Cluster terminates the member
     * before calling this.
     */
    @Override
    public void onTakeSnapshot(final ExclusivePublication snapshotPublication) {
        isBusy = true;
        try {
            journal.commit();
            final long beganNs = System.nanoTime();
            host.status().storage.snapshotPosition.set(cluster().logPosition());
            MemberSnapshots.record(snapshotPublication, cluster().idleStrategy(), engine, sessions);
            progress.snapshotCost.onSnapshot(System.nanoTime() - beganNs);
        } finally {
            isBusy = false;
        }
    }

    @Override
    public int doBackgroundWork(final long nowNs) {
        // Aeron Cluster also calls this while it idles inside another callback.
        if (isBusy) {
            return 0;
        }
        isBusy = true;
        try {
            return backgroundWork(nowNs);
        } catch (final RuntimeException | Error e) {
            throw failure.stop(e);
        } finally {
            isBusy = false;
        }
    }

    private int backgroundWork(final long nowNs) {
        workedAtNs = nowNs;
        final int workCount = replies().work()
                + coordinator().work(nowNs)
                + journal.work(nowNs)
                + disk.work(nowNs)
                + ctx.sessions().access().work(engine)
                + (chunkFeed == null ? 0 : chunkFeed.work(nowNs))
                + host.status().queries().answer(engine);
        progress.logPosition(cluster().logPosition());
        termLogger.poll();
        if (workCount > 0) {
            publishCounters();
        }
        return workCount;
    }

    /** Wakes the threads that deliver the replies of the last duty cycle, and returns whether any are still queued. */
    public boolean wakeReceivers(final Wakeups wakeups) {
        return replies != null && replies.wakeReceivers(wakeups);
    }

    @Override
    public void onTerminate(final Cluster terminated) {
        host.relay().endTerm();
        if (coordinator != null) {
            coordinator.leave();
        }
        journal.commit();
        publishCounters();
        progress.role(Cluster.Role.FOLLOWER);
    }

    private void close(final ClusterSession session, final long timestamp, final CloseReason reason) {
        apply(timestamp, hostFrames.sessionClosed(EngineSessionIds.ofStream(session, engine.level())));
        replies().onClosed(session, reason);
        sessions.remove(session);
    }

    private void onBatch(final long timestamp, final DirectBuffer buffer, final int offset, final int length) {
        final int records = batches.apply(timestamp, buffer, offset, length);
        droppedCount += records == 0 ? 1 : 0;
        progress.snapshotCost.onBatch(records, length);
        host.relay().onApplied(records);
        if (appliedAtNs - workedAtNs >= BACKGROUND_INTERVAL_NS) {
            backgroundWork(appliedAtNs);
            replies().wakeReceivers(ctx.media().wakeups());
        }
    }

    private void onFrame(
            final ClusterSession session,
            final long timestamp,
            final DirectBuffer buffer,
            final int offset,
            final int length) {
        switch (Engine.templateId(buffer, offset, length)) {
            case ConnectRequestDecoder.TEMPLATE_ID -> {
                if (!handshake().onConnect(session, timestamp, engine.position(), buffer, offset, length)) {
                    droppedCount++;
                }
            }
            // Aeron Cluster has keepalives of its own, which are not in the log.
            case SessionKeepAliveDecoder.TEMPLATE_ID -> {}
            case SessionCloseDecoder.TEMPLATE_ID -> replies().endLater(session);
            default -> onRequest(session, timestamp, buffer, offset, length);
        }
    }

    private void onRequest(
            final ClusterSession session,
            final long timestamp,
            final DirectBuffer buffer,
            final int offset,
            final int length) {
        switch (validator.check(session, buffer, offset, length)) {
            case DROP -> droppedCount++;
            case REFUSE -> {
                audit.onRefusal(session, timestamp, validator.result(), validator.reason(), buffer, offset, length);
                refuse(session, validator.result(), validator.reason(), validator.expected(), validator.found());
            }
            case COMMAND -> {
                if (session.isOpen()) {
                    onCommand(session, timestamp, buffer, offset, length);
                } else {
                    refuse(session, ResultCode.NOT_READY, Reason.NONE, 0, 0);
                }
            }
            case QUERY -> {
                if (!session.isOpen()) {
                    refuse(session, ResultCode.NOT_READY, Reason.NONE, 0, 0);
                } else if (replies().isLeading()) {
                    queryCount++;
                    onQuery(session, buffer, offset, length);
                }
            }
        }
        if (chunkFeed != null) {
            chunkFeed.workIfOverdue(appliedAtNs);
        }
    }

    private void onQuery(final ClusterSession session, final DirectBuffer buffer, final int offset, final int length) {
        if (Engine.templateId(buffer, offset, length) == MemberListQueryDecoder.TEMPLATE_ID) {
            coordinator().moves().answer(session.id(), validator.correlationId());
        } else {
            engine.onQuery(session.id(), buffer, offset, length, replies());
        }
    }

    private void onCommand(
            final ClusterSession session,
            final long timestamp,
            final DirectBuffer buffer,
            final int offset,
            final int length) {
        final int templateId = Engine.templateId(buffer, offset, length);
        audit.beforeCommand(session, timestamp, buffer, offset, length);
        if (coordinator().handles(templateId)) {
            coordinator().onMessage(session, templateId, buffer, offset);
        } else if (templateId == SetMemberListDecoder.TEMPLATE_ID) {
            onMemberList(session, timestamp, buffer, offset, length);
        } else if (templateId == RaiseMembersDecoder.TEMPLATE_ID) {
            onRaise(session, timestamp, buffer, offset);
        } else if (templateId == ChunkFramesDecoder.TEMPLATE_ID) {
            if (!chunkEntries.take(timestamp, buffer, offset, length)) {
                droppedCount++;
            }
        } else {
            apply(timestamp, EngineSessionIds.ofStream(session, engine.level()), buffer, offset, length);
        }
    }

    /**
     * Raises the feature level or the limits as a {@code RaiseMembers} message requests, or refuses a truncated one. It
     * is sent once all members accept the change, and each member applies it.
     */
    private void onRaise(
            final ClusterSession session, final long timestamp, final DirectBuffer buffer, final int offset) {
        raise.wrapAndApplyHeader(buffer, offset, messageHeader);
        if (messageHeader.blockLength() < RaiseMembersDecoder.limitsEncodingOffset()) {
            refuse(
                    session,
                    ResultCode.MALFORMED,
                    Reason.TRUNCATED,
                    RaiseMembersDecoder.limitsEncodingOffset(),
                    messageHeader.blockLength());
            return;
        }
        final int level = raise.level();
        final LoggedLimits proposed =
                level < FeatureLevel.V0_6 ? null : LoggedLimits.decode(raise.limits(), raise.limit());
        raise(level, (int) raise.release(), proposed != null ? limits.accept(proposed) : limits.inEffect(), timestamp);
        coordinator().proposeRaise();

        if (replies().isLeading()) {
            replies().accept(session, validator.correlationId(), engine.position());
        }
    }

    /** Creates the cluster's state from its first session, and so before any command. */
    private void startCluster(final Principal first, final long timestamp) {
        final InitialRules initial = first.initialRules();
        apply(timestamp, hostFrames.clusterStart(first.clusterHigh(), first.clusterLow(), first.seed()));
        if (initial == null) {
            refreshLimits();
        } else {
            // A later release's level stops this member at the leader's message below, which names that release.
            final int level = Math.min(initial.level(), FeatureLevel.NEWEST);
            raise(level, FeatureLevel.release(level), initial.limits(), timestamp);
            if (replies().isLeading()) {
                // An earlier release that joins late ignores the session's level, but stops at this message.
                host.hashPublisher().raiseLevel(engine.level(), initial.limits());
            }
        }
        scheduleTick(timestamp + ctx.tickIntervalMs());
    }

    private void raise(final int level, final int release, final LoggedLimits next, final long timestamp) {
        if (upgrade.raise(level, release, raiseEntry(timestamp, next))) {
            termLogger.onFeatureLevel(level);
        } else if (level >= FeatureLevel.V0_6 && !next.equals(engine.loggedLimits())) {
            raiseEntry(timestamp, next).write(level, release);
            if (ctx.snapshots().isOn()) {
                // A new member does not know the limits of entries below level 6, so it must start after them.
                // Followers ask too, in case the leader fails first.
                host.status().storage.requestSnapshotAfter(cluster().logPosition());
            }
        }
    }

    private FeatureLevelUpgrade.Entry raiseEntry(final long timestamp, final LoggedLimits next) {
        return (level, release) -> {
            apply(timestamp, hostFrames.raiseLevel(level, release, next));
            refreshLimits();
        };
    }

    private void refreshLimits() {
        limits.refresh();
        LOGGER.info("from position {}, the cluster enforces {}", engine.position(), engine.limits());
        validator.enforce(limits.inEffect());
        final int maxBytes = Math.min(ctx.maxCommandBytes(), limits.inEffect().maxCommandBytes());
        handshake = new ClusterHandshake(ctx.clusterId(), ctx.sessions(), ctx.memberId(), maxBytes, replies());
        if (engine.level() >= FeatureLevel.V0_7) {
            final int maxEntryBytes =
                    FrameDescriptor.computeMaxMessageLength(ctx.log().termLength());
            host.relay()
                    .enable(Math.min(
                            maxBytes, maxEntryBytes - AeronCluster.SESSION_HEADER_LENGTH - BatchLayout.OVERHEAD));
        }
    }

    private void followLeader(final Principal principal) {
        if (engine.loggedLimits() == null) {
            limits.follow(principal.rulesHash());
            validator.enforce(limits.inEffect());
        }
    }

    /**
     * Raises the next chunk ID, to skip any that the original server may have assigned after its state was copied.
     * First raises the feature level as far as the upgrade policy allows, and skips no IDs if it stays below 3. This
     * bypasses the replicated log, which is safe because this member runs alone and the others start from its next
     * snapshot.
     */
    private void raiseChunkIds() {
        if (upgrade.raiseStandalone(raiseEntry(engine.timestampMs(), limits.inEffect())) >= FeatureLevel.V0_3) {
            final long first = NewChunkIds.first(
                    engine, ctx.journal().epochClock().time(), ctx.sessions().random());
            apply(engine.timestampMs(), hostFrames.raiseChunkIds(first));
        }
    }

    private void onMemberList(
            final ClusterSession session,
            final long timestamp,
            final DirectBuffer buffer,
            final int offset,
            final int length) {
        final MemberMoves moves = coordinator().moves();
        final Reason fault = moves.validate(buffer, offset, length);
        if (fault == Reason.NONE) {
            apply(timestamp, EngineSessionIds.ofStream(session, engine.level()), buffer, offset, length);
            moves.onList();
        } else {
            audit.onRefusal(session, timestamp, ResultCode.CONFLICT, fault, buffer, offset, length);
            refuse(
                    session,
                    ResultCode.CONFLICT,
                    fault,
                    moves.rules().expected(),
                    moves.rules().found());
        }
    }

    private void refuse(
            final ClusterSession session,
            final ResultCode result,
            final Reason reason,
            final long expected,
            final long found) {
        refusedCount++;
        replies().refuse(session, validator.correlationId(), engine.position(), result, reason, expected, found);
    }

    private void apply(final long timestamp, final int length) {
        apply(timestamp, HostEntryFrames.HOST_SESSION, hostFrames.buffer(), 0, length);
    }

    /**
     * Journals an entry and applies it to the engine; only the leader sends the replies. From feature level 2,
     * {@code timestamp} is used as given, even if a new leader's clock is behind. Below that, the engine's time never
     * decreases.
     */
    private void apply(
            final long timestamp, final long sessionId, final DirectBuffer buffer, final int offset, final int length) {
        final long timestampMs =
                engine.level() >= FeatureLevel.V0_2 ? timestamp : Math.max(engine.timestampMs(), timestamp);
        final long position = LogPosition.after(engine.position(), length);
        final long beganNs = System.nanoTime();
        meter.begin(beganNs);
        journal.append(position, timestampMs, sessionId, buffer, offset, length);
        meter.journaled();
        recorder.apply(
                position,
                timestampMs,
                sessionId,
                buffer,
                offset,
                length,
                replies().isLeading() ? replies() : ReplySink.NONE);
        appliedAtNs = beganNs + meter.applied(1, 1, position);
        progress.snapshotCost.onEntry(beganNs, appliedAtNs - beganNs);
        coordinator().onApplied(cluster().logPosition(), buffer, offset, length);
        progress.applied(position, engine.commands());
    }

    private void closeRefusedSessions(final long timestamp) {
        if (!replies().isLeading()) {
            return;
        }
        for (int i = 0; i < sessions.size(); i++) {
            final ClusterSession session = sessions.at(i);
            final boolean isRefused = session.state() == ClusterSession.State.REFUSED
                    && timestamp - session.refusedAtMs() >= REFUSAL_LINGER_MS;
            if (isRefused || !session.hasValidSecret(ctx.sessions().access())) {
                replies().endLater(session);
            }
        }
    }

    private void scheduleTick(final long deadlineMs) {
        final Cluster running = cluster();
        final IdleStrategy idle = running.idleStrategy();
        try {
            while (!running.scheduleTimer(TICK_TIMER, deadlineMs)) {
                idle.idle();
            }
        } catch (final ClusterException refused) {
            throw failure.withoutConsensus(refused);
        }
    }

    private Principal principalOf(final ClientSession client) {
        final Principal principal = Principal.decode(client.encodedPrincipal());
        if (principal == null) {
            throw new ServerException("session " + client.id()
                    + " was opened by a leader that is not a Stowage member; start all members with this program");
        }
        return principal;
    }

    private void requireSameCluster(final Principal principal) {
        final UUID theirs = new UUID(principal.clusterHigh(), principal.clusterLow());
        if (!theirs.equals(ctx.clusterId())) {
            throw new ServerException("the leader belongs to cluster " + theirs + ", this member to " + ctx.clusterId()
                    + "; configure the same cluster on all members");
        }
    }

    private void load(final Image image) {
        try (MemberSnapshotReader reader = new MemberSnapshotReader(ctx.directory())) {
            MemberSnapshots.read(image, cluster().idleStrategy(), reader);
            reader.load(engine, ctx.isJournalOn());
            LOGGER.info("member {}: loaded the snapshot at position {}", ctx.memberId(), engine.position());
            for (final ClientSession client : cluster().clientSessions()) {
                final ClusterSession session = new ClusterSession(client, principalOf(client));
                reader.restore(session);
                followLeader(principalOf(client));
                sessions.add(session);
            }
            reader.restoreBatched(sessions);
        }
        final UUID found = new UUID(engine.clusterHigh(), engine.clusterLow());
        if (engine.isStarted() && !found.equals(ctx.clusterId())) {
            throw new ServerException("the cluster's snapshot belongs to cluster " + found + ", this member to "
                    + ctx.clusterId() + "; set server.cluster-id to the snapshot's, or use a snapshot of this cluster");
        }
    }

    /**
     * Returns the leadership term of the loaded snapshot, because the event that began the term is not replayed. Works
     * only while the service starts.
     */
    private static long termOfSnapshot(final Cluster starting) {
        final CountersReader counters = starting.aeron().countersReader();
        return RecoveryState.getLeadershipTermId(
                counters,
                RecoveryState.findCounterId(counters, starting.context().clusterId()));
    }

    private void publishCounters() {
        final MemberCounters published = counters;
        if (published != null && !cluster().aeron().isClosed()) {
            final long datagramsDropped = chunkFeed == null ? 0 : chunkFeed.droppedCount();
            published.publish(
                    engine,
                    sessions.size() + (chunkFeed == null ? 0 : chunkFeed.sessionCount()),
                    queryCount,
                    refusedCount,
                    droppedCount,
                    datagramsDropped,
                    replies(),
                    meter,
                    host.errorHandler().count());
            published.publish(coordinator());
            published.publish(disk);
            published.publish(ctx.sessions().refusals());
        }
    }

    private Cluster cluster() {
        return Objects.requireNonNull(cluster, "the service was not started");
    }

    private ClusterReplies replies() {
        return Objects.requireNonNull(replies, "the service was not started");
    }

    private MemberCoordinator coordinator() {
        return Objects.requireNonNull(coordinator, "the service was not started");
    }

    private ClusterHandshake handshake() {
        return Objects.requireNonNull(handshake, "the service was not started");
    }
}
