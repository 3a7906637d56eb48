package io.stowage.server.cluster.start;

import io.aeron.archive.Archive;
import io.aeron.archive.client.AeronArchive;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.ElectionState;
import io.aeron.cluster.service.Cluster;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.ThreadingMode;
import io.stowage.server.aeron.PublicationTimers;
import io.stowage.server.cluster.config.ClusterMemberContext;
import io.stowage.server.cluster.service.StowageService;
import io.stowage.server.cluster.status.StatusChannel;
import io.stowage.server.config.IdleStrategyKind;
import io.stowage.server.config.Key;
import io.stowage.server.driver.DriverScheduler;
import io.stowage.server.lifecycle.Sleeper;
import io.stowage.server.lifecycle.Wakeups;
import io.stowage.server.lifecycle.WakingIdleStrategy;
import io.stowage.server.lifecycle.WakingIdleStrategy.AfterCycle;
import io.stowage.server.relay.RelayLink;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;
import org.agrona.concurrent.IdleStrategy;

/**
 * Gives Aeron's threads in a member their idle strategies, and so defines which wakes which; see {@link Wakeups}. With
 * other than the default {@code server.idle} and {@code media.threading}, they poll instead.
 */
final class MemberIdleStrategies {
    /** No client waits for a follower's service, so under load it applies entries in batches this far apart. */
    private static final long FOLLOWER_BATCH_NS = TimeUnit.MILLISECONDS.toNanos(10);

    /** Unapplied entries count against the log's receive window, so a batch is at most an eighth of that. */
    private static final int FOLLOWER_BATCH_BYTES = 16 << 10;

    private final ClusterMemberContext ctx;
    private final Wakeups wakeups;
    private final DriverScheduler scheduler;
    private final long consensusSleepNs;

    MemberIdleStrategies(final ClusterMemberContext ctx) {
        this.ctx = ctx;
        this.wakeups = ctx.media().wakeups();
        this.scheduler = new DriverScheduler(wakeups, StatusChannel.STREAM_ID);
        this.consensusSleepNs = Math.min(Wakeups.MAX_SLEEP_NS, ctx.elections().heartbeatIntervalNs())
                / DriverScheduler.CHECKS_PER_HEARTBEAT;
        if (ctx.config().choice(Key.SERVER_IDLE, IdleStrategyKind.class) == IdleStrategyKind.BACKOFF
                && ctx.media().threadingMode() == ThreadingMode.SHARED) {
            wakeups.enable();
        }
    }

    PublicationTimers timers() {
        return scheduler.timers();
    }

    MediaDriver.Context configure(final MediaDriver.Context driver) {
        return wakeups.isEnabled()
                ? driver.sharedIdleStrategy(scheduler)
                        .asyncExecutorIdleStrategy(wakeups.conductorIdleStrategy(new Sleeper()))
                : driver;
    }

    /** Makes the calls of an archive client wake the archive. */
    AeronArchive.Context configure(final AeronArchive.Context client) {
        return wakeups.isEnabled() ? client.idleStrategy(new AwaitArchive()) : client;
    }

    /** Returns how to wait for the archive or the media driver. It has no state. */
    IdleStrategy awaiting() {
        return new AwaitArchive();
    }

    Supplier<IdleStrategy> of(final Archive.Context archive) {
        return strategy(wakeups.archive(), Wakeups.LONG_SLEEP_NS, new AfterArchive(archive));
    }

    Supplier<IdleStrategy> of(final ConsensusModule.Context module, final RelayLink relay) {
        final AfterCycle after = new AfterConsensus(module);
        return strategy(
                wakeups.consensus(), consensusSleepNs, workCount -> after.run(workCount + relay.takeWorkCount()));
    }

    Supplier<IdleStrategy> of(final StowageService service) {
        return strategy(wakeups.service(), Wakeups.MAX_SLEEP_NS, workCount -> {
            final boolean mustRetry = service.wakeReceivers(wakeups) && workCount == 0;
            if (mustRetry) {
                // Only the driver can end back pressure, and nothing reports when it has.
                wakeups.driver().wake();
                wakeups.service().park(Wakeups.MIN_SLEEP_NS);
            }
            return mustRetry;
        });
    }

    private Supplier<IdleStrategy> strategy(final Sleeper sleeper, final long maxSleepNs, final AfterCycle after) {
        return wakeups.isEnabled()
                ? () -> new WakingIdleStrategy(wakeups, sleeper, maxSleepNs, after)
                : ctx.idleStrategySupplier();
    }

    private final class AwaitArchive implements IdleStrategy {
        private static final long PAUSE_NS = TimeUnit.MICROSECONDS.toNanos(200);

        @Override
        public void idle(final int workCount) {
            if (workCount <= 0) {
                idle();
            }
        }

        @Override
        public void idle() {
            wakeups.onControlActivity();
            wakeups.archive().wake();
            wakeups.driver().wake();
            LockSupport.parkNanos(PAUSE_NS);
        }

        @Override
        public void reset() {}
    }

    private final class AfterArchive implements AfterCycle {
        private final Archive.Context archive;
        private long replayedBytes;

        AfterArchive(final Archive.Context archive) {
            this.archive = archive;
        }

        @Override
        public boolean run(final int workCount) {
            if (workCount > 0 && !archive.aeron().isClosed()) {
                wakeups.consensus().wake();
                if (archive.totalReadBytesCounter().get() != replayedBytes) {
                    replayedBytes = archive.totalReadBytesCounter().get();
                    wakeups.onControlActivity();
                }
            }
            return false;
        }
    }

    private final class AfterConsensus implements AfterCycle {
        private final ConsensusModule.Context module;
        private long announcedPosition;
        private long announcedNs = System.nanoTime();

        AfterConsensus(final ConsensusModule.Context module) {
            this.module = module;
        }

        @Override
        public boolean run(final int workCount) {
            if (module.aeron().isClosed()) {
                return false;
            }
            if (module.electionStateCounter().get() != ElectionState.CLOSED.code()
                    || module.moduleStateCounter().get() != ConsensusModule.State.ACTIVE.code()) {
                wakeups.onControlActivity();
            }
            final long committed = module.commitPositionCounter().get();
            if (committed != announcedPosition
                    && (module.clusterNodeRoleCounter().get() == Cluster.Role.LEADER.code()
                            || committed - announcedPosition >= FOLLOWER_BATCH_BYTES
                            || System.nanoTime() - announcedNs >= FOLLOWER_BATCH_NS)) {
                announcedPosition = committed;
                announcedNs = System.nanoTime();
                wakeups.service().wake();
            }
            if (workCount > 0 && ctx.members().size() == 1) {
                // With followers, the driver wakes the archive once it has sent the entries.
                wakeups.archive().wake();
            }
            if (scheduler.runInline(workCount, consensusSleepNs)) {
                return true;
            }
            if (workCount > 0) {
                wakeups.driver().wake();
            }
            return false;
        }
    }
}
