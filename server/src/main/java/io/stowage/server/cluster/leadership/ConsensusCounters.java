package io.stowage.server.cluster.leadership;

import io.aeron.CncFileDescriptor;
import io.aeron.CommonContext;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.ElectionState;
import io.aeron.cluster.service.Cluster;
import io.stowage.server.aeron.SnapshotToggle;
import java.nio.MappedByteBuffer;
import org.agrona.IoUtil;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.status.AtomicCounter;

/**
 * Gives access to a consensus module's counters through a separate memory mapping. The module's own mapping is removed
 * with its Aeron client, which closes itself after a long pause, and reading it then would crash the process. These
 * counters are always safe to read, but meaningless once the module has closed. Thread-safe.
 */
final class ConsensusCounters {
    private final AtomicCounter commitPosition;
    private final AtomicCounter snapshots;
    private final AtomicCounter control;
    private final AtomicCounter election;
    private final AtomicCounter role;
    private final AtomicCounter term;

    private ConsensusCounters(final UnsafeBuffer values, final ConsensusModule.Context module) {
        commitPosition =
                new AtomicCounter(values, module.commitPositionCounter().id());
        snapshots = new AtomicCounter(values, module.snapshotCounter().id());
        control = new AtomicCounter(values, module.controlToggleCounter().id());
        election = new AtomicCounter(values, module.electionStateCounter().id());
        role = new AtomicCounter(values, module.clusterNodeRoleCounter().id());
        term = new AtomicCounter(values, module.leadershipTermIdCounter().id());
    }

    /** Maps the counters of a running module. The mapping is released by garbage collection. */
    static ConsensusCounters of(final ConsensusModule.Context module) {
        final MappedByteBuffer cnc = IoUtil.mapExistingFile(
                CommonContext.newCncFile(module.aeronDirectoryName()), CncFileDescriptor.CNC_FILE);
        return new ConsensusCounters(
                CncFileDescriptor.createCountersValuesBuffer(cnc, CncFileDescriptor.createMetaDataBuffer(cnc)), module);
    }

    /** Returns the commit position of the replicated log, in bytes. */
    long commitPosition() {
        return commitPosition.get();
    }

    /** Returns the number of snapshots that the module has completed. */
    long snapshots() {
        return snapshots.get();
    }

    long term() {
        return term.get();
    }

    boolean isLeading() {
        return role.get() == Cluster.Role.LEADER.code() && !isElecting();
    }

    /** Returns whether an election is in progress. */
    boolean isElecting() {
        return election.get() != ElectionState.CLOSED.code();
    }

    /** Returns the module's election state, which is CLOSED outside elections. */
    ElectionState electionStep() {
        final long code = election.get();
        // The counter of a closed module may have been reused.
        return code >= 0 && code <= ElectionState.CLOSED.code() ? ElectionState.get(code) : ElectionState.INIT;
    }

    boolean requestSnapshot(final int featureLevel) {
        return SnapshotToggle.request(control, featureLevel);
    }
}
