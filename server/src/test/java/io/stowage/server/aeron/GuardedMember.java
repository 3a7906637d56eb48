package io.stowage.server.aeron;

import io.aeron.Counter;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.ElectionState;
import io.aeron.cluster.NodeStateFile;
import io.aeron.cluster.RecordingLog;
import io.aeron.cluster.service.Cluster;
import java.io.File;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.util.Optional;
import org.agrona.IoUtil;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.status.CountersManager;
import org.junit.platform.commons.support.ReflectionSupport;

/** The states of a member in which its {@link TermGuard} corrects different messages. */
public enum GuardedMember {
    /** A follower that has voted in {@link #TERM}. */
    VOTER,
    LEADER,
    /** A leader that needs a member which has voted in a later term. */
    OPPOSED_LEADER,
    /** The same, before its election has ended. */
    OPPOSED_NEW_LEADER;

    /** The term in which the member has voted, and may lead. */
    public static final long TERM = 4;

    /** The log position at which that term begins. */
    public static final long TERM_START = 1_024;

    public boolean leads() {
        return this == LEADER || isOpposed();
    }

    public boolean isOpposed() {
        return this == OPPOSED_LEADER || this == OPPOSED_NEW_LEADER;
    }

    /** Returns a guard that has observed a consensus module in this state. */
    public TermGuard newGuard() throws IOException {
        final TermGuard guard = new TermGuard(0, 0);
        guard.onStart(TERM);
        if (leads()) {
            observeLeader(guard, this == OPPOSED_NEW_LEADER ? ElectionState.LEADER_READY : ElectionState.CLOSED);
        }
        guard.review(Optional.empty(), _ -> isOpposed(), System.nanoTime() + 1);
        return guard;
    }

    private static void observeLeader(final TermGuard guard, final ElectionState step) throws IOException {
        final File directory = Files.createTempDirectory("stowage-guard-").toFile();
        try (RecordingLog log = new RecordingLog(directory, true);
                NodeStateFile votes = new NodeStateFile(directory, true, 0)) {
            log.appendTerm(0, TERM, TERM_START, 0);
            votes.updateCandidateTermId(TERM, TERM_START, 0);
            final ConsensusModule.Context module = new ConsensusModule.Context()
                    .clusterMemberId(0)
                    .recordingLog(log)
                    .electionStateCounter(counter(step.code()))
                    .clusterNodeRoleCounter(counter(Cluster.Role.LEADER.code()));
            ReflectionSupport.invokeMethod(
                    ReflectionSupport.findMethod(ConsensusModule.Context.class, "nodeStateFile", NodeStateFile.class)
                            .orElseThrow(),
                    module,
                    votes);
            guard.observe(module);
        } finally {
            IoUtil.delete(directory, false);
        }
    }

    private static Counter counter(final long value) {
        final CountersManager counters = new CountersManager(
                new UnsafeBuffer(ByteBuffer.allocateDirect(4_096)), new UnsafeBuffer(ByteBuffer.allocateDirect(1_024)));
        final Counter counter = new Counter(counters, counters.allocate("test"));
        counter.set(value);
        return counter;
    }
}
