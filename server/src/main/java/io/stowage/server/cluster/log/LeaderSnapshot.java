package io.stowage.server.cluster.log;

import io.aeron.cluster.ClusterControl;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.RecordingLog;
import io.aeron.cluster.service.ClusteredServiceContainer;
import io.stowage.server.aeron.SnapshotToggle;
import io.stowage.server.cluster.members.ElectionCounter;
import io.stowage.server.cluster.members.MembersQuery;
import io.stowage.server.journal.MarkFile;
import io.stowage.server.lifecycle.ServerException;
import java.nio.MappedByteBuffer;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.agrona.IoUtil;
import org.agrona.concurrent.status.AtomicCounter;

/** Makes all members take a snapshot, given the data directory of the leader, which runs on this machine. */
public final class LeaderSnapshot {
    private static final long TIMEOUT_S = 60;
    private static final long PAUSE_NS = TimeUnit.MILLISECONDS.toNanos(10);

    private LeaderSnapshot() {}

    /**
     * Takes a snapshot on all members, and waits up to 60 seconds for the leader's. One that is in progress may lack the
     * latest commands, so this first waits as long for that. Throws on failure.
     *
     * @param member the leader's data directory.
     */
    public static void take(final Path member) {
        final String aeronDirectory =
                MembersQuery.aeronDirectory(new LogFiles(member).cluster().toFile());
        final MarkFile mark = MarkFile.read(member);
        if (aeronDirectory == null || mark == null) {
            throw doesNotLead(member);
        }
        final MappedByteBuffer mapping = ElectionCounter.map(aeronDirectory);
        try {
            final AtomicCounter toggle = ClusterControl.findControlToggle(
                    ElectionCounter.countersOf(mapping), ClusteredServiceContainer.Configuration.CLUSTER_ID_DEFAULT);
            if (toggle == null) {
                throw doesNotLead(member);
            }
            take(member, toggle, mark.level());
        } finally {
            IoUtil.unmap(mapping);
        }
    }

    private static void take(final Path member, final AtomicCounter toggle, final int featureLevel) {
        long before;
        do {
            awaitEnd(member, toggle);
            before = newest(member);
            if (toggle.get() != ClusterControl.ToggleState.NEUTRAL.code() && !SnapshotToggle.isInProgress(toggle)) {
                throw doesNotLead(member);
            }
        } while (!SnapshotToggle.request(toggle, featureLevel));
        awaitEnd(member, toggle);
        // The toggle is also reset after a failure, and by an election.
        if (newest(member) <= before) {
            throw new ServerException("the leader could not save its state; check the log of the member in " + member
                    + " and its free disk space, then try again");
        }
    }

    private static void awaitEnd(final Path member, final AtomicCounter toggle) {
        final long deadlineNs = System.nanoTime() + TimeUnit.SECONDS.toNanos(TIMEOUT_S);
        while (SnapshotToggle.isInProgress(toggle)) {
            if (System.nanoTime() - deadlineNs > 0) {
                throw new ServerException("a snapshot is still in progress after " + TIMEOUT_S
                        + " s; check the log of the member in " + member + ", and try again");
            }
            LockSupport.parkNanos(PAUSE_NS);
        }
    }

    private static ServerException doesNotLead(final Path member) {
        return new ServerException("the snapshot was not made: the member in " + member + " does not lead; try again");
    }

    /** Returns the log position of the newest snapshot in the data directory {@code member}, or -1 if there is none. */
    private static long newest(final Path member) {
        try (RecordingLog recordings =
                new RecordingLog(member.resolve("cluster").toFile(), false)) {
            final RecordingLog.Entry entry = recordings.getLatestSnapshot(ConsensusModule.Configuration.SERVICE_ID);
            return entry == null ? -1 : entry.logPosition;
        }
    }
}
