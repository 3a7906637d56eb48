package io.stowage.server.driver;

import io.aeron.CncFileDescriptor;
import io.aeron.archive.client.AeronArchive;
import io.aeron.cluster.ConsensusModule;
import io.aeron.cluster.client.AeronCluster;
import io.aeron.driver.MediaDriver;
import io.aeron.driver.NetworkPublication;
import io.stowage.server.aeron.DriverInternals;
import io.stowage.server.aeron.PublicationTimers;
import io.stowage.server.encryption.MemberStreams;
import io.stowage.server.lifecycle.Sleeper;
import io.stowage.server.lifecycle.Wakeups;
import java.nio.MappedByteBuffer;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import org.agrona.IoUtil;
import org.jspecify.annotations.Nullable;

/**
 * Decides when, and on which thread, a member's media driver runs. The thread blocks on the driver's data sockets, and
 * wakes the reader of each stream on which data arrives.
 *
 * <p>In the steady state the consensus module's thread runs the driver, which saves half of a command's hand-offs. The
 * driver's own thread, whose idle strategy this is, takes over during control activity and whenever the module is
 * blocked or absent. A lock guards the driver and all plain fields.
 *
 * <p>Two things cannot end its sleep. Flow control and loss recovery use other sockets and timers, so sleeps are short
 * after traffic. Other processes publish through shared memory, so the driver polls while one is connected.
 */
public final class DriverScheduler implements DriverIdleStrategy {
    /** The consensus module checks its timers this often per heartbeat interval; see also {@link HeartbeatTimes}. */
    public static final int CHECKS_PER_HEARTBEAT = 4;

    /** A member is idle after this long without traffic. By then a peer has asked again for a last frame that was lost. */
    private static final long IDLE_AFTER_NS = TimeUnit.MILLISECONDS.toNanos(150);

    private static final int LOG_STREAM = ConsensusModule.Configuration.logStreamId();
    private static final int CONSENSUS_STREAM = ConsensusModule.Configuration.consensusStreamId();
    private static final int INGRESS_STREAM = AeronCluster.Configuration.ingressStreamId();
    private static final int ARCHIVE_STREAM = AeronArchive.Configuration.controlStreamId();
    private static final long MAX_SLEEP_NS = TimeUnit.MILLISECONDS.toNanos(50);
    private static final long MIN_POLL_NS = TimeUnit.MICROSECONDS.toNanos(50);
    private static final long MAX_POLL_NS = TimeUnit.MICROSECONDS.toNanos(900);

    /** While polling, the driver sleeps for the time since the last traffic divided by this. */
    private static final int POLL_DIVISOR = 16;

    /** After this many heartbeats in quick succession, as from hundreds of clients, the rest are read in batches. */
    private static final int MAX_EMPTY_WAKE_UPS = 8;

    /** The consensus module's thread runs a whole duty cycle of the driver at most this often. */
    private static final long CYCLE_INTERVAL_NS = TimeUnit.MICROSECONDS.toNanos(900);

    /** The most datagrams that one stream sends before the sockets are read again. */
    private static final int MAX_BURST = 32;

    private final Wakeups wakeups;
    private final Sleeper sleeper;
    private final int backgroundStream;
    private final HeartbeatTimes heartbeats = new HeartbeatTimes(System.nanoTime());
    private final PublicationTimers timers = new PublicationTimers();
    private final ReentrantLock lock = new ReentrantLock();
    private volatile @Nullable DriverInternals driver;

    /** Set by the consensus module's thread in each duty cycle in which it is willing to run the driver. */
    private final AtomicBoolean isWanted = new AtomicBoolean();

    /** Whether the driver's own thread has begun to use the lock. */
    private volatile boolean isLendable;

    private long cycleNs = System.nanoTime();
    private long controlPosition;
    private long trafficNs = System.nanoTime();
    private int emptyWakeUps;
    private boolean hasTraffic;
    private boolean hasSent;
    private boolean hasLogData;
    private boolean hasEgress;
    private boolean hasConsensusData;

    private boolean mayClientsHaveChanged;
    private volatile boolean hasForeignClient;

    /** Creates the strategy. Data on {@code backgroundStream} is not urgent, and wakes no thread. */
    public DriverScheduler(final Wakeups wakeups, final int backgroundStream) {
        this.wakeups = wakeups;
        this.sleeper = wakeups.driver();
        this.backgroundStream = backgroundStream;
    }

    @Override
    public MappedByteBuffer watch(final MediaDriver started) {
        final MappedByteBuffer mapped = IoUtil.mapExistingFile(started.context().cncFile(), CncFileDescriptor.CNC_FILE);
        driver = new DriverInternals(started, mapped);
        return mapped;
    }

    @Override
    public void onActivity() {
        hasTraffic = true;
    }

    public PublicationTimers timers() {
        return timers;
    }

    @Override
    public void onPublication(final NetworkPublication publication) {
        timers.onAdded(publication, System.nanoTime());
    }

    @Override
    public void onLogEnded() {
        wakeups.onControlActivity();
    }

    @Override
    public void onRetryDue() {
        hasTraffic = true;
    }

    @Override
    public void onReceived(final int streamId) {
        if (streamId == CONSENSUS_STREAM) {
            heartbeats.onReceived(System.nanoTime());
        }
        onData(streamId);
        if (streamId == CONSENSUS_STREAM || streamId == INGRESS_STREAM) {
            hasConsensusData = true;
        } else if (streamId == ARCHIVE_STREAM) {
            wakeups.onControlActivity();
        } else if (streamId == MemberStreams.EGRESS) {
            hasEgress = true;
        }
    }

    @Override
    public void onSent(final int streamId) {
        if (streamId == CONSENSUS_STREAM) {
            heartbeats.onSent(System.nanoTime());
        }
        onData(streamId);
        hasSent = true;
    }

    private void onData(final int streamId) {
        emptyWakeUps = 0;
        hasLogData |= streamId == LOG_STREAM;
        hasTraffic |= streamId != CONSENSUS_STREAM && streamId != backgroundStream;
    }

    @Override
    public void idle(final int workCount) {
        final DriverInternals running = driver;
        if (running == null) {
            idle();
            return;
        }
        if (!isLendable) {
            lock.lock();
            isLendable = true;
        }
        // An election is control activity, so this thread runs the driver then.
        hasSent |= timers.poll(System.nanoTime());
        final boolean wasSending = hasSent;
        sendBurst(running);
        wakeReaders(running);
        if (hasConsensusData) {
            hasConsensusData = false;
            wakeups.consensus().wake();
        }
        if (workCount > 0 && wakeups.isActive()) {
            wakeups.wakeAll();
        }
        if (wasSending) {
            hasSent = false;
        } else if (isWanted.get()) {
            standBy();
        } else if (hasForeignClient) {
            sleeper.park(Math.clamp(quietNs() / POLL_DIVISOR, MIN_POLL_NS, MAX_POLL_NS));
        } else {
            awaitData(running, MAX_SLEEP_NS);
            sleeper.endSleep();
        }
    }

    /** Leaves the driver to the consensus module's thread, for as long as that keeps running it. */
    private void standBy() {
        lock.unlock();
        wakeups.consensus().wake();
        while (isWanted.getAndSet(false) && !wakeups.isActive()) {
            wakeups.standby().park(Wakeups.aligned(Wakeups.MAX_SLEEP_NS));
        }
        wakeups.consensus().wake();
        lock.lock();
    }

    /**
     * Runs the driver on the consensus module's thread after a duty cycle, and sleeps if neither has work.
     *
     * @return false if the driver runs on its own thread now, so that the caller must wake it and sleep by itself.
     */
    public boolean runInline(final int workCount, final long maxSleepNs) {
        final DriverInternals running = driver;
        if (running == null || !isLendable || hasForeignClient || wakeups.isActive()) {
            if (!lock.isLocked()) {
                isWanted.set(false);
                wakeups.standby().wake();
            }
            return false;
        }
        isWanted.set(true);
        if (lock.hasQueuedThreads() || !lock.tryLock()) {
            sleeper.wake();
            return false;
        }
        try {
            runLocked(running, workCount > 0 || hasSent, maxSleepNs);
            return true;
        } finally {
            lock.unlock();
        }
    }

    private void runLocked(final DriverInternals running, final boolean hasOutput, final long maxSleepNs) {
        boolean isReadable = hasSent;
        boolean isHeartbeatDue = false;
        if (!hasOutput) {
            final boolean isIdle = quietNs() >= IDLE_AFTER_NS;
            final long beganNs = System.nanoTime();
            final long sleepNs = isIdle ? heartbeats.sleepNs(beganNs, maxSleepNs) : maxSleepNs;
            isReadable = wakeups.consensus().beginSleep(running.wakeUp()) && awaitData(running, sleepNs);
            wakeups.consensus().endSleep();
            isHeartbeatDue = isIdle && heartbeats.becameDue(beganNs, System.nanoTime(), maxSleepNs);
        }
        hasSent = sleeper.endSleep() || hasOutput;
        sendBurst(running);
        final long nowNs = System.nanoTime();
        // The module's heartbeat goes first. The driver would otherwise send an empty one of its own just before it.
        if (nowNs - cycleNs >= CYCLE_INTERVAL_NS && !isHeartbeatDue) {
            cycleNs = nowNs;
            running.runCycle();
        } else if (isReadable) {
            running.receive();
        }
        wakeReaders(running);
    }

    /** A stream sends only one datagram per duty cycle of the sender. */
    private void sendBurst(final DriverInternals running) {
        for (int i = 0; hasSent && i < MAX_BURST; i++) {
            hasSent = false;
            running.send();
        }
    }

    private void wakeReaders(final DriverInternals running) {
        if (hasLogData) {
            hasLogData = false;
            wakeups.archive().wake();
        }

        if (hasEgress) {
            hasEgress = false;
            wakeups.tls().wake();
        }
        final long position = running.controlPosition();
        if (position != controlPosition) {
            controlPosition = position;
            mayClientsHaveChanged = true;
            wakeups.onControlActivity();
            wakeups.wakeConductors();
        } else if (mayClientsHaveChanged && !wakeups.isActive()) {
            mayClientsHaveChanged = false;
            hasForeignClient = !running.allClientsMatch(wakeups::isOwnClient);
        }
    }

    /** Returns the time since the last traffic, not counting heartbeats and status reports. */
    private long quietNs() {
        final long nowNs = System.nanoTime();
        if (hasTraffic) {
            hasTraffic = false;
            trafficNs = nowNs;
        }
        return nowNs - trafficNs;
    }

    /** Sleeps on the sockets, and returns whether one is readable. The caller must end the sleeper's sleep. */
    private boolean awaitData(final DriverInternals running, final long maxSleepNs) {
        if (emptyWakeUps >= MAX_EMPTY_WAKE_UPS) {
            emptyWakeUps--;
            LockSupport.parkNanos(MAX_POLL_NS);
        }
        final long beganNs = System.nanoTime();
        final boolean isReadable = sleeper.beginSleep(running.wakeUp())
                && running.awaitData(wakeups.sleepNs(Math.min(2 * quietNs(), maxSleepNs)));
        emptyWakeUps = isReadable && System.nanoTime() - beganNs < MAX_POLL_NS ? emptyWakeUps + 1 : 0;
        return isReadable;
    }

    @Override
    public void idle() {
        sleeper.park(MAX_POLL_NS);
    }

    @Override
    public void reset() {}
}
