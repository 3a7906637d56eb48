package io.stowage.server.aeron;

import static org.assertj.core.api.Assertions.assertThat;

import io.aeron.Counter;
import io.aeron.cluster.ClusterMember;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.ElectionState;
import io.aeron.cluster.NodeStateFile;
import io.aeron.cluster.RecordingLog;
import io.aeron.cluster.service.Cluster;
import java.io.File;
import java.nio.ByteBuffer;
import org.agrona.concurrent.UnsafeBuffer;
import org.agrona.concurrent.status.CountersManager;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.platform.commons.support.ReflectionSupport;

class TermGuardTest {
    private static final long TERM = 4;
    private static final long TERM_START = 1_024;

    private final CountersManager counters = new CountersManager(
            new UnsafeBuffer(ByteBuffer.allocateDirect(4_096)), new UnsafeBuffer(ByteBuffer.allocateDirect(1_024)));

    @ParameterizedTest
    @EnumSource(names = {"LEADER_READY", "CLOSED"})
    void shouldNotCountAPositionThatADeposedLeaderReportedDuringTheElection(
            final ElectionState step, @TempDir final File directory) throws Exception {
        final ClusterMember[] members = ClusterMember.parse("0,a,a,a,a,a|1,b,b,b,b,b|2,c,c,c,c,c");
        members[0].leadershipTermId(TERM - 1).logPosition(TERM_START + 256);
        members[1].leadershipTermId(TERM).logPosition(TERM_START + 96);
        members[2].leadershipTermId(TERM - 1).logPosition(TERM_START + 512);
        final TermGuard guard = new TermGuard(0, 0);
        guard.onLaunch(new ReportedPositions(members));

        try (RecordingLog log = new RecordingLog(directory, true);
                NodeStateFile votes = new NodeStateFile(directory, true, 0)) {
            log.appendTerm(0, TERM, TERM_START, 0);
            final ConsensusModule.Context module = new ConsensusModule.Context()
                    .clusterMemberId(0)
                    .recordingLog(log)
                    .electionStateCounter(counter(step.code()))
                    .clusterNodeRoleCounter(counter(Cluster.Role.LEADER.code()));
            ReflectionSupport.invokeMethod(
                    ConsensusModule.Context.class.getDeclaredMethod("nodeStateFile", NodeStateFile.class),
                    module,
                    votes);
            guard.observe(module);
        }

        assertThat(members)
                .extracting(member -> member.logPosition() - TERM_START)
                .containsExactly(256L, 96L, 0L);
    }

    private Counter counter(final long value) {
        final Counter counter = new Counter(counters, counters.allocate("test"));
        counter.set(value);
        return counter;
    }
}
