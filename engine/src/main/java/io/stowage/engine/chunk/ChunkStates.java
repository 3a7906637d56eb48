package io.stowage.engine.chunk;

import io.stowage.codecs.AdminState;
import io.stowage.codecs.ChunkStateChangedEncoder;
import io.stowage.codecs.Health;
import io.stowage.codecs.Isolation;
import io.stowage.codecs.LeaseOwnerHintEncoder;
import io.stowage.codecs.MessageHeaderEncoder;
import io.stowage.codecs.Role;
import io.stowage.codecs.TroubleKind;
import io.stowage.engine.candidate.CandidateIndex;
import io.stowage.engine.command.CommandContext;
import io.stowage.engine.command.Replies;
import io.stowage.engine.state.ChunkTable;
import io.stowage.engine.state.ClusterTable;
import io.stowage.engine.state.ClusterTable.Count;
import io.stowage.engine.state.FeatureLevel;
import io.stowage.engine.state.NodeTable;
import io.stowage.engine.state.SafetyVersion;
import io.stowage.engine.state.Tables;
import io.stowage.engine.state.Troubles;
import io.stowage.engine.table.Invariant;

/**
 * Makes all changes to a chunk's administrative state, health and isolation. This keeps the cluster's counts and the
 * candidate index consistent, and ensures that extent managers are notified.
 *
 * <pre>
 *  health:  INITIALIZING --keepalive--> HEALTHY &lt;--&gt; WARNING      (set by each keepalive)
 *           HEALTHY, WARNING --session timeout--> DISCONNECTED --recover delay--> LOST
 *           DISCONNECTED, LOST --keepalive--> HEALTHY or WARNING
 *           INITIALIZING --session timeout--> DISCONNECTED          (from feature level 3 on)
 *           any --disk gone--> LOST, or DISCONNECTED in maintenance
 *  admin:   IN_USE --remove--> REMOVING --cancel--> IN_USE
 *           REMOVING --empty--> REMOVED (the row is deleted)
 * </pre>
 */
public final class ChunkStates {
    private final ClusterTable cluster;
    private final ChunkTable chunks;
    private final NodeTable nodes;
    private final CandidateIndex candidates;
    private final Troubles faults;
    private final SafetyVersion safety;
    private final Replies replies;
    private final ChunkStateChangedEncoder stateChanged = new ChunkStateChangedEncoder();
    private final LeaseOwnerHintEncoder leaseHint = new LeaseOwnerHintEncoder();

    public ChunkStates(final Tables tables, final CandidateIndex candidates, final Replies replies) {
        faults = tables.faults;
        safety = tables.safety;
        cluster = tables.cluster;
        chunks = tables.chunks;
        nodes = tables.nodes;
        this.candidates = candidates;
        this.replies = replies;
    }

    void health(final CommandContext command, final int chunk, final Health health) {
        final int old = chunks.health(chunk);
        if (old == health.value()) {
            return;
        }
        final boolean wasEligible = candidates.isEligible(chunk);
        count(old, -1);
        count(health.value(), 1);
        final int unresponsiveDelta = (isUnresponsive(health.value()) ? 1 : 0) - (isUnresponsive(old) ? 1 : 0);
        if (unresponsiveDelta != 0) {
            nodes.addUnresponsiveChunks(chunks.node(chunk), unresponsiveDelta);
        }
        if (isAlive(health.value())) {
            faults.settle(TroubleKind.DISK_GONE, chunks.id(chunk));
        }
        if (isAlive(old) != isAlive(health.value())) {
            safety.outdateAll();
        }
        if (unresponsiveDelta < 0) {
            safety.awaitHeartbeats();
        }
        chunks.health(chunk, health.value());
        changed(command, chunk, wasEligible);
    }

    /**
     * Marks a chunk whose disk is gone as LOST without the usual delay. During maintenance it only becomes
     * DISCONNECTED, unless it is already LOST.
     */
    void diskGone(final CommandContext command, final int chunk) {
        final boolean isWaitedFor = (chunks.isolation(chunk) & ChunkTable.MAINTENANCE_BIT) != 0
                && chunks.health(chunk) != Health.LOST.value();
        health(command, chunk, isWaitedFor ? Health.DISCONNECTED : Health.LOST);
    }

    void adminState(final CommandContext command, final int chunk, final AdminState state) {
        final boolean wasEligible = candidates.isEligible(chunk);
        final boolean wasRemoving = chunks.adminState(chunk) == AdminState.REMOVING.value();
        final boolean removing = state == AdminState.REMOVING;
        if (wasRemoving != removing) {
            cluster.add(Count.REMOVING, removing ? 1 : -1);
        }
        chunks.adminState(chunk, state.value());
        changed(command, chunk, wasEligible);
    }

    void isolation(final CommandContext command, final int chunk, final int bits) {
        final int old = chunks.isolation(chunk);
        if (old == bits) {
            return;
        }
        final boolean wasEligible = candidates.isEligible(chunk);
        if (old == 0 || bits == 0) {
            cluster.add(Count.ISOLATED, bits == 0 ? -1 : 1);
        }
        if ((bits & ~old & ChunkTable.MAINTENANCE_BIT) != 0) {
            safety.outdateChecks();
        }
        chunks.isolation(chunk, bits);
        changed(command, chunk, wasEligible);
    }

    /** Subtracts a chunk that is about to be deleted from the cluster's and its node's counts of chunks by state. */
    void removeFromCounts(final int chunk) {
        count(chunks.health(chunk), -1);
        if (isUnresponsive(chunks.health(chunk))) {
            nodes.addUnresponsiveChunks(chunks.node(chunk), -1);
        }
        if (chunks.adminState(chunk) == AdminState.REMOVING.value()) {
            cluster.add(Count.REMOVING, -1);
        }
        if (chunks.isolation(chunk) != 0) {
            cluster.add(Count.ISOLATED, -1);
        }
        if (candidates.isEligible(chunk)) {
            cluster.add(Count.ELIGIBLE, -1);
        }
    }

    /** Converts isolation bits to the value shown to clients. MAINTENANCE takes precedence over SUBHEALTH. */
    public static Isolation isolationOf(final int bits) {
        if ((bits & ChunkTable.MAINTENANCE_BIT) != 0) {
            return Isolation.MAINTENANCE;
        }
        return bits == 0 ? Isolation.NONE : Isolation.SUBHEALTH;
    }

    /** Recounts the chunks in each state, and throws if a stored count differs. */
    public void verify() {
        final int[] counts = new int[Count.values().length];
        for (int chunk = 0; chunk < chunks.highWater(); chunk++) {
            if (!chunks.isUsed(chunk)) {
                continue;
            }
            final int health = chunks.health(chunk);
            counts[Count.HEALTHY.ordinal()] += isAlive(health) ? 1 : 0;
            counts[Count.DISCONNECTED.ordinal()] += health == Health.DISCONNECTED.value() ? 1 : 0;
            counts[Count.LOST.ordinal()] += health == Health.LOST.value() ? 1 : 0;
            counts[Count.ISOLATED.ordinal()] += chunks.isolation(chunk) != 0 ? 1 : 0;
            counts[Count.REMOVING.ordinal()] += chunks.adminState(chunk) == AdminState.REMOVING.value() ? 1 : 0;
            counts[Count.ELIGIBLE.ordinal()] += candidates.isEligible(chunk) ? 1 : 0;
        }
        for (final Count count : Count.values()) {
            Invariant.checkEquals(counts[count.ordinal()], cluster.count(count), "count of chunks", count.ordinal());
        }
    }

    private void changed(final CommandContext command, final int chunk, final boolean wasEligible) {
        final boolean isEligible = candidates.isEligible(chunk);
        if (isEligible != wasEligible) {
            cluster.add(Count.ELIGIBLE, isEligible ? 1 : -1);
        }
        candidates.chunkChanged(chunk);
        stateChanged
                .wrapAndApplyHeader(replies.buffer(), 0, replies.messageHeader())
                .position(command.position())
                .chunk(chunks.id(chunk))
                .health(Health.get((short) chunks.health(chunk)))
                .adminState(AdminState.get((short) chunks.adminState(chunk)))
                .isolation(isolationOf(chunks.isolation(chunk)));
        command.sink()
                .onEvent(
                        Role.EXTENT_MANAGER,
                        0,
                        replies.buffer(),
                        0,
                        MessageHeaderEncoder.ENCODED_LENGTH + stateChanged.encodedLength());
        if (isEligible != wasEligible && cluster.level() >= FeatureLevel.V0_2) {
            hintLeases(command, chunk, isEligible);
        }
    }

    /**
     * Advises all extent managers to stop using the chunk as lease owner (the chunk that serves an extent's I/O), or,
     * if {@code isEligible}, that they may use it again.
     */
    private void hintLeases(final CommandContext command, final int chunk, final boolean isEligible) {
        leaseHint
                .wrapAndApplyHeader(replies.buffer(), 0, replies.messageHeader())
                .position(command.position())
                .chunk(chunks.id(chunk))
                .preferred(isEligible ? chunks.id(chunk) : 0);
        command.sink()
                .onEvent(
                        Role.EXTENT_MANAGER,
                        0,
                        replies.buffer(),
                        0,
                        MessageHeaderEncoder.ENCODED_LENGTH + leaseHint.encodedLength());
    }

    private void count(final int health, final int delta) {
        if (isAlive(health)) {
            cluster.add(Count.HEALTHY, delta);
        } else if (health == Health.DISCONNECTED.value()) {
            cluster.add(Count.DISCONNECTED, delta);
        } else if (health == Health.LOST.value()) {
            cluster.add(Count.LOST, delta);
        }
    }

    private static boolean isAlive(final int health) {
        return health == Health.HEALTHY.value() || health == Health.WARNING.value();
    }

    private static boolean isUnresponsive(final int health) {
        return health == Health.DISCONNECTED.value() || health == Health.LOST.value();
    }
}
