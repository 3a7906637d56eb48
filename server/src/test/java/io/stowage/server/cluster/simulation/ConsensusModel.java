package io.stowage.server.cluster.simulation;

import io.aeron.cluster.ElectionState;
import io.stowage.server.cluster.lifecycle.Candidacy;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The model of a consensus module with Stowage's guards. It has the traits of Aeron Cluster that the member must cope with:
 * the longest log wins, one vote against a candidate defeats it, a new leader needs time to open its term, and a follower
 * asks forever for entries that the leader has deleted. Messages take no time.
 */
final class ConsensusModel {
    private static final int TERM_OPENING_MS = 400;
    private static final int CATCH_UP_ENTRIES_PER_TICK = 20;

    ElectionState step = ElectionState.CANVASS;
    boolean isLeader;
    int term;
    int commitPosition;

    private final World world;
    private final Machine machine;
    private final StoredLog log;
    private final Candidacy candidacy;

    /** On a leader: when each member last reported its position, and that position. */
    private final long[] reportedAtMs;

    private final int[] positions;
    private boolean abstains;
    private long deadlineMs;

    ConsensusModel(final World world, final Machine machine, final Candidacy candidacy) {
        this.world = world;
        this.machine = machine;
        this.candidacy = candidacy;
        log = machine.log;
        term = log.lastTerm();
        commitPosition = (int) log.newestSnapshot();
        reportedAtMs = new long[world.machines.size()];
        positions = new int[world.machines.size()];
        deadlineMs = world.nowMs + World.STARTUP_TIMEOUT_MS;
    }

    void tick() {
        if (isLeader) {
            lead();
        } else if (step == ElectionState.CANVASS) {
            canvass();
        } else if (world.nowMs >= deadlineMs) {
            if (step == ElectionState.NOMINATE) {
                holdBallot();
            } else {
                enterElection();
            }
        }
        abstains = candidacy.abstains(isLeader, step != ElectionState.CLOSED, world.nowNs());
    }

    boolean isLeading() {
        return isLeader && step == ElectionState.CLOSED;
    }

    /** The followers of a leader that closes see its log end. */
    void close() {
        if (isLeader) {
            reachable().stream().filter(other -> other.term == term).forEach(ConsensusModel::enterElection);
        }
    }

    Set<Integer> followersSince(final long sinceMs) {
        return IntStream.range(0, reportedAtMs.length)
                .filter(id -> isLeading() && reportedAtMs[id] > sinceMs)
                .boxed()
                .collect(Collectors.toSet());
    }

    /** Returns the lowest position that a live follower of this leader has reported. */
    long neededPosition() {
        return IntStream.range(0, positions.length)
                .filter(id -> isLeading() && id != machine.id && world.nowMs - reportedAtMs[id] < 10_000)
                .mapToLong(id -> positions[id])
                .min()
                .orElse(Long.MAX_VALUE);
    }

    private void enterElection() {
        isLeader = false;
        step = ElectionState.CANVASS;
        deadlineMs = world.nowMs;
        abstains = candidacy.abstains(false, true, world.nowNs());
    }

    private void canvass() {
        final long supporters = 1
                + reachable().stream()
                        .filter(other -> other.step == ElectionState.CANVASS && !other.log.isBetterThan(log))
                        .count();
        final boolean isUnanimous = supporters == world.machines.size();
        if (!abstains && (isUnanimous || (supporters >= world.majority() && world.nowMs >= deadlineMs))) {
            step = ElectionState.NOMINATE;
            deadlineMs = world.nowMs + world.random.nextInt(50, 400);
        }
    }

    private void holdBallot() {
        world.onVote(machine);
        final int proposed = Math.max(log.votedTerm, term) + 1;
        log.votedTerm = proposed;
        int votes = 1;
        boolean isVetoed = false;
        for (final ConsensusModel voter : reachable()) {
            if (voter.step == ElectionState.CLOSED) {
                if (proposed > voter.term) {
                    voter.enterElection();
                }
            } else if (voter.votesFor(this, proposed)) {
                votes++;
            } else {
                isVetoed |= !voter.abstains;
            }
        }
        if (votes < world.majority() || isVetoed) {
            enterElection();
            return;
        }
        world.onElected(machine, proposed);
        isLeader = true;
        term = proposed;
        step = ElectionState.LEADER_READY;
        deadlineMs = world.nowMs + TERM_OPENING_MS;
        Arrays.fill(reportedAtMs, world.nowMs);
        Arrays.fill(positions, 0);
        reportedAtMs[machine.id] = Long.MIN_VALUE / 2;
    }

    private boolean votesFor(final ConsensusModel candidate, final int proposed) {
        if (proposed <= log.votedTerm) {
            return false;
        }
        log.votedTerm = proposed;
        if (isLeader) {
            enterElection();
        }
        if (log.isBetterThan(candidate.log)) {
            return false;
        }
        world.onVote(machine);
        step = ElectionState.FOLLOWER_BALLOT;
        deadlineMs = world.nowMs + 200;
        return true;
    }

    private void lead() {
        if (world.nowMs >= deadlineMs) {
            log.terms.addInt(term);
        }
        for (final ConsensusModel follower : reachable()) {
            if (follower.log.votedTerm > term) {
                enterElection();
                return;
            }
            replicateTo(follower);
        }
        commit();
        int active = 1;
        for (final long atMs : reportedAtMs) {
            active += world.nowMs - atMs < World.ELECTION_TIMEOUT_MS ? 1 : 0;
        }
        if (active < world.majority()) {
            enterElection();
        }
    }

    private void replicateTo(final ConsensusModel follower) {
        follower.isLeader = false;
        follower.log.votedTerm = term;
        follower.deadlineMs = world.nowMs + World.ELECTION_TIMEOUT_MS;
        final int common = follower.log.commonLength(log.terms);
        follower.log.truncate(common);
        if (!log.canReplayFrom(common)) {
            follower.step = ElectionState.FOLLOWER_CATCHUP;
            return;
        }
        follower.log.extend(log, Math.min(log.end(), common + CATCH_UP_ENTRIES_PER_TICK));
        final boolean hasJoined = follower.log.end() == log.end() && log.lastTerm() == term;
        follower.step = hasJoined ? ElectionState.CLOSED : ElectionState.FOLLOWER_CATCHUP;
        follower.term = term;
        follower.commitPosition = Math.max(follower.commitPosition, Math.min(commitPosition, follower.log.end()));
        final Long snapshot = log.snapshots.floor((long) follower.commitPosition);
        if (snapshot != null && snapshot > follower.log.newestSnapshot()) {
            follower.log.snapshots.add(snapshot);
        }
        positions[follower.machine.id] = follower.log.end();
        reportedAtMs[follower.machine.id] = world.nowMs;
    }

    private void commit() {
        positions[machine.id] = log.end();
        final int[] sorted = positions.clone();
        Arrays.sort(sorted);
        final int position = sorted[sorted.length - world.majority()];
        if (position <= commitPosition || log.terms.getInt(position - 1) != term) {
            return;
        }
        step = ElectionState.CLOSED;
        commitPosition = position;
        while (world.committed.size() < position) {
            world.committed.addInt(log.terms.getInt(world.committed.size()));
            world.committedAtMs = world.nowMs;
        }
        for (final Machine each : world.machines) {
            each.acknowledged = Math.max(each.acknowledged, Math.min(position, positions[each.id]));
        }
    }

    private List<ConsensusModel> reachable() {
        final List<ConsensusModel> modules = new ArrayList<>();
        for (final Machine other : world.machines) {
            final ConsensusModel module = other.module();
            if (module != null && machine.reaches(other)) {
                modules.add(module);
            }
        }
        return modules;
    }
}
