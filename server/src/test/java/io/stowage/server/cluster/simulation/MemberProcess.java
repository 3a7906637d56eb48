package io.stowage.server.cluster.simulation;

import io.aeron.cluster.ElectionState;
import io.stowage.codecs.wire.MemberStatus;
import io.stowage.server.cluster.join.ClusterIdentity;
import io.stowage.server.cluster.join.PeerState;
import io.stowage.server.cluster.join.PeerState.Activity;
import io.stowage.server.cluster.join.PeerView;
import io.stowage.server.cluster.leadership.LeadershipTransfer;
import io.stowage.server.cluster.lifecycle.Candidacy;
import io.stowage.server.cluster.lifecycle.MemberLifecycle;
import io.stowage.server.cluster.lifecycle.MemberObservation;
import io.stowage.server.cluster.lifecycle.MemberSettings;
import io.stowage.server.cluster.lifecycle.MemberState;
import io.stowage.server.cluster.log.LogState.Condition;
import io.stowage.server.cluster.log.RetentionRule;
import io.stowage.server.lifecycle.ServerException;
import io.stowage.server.snapshot.StorageStatus;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** One process of a member: the real lifecycle, with models of its observers, its service and its housekeeping. */
final class MemberProcess {
    private static final ClusterIdentity CLUSTER = new ClusterIdentity(new UUID(1, 2), 0, 0);
    private static final RetentionRule RETENTION = new RetentionRule(2, 50);
    private static final int FETCH_ENTRIES = 400;
    private static final long GIB = 1 << 30;

    final LeadershipTransfer transfer = new LeadershipTransfer(this::wake);
    final Candidacy candidacy = new Candidacy(World.nanos(World.ELECTION_TIMEOUT_MS));

    @Nullable
    ConsensusModel module;

    boolean isLeaving;

    private final World world;
    private final Machine machine;
    private final StorageStatus storage = new StorageStatus();
    private final SimulatedWorkers workers;
    private final MemberLifecycle lifecycle;
    private final Map<Integer, PeerView.Reply> replies = new TreeMap<>();
    private PeerView peers = PeerView.NONE;
    private List<MemberStatus> statuses = List.of();
    private Activity activity = Activity.WAITING;
    private long nextRoundMs;
    private long nextStepMs;
    private long purgedAtSnapshot;
    private int appliedRequest = -1;

    MemberProcess(final World world, final Machine machine) {
        this.world = world;
        this.machine = machine;
        workers = new SimulatedWorkers(world, machine, this);
        final MemberSettings settings = new MemberSettings(
                machine.id,
                world.machines.size(),
                World.nanos(World.ELECTION_TIMEOUT_MS),
                World.nanos(World.QUERY_TIMEOUT_MS),
                World.nanos(World.STARTUP_TIMEOUT_MS),
                World.nanos(1_000),
                World.nanos(10_000),
                MemberSettings.Bootstrap.WITH_ALL,
                FETCH_ENTRIES,
                "data",
                "");
        lifecycle = new MemberLifecycle(settings, workers, transfer, candidacy, storage, world.nowNs());
        if (machine.log.readableFrom() == StorageStatus.NEEDS_SNAPSHOT) {
            machine.log.mark(Condition.UNUSABLE, "its log is damaged");
        }
    }

    MemberState state() {
        return lifecycle.status().state();
    }

    void wake() {
        nextStepMs = world.nowMs;
    }

    /** Returns false if the process has exited. */
    boolean tick() {
        workers.tick();
        if (module != null) {
            module.tick();
            serve(module);
        }
        observeActivity();
        if (world.nowMs >= nextRoundMs) {
            queryPeers();
        }
        return world.nowMs < nextStepMs || step();
    }

    private boolean step() {
        final MemberState before = state();
        final MemberObservation.Consensus consensus = module == null
                ? new MemberObservation.Consensus(ElectionState.INIT, false, 0, 0)
                : new MemberObservation.Consensus(
                        module.step, module.isLeading(), module.commitPosition, module.commitPosition);
        try {
            lifecycle.doWork(
                    world.nowNs(),
                    new MemberObservation(
                            true,
                            ownState(),
                            machine.log.cause,
                            machine.log.awaitsRepair,
                            consensus,
                            peers,
                            statuses,
                            "",
                            world.nowMs));
        } catch (final ServerException exit) {
            closeModule();
            return false;
        }
        nextStepMs = world.nowMs + lifecycle.stepIntervalMs();
        if (state() != before) {
            world.events.add(state().label());
            wake();
            if (state() == MemberState.HANDING_OVER) {
                world.onVoluntaryLeave(machine, "hand-over");
            }
        }
        return true;
    }

    void closeModule() {
        if (module != null) {
            module.close();
            module = null;
            isLeaving = false;
            candidacy.onLeft();
        }
    }

    private void observeActivity() {
        final Activity before = activity;
        if (module == null || isLeaving) {
            activity = before == Activity.WAITING ? before : Activity.STARTING;
        } else if (module.step != ElectionState.CLOSED) {
            activity = Activity.ELECTING;
        } else {
            activity = module.isLeader ? Activity.LEADING : Activity.FOLLOWING;
        }
        if (activity != before) {
            nextRoundMs = world.nowMs;
            wake();
        }
    }

    private PeerState ownState() {
        final StoredLog log = machine.log;
        final boolean hasLog = log.condition != Condition.UNUSABLE;
        return new PeerState(
                machine.id,
                CLUSTER,
                log.condition,
                activity,
                hasLog ? log.lastTerm() : -1,
                activity == Activity.LEADING ? log.newestSnapshot() : log.end(),
                log.votedTerm,
                activity == Activity.WAITING ? 0 : log.readableFrom(),
                0);
    }

    private MemberStatus ownStatus() {
        return new MemberStatus(
                machine.id,
                activity == Activity.LEADING || activity == Activity.FOLLOWING,
                machine.log.end(),
                0,
                0,
                machine.isDiskFull() ? GIB / 2 : 100 * GIB,
                GIB,
                machine.isDiskSlow() ? 600_000 : 500,
                machine.isDiskSlow(),
                0,
                false,
                0,
                true);
    }

    private void queryPeers() {
        final boolean hasLeader = ownState().hasLeader();
        nextRoundMs = world.nowMs + (hasLeader ? 500 : world.random.nextInt(100, 300));
        final Map<Integer, Long> logStarts = new TreeMap<>();
        statuses = new ArrayList<>(List.of(ownStatus()));
        for (final Machine other : world.machines) {
            final MemberProcess peer = other.process;
            if (peer != null && machine.reaches(other)) {
                replies.put(
                        other.id,
                        new PeerView.Reply(peer.ownState(), world.nowNs() + World.nanos(World.QUERY_TIMEOUT_MS), ""));
                statuses.add(peer.ownStatus());
                if (!hasLeader && peer.module != null) {
                    logStarts.put(other.id, other.log.start);
                }
            }
        }
        peers = new PeerView(true, List.copyOf(replies.values()), Set.of(), logStarts, 0, "");
    }

    /** Does the work of the service, the snapshot schedule and the retention. */
    private void serve(final ConsensusModel running) {
        if (running.isLeading()) {
            transfer.conclude();
        } else {
            transfer.withdraw();
        }
        final StoredLog log = machine.log;
        storage.snapshotPosition.set(log.newestSnapshot());
        final Integer request = world.snapshotRequests.lower(running.commitPosition);
        if (request != null && request > appliedRequest) {
            appliedRequest = request;
            storage.requestSnapshotAfter(request);
        }
        // The module refuses a snapshot while it is busy.
        if (storage.isSnapshotRequested()
                && running.isLeading()
                && !machine.isDiskFull()
                && world.random.nextInt(10) == 0) {
            log.snapshots.add((long) running.commitPosition);
        }
        if (log.newestSnapshot() != purgedAtSnapshot || machine.isDiskFull()) {
            purge(log, running);
        }
    }

    private void purge(final StoredLog log, final ConsensusModel running) {
        purgedAtSnapshot = log.newestSnapshot();
        final boolean isFull = machine.isDiskFull();
        final long needed = isFull ? Long.MAX_VALUE : running.neededPosition();
        final long oldest = RETENTION.oldestSnapshot(log.snapshots, isFull);
        final long start = RETENTION.logStart(oldest, log.end(), isFull ? log.end() : 0, needed);
        log.snapshots.headSet(oldest).clear();
        if (start > log.start) {
            world.events.add("log deleted");
            log.start = start;
            world.require(start <= log.newestSnapshot(), "M3", "retention has deleted what a restart needs");
            world.require(start <= needed, "M3", "retention has deleted what a follower needs");
        }
    }
}
