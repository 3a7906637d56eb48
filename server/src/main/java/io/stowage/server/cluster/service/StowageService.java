package io.stowage.server.cluster.service;

import io.aeron.ExclusivePublication;
import io.aeron.Image;
import io.aeron.cluster.client.ClusterException;
import io.aeron.cluster.codecs.CloseReason;
import io.aeron.cluster.service.ClientSession;
import io.aeron.cluster.service.Cluster;
import io.aeron.cluster.service.ClusteredService;
import io.aeron.cluster.service.RecoveryState;
import io.aeron.logbuffer.Header;
import io.stowage.codecs.Role;
import io.stowage.engine.Engine;
import io.stowage.engine.state.FeatureLevel;
import io.stowage.server.aeron.LogPageReclaimer;
import io.stowage.server.cluster.agreement.MemberLimits;
import io.stowage.server.cluster.config.ClusterMemberContext;
import io.stowage.server.cluster.datagram.ChunkFeed;
import io.stowage.server.cluster.datagram.MemberDatagramListener;
import io.stowage.server.cluster.session.ClusterReplies;
import io.stowage.server.cluster.session.ClusterSession;
import io.stowage.server.cluster.session.ClusterSessions;
import io.stowage.server.cluster.session.EngineSessionIds;
import io.stowage.server.cluster.session.Principal;
import io.stowage.server.host.FeatureLevelUpgrade;
import io.stowage.server.host.HostEntryFrames;
import io.stowage.server.host.MachineSetup;
import io.stowage.server.lifecycle.ServerException;
import io.stowage.server.lifecycle.Wakeups;
import io.stowage.server.session.SessionEventFrame;
import io.stowage.server.snapshot.SnapshotStore;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import org.agrona.DirectBuffer;
import org.agrona.concurrent.IdleStrategy;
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
    private final MemberJournal journal;
    private final MemberDisk disk;
    private final FeatureLevelUpgrade upgrade;
    private final MemberHost host;
    private final MemberFailure failure;
    private final MemberProgress progress;
    private final LogPageReclaimer logPages;
    private final ClusterSessions sessions = new ClusterSessions();
    private final BatchEntries batches;
    private final TermLogger termLogger;
    private final BackgroundSnapshots snapshots;
    private @Nullable Cluster cluster;
    private @Nullable ClusterReplies replies;
    private @Nullable EntryApplier entries;
    private @Nullable ClusterRules rules;
    private @Nullable MemberRequests requests;
    private @Nullable MemberCoordinator coordinator;
    private @Nullable MemberCounters counters;
    private @Nullable ChunkFeed chunkFeed;
    private boolean isBusy;

    private long workedAtNs = System.nanoTime();

    public StowageService(
            final ClusterMemberContext ctx,
            final Engine engine,
            final MemberLimits limits,
            final MemberJournal journal,
            final BackgroundSnapshots snapshots,
            final MemberHost host) {
        this.ctx = ctx;
        this.engine = engine;
        this.limits = limits;
        this.journal = journal;
        this.snapshots = snapshots;
        this.disk = new MemberDisk(ctx, engine);
        this.upgrade = new FeatureLevelUpgrade(ctx.upgradePolicy(), journal.lock(), engine);
        this.host = host;
        this.termLogger = new TermLogger(LOGGER, ctx.memberId(), host.currentTerm());
        this.failure = host.failure();
        this.progress = host.progress();
        this.logPages = new LogPageReclaimer(
                () -> host.statuses().appliedByAll(ctx.members().size(), System.nanoTime()));
        this.batches = new BatchEntries(
                sessions,
                session -> replies().add(session),
                (session, timestamp, buffer, offset, length) ->
                        requests().onRequest(session, timestamp, buffer, offset, length),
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
            entries = new EntryApplier(engine, started, journal, begun, coordinator, host);
            rules = new ClusterRules(ctx, host, engine, limits, upgrade, termLogger, started, begun, entries);
            requests = new MemberRequests(engine, rules, entries, begun, coordinator, chunkFeed);
            if (snapshotImage != null) {
                load(snapshotImage);
                termLogger.onSnapshot(termOfSnapshot(started));
                snapshots.onLoaded(termOfSnapshot(started));
            }
            if (engine.isStarted()) {
                rules().refreshLimits();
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
                entries()
                        .applyOwn(
                                engine.timestampMs(),
                                entries().hostFrames().sessionClosed(HostEntryFrames.ALL_SESSIONS));
                if (ctx.isFirstStateCopy()) {
                    rules().raiseChunkIds();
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
            snapshots.onSessionOpen(client.id());

            if (principal.isStarted() && !engine.isStarted()) {
                throw new ServerException(
                        "this member is empty, and the cluster began with a state that is not in its log: run"
                                + " 'stowage cluster replace-member " + ctx.memberId()
                                + "' in an empty directory to fetch it");
            }
            if (!engine.isStarted()) {
                rules().startCluster(principal, timestamp);
                scheduleTick(timestamp + ctx.tickIntervalMs());
            }
            rules().followLeader(principal);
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
                requests().onFrame(session, timestamp, buffer, offset, length);
            } else if (length == 0 && BatchEntries.isBatch(buffer, offset)) {
                snapshots.request();
            } else if (engine.level() >= FeatureLevel.V0_7 && BatchEntries.isBatch(buffer, offset)) {
                onBatch(timestamp, buffer, offset, length);
            } else {
                requests().onUnusableEntry();
            }
            replies().closeMarkedSessions();
            logPages.onEntry(timestamp, buffer, header);
            beginSnapshotIfDue(timestamp);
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
                entries().applyOwn(timestamp, entries().hostFrames().tick(engine.commands()));
                scheduleTick(timestamp + ctx.tickIntervalMs());
                closeRefusedSessions(timestamp);
                replies().closeMarkedSessions();
                replies().tick(timestamp);
                beginSnapshotIfDue(timestamp);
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
            snapshots.onTerm(leadershipTermId);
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
     * Writes the member's state while Aeron pauses the cluster, as it does below feature level 9. After an exception, Aeron Cluster reports it and discards the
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
        host.status().observe(engine);
        progress.logPosition(cluster().logPosition());
        termLogger.poll();
        snapshots.work(nowNs);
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
        entries()
                .applyOwn(
                        timestamp,
                        entries().hostFrames().sessionClosed(EngineSessionIds.ofStream(session, engine.level())));
        replies().onClosed(session, reason);
        sessions.remove(session);
    }

    private void onBatch(final long timestamp, final DirectBuffer buffer, final int offset, final int length) {
        final int records = batches.apply(timestamp, buffer, offset, length);
        if (records == 0) {
            requests().onUnusableEntry();
        }
        progress.snapshotCost.onBatch(records, length);
        host.relay().onApplied(records);
        final long appliedAtNs = entries().appliedAtNs();
        if (appliedAtNs - workedAtNs >= BACKGROUND_INTERVAL_NS) {
            backgroundWork(appliedAtNs);
            replies().wakeReceivers(ctx.media().wakeups());
        }
    }

    private void beginSnapshotIfDue(final long timestamp) {
        if (snapshots.isDue()) {
            journal.commit();
            // The exact deadline does not matter, because each term schedules the tick again.
            snapshots.begin(
                    cluster(),
                    engine,
                    sessions,
                    engine.isStarted() ? Map.of(TICK_TIMER, timestamp + ctx.tickIntervalMs()) : Map.of());
        }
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
                rules().followLeader(principalOf(client));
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
        if (published != null && requests != null && !cluster().aeron().isClosed()) {
            final long datagramsDropped = chunkFeed == null ? 0 : chunkFeed.droppedCount();
            published.publish(
                    engine,
                    sessions.size() + (chunkFeed == null ? 0 : chunkFeed.sessionCount()),
                    requests().queryCount(),
                    requests().refusedCount(),
                    requests().droppedCount(),
                    datagramsDropped,
                    replies(),
                    entries().meter(),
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

    private EntryApplier entries() {
        return Objects.requireNonNull(entries, "the service was not started");
    }

    private ClusterRules rules() {
        return Objects.requireNonNull(rules, "the service was not started");
    }

    private MemberRequests requests() {
        return Objects.requireNonNull(requests, "the service was not started");
    }
}
