package io.stowage.server.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import ch.qos.logback.classic.Level;
import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.UnsynchronizedAppenderBase;
import io.stowage.server.cluster.config.ClusterMemberContext;
import io.stowage.server.cluster.members.MembersQuery;
import io.stowage.server.session.Secrets;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

/** Tests a former leader whose service thread hangs while it catches up with a new term and a snapshot. */
@Tag("long")
class StuckMemberTest {
    @TempDir
    private Path directory;

    @Test
    void shouldLogElectionStepAndRejoinIfServiceHangs() {
        final Logger log = (Logger) LoggerFactory.getLogger(ClusterMember.class.getPackageName());
        try (TestCluster cluster = new TestCluster(directory, 3, Secrets.generate(new SecureRandom())).startAll()) {
            // given
            final int formerLeader = cluster.awaitLeader().memberId();
            cluster.client().open(TestCluster.CLUSTER).close();
            cluster.stop(formerLeader);
            final ClusterMember leader = cluster.awaitLeader();
            cluster.await(leader::takeSnapshot, "no snapshot is begun");
            cluster.await(() -> leader.snapshotCount() > 0, "no snapshot is taken");
            final BlockingAppender appender = new BlockingAppender(
                    "member " + formerLeader + ": applying the entries of leader " + leader.memberId());
            appender.start();
            log.setLevel(Level.DEBUG);
            log.addAppender(appender);

            // when
            final ClusterMemberContext shortTimeout = cluster.context(formerLeader);
            shortTimeout.elections().electionTimeoutNs(TimeUnit.SECONDS.toNanos(1));
            final ClusterMember restarted = cluster.start(formerLeader, shortTimeout);

            // then
            cluster.await(
                    () -> restarted.notReadyReason().contains("catching up with the leader"),
                    "the member does not report that it is catching up");
            cluster.await(
                    () -> appender.lines.stream().anyMatch(line -> line.endsWith("and rejoin")),
                    "the member does not report its stalled election");
            final long position = leader.position();
            cluster.await(
                    () -> restarted.position() > position && !MembersQuery.isInElection(restarted.aeronDirectoryName()),
                    "it does not follow");
            assertThat(appender.lines).anyMatch(line -> line.contains("at step FOLLOWER_CATCHUP of the election"));
            assertThat(restarted.isRunning()).isTrue();
        } finally {
            log.detachAndStopAllAppenders();
            log.setLevel(null);
        }
    }

    /**
     * A log appender that collects all lines, and blocks the first thread that logs a given line until that thread is
     * interrupted.
     */
    private static final class BlockingAppender extends UnsynchronizedAppenderBase<ILoggingEvent> {
        final List<String> lines = new CopyOnWriteArrayList<>();
        private final AtomicBoolean hasBlocked = new AtomicBoolean();
        private final String triggerPrefix;

        BlockingAppender(final String triggerPrefix) {
            this.triggerPrefix = triggerPrefix;
        }

        @Override
        protected void append(final ILoggingEvent event) {
            lines.add(event.getFormattedMessage());
            if (event.getFormattedMessage().startsWith(triggerPrefix) && !hasBlocked.getAndSet(true)) {
                while (!Thread.interrupted()) {
                    LockSupport.park();
                }
            }
        }
    }
}
